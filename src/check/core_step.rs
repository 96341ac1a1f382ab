//! A step of a node with another core as the judge sees it, and the promises by which such steps are judged.
//!
//! Such a core cannot act while it is paused or waits for its disk, and one that counts ticks never makes up for that time. So its timers
//! are judged by its *running time*: the time, by its own clock, in which it waited for an input or for the tick that it had asked for.

use std::time::Duration;

use crate::check::reach::Nodes;
use crate::ids::Epoch;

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
    /// While the node has an unanswered read: the running nodes without a fault on them, or on their link to this node.
    pub sound_nodes: Nodes,
    /// The scenario's.
    pub election_timeout: Duration,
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
