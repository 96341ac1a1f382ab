//! The faults of a quorum of processes, and how each is undone.

use std::time::Duration;

/// One kind of fault. After it everything runs again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// The leader's process is killed, and started again once another leads.
    KillLeader,
    /// The leader's process is stopped (SIGSTOP) while another takes over, and continued.
    StopLeader,
    /// A follower's process is killed, and started again.
    KillFollower,
    /// A process is killed and its directory removed; it starts at once, with nothing.
    Wipe,
    /// A process is killed, and a bit flips in a record that it synced a second before.
    Damage,
    /// All processes are killed, and on each node a bit flips in another committed batch.
    DamageAll,
    /// Each node in turn is asked to stop, and started again.
    RollingRestart,
    /// Every process is killed at the same moment, and all are started again.
    KillAll,
    /// The clients' connections are cut in the midst of a frame, several times.
    CutConnections,
    /// Strangers send garbage to every node, and more than it may take, for several seconds.
    Strangers,
    Voters(VoterFault),
    /// A voter of a dynamic quorum restarts at another address.
    MoveNode,
    /// All voters of a dynamic quorum stop, and start at other addresses.
    MoveAll,
}

impl Fault {
    /// All of them.
    pub const ALL: [Fault; 16] = [
        Fault::KillLeader,
        Fault::StopLeader,
        Fault::KillFollower,
        Fault::Wipe,
        Fault::Damage,
        Fault::DamageAll,
        Fault::RollingRestart,
        Fault::KillAll,
        Fault::CutConnections,
        Fault::Strangers,
        Fault::Voters(VoterFault::RemoveLeader),
        Fault::Voters(VoterFault::ReplaceDisk),
        Fault::Voters(VoterFault::ShrinkAndGrow),
        Fault::Voters(VoterFault::KillDuringChange),
        Fault::MoveNode,
        Fault::MoveAll,
    ];

    /// The name on the command line and in results.
    pub fn name(self) -> &'static str {
        match self {
            Fault::KillLeader => "kill_leader",
            Fault::StopLeader => "stop_leader",
            Fault::KillFollower => "kill_follower",
            Fault::Wipe => "wipe",
            Fault::Damage => "damage",
            Fault::DamageAll => "damage_all",
            Fault::RollingRestart => "rolling_restart",
            Fault::KillAll => "kill_all",
            Fault::CutConnections => "cut_connections",
            Fault::Strangers => "strangers",
            Fault::Voters(VoterFault::RemoveLeader) => "remove_leader",
            Fault::Voters(VoterFault::ReplaceDisk) => "replace_disk",
            Fault::Voters(VoterFault::ShrinkAndGrow) => "shrink_and_grow",
            Fault::Voters(VoterFault::KillDuringChange) => "kill_during_change",
            Fault::MoveNode => "move_node",
            Fault::MoveAll => "move_all",
        }
    }

    /// The fault of that name.
    pub fn parse(name: &str) -> Option<Fault> {
        Fault::ALL.into_iter().find(|fault| fault.name() == name)
    }

    /// How often it is drawn, compared with the others: a leader's death is what most depends on.
    pub fn weight(self) -> u64 {
        match self {
            Fault::KillLeader => 12,
            Fault::StopLeader | Fault::KillFollower | Fault::RollingRestart | Fault::KillAll => 2,
            Fault::Wipe | Fault::Damage | Fault::DamageAll | Fault::CutConnections => 2,
            Fault::Strangers => 1,
            // Almost half of the rounds of a dynamic quorum change its voters.
            Fault::Voters(_) => 6,
            Fault::MoveNode | Fault::MoveAll => 3,
        }
    }

    /// Whether it takes a quorum of several nodes.
    pub fn needs_followers(self) -> bool {
        matches!(self, Fault::StopLeader | Fault::KillFollower | Fault::Wipe | Fault::DamageAll | Fault::Voters(_))
    }

    /// Whether it takes a dynamic quorum.
    pub fn needs_dynamic_quorum(self) -> bool {
        matches!(self, Fault::Voters(_) | Fault::MoveNode | Fault::MoveAll)
    }

    /// The request timeout of the producers: a stopped leader keeps its connections, and only the timeout ends the wait.
    pub fn request_timeout(self) -> Duration {
        match self {
            Fault::StopLeader => Duration::from_secs(1),
            _ => Duration::from_secs(30),
        }
    }
}

/// A fault of a dynamic quorum. After it all nodes are voters again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum VoterFault {
    /// The leader is removed from the voters, and added again.
    RemoveLeader,
    /// A node is killed, and starts with an empty disk. Its old key is removed, and its new one added.
    ReplaceDisk,
    /// All voters but one are removed, some lose their disks, and all are added again.
    ShrinkAndGrow,
    /// The leader is killed while it removes a voter, and again while it adds that voter.
    KillDuringChange,
}
