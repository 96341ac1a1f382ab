//! Both ways to read and write a replica's Fetch give the same.

use super::*;
use crate::node::Config;
use crate::node::wire::{answers, translate};
use crate::prng::Prng;
use crate::protocol::fields::Fields;
use crate::protocol::schema;
use crate::raft::{self, Request, Voter, VoterSet};
use crate::record::BatchBuilder;
use crate::time::Timestamp;

const CASES: usize = 3_000;

fn names() -> Names {
    let voters = VoterSet::new(vec![Voter { key: ReplicaKey::of(ReplicaId(1)), endpoints: Vec::new() }]);
    Names::of(&Config::new(raft::Config::new(ReplicaId(1), voters)))
}

fn offset(prng: &mut Prng) -> Option<Offset> {
    prng.chance(3, 4).then(|| Offset(prng.below(1 << 40)))
}

fn epoch(prng: &mut Prng) -> Epoch {
    Epoch(prng.below(1 << 20) as u32)
}

fn directory(prng: &mut Prng) -> Option<DirectoryId> {
    prng.chance(1, 2).then(|| DirectoryId([prng.below(3) as u8; 16]))
}

fn request(prng: &mut Prng) -> FetchRequest {
    FetchRequest {
        replica: prng.chance(9, 10).then(|| ReplicaKey { id: ReplicaId(7), directory: directory(prng) }),
        epoch: epoch(prng),
        offset: offset(prng),
        last_epoch: prng.chance(1, 2).then(|| epoch(prng)),
        high_watermark: match prng.below(3) {
            0 => SaidHighWatermark::Unsaid,
            _ => SaidHighWatermark::Known(offset(prng)),
        },
        max_wait: Duration::from_millis(prng.below(1000)),
        max_bytes: prng.below(1 << 20) as usize,
    }
}

fn response(prng: &mut Prng) -> Response {
    let batch = |prng: &mut Prng| {
        let mut batch = BatchBuilder::new(Timestamp(5));
        batch.push(None, Some(&vec![b'x'; prng.below(3000) as usize]));
        batch.build()
    };
    let found = match prng.below(4) {
        0 => Fetched::Diverging { epoch: epoch(prng), end: Offset(prng.below(1000)) },
        1 => Fetched::Snapshot(SnapshotId { end: Offset(prng.below(1000)), epoch: epoch(prng) }),
        _ => Fetched::Records((0..prng.below(4)).map(|_| batch(prng)).collect()),
    };
    Response {
        error: ErrorCode::from_code([0, 1, 6, 74][prng.below(4) as usize]),
        epoch: epoch(prng),
        leader: prng.chance(3, 4).then_some(ReplicaId(2)),
        endpoint: None,
        body: ResponseBody::Fetch(FetchResponse {
            high_watermark: offset(prng),
            log_start: Offset(prng.below(100)),
            found,
        }),
    }
}

/// The frame, with a few bytes changed or its end missing, or as it is.
fn damaged(frame: &Bytes, prng: &mut Prng) -> Bytes {
    let mut bytes = frame.to_vec();
    match prng.below(3) {
        0 => bytes.truncate(prng.below(bytes.len() as u64) as usize),
        _ => (0..prng.below(3)).for_each(|_| {
            let at = prng.below(bytes.len() as u64) as usize;
            bytes[at] = bytes[at].wrapping_add(prng.below(4) as u8);
        }),
    }
    Bytes::from(bytes)
}

/// The unused bytes in the buffer of a frame.
fn spare_bytes(frame: Frame) -> usize {
    let buffer = frame.into_payload().try_into_mut().expect("the frame has no other owner");
    buffer.capacity() - buffer.len()
}

#[test]
fn requests_are_written_and_read_as_by_the_general_way() {
    let (names, mut prng) = (names(), Prng::new(1, 0));
    let (mut written, mut read) = (0, 0);
    for _ in 0..CASES {
        let (fetch, version) = (request(&mut prng), 12 + prng.below(7) as i16);
        let body = translate::fetch_call(&fetch, version, &names);
        let general = codec::encode_request(Api::Fetch, version, 9, &names.client, &body);
        if let Some(frame) = write_request(&fetch, version, 9, &names) {
            assert_eq!(frame.payload(), general.payload(), "version {version}: {fetch:?}");
            assert_eq!(spare_bytes(frame), 0, "version {version}: {fetch:?}");
            written += 1;
        }
        let frame = damaged(&general.payload(), &mut prng);
        if let Some(fetch) = read_request(&frame, version, &names) {
            let asked = codec::decode_request(Api::Fetch, &schema::FETCH_REQUEST, version, &frame);
            let general = translate::fetch(&asked.expect("a whole request"), version, &names);
            assert_eq!(general, Ok(Request::Fetch(fetch)), "version {version}: {frame:?}");
            read += 1;
        }
    }
    assert!(written > CASES / 3 && read > CASES / 10, "{written} written, {read} read");
}

#[test]
fn responses_are_written_and_read_as_by_the_general_way() {
    let (names, mut prng) = (names(), Prng::new(2, 0));
    let (mut written, mut read) = (0, 0);
    for _ in 0..CASES {
        let (response, version) = (response(&mut prng), 12 + prng.below(7) as i16);
        let ResponseBody::Fetch(fetched) = &response.body else { unreachable!("it was made so") };
        let leader = LeaderAt { id: ReplicaId(2), endpoint: Endpoint::new("leader.example", 9093) };
        let leader = prng.chance(2, 3).then_some(&leader);
        let general = translate::fetch_answer(version, 9, &response, fetched, leader, &names);
        if let Some(frame) = write_response(version, 9, &response, fetched, leader, &names) {
            assert_eq!(frame.payload(), general.payload(), "version {version}: {response:?}");
            if fetched.found == Fetched::Records(Vec::new()) {
                assert_eq!(spare_bytes(frame), 0, "version {version}: {response:?}");
            }
            written += 1;
        }
        let rest = damaged(&general.payload().slice(4..), &mut prng);
        if let Some(response) = read_response(&rest, Fields { rest: &rest }, version, Epoch(3), &names, None) {
            let general = answers::fetch(version, rest, Epoch(3), &names).expect("a whole response");
            assert_eq!(response, general, "version {version}");
            read += 1;
        }
    }
    assert!(written > CASES / 3 && read > CASES / 10, "{written} written, {read} read");
}
