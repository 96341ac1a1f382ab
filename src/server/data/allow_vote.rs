//! `storage allow-vote`: lets a node vote although the nodes that it waits for will never answer.
//!
//! A voter without its quorum-state waits for all other voters. A voter that has lost data waits for a leader that has
//! it. If those nodes can never start again, the wait never ends. Then the operator may decide that the quorum goes on
//! with the records that are left. The command changes the directory of a stopped node, and is the only way to accept a loss:
//!
//! | the node | the command |
//! |---|---|
//! | waits for others | lets it vote |
//! | has a damaged batch that no other node can supply | cuts the log at the damage, and sets the rest aside |
//! | has met a leader that lacks its records | sets its whole log aside, so that it copies the leader's |
//!
//! **A node whose cut log names older voters only votes.** Otherwise: (1) a quorum has grown from node 1; (2) node 1's log is cut before
//! the other voters were added; (3) it leads alone at once, beside the voters that have all records.
//!
//! **In a dynamic quorum, the node takes its recorded key back.** A node with a new disk has a new key, and only a leader can add
//! that one to the voters. Without a majority of the recorded keys there is no leader.
//!
//! **Such a node waits longer before it campaigns.** Otherwise records can be lost needlessly: (1) The disks of nodes 1
//! and 2 are lost, node 3 has every record; (2) the operator lets both vote, as their logs suggest; (3) node 1
//! campaigns first, with an empty log, and node 2 votes for it; (4) node 3 follows, and truncates the only copy. So the
//! command leaves a mark in the directory. A node that starts with it has a longer election timeout, and removes
//! the mark when it has all records of a leader.
//!
//! **The clock gives such a node its next epoch.** A node that was given up may have led epochs that this one does not know, and
//! may come back after all. No epoch may be used twice: (1) node 3 leads epoch 1, and its machine fails; (2) nodes 1 and 2, with
//! empty logs, are allowed to vote, lead epoch 1 again, and acknowledge records; (3) node 3 comes back and wins epoch 2 with its
//! longer log. The others copy only what is behind the end of their own logs, because both logs have the same epoch there. So the
//! logs differ, and no node notices. A fixed number of skipped epochs does not prevent that if a quorum needs this command a second
//! time: an empty directory would lead to the same epochs again.

use std::fmt;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use crate::ids::{DirectoryId, Offset, ReplicaId};
use crate::log::checkpoint::read_own_properties;
use crate::log::file::Directory;
use crate::log::{Advice, DiskOp, DiskSeq, FileName, FileOp, FileRange, Layout, MetaProperties, OwnProperties};
use crate::node::start::{
    AtHole, Refusal, Repaired, Repairs, SKIPPED_EPOCHS, StartSettings, after_unknown_epochs, check_owner,
    keep_only_voter, owner, recover,
};
use crate::server::clock::wall;
use crate::server::console::{Console, Level, Log};
use crate::server::data::files::DataDirectory;
use crate::server::data::marks::{Mark, Marks};
use crate::server::data::start::{RealMachine, StartError, recorded_voters, repair};
use crate::server::data::storage::proof_of_use;
use crate::server::data::stray;
use crate::server::run::{ServeError, read_properties};
use crate::text::plain;

/// The arguments of the command.
#[derive(Clone, Debug)]
pub(crate) struct Permission {
    /// The node's properties, and those that replace some of them.
    pub file: PathBuf,
    pub overrides: Vec<(String, String)>,
    /// The directory id by which the voters know the node. Without it, that in the node's own files counts.
    pub directory_id: Option<DirectoryId>,
    /// Without it, nothing is changed.
    pub accepts_data_loss: bool,
    /// Whether the node may also campaign with the older voters of a cut log.
    pub accepts_older_voters: bool,
}

/// The result of [`allow`]; `Display` is the text for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Allowed {
    node: ReplicaId,
    outcome: Outcome,
    /// The directory id by which the voters know the node, if its directory had another one.
    taken: Option<DirectoryId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Outcome {
    /// The node may vote already, or is no voter: nothing was changed.
    Needless,
    /// The node is the only voter and has no records: it votes as soon as it starts. Nothing was changed.
    New,
    /// Nothing was changed: the user has not accepted that records may be lost. `command` accepts it.
    Asked { need: Need, command: String },
    /// The node may vote from its next start on.
    Votes,
    /// The same, but it does not campaign.
    OnlyVotes,
    /// The only voter, or an observer, starts with the valid part of its log.
    Starts,
    /// The node's log is in this folder.
    SetAside(PathBuf),
}

/// The reason why a node needs the command.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Need {
    Vote,
    /// The log has damage, which these words describe. A cut gives up so many records.
    Cut {
        damage: String,
        records: u64,
    },
    /// The log has so many records, if it can be read.
    OtherLog {
        records: Option<u64>,
    },
}

/// Lets a node go on, if the user accepts that records may be lost.
pub(crate) fn allow(permission: &Permission) -> Result<Allowed, ServeError> {
    let read = read_properties(&permission.file, &permission.overrides)?;
    let (node, root) = (read.node.raft.id, PathBuf::from(&read.log_dir));
    // A directory that this user may not read is reported when it is opened.
    if !root.join(FileName::MetaProperties.to_string()).try_exists().unwrap_or(true) {
        let why =
            format!("{} has no meta.properties: there is nothing to allow before the first start", root.display());
        return Err(ServeError::Configuration(why));
    }
    let mut stopped = StoppedNode::open(read.for_start(), &root)?;
    let asked = |need| Outcome::Asked { need, command: permission.with_consent() };
    if stopped.marks.has(Mark::Conflict) {
        let records = stopped.recovered(AtHole::AcceptLoss).ok().map(|(_, it)| it.recovered.end - it.recovered.start);
        let outcome =
            if permission.accepts_data_loss { stopped.set_log_aside()? } else { asked(Need::OtherLog { records }) };
        return Ok(Allowed { node, outcome, taken: None });
    }
    let voters = recorded_voters(&read).unwrap_or_else(|| stopped.settings.config.raft.voters.clone());
    let (entry, can_vote, named) = (voters.find(node), read.membership.voters.can_vote, permission.directory_id);
    let cut = stopped.needed_cut(AtHole::default());
    if voters.is_empty() && named.is_none() && can_vote && cut.is_none() {
        return Err(ServeError::Configuration(UNKNOWN_KEY.into()));
    }
    let recorded = named.or(entry.and_then(|voter| voter.key.directory));
    let taken = recorded.filter(|id| stopped.meta.as_ref().is_some_and(|meta| meta.directory_id != *id));
    let gets_campaign = permission.accepts_older_voters && stopped.marks.has(Mark::OlderVoters);
    let waits = taken.is_some() || !stopped.has(FileName::QuorumState) || stopped.has(FileName::Recovering);
    // An observer in a later epoch than the voters would get no records.
    let is_voter = can_vote && (entry.is_some() || named.is_some());
    let need = cut.or((is_voter && (waits || gets_campaign)).then_some(Need::Vote));
    // A start skips old segments, so their damage keeps no node from voting.
    let need = need.or_else(|| stopped.needed_cut(AtHole::StandStill { reads_from: Some(Offset::ZERO) }));
    let outcome = match need {
        None => return Ok(Allowed { node, outcome: Outcome::Needless, taken: None }),
        Some(Need::Vote) if voters.len() == 1 && taken.is_none() && proof_of_use(&stopped.files).is_none() => {
            Outcome::New
        }
        Some(need) if !permission.accepts_data_loss => asked(need),
        Some(need) => {
            let repaired = stopped.repair(if need == Need::Vote { AtHole::default() } else { AtHole::AcceptLoss })?;
            let has_others = voters.len() > 1 || repaired.recovered.snapshots.has_older_voters;
            match is_voter && (has_others || waits || gets_campaign) {
                true => stopped.let_vote(repaired, taken, permission)?,
                false => stopped.let_start(repaired)?,
            }
        }
    };
    Ok(Allowed { node, outcome, taken })
}

/// The locked directory of the node.
struct StoppedNode {
    settings: StartSettings,
    directory: DataDirectory,
    files: Vec<(FileName, u64)>,
    /// `None` if the file is damaged, which recovery reports.
    meta: Option<MetaProperties>,
    marks: Marks,
}

impl StoppedNode {
    fn open(mut settings: StartSettings, root: &Path) -> Result<StoppedNode, StartError> {
        let directory = DataDirectory::open(root)?;
        let (files, meta) = (directory.list()?, owner(&mut RealMachine(root)));
        if let Some(meta) = &meta {
            check_owner(&mut settings, meta)?;
        }
        keep_only_voter(&mut settings, &files, &mut RealMachine(root));
        Ok(StoppedNode { settings, directory, files, meta, marks: Marks::of(root) })
    }

    fn has(&self, wanted: FileName) -> bool {
        self.files.iter().any(|(file, _)| *file == wanted)
    }

    /// The result of a recovery, which changes no file.
    fn recovered(&self, at_hole: AtHole) -> Result<(Repairs, Repaired), Refusal> {
        let settings = StartSettings { at_hole, ..self.settings.clone() };
        recover(&settings, &self.files, &mut RealMachine(self.directory.root()), wall())
    }

    /// The damage that stops such a recovery, if this command ends that.
    fn needed_cut(&self, at_hole: AtHole) -> Option<Need> {
        let refusal = self.recovered(at_hole).err().filter(|refusal| refusal.advice().contains(&Advice::AllowVote))?;
        let records = self.recovered(AtHole::AcceptLoss).map_or(0, |(repairs, _)| repairs.records_given_up);
        Some(Need::Cut { damage: refusal.to_string(), records })
    }

    fn repair(&mut self, at_hole: AtHole) -> Result<Repaired, StartError> {
        let console = Console::new(self.settings.config.raft.id, Log(Level::Warn));
        let (repairs, repaired) = self.recovered(at_hole)?;
        repair(&repairs, &mut self.directory, &console)?;
        Ok(repaired)
    }

    /// Replaces the recovery point, which proves the loss.
    fn let_start(&mut self, Repaired { mut layout, .. }: Repaired) -> Result<Outcome, StartError> {
        self.directory.perform_all(&layout.begin_recovery_point())?;
        Ok(Outcome::Starts)
    }

    /// Makes the directory that of a voter, with the directory id `taken`.
    fn let_vote(
        &mut self,
        Repaired { recovered, mut layout }: Repaired,
        taken: Option<DirectoryId>,
        permission: &Permission,
    ) -> Result<Outcome, ServeError> {
        // The marks are durable first: a crash must not leave a node that may vote and campaigns at once.
        self.marks.set(Mark::Allowed)?;
        if permission.accepts_older_voters {
            self.marks.remove(Mark::OlderVoters)?;
        } else if recovered.snapshots.has_older_voters {
            self.marks.set(Mark::OlderVoters)?;
        }
        let in_log = recovered.epochs.last().map(|entry| entry.epoch);
        // Without the file, recovery may have made a state, which has such an epoch already.
        let in_file = recovered.quorum.filter(|_| self.has(FileName::QuorumState)).map(|state| state.epoch);
        let known = in_log.max(recovered.recovering).max(in_file);
        // The node must also forget its leader. Otherwise it would campaign after the fetch timeout, which is as short as for others.
        let state = after_unknown_epochs(known.unwrap_or_default(), wall());
        let mut operations = vec![FileOp::SyncDirectory(Directory::Root)];
        layout.plan(DiskSeq(1), DiskOp::QuorumState(state), &mut operations);
        layout.plan(DiskSeq(2), DiskOp::Recovering(None), &mut operations);
        // The key comes last, so that it never has the earlier epoch.
        if let Some(directory_id) = taken {
            let mut own = recovered.snapshots.own.clone();
            own.former_directories.retain(|former| *former != directory_id);
            own.former_directories.insert(0, recovered.meta.directory_id);
            operations.extend(Layout::replace_meta(&MetaProperties { directory_id, ..recovered.meta }, &own));
        }
        self.directory.perform_all(&operations)?;
        Ok(if self.marks.has(Mark::OlderVoters) { Outcome::OnlyVotes } else { Outcome::Votes })
    }

    /// Leaves the directory of a node that has lost its log and its quorum-state. The mark goes last, so that the command can be repeated.
    fn set_log_aside(&mut self) -> Result<Outcome, ServeError> {
        let unreadable = || ServeError::Configuration("meta.properties cannot be read: put it back".into());
        let meta = self.meta.clone().ok_or_else(unreadable)?;
        let text = self.directory.read(FileRange { file: FileName::MetaProperties, at: 0, length: u64::MAX })?;
        let own = OwnProperties { log_id: None, ..read_own_properties(&text.unwrap_or_default()) };
        let folder = stray::whole_log(&self.directory)?;
        let mut operations = Layout::replace_meta(&meta, &own);
        operations.extend([FileOp::Remove { file: FileName::RecoveryPoint }, FileOp::SyncDirectory(Directory::Root)]);
        self.directory.perform_all(&operations)?;
        [Mark::Allowed, Mark::OlderVoters, Mark::Conflict].into_iter().try_for_each(|mark| self.marks.remove(mark))?;
        Ok(Outcome::SetAside(folder))
    }
}

impl Permission {
    /// The same command, which accepts the loss.
    fn with_consent(&self) -> String {
        let named = self.directory_id.map(|id| format!(" --replica-directory-id={id}")).unwrap_or_default();
        let older = if self.accepts_older_voters { " --older-voters" } else { "" };
        format!("{}{named}{older} {ACCEPT}", command(&self.file, &self.overrides))
    }
}

impl Allowed {
    /// Whether nothing was done, because the user has not accepted the loss.
    pub fn lacks_consent(&self) -> bool {
        matches!(self.outcome, Outcome::Asked { .. })
    }
}

impl fmt::Display for Allowed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.taken {
            Some(id) if self.lacks_consent() => writeln!(
                f,
                "The node would take back directory.id {id}, by which the voters know it. That is needed only if the quorum can elect \
                 no leader. Otherwise use `quorum remove-controller` and `add-controller`, which lose nothing."
            )?,
            Some(id) => writeln!(f, "The node has taken back directory.id {id}.")?,
            None => {}
        }
        let node = self.node;
        match &self.outcome {
            Outcome::Needless => write!(f, "Node {node} needs no permission to vote: nothing was changed."),
            Outcome::New => write!(
                f,
                "Node {node} is the only voter, and its directory is new: it votes as soon as it starts, and there is no record \
                 to lose. Nothing was changed."
            ),
            Outcome::Asked { need: Need::Vote, command } => write!(
                f,
                "Node {node} does not vote, because it is new or has lost data. {STAKES}\n\
                 Nothing was changed. First start this node and every other one that can start, and wait a minute: \
                 it may then vote by itself.\n\
                 If it does not, and all others run or can never start again, stop this node and run\n  {command}"
            ),
            Outcome::Asked { need: Need::Cut { damage, records }, command } => write!(
                f,
                "On node {node}, {damage}.\nThis command would give up {records} records of its log. Nothing was changed. \
                 A running node fetches damaged records from any node that has them, so first start all nodes that can start.\n\
                 If no other way is left, run\n  {command}"
            ),
            Outcome::Asked { need: Need::OtherLog { records }, command } => write!(
                f,
                "Node {node} has met a leader that lacks its records. If it joins that leader, its whole log is set aside{}, and \
                 consumers never get these records again.\nNothing was changed. To give the records up, run\n  {command}",
                records.map(|records| format!(" ({records} records)")).unwrap_or_default()
            ),
            Outcome::Votes => write!(f, "Node {node} may vote. Start it. {NEXT_STEPS}\n{LARGE_EPOCH} {SKIPPED_EPOCHS}"),
            Outcome::OnlyVotes => write!(
                f,
                "Node {node} may vote. Start it. {NEXT_STEPS}\nIt does not campaign, because its log was cut before a change of voters. \
                 Only if that holds for every node, run this command again with --older-voters on one of them, which then leads with the \
                 voters of its cut log.\n{LARGE_EPOCH} {SKIPPED_EPOCHS}"
            ),
            Outcome::Starts => write!(f, "Node {node} goes on with the valid part of its log. Start it."),
            Outcome::SetAside(folder) => write!(
                f,
                "The log of node {node} is now in {}. Start the node: it copies the leader's log.",
                folder.display()
            ),
        }
    }
}

/// The command that lets this node vote, as a shell takes it. It asks before it changes anything.
fn command(file: &Path, overrides: &[(String, String)]) -> String {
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

const STAKES: &str = "If it votes now, the quorum goes on without the nodes that are down: acknowledged records that only they hold are \
    lost, even if those nodes come back later.";

const UNKNOWN_KEY: &str = "The log directory names no voters, so give the directory id by which they know this node, with \
    --replica-directory-id. `storage info` shows it on a voter that still has its disk. Nothing was changed.";

/// The flag by which the user accepts the loss.
const ACCEPT: &str = "--accept-data-loss";

const NEXT_STEPS: &str = "If another node's log says that it does not vote, let that node vote in the same way. Expect a leader about ten \
    seconds later. From then on, do not stop another node, nor replace its disk, before `quorum describe --replication` shows no lag for \
    this one.";

const LARGE_EPOCH: &str = "Its next epoch is a large number.";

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
