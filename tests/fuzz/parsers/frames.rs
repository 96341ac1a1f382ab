//! Frames that arrive at a node, a client or a tool.

use std::sync::LazyLock;

use bytes::Bytes;
use kraftbed::ids::{Endpoint, Epoch, Offset, ReplicaId, ReplicaKey};
use kraftbed::internal::client::{ask_versions, read_cluster, read_leader, read_objection, read_quorum, read_versions};
use kraftbed::internal::node::{Config, LeaderAt, ListenerRequest, Names, read_answer, read_replica_fetch};
use kraftbed::internal::protocol::{Api, OFFERS, RequestStart, decode_request};
use kraftbed::internal::{client, node, protocol};
use kraftbed::raft;
use kraftbed::raft::{FetchResponse, Fetched, ResponseBody};
use kraftbed::raft::{Request, Voter, VoterSet};
use kraftbed::record::BatchBuilder;
use kraftbed::time::Timestamp;

use crate::node::{requests, show, stage};

/// A request of every API in every version that is served, and those of real clients and replicas.
pub fn requests() -> Vec<Vec<u8>> {
    let is_served = |frame: &Bytes| {
        let start = RequestStart::parse(frame).expect("a header");
        Api::find(start.key).is_some_and(|api| api.offer().serves(start.version))
    };
    let captured = captured().into_iter().filter(|(name, _)| !name.ends_with("response")).map(|(_, frame)| frame);
    every_request().map(|(_, frame)| frame).chain(captured.filter(is_served)).map(|frame| frame.to_vec()).collect()
}

/// Passes a frame to a leader. An answer repeats the correlation id, and is well-formed.
pub fn check_request(input: &[u8]) -> bool {
    let frame = Bytes::copy_from_slice(input);
    let answer = stage::answer_to(frame.clone());
    let Ok(start) = RequestStart::parse(&frame) else {
        assert_eq!(answer, None, "a frame without a header has no answer");
        return false;
    };
    if let Some(api) = Api::find(start.key).filter(|api| api.offer().serves(start.version)) {
        check_peer_request(api, start, &frame);
    }
    if let Some(answer) = &answer {
        assert_eq!(answer[..4], start.correlation.to_be_bytes());
        show::response(answer, |_| (start.key, start.version));
    }
    answer.is_some()
}

/// Reads the request of a replica. It is written and read again as the same.
fn check_peer_request(api: Api, start: RequestStart, frame: &Bytes) {
    if !is_of_peers(api, start.version) {
        return;
    }
    let read = |frame: &Bytes| match api {
        Api::Fetch => read_fetch(start.version, frame),
        _ => node::request(api, start.version, frame, &NAMES).ok()?.ok(),
    };
    let Some(request) = read(frame) else { return };
    if let Some(again) = node::call(&request, start.version, start.correlation, &NAMES) {
        assert_eq!(read(&again.payload()), Some(request), "{api} v{}", start.version);
    }
}

/// Reads the Fetch of a replica in the general way. The quick way reads the same, or nothing.
fn read_fetch(version: i16, frame: &Bytes) -> Option<Request> {
    let asked = decode_request(Api::Fetch, &protocol::FETCH_REQUEST, version, frame).ok();
    let request = asked.and_then(|asked| node::fetch(&asked, version, &NAMES).ok());
    if let Some(quick) = read_replica_fetch(frame, version, &NAMES) {
        assert_eq!(Some(&Request::Fetch(quick)), request.as_ref(), "both ways to read a Fetch agree");
    }
    request
}

/// Responses in every version: of a leader to clients and tools, and of replicas to each other. Before each stand the
/// key and the version of the request, because a response does not contain them.
pub fn responses() -> Vec<Vec<u8>> {
    let of_leader = every_request().filter_map(|((key, version), frame)| {
        let api = Api::find(key)?;
        is_read(api, version).then(|| (api, version, stage::answer_to(frame).expect("an answer")))
    });
    let mut all: Vec<(Api, i16, Bytes)> = of_leader.collect();
    for (api, from, to) in PEER_VERSIONS {
        for (version, answer) in (from..=to).flat_map(|version| peer_answers(api).map(move |answer| (version, answer)))
        {
            let leader = LeaderAt { id: ReplicaId(1), endpoint: Endpoint::new("host", 9092) };
            all.push((api, version, node::answer(api, version, 7, &answer, Some(&leader), &NAMES).payload()));
        }
    }
    all.iter()
        .map(|(api, version, frame)| [&api.key().to_be_bytes(), &version.to_be_bytes(), &frame[..]].concat())
        .collect()
}

/// Passes a response to every reader of such responses.
pub fn check_response(input: &[u8]) -> bool {
    let Some((&[k0, k1, v0, v1], frame)) = input.split_first_chunk() else { return false };
    let (key, version) = (i16::from_be_bytes([k0, k1]), i16::from_be_bytes([v0, v1]));
    let Some(api) = Api::find(key).filter(|&api| is_read(api, version)) else { return false };
    let frame = Bytes::copy_from_slice(frame);
    let Some(rest) = (frame.len() >= 4).then(|| frame.slice(4..)) else { return false };
    let mut is_accepted = false;
    if Api::OF_SESSIONS.contains(&api)
        && is_between(version, api.spoken())
        && let Ok((correlation, _)) = kraftbed::internal::client::Response::parse(api, version, &frame)
    {
        assert_eq!(correlation.to_be_bytes(), frame[..4]);
        is_accepted = true;
    }
    if is_of_peers(api, version) {
        is_accepted |= check_peer_response(api, version, &rest);
    }
    is_accepted
        | match api {
            Api::UpdateRaftVoter => TELL.read(version, rest).is_ok(),
            Api::DescribeQuorum => {
                let _ = (read_leader(*TOOL, frame.clone()), read_objection(*TOOL, frame.clone()));
                read_quorum(*TOOL, frame).is_ok() | ListenerRequest::Ask.read(version, rest).is_ok()
            }
            Api::DescribeCluster => read_cluster(*TOOL, frame).is_ok(),
            Api::ApiVersions => read_versions(frame).is_ok(),
            _ => false,
        }
}

/// Reads the response of a replica. It is written and read again as the same. An error of the whole message names no epoch, and
/// gets that of the request, here 5.
fn check_peer_response(api: Api, version: i16, rest: &Bytes) -> bool {
    let read = |rest: &Bytes| read_answer(api, version, rest.clone(), Epoch(5), &NAMES);
    let mut answer = match read(rest) {
        Ok(answer) => answer,
        Err(error) => {
            assert!(error.at <= rest.len(), "{api} v{version}: {error}");
            return false;
        }
    };
    if (api, version) == (Api::Fetch, 16) {
        // Others may write the endpoint of the leader from this version on. KRaft does from 17 on.
        answer.endpoint = None;
    }
    let leader = answer.leader.zip(answer.endpoint.clone()).map(|(id, endpoint)| LeaderAt { id, endpoint });
    let again = node::answer(api, version, 7, &answer, leader.as_ref(), &NAMES).payload();
    assert_eq!(read(&again.slice(4..)).as_ref(), Ok(&answer), "{api} v{version}");
    true
}

/// The frames in `tests/bytes/frames`. Their first line says where a frame comes from, their second line is the frame
/// after its length field.
pub fn captured() -> Vec<(String, Bytes)> {
    let files = super::files(&["tests/bytes/frames"]).into_iter().map(|(path, content)| {
        let text = String::from_utf8(content).expect("a text file");
        let bytes = requests::unhex(text.lines().nth(1).expect("two lines")).expect("hexadecimal digits");
        (path.file_stem().expect("a name").to_string_lossy().into_owned(), bytes)
    });
    files.collect()
}

/// The cluster in which the frames between replicas were captured.
pub static NAMES: LazyLock<Names> = LazyLock::new(|| {
    let voter = |id| Voter { key: ReplicaKey::of(ReplicaId(id)), endpoints: Vec::new() };
    let mut config = Config::new(raft::Config::new(ReplicaId(0), VoterSet::new((0..3).map(voter).collect())));
    config.cluster_id = "4L6g3nShT-eMCtK--X86sw".into();
    Names::of(&config)
});

/// The versions in which tools ask a node of this version.
static TOOL: LazyLock<client::Versions> = LazyLock::new(|| {
    let answer = stage::answer_to(ask_versions().slice(4..)).expect("an answer");
    read_versions(answer).expect("versions")
});

/// A request to which the response is an error code.
const TELL: ListenerRequest = ListenerRequest::Tell {
    epoch: Epoch(1),
    voter: ReplicaKey { id: ReplicaId(1), directory: None },
    listeners: Vec::new(),
};

/// The requests between replicas, with the lowest and the highest version that replicas use.
const PEER_VERSIONS: [(Api, i16, i16); 4] =
    [(Api::Vote, 0, 2), (Api::BeginQuorumEpoch, 0, 1), (Api::EndQuorumEpoch, 0, 1), (Api::Fetch, 13, 18)];

fn every_request() -> impl Iterator<Item = ((i16, i16), Bytes)> {
    let versions = OFFERS.iter().flat_map(|offer| (offer.served_from..=offer.max).map(move |version| (offer, version)));
    versions.map(|(offer, version)| {
        let words = [offer.name, &format!("v{version}")];
        let (frame, asked) = requests::request(&mut requests::Args::words(&words), 9).expect("a request");
        (asked, frame)
    })
}

/// Whether [`check_response`] has a reader for responses of this version.
fn is_read(api: Api, version: i16) -> bool {
    let is_of_tools = matches!(api, Api::DescribeCluster | Api::DescribeQuorum) && version == api.spoken().1;
    is_of_peers(api, version)
        || is_of_tools
        || api == Api::UpdateRaftVoter && version == 0
        || Api::OF_SESSIONS.contains(&api) && is_between(version, api.spoken())
}

/// Whether replicas use this version of a request.
fn is_of_peers(api: Api, version: i16) -> bool {
    PEER_VERSIONS.iter().any(|&(of, from, to)| of == api && is_between(version, (from, to)))
}

fn is_between(version: i16, (from, to): (i16, i16)) -> bool {
    (from..=to).contains(&version)
}

fn peer_answers(api: Api) -> impl Iterator<Item = raft::Response> {
    let mut batch = BatchBuilder::new(Timestamp(0));
    batch.push(None, Some(b"value"));
    let batch = batch.build().stamped(Offset(3), Epoch(2));
    let fetched =
        |found| ResponseBody::Fetch(FetchResponse { high_watermark: Some(Offset(3)), log_start: Offset(0), found });
    let bodies = match api {
        Api::Vote => vec![ResponseBody::Vote { granted: true }],
        Api::BeginQuorumEpoch => vec![ResponseBody::BeginQuorumEpoch],
        Api::EndQuorumEpoch => vec![ResponseBody::EndQuorumEpoch],
        _ => vec![
            fetched(Fetched::Diverging { epoch: Epoch(2), end: Offset(3) }),
            fetched(Fetched::Records(vec![batch.clone(), batch.stamped(Offset(4), Epoch(2))])),
        ],
    };
    bodies.into_iter().map(|body| raft::Response {
        error: raft::ErrorCode::None,
        epoch: Epoch(3),
        leader: Some(ReplicaId(1)),
        endpoint: None,
        body,
    })
}
