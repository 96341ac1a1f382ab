//! A durable snapshot has all records below the start of the log.
//!
//! Whenever a node removes its first segment, and after every recovery: the log starts at or below the end of a valid snapshot
//! whose name is durable. A node that must keep its log removes nothing.
//!
//! Source: Kafka's `SnapshotAtLogStart`; KAFKA-14238 (retention removed too much), KAFKA-14240 (a start without the snapshot).

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::snapshots::Kind;
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Violation};

#[derive(Debug, Default)]
pub(crate) struct SnapshotCoversStart {
    starts: u64,
}

impl BuiltIn for SnapshotCoversStart {
    const DESCRIPTION: Description = Description {
        name: "snapshot_covers_start",
        statement: "A node removes only records that a durable snapshot has, and only if cleaning is on (Kafka's SnapshotAtLogStart).",
        needs: &[Evidence::LOG, Evidence::SNAPSHOTS],
        exercised_by: ExercisedBy::Cleaning,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::LOG_START
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::LogStart { start, covered } if start > covered => {
                self.violated(seen, Kind::StartNotCovered { start_offset: start, covered_offset: covered })
            }
            ObservedEvent::LogStart { .. } => {
                self.starts += 1;
                Ok(())
            }
            ObservedEvent::KeptLogCleaned { start } => {
                self.violated(seen, Kind::KeptLogCleaned { start_offset: start })
            }
            _ => Ok(()),
        }
    }

    fn exercised(&self) -> u64 {
        self.starts
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::ids::Offset;

    #[test]
    fn a_log_starts_at_or_below_the_end_of_its_snapshot() {
        let mut stage = Stage::led(SnapshotCoversStart::default());
        let start = |start| ObservedEvent::LogStart { start: Offset(start), covered: Offset(3) };
        assert_eq!(stage.see(1, start(3)), Ok(()));
        assert_eq!(stage.see(1, start(4)).unwrap_err().property, "snapshot_covers_start");
        assert!(stage.see(1, ObservedEvent::KeptLogCleaned { start: Offset(1) }).is_err());
    }
}
