//! Tells operators whether a node may vote: in the log, `/healthz` and `/metrics`.
//!
//! A voter that may have forgotten a vote or an acknowledgement does not vote until others have told it what it needs
//! ([`crate::raft`], R11). Normally that takes a second. While it lasts, the log says every ten seconds what the node
//! waits for, and names the command for the case that the wait can never end (`server::data::allow_vote`).

use std::collections::BTreeMap;

use crate::ids::ReplicaId;
use crate::node::Node;
use crate::node::repair::wait::Wait;
use crate::node::vote_right::{names, why_no_vote};
use crate::raft::note::Note;
use crate::raft::view::VoteRight;
use crate::server::console::{Console, Level};

/// Logs what concerns the right to vote, and counts acknowledgements that voters took back.
#[derive(Debug)]
pub struct VoteRightMonitor {
    /// A line for a shell.
    allow_vote_command: String,
    taken_back: BTreeMap<ReplicaId, u64>,
}

impl VoteRightMonitor {
    /// With the command that lets this node vote.
    pub fn new(allow_vote_command: String) -> VoteRightMonitor {
        VoteRightMonitor { allow_vote_command, taken_back: BTreeMap::new() }
    }

    /// How often each voter lacked records that it had acknowledged to this node.
    pub fn taken_back(&self) -> impl Iterator<Item = (ReplicaId, u64)> {
        self.taken_back.iter().map(|(voter, count)| (*voter, *count))
    }

    /// Logs a note about the right to vote, and returns any other.
    pub fn log(&mut self, note: Note, node: &Node, console: &Console) -> Option<Note> {
        match note {
            Note::NewVoter => {
                let why = "This node may vote: it is new, because all other voters have answered and none has seen \
                           an election";
                console.log(Level::Info, SOURCE, why);
            }
            Note::VoteWithheld { silent, .. } => console.log(Level::Warn, SOURCE, self.warning(node, &silent)),
            Note::AcknowledgementTakenBack { voter, from, to } => {
                *self.taken_back.entry(voter).or_default() += 1;
                let what = format!(
                    "Node {voter} has lost records that it had acknowledged: it went back from offset {from} to {to}. \
                     Either its log directory was replaced by an old copy, or its disk has lost data, or two processes \
                     run with this node.id. Until it has these records again, another failure can \
                     lose them for good. Never restore a voter's log directory from a copy: start the node \
                     with an empty one, and it fetches everything from the others"
                );
                console.log(Level::Warn, SOURCE, what);
            }
            Note::Recovered => match why_no_vote(node.replica()) {
                Some(why) => console.log(Level::Warn, SOURCE, why),
                None => return Some(Note::Recovered),
            },
            other => return Some(other),
        }
        None
    }

    /// The sentence that follows the words of a conflict with a leader.
    pub(in crate::server) fn way_to_give_log_up(&self) -> String {
        format!(
            ". To give up this node's log and copy the leader's, stop this node and run  {}",
            self.allow_vote_command
        )
    }

    /// The report of a node that cannot heal, with the ways out.
    pub(in crate::server) fn wait_with_remedy(&self, wait: &Wait) -> String {
        format!(
            "{wait}. Start every node that may have the records. If none has them, stop this node and put the damaged file back \
             from a backup. Only without a backup, stop this node and run  {}  which first says how many records it would give up",
            self.allow_vote_command
        )
    }

    fn warning(&self, node: &Node, silent: &[ReplicaId]) -> String {
        let replica = node.replica();
        let Some(why) = why_no_vote(replica) else { return "This node votes again".into() };
        if replica.has_active_leader() {
            return format!("{why}. Nothing needs to be done");
        }
        let remedy = match (replica.vote_right(), silent) {
            (VoteRight::Unsure { .. }, _) => {
                "Start every node that it waits for. Only if that will never be possible".into()
            }
            (_, []) => {
                "If this lasts for more than a minute, check that all nodes name the same voters. If they do".into()
            }
            _ => format!("Start {}. Only if that will never be possible", names(replica, silent)),
        };
        format!(
            "{why}. {remedy}, stop this node and run  {}  which first says what may be lost",
            self.allow_vote_command
        )
    }
}

/// The source that the log lines name.
const SOURCE: &str = "QuorumState";
