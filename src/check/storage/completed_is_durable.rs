//! A disk operation that was called complete is beyond the reach of any power loss.
//!
//! State check, at every completion that a driver reports to a node: no create, rename or removal waits for a sync of its
//! directory, no segment for a sync of its batches, the last segment not for one of its length, and no segment lies behind
//! the end of the log. Files are judged, not what the layout meant to do: so a sync that was left out, or put off too long,
//! shows at once, and not only when a power loss happens to fall into the gap. Index files are exempt, recovery makes them
//! anew. So is the length of earlier segments: a power loss can only bring reserved space back, which recovery removes.
//!
//! Source: [`crate::log::DiskOp`] and rule R1 of [`crate::raft`]. Kafka lets removed segments return, and then they
//! may fit: `LogSegment.deleteIfExists` syncs no directory.

use crate::check::event::Seen;
use crate::check::kinds::storage::Kind;
use crate::check::{BuiltIn, Description, DurabilityGap, Evidence, Interests, Violation};

#[derive(Debug, Default)]
pub struct CompletedIsDurable {
    looked: u64,
}

impl BuiltIn for CompletedIsDurable {
    const DESCRIPTION: Description = Description {
        name: "completed_is_durable",
        statement: "No power loss can undo a disk operation that was reported as complete (POSIX fsync).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some(
            "an adapter writes single file operations, and does not tell which of them its core counts as \
             complete",
        ),
        not_for_libraries: Some(
            "an adapter writes single file operations, and `said_only_durable` judges what its core relies on",
        ),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::CURSORS | Interests::LOG | Interests::QUORUM_STATE | Interests::DOWN
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let Some(disk) = seen.observation.disks.of(node) else { return Ok(()) };
        self.looked += 1;
        match disk.lapse {
            None => Ok(()),
            Some(DurabilityGap::Entry(file)) => self.violated(seen, Kind::NameNotDurable { file }),
            Some(DurabilityGap::Bytes(file)) => self.violated(seen, Kind::BytesNotDurable { file }),
            Some(DurabilityGap::Behind(file)) => self.violated(seen, Kind::SegmentBehindLog { file }),
        }
    }

    fn exercised(&self) -> u64 {
        self.looked
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, mark};
    use crate::ids::Offset;
    use crate::log::FileName;

    #[test]
    fn a_completion_leaves_nothing_to_a_power_loss() {
        let mut stage = Stage::of(CompletedIsDurable::default(), 1);
        stage.node(0).write(&[mark(0, 3, 1)]).sync();
        stage.step(0).unwrap();
        stage.node(0).write(&[mark(3, 4, 1)]).lapse = Some(DurabilityGap::Bytes(FileName::Segment(Offset(0))));
        let violation = stage.step(0).unwrap_err();
        assert!(violation.message.ends_with("undo a change in __cluster_metadata-0/00000000000000000000.log"));
    }
}
