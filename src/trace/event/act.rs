//! The faults in a trace, their ends, and the other acts of the simulator. `act_words` has their sentences.

use std::time::Duration;

use crate::scenario::fault::Fault;
use crate::trace::Place;
use crate::trace::event::disk::DiskOperation;

/// The content of a `Fault` event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Act {
    /// `None` for an act that stories do not follow as a fault.
    pub kind: Option<Fault>,
    /// The node whose process or disk it hits as a whole. Its sentence begins with that node.
    pub node: Option<u32>,
    pub deed: Deed,
}

/// A link has a direction, from its first place to its second.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Deed {
    /// The variants up to `IsolationDrill` are about the node of the act.
    Killed {
        between: Option<Box<BetweenOperations>>,
    },
    LosesPower {
        between: Option<Box<BetweenOperations>>,
    },
    KilledTwice,
    DiesInRecovery,
    Started,
    Paused {
        lasting: Option<Duration>,
    },
    /// The only task of the process stalls.
    Stalls {
        lasting: Duration,
    },
    Continues,
    AskedToStop,
    AskedToResign,
    LosesDisk,
    /// Synced bytes are damaged: while the process runs, or else by a power loss.
    Corrupted {
        is_running: bool,
        damage: String,
    },
    /// A power loss has kept a later unsynced write and lost an earlier one.
    UnorderedLoss,
    StopsOnFullDisk,
    Moves {
        host: String,
    },
    /// `None` stands for listeners without a host.
    Advertises {
        host: Option<String>,
    },
    /// These three are the examiner's tests of a quiet cluster.
    StopDrill,
    ResignDrill,
    IsolationDrill,
    /// `code` is the place in the code of the server.
    TaskPaused {
        node: u32,
        lasting: Duration,
        code: String,
    },
    SyncFails {
        node: u32,
        file: Option<String>,
    },
    WriteFails {
        node: u32,
        file: String,
        error: String,
    },
    SyncTakes {
        node: u32,
        takes: Duration,
    },
    SyncTakesLonger {
        node: u32,
        more: Duration,
    },
    ClockDrifts {
        node: u32,
    },
    WallClockMoves {
        node: u32,
        by_ms: i64,
    },
    LinksCut {
        links: Vec<(Place, Place)>,
        lasting: Duration,
    },
    LinksHealed {
        links: Vec<(Place, Place)>,
    },
    CutBetween {
        is_one_way: bool,
        some: Vec<Place>,
        others: Vec<Place>,
    },
    ConnectOnly {
        groups: Vec<Vec<Place>>,
    },
    /// All links of these places are healed, or else all links.
    Healed {
        places: Option<Vec<Place>>,
    },
    HealedBetween {
        some: Vec<Place>,
        others: Vec<Place>,
    },
    ConnectionReset {
        link: Option<(Place, Place)>,
    },
    /// The connection of this client is reset while an answer is on its way.
    AnswerLost {
        client: u32,
    },
    FrameLate {
        link: (Place, Place),
        more: Duration,
    },
    FrameLost {
        link: (Place, Place),
    },
    FrameDoubled {
        link: (Place, Place),
    },
    FrameOvertaken {
        link: (Place, Place),
        takes: Duration,
    },
    /// A lasting fault of one group of places, or of the links between two. `size` is spelled as in a scenario.
    Impaired {
        kind: Fault,
        groups: Vec<Vec<Place>>,
        size: String,
        odds: (u64, u64),
        lasting: Option<Duration>,
    },
    Remark(Remark),
}

/// The moment of a crash between two file operations. The first may be unknown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BetweenOperations {
    pub last: Option<DiskOperation>,
    pub next: DiskOperation,
}

/// An act in words, with the facts that reports need.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Remark {
    /// The sentence without the node of the act, up to its details.
    pub words: String,
    /// The rest of the sentence, which a short label leaves out.
    pub details: String,
    /// The places that it names, beside the node of the act.
    pub places: Vec<Place>,
    pub effect: Option<NodeFault>,
    pub is_between_operations: bool,
}

/// The effect on a node, for the faults that reports tell apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeFault {
    PowerLoss,
    /// The node loses synced data, or unsynced writes other than the last ones.
    DataLoss,
    Pause,
    PauseEnd,
    /// The only disturbance of a quiet cluster, after the other faults have ended.
    Drill,
}

impl Act {
    /// An act whose sentence does not begin with a node. The recorder sets the kind.
    pub fn of(deed: Deed) -> Act {
        Act { kind: None, node: None, deed }
    }

    /// The same for an act that hits one node.
    pub fn on(node: u32, deed: Deed) -> Act {
        Act { kind: None, node: Some(node), deed }
    }

    /// A remark of the simulator, which names these nodes.
    pub fn remark(nodes: impl IntoIterator<Item = u32>, words: impl Into<String>) -> Act {
        let places = nodes.into_iter().map(Place::Node).collect();
        Act::of(Deed::Remark(Remark { words: words.into(), places, ..Remark::default() }))
    }

    /// A remark about one node. The words follow the name of the node.
    pub fn remark_on(node: u32, words: impl Into<String>) -> Act {
        Act { node: Some(node), ..Act::remark([], words) }
    }

    pub(crate) fn effect(&self) -> Option<NodeFault> {
        match &self.deed {
            Deed::LosesPower { .. } => Some(NodeFault::PowerLoss),
            Deed::LosesDisk | Deed::Corrupted { .. } | Deed::UnorderedLoss => Some(NodeFault::DataLoss),
            Deed::Paused { .. } | Deed::Stalls { .. } => Some(NodeFault::Pause),
            Deed::Continues => Some(NodeFault::PauseEnd),
            Deed::StopDrill | Deed::ResignDrill | Deed::IsolationDrill => Some(NodeFault::Drill),
            Deed::Remark(remark) => remark.effect,
            _ => None,
        }
    }

    /// The nodes and clients that it is aimed at. Single links count for none, because their nodes have a course of the cut.
    pub(crate) fn places(&self) -> Vec<Place> {
        let others = match &self.deed {
            Deed::TaskPaused { node, .. }
            | Deed::SyncFails { node, .. }
            | Deed::WriteFails { node, .. }
            | Deed::SyncTakes { node, .. }
            | Deed::SyncTakesLonger { node, .. }
            | Deed::ClockDrifts { node }
            | Deed::WallClockMoves { node, .. } => vec![Place::Node(*node)],
            Deed::CutBetween { some, others, .. } | Deed::HealedBetween { some, others } => {
                [&some[..], others].concat()
            }
            Deed::ConnectOnly { groups } | Deed::Impaired { groups, .. } => groups.concat(),
            Deed::Healed { places: Some(places) } | Deed::Remark(Remark { places, .. }) => places.clone(),
            Deed::AnswerLost { client } => vec![Place::Client(*client)],
            Deed::ConnectionReset { link: Some(link) }
            | Deed::FrameLate { link, .. }
            | Deed::FrameLost { link }
            | Deed::FrameDoubled { link }
            | Deed::FrameOvertaken { link, .. } => vec![link.0, link.1],
            _ => Vec::new(),
        };
        self.node.map(Place::Node).into_iter().chain(others).collect()
    }

    /// Whether its node stops between two file operations.
    pub(crate) fn is_between_operations(&self) -> bool {
        match &self.deed {
            Deed::Killed { between } | Deed::LosesPower { between } => between.is_some(),
            Deed::Remark(remark) => remark.is_between_operations,
            _ => false,
        }
    }

    /// Whether this node stops between two file operations.
    pub(crate) fn stops(&self, node: u32) -> bool {
        self.node == Some(node) && self.is_between_operations()
    }

    pub(crate) fn loses_data(&self, node: u64) -> bool {
        self.node.map(u64::from) == Some(node) && self.effect() == Some(NodeFault::DataLoss)
    }

    pub(crate) fn is_drill(&self) -> bool {
        self.effect() == Some(NodeFault::Drill)
    }
}
