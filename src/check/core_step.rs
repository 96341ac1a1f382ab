//! A step of a node with another core as the judge sees it, and the promises by which such steps are judged.
//!
//! Such a core cannot act while it is paused or waits for its disk, and one that counts ticks never makes up for that time. So its timers
//! are judged by its *running time*: the time, by its own clock, in which it waited for an input or for the tick that it had asked for.

use std::time::Duration;

use crate::check::raft_message::RaftMessage;
use crate::check::reach::Nodes;
use crate::ids::Epoch;
use crate::time::Instant;

/// A node with another core is about to handle an input.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct CoreStep {
    /// The running time of the process, up to this step.
    pub running: Duration,
    /// Whether the input may make a leader hand its leadership over: `resign`, `shutdown` or a change of voters.
    pub may_hand_over: bool,
    /// If the step before handled a message whose epoch Raft has a node adopt: the sender and that epoch.
    pub last_told: Option<(usize, Epoch)>,
    /// The running nodes without a fault on them, or on their link to this node.
    pub sound_nodes: Nodes,
    /// Those of them whose link to this node has lost, doubled and delayed nothing since the last step.
    pub(crate) prompt_nodes: Nodes,
    /// The scenario's.
    pub election_timeout: Duration,
    /// The time for which a follower waits for its leader: Kafka's fetch timeout, or else the election timeout.
    pub(crate) leader_timeout: Duration,
    /// The node's own clock.
    pub(crate) clock: Instant,
    /// The input, if it is a message of a peer that the judge can read.
    pub(crate) message: Option<RaftMessage>,
    /// Whether the input asks a leader to leave: `resign`, `shutdown`, or a forwarded request for a transfer.
    pub(crate) is_asked_to_leave: bool,
    /// Whether this input or an earlier one is `shutdown`.
    pub(crate) is_stopping: bool,
}

impl CoreStep {
    /// The running time that a core may take for a step that is due at once. It may leave that step to its next heartbeat.
    pub(crate) fn prompt(&self) -> Duration {
        self.election_timeout / 4
    }

    /// The shortest time after which a timer may end a role. hashicorp/raft's lease and openraft's shortest election timeout are
    /// half a timeout, and a clock may be fast.
    pub(crate) fn shortest_timer(&self) -> Duration {
        self.leader_timeout / 3
    }
}

/// A request that changes the log, as a node with another core gets it.
#[derive(Clone, Copy, Debug)]
pub struct Call {
    /// Its `msg_id`.
    pub(crate) id: u64,
    pub(crate) kind: CallKind,
}

/// The message of a [`Call`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CallKind {
    Append,
    ChangeVoters(Nodes),
    AddMember,
    RemoveMember(usize),
}

/// The promises of a node's core that hold during the faults, too.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Promises {
    /// The longest running time for which it leads without a message from a majority of the voters.
    pub steps_down_within: Option<Duration>,
    /// The longest running time for which it tries to hand its leadership over.
    pub handover_ends_within: Option<Duration>,
    /// It orders a follower to campaign only when that follower has acknowledged its whole log.
    pub caught_up_successor: bool,
    /// It answers a read only when a majority of the voters has confirmed the leader.
    pub confirmed_reads: bool,
    /// As a leader that reaches a majority, it answers or refuses each read in time.
    pub prompt_reads: bool,
    /// It campaigns only when it has applied the changes of voters that it knows to be committed.
    pub applies_before_campaign: bool,
    /// It moves to a later epoch in the step that handles a message of that epoch.
    pub adopts_epochs: bool,
    /// As a follower it commits only entries that its leader has proved to match.
    pub proved_commits: bool,
    pub limits: Limits,
}

/// The values that the feature `limits` has in a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Limits {
    pub appends_in_flight: Option<u64>,
    pub entries_per_append: Option<u64>,
}

impl Limits {
    pub(super) fn has_any(self) -> bool {
        self != Limits::default()
    }
}
