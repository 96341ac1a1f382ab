//! Sends the probes of one node on a connection of their own, one at a time, and checks the answers.
//!
//! **Invariant**: when the connection is lost, its current probe ends with a finding.

use std::collections::VecDeque;
use std::fmt::Debug;
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::ResponseHeader;
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, StrBytes};

use crate::client::{Input, Output};
use crate::examiner::examiner::{Finding, Truth};
use crate::examiner::probe::{
    Ending, Probe, batches, descriptions, elections, fetches, partitions, searches, versions,
};
use crate::protocol::{Api, ConnectionId, Frame, codec};
use crate::time::Instant;

/// A node's connection and its remaining probes.
#[derive(Debug)]
pub struct Prober {
    connection: ConnectionId,
    is_open: bool,
    probes: VecDeque<Probe>,
    asked_at: Option<Instant>,
}

impl Prober {
    /// A prober for a connection that is being opened.
    pub fn new(connection: ConnectionId, probes: VecDeque<Probe>) -> Prober {
        Prober { connection, is_open: false, probes, asked_at: None }
    }

    /// Whether every probe was answered.
    pub fn is_done(&self) -> bool {
        self.probes.is_empty()
    }

    /// The probe that has no answer yet.
    pub fn unanswered(&self) -> Option<&'static str> {
        self.probes.front().filter(|_| self.asked_at.is_some()).map(|probe| probe.question)
    }

    /// Takes an input on its connection.
    pub fn step(&mut self, now: Instant, input: Input, out: &mut Vec<Output>) -> Option<Finding> {
        let frame = match input {
            Input::Opened { .. } => {
                self.is_open = true;
                self.ask_next(now, out);
                return None;
            }
            Input::Frame { frame, .. } => Some(frame),
            Input::Closed { .. } => None,
            Input::Ask { .. } | Input::Tick => return None,
        };
        self.is_open &= frame.is_some();
        let probe = self.probes.pop_front()?;
        let took = self.asked_at.take().map(|at| now.since(at)).unwrap_or_default();
        let judged = match (frame, probe.ends) {
            (Some(frame), _) => (probe.judge)(frame, took),
            (None, Ending::Connection) => Ok(()),
            (None, Ending::Answer) => Err("the connection is closed".to_owned()),
        };
        // The remaining probes would need another connection. They are dropped: one finding is enough.
        if !self.is_open {
            self.probes.clear();
        }
        self.ask_next(now, out);
        // The wait that the request asks for does not count. A slow clock makes it longer.
        let took = took.saturating_sub(probe.wait * 5 / 4);
        Some(Finding {
            question: probe.question,
            node: probe.node,
            took,
            lie: judged.err(),
            read: None,
            flushed: None,
            may_wait: false,
        })
    }

    /// Sends more probes, unless the connection is lost.
    pub fn ask(&mut self, now: Instant, probes: Vec<Probe>, out: &mut Vec<Output>) {
        self.probes.extend(probes.into_iter().filter(|_| self.is_open));
        if self.asked_at.is_none() {
            self.ask_next(now, out);
        }
    }

    fn ask_next(&mut self, now: Instant, out: &mut Vec<Output>) {
        let Some(probe) = self.probes.front().filter(|_| self.is_open) else { return };
        self.asked_at = Some(now);
        out.push(Output::Frame { connection: self.connection, frame: probe.frame.clone() });
    }
}

/// Collects the probes.
pub(super) struct Table<'a> {
    /// The true state of the cluster.
    pub truth: &'a Truth,
    correlation: i32,
    probes: VecDeque<Probe>,
}

impl Table<'_> {
    /// Adds a probe; `is_right` checks the answer.
    pub fn ask<Q: Encodable, A: Decodable + HeaderVersion + Debug>(
        &mut self,
        (node, question): (usize, &'static str),
        (api, version): (Api, i16),
        body: &Q,
        is_right: impl Fn(&A) -> bool + 'static,
    ) {
        self.ask_patiently((node, question, Duration::ZERO), (api, version), body, is_right);
    }

    /// Adds a probe that asks the node to wait for `wait`. An answer that comes much earlier is wrong.
    pub fn ask_patiently<Q: Encodable, A: Decodable + HeaderVersion + Debug>(
        &mut self,
        (node, question, wait): (usize, &'static str, Duration),
        (api, version): (Api, i16),
        body: &Q,
        is_right: impl Fn(&A) -> bool + 'static,
    ) {
        let correlation = self.correlation;
        self.correlation += 1;
        let frame = encoded(api, version, correlation, body);
        let judge = move |frame, took| judge_answer(frame, took, (version, correlation, wait), &is_right);
        self.probes.push_back(Probe { question, node, wait, frame, judge: Box::new(judge), ends: Ending::Answer });
    }
}

/// `is_right` is a trait object, so that this is compiled once for each type of response and not for each probe.
fn judge_answer<A: Decodable + HeaderVersion + Debug>(
    frame: Bytes,
    took: Duration,
    (version, correlation, wait): (i16, i32, Duration),
    is_right: &dyn Fn(&A) -> bool,
) -> Result<(), String> {
    let answer: A = read(frame, version, correlation)?;
    if !is_right(&answer) {
        return Err(format!("the answer is {answer:?}"));
    }
    // Clocks drift, so the answer may come a little early.
    match took >= wait * 4 / 5 {
        true => Ok(()),
        false => Err(format!("it asked to wait for {wait:?}, and was answered after {took:?}")),
    }
}

fn encoded<Q: Encodable>(api: Api, version: i16, correlation: i32, body: &Q) -> Frame {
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

fn read<A: Decodable + HeaderVersion>(mut frame: Bytes, version: i16, correlation: i32) -> Result<A, String> {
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

/// The probes of each node, in the order in which they are sent.
pub fn probes(truth: &Truth) -> Vec<VecDeque<Probe>> {
    let mut table = Table { truth, correlation: 0, probes: VecDeque::new() };
    let mut ask = |node| {
        elections::ask(&mut table, node);
        fetches::ask(&mut table, node);
        partitions::ask(&mut table, node);
        searches::ask(&mut table, node);
        batches::ask(&mut table, node);
        versions::ask(&mut table, node);
        descriptions::ask(&mut table, node);
        std::mem::take(&mut table.probes)
    };
    (0..truth.nodes.len()).map(&mut ask).collect()
}

/// The correlation id of probes that are sent later, one at a time.
const LATER: i32 = 1 << 30;

/// A version of ApiVersions that no broker knows.
pub(super) const UNKNOWN_VERSION: i16 = 99;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_wait_of_a_node_with_a_slow_clock_does_not_count() {
        let (connection, wait) = (ConnectionId(0), Duration::from_millis(200));
        let probe = Probe {
            question: "a wait",
            node: 0,
            wait,
            frame: Frame::of(Bytes::new()),
            judge: Box::new(|_, _| Ok(())),
            ends: Ending::Answer,
        };
        let (mut prober, mut out) = (Prober::new(connection, VecDeque::from([probe])), Vec::new());
        assert_eq!(prober.step(Instant::ZERO, Input::Opened { connection }, &mut out), None);
        let answer = Input::Frame { connection, frame: Bytes::new() };
        let finding = prober.step(Instant::ZERO + wait * 5 / 4, answer, &mut out).expect("an answer gives a finding");
        assert_eq!(finding.took, Duration::ZERO);
    }
}
