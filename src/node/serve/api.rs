//! The Kafka API of a node: decodes requests and makes the responses.
//!
//! A request is either answered at once ([`Handled::Reply`]), or it becomes one input of the replica
//! ([`Handled::Wait`]). In the second case the unfinished response is kept in a [`PendingResponse`], and the replica's answer
//! completes it. Nothing here changes state. Leader, epoch and high watermark come only from
//! [`crate::raft::Replica::published`], because only those values are durable.

use std::time::Duration;

use bytes::Bytes;
use kafka_protocol::messages::api_versions_response::{ApiVersion, FinalizedFeatureKey, SupportedFeatureKey};
use kafka_protocol::messages::{ApiVersionsRequest, ApiVersionsResponse, FetchRequest};

use crate::node::serve::coordinators::{find_coordinator, init_producer_id, offset_fetch};
use crate::node::serve::describe;
use crate::node::serve::errors;
use crate::node::serve::exchange::{Caller, Context, Handled, OutgoingResponse, PendingResponse};
use crate::node::serve::fetch;
use crate::node::serve::offsets;
use crate::node::serve::produce;
use crate::node::serve::usual_frames;
use crate::node::wire::copy;
use crate::node::wire::log_tag;
use crate::node::wire::names::LeaderAt;
use crate::node::wire::peer_request::DecodedFrame;
use crate::node::wire::replica_fetch;
use crate::node::wire::translate;
use crate::node::wire::translate::{Fetcher, Refused};
use crate::plant::Plant;
use crate::prng::Prng;
use crate::protocol::versions::{KRAFT_VERSION, OFFERS};
use crate::protocol::{Api, Frame, Software, codec, schema};
use crate::raft::step::Input;
use crate::raft::{LinkId, Request, Response, Ticket, TicketResponse};
use crate::record::DecodeError;

/// Handles one request whose version is offered. An error means that the frame is malformed.
pub(crate) fn serve(
    cx: &Context<'_>,
    ticket: Ticket,
    frame: &Bytes,
    decoded: Option<&DecodedFrame>,
    prng: &mut Prng,
) -> Result<Handled, DecodeError> {
    if let Some(DecodedFrame::Request(asked)) = decoded {
        return Ok(raft(cx, ticket, frame, Ok(limited(cx, asked.request.clone()))));
    }
    match cx.caller.api {
        Api::Produce => match usual_frames::read_produce(frame, cx.caller.version, cx.names) {
            Some(asked) => Ok(produce::produce_usual(cx, ticket, &asked, frame)),
            None => Ok(produce::produce(cx, ticket, cx.decode(&schema::PRODUCE_REQUEST, frame)?, frame.len())),
        },
        Api::Fetch => {
            if let Some(fetch) = replica_fetch::read_request(frame, cx.caller.version, cx.names) {
                return Ok(raft(cx, ticket, frame, Ok(limited(cx, Request::Fetch(fetch)))));
            }
            let asked: FetchRequest = cx.decode(&schema::FETCH_REQUEST, frame)?;
            match copy::read_request(&asked, cx.caller.version, cx.names) {
                Some(Ok(request)) => return Ok(Handled::Copy(request)),
                Some(Err(refused)) => return Ok(raft(cx, ticket, frame, Err(refused))),
                None => {}
            }
            match translate::fetcher(&asked, cx.caller.version) {
                Fetcher::Replica => {
                    let request = translate::fetch(&asked, cx.caller.version, cx.names);
                    Ok(raft(cx, ticket, frame, request.map(|request| limited(cx, request))))
                }
                Fetcher::Consumer => Ok(fetch::fetch(cx, ticket, &asked)),
            }
        }
        Api::ListOffsets => Ok(offsets::list_offsets(cx, ticket, &cx.decode(&schema::LIST_OFFSETS_REQUEST, frame)?)),
        Api::Metadata if usual_frames::is_metadata(frame, cx.caller.version, cx.names) => {
            Ok(describe::our_metadata(cx))
        }
        Api::Metadata => Ok(describe::metadata(cx, &cx.decode(&schema::METADATA_REQUEST, frame)?)),
        Api::OffsetFetch => Ok(offset_fetch(cx, &cx.decode(&schema::OFFSET_FETCH_REQUEST, frame)?)),
        Api::FindCoordinator => Ok(find_coordinator(cx, &cx.decode(&schema::FIND_COORDINATOR_REQUEST, frame)?)),
        Api::ApiVersions => {
            let _: ApiVersionsRequest = cx.decode(&schema::API_VERSIONS_REQUEST, frame)?;
            Ok(Handled::frame(cx.respond(&offered(cx)), errors::NONE))
        }
        Api::InitProducerId => Ok(init_producer_id(cx, &cx.decode(&schema::INIT_PRODUCER_ID_REQUEST, frame)?, prng)),
        Api::OffsetForLeaderEpoch => {
            Ok(offsets::ends_of_epochs(cx, &cx.decode(&schema::OFFSET_FOR_LEADER_EPOCH_REQUEST, frame)?))
        }
        Api::Vote | Api::BeginQuorumEpoch | Api::EndQuorumEpoch => {
            let asked = translate::request(cx.caller.api, cx.caller.version, frame, cx.names)?;
            Ok(raft(cx, ticket, frame, asked))
        }
        Api::DescribeQuorum => Ok(describe::quorum(cx, &cx.decode(&schema::DESCRIBE_QUORUM_REQUEST, frame)?)),
        Api::DescribeCluster => Ok(describe::cluster(cx, &cx.decode(&schema::DESCRIBE_CLUSTER_REQUEST, frame)?)),
        Api::UpdateRaftVoter => Ok(describe::update_voter(cx, &cx.decode(&schema::UPDATE_RAFT_VOTER_REQUEST, frame)?)),
        Api::UpdateFeatures | Api::FetchSnapshot | Api::AddRaftVoter | Api::RemoveRaftVoter => {
            unreachable!("`Node::on_maintenance` handles {}", cx.caller.api)
        }
    }
}

/// Completes the response with the replica's answer. A search in the log asks the replica again, with this ticket.
pub(crate) fn answer(cx: &Context<'_>, ticket: Ticket, pending: PendingResponse, answer: TicketResponse) -> Handled {
    Handled::Reply(match pending {
        PendingResponse::Raft => match answer {
            TicketResponse::Response(response) => {
                OutgoingResponse::Frame(raft_frame(cx, &response), response.error.code())
            }
            other => unreachable!("a peer's request is answered with {other:?}"),
        },
        PendingResponse::Produce { is_silent: true, .. } => produce::produced_silently(cx, &answer),
        PendingResponse::Produce { response, place, .. } => produce::produced(cx, response, place, answer),
        PendingResponse::Fetch { response, place } => fetch::fetched(cx, response, place, answer),
        PendingResponse::ListOffsets(listing) => return listing.advance(cx, ticket, answer),
    })
}

/// The response to an ApiVersions request of an unknown version: error 35 in the format of version 0, with the
/// supported versions.
pub fn unknown_api_versions(correlation: i32) -> Frame {
    let offer = Api::ApiVersions.offer();
    let range = ApiVersion::default().with_api_key(offer.api.key());
    let range = range.with_min_version(offer.min).with_max_version(offer.max);
    let body = ApiVersionsResponse::default().with_error_code(errors::UNSUPPORTED_VERSION);
    codec::encode_response(Api::ApiVersions, 0, correlation, &body.with_api_keys(vec![range]))
}

/// The supported versions of all APIs, without any feature.
pub(crate) fn all_versions() -> ApiVersionsResponse {
    let ranges = OFFERS.iter().map(|offer| {
        let range = ApiVersion::default().with_api_key(offer.api.key());
        range.with_min_version(offer.min).with_max_version(offer.max)
    });
    ApiVersionsResponse::default().with_api_keys(ranges.collect())
}

fn offered(cx: &Context<'_>) -> ApiVersionsResponse {
    let mut response = all_versions();
    let name = || translate::text(KRAFT_VERSION);
    // KAFKA-17011: clients of version 3 fail on a range that begins at 0.
    let from = if cx.config.raft.plants.contains(Plant::FeatureRangeInV3) { 3 } else { 4 };
    if let Some((least, most)) = cx.replica.kraft_versions().filter(|_| cx.caller.version >= from) {
        let feature = SupportedFeatureKey::default().with_name(name());
        response.supported_features.push(feature.with_min_version(least).with_max_version(most));
    }
    if let Some((offset, level)) = cx.replica.finalized_version().filter(|_| cx.caller.version >= 3) {
        let feature = FinalizedFeatureKey::default().with_name(name());
        response.finalized_features.push(feature.with_min_version_level(level).with_max_version_level(level));
        response.finalized_features_epoch = offset.as_i64();
    }
    Software::sign(response)
}

/// A replica's Fetch, which waits no longer than a consumer's. The limit of bytes for consumers does not apply.
fn limited(cx: &Context<'_>, mut request: Request) -> Request {
    if let Request::Fetch(fetch) = &mut request {
        fetch.max_wait = fetch.max_wait.min(Duration::from_millis(u64::from(cx.config.wait_ms_max)));
    }
    request
}

fn raft(cx: &Context<'_>, ticket: Ticket, frame: &[u8], asked: Result<Request, Refused>) -> Handled {
    let Caller { api, version, correlation, .. } = cx.caller;
    match asked {
        Ok(body) => {
            let (link, log) = (LinkId(cx.caller.connection.0), log_tag::read(frame));
            Handled::Wait(PendingResponse::Raft, Input::Request { ticket, link, log, body })
        }
        Err(Refused::Message(error)) => {
            Handled::frame(translate::refuse(api, version, correlation, error), error.code())
        }
        Err(Refused::Partition(error)) => {
            let published = cx.replica.published();
            let body = translate::empty_body(api, published.log_start, published.high_watermark);
            let (epoch, leader) = (published.epoch, published.leader);
            Handled::frame(raft_frame(cx, &Response { error, epoch, leader, endpoint: None, body }), error.code())
        }
    }
}

fn raft_frame(cx: &Context<'_>, response: &Response) -> Frame {
    let published = cx.replica.published();
    let leader = response.leader.and_then(|id| {
        let endpoint = cx.quorum_endpoint_of(&published, id).or_else(|| response.endpoint.clone());
        endpoint.map(|endpoint| LeaderAt { id, endpoint })
    });
    let Caller { api, version, correlation, .. } = cx.caller;
    translate::answer(api, version, correlation, response, leader.as_ref(), cx.names)
}
