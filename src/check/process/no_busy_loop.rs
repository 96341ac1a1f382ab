//! No node ticks, sends messages or takes steps again and again without progress, or asks for connections without pause.
//!
//! This file judges the end of a run. `sim/monitor/busy_loops.rs` finds the loops that would keep a run from ending.
//!
//! Source: KAFKA-17751 and KAFKA-19605 (poll timers that spin).

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::process::Kind;
use crate::check::{BuiltIn, Description, End, Interests, Ledger, Violation};

/// More steps than this within a second of true time are a loop, unless clients cause them, or nodes that copy the log: the
/// busiest honest node of a scenario takes a tenth.
const STEPS_PER_SECOND_MAX: u64 = 50_000;

/// The steps that an operation, or the copy of a batch, causes on one node, besides a fetch of every other node.
const STEPS_PER_OPERATION: u64 = 4;

/// The name of this property, which the simulator also reports when a run would not end.
pub const NO_BUSY_LOOP: &str = "no_busy_loop";

#[derive(Debug, Default)]
pub struct NoBusyLoop {
    judged: u64,
    /// The second of the last invocation, and the number of invocations in it.
    invoked: (u64, u64),
    /// The invocations in the busiest second.
    invoked_max: u64,
}

impl BuiltIn for NoBusyLoop {
    const DESCRIPTION: Description = Description {
        name: NO_BUSY_LOOP,
        statement: "No node ticks, sends messages or takes steps again and again without progress, or asks for \
                    connections without pause (KAFKA-17751, KAFKA-19605).",
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::INVOKED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::Invoked { operation, .. } = seen.observation.what else { return Ok(()) };
        let second = operation.invoked.0 / 1_000_000_000;
        self.invoked = (second, if second == self.invoked.0 { self.invoked.1 + 1 } else { 1 });
        self.invoked_max = self.invoked_max.max(self.invoked.1);
        Ok(())
    }

    fn finish(&mut self, end: &End<'_>, ledger: &Ledger) -> Result<(), Violation> {
        // Clients cause steps, and so do nodes that copy the whole log within a second. Without latency, they can.
        let work = self.invoked_max + ledger.committed().len() as u64;
        for (node, effort) in end.efforts.iter().enumerate() {
            self.judged += 1;
            if effort.idle_ticks > 0 {
                return self.violated_in_the_end(end, Some(node), Kind::IdleTicks { ticks: effort.idle_ticks });
            }
            let (connections, allowed) = (effort.connects_in_busiest_second, effort.connects_max);
            if connections > allowed && allowed > 0 {
                return self.violated_in_the_end(end, Some(node), Kind::TooManyConnections { connections, allowed });
            }
            let steps = effort.steps_in_busiest_second;
            if steps > steps_max(work, end.efforts.len()) {
                return self.violated_in_the_end(end, Some(node), Kind::TooManySteps { steps });
            }
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

/// The most steps of a node within a second in which so many operations arrive or batches are copied.
pub(crate) fn steps_max(work: u64, nodes: usize) -> u64 {
    STEPS_PER_SECOND_MAX + work * (STEPS_PER_OPERATION + nodes as u64)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::WorkDone;
    use crate::check::fixture::{Stage, mark, tail};
    use crate::history::Outcome;

    #[test]
    fn nodes_that_spin() {
        let mut stage = Stage::of(NoBusyLoop::default(), 3);
        let lazy = WorkDone {
            steps_in_busiest_second: 900,
            connects_in_busiest_second: 9,
            connects_max: 9,
            ..WorkDone::default()
        };
        stage.finish(End { efforts: &[lazy], ..End::default() }).unwrap();
        let knocking = WorkDone { connects_in_busiest_second: 10, ..lazy };
        let violation = stage.finish(End { efforts: &[knocking], ..End::default() }).unwrap_err();
        assert_eq!(violation.message, "node 0 asked for 10 connections within a second, the limit is 9");
        assert!(
            stage
                .finish(End { efforts: &[WorkDone { idle_ticks: 1, ..WorkDone::default() }], ..End::default() })
                .is_err()
        );
    }

    #[test]
    fn nodes_that_copy_a_long_log() {
        let mut stage = Stage::of(NoBusyLoop::default(), 3);
        let log: Vec<_> = (0..20_000).map(|offset| mark(offset, offset + 1, 1)).collect();
        stage.node(0).write(&log).sync().high_watermark(20_000);
        stage.step(0).unwrap();
        let busy = WorkDone { steps_in_busiest_second: 80_000, ..WorkDone::default() };
        stage.finish(End { efforts: &[busy], ..End::default() }).unwrap();
    }

    #[test]
    fn nodes_that_serve_many_clients() {
        let mut stage = Stage::of(NoBusyLoop::default(), 3);
        let busy = WorkDone { steps_in_busiest_second: 100_000, ..WorkDone::default() };
        let violation = stage.finish(End { efforts: &[busy], ..End::default() }).unwrap_err();
        assert_eq!(violation.message, "node 0 took 100000 steps within a second");
        let (mut stage, operation) = (Stage::of(NoBusyLoop::default(), 3), &tail(Outcome::Open));
        (0..10_000).for_each(|index| stage.see(0, ObservedEvent::Invoked { index, operation }).unwrap());
        stage.finish(End { efforts: &[busy], ..End::default() }).unwrap();
    }
}
