//! The released `Fault`, `Round` and `Options` of `torture`, which know only a static quorum.

use std::path::PathBuf;
use std::time::Duration;

use crate::ids::Offset;
use crate::lab::members::QuorumKind;
use crate::lab::torture::{self, RoundError, Torture};
use crate::server::load::ledger::DeliveryGuarantee;

/// One kind of fault. After it everything runs again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// The leader's process is killed, and started again once another leads.
    KillLeader,
    /// The leader's process is stopped (SIGSTOP) while another takes over, and continued.
    StopLeader,
    /// A follower's process is killed, and started again.
    KillFollower,
    /// A process is killed and its directory removed; it starts at once, with nothing.
    Wipe,
    /// Each node in turn is asked to stop, and started again.
    RollingRestart,
    /// Every process is killed at the same moment, and all are started again.
    KillAll,
    /// The clients' connections are cut in the midst of a frame, several times.
    CutConnections,
    /// Strangers send garbage to every node, and more than it may take, for several seconds.
    Strangers,
}

/// The draws of a round, and its result.
#[derive(Clone, Debug)]
pub struct Round {
    /// Its number, from 1.
    pub number: u64,
    pub fault: Fault,
    /// The node it struck; the first of them, if several.
    pub victim: u16,
    /// How long after the load began.
    pub after: Duration,
    /// How often an acknowledged record may be there.
    pub promise: DeliveryGuarantee,
    /// Producers.
    pub clients: u32,
    /// Records a second.
    pub rate: u64,
    pub value_bytes: usize,
    /// From the fault to the first acknowledgement of something that was sent after it; among strangers the longest
    /// wait for one.
    pub next_ack: Duration,
    /// Records acknowledged, refused, and with an unknown fate.
    pub records: [u64; 3],
    /// Where the log ended when it was compared.
    pub end: Offset,
}

/// The settings of `torture`.
#[derive(Clone, Debug)]
pub struct Options {
    pub rounds: u64,
    /// The seed of all draws.
    pub seed: u64,
    /// Nodes of the quorum.
    pub nodes: u16,
    /// Port of the first node; the others follow it.
    pub base_port: u16,
    /// Faults to draw from; not empty.
    pub faults: Vec<Fault>,
    /// Properties for every node.
    pub overrides: Vec<(String, String)>,
    /// Where the quorum lives.
    pub directory: PathBuf,
}

impl Fault {
    /// All of them.
    pub const ALL: [Fault; 8] = [
        Fault::KillLeader,
        Fault::StopLeader,
        Fault::KillFollower,
        Fault::Wipe,
        Fault::RollingRestart,
        Fault::KillAll,
        Fault::CutConnections,
        Fault::Strangers,
    ];

    /// The name on the command line and in results.
    pub fn name(self) -> &'static str {
        self.successor().name()
    }

    /// The fault of that name. `wipe` was once for followers only, and named after them.
    pub fn parse(name: &str) -> Option<Fault> {
        Fault::of(torture::Fault::parse(name)?)
    }

    /// How often it is drawn, compared with the others.
    pub fn weight(self) -> u64 {
        self.successor().weight()
    }

    /// Whether it takes a quorum of several nodes.
    pub fn needs_followers(self) -> bool {
        self.successor().needs_followers()
    }

    /// The request timeout of the producers.
    pub fn request_timeout(self) -> Duration {
        self.successor().request_timeout()
    }

    fn of(fault: torture::Fault) -> Option<Fault> {
        Fault::ALL.into_iter().find(|released| released.successor() == fault)
    }

    fn successor(self) -> torture::Fault {
        match self {
            Fault::KillLeader => torture::Fault::KillLeader,
            Fault::StopLeader => torture::Fault::StopLeader,
            Fault::KillFollower => torture::Fault::KillFollower,
            Fault::Wipe => torture::Fault::Wipe,
            Fault::RollingRestart => torture::Fault::RollingRestart,
            Fault::KillAll => torture::Fault::KillAll,
            Fault::CutConnections => torture::Fault::CutConnections,
            Fault::Strangers => torture::Fault::Strangers,
        }
    }
}

impl Round {
    fn of(round: &torture::Round) -> Round {
        let torture::Round {
            number, victim, after, promise, clients, rate, value_bytes, next_ack, records, end, ..
        } = *round;
        let fault = Fault::of(round.fault).expect("invariant: `start` takes only released faults");
        Round { number, fault, victim, after, promise, clients, rate, value_bytes, next_ack, records, end }
    }
}

impl Torture {
    /// Starts the quorum.
    pub fn start(options: Options) -> Result<Torture, RoundError> {
        let Options { rounds: _, seed, nodes, base_port, faults, overrides, directory } = options;
        let (kind, faults) = (QuorumKind::Static, faults.into_iter().map(Fault::successor).collect());
        Torture::launch(
            torture::Options { kind, seed, nodes, base_port, faults, overrides, directory },
            &Default::default(),
        )
    }

    /// Runs round `number`. `tell` gets its draws before the load begins.
    pub fn round(&mut self, number: u64, mut tell: impl FnMut(&Round)) -> Result<Round, RoundError> {
        self.run_round(number, |drawn| tell(&Round::of(drawn))).map(|done| Round::of(&done))
    }
}
