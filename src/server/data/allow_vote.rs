//! `storage allow-vote`: lets a node vote although the nodes that it waits for will never answer.
//!
//! A voter without its quorum-state waits for all other voters. A voter that has lost data waits for a leader that has
//! it. If those nodes can never start again, the wait never ends. Then the operator may decide that the quorum goes on
//! with the records that are left. The command changes the directory of a stopped node.
//!
//! **In a dynamic quorum, the node takes its recorded key back.** A node with a new disk has a new key, and only a leader can add
//! that one to the voters. Without a majority of the recorded keys there is no leader.
//!
//! **Such a node waits longer before it campaigns.** Otherwise records can be lost needlessly: (1) The disks of nodes 1
//! and 2 are lost, node 3 has every record; (2) the operator lets both vote, as their logs suggest; (3) node 1
//! campaigns first, with an empty log, and node 2 votes for it; (4) node 3 follows, and truncates the only copy. So the
//! command leaves a file, `ALLOWED_FILE`, in the directory. A node that starts with it has a longer election timeout, and removes
//! the file when it has all records of a leader.
//!
//! **The clock gives such a node its next epoch.** A node that was given up may have led epochs that this one does not know, and
//! may come back after all. No epoch may be used twice: (1) node 3 leads epoch 1, and its machine fails; (2) nodes 1 and 2, with
//! empty logs, are allowed to vote, lead epoch 1 again, and acknowledge records; (3) node 3 comes back and wins epoch 2 with its
//! longer log. The others copy only what is behind the end of their own logs, because both logs have the same epoch there. So the
//! logs differ, and no node notices. A fixed number of skipped epochs does not prevent that if a quorum needs this command a second
//! time: an empty directory would lead to the same epochs again.

#![expect(clippy::disallowed_methods, reason = "a marker in a real directory, and the place of this program")]

use std::fmt;
use std::fs;
use std::io;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use crate::ids::{DirectoryId, ReplicaId};
use crate::log::file::Directory;
use crate::log::{DiskOp, DiskSeq, FileName, FileOp, Layout, MetaProperties};
use crate::node::Node;
use crate::node::start::{
    ALLOWED_FILE, Repaired, SKIPPED_EPOCHS, StartSettings, after_unknown_epochs, check_owner, owner, recover,
};
use crate::plain;
use crate::raft::note::Note;
use crate::server::clock::wall;
use crate::server::console::{Console, Level, Log};
use crate::server::data::files::DataDirectory;
use crate::server::data::start::{RealMachine, StartError, recorded_voters, repair};
use crate::server::data::storage::proof_of_use;
use crate::server::run::{ServeError, read_properties};

/// Whether the user accepts that records may be lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataLossConsent {
    /// Not yet: nothing is changed.
    Missing,
    /// `--accept-data-loss`.
    Given,
}

/// The result of [`allow`]; `Display` is the text for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Allowed {
    /// The node may vote already, or is no voter: nothing was changed.
    Needless { node: ReplicaId },
    /// The node is the only voter and has no records: it votes as soon as it starts. Nothing was changed.
    New { node: ReplicaId },
    /// Nothing was changed: the user has not accepted that records may be lost. `command` accepts it.
    Asked { node: ReplicaId, command: String },
    /// The node may vote from its next start on.
    Done { node: ReplicaId },
}

/// Lets the node of a properties file vote, if the user accepts that records may be lost.
pub fn allow(file: &Path, overrides: &[(String, String)], consent: DataLossConsent) -> Result<Allowed, ServeError> {
    allow_as(file, overrides, None, consent).map(|(allowed, _)| allowed)
}

/// As [`allow`]. `named` is the directory id by which the voters know the node; without it, that in the node's own files counts.
/// Also returns that id if the directory has another one.
pub(crate) fn allow_as(
    file: &Path,
    overrides: &[(String, String)],
    named: Option<DirectoryId>,
    consent: DataLossConsent,
) -> Result<(Allowed, Option<DirectoryId>), ServeError> {
    let read = read_properties(file, overrides)?;
    let (node, root) = (read.config.node.raft.id, PathBuf::from(&read.config.log_dir));
    // A directory that this user may not read is reported when it is opened.
    if !root.join(FileName::MetaProperties.to_string()).try_exists().unwrap_or(true) {
        let why =
            format!("{} has no meta.properties: there is nothing to allow before the first start", root.display());
        return Err(ServeError::Configuration(why));
    }
    let mut directory = DataDirectory::open(&root).map_err(StartError::File)?;
    let (files, meta) = (directory.list().map_err(StartError::File)?, owner(&mut RealMachine(&root)));
    let voters = recorded_voters(&read).unwrap_or_else(|| read.config.node.raft.voters.clone());
    let (entry, can_vote) = (voters.find(node), read.membership.voters.can_vote);
    if voters.is_empty() && named.is_none() && can_vote {
        return Err(ServeError::Configuration(UNKNOWN_KEY.into()));
    }
    let recorded = named.or(entry.and_then(|voter| voter.key.directory));
    let taken = recorded.filter(|id| meta.as_ref().is_some_and(|meta| meta.directory_id != *id));
    let votes = taken.is_none() && has(&files, FileName::QuorumState) && !has(&files, FileName::Recovering);
    // An observer in a later epoch than the voters would get no records.
    if !can_vote || entry.is_none() && named.is_none() || votes {
        return Ok((Allowed::Needless { node }, None));
    }
    if voters.len() == 1 && taken.is_none() && proof_of_use(&files).is_none() {
        return Ok((Allowed::New { node }, None));
    }
    if consent == DataLossConsent::Missing {
        let named = named.map(|id| format!(" --replica-directory-id={id}")).unwrap_or_default();
        return Ok((Allowed::Asked { node, command: format!("{}{named} {ACCEPT}", command(file, overrides)) }, taken));
    }
    let mut settings = read.for_start();
    if let Some(meta) = meta {
        check_owner(&mut settings, &meta).map_err(StartError::from)?;
    }
    rewrite(&settings, &files, taken, &mut directory).map(|()| (Allowed::Done { node }, taken))
}

/// Makes the directory that of a voter, with the directory id `taken`.
fn rewrite(
    settings: &StartSettings,
    files: &[(FileName, u64)],
    taken: Option<DirectoryId>,
    directory: &mut DataDirectory,
) -> Result<(), ServeError> {
    let console = Console::new(settings.config.raft.id, Log(Level::Warn));
    let (repairs, Repaired { recovered, found, mut layout }) =
        recover(settings, files, &mut RealMachine(directory.root()), wall()).map_err(StartError::from)?;
    repair(&repairs, directory, &console).map_err(StartError::File)?;
    // This file is durable first: a crash must not leave a node that may vote and campaigns without the longer wait.
    fs::write(directory.root().join(ALLOWED_FILE), TEXT).map_err(ServeError::System)?;
    directory.perform(&FileOp::SyncDirectory(Directory::Root)).map_err(StartError::File)?;
    let in_log = recovered.epochs.last().map(|entry| entry.epoch);
    // Without the file, recovery may have made a state, which has such an epoch already.
    let in_file = recovered.quorum.filter(|_| has(files, FileName::QuorumState)).map(|state| state.epoch);
    let known = in_log.max(recovered.recovering).max(in_file);
    // The node must also forget its leader. Otherwise it would campaign after the fetch timeout, which is as short as for others.
    let state = after_unknown_epochs(known.unwrap_or_default(), wall());
    let mut operations = Vec::new();
    layout.plan(DiskSeq(1), DiskOp::QuorumState(state), &mut operations);
    layout.plan(DiskSeq(2), DiskOp::Recovering(None), &mut operations);
    // The key comes last, so that it never has the earlier epoch.
    if let Some(directory_id) = taken {
        let mut own = found.own;
        own.former_directories.retain(|former| *former != directory_id);
        own.former_directories.insert(0, recovered.meta.directory_id);
        operations.extend(Layout::replace_meta(&MetaProperties { directory_id, ..recovered.meta }, &own));
    }
    Ok(directory.perform_all(&operations).map_err(StartError::File)?)
}

fn has(files: &[(FileName, u64)], wanted: FileName) -> bool {
    files.iter().any(|(file, _)| *file == wanted)
}

impl fmt::Display for Allowed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Allowed::Needless { node } => write!(f, "Node {node} needs no permission to vote: nothing was changed."),
            Allowed::New { node } => write!(
                f,
                "Node {node} is the only voter, and its directory is new: it votes as soon as it starts, and there is no record \
                 to lose. Nothing was changed."
            ),
            Allowed::Asked { node, command } => write!(
                f,
                "Node {node} does not vote, because it is new or has lost data. {STAKES}\n\
                 Nothing was changed. First start this node and every other one that can start, and wait a minute: \
                 it may then vote by itself.\n\
                 If it does not, and all others run or can never start again, stop this node and run\n  {command}"
            ),
            Allowed::Done { node } => write!(
                f,
                "Node {node} may vote. Start it. If another node's log says that it does not vote, let that node vote in the same \
                 way. Expect a leader about ten seconds later. From then on, do not stop another node, nor replace its disk, \
                 before `quorum describe --replication` shows no lag for this one.\nIts next epoch is a large number. {SKIPPED_EPOCHS}"
            ),
        }
    }
}

/// The command that lets this node vote, as a shell takes it. It asks before it changes anything.
pub fn command(file: &Path, overrides: &[(String, String)]) -> String {
    let program = std::env::current_exe().unwrap_or_else(|_| PathBuf::from("kraftbed"));
    let file = std::path::absolute(file).unwrap_or_else(|_| file.into());
    // Linux adds this to the path of a program that was replaced while it runs.
    let program = program.as_os_str().as_bytes();
    let program = plain::word(program.strip_suffix(b" (deleted)").unwrap_or(program));
    let overrides: String =
        overrides.iter().map(|(key, value)| format!(" --override {}", plain::word(format!("{key}={value}")))).collect();
    format!("{program} storage allow-vote --config {}{overrides}", plain::word(file.as_os_str().as_bytes()))
}

/// The same for a node that uses this log directory. The command means it in any working directory, also if the configuration has a
/// relative path.
pub(in crate::server) fn command_for_any_folder(file: &Path, overrides: &[(String, String)], root: &Path) -> String {
    let absolute = if root.is_relative() { std::path::absolute(root).ok() } else { None };
    let absolute = absolute.and_then(|root| Some(("metadata.log.dir".to_owned(), root.to_str()?.to_owned())));
    command(file, &overrides.iter().cloned().chain(absolute).collect::<Vec<_>>())
}

/// Whether the node of this directory was allowed to vote, and has not had a leader's records since.
pub(in crate::server) fn was_allowed(root: &Path) -> bool {
    root.join(ALLOWED_FILE).exists()
}

/// Removes `ALLOWED_FILE` once this node's log has a record of its leader's epoch, and with it all earlier ones. Returns
/// whether it did.
pub(in crate::server) fn on_note(root: &Path, note: &Note, node: &Node) -> io::Result<bool> {
    let view = node.replica().view();
    let has_all = matches!(note, Note::HighWatermark { .. }) && view.leader.is_some() && view.last_epoch == view.epoch;
    if has_all {
        fs::remove_file(root.join(ALLOWED_FILE))?;
    }
    Ok(has_all)
}

const STAKES: &str = "If it votes now, the quorum goes on without the nodes that are down: acknowledged records that only they hold are \
    lost, even if those nodes come back later.";

const UNKNOWN_KEY: &str = "The log directory names no voters, so give the directory id by which they know this node, with \
    --replica-directory-id. `storage info` shows it on a voter that still has its disk. Nothing was changed.";

/// The flag by which the user accepts the loss.
const ACCEPT: &str = "--accept-data-loss";

/// The content of `ALLOWED_FILE`.
const TEXT: &str =
    "This node was allowed to vote by `storage allow-vote`. It removes this file when it has a leader's records.\n";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_can_be_pasted() {
        let overrides = [("log.dirs".to_owned(), "/tmp/it's here".to_owned())];
        let command = command(Path::new("/etc/a b.properties"), &overrides);
        let expected = " storage allow-vote --config '/etc/a b.properties' --override 'log.dirs=/tmp/it'\\''s here'";
        assert!(command.ends_with(expected), "{command}");
    }

    #[test]
    fn a_command_can_be_pasted_in_any_folder() {
        let command = |root: &str| command_for_any_folder(Path::new("/n.properties"), &[], Path::new(root));
        let data = std::path::absolute("data").expect("a working directory");
        let expected = plain::word(format!("metadata.log.dir={}", data.display()));
        assert!(command("data").ends_with(&format!(" --override {expected}")), "{}", command("data"));
        assert!(command("/data").ends_with(" --config /n.properties"), "{}", command("/data"));
    }
}
