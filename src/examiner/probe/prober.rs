//! Sends the probes of one node on a connection of their own, one at a time, and checks the answers.
//!
//! **Invariant**: when the connection is lost, its current probe ends with a finding.

use std::collections::VecDeque;
use std::fmt;

use crate::client::{Input, Output};
use crate::examiner::finding::Finding;
use crate::examiner::probe::table::Table;
use crate::examiner::probe::{
    Ending, Probe, batches, descriptions, elections, fetches, partitions, searches, snapshots, versions, voters,
};
use crate::examiner::truth::Truth;
use crate::protocol::ConnectionId;
use crate::time::Instant;

/// A node's connection and its remaining probes.
#[derive(Debug)]
pub struct Prober {
    connection: ConnectionId,
    is_open: bool,
    probes: VecDeque<Probe>,
    asked_at: Option<Instant>,
    script: Option<Script>,
}

/// The origin of the last probes of a prober. They change nothing, so they may be sent again.
struct Script {
    make: Box<MakeProbes>,
    /// The number of probes that it has made.
    count: usize,
    /// The probes for the newest truth, if the others are for an earlier one.
    newer: Option<Vec<Probe>>,
}

type MakeProbes = dyn Fn(&Truth) -> Vec<Probe>;

impl fmt::Debug for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Script").field("count", &self.count).finish_non_exhaustive()
    }
}

impl Prober {
    /// A prober for a connection that is being opened.
    pub fn new(connection: ConnectionId, probes: VecDeque<Probe>) -> Prober {
        Prober { connection, is_open: false, probes, asked_at: None, script: None }
    }

    /// The same, for probes that depend on the leader's start or snapshots.
    pub fn scripted(connection: ConnectionId, truth: &Truth, make: impl Fn(&Truth) -> Vec<Probe> + 'static) -> Prober {
        let probes = make(truth);
        let script = Script { make: Box::new(make), count: probes.len(), newer: None };
        Prober { script: Some(script), ..Prober::new(connection, probes.into()) }
    }

    /// The leader's start or snapshots have changed.
    pub fn on_cleaning(&mut self, truth: &Truth) {
        if let Some(script) = self.script.as_mut().filter(|_| !self.probes.is_empty()) {
            script.newer = Some((script.make)(truth));
        }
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
            (None, Ending::Answer) => Err("the connection is closed, expected an answer".to_owned()),
        };
        // The remaining probes would need another connection. They are dropped: one finding is enough.
        if !self.is_open {
            self.probes.clear();
        }
        if let Some(script) = self.script.as_mut().filter(|script| self.is_open && self.probes.len() < script.count)
            && let Some(newer) = script.newer.take_if(|_| judged.is_err())
        {
            (script.count, self.probes) = (newer.len(), newer.into());
            self.ask_next(now, out);
            return None;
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
        self.script = None;
        self.probes.extend(probes.into_iter().filter(|_| self.is_open));
        if self.asked_at.is_none() {
            self.ask_next(now, out);
        }
    }

    /// The same, for probes that depend on the leader's start or snapshots.
    pub fn ask_scripted(
        &mut self,
        now: Instant,
        truth: &Truth,
        make: impl Fn(&Truth) -> Vec<Probe> + 'static,
        out: &mut Vec<Output>,
    ) {
        let Prober { probes, script, .. } = Prober::scripted(self.connection, truth, make);
        self.ask(now, probes.into(), out);
        self.script = script;
    }

    fn ask_next(&mut self, now: Instant, out: &mut Vec<Output>) {
        let Some(probe) = self.probes.front().filter(|_| self.is_open) else { return };
        self.asked_at = Some(now);
        out.push(Output::Frame { connection: self.connection, frame: probe.frame.clone() });
    }
}

/// The probes of one node, in the order in which they are sent.
pub fn probes(truth: &Truth, node: usize) -> Vec<Probe> {
    let mut table = Table { truth, correlation: 0, probes: VecDeque::new() };
    elections::ask(&mut table, node);
    snapshots::ask(&mut table, node);
    fetches::ask(&mut table, node);
    partitions::ask(&mut table, node);
    searches::ask(&mut table, node);
    batches::ask(&mut table, node);
    versions::ask(&mut table, node);
    voters::ask(&mut table, node);
    descriptions::ask(&mut table, node);
    table.probes.into()
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use bytes::Bytes;

    use super::*;
    use crate::protocol::Frame;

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

    #[test]
    fn a_wrong_answer_counts_unless_the_probe_is_for_an_earlier_truth() {
        let (connection, mut out) = (ConnectionId(0), Vec::new());
        let probe = || Probe {
            question: "the start",
            node: 0,
            wait: Duration::ZERO,
            frame: Frame::of(Bytes::new()),
            judge: Box::new(|_, _| Err("wrong".into())),
            ends: Ending::Answer,
        };
        let script = Script { make: Box::new(|_| Vec::new()), count: 1, newer: Some(vec![probe()]) };
        let mut prober = Prober { script: Some(script), ..Prober::new(connection, VecDeque::from([probe()])) };
        prober.step(Instant::ZERO, Input::Opened { connection }, &mut out);
        let mut answers = || prober.step(Instant::ZERO, Input::Frame { connection, frame: Bytes::new() }, &mut out);
        assert_eq!(answers(), None);
        assert_eq!(answers().and_then(|finding| finding.lie).as_deref(), Some("wrong"));
    }
}
