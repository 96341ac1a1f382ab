//! A scenario drawn with a seed: everything explicit.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::client::work::Kind;
pub use crate::client::work::Reads;
use crate::client::workload::Acks;
use crate::plant::Plants;
use crate::scenario::FaultKind;
use crate::scenario::impairment::Impairment;

pub use crate::compat::scenario::plan::*;

/// The plan of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The scenario's name: its file name without `.json`.
    pub name: String,
    /// Why it exists, one sentence.
    pub about: String,
    /// Hash of the scenario's text.
    pub hash: u64,
    pub seed: u64,
    /// Number of voters; their ids are 0 to voters−1.
    pub voters: u32,
    /// Number of observers; their ids follow.
    pub observers: u32,
    /// The nodes that are played by another core than ours, each with the name or the command of its core.
    pub cores: BTreeMap<u32, String>,
    /// Timeouts and sizes.
    pub settings: Settings,
    /// The work of the clients.
    pub workload: Vec<Work>,
    /// The kinds of fault that are on, with their strength: 1 weak, 2 medium, 3 strong.
    pub faults: BTreeMap<FaultKind, u8>,
    /// The script.
    pub steps: Vec<Step>,
    /// The duration of the faults, and the limit for `until`.
    pub duration: Duration,
    /// The condition that ends the faults, when all steps are done. Without it, `duration` ends them.
    pub until: Option<Condition>,
    /// Properties that are not judged.
    pub waive: Vec<String>,
    /// The expected result.
    pub expect: Expect,
    /// Planted bugs.
    pub quirks: Plants,
    /// Whether wipes and rot may destroy committed records.
    pub beyond_budget: bool,
    /// Whether replica links lose, duplicate and reorder frames one by one.
    pub datagram: bool,
    /// Whether events at one instant are shuffled.
    pub shuffle_ties: bool,
    /// Random choices that the scenario fixes.
    pub decisions: Decisions,
    /// Whether draws that are not decided come from the seed or are neutral (no fault).
    pub otherwise: DefaultDraw,
    /// The number of seeds after which a sweep fails if some event that this scenario can reach never occurred.
    pub covers_within: u64,
}

impl Plan {
    /// The same plan with all choices of a run fixed, and neutral ones for the rest.
    pub fn decided(&self, decisions: Decisions) -> Plan {
        Plan { decisions, otherwise: DefaultDraw::Neutral, ..self.clone() }
    }

    /// The core of all nodes, if they have the same one, other than ours.
    pub fn common_core(&self) -> Option<&str> {
        let nodes = (self.voters + self.observers) as usize;
        let first = self.cores.values().next()?;
        let is_common = self.cores.len() == nodes && self.cores.values().all(|core| core == first);
        is_common.then_some(first.as_str())
    }

    /// The number of fixed choices.
    pub fn decisions_count(&self) -> usize {
        self.decisions.values().map(BTreeMap::len).sum()
    }
}

/// Draws that are decided: by stream and number, the choice.
pub type Decisions = BTreeMap<String, BTreeMap<u64, Choice>>;

/// The value of a draw, in the unit of its subject (nanoseconds, an index, a bit mask; 0 and 1 for no and yes).
pub type Choice = u64;

/// The source of choices that are not fixed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DefaultDraw {
    #[default]
    Seed,
    /// The harmless choice.
    Neutral,
}

/// Timeouts, sizes and limits of every node and of the world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    pub election_timeout: Duration,
    pub fetch_timeout: Duration,
    pub election_backoff_max: Duration,
    pub request_timeout: Duration,
    pub retry_backoff: Duration,
    pub fetch_max_wait: Duration,
    pub fetch_bytes_max: usize,
    pub log_tail_bytes: usize,
    pub segment_bytes: u64,
    pub preallocate_bytes: u64,
    pub recovery_point_bytes: usize,
    /// One-way network latency: least and most.
    pub latency: (Duration, Duration),
    /// Duration of a sync: least and most.
    pub sync: (Duration, Duration),
    /// Duration of a read of records that are no longer in memory: least and most.
    ///
    /// Half of the reads above 200us return the bytes from the time when they began. Reads that begin after the faults
    /// take at most 200us. If the range reaches 600ms, the reads for the examiner's last request take 600ms.
    pub read: (Duration, Duration),
    /// Largest drift of a clock, parts per million.
    pub drift_ppm: u32,
    /// Listeners of each node. Clients connect to the last one.
    pub listeners: usize,
    /// Connections that a node serves at once.
    pub connections_max: usize,
    /// Idempotent producers that a node remembers.
    pub producers_max: usize,
    /// So many voters, from node 0 on, offer other nodes only older versions of the quorum's APIs. A number above
    /// that of the voters means all of them. Voters with another core keep their own versions.
    pub old_voters: usize,
    /// The newest version of Fetch that they offer. With 17 they offer version 1 of Vote, BeginQuorumEpoch and
    /// EndQuorumEpoch (KIP-853). Below 17 they offer version 0, and each new connection needs a second ApiVersions request.
    pub old_fetch_version: usize,
}

/// One group of clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Work {
    pub clients: u32,
    pub kind: Kind,
    /// The number of operations of the whole group. Those that faults prevent are finished after the faults.
    pub operations: Option<u64>,
    /// The pace of the whole group: so many operations in this time.
    pub rate: Option<(u64, Duration)>,
    pub value_bytes: usize,
    /// The reads between the writes.
    pub reads: Reads,
    /// The acknowledgements that the writers want.
    pub acks: Acks,
}

/// One step: wait for the trigger, then do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The conditions for the step. They compare with the values after the previous step.
    pub trigger: Trigger,
    /// Names for nodes, bound in this order before the actions. Within one list, `any` draws no node that already has a
    /// name.
    pub bind: Vec<(String, Target)>,
    /// The actions, in order.
    pub actions: Vec<Action>,
}

/// The conditions of a step. All must hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trigger {
    /// The time since the previous step.
    pub after: Option<Duration>,
    /// The time since the start of the run.
    pub at: Option<Duration>,
    /// A condition on the cluster.
    pub when: Option<Condition>,
}

/// A condition on the cluster. All its parts must hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Condition {
    /// The high watermark is larger than this.
    pub high_watermark_over: Option<u64>,
    /// It is larger by this than the largest one after the previous step.
    pub high_watermark_gains: Option<u64>,
    /// It is this many times the largest log end after the previous step.
    pub high_watermark_times: Option<u64>,
    /// It is larger than any high watermark of the target.
    pub high_watermark_ahead_of: Option<Target>,
    /// The required leader.
    pub leader: Option<LeaderIs>,
    /// The time since the previous step.
    pub elapsed: Option<Duration>,
    /// The nodes whose high watermark counts.
    pub on: WatermarkScope,
    /// `until` only: the latest time for it to come true.
    pub at_most: Option<Duration>,
}

/// The nodes whose high watermark a condition means.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum WatermarkScope {
    /// One is enough.
    #[default]
    Any,
    /// Every node that is up.
    All,
    /// A majority of the voters.
    Majority,
    /// These.
    Target(Target),
}

/// A condition on the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LeaderIs {
    /// All nodes that are up name the same one.
    Agreed,
    /// One of these leads the highest epoch.
    One(Target),
    /// None of these does.
    Not(Target),
}

/// A description of nodes, which is resolved when the step begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// The leader of the highest epoch.
    Leader,
    Voters,
    /// All voters but the leader.
    Followers,
    Observers,
    All,
    /// Those not named so far in this action.
    Rest,
    /// The lowest ids that make a majority of the voters.
    Majority,
    Id(u32),
    /// A name bound by `let`.
    Name(String),
    /// Several.
    List(Vec<Target>),
    /// One of these, drawn.
    Any(Box<Target>),
    /// Not nodes, but the clients with these numbers; all clients if there are none. Only links can be cut between
    /// them and nodes.
    Clients(Vec<u32>),
}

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
    /// Power loss, and synced bytes below the recovery point are damaged or gone.
    Rot(Target),
    /// Ask the leader among these to resign.
    Resign(Target),
    /// Cut one node off.
    Isolate(Target),
    /// Cut the links between groups; nodes not named keep theirs.
    Partition(Vec<Target>),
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
    /// One of these, drawn.
    OneOf(Vec<Action>),
    /// A crash, a kill or a cut with further conditions.
    Timed {
        action: Box<Action>,
        /// The moment for which a crash or a kill waits.
        during: Option<Moment>,
        /// The time after which the nodes start again, or the links heal.
        lasting: Option<Duration>,
    },
}

/// A moment in the work of a node, at which it can be most harmful to end its process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// The next sync.
    Sync,
    /// The first repair of a recovery. The node then starts again by itself.
    Recovery,
}

/// The expected result of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Expect {
    /// Changes of leadership after the first election: least and most.
    pub leader_changes: Option<(u64, u64)>,
    /// The property that must be violated (planted scenarios).
    pub violates: Option<String>,
    pub within_seeds: Option<u64>,
}

impl Expect {
    /// Within how many seeds a planted bug must be caught.
    pub fn seeds_to_catch(&self) -> u64 {
        self.within_seeds.unwrap_or(WITHIN_SEEDS)
    }
}

/// The number of seeds within which a planted bug must be caught, unless the scenario gives another.
const WITHIN_SEEDS: u64 = 1000;
