//! Drives the recovery of a directory, and collects its repairs.

use crate::ids::{Epoch, Offset, ReplicaKey};
use crate::log::file::Directory;
use crate::log::recovery::RecoveryOptions;
use crate::log::{
    Aside, Demand, Discarded, FileName, FileOp, FileRange, FoundSnapshots, Kept, Layout, QuorumState, Recovered,
    Recovery, SnapshotId, Writer,
};
use crate::node::applied::AppliedState;
use crate::node::start::{AtHole, Line, Machine, Refusal, Severity, StartSettings, read_around_errors};
use crate::plant::Plant;
use crate::raft::{VoterSet, voters_found};
use crate::record::Batches;
use crate::time::Timestamp;

/// The changes that a directory needs before its node starts.
#[derive(Debug, Default)]
pub struct Repairs {
    /// The removals that the retention demands. The driver carries them out first, because the other changes need room.
    pub cleaning: Vec<FileOp>,
    /// The files that the driver must set aside before the first operation.
    pub aside: Vec<Aside>,
    pub operations: Vec<FileOp>,
    /// The whole segments and snapshots that the operations remove.
    pub discarded: Vec<Discarded>,
    /// The lines to log after the last operation.
    pub lines: Vec<Line>,
    /// The number of records that the log loses by the operations.
    pub records_given_up: u64,
}

/// The state of a directory after its repairs.
#[derive(Debug)]
pub(crate) struct Repaired {
    pub recovered: Recovered,
    pub layout: Layout,
}

/// Recovers a directory with these files. If the snapshots have another state machine and the log is whole, the node goes on
/// without them, so that its machine gets every record.
pub(crate) fn recover(
    settings: &StartSettings,
    files: &[(FileName, u64)],
    machine: &mut impl Machine,
    wall: Timestamp,
) -> Result<(Repairs, Repaired), Refusal> {
    let (mut repairs, mut repaired) = run(begin(settings, files), machine)?;
    if has_other_machine(settings, &repaired.recovered.snapshots) && repaired.recovered.start == Offset::ZERO {
        let is_snapshot = |file: &FileName| matches!(file, FileName::Snapshot(id) if id.end > Offset::ZERO);
        let (snapshots, others): (Vec<_>, Vec<_>) = files.iter().copied().partition(|(file, _)| is_snapshot(file));
        (repairs, repaired) = run(begin(settings, &others), machine)?;
        let reason = "it has another kraftbed.machine, so the node applies the whole log";
        for (file, _) in snapshots {
            repairs.aside.push(Aside { file, kept: Kept::Whole, reason: reason.into() });
            repairs.operations.splice(..0, [FileOp::Remove { file }, FileOp::SyncDirectory(Directory::Partition)]);
        }
    }
    let recovered = &mut repaired.recovered;
    let found = &mut recovered.snapshots;
    // Kafka would load a snapshot of this node in place of the records, and lose its metadata.
    found.is_kafkas |= found.newest.is_none() && has_kafkas_metadata(settings, found, machine);
    report(settings, recovered, &mut repairs.lines);
    if is_only_voter(settings, &repaired) {
        keep_kafkas_log(settings, &repaired)?;
        go_on_alone(&mut repairs, &mut repaired, wall);
    }
    Ok((repairs, repaired))
}

/// The voters that the files of a directory name; `None` for a static quorum, and if the files cannot be read.
pub(crate) fn recorded_voters(
    settings: &StartSettings,
    files: &[(FileName, u64)],
    machine: &mut impl Machine,
) -> Option<VoterSet> {
    let mut recovery = Recovery::new(files, settings.recovery_options(), settings.snapshots);
    recovery.assume_other_voters();
    let (_, Repaired { recovered, .. }) = run(recovery, machine).ok()?;
    let history = voters_found(&settings.config.raft, &recovered);
    (history.kraft_version() > 0).then(|| history.last().clone())
}

impl StartSettings {
    fn recovery_options(&self) -> RecoveryOptions {
        let raft = &self.config.raft;
        RecoveryOptions {
            topic_id: self.config.topic_id,
            tail_bytes_max: raft.log_tail_bytes_max,
            producers_max: raft.producers_max,
            segment_bytes: self.segment_bytes,
            preallocate_bytes: self.preallocate_bytes,
            is_only_voter: raft.voters.len() == 1 && raft.voters.find(raft.id).is_some(),
        }
    }
}

fn begin(settings: &StartSettings, files: &[(FileName, u64)]) -> Recovery {
    let mut recovery = Recovery::new(files, settings.recovery_options(), settings.snapshots);
    match settings.at_hole {
        AtHole::StandStill { .. } if settings.snapshots.plants.contains(Plant::DamageCutsLog) => {}
        AtHole::StandStill { reads_from } => {
            recovery.stop_at_holes();
            reads_from.into_iter().for_each(|offset| recovery.read_from(offset));
        }
        AtHole::Cut => recovery.read_from(Offset::ZERO),
        AtHole::AcceptLoss => {
            recovery.accept_loss();
            recovery.read_from(Offset::ZERO);
        }
    }
    recovery
}

/// Recovery reads nothing after its first repair, so the repairs can wait until it is complete.
fn run(mut recovery: Recovery, machine: &mut impl Machine) -> Result<(Repairs, Repaired), Refusal> {
    let mut repairs = Repairs::default();
    loop {
        match recovery.next_demand().map_err(Refusal::Recovery)? {
            Demand::Read(range) => match read_around_errors(machine, range) {
                Ok(bytes) => recovery.supply(bytes),
                Err(_) if follows_from_log(range.file) => recovery.supply(Default::default()),
                Err(error) => return Err(Refusal::unreadable(range, &error.words)),
            },
            Demand::File(operation) => repairs.operations.push(operation),
            Demand::Finished => break,
        }
    }
    repairs.records_given_up = recovery.records_given_up();
    (repairs.aside, repairs.discarded) = (recovery.aside().to_vec(), recovery.discarded().to_vec());
    let (recovered, layout) = recovery.finish();
    Ok((repairs, Repaired { recovered, layout }))
}

/// Whether recovery writes this file again if it is damaged.
fn follows_from_log(file: FileName) -> bool {
    use FileName::{Index, LeaderEpochCheckpoint, PartitionMetadata, TimeIndex};
    matches!(file, Index(_) | TimeIndex(_) | LeaderEpochCheckpoint | PartitionMetadata)
}

fn has_other_machine(StartSettings { config, .. }: &StartSettings, found: &FoundSnapshots) -> bool {
    let mut state = AppliedState::new(config.machine, config.raft.producers_max, config.raft.plants);
    found.newest.as_ref().is_some_and(|newest| newest.state.is_some() && state.restore(newest).is_none())
}

/// Kafka's tool writes the first metadata records to one of two files, and its first leader copies them into the log. A broker only
/// observes that log, so its directory is its own.
fn has_kafkas_metadata(settings: &StartSettings, found: &FoundSnapshots, machine: &mut impl Machine) -> bool {
    let file = FileName::Snapshot(SnapshotId::BOOTSTRAP);
    let bootstrap = machine.read(FileRange { file, at: 0, length: u64::MAX }).unwrap_or_default();
    let has_records = Batches::of(&bootstrap).map_while(Result::ok).any(|batch| !batch.is_control());
    let is_in_log = found.beginning.writer == Some(Writer::KafkaController) && settings.voters.can_vote;
    has_records || is_in_log || machine.has_file("bootstrap.checkpoint")
}

fn is_only_voter(settings: &StartSettings, Repaired { recovered, .. }: &Repaired) -> bool {
    let own = ReplicaKey { id: settings.config.raft.id, directory: Some(recovered.meta.directory_id) };
    let history = voters_found(&settings.config.raft, recovered);
    history.last().len() == 1 && history.last().contains(own)
}

/// Refuses to cut a log that Kafka uses too, unless a leader will give the records back.
fn keep_kafkas_log(settings: &StartSettings, Repaired { recovered, .. }: &Repaired) -> Result<(), Refusal> {
    let is_kept =
        recovered.snapshots.is_kafkas && recovered.recovering.is_none() && settings.at_hole != AtHole::AcceptLoss;
    let cut = recovered.cuts.iter().find(|cut| matches!(cut.file, FileName::Segment(_)));
    cut.filter(|_| is_kept).map_or(Ok(()), |cut| Err(Refusal::kafkas_log(cut)))
}

/// Makes up for the files that the only voter lacks.
fn go_on_alone(repairs: &mut Repairs, Repaired { recovered, .. }: &mut Repaired, wall: Timestamp) {
    let has_lost_segments = repairs.discarded.iter().any(|gone| matches!(gone.file, FileName::Segment(_)));
    if has_lost_segments && recovered.start == recovered.end {
        let what = format!(
            "The log goes on at offset {}, after the snapshot. If the old segments had records from there on, these are lost, and \
             new records get their offsets",
            recovered.end
        );
        repairs.lines.push(Severity::Warn.line(SOURCE, what));
    }
    // Without its quorum-state, a voter that is left alone does not know in which epochs the others have led.
    if let Some(last) = recovered.epochs.last().filter(|_| recovered.quorum.is_none()) {
        let epoch = recovered.quorum.insert(after_unknown_epochs(last.epoch, wall)).epoch;
        let what =
            format!("The log has records, but quorum-state is missing, so this node goes on after epoch {epoch}");
        repairs.lines.push(Severity::Warn.line("RaftManager", format!("{what}. {SKIPPED_EPOCHS}")));
    }
}

fn report(settings: &StartSettings, recovered: &Recovered, lines: &mut Vec<Line>) {
    for cut in &recovered.cuts {
        let severity = if cut.below_recovery_point { Severity::Error } else { Severity::Warn };
        let what = match cut.file {
            FileName::Segment(_) => format!(
                "Cut {} at byte {}: {}. The log ends at offset {} ({} bytes removed, reserved space included)",
                cut.file, cut.at, cut.reason, cut.end, cut.bytes
            ),
            file => format!("{file}: {}", cut.reason),
        };
        lines.push(severity.line(SOURCE, what));
    }
    let Recovered { start, flushed, end, .. } = recovered;
    let what = format!("Recovered {}: log from offset {start} to {end}, recovery point {flushed}", settings.root);
    lines.push(Severity::Info.line(SOURCE, what));
}

/// The quorum-state of a voter that goes on without nodes that may have used later epochs than the last one that it knows.
pub(crate) fn after_unknown_epochs(known: Epoch, wall: Timestamp) -> QuorumState {
    QuorumState { epoch: unused_epoch(known, wall), ..QuorumState::NEW_VOTER }
}

/// An epoch that no node of the quorum has used: the time in units of ten seconds. If the known epoch is later, the clock is wrong,
/// and a million epochs are skipped.
fn unused_epoch(known: Epoch, now: Timestamp) -> Epoch {
    let by_clock = u32::try_from(now.0 / MILLIS_PER_EPOCH).unwrap_or_default();
    // A clock that was never set counts from 1970.
    let is_right = by_clock > known.0.max(EPOCHS_SKIPPED);
    let epoch = if is_right { by_clock } else { known.0 + EPOCHS_SKIPPED };
    Epoch(epoch.min(i32::MAX as u32))
}

/// Explains the large epoch of [`after_unknown_epochs`] to the operator.
pub(crate) const SKIPPED_EPOCHS: &str = "The node cannot know which epochs the quorum has used, and no epoch may be used twice. So it takes \
    the epoch from the clock: the time since 1970 in units of ten seconds, or a million more than its last epoch if the clock is \
    behind that. This does no harm.";

/// No quorum elects leaders faster than this for long, and the 31 bits of an epoch last until the year 2650.
const MILLIS_PER_EPOCH: i64 = 10_000;

/// How many epochs are skipped if the clock is wrong.
const EPOCHS_SKIPPED: u32 = 1 << 20;

const SOURCE: &str = "LogRecovery";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_loss_leads_to_later_epochs() {
        // Both times, the directory is empty.
        let lost_at = |millis: i64| unused_epoch(Epoch::ZERO, Timestamp(millis));
        let (first, a_day_later) = (lost_at(1_800_000_000_000), lost_at(1_800_086_400_000));
        assert_eq!((first, a_day_later), (Epoch(180_000_000), Epoch(180_008_640)));
        for millis in [0, 600_000] {
            let epoch = unused_epoch(Epoch(7), Timestamp(millis));
            assert_eq!(epoch, Epoch(7 + EPOCHS_SKIPPED), "the clock is wrong");
        }
    }
}
