//! Sends the probes of one node on a connection of their own, one at a time, and checks the answers.
//!
//! **Invariant**: when the connection is lost, its current probe ends with a finding.

use std::collections::VecDeque;
use std::fmt::Debug;

use crate::client::{Input, Output};
use crate::examiner::finding::Finding;
use crate::examiner::probe::table::Table;
use crate::examiner::probe::{
    Ending, Probe, batches, descriptions, elections, fetches, partitions, searches, versions,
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
}
