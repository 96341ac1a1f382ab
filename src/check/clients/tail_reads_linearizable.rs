//! The end of the log, as clients are told it, fits one log that only grows, in real time.
//!
//! Let the *floor* of a moment be the largest end that any client was told before it: of its own values by an append, of
//! the log by a tail read. Then, by the floor at its invocation: a tail read returns at least the floor, an append lands at
//! or above it; and no tail read returns more than is committed. Because an append returns its offset, this linear check
//! is complete for tails: an order exists exactly when every answer respects what was returned before it was asked.
//!
//! Another core also gets reads of the simulator itself (`sim/drivers/aimed_reads.rs`).
//!
//! Source: rule R10 of [`crate::raft`]; Herlihy and Wing, locality of real-time order.

use litemap::LiteMap;

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::clients::Kind;
use crate::check::own_request::OwnRequestEnd;
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Ledger, Violation};
use crate::history::operation::{Completion, Invocation, Operation, Outcome};
use crate::ids::Offset;

#[derive(Debug, Default)]
pub struct TailReadsLinearizable {
    floor: u64,
    running: LiteMap<usize, u64>,
    tails: u64,
}

impl TailReadsLinearizable {
    fn on_returned(&mut self, ledger: &Ledger, index: usize, operation: &Operation) -> Result<(), Kind> {
        let floor = self.running.remove(&index).unwrap_or_default();
        let Outcome::Ok(told) = &operation.outcome else { return Ok(()) };
        let client = operation.client.0;
        match (&operation.ask, told) {
            (_, Completion::Unreadable { reason }) => {
                return Err(Kind::AnswerUnreadable { client, operation: index, reason: reason.clone() });
            }
            (Invocation::Append { values }, Completion::Appended { offset }) => {
                self.on_appended((client, index), floor, *offset, values.len() as u64)?;
            }
            (_, Completion::Written { offset: Some(offset) } | Completion::Compared { offset: Some(offset), .. }) => {
                self.on_appended((client, index), floor, *offset, 1)?;
            }
            (Invocation::Tail, Completion::Tail { end }) => {
                self.tails += 1;
                let (operation, end_offset, committed_offset) = (index, *end, ledger.committed_end());
                if *end < floor {
                    return Err(Kind::TailStale { client, operation, end_offset, known_offset: floor });
                }
                if *end > committed_offset.0 {
                    return Err(Kind::TailUncommitted { client, operation, end_offset, committed_offset });
                }
                self.floor = self.floor.max(*end);
            }
            _ => {}
        }
        Ok(())
    }

    /// An append of that client, by its index, stands at that offset.
    fn on_appended(
        &mut self,
        (client, operation): (u32, usize),
        floor: u64,
        offset: u64,
        count: u64,
    ) -> Result<(), Kind> {
        if offset < floor {
            return Err(Kind::AppendBelowKnownEnd { client, operation, offset, known_offset: floor });
        }
        self.floor = self.floor.max(offset + count);
        Ok(())
    }
}

impl BuiltIn for TailReadsLinearizable {
    const DESCRIPTION: Description = Description {
        name: "tail_reads_linearizable",
        statement: "A read of the log's end includes every append that was acknowledged before the read began \
                    (linearizability of a log with offsets).",
        // Without high watermarks, the judge does not know what is committed.
        needs: &[Evidence::READS, Evidence::HIGH_WATERMARK, Evidence::LOG],
        not_for_kafka: Some("Kafka's core reads committed records, and does not confirm that they are the newest"),
        exercised_by: ExercisedBy::TailReads,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::INVOKED | Interests::RETURNED | Interests::OWN_REQUEST
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::Invoked { index, .. } => {
                self.running.insert(index, self.floor);
                Ok(())
            }
            ObservedEvent::Returned { index, operation } => {
                self.on_returned(seen.ledger, index, operation).or_else(|kind| self.violated(seen, kind))
            }
            ObservedEvent::OwnRequestEnded(OwnRequestEnd::AimedRead { known, end }) if end < known => {
                self.violated(seen, Kind::AimedReadStale { end_offset: end, offset: Offset(known.0 - 1) })
            }
            _ => Ok(()),
        }
    }

    fn entries(&self) -> usize {
        self.running.len()
    }

    fn exercised(&self) -> u64 {
        self.tails
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::event::Observation;
    use crate::check::fixture::{Stage, append, mark, tail};
    use crate::history::{Completion, Operation, Outcome};

    fn stage() -> Stage {
        let mut stage = Stage::of(TailReadsLinearizable::default(), 3);
        stage.node(0).write(&[mark(0, 9, 1)]).sync().high_watermark(9);
        stage.step(0).unwrap();
        stage
    }

    fn invoke(stage: &mut Stage, index: usize) {
        let operation = tail(Outcome::Open);
        stage.see(Observation::NO_NODE, ObservedEvent::Invoked { index, operation: &operation }).unwrap();
    }

    fn returns(stage: &mut Stage, index: usize, operation: &Operation) -> Result<(), Violation> {
        stage.see(Observation::NO_NODE, ObservedEvent::Returned { index, operation })
    }

    fn told_tail(end: u64) -> Operation {
        tail(Outcome::Ok(Completion::Tail { end }))
    }

    #[test]
    fn concurrent_reads_may_differ() {
        let mut stage = stage();
        invoke(&mut stage, 0);
        invoke(&mut stage, 1);
        returns(&mut stage, 0, &told_tail(5)).unwrap();
        returns(&mut stage, 1, &told_tail(3)).unwrap();
        invoke(&mut stage, 2);
        returns(&mut stage, 2, &told_tail(5)).unwrap();
        assert_eq!(stage.exercised(), 3);
    }

    #[test]
    fn an_aimed_read_must_find_the_acknowledged_appends() {
        let read = |end| ObservedEvent::OwnRequestEnded(OwnRequestEnd::AimedRead { known: Offset(5), end });
        stage().see(0, read(Offset(5))).unwrap();
        assert!(stage().see(0, read(Offset(4))).unwrap_err().message.contains("an append at offset 4"));
    }

    #[test]
    fn a_stale_read() {
        let mut stage = stage();
        invoke(&mut stage, 0);
        returns(&mut stage, 0, &append(&[7, 8], Outcome::Ok(Completion::Appended { offset: 4 }))).unwrap();
        invoke(&mut stage, 1);
        let violation = returns(&mut stage, 1, &told_tail(4)).unwrap_err();
        assert!(violation.message.ends_with("told that the log ends at 4, but 6 was known before it asked"));
    }

    #[test]
    fn an_append_below_a_known_end() {
        let mut stage = stage();
        invoke(&mut stage, 0);
        returns(&mut stage, 0, &told_tail(5)).unwrap();
        invoke(&mut stage, 1);
        assert!(returns(&mut stage, 1, &append(&[7], Outcome::Ok(Completion::Appended { offset: 4 }))).is_err());
    }

    #[test]
    fn an_end_that_is_not_committed() {
        let mut stage = stage();
        invoke(&mut stage, 0);
        assert!(returns(&mut stage, 0, &told_tail(10)).unwrap_err().message.ends_with("committed log ends at 9"));
    }
}
