//! Logs changes of the voters and of the node's own key, and warns of properties that no longer suit the quorum.

use crate::node::settings::VoterSource;
use crate::protocol::errors;
use crate::raft::message::VoterChange;
use crate::raft::{Replica, VoterNote};
use crate::server::console::{Console, Level};
use crate::server::data::voters::listed;

#[derive(Debug)]
pub(in crate::server) struct VoterMonitor {
    /// `None` after the warning about it.
    source: Option<VoterSource>,
    /// The last request to join, and the last refusal. The node repeats its request for as long as it is refused.
    told: [String; 2],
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
                let list = if voters.is_empty() { "unknown".into() } else { listed(voters) };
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
                self.log_once(0, what.into(), console);
            }
            VoterNote::JoinRefused { error, message } => {
                let what = format!("The leader has not changed the voters ({}): {message}", errors::describe(*error));
                self.log_once(1, what, console);
            }
        }
        Ok(())
    }

    fn log_once(&mut self, kind: usize, what: String, console: &Console) {
        if self.told[kind] != what {
            console.log(Level::Info, SOURCE, &what);
            self.told[kind] = what;
        }
    }

    /// The warning about the properties of a node in a dynamic quorum.
    fn warning(&self, replica: &Replica) -> Option<&'static str> {
        let has_grown = replica.voters().iter().any(|voter| voter.key.id != replica.view().key.id);
        match self.source? {
            VoterSource::List => Some(STILL_LISTED),
            VoterSource::Alone if has_grown => Some(STILL_ALONE),
            VoterSource::Alone | VoterSource::Log => None,
        }
    }
}

const STILL_LISTED: &str = "The log names the voters, and these count in place of controller.quorum.voters. When every voter has logged \
    this line, replace that property by controller.quorum.bootstrap.servers on all nodes";

const STILL_ALONE: &str = "The quorum has other voters, but the properties name only this node. With an empty disk it would begin a \
    second quorum: list all controllers in controller.quorum.bootstrap.servers";

const PINNED: &str = "this node has no quorum-state, so it may have forgotten its votes, and needs another directory.id than that of \
    --replica-directory-id. Start it without that option. If most voters have lost their disks, see `storage allow-vote`";

/// The source that the log lines name.
const SOURCE: &str = "RaftManager";
