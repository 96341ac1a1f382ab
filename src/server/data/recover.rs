//! Drives the recovery of a real directory, for `serve` and `storage allow-vote`.

use std::path::Path;

use crate::ids::{Offset, ReplicaKey};
use crate::log::file::Directory;
use crate::log::recovery::RecoveryOptions;
use crate::log::{
    Aside, Demand, FileName, FileOp, FoundSnapshots, Kept, Layout, Recovered, Recovery, SnapshotSettings,
};
use crate::node::Config;
use crate::node::applied::AppliedState;
use crate::node::settings::ServerSettings;
use crate::raft::{VoterSet, voters_found};
use crate::server::console::Console;
use crate::server::data::files::{DataDirectory, list_files, read_range};
use crate::server::data::start::StartError;
use crate::server::data::{allow_vote, snapshots, stray};

/// Recovers a directory. If the snapshots have another state machine and the log is whole, the node goes on without them, so that
/// its machine gets every record.
pub(super) fn recover(
    config: &Config,
    segment_bytes: u64,
    settings: SnapshotSettings,
    directory: &mut DataDirectory,
    console: &Console,
) -> Result<(Recovered, FoundSnapshots, Layout), StartError> {
    let (first, found, layout) = recover_once(config, segment_bytes, settings, directory, console)?;
    let mut state = AppliedState::new(config.machine, config.raft.producers_max, config.raft.quirks);
    let is_other =
        found.newest.as_ref().is_some_and(|newest| newest.state.is_some() && state.restore(newest).is_none());
    if !is_other || first.start > Offset::ZERO {
        return Ok((first, found, layout));
    }
    let reason = "it has another kraftbed.machine, so the node applies the whole log";
    let other = |&id| Aside { file: FileName::Snapshot(id), kept: Kept::Whole, reason: reason.into() };
    let others: Vec<Aside> = found.files.keys().map(other).collect();
    let mut removals: Vec<FileOp> = others.iter().map(|other| FileOp::Remove { file: other.file }).collect();
    removals.push(FileOp::SyncDirectory(Directory::Partition));
    stray::repair(&others, &removals, directory, console)?;
    let (mut recovered, found, layout) = recover_once(config, segment_bytes, settings, directory, console)?;
    recovered.cuts.splice(..0, first.cuts);
    Ok((recovered, found, layout))
}

/// Reads and repairs until recovery knows what there is.
fn recover_once(
    config: &Config,
    segment_bytes: u64,
    settings: SnapshotSettings,
    directory: &mut DataDirectory,
    console: &Console,
) -> Result<(Recovered, FoundSnapshots, Layout), StartError> {
    let files = directory.list()?;
    let mut recovery = Recovery::with_snapshots(&files, options(config, segment_bytes), settings);
    let (mut aside, mut repairs) = (None, Vec::new());
    loop {
        match recovery.demand()? {
            Demand::Read(range) => recovery.supply(directory.read(range)?.unwrap_or_default()),
            Demand::File(operation) => {
                // Recovery would remove the later files. If an operator has compressed the same file on all nodes, no node would have
                // their records then.
                if let Some((from, next)) = recovery.missing_file() {
                    return Err(StartError::MissingFile { file: FileName::Segment(from), next });
                }
                aside.get_or_insert_with(|| recovery.aside());
                repairs.push(operation);
            }
            Demand::Finished => break,
        }
    }
    stray::repair(&aside.unwrap_or_default(), &repairs, directory, console)?;
    let has_lost_segments = recovery.discarded().iter().any(|gone| matches!(gone.file, FileName::Segment(_)));
    let (mut recovered, found, layout) = recovery.finish_with_snapshots();
    let own = ReplicaKey { id: config.raft.id, directory: Some(recovered.meta.directory_id) };
    let history = voters_found(&config.raft, &recovered, &found);
    let is_only_voter = history.last().len() == 1 && history.last().contains(own);
    if is_only_voter && has_lost_segments && recovered.start == recovered.end {
        snapshots::warn_of_reuse(recovered.end, console);
    }
    // Without its quorum-state, a voter that is left alone does not know in which epochs the others have led.
    if is_only_voter && recovered.quorum.is_none() {
        recovered.quorum = recovered.epochs.last().map(|last| allow_vote::after_unknown_epochs(last.epoch));
    }
    Ok((recovered, found, layout))
}

/// The voters that the files of a directory name; `None` for a static quorum, and if the files cannot be read. Changes nothing.
pub(crate) fn recorded_voters(ServerSettings { config, snapshots, .. }: &ServerSettings) -> Option<VoterSet> {
    let root = Path::new(&config.log_dir);
    let options = options(&config.node, config.segment_bytes);
    let mut recovery = Recovery::with_snapshots(&list_files(root).ok()?, options, *snapshots);
    recovery.assume_other_voters();
    loop {
        match recovery.demand().ok()? {
            Demand::Read(range) => recovery.supply(read_range(root, range).ok()?.unwrap_or_default()),
            Demand::File(_) => {}
            Demand::Finished => break,
        }
    }
    let (recovered, found, _) = recovery.finish_with_snapshots();
    let history = voters_found(&config.node.raft, &recovered, &found);
    (history.kraft_version() > 0).then(|| history.last().clone())
}

fn options(config: &Config, segment_bytes: u64) -> RecoveryOptions {
    RecoveryOptions {
        topic_id: config.topic_id,
        tail_bytes_max: config.raft.log_tail_bytes_max,
        producers_max: config.raft.producers_max,
        segment_bytes,
        preallocate_bytes: PREALLOCATE_BYTES,
        is_only_voter: config.raft.voters.len() == 1 && config.raft.voters.find(config.raft.id).is_some(),
    }
}

/// Space reserved ahead of the log's end, 16 MiB.
const PREALLOCATE_BYTES: u64 = 16 << 20;
