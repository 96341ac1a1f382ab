//! [`Plan`]: a scenario drawn with a seed, in which every value is explicit.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::client::work::{Kind, Reads};
use crate::client::workload::Acks;
use crate::plant::Plants;
use crate::scenario::Fault;
use crate::scenario::branch::Branches;
use crate::scenario::dense_keys::DenseKeys;
use crate::scenario::node_settings::NodeSettings;
use crate::scenario::power_loss::PowerLoss;
use crate::scenario::quorum_keys::{OperatorKeys, QuorumKeys};
use crate::scenario::regions::Region;
use crate::scenario::roles::Role;
use crate::scenario::script::{Action, Condition, Step};
use crate::scenario::settings::Settings;
use crate::scenario::snapshot_keys::SnapshotKeys;
use crate::scenario::upgrade::Upgrade;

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
    /// The nodes beside the cluster; their ids follow those of the observers.
    pub roles: Vec<Role>,
    /// The places of all nodes and clients. Without any, they share one place.
    pub regions: Vec<Region>,
    pub quorum: QuorumKeys,
    /// The nodes that are played by another core than ours, each with the name or the command of its core.
    pub cores: BTreeMap<u32, String>,
    /// The core with which those nodes come back from a restart.
    pub upgrade: Option<Upgrade>,
    /// Timeouts and sizes.
    pub settings: Settings,
    pub node_settings: NodeSettings,
    pub snapshots: SnapshotKeys,
    /// The work of the clients.
    pub workload: Vec<Work>,
    pub operator: Option<OperatorKeys>,
    /// The kinds of fault that are on, with their strength: 1 weak, 2 medium, 3 strong.
    pub faults: BTreeMap<Fault, u8>,
    pub dense: DenseKeys,
    pub power_loss: PowerLoss,
    /// The script.
    pub steps: Vec<Step>,
    /// The least duration of the faults, and the limit for `until`.
    pub duration: Duration,
    /// The condition that ends the faults, when all steps are done. Without it, `duration` ends them.
    pub until: Option<Condition>,
    /// Properties and kinds of violation that are not judged.
    pub waive: Vec<String>,
    /// Whether a warning fails the run.
    pub strict: bool,
    /// The expected result.
    pub expect: Expect,
    pub plants: Plants,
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
    /// The events from which the run draws other random numbers.
    pub branches: Branches,
    /// The number of seeds after which a sweep fails if some event that this scenario can reach never occurred.
    pub covers_within: u64,
    /// The amount of data at which a run is undecided, if it is not the default.
    pub data_bytes_max: Option<u64>,
    /// The key `outage_threshold`. [`Plan::outage_threshold`] also knows the default.
    pub given_outage_threshold: Option<Duration>,
}

impl Plan {
    /// The same plan with all choices of a run fixed, and neutral ones for the rest.
    pub fn decided(&self, decisions: Decisions) -> Plan {
        Plan { decisions, otherwise: DefaultDraw::Neutral, branches: self.branches.as_written(), ..self.clone() }
    }

    /// The core of all nodes, if they have the same one, other than ours.
    pub fn common_core(&self) -> Option<&str> {
        let nodes = (self.voters + self.observers) as usize;
        let first = self.cores.values().next()?;
        let is_common = self.cores.len() == nodes && self.cores.values().all(|core| core == first);
        is_common.then_some(first.as_str())
    }

    /// The core of each node that has another than kraftbed's, and the core of the upgrade.
    pub fn all_cores(&self) -> impl Iterator<Item = &str> {
        let of_roles = self.roles.iter().map(|role| &role.core);
        self.cores.values().chain(of_roles).chain(self.upgrade.as_ref().map(|upgrade| &upgrade.to)).map(String::as_str)
    }

    /// The actions of all steps. Each alternative of a `one_of` counts.
    pub fn actions(&self) -> impl Iterator<Item = &Action> + Clone {
        self.steps.iter().flat_map(|step| &step.actions).flat_map(Action::alternatives)
    }

    /// The conditions of all steps, and `until`.
    pub fn conditions(&self) -> impl Iterator<Item = &Condition> + Clone {
        self.steps.iter().filter_map(|step| step.trigger.when.as_ref()).chain(&self.until)
    }

    /// Whether the quorum is dynamic, or the operator or a step may ask for a change.
    pub fn may_change_voters(&self) -> bool {
        self.quorum.is_dynamic || self.operator.is_some() || self.actions().any(Action::is_about_voters)
    }

    /// Whether a node may have another address than its first one, or share a name with others.
    pub fn varies_addresses(&self) -> bool {
        self.quorum.bootstrap_name
            || self.faults.keys().any(|kind| kind.is_about_addresses())
            || self.actions().any(Action::is_about_addresses)
    }

    /// Whether all faults are steps that cut links or stop processes, on nodes with equal settings.
    pub fn has_only_cuts_and_stops(&self) -> bool {
        self.faults.is_empty()
            && self.dense.held.is_none()
            && !self.dense.mixed_settings
            && self.actions().all(Action::cuts_or_stops)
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

/// The expected result of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Expect {
    /// Changes of leadership after the first election: least and most.
    pub leader_changes: Option<(u64, u64)>,
    /// The longest time without a successful write.
    pub longest_outage: Option<Duration>,
    /// The property that must be violated (planted scenarios).
    pub violates: Option<String>,
    pub within_seeds: Option<u64>,
}

impl Expect {
    /// Within how many seeds a planted bug must be caught.
    pub(crate) fn seeds_to_catch(&self) -> u64 {
        self.within_seeds.unwrap_or(WITHIN_SEEDS)
    }
}

/// The default of `covers_within`.
pub(crate) const COVERS_WITHIN: u64 = 1_000;

/// The number of seeds within which a planted bug must be caught, unless the scenario gives another.
const WITHIN_SEEDS: u64 = 1000;

/// Most nodes of a cluster, observers included.
pub const NODES_MAX: u32 = 16;
