//! The released `FullPlan`, and the released ways to draw a plan.

use std::fmt;
use std::ops::{Deref, DerefMut};

use crate::compat::plan::plan::{OtherKeys, Plan};
use crate::scenario::Scenario;
use crate::scenario::drawn::{self as live, COVERS_WITHIN, Decisions};

/// The plan of one run, with every key of its scenario. A program needs it only to read or change a plan before its run;
/// otherwise [`Run`](crate::campaign::Run) is simpler.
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
    keys: OtherKeys,
}

impl FullPlan {
    /// Another plan with the same keys beyond those of a [`Plan`].
    pub fn with(&self, plan: Plan) -> FullPlan {
        FullPlan { plan: plan.lacking(&self.keys), keys: self.keys.clone() }
    }

    /// The same plan with all choices of a run fixed, and neutral ones for the rest.
    pub fn decided(&self, decisions: Decisions) -> FullPlan {
        self.with(self.plan.decided(decisions))
    }

    /// The resolved scenario.
    pub fn to_scenario_text(&self) -> String {
        self.live().to_scenario_text()
    }

    /// The scenario without its defaults.
    pub fn to_short_text(&self) -> String {
        self.live().to_short_text()
    }

    /// The live plan. The mark of the inner plan has taken the place of its `covers_within`.
    pub(crate) fn live(&self) -> live::Plan {
        let covers_within = if self.keys == OtherKeys::default() { self.covers_within } else { COVERS_WITHIN };
        Plan { covers_within, ..self.plan.clone() }.join(self.keys.clone())
    }
}

impl From<live::Plan> for FullPlan {
    fn from(plan: live::Plan) -> FullPlan {
        let (plan, keys) = Plan::split(plan);
        FullPlan { plan: plan.lacking(&keys), keys }
    }
}

impl From<Plan> for FullPlan {
    /// The plan with the default of every other key.
    fn from(plan: Plan) -> FullPlan {
        FullPlan { plan, keys: OtherKeys::default() }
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
    /// The header of the plan, and a line for each other key that differs from its default.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.live().fmt(f)
    }
}

impl Scenario {
    /// Like [`Scenario::draw_full`], but a `Plan` has no place for keys such as `power_loss`. Here they have their
    /// defaults. If the scenario rules a default out, a run of the plan is undecided. The sizes and times of snapshots
    /// rule nothing out, as long as `cleanup` may be `keep`.
    pub fn draw(&self, seed: u64, name: &str) -> Plan {
        let (plan, drawn) = Plan::split(self.draw_full(seed, name).live());
        let (_, least) = Plan::split(self.overridden(self.least.clone()));
        let snapshots = Some(self.least.snapshots).filter(|keys| keys.cleans).unwrap_or_default();
        plan.lacking(&OtherKeys { upgrade: drawn.upgrade, snapshots, ..least })
    }

    /// Settles every range with this seed, even if the text pins another one: see [`Scenario::seed`]. `name` is the
    /// scenario's name: its file name without `.json`.
    pub fn draw_full(&self, seed: u64, name: &str) -> FullPlan {
        self.plan(seed, name).into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::campaign::Library;
    use crate::compat::plan::script::Action;
    use crate::scenario::script::Target;

    #[test]
    fn every_scenario_comes_back_whole_from_the_released_shapes() {
        for named in Library::built_in().all().expect("the scenarios of the program") {
            for seed in 1..=3 {
                let plan = live::Plan { covers_within: COVERS_WITHIN, ..named.scenario.plan(seed, &named.name) };
                assert_eq!(FullPlan::from(plan.clone()).live(), plan, "{}", named.path);
            }
        }
    }

    #[test]
    fn programs_see_the_values_of_commit_0941569() {
        let text = r#"{"about": "Packed.", "version": 1, "voters": 1, "observers": 1, "quorum": "dynamic", "steps": [{
            "when": {"voters": 1}, "do": [{"add_voter": 0, "refused": "DUPLICATE_VOTER"}, {"kill": 1, "during": "rename"}]
        }]}"#;
        let plan = Scenario::parse("packed.json", text, &[]).expect("a scenario").draw_full(1, "packed");
        let (name, none) = (|text: &str| Target::Name(text.to_owned()), || Target::List(Vec::new()));
        let (step, kill) = (&plan.steps[0], Action::Kill(Target::Id(1)));
        assert_eq!(plan.covers_within.to_be_bytes(), *b"\0laterky");
        let condition = step.trigger.when.clone().and_then(|when| when.high_watermark_ahead_of);
        assert_eq!(condition, Some(Target::List(vec![name("log start  1"), none(), none()])));
        assert_eq!(step.actions[0], Action::Restart(Target::List(vec![name("voters: add_voter 126"), Target::Id(0)])));
        let waits = Action::OneOf(vec![kill, Action::Restart(name("before rename 1 "))]);
        assert!(matches!(&step.actions[1], Action::Timed { action, .. } if **action == waits));
    }
}
