//! A follower that needs a snapshot gets the leader's oldest one, and so all retained records that a snapshot can precede.
//!
//! If the follower got the newest one, replacing each disk in turn would leave only the newest records. Once the follower has begun a download
//! in an epoch, the leader may offer later snapshots, because the follower must catch up in the end (R15).
//!
//! Kafka offers its newest snapshot, and a library has only that. [`needs`] has the rule for them.

mod needs;

use std::collections::BTreeSet;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::snapshots::Kind;
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Violation, of_node};
use crate::ids::{Epoch, ReplicaId};
use crate::log::{FileName, FileOp, SnapshotId};
use crate::raft::message::{FetchRequest, FetchResponse, Fetched, Request, Response, ResponseBody};
use crate::raft::note::SnapshotNote;

#[derive(Debug, Default)]
pub(crate) struct RetainedRecordsSurvive {
    /// By node.
    processes: Vec<Process>,
    /// The replicas that have requested a snapshot, with the epoch.
    downloads: BTreeSet<(ReplicaId, Epoch)>,
    /// By node.
    cores: Vec<needs::Needs>,
    judged: u64,
}

#[derive(Debug, Default)]
struct Process {
    /// The snapshots that it has taken or installed, and still has.
    snapshots: BTreeSet<SnapshotId>,
    /// Whether its disk has work left, which may be the removal of a snapshot.
    is_writing: bool,
}

impl BuiltIn for RetainedRecordsSurvive {
    const DESCRIPTION: Description = Description {
        name: "retained_records_survive",
        statement: "A leader sends a snapshot only to a follower that needs one; kraftbed's own leader offers its oldest one first, \
                    so that the follower gets the retained records (Raft section 7, KIP-630).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::MESSAGES, Evidence::SNAPSHOTS],
        exercised_by: ExercisedBy::Cleaning,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::STEP
            | Interests::ASKED
            | Interests::ANSWERED
            | Interests::SNAPSHOT_NOTED
            | Interests::FILE_OPERATION
            | Interests::DOWN
            | Interests::CORE_STEP
            | Interests::SENDS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let process = of_node(&mut self.processes, seen.observation.node);
        match seen.observation.what {
            ObservedEvent::CoreStep(_) | ObservedEvent::Sends(_) => {
                let found = of_node(&mut self.cores, seen.observation.node).observe(seen, &mut self.judged);
                return found.map_or(Ok(()), |kind| self.doubted(seen, kind));
            }
            _ if seen.allows(Allowance::OtherSteps) => {}
            ObservedEvent::Down { .. } => *process = Process::default(),
            ObservedEvent::Step(step) => process.is_writing = step.is_writing,
            ObservedEvent::SnapshotNoted(&(SnapshotNote::Saved { id, .. } | SnapshotNote::Installed { id, .. })) => {
                process.snapshots.insert(id);
            }
            ObservedEvent::FileOperation { op: &FileOp::Remove { file: FileName::Snapshot(id) }, .. } => {
                process.snapshots.remove(&id);
            }
            ObservedEvent::AskedFetchSnapshot { request } => {
                self.downloads.extend(request.replica.map(|key| (key.id, request.epoch)));
            }
            ObservedEvent::Answered {
                request: Request::Fetch(request),
                response:
                    &Response { body: ResponseBody::Fetch(FetchResponse { found: Fetched::Snapshot(id), .. }), .. },
            } if !process.is_writing => return self.on_offer(seen, request, id),
            _ => {}
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

impl RetainedRecordsSurvive {
    fn on_offer(&mut self, seen: &Seen<'_>, request: &FetchRequest, offered: SnapshotId) -> Result<(), Violation> {
        let is_first = |replica: &ReplicaId| !self.downloads.contains(&(*replica, request.epoch));
        let Some(replica) = request.replica.map(|key| key.id).filter(is_first) else { return Ok(()) };
        self.judged += 1;
        let mut snapshots = self.processes[seen.observation.node].snapshots.iter();
        match snapshots.find(|id| Some(id.end) > request.offset).filter(|oldest| oldest.end < offered.end) {
            Some(oldest) => {
                let (offered_offset, oldest_offset) = (offered.end, oldest.end);
                self.violated(seen, Kind::LaterSnapshotOffered { replica, offered_offset, oldest_offset })
            }
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, fetch};
    use crate::check::step::SnapshotFetch;
    use crate::ids::Offset;

    #[test]
    fn a_later_snapshot_is_offered_only_after_a_download() {
        let (mut stage, request) = (Stage::led(RetainedRecordsSurvive::default()), fetch(1, 0));
        let id = |end| SnapshotId { end: Offset(end), epoch: Epoch(1) };
        for end in [3, 6] {
            stage.see(0, ObservedEvent::SnapshotNoted(&SnapshotNote::Saved { id: id(end), bytes: 1 })).unwrap();
        }
        let offer = |end| {
            let response =
                FetchResponse { found: Fetched::Snapshot(id(end)), ..FetchResponse::without_result(Offset(2)) };
            answer(2, Some(0), ResponseBody::Fetch(response))
        };
        assert_eq!(stage.answer(0, &request, &offer(3)), Ok(()));
        assert!(stage.answer(0, &request, &offer(6)).unwrap_err().message.contains("although it has one at 3"));
        let Request::Fetch(FetchRequest { replica, epoch, .. }) = request else { panic!("a fetch") };
        stage.see(1, ObservedEvent::AskedFetchSnapshot { request: &SnapshotFetch { replica, epoch } }).unwrap();
        assert_eq!(stage.answer(0, &request, &offer(6)), Ok(()));
    }
}
