//! Encodes and decodes AddRaftVoter, RemoveRaftVoter and UpdateFeatures, in both directions.
//!
//! The message structs have only version 0 of AddRaftVoter. Version 1 has one more byte, `AckWhenCommitted`, before the empty
//! list of tagged fields at its end.

use bytes::{BufMut, Bytes};
use kafka_protocol::messages::update_features_request::FeatureUpdateKey;
use kafka_protocol::messages::update_features_response::UpdatableFeatureResult;
use kafka_protocol::messages::{
    AddRaftVoterRequest, AddRaftVoterResponse, BrokerId, RemoveRaftVoterRequest, UpdateFeaturesRequest,
    UpdateFeaturesResponse, UpdateRaftVoterRequest, add_raft_voter_request,
};
use kafka_protocol::protocol::{Encodable, StrBytes};
use uuid::Uuid;

use crate::ids::{Listener, ReplicaKey};
use crate::node::wire::names::Names;
use crate::node::wire::translate::{directory_or_nil, listener, replica, text};
use crate::protocol::schema::voters as shapes;
use crate::protocol::versions::KRAFT_VERSION;
use crate::protocol::{Api, Frame, codec, errors};
use crate::raft::message::{ChangeError, ChangeOutcome, VoterChange};
use crate::record::DecodeError;

/// The most listeners of a node, 100.
pub(crate) const LISTENERS_MAX: usize = 100;

/// The API of a change; `None` for an update, which is a request about listeners.
pub(crate) fn api_of(change: &VoterChange) -> Option<Api> {
    match change {
        VoterChange::Add { .. } => Some(Api::AddRaftVoter),
        VoterChange::Remove { .. } => Some(Api::RemoveRaftVoter),
        VoterChange::Upgrade { .. } => Some(Api::UpdateFeatures),
        VoterChange::Update { .. } => None,
    }
}

/// Decodes a request, and makes the checks that need no replica.
pub(crate) fn read_request(
    api: Api,
    version: i16,
    frame: &Bytes,
    names: &Names,
) -> Result<Result<VoterChange, ChangeOutcome>, DecodeError> {
    Ok(match api {
        Api::AddRaftVoter => {
            let (frame, waits_for_commit) = match (version, &frame[..]) {
                (0, _) => (frame.clone(), true),
                (_, [start @ .., waits @ (0 | 1), 0]) => ([start, &[0]].concat().into(), *waits == 1),
                _ => {
                    return Err(DecodeError::new(
                        frame.len(),
                        "end of message",
                        "a boolean and no tags",
                        "other bytes",
                    ));
                }
            };
            let asked: AddRaftVoterRequest = codec::decode_request(api, &shapes::ADD_RAFT_VOTER_REQUEST, 0, &frame)?;
            let listeners = Vec::from_iter(asked.listeners.iter().map(|at| listener(&at.name, &at.host, at.port)));
            voter(asked.cluster_id, asked.voter_id, asked.voter_directory_id, names)
                .and_then(|key| add(key, listeners, waits_for_commit))
        }
        Api::RemoveRaftVoter => {
            let asked: RemoveRaftVoterRequest =
                codec::decode_request(api, &shapes::REMOVE_RAFT_VOTER_REQUEST, 0, frame)?;
            voter(asked.cluster_id, asked.voter_id, asked.voter_directory_id, names)
                .map(|key| VoterChange::Remove { key })
        }
        Api::UpdateFeatures => upgrade(&codec::decode_request(api, &shapes::UPDATE_FEATURES_REQUEST, version, frame)?),
        _ => unreachable!("{api} changes no voter"),
    })
}

/// The change that an UpdateRaftVoter asks for; `None` if it names no replica.
pub(crate) fn update_of(asked: &UpdateRaftVoterRequest) -> Option<VoterChange> {
    let range = &asked.k_raft_version_feature;
    Some(VoterChange::Update {
        key: replica(BrokerId(asked.voter_id), asked.voter_directory_id)?,
        listeners: asked.listeners.iter().map(|at| listener(&at.name, &at.host, at.port)).collect(),
        kraft_versions: (range.min_supported_version, range.max_supported_version),
    })
}

/// Encodes a request; `None` if the version cannot express it.
pub(crate) fn write_request(change: &VoterChange, version: i16, correlation: i32, names: &Names) -> Option<Frame> {
    let (api, cluster) = (api_of(change)?, Some(names.cluster.clone()));
    match *change {
        VoterChange::Add { key, ref listeners, waits_for_commit } => {
            let listeners = listeners.iter().map(|at| {
                let named = add_raft_voter_request::Listener::default().with_name(text(&at.name));
                named.with_host(text(&at.endpoint.host)).with_port(at.endpoint.port)
            });
            let body = AddRaftVoterRequest::default().with_cluster_id(cluster).with_timeout_ms(TIMEOUT_MS);
            let body = body.with_voter_id(key.id.as_i32()).with_voter_directory_id(directory_or_nil(Some(key)));
            let mut buffer = codec::begin_request(api, version, correlation, &names.client);
            body.with_listeners(listeners.collect()).encode(&mut buffer, 0).ok()?;
            if version >= 1 {
                buffer.truncate(buffer.len() - 1);
                buffer.put_slice(&[waits_for_commit.into(), 0]);
            }
            Some(Frame::of(codec::sealed(buffer, 0)))
        }
        VoterChange::Remove { key } => {
            let body = RemoveRaftVoterRequest::default().with_cluster_id(cluster).with_voter_id(key.id.as_i32());
            let body = body.with_voter_directory_id(directory_or_nil(Some(key)));
            Some(codec::encode_request(api, version, correlation, &names.client, &body))
        }
        VoterChange::Upgrade { level, is_dry_run } if version >= 1 || !is_dry_run => {
            let update = FeatureUpdateKey::default().with_feature(text(KRAFT_VERSION)).with_max_version_level(level);
            let body = UpdateFeaturesRequest::default().with_timeout_ms(TIMEOUT_MS).with_validate_only(is_dry_run);
            Some(codec::encode_request(
                api,
                version,
                correlation,
                &names.client,
                &body.with_feature_updates(vec![update]),
            ))
        }
        VoterChange::Upgrade { .. } | VoterChange::Update { .. } => None,
    }
}

/// The error code of an outcome in the response of this API.
pub(crate) fn error_of(api: Api, outcome: &ChangeOutcome) -> i16 {
    match (api, outcome.error) {
        (Api::UpdateFeatures, errors::NOT_LEADER_OR_FOLLOWER) => errors::NOT_CONTROLLER,
        (_, error) => error,
    }
}

pub(crate) fn write_response(api: Api, version: i16, correlation: i32, outcome: &ChangeOutcome) -> Frame {
    let (error, message) = (error_of(api, outcome), (outcome.error != errors::NONE).then(|| text(&outcome.message)));
    if api != Api::UpdateFeatures {
        let body = AddRaftVoterResponse::default().with_error_code(error).with_error_message(message);
        return codec::encode_response(api, 0, correlation, &body);
    }
    let mut body = UpdateFeaturesResponse::default().with_error_code(error).with_error_message(message);
    if version <= 1 && error == errors::NONE {
        body.results.push(UpdatableFeatureResult::default().with_feature(text(KRAFT_VERSION)).with_error_message(None));
    }
    codec::encode_response(api, version, correlation, &body)
}

/// Decodes a response. `rest` begins after the correlation id.
pub(crate) fn read_response(api: Api, version: i16, rest: Bytes) -> Result<ChangeOutcome, DecodeError> {
    let (error, message) = if api == Api::UpdateFeatures {
        let body: UpdateFeaturesResponse =
            codec::decode_response(api, &shapes::UPDATE_FEATURES_RESPONSE, version, rest)?;
        let result = body.results.into_iter().find(|result| result.error_code != errors::NONE);
        result.map_or((body.error_code, body.error_message), |result| (result.error_code, result.error_message))
    } else {
        let body: AddRaftVoterResponse = codec::decode_response(api, &shapes::VOTER_CHANGE_RESPONSE, 0, rest)?;
        (body.error_code, body.error_message)
    };
    Ok(ChangeOutcome { error, message: message.unwrap_or_default().to_string() })
}

fn voter(cluster: Option<StrBytes>, id: i32, directory: Uuid, names: &Names) -> Result<ReplicaKey, ChangeOutcome> {
    if cluster.is_some_and(|named| named != names.cluster) {
        return Err(ChangeError::InconsistentClusterId.because(format!("this is cluster {}", &*names.cluster)));
    }
    replica(BrokerId(id), directory).ok_or_else(|| ChangeError::InvalidRequest.because(format!("{id} is no node id")))
}

fn add(key: ReplicaKey, listeners: Vec<Listener>, waits_for_commit: bool) -> Result<VoterChange, ChangeOutcome> {
    if listeners.len() > LISTENERS_MAX {
        let why = format!("expected at most {LISTENERS_MAX} listeners, found {}", listeners.len());
        return Err(ChangeError::InvalidRequest.because(why));
    }
    Ok(VoterChange::Add { key, listeners, waits_for_commit })
}

fn upgrade(asked: &UpdateFeaturesRequest) -> Result<VoterChange, ChangeOutcome> {
    match &asked.feature_updates[..] {
        [only] if &*only.feature == KRAFT_VERSION => {
            Ok(VoterChange::Upgrade { level: only.max_version_level, is_dry_run: asked.validate_only })
        }
        _ => {
            Err(ChangeError::InvalidUpdateVersion.because("expected an update of kraft.version, the only feature here"))
        }
    }
}

/// Neither Kafka's leader nor ours uses the timeout in a request.
const TIMEOUT_MS: i32 = 30_000;
