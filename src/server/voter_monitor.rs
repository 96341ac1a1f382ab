//! Logs changes of the voters, of their addresses and of the node's own key, and warns of properties that no longer suit the quorum.

use std::collections::VecDeque;

use crate::node::settings::VoterSource;
use crate::protocol::errors;
use crate::raft::message::VoterChange;
use crate::raft::{Replica, VoterNote};
use crate::server::console::{Console, Level};
use crate::server::data::initial_voters::voters_as_flag;

#[derive(Debug)]
pub(in crate::server) struct VoterMonitor {
    /// `None` after the warning about it.
    source: Option<VoterSource>,
    /// The lines since the last change of voters about events that repeat, such as a request for as long as it is refused.
    told: VecDeque<String>,
}

impl VoterMonitor {
    /// For a node whose properties give its voters in this way.
    pub fn new(source: VoterSource) -> VoterMonitor {
        VoterMonitor { source: Some(source), told: Default::default() }
    }

    /// Logs a note. The error says why the node must end.
    pub fn log(&mut self, note: &VoterNote, replica: &Replica, console: &Console) -> Result<(), String> {
        match note {
            VoterNote::Changed { kraft_version, offset, .. } => {
                self.told = Default::default();
                let voters = replica.voters();
                let role = if voters.contains(replica.view().key) { "a voter" } else { "an observer" };
                let since = offset.map(|offset| format!(" from offset {offset} on")).unwrap_or_default();
                let list = if voters.is_empty() { "unknown".into() } else { voters_as_flag(voters) };
                let what =
                    format_args!("The voters{since} are {list} (kraft.version {kraft_version}). This node is {role}");
                console.log(Level::Info, SOURCE, what);
                if let Some(what) = self.warning(replica).filter(|_| *kraft_version > 0) {
                    self.source = None;
                    console.log(Level::Warn, SOURCE, what);
                }
            }
            VoterNote::NewKey { former, key } => {
                let what = format_args!(
                    "This node had no quorum-state, so it may have lost its disk. It was {}, and is {} from now on",
                    former.in_words(),
                    key.in_words()
                );
                console.log(Level::Warn, SOURCE, what);
            }
            VoterNote::NeedsNewKey => return Err(PINNED.into()),
            VoterNote::Joining { change } => {
                let what = match change {
                    VoterChange::Remove { .. } => "Asking the leader to remove the former directory.id of this node",
                    _ => "Asking the leader to add this node to the voters",
                };
                self.log_once(Level::Info, what.into(), console);
            }
            VoterNote::JoinRefused { error, message } => {
                let what = format!("The leader has not changed the voters ({}): {message}", errors::describe(*error));
                self.log_once(Level::Info, what, console);
            }
            VoterNote::AddressDiffers { recorded, advertised } => {
                let what = format!("The voters have this node at {recorded}, but it advertises {advertised}. {MOVED}");
                self.log_once(Level::Warn, what, console);
            }
            VoterNote::HostAdopted { at } => {
                self.log_once(Level::Info, format!("This node advertises {at}. {ADOPTED}"), console)
            }
            VoterNote::AddressRecorded { voter, former, at } => {
                console.log(Level::Info, SOURCE, format_args!("Node {voter} has moved from {former} to {at}"));
            }
            VoterNote::AddressKept { voter, recorded, advertised, why } => {
                let what = format!("Node {voter} advertises {advertised}, but stays recorded at {recorded}: {why}");
                self.log_once(Level::Warn, what, console);
            }
            VoterNote::Found { voter, at } => {
                self.log_once(Level::Info, format!("Found node {voter} at {at}"), console)
            }
        }
        Ok(())
    }

    fn log_once(&mut self, level: Level, what: String, console: &Console) {
        if !self.told.contains(&what) {
            console.log(level, SOURCE, &what);
            self.told.push_front(what);
            self.told.truncate(TOLD_MAX);
        }
    }

    /// The warning about the properties of a node in a dynamic quorum.
    fn warning(&self, replica: &Replica) -> Option<&'static str> {
        let has_grown = replica.voters().iter().any(|voter| voter.key.id != replica.view().key.id);
        match self.source? {
            VoterSource::List => Some(STILL_LISTED),
            VoterSource::Alone if has_grown => Some(STILL_ALONE),
            VoterSource::Alone | VoterSource::Itself | VoterSource::Log => None,
        }
    }
}

const TOLD_MAX: usize = 32;

const MOVED: &str = "If that is wrong, correct advertised.listeners. Otherwise the leader records the new address. If no leader is \
    elected, restart each voter with the present addresses of all: kraftbed serve FILE --override \
    controller.quorum.bootstrap.servers=HOST:PORT,HOST:PORT";

const ADOPTED: &str = "Its listener has no host, so it keeps the one that the voters have for it. If the node has moved to another \
    machine, set advertised.listeners";

const STILL_LISTED: &str = "The log names the voters, and these count in place of controller.quorum.voters. When every voter has logged \
    this line, replace that property by controller.quorum.bootstrap.servers on all nodes";

const STILL_ALONE: &str = "The quorum has other voters, but the properties name only this node. With an empty disk it would begin a \
    second quorum: list all controllers in controller.quorum.bootstrap.servers";

const PINNED: &str = "this node has no quorum-state, so it may have forgotten its votes, and needs another directory.id than that of \
    --replica-directory-id. Start it without that option. If most voters have lost their disks, see `storage allow-vote`";

/// The source that the log lines name.
const SOURCE: &str = "RaftManager";
