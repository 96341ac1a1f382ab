//! A table of probes: encodes each request, and pairs it with the check of its response.

use std::collections::VecDeque;
use std::fmt::Debug;
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::{FetchSnapshotRequest, FetchSnapshotResponse, ResponseHeader, TopicName};
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, StrBytes};

use crate::client::voter_changes::ChangeRequest;
use crate::examiner::probe::{Ending, Probe};
use crate::examiner::truth::Truth;
use crate::protocol::{Api, Frame, codec};

/// Checks a response. An error has the right response in words.
pub(super) trait Check<A>: Fn(&A) -> Result<(), String> + 'static {}

impl<A, F: Fn(&A) -> Result<(), String> + 'static> Check<A> for F {}

/// A [`Check`] from a predicate and the words for the right response, which are formatted only for a wrong one.
macro_rules! expected {
    ($is_right:expr, $($words:tt)+) => {{
        let is_right = $is_right;
        move |answer: &_| if is_right(answer) { Ok(()) } else { Err(format!($($words)+)) }
    }};
}

pub(super) use expected;

/// Collects the probes.
pub(super) struct Table<'a> {
    /// The true state of the cluster.
    pub truth: &'a Truth,
    pub correlation: i32,
    pub probes: VecDeque<Probe>,
}

impl Table<'_> {
    /// Adds a probe.
    pub fn ask<Q: Encodable, A: Decodable + HeaderVersion + Debug>(
        &mut self,
        (node, question): (usize, &'static str),
        (api, version): (Api, i16),
        body: &Q,
        check: impl Check<A>,
    ) {
        self.ask_patiently((node, question, Duration::ZERO), (api, version), body, check);
    }

    /// Adds a probe that asks the node to wait for `wait`. An answer that comes much earlier is wrong.
    pub fn ask_patiently<Q: Encodable, A: Decodable + HeaderVersion + Debug>(
        &mut self,
        (node, question, wait): (usize, &'static str, Duration),
        (api, version): (Api, i16),
        body: &Q,
        check: impl Check<A>,
    ) {
        self.add((node, question, wait), encoded(api, version, self.correlation, body), version, check);
    }

    /// Adds a FetchSnapshot.
    pub fn ask_for_snapshot(
        &mut self,
        (node, question): (usize, &'static str),
        version: i16,
        body: &FetchSnapshotRequest,
        check: impl Check<FetchSnapshotResponse>,
    ) {
        let frame = codec::encode_request(Api::FetchSnapshot, version, self.correlation, &"prober".into(), body);
        self.add((node, question, Duration::ZERO), frame, version, check);
    }

    /// Adds a change of voters that must end with this error.
    pub fn ask_for_change(
        &mut self,
        (node, question): (usize, &'static str),
        request: ChangeRequest,
        cluster: &str,
        error: i16,
    ) {
        let frame = request.encode(Some(cluster), Duration::from_secs(30));
        let judge = Box::new(move |frame, _| match request.read(&frame) {
            Ok(answer) if answer.error == error => Ok(()),
            answer => Err(format!("the answer is {answer:?}, expected error {error}")),
        });
        self.probes.push_back(Probe { question, node, wait: Duration::ZERO, frame, judge, ends: Ending::Answer });
    }

    fn add<A: Decodable + HeaderVersion + Debug>(
        &mut self,
        (node, question, wait): (usize, &'static str, Duration),
        frame: Frame,
        version: i16,
        check: impl Check<A>,
    ) {
        let correlation = self.correlation;
        self.correlation += 1;
        let judge = move |frame, took| judge_answer(frame, took, version, correlation, wait, &check);
        self.probes.push_back(Probe { question, node, wait, frame, judge: Box::new(judge), ends: Ending::Answer });
    }
}

/// `check` is a trait object, so that this is compiled once for each type of response and not for each probe.
fn judge_answer<A: Decodable + HeaderVersion + Debug>(
    frame: Bytes,
    took: Duration,
    version: i16,
    correlation: i32,
    wait: Duration,
    check: &dyn Check<A>,
) -> Result<(), String> {
    let answer: A = read(frame, version, correlation)?;
    check(&answer).map_err(|expected| format!("the answer is {answer:?}, expected {expected}"))?;
    // Clocks drift, so the answer may come a little early.
    match took >= wait * 4 / 5 {
        true => Ok(()),
        false => Err(format!("it was answered after {took:?}, expected the wait of {wait:?} that it asked for")),
    }
}

/// The frame of a request.
pub(in crate::examiner) fn encoded<Q: Encodable>(api: Api, version: i16, correlation: i32, body: &Q) -> Frame {
    let client = StrBytes::from_static_str("prober");
    if version != UNKNOWN_VERSION {
        return codec::encode_request(api, version, correlation, &client, body);
    }
    // The codec cannot encode an unknown version, so an old request claims to be newer. The version follows the length
    // and the API key.
    let mut bytes = BytesMut::from(&codec::encode_request(api, 0, correlation, &client, body).parts[0][..]);
    bytes[6..8].copy_from_slice(&version.to_be_bytes());
    Frame::of(bytes.freeze())
}

/// The response in a frame, if it is whole and has this correlation id.
pub(in crate::examiner) fn read<A: Decodable + HeaderVersion>(
    mut frame: Bytes,
    version: i16,
    correlation: i32,
) -> Result<A, String> {
    let malformed = |error: &dyn std::fmt::Display| format!("the answer is malformed: {error}");
    // A broker answers an unknown version of ApiVersions in the format of version 0. (KIP-511.)
    let is_refused = version == UNKNOWN_VERSION;
    let version = if is_refused { 0 } else { version };
    let header_version = A::header_version(version);
    let header = ResponseHeader::decode(&mut frame, header_version).map_err(|error| malformed(&error))?;
    let answer = A::decode(&mut frame, version).map_err(|error| malformed(&error))?;
    let is_whole = frame.is_empty() && header.correlation_id == correlation;
    is_whole.then_some(answer).ok_or_else(|| format!("the answer is to request {}", header.correlation_id))
}

/// Whether there is exactly one partition, and `is_right` accepts it.
pub(super) fn one_is<T>(partitions: impl IntoIterator<Item = T>, is_right: impl FnOnce(T) -> bool) -> bool {
    let mut partitions = partitions.into_iter();
    partitions.next().is_some_and(is_right) && partitions.next().is_none()
}

/// The probe that this function adds.
pub(super) fn one(truth: &Truth, add: impl FnOnce(&mut Table<'_>)) -> Option<Probe> {
    all(truth, add).pop()
}

/// The probes that this function adds.
pub(super) fn all(truth: &Truth, add: impl FnOnce(&mut Table<'_>)) -> Vec<Probe> {
    let mut table = Table { truth, correlation: LATER, probes: VecDeque::new() };
    add(&mut table);
    table.probes.into()
}

/// The correlation id of probes that are sent later, one at a time.
const LATER: i32 = 1 << 30;

/// A version of ApiVersions that no broker knows.
pub(super) const UNKNOWN_VERSION: i16 = 99;

/// A topic that does not exist.
pub(super) fn stranger() -> TopicName {
    TopicName(StrBytes::from_static_str("no-such-topic"))
}
