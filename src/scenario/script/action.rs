//! The actions of a step.

use std::time::Duration;

use crate::scenario::Fault;
use crate::scenario::script::impairment::Impairment;
use crate::scenario::script::{Moment, Target};

/// Something to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Power loss.
    Crash(Target),
    /// Kill the process. Its files keep everything that it wrote.
    Kill(Target),
    /// A graceful stop within this time.
    Shutdown { target: Target, within: Duration },
    /// Pause the process until `restart`, or for this long.
    Pause { target: Target, lasting: Option<Duration> },
    /// Start nodes that are down, and continue paused ones.
    Restart(Target),
    /// Kill, and replace the disk by an empty one.
    Wipe(Target),
    /// Power loss, and synced bytes are damaged or gone.
    Rot(Target),
    /// Ask the leader among these to resign.
    Resign(Target),
    /// Cut one node off.
    Isolate(Target),
    /// Cut the links between groups; nodes not named keep theirs.
    Partition(Vec<Target>),
    /// Replace all cuts between nodes: two nodes reach each other only if they share a group. Groups may overlap.
    ConnectOnly(Vec<Target>),
    /// Cut these pairs in both directions.
    Cut(Vec<(Target, Target)>),
    /// Cut these pairs in the direction given.
    CutOneWay(Vec<(Target, Target)>),
    /// A fault that lasts, on each of these nodes.
    Impair { impairment: Impairment, nodes: Target },
    /// A fault that lasts, on the links of these pairs in both directions.
    ImpairLinks { impairment: Impairment, links: Vec<(Target, Target)> },
    /// Heal all links, and end all impairments.
    Heal,
    /// Heal all links of these nodes, and end the impairments of the nodes and of their links.
    HealNodes(Target),
    /// Heal the links of these pairs in both directions, and end their impairments.
    HealLinks(Vec<(Target, Target)>),
    /// The operator makes each of these nodes a voter. With `refused` it sends the request as it is, and once, and the
    /// leader must answer with this error code.
    AddVoter { nodes: Target, refused: Option<i16> },
    /// The operator removes each of these voters.
    RemoveVoter { nodes: Target, refused: Option<i16> },
    /// The operator raises `kraft.version` to 1.
    UpgradeQuorum { refused: Option<i16> },
    /// Kill, and replace the disk by one that is formatted in this way. `controllers` is the list of
    /// `--initial-controllers`, if it is not that of the initial voters.
    Reformat { nodes: Target, format: Format, controllers: Option<Target> },
    /// Kill, and restart at a new address, or at the first address of the node `to`.
    Move { nodes: Target, to: Option<Target> },
    /// Kill, and restart with this advertised address.
    Advertise { nodes: Target, address: Advertised },
    /// One of these, drawn.
    OneOf(Vec<Action>),
    /// A crash, a kill, a shutdown or a cut with further conditions.
    Timed {
        action: Box<Action>,
        /// The moment for which a crash or a kill waits.
        during: Option<Moment>,
        /// The time after which the nodes start again, or the links heal.
        lasting: Option<Duration>,
    },
}

impl Action {
    /// Whether the action may be a fault of this kind.
    pub(crate) fn injects(&self, fault: Fault) -> bool {
        match self {
            Action::Crash(_) => fault == Fault::Power,
            Action::Kill(_) => fault == Fault::Kill,
            Action::Shutdown { .. } => fault == Fault::Shutdown,
            Action::Pause { .. } => fault == Fault::Pause,
            Action::Wipe(_) | Action::Reformat { .. } => fault == Fault::Wipe,
            Action::Rot(_) => fault == Fault::Rot,
            Action::Resign(_) => fault == Fault::Resign,
            Action::Isolate(_) => fault == Fault::Isolate,
            Action::Partition(_) | Action::ConnectOnly(_) | Action::Cut(_) => fault == Fault::Cut,
            Action::CutOneWay(_) => fault == Fault::CutOneWay,
            Action::Move { .. } => fault == Fault::Move,
            Action::Advertise { .. } => fault == Fault::Advertise,
            Action::Impair { impairment, .. } | Action::ImpairLinks { impairment, .. } => fault == impairment.kind,
            Action::OneOf(actions) => actions.iter().any(|action| action.injects(fault)),
            Action::Timed { during: Some(Moment::Recovery), .. } if fault == Fault::KillInRecovery => true,
            Action::Timed { action, .. } => action.injects(fault),
            Action::Restart(_) | Action::Heal | Action::HealNodes(_) | Action::HealLinks(_) => false,
            Action::AddVoter { .. } | Action::RemoveVoter { .. } | Action::UpgradeQuorum { .. } => false,
        }
    }
}

/// The flags of `storage format` for a disk of a dynamic quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    NoInitialControllers,
    /// The directory id is that of the node's first disk.
    InitialControllers,
    /// `--initial-controllers` with `--new-voter`.
    NewVoter,
    Standalone,
}

/// The host that a node advertises for its listeners.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Advertised {
    /// The one at which it listens.
    Own,
    /// One at which no node listens.
    Unreachable,
    /// One that leads each node to itself.
    Localhost,
    /// That of the node with the next id.
    OtherNode,
    /// The listeners have no host, and the machine is called `localhost`.
    NoHost,
}

impl Action {
    /// The actions of which one is carried out: those within a `one_of`, or else this one.
    pub fn alternatives(&self) -> Vec<&Action> {
        match self {
            Action::OneOf(actions) => actions.iter().flat_map(Action::alternatives).collect(),
            action => vec![action],
        }
    }

    /// Whether it is a goal for the operator.
    pub fn is_request(&self) -> bool {
        matches!(self, Action::AddVoter { .. } | Action::RemoveVoter { .. } | Action::UpgradeQuorum { .. })
    }

    /// Whether it only cuts or heals links, stops or starts processes at once, or asks the operator.
    pub fn cuts_or_stops(&self) -> bool {
        match self {
            Action::Crash(_) | Action::Kill(_) | Action::Restart(_) | Action::Heal | Action::HealNodes(_) => true,
            Action::HealLinks(_) | Action::ConnectOnly(_) => true,
            Action::Isolate(_) | Action::Partition(_) | Action::Cut(_) | Action::CutOneWay(_) => true,
            Action::Timed { action, .. } => action.cuts_or_stops(),
            other => other.is_request(),
        }
    }

    /// Whether it begins a fault that only a later step ends, or the end of all faults.
    pub fn is_open_ended(&self) -> bool {
        match self {
            Action::Crash(_) | Action::Kill(_) | Action::Shutdown { .. } | Action::Rot(_) => true,
            Action::Isolate(_) | Action::Partition(_) | Action::Cut(_) | Action::CutOneWay(_) => true,
            Action::Pause { lasting, .. } => lasting.is_none(),
            Action::Impair { impairment, .. } | Action::ImpairLinks { impairment, .. } => impairment.lasting.is_none(),
            Action::Advertise { address, .. } => *address != Advertised::Own,
            Action::ConnectOnly(groups) => groups.len() > 1,
            _ => false,
        }
    }

    /// Whether it can change the keys of the voters.
    pub fn is_about_voters(&self) -> bool {
        self.is_request() || matches!(self, Action::Reformat { .. })
    }

    /// Whether it changes the address at which a node listens, or the one that it advertises.
    pub fn is_about_addresses(&self) -> bool {
        matches!(self, Action::Move { .. } | Action::Advertise { .. })
    }

    /// The error code with which the leader must refuse the request.
    pub fn refused(&self) -> Option<i16> {
        match self {
            Action::AddVoter { refused, .. }
            | Action::RemoveVoter { refused, .. }
            | Action::UpgradeQuorum { refused } => *refused,
            _ => None,
        }
    }
}
