//! A snapshot has exactly the state that the committed log has at its end.
//!
//! For every snapshot that gets a durable name: its durable bytes are a whole snapshot; a committed batch ends at its end, and has
//! its epoch; its voters, producers, time index and machine are those of the judge's replay up to there. For every snapshot that a
//! node restores: its machine then has the digest of that replay.
//!
//! Source: KIP-630; KAFKA-14618 and KAFKA-14619 (the wrong end), KAFKA-14104 (checksums), KAFKA-15312 (named before it is synced).

use crate::check::event::{ObservedEvent, Seen};
use crate::check::facts::Checksum;
use crate::check::kinds::first_difference;
use crate::check::kinds::snapshots::Kind;
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Violation};
use crate::log::snapshot::Snapshot;
use crate::log::{FileName, ProducerTable, SnapshotId};
use crate::record::{ControlRecord, VoterRecord};
use crate::sort::Sort;

#[derive(Debug, Default)]
pub(crate) struct SnapshotsEqualReplay {
    compared: u64,
}

impl BuiltIn for SnapshotsEqualReplay {
    const DESCRIPTION: Description = Description {
        name: "snapshots_equal_replay",
        statement: "Every snapshot ends with a committed batch, and has the state of a replay of the log up to there (KIP-630).",
        needs: &[Evidence::LOG, Evidence::SNAPSHOTS, Evidence::HIGH_WATERMARK],
        exercised_by: ExercisedBy::Snapshots,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::SNAPSHOT_NAMED | Interests::RESTORED | Interests::SNAPSHOT_STORED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let found = match seen.observation.what {
            ObservedEvent::SnapshotNamed { id, content: Err(error), .. } => {
                let unreadable = Kind::SnapshotUnreadable { file: FileName::Snapshot(id), error: error.to_string() };
                misplaced(seen, id).or(Some(unreadable))
            }
            ObservedEvent::SnapshotNamed { id, content: Ok(snapshot), replayed } => {
                misplaced(seen, id).or_else(|| difference(snapshot, replayed?))
            }
            ObservedEvent::Restored { id, machine, replayed } => misplaced(seen, id).or_else(|| {
                let digests = [machine?, replayed?].map(Checksum);
                (digests[0] != digests[1]).then_some(Kind::RestoredDiffers { end_offset: id.end, digests })
            }),
            ObservedEvent::SnapshotStored { id, machine, replayed, .. } => misplaced(seen, id).or_else(|| {
                let difference = format!("the digest is {machine:08x}, expected {:08x}", replayed.unwrap_or_default());
                let kind = Kind::SnapshotDiffers { end_offset: id.end, part: "state machine", difference };
                (replayed != Some(machine)).then_some(kind)
            }),
            _ => return Ok(()),
        };
        self.compared += 1;
        found.map_or(Ok(()), |kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.compared
    }
}

fn misplaced(seen: &Seen<'_>, id: SnapshotId) -> Option<Kind> {
    let end_offset = id.end;
    match seen.ledger.committed_at(id.last_offset()) {
        None => Some(Kind::SnapshotOfUncommitted { end_offset, committed_offset: seen.ledger.committed_end() }),
        Some(last) if last.end != id.end => {
            Some(Kind::SnapshotEndsInBatch { end_offset, batch_offsets: [last.base, last.end] })
        }
        Some(last) => (last.epoch != id.epoch)
            .then_some(Kind::SnapshotOfOtherEpoch { end_offset, epochs: [id.epoch, last.epoch] }),
    }
}

/// Kafka writes voters and listeners in the order of its hash maps.
fn sorted_controls(snapshot: &Snapshot) -> Vec<ControlRecord> {
    let mut controls = snapshot.controls.clone();
    for control in &mut controls {
        let ControlRecord::Voters(voters) = control else { continue };
        voters.sort_stable_by_key(|voter| voter.id);
        voters.iter_mut().for_each(|voter| voter.endpoints.sort_stable_by(|one, other| one.name.cmp(&other.name)));
    }
    controls
}

/// The data records of another application than kraftbed's are not read.
fn difference(snapshot: &Snapshot, replayed: &Snapshot) -> Option<Kind> {
    let [controls, owed_controls] = match snapshot.controls == replayed.controls {
        true => [Vec::new(), Vec::new()],
        false => [snapshot, replayed].map(sorted_controls),
    };
    let (part, difference) = match snapshot.state.as_ref().zip(replayed.state.as_ref()) {
        _ if controls != owed_controls => {
            ("voters", first_difference("item", &items(&controls), &items(&owed_controls)))
        }
        Some((found, owed)) if found.machine_name != owed.machine_name => {
            ("state machine", format!("its name is {:?}, expected {:?}", found.machine_name, owed.machine_name))
        }
        Some((found, owed)) if found.machine != owed.machine => {
            ("state machine", first_difference("byte", &found.machine, &owed.machine))
        }
        Some((found, owed)) if found.producers != owed.producers => {
            ("producers", producers_difference(&found.producers, &owed.producers))
        }
        Some((found, owed)) if found.times != owed.times => {
            ("time index", first_difference("byte", &found.times, &owed.times))
        }
        _ => return None,
    };
    Some(Kind::SnapshotDiffers { end_offset: snapshot.id.end, part, difference })
}

/// Each voter in these records, and each other record, in words.
fn items(controls: &[ControlRecord]) -> Vec<String> {
    let voter = |voter: &VoterRecord| {
        let listeners = voter.endpoints.iter().map(|listener| format!(" at {}", listener.endpoint));
        format!("{}{}, {:?}", voter.key().in_words(), listeners.collect::<String>(), voter.kraft_versions)
    };
    let of_record = |control: &ControlRecord| match control {
        ControlRecord::Voters(voters) => voters.iter().map(voter).collect(),
        other => vec![format!("{other:?}")],
    };
    controls.iter().flat_map(of_record).collect()
}

fn producers_difference(found: &ProducerTable, owed: &ProducerTable) -> String {
    let last =
        |(id, epoch, sequence, offset)| format!("id {id}, epoch {epoch}, sequence {sequence} at offset {offset}");
    let [last_found, last_owed] = [found, owed].map(|table| Vec::from_iter(table.last_records().map(last)));
    match last_found == last_owed {
        false => first_difference("the last record of producer", &last_found, &last_owed),
        true => first_difference("byte", &found.save(), &owed.save()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::ids::{Epoch, Offset};
    use crate::log::snapshot::SnapshotState;
    use crate::time::Timestamp;

    fn snapshot(end: u64, epoch: u32, machine: &'static str) -> Snapshot {
        let (producers, times) = (ProducerTable::new(1), bytes::Bytes::new());
        let state = Some(SnapshotState { producers, times, machine_name: "log".into(), machine: machine.into() });
        Snapshot {
            id: SnapshotId { end: Offset(end), epoch: Epoch(epoch) },
            written: Timestamp(0),
            controls: vec![],
            state,
        }
    }

    #[test]
    fn a_snapshot_ends_with_a_committed_batch_and_has_its_state() {
        let named = |found: Snapshot| {
            let owed = snapshot(3, 2, "a");
            let what = ObservedEvent::SnapshotNamed { id: found.id, content: Ok(&found), replayed: Some(&owed) };
            Stage::led(SnapshotsEqualReplay::default()).see(1, what).map_err(|violation| violation.message)
        };
        assert_eq!(named(snapshot(3, 2, "a")), Ok(()));
        for (wrong, words) in [
            (snapshot(2, 2, "a"), "inside the batch"),
            (snapshot(4, 2, "a"), "the committed log ends at 3"),
            (snapshot(3, 1, "a"), "is of epoch 2"),
            (snapshot(3, 2, "b"), "state machine: byte 1 is 98, expected 97"),
        ] {
            assert!(named(wrong).unwrap_err().contains(words), "{words}");
        }
    }
}
