//! The released `Plan`, which lacks the keys about snapshots, voters, dense faults, power losses and upgrades.
//!
//! **Invariant.** A plan that has lost such a key is marked as incomplete, and a run of it is undecided. So a function that
//! takes this type cannot judge another scenario than the one that was meant.

use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use crate::compat::plan::script::{Condition, Step, all};
use crate::plant::Plants;
use crate::scenario::dense_keys::DenseKeys;
use crate::scenario::drawn::{self as live, Decisions, DefaultDraw, Expect, Settings, Work};
use crate::scenario::node_settings::NodeSettings;
use crate::scenario::power_loss::PowerLoss;
use crate::scenario::quorum_keys::{OperatorKeys, QuorumKeys};
use crate::scenario::roles::Role;
use crate::scenario::script::{Action, Step as LiveStep};
use crate::scenario::snapshot_keys::SnapshotKeys;
use crate::scenario::upgrade::Upgrade;
use crate::scenario::{Fault, FaultKind};

/// The plan of one run, without some keys of its scenario. [`Run`](crate::campaign::Run) runs every scenario.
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

/// The keys of a live plan for which a [`Plan`] has no field.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct OtherKeys {
    pub roles: Vec<Role>,
    pub node_settings: NodeSettings,
    pub quorum: QuorumKeys,
    pub upgrade: Option<Upgrade>,
    pub snapshots: SnapshotKeys,
    pub operator: Option<OperatorKeys>,
    pub dense: DenseKeys,
    pub power_loss: PowerLoss,
    pub strict: bool,
    pub data_bytes_max: Option<u64>,
    pub outages: crate::scenario::outages::OutageKeys,
    pub unreleased_faults: BTreeMap<Fault, u8>,
    /// By the number of the step.
    pub leader_of: BTreeMap<usize, String>,
}

impl Plan {
    /// The same plan with all choices of a run fixed, and neutral ones for the rest.
    pub fn decided(&self, decisions: Decisions) -> Plan {
        self.live().decided(decisions).into()
    }

    /// The core of all nodes, if they have the same one, other than ours.
    pub fn common_core(&self) -> Option<&str> {
        self.live().common_core().and(self.cores.values().next()).map(String::as_str)
    }

    /// The core of all nodes, or that of each which has another than ours: `n0 etcd, n2 etcd`.
    pub fn core_words(&self) -> String {
        self.live().core_words()
    }

    /// The number of fixed choices.
    pub fn decisions_count(&self) -> usize {
        self.live().decisions_count()
    }

    /// The kinds of fault that are on, with their strengths, on one line: `cut weak, power strong`; `none`.
    pub fn planned_faults(&self) -> String {
        self.live().planned_faults()
    }

    /// The resolved scenario.
    pub fn to_scenario_text(&self) -> String {
        self.readable().to_scenario_text()
    }

    /// The scenario without what a reader need not know: defaults are left out.
    pub fn to_short_text(&self) -> String {
        self.readable().to_short_text()
    }

    /// The live plan, in which the other keys have their defaults. An incomplete plan keeps its mark.
    pub(crate) fn live(&self) -> live::Plan {
        self.clone().join(OtherKeys::default())
    }

    /// Without a dynamic quorum, an incomplete plan with steps or conditions about voters would be no valid scenario.
    fn readable(&self) -> live::Plan {
        let mut plan = self.live();
        let is_about_voters =
            plan.actions().any(Action::is_about_voters) || plan.conditions().any(|it| it.voters.is_some());
        plan.quorum.is_dynamic = is_incomplete(&plan) && plan.settings.old_voters == 0 && is_about_voters;
        // The same holds for `rot` at the only voter, which needs a backup.
        let rots = plan.faults.contains_key(&Fault::Rot) || plan.actions().any(|action| action.injects(Fault::Rot));
        plan.dense.backup = is_incomplete(&plan) && plan.voters == 1 && rots;
        plan
    }

    pub(super) fn split(plan: live::Plan) -> (Plan, OtherKeys) {
        let live::Plan {
            roles, node_settings, quorum, upgrade, snapshots, operator, dense, power_loss, strict, ..
        } = plan;
        let mut unreleased_faults = plan.faults.clone();
        unreleased_faults.retain(|kind, _| kind.released().is_none());
        let leader_of = (0..).zip(&plan.steps).filter_map(|(at, step)| Some((at, step.leader_of.clone()?))).collect();
        let released = Plan {
            name: plan.name,
            about: plan.about,
            hash: plan.hash,
            seed: plan.seed,
            voters: plan.voters,
            observers: plan.observers,
            cores: plan.cores,
            settings: plan.settings,
            workload: plan.workload,
            faults: released_faults(plan.faults),
            duration: plan.duration,
            waive: plan.waive,
            expect: plan.expect,
            beyond_budget: plan.beyond_budget,
            datagram: plan.datagram,
            shuffle_ties: plan.shuffle_ties,
            decisions: plan.decisions,
            otherwise: plan.otherwise,
            covers_within: plan.covers_within,
            steps: all(plan.steps),
            until: plan.until.map(Into::into),
            quirks: plan.plants,
        };
        (
            released,
            OtherKeys {
                roles,
                node_settings,
                quorum,
                upgrade,
                snapshots,
                operator,
                dense,
                power_loss,
                strict,
                data_bytes_max: plan.data_bytes_max,
                outages: plan.outages,
                unreleased_faults,
                leader_of,
            },
        )
    }

    pub(super) fn join(self, keys: OtherKeys) -> live::Plan {
        let OtherKeys { quorum, upgrade, snapshots, operator, dense, power_loss, strict, unreleased_faults, .. } = keys;
        let step = |(at, step): (usize, Step)| LiveStep { leader_of: keys.leader_of.get(&at).cloned(), ..step.into() };
        live::Plan {
            name: self.name,
            about: self.about,
            hash: self.hash,
            seed: self.seed,
            voters: self.voters,
            observers: self.observers,
            cores: self.cores,
            settings: self.settings,
            workload: self.workload,
            faults: self
                .faults
                .into_iter()
                .map(|(kind, strength)| (kind.into(), strength))
                .chain(unreleased_faults)
                .collect(),
            duration: self.duration,
            waive: self.waive,
            expect: self.expect,
            beyond_budget: self.beyond_budget,
            datagram: self.datagram,
            shuffle_ties: self.shuffle_ties,
            decisions: self.decisions,
            otherwise: self.otherwise,
            covers_within: self.covers_within,
            steps: self.steps.into_iter().enumerate().map(step).collect(),
            until: self.until.map(Into::into),
            plants: self.quirks,
            roles: keys.roles,
            data_bytes_max: keys.data_bytes_max,
            outages: keys.outages,
            node_settings: keys.node_settings,
            quorum,
            upgrade,
            snapshots,
            operator,
            dense,
            power_loss,
            strict,
        }
    }

    /// Marks the plan as incomplete, unless these keys have their defaults.
    pub(super) fn lacking(self, keys: &OtherKeys) -> Plan {
        let usual = OtherKeys { dense: keys.dense.simplest(), ..OtherKeys::default() };
        if *keys == usual { self } else { Plan { covers_within: INCOMPLETE, ..self } }
    }
}

impl From<live::Plan> for Plan {
    fn from(plan: live::Plan) -> Plan {
        let (plan, keys) = Plan::split(plan);
        plan.lacking(&keys)
    }
}

impl fmt::Display for Plan {
    /// One block, a line per subject.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.live().describe_run(f)
    }
}

/// The released kinds among these, with their strengths.
pub(crate) fn released_faults(faults: BTreeMap<Fault, u8>) -> BTreeMap<FaultKind, u8> {
    faults.into_iter().filter_map(|(kind, strength)| Some((kind.released()?, strength))).collect()
}

/// Whether this plan was converted from one that had lost keys of its scenario.
pub(super) fn is_incomplete(plan: &live::Plan) -> bool {
    plan.covers_within == INCOMPLETE
}

/// Why an incomplete plan is not run.
pub(super) const KEYS_MISSING: &str = "the scenario has keys that a `Plan` cannot hold: use `kraftbed::campaign::Run`, or `Scenario::draw_full` and \
     `kraftbed::foreign::run_full`";

/// The mark of an incomplete plan, in `covers_within`. No run reads that field, and every copy of a plan keeps it.
const INCOMPLETE: u64 = u64::from_be_bytes(*b"\0laterky");
