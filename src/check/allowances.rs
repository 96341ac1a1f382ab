//! The designs that Raft permits, and that most cores would show only by mistake.
//!
//! A property allows each of them only to a core that declares the feature of that name.

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Allowances {
    /// A node enters an epoch, and asks for votes, before it has voted for itself. Its own vote counts once it is durable.
    pub separate_vote_writes: bool,
    /// A leader that restarts leads its epoch again. That is safe if no other node has an entry that the leader has lost.
    pub resumed_leadership: bool,
    /// One task makes a decision, and another one sends or shows it later, when the node may have another role or epoch.
    pub task_stalls: bool,
}
