//! A node's memory stays bounded: it takes no more records than its disk can write, and keeps no request for ever.
//!
//! A leader whose disk is slow makes producers wait. A request that a node has forgotten to answer stays in its memory, and its
//! client waits until its own timeout.
//!
//! The driver also counts the entries of each structure that has a limit, or that must shrink.
//!
//! Source: Kafka's `BatchAccumulator`, which gives out memory for batches up to a limit.

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::process::Kind;
use crate::check::{BuiltIn, Description, End, Evidence, Interests, Ledger, Violation};

#[derive(Debug, Default)]
pub struct MemoryIsBounded {
    judged: u64,
}

impl BuiltIn for MemoryIsBounded {
    const DESCRIPTION: Description = Description {
        name: "memory_is_bounded",
        statement: "Each structure in a node's memory stays within its limit, and no request stays unanswered \
                    for ever (Kafka's BatchAccumulator).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some("an adapter does not tell which records and requests its core keeps in memory"),
        not_for_libraries: Some(
            "an adapter does not tell what its core keeps in memory, and `clients_are_answered` finds forgotten calls",
        ),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::MEMORY
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::Memory { structure, size, allowed } if size > allowed => {
                self.violated(seen, Kind::StructureTooLarge { structure, size, allowed })
            }
            _ => Ok(()),
        }
    }

    fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
        for (node, effort) in end.efforts.iter().enumerate() {
            self.judged += 1;
            let (bytes, allowed) = (effort.unflushed_bytes_most, effort.unflushed_bytes_allowed);
            if bytes > allowed {
                return self.violated_in_the_end(end, Some(node), Kind::TooManyBytesUnflushed { bytes, allowed });
            }
            if let Some((request, waited)) = effort.forgotten {
                return self.violated_in_the_end(end, Some(node), Kind::RequestForgotten { request, waited });
            }
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::WorkDone;
    use crate::check::fixture::Stage;

    #[test]
    fn a_leader_that_takes_records_without_measure() {
        let mut stage = Stage::of(MemoryIsBounded::default(), 3);
        let patient = WorkDone { unflushed_bytes_most: 900, unflushed_bytes_allowed: 900, ..WorkDone::default() };
        stage.finish(End { efforts: &[patient], ..End::default() }).unwrap();
        let greedy = WorkDone { unflushed_bytes_most: 901, ..patient };
        let violation = stage.finish(End { efforts: &[greedy], ..End::default() }).unwrap_err();
        assert_eq!(
            violation.message,
            "node 0 led with 901 bytes of records in memory that waited for its disk, the limit is 900"
        );
    }

    #[test]
    fn a_node_that_forgets_a_request() {
        let mut stage = Stage::of(MemoryIsBounded::default(), 3);
        let forgetful =
            WorkDone { forgotten: Some(("Fetch", std::time::Duration::from_secs(9))), ..WorkDone::default() };
        let violation = stage.finish(End { efforts: &[forgetful], ..End::default() }).unwrap_err();
        assert!(
            violation.message.starts_with("node 0 has never answered a Fetch request that it got 9s ago"),
            "{violation}"
        );
    }

    #[test]
    fn a_structure_that_passes_its_limit() {
        let mut stage = Stage::of(MemoryIsBounded::default(), 3);
        stage.see(1, ObservedEvent::Memory { structure: "index files", size: 8, allowed: 8 }).unwrap();
        let violation =
            stage.see(1, ObservedEvent::Memory { structure: "index files", size: 9, allowed: 8 }).unwrap_err();
        assert!(violation.message.contains("9 index files"), "{violation}");
    }
}
