//! The rules that bind the keys, steps and conditions about voters to each other.
//!
//! A rule that demands a dynamic quorum or an upgrade is strictest at the least of every range. A rule that forbids something
//! is strictest at the most. So a scenario that passes at both ends passes with every seed.

use crate::scenario::draw::Draws;
use crate::scenario::drawn::Plan;
use crate::scenario::error::ScenarioError;
use crate::scenario::quorum_keys::{AUTO_JOIN, BOOTSTRAP_NAME, JOINS, NEW_VOTERS, OWN_BOOTSTRAP, QuorumKeys};
use crate::scenario::reader::{Node, Object, Reader};
use crate::scenario::repeats;
use crate::scenario::script::{Action, Condition, Format};

/// Checks the rules, and resets the settings that have no effect in this plan, so that its resolved scenario passes, too.
pub(super) fn check(reader: &Reader<'_>, scenario: &Object<'_>, plan: &mut Plan) -> Result<(), ScenarioError> {
    let (is_dynamic, may_change) = (plan.quorum.is_dynamic, plan.may_change_voters());
    let setting = |name| reader.require(&reader.open_object(&reader.require(scenario, "settings")?)?, name);
    if reader.draws == Draws::Most {
        if plan.quorum.auto_join && !may_change {
            return Err(reader.refuse(&setting(AUTO_JOIN)?, "auto join in a static quorum", DYNAMIC_OR_UPGRADED));
        }
        if plan.quorum.joins == Some(true) && !may_change {
            return Err(reader.refuse(&setting(JOINS)?, "joins in a static quorum", DYNAMIC_OR_UPGRADED));
        }
        let servers = [(BOOTSTRAP_NAME, plan.quorum.bootstrap_name), (OWN_BOOTSTRAP, plan.quorum.own_bootstrap)];
        if let Some((name, _)) = servers.into_iter().find(|(_, is_set)| *is_set && !may_change) {
            return Err(reader.refuse(&setting(name)?, "a bootstrap server in a static quorum", DYNAMIC_OR_UPGRADED));
        }
        if !is_dynamic && QuorumKeys::read(&reader.at(Draws::Least), scenario)?.founders_ask {
            return Err(reader.refuse(&setting(NEW_VOTERS)?, "a way to format a dynamic quorum", DYNAMIC));
        }
        if plan.settings.old_voters > 0 && may_change {
            let expected = "no old voters in a quorum whose voters may change: they lack kraft.version 1";
            return Err(reader.wrong(&setting("old_voters")?, expected));
        }
    }
    plan.quorum.auto_join &= may_change;
    plan.quorum.bootstrap_name &= may_change;
    plan.quorum.own_bootstrap &= may_change;
    plan.quorum.joins = plan.quorum.joins.filter(|_| may_change);
    plan.quorum.founders_ask &= is_dynamic;

    let mut can_change = is_dynamic || plan.operator.is_some();
    let counts = |condition: Option<&Condition>, node: &Node<'_>, can_change: bool| match condition
        .is_some_and(|condition| condition.voters.is_some())
        && !can_change
    {
        true => Err(reader.refuse(node, "a number of voters in a static quorum", DYNAMIC_OR_UPGRADED)),
        false => Ok(()),
    };
    let nodes = scenario.get("steps").map_or(Ok(Vec::new()), |node| repeats::unroll(reader, &node))?;
    for (step, node) in plan.steps.iter().zip(&nodes) {
        counts(step.trigger.when.as_ref(), node, can_change)?;
        for action in step.actions.iter().flat_map(Action::alternatives).filter(|action| action.is_about_voters()) {
            can_change |= matches!(action, Action::UpgradeQuorum { .. });
            let is_possible = if action.is_request() { can_change } else { is_dynamic };
            if let Some((found, expected)) =
                objection(action, plan).or(static_objection(action).filter(|_| !is_possible))
            {
                return Err(reader.refuse(node, found, expected));
            }
        }
    }
    scenario.get("until").map_or(Ok(()), |node| counts(plan.until.as_ref(), &node, can_change))
}

/// The words of an error, if no quorum survives this action for certain and the plan does not allow that.
fn objection(action: &Action, plan: &Plan) -> Option<(&'static str, &'static str)> {
    let Action::Reformat { format, controllers, .. } = action else { return None };
    let is_mistake = matches!(format, Format::NewVoter | Format::Standalone) || controllers.is_some();
    (is_mistake && !plan.beyond_budget)
        .then_some(("a format that can found a second quorum", r#"it together with "beyond_budget": true"#))
}

/// The words of an error, if this action makes no sense in a static quorum.
fn static_objection(action: &Action) -> Option<(&'static str, &'static str)> {
    match action {
        Action::Reformat { .. } => Some(("a format for a dynamic quorum", r#"it with "quorum": "dynamic", or "wipe""#)),
        _ => action.refused().is_none().then_some(("a change of voters in a static quorum", DYNAMIC_OR_UPGRADED)),
    }
}

const DYNAMIC: &str = r#"it together with "quorum": "dynamic""#;
const DYNAMIC_OR_UPGRADED: &str = r#"it with "quorum": "dynamic", with an operator, or after a step "upgrade""#;
