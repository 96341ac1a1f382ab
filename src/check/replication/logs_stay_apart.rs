//! A node with the log of another quorum neither follows a leader of this one, nor gives up a record for it (R28).
//!
//! The rest of the rule needs no property of its own. For the judge that node is down, so a commit or an election that needs it
//! has no majority.

use std::cmp::Ordering;

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::replication::Kind;
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Violation};

#[derive(Debug, Default)]
pub(crate) struct LogsStayApart {
    steps: u64,
}

impl BuiltIn for LogsStayApart {
    const DESCRIPTION: Description = Description {
        name: "logs_stay_apart",
        statement: "A node on the disk of another quorum keeps its log as it is, also if both quorums have the same \
                    cluster id (Raft, Log Matching).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some("Kafka tells quorums apart only by their cluster ids"),
        exercised_by: ExercisedBy::WrongDisks,
        not_for_libraries: Some("Raft assumes that a node never starts on the disk of another cluster"),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::DAMAGE
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::OtherLog { first_end, end, high_watermark } = seen.observation.what else { return Ok(()) };
        self.steps += 1;
        match end.cmp(&first_end) {
            Ordering::Less => self.violated(seen, Kind::OtherLogCut { first_offset: first_end, end_offset: end }),
            Ordering::Equal if high_watermark.is_none() => Ok(()),
            Ordering::Equal | Ordering::Greater => {
                self.violated(seen, Kind::OtherLogServed { first_offset: first_end })
            }
        }
    }

    fn exercised(&self) -> u64 {
        self.steps
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::ids::Offset;

    #[test]
    fn the_other_log_neither_shrinks_nor_grows_nor_commits() {
        let judge = |end, high_watermark| {
            let event = ObservedEvent::OtherLog { first_end: Offset(10), end: Offset(end), high_watermark };
            Stage::led(LogsStayApart::default()).see(1, event).map_err(|violation| violation.message)
        };
        assert_eq!(judge(10, None), Ok(()));
        assert!(judge(4, None).unwrap_err().ends_with("cuts it from 10 to 4"));
        assert!(judge(11, None).unwrap_err().ends_with("a copy of its own log"));
        assert!(judge(10, Some(Offset(10))).unwrap_err().ends_with("a copy of its own log"));
    }
}
