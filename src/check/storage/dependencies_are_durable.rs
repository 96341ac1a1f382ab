//! A file is durable before one that depends on it is created, and before the one that it replaces is removed.
//!
//! | before a node | these must be durable |
//! |---|---|
//! | renames a file into place | its bytes |
//! | creates a segment | all segments and snapshots, and all removals of these |
//! | writes to a segment | the names of the epoch checkpoint, the quorum-state and the other segments |
//! | names a snapshot | all segments, and the index files of those that recovery will skip |
//! | replaces the recovery point | the records below the new point |
//! | replaces the epoch checkpoint, or removes the marker of a loss | all segments, and their removals |
//! | removes a segment or a snapshot below a snapshot | the name of that snapshot |
//! | shortens the log, or removes a segment or a snapshot | a lowered recovery point |
//! | removes the next segment while it cleans | the removal of the one before |
//!
//! A wrong order loses data only if the power fails between the two operations, and the disk has kept just the later one. Recovery finds
//! files that a killed process has not synced, so its repairs are judged only by the first row.
//!
//! Source: [`crate::log::layout`]; Pillai et al., "All File Systems Are Not Created Equal" (OSDI 2014).

use crate::check::event::{ObservedEvent, Seen};
use crate::check::files::Files;
use crate::check::kinds::storage::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Subject, Violation};
use crate::ids::Offset;
use crate::log::{FileName, FileOp};

#[derive(Debug, Default)]
pub(crate) struct DependenciesAreDurable {
    operations: u64,
}

impl BuiltIn for DependenciesAreDurable {
    const DESCRIPTION: Description = Description {
        name: "dependencies_are_durable",
        statement: "A file is durable before one that depends on it is created, and before the one that it replaces is removed \
                    (Pillai et al., OSDI 2014).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some("Kafka's recovery relies on other orders of its files"),
        judges: Subject::Steps,
        not_for_libraries: Some(
            "the judge cannot read a library's files, and `recovery_keeps_durable` judges what survives",
        ),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::FILE_OPERATION
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::FileOperation { op, files } = seen.observation.what else { return Ok(()) };
        self.operations += 1;
        let (action, file, unsynced) = match *op {
            FileOp::Rename { from, to } if files.unsynced_bytes(&|file| file == from).is_some() => {
                ("renames a file to", to, Some(from))
            }
            _ if seen.state().is_none() => return Ok(()),
            FileOp::Rename { from, to: to @ FileName::RecoveryPoint } => {
                let Some(disk) = seen.observation.disks.of(seen.observation.node) else { return Ok(()) };
                let (point_offset, durable_offset) = (files.recovery_point_in(from), disk.durable_end());
                match unsynced(files, &is_segment) {
                    _ if point_offset <= durable_offset => return Ok(()),
                    None => return self.violated(seen, Kind::RecoveryPointTooHigh { point_offset, durable_offset }),
                    segment => ("renames a file to", to, segment),
                }
            }
            FileOp::Rename { to, .. } => ("renames a file to", to, before_rename(files, to)),
            FileOp::Write { file: file @ FileName::Segment(_), .. } => match files.exists(file) {
                true => ("writes to", file, files.unsynced_name(&|other| other != file && is_needed_by_records(other))),
                false => ("creates", file, unsynced(files, &is_needed_by_records)),
            },
            FileOp::Truncate { file, .. } => ("shortens", file, files.unsynced_name(&|it| is_lowered_point(files, it))),
            FileOp::Remove { file } if files.exists(file) => ("removes", file, before_removal(seen, files, file)),
            _ => return Ok(()),
        };
        unsynced.map_or(Ok(()), |unsynced_file| {
            self.violated(seen, Kind::DependencyNotDurable { action, file, unsynced_file })
        })
    }

    fn exercised(&self) -> u64 {
        self.operations
    }
}

fn before_rename(files: &dyn Files, to: FileName) -> Option<FileName> {
    match to {
        FileName::LeaderEpochCheckpoint => unsynced(files, &is_segment),
        FileName::Snapshot(id) => {
            // Recovery skips a segment if the next one begins below the end of the snapshot.
            let bases = files.listing().into_iter().filter_map(|(file, _)| base_of(file));
            let read_from = bases.filter(|base| *base < id.end).max().unwrap_or_default();
            let is_skipped =
                |file| matches!(file, FileName::Index(base) | FileName::TimeIndex(base) if base < read_from);
            let is_fetched = files.exists(FileName::FetchedSnapshot);
            unsynced(files, &is_segment).or_else(|| files.unsynced_bytes(&is_skipped).filter(|_| !is_fetched))
        }
        _ => None,
    }
}

fn before_removal(seen: &Seen<'_>, files: &dyn Files, file: FileName) -> Option<FileName> {
    let is_relied_on =
        |other| (matches!(other, FileName::Snapshot(_)) || is_lowered_point(files, other)) && files.exists(other);
    match file {
        FileName::Recovering => unsynced(files, &|other| is_segment(other) || other == FileName::QuorumState),
        // The snapshot of an install replaces all segments, so they may go in any order.
        FileName::Segment(_) if !seen.ledger.is_installing(seen.observation.node) => {
            files.unsynced_name(&|other| is_relied_on(other) || is_segment(other) && other < file)
        }
        FileName::Segment(_) | FileName::Snapshot(_) => files.unsynced_name(&is_relied_on),
        _ => None,
    }
}

/// A raise of the recovery point may be under way at any time, and no other operation relies on it.
fn is_lowered_point(files: &dyn Files, file: FileName) -> bool {
    file == FileName::RecoveryPoint && files.recovery_point_in(file) < files.durable_recovery_point()
}

fn unsynced(files: &dyn Files, is_wanted: &dyn Fn(FileName) -> bool) -> Option<FileName> {
    files.unsynced_name(is_wanted).or_else(|| files.unsynced_bytes(is_wanted))
}

fn is_needed_by_records(file: FileName) -> bool {
    use FileName::{LeaderEpochCheckpoint, QuorumState, Segment, Snapshot};
    matches!(file, Segment(_) | Snapshot(_) | LeaderEpochCheckpoint | QuorumState)
}

fn is_segment(file: FileName) -> bool {
    base_of(file).is_some()
}

fn base_of(file: FileName) -> Option<Offset> {
    if let FileName::Segment(base) = file { Some(base) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::log::SnapshotId;
    use crate::log::file::Replaced;
    use crate::time::Timestamp;

    /// A disk on which all is durable but the last change of this name. The file of the recovery point has `point`.
    #[derive(Debug)]
    struct JustChanged {
        file: FileName,
        is_removed: bool,
        point: Offset,
        durable_point: Offset,
    }

    impl Files for JustChanged {
        fn listing(&self) -> Vec<(FileName, u64)> {
            Vec::new()
        }

        fn exists(&self, file: FileName) -> bool {
            file != self.file || !self.is_removed
        }

        fn unsynced_name(&self, is_wanted: &dyn Fn(FileName) -> bool) -> Option<FileName> {
            Some(self.file).filter(|&file| is_wanted(file))
        }

        fn unsynced_bytes(&self, _: &dyn Fn(FileName) -> bool) -> Option<FileName> {
            None
        }

        fn recovery_point_in(&self, _: FileName) -> Offset {
            self.point
        }

        fn durable_recovery_point(&self) -> Offset {
            self.durable_point
        }

        fn written(&self, _: SnapshotId) -> Option<Timestamp> {
            None
        }
    }

    fn removes_segment_after(removed: FileName) -> Result<(), Violation> {
        let op = FileOp::Remove { file: FileName::Segment(Offset(20)) };
        judge(&op, &JustChanged { file: removed, is_removed: true, point: Offset(30), durable_point: Offset(30) })
    }

    fn judge(op: &FileOp, files: &JustChanged) -> Result<(), Violation> {
        Stage::led(DependenciesAreDurable::default()).see(0, ObservedEvent::FileOperation { op, files })
    }

    /// The recovery point has just moved from offset 30 to this one.
    fn with_point(point: u64) -> JustChanged {
        JustChanged {
            file: FileName::RecoveryPoint,
            is_removed: false,
            point: Offset(point),
            durable_point: Offset(30),
        }
    }

    #[test]
    fn a_truncation_waits_for_a_lowered_recovery_point_and_not_for_a_raised_one() {
        let op = FileOp::Truncate { file: FileName::Segment(Offset(20)), length: 0 };
        judge(&op, &with_point(40)).unwrap();
        let message = judge(&op, &with_point(20)).unwrap_err().message;
        assert!(message.ends_with("the last change of recovery-point-offset-checkpoint"), "{message}");
    }

    #[test]
    fn the_recovery_point_is_not_above_the_durable_log() {
        let op = FileOp::Rename { from: FileName::Temporary(Replaced::RecoveryPoint), to: FileName::RecoveryPoint };
        judge(&op, &with_point(0)).unwrap();
        let message = judge(&op, &with_point(40)).unwrap_err().message;
        assert!(message.contains("writes the recovery point 40"), "{message}");
    }

    #[test]
    fn cleaning_leaves_no_gap_after_a_power_loss() {
        removes_segment_after(FileName::Index(Offset(10))).unwrap();
        let message = removes_segment_after(FileName::Segment(Offset(10))).unwrap_err().message;
        assert!(message.contains("00000000000000000010.log"), "{message}");
    }
}
