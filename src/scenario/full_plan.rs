//! [`FullPlan`]: a [`Plan`], and the keys of a scenario that came after its release.
//!
//! `Plan` is released and gets no further field. A new key is a field of `LaterKeys`, and this file reads, writes and
//! describes it. Code that needs no later key takes a `&Plan`, which a `&FullPlan` becomes by itself.
//!
//! **Invariants**
//! - if a later key differs from its default, the inner plan is marked as incomplete. A run of that plan alone is
//!   undecided, so a function that takes only the `Plan` cannot judge another scenario than the one that was meant.

use std::fmt;
use std::ops::{Deref, DerefMut};

use crate::plain;
use crate::scenario::dense_keys::DenseKeys;
use crate::scenario::describe::write_line;
use crate::scenario::error::ScenarioError;
use crate::scenario::json::{Shape, Value};
use crate::scenario::keys;
use crate::scenario::log_start::Comparisons;
use crate::scenario::plan::{Decisions, Plan};
use crate::scenario::power_loss::PowerLoss;
use crate::scenario::quorum_keys::{OperatorKeys, QuorumKeys};
use crate::scenario::reader::{Object, Reader};
use crate::scenario::snapshot_keys::SnapshotKeys;
use crate::scenario::text::show_duration;
use crate::scenario::upgrade::Upgrade;
use crate::scenario::voter_step::VoterStep;

/// The plan of one run, with every key of its scenario.
///
/// ```
/// use kraftbed::foreign::run_full;
/// use kraftbed::outcome::Verdict;
/// use kraftbed::scenario::Scenario;
///
/// let text = r#"{"about": "Order.", "version": 1, "voters": 1, "duration": "1s", "power_loss": "ordered"}"#;
/// let plan = Scenario::parse("order.json", text, &[]).unwrap().draw_full(1, "order");
/// assert_eq!(plan.voters, 1);
/// assert_eq!(run_full(&plan, Default::default()).outcome.verdict, Verdict::Passed);
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FullPlan {
    plan: Plan,
    later: LaterKeys,
}

/// The keys that [`Plan`] has no field for. The default of each is the behaviour without it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LaterKeys {
    pub power_loss: PowerLoss,
    /// [`Scenario::draw_full`](super::Scenario::draw_full) sets it, together with the cores.
    pub upgrade: Option<Upgrade>,
    pub snapshots: SnapshotKeys,
    pub quorum: QuorumKeys,
    pub operator: Option<OperatorKeys>,
    pub dense: DenseKeys,
}

impl FullPlan {
    pub(crate) fn new(mut plan: Plan, later: LaterKeys) -> FullPlan {
        if later != LaterKeys::default() {
            plan.covers_within = INCOMPLETE;
        }
        FullPlan { plan, later }
    }

    /// Another plan with the same later keys.
    pub fn with(&self, plan: Plan) -> FullPlan {
        FullPlan::new(plan, self.later.clone())
    }

    /// The same plan with other later keys.
    pub(crate) fn with_later(&self, later: LaterKeys) -> FullPlan {
        FullPlan::new(self.unmarked(), later)
    }

    /// The same plan with all choices of a run fixed, and neutral ones for the rest.
    pub fn decided(&self, decisions: Decisions) -> FullPlan {
        self.with(self.plan.decided(decisions))
    }

    /// The resolved scenario.
    pub fn to_scenario_text(&self) -> String {
        self.later.after(self.unmarked().members()).to_pretty()
    }

    /// The scenario without its defaults.
    pub fn to_short_text(&self) -> String {
        self.later.after(self.unmarked().short_members()).to_pretty()
    }

    /// The core of each node that has another than kraftbed's, and the core of the upgrade.
    pub(crate) fn all_cores(&self) -> impl Iterator<Item = &str> {
        self.cores.values().chain(self.later.upgrade.as_ref().map(|upgrade| &upgrade.to)).map(String::as_str)
    }

    /// [`Plan::core_words`], with the upgrade: `kafka:3.9.0, then kafka:4.3.1`.
    pub(crate) fn all_core_words(&self) -> String {
        self.core_words()
            + &self.later.upgrade.as_ref().map_or(String::new(), |upgrade| format!(", then {}", upgrade.to))
    }

    pub(crate) fn later(&self) -> &LaterKeys {
        &self.later
    }

    /// The inner plan, for a released function that returns one.
    pub(crate) fn into_plan(self) -> Plan {
        self.plan
    }

    /// The inner plan without the mark that these later keys gave it.
    fn unmarked(&self) -> Plan {
        match self.later == LaterKeys::default() {
            true => self.plan.clone(),
            false => Plan { covers_within: COVERS_WITHIN, ..self.plan.clone() },
        }
    }
}

impl LaterKeys {
    pub(super) fn read(reader: &Reader<'_>, scenario: &Object<'_>) -> Result<LaterKeys, ScenarioError> {
        let power_loss = scenario.get("power_loss").map(|node| PowerLoss::read(reader, &node)).transpose()?;
        let settings = scenario.get("settings").map(|node| reader.open_object(&node)).transpose()?;
        let snapshots = settings.map(|settings| SnapshotKeys::read(reader, &settings)).transpose()?.unwrap_or_default();
        let (quorum, operator) = (QuorumKeys::read(reader, scenario)?, OperatorKeys::read(reader, scenario)?);
        let faults = scenario.get("faults").map(|node| reader.open_object(&node)).transpose()?;
        let dense = faults.map(|faults| DenseKeys::read(reader, &faults)).transpose()?.unwrap_or_default();
        Ok(LaterKeys { power_loss: power_loss.unwrap_or_default(), upgrade: None, snapshots, quorum, operator, dense })
    }

    /// Whether the quorum is dynamic, or the operator or a step may ask for a change.
    pub(crate) fn may_change_voters(&self, plan: &Plan) -> bool {
        self.quorum.is_dynamic || self.operator.is_some() || VoterStep::is_in(plan)
    }

    /// Keys about snapshots, voters and dense faults that are nearer to their defaults, the nearest first.
    pub(crate) fn simpler(&self) -> Vec<LaterKeys> {
        let with = |quorum, operator| LaterKeys { quorum, operator, ..self.clone() };
        let of_voters = [
            with(QuorumKeys::default(), None),
            with(self.quorum, None),
            with(QuorumKeys { auto_join: false, ..self.quorum }, self.operator),
            with(QuorumKeys { founders_ask: false, ..self.quorum }, self.operator),
        ];
        let of_snapshots =
            self.snapshots.simpler().into_iter().map(|snapshots| LaterKeys { snapshots, ..self.clone() });
        let of_faults = self.dense.simpler().map(|dense| LaterKeys { dense, ..self.clone() });
        of_snapshots.chain(of_voters).chain(of_faults).filter(|other| other != self).collect()
    }

    /// Makes the quorum static, without an operator.
    pub(crate) fn keep_voters_fixed(&mut self) {
        (self.quorum, self.operator) = Default::default();
    }

    /// Whether this plan came from a scenario with later keys, and these are not its keys.
    pub(crate) fn are_missing_from(&self, plan: &Plan) -> bool {
        plan.covers_within == INCOMPLETE && *self == LaterKeys::default()
    }

    /// The keys without which an incomplete plan is no valid scenario: steps and conditions about voters need a dynamic quorum.
    pub(super) fn needed_by(plan: &Plan) -> LaterKeys {
        let mut later = LaterKeys::default();
        let mut conditions = plan.steps.iter().filter_map(|step| step.trigger.when.as_ref()).chain(&plan.until);
        later.quorum.is_dynamic = later.are_missing_from(plan)
            && plan.settings.old_voters == 0
            && (VoterStep::is_in(plan) || conditions.any(|condition| Comparisons::of(condition).voters.is_some()));
        later
    }

    /// The keys that differ from their defaults. The others are not written, so that earlier versions read the file.
    fn members(&self) -> Vec<(&'static str, Value)> {
        let mut members = Vec::new();
        if self.power_loss != PowerLoss::default() {
            members.push(("power_loss", Value::text(self.power_loss.name())));
        }
        members.extend(self.upgrade.as_ref().map(|upgrade| ("upgrade", upgrade.to_value())));
        members
    }

    /// A scenario with these keys after those of its plan, but before the long list of decisions.
    pub(super) fn after(&self, mut members: Vec<(&'static str, Value)>) -> Value {
        if let Some((key, value)) = self.quorum.member() {
            let (place, value) = take(&mut members, key, value);
            members.insert(place, (key, value));
        }
        let added: Vec<_> = self.snapshots.members().into_iter().chain(self.quorum.settings()).collect();
        for (key, added) in [("settings", added), ("faults", self.dense.members())] {
            if !added.is_empty() {
                let (place, object) = take(&mut members, key, Value::object([]));
                members.insert(place, (key, object.with_members(added)));
            }
        }
        if let Some(operator) = self.operator {
            let (place, mut workload) = take(&mut members, "workload", Value::list([]));
            if let Shape::List(groups) = &mut workload.shape {
                groups.push(operator.to_value());
            }
            members.insert(place, ("workload", workload));
        }
        let place = members.iter().position(|(name, _)| *name == "decisions").unwrap_or(members.len());
        members.splice(place..place, self.members());
        Value::object(members)
    }
}

impl From<Plan> for FullPlan {
    /// The plan with the default of every later key.
    fn from(plan: Plan) -> FullPlan {
        FullPlan { plan, later: LaterKeys::default() }
    }
}

impl Deref for FullPlan {
    type Target = Plan;

    fn deref(&self) -> &Plan {
        &self.plan
    }
}

impl DerefMut for FullPlan {
    fn deref_mut(&mut self) -> &mut Plan {
        &mut self.plan
    }
}

impl fmt::Display for FullPlan {
    /// The header of the plan, and a line for each later key that differs from its default.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.plan.fmt(f)?;
        if let Some(Upgrade { to, after }) = &self.later.upgrade {
            let (to, after) = (plain::line(to), show_duration(*after));
            writeln!(f, "{:<10}to {to}, with each node's first restart from {after} on", "upgrade")?;
        }
        for (label, members) in [("dense", self.later.dense.members()), ("snapshots", self.later.snapshots.members())] {
            let words = |(name, value): (&str, Value)| format!("{name} {}", value.to_line().trim_matches('"'));
            let keys: Vec<String> = members.into_iter().map(words).collect();
            if !keys.is_empty() {
                write_line(f, label, &keys.join(", "))?;
            }
        }
        let QuorumKeys { is_dynamic, auto_join, founders_ask } = self.later.quorum;
        if self.later.may_change_voters(self) {
            let operator =
                self.later.operator.map(|it| format!("an operator who acts every {}", show_duration(it.pause)));
            let words = [
                Some(if is_dynamic { "dynamic" } else { "static at first" }),
                founders_ask.then_some("formatted without --new-voter"),
                auto_join.then_some("auto join"),
                operator.as_deref(),
            ];
            write_line(f, "quorum", &words.into_iter().flatten().collect::<Vec<_>>().join(", "))?;
        }
        if self.later.power_loss == PowerLoss::Ordered {
            writeln!(f, "{:<10}a power loss keeps metadata in order", "disks")?;
        }
        Ok(())
    }
}

/// Removes the value of a key, or takes an empty one. Returns the place for it, behind the keys that come before it.
fn take(members: &mut Vec<(&'static str, Value)>, key: &str, empty: Value) -> (usize, Value) {
    let before = &keys::SCENARIO[..keys::SCENARIO.iter().position(|known| *known == key).unwrap_or(0)];
    let place = members.iter().take_while(|(name, _)| before.contains(name)).count();
    let is_there = members.get(place).is_some_and(|(name, _)| *name == key);
    (place, if is_there { members.remove(place).1 } else { empty })
}

/// Why a plan that lacks its later keys is not run.
pub(crate) const LATER_KEYS_MISSING: &str =
    "the scenario has keys that a `Plan` cannot hold: use `Scenario::draw_full` and `kraftbed::foreign::run_full`";

/// The default of `covers_within`.
pub(crate) const COVERS_WITHIN: u64 = 1_000;

/// The mark of an incomplete plan, in `covers_within`. No run reads that field, and every copy of a plan keeps it.
const INCOMPLETE: u64 = u64::from_be_bytes(*b"\0laterky");
