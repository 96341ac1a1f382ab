//! The parts of a scenario that real processes cannot play, and the settings that they do not use.

use std::collections::BTreeSet;

use crate::real_quorum::play::properties::{TIMEOUT_MIN, USED_SETTINGS};
use crate::scenario::drawn::Plan;
use crate::scenario::script::Action;
use crate::scenario::settings::{LINK_BANDWIDTH, SETTINGS};
use crate::scenario::{Fault, Scenario};

/// The first reason why real processes cannot play a scenario, with its place in the file.
pub(crate) fn of(scenario: &Scenario) -> Option<String> {
    let of_plan = |(plan, places): &(Plan, Vec<String>)| {
        let of_step = plan.steps.iter().zip(places).find_map(|(step, place)| {
            let what = step.actions.iter().find_map(impossible)?;
            Some(format!("{place}: this step needs the simulator for {what}; real nodes have {POSSIBLE}"))
        });
        let of_key = || {
            let (key, what) = impossible_key(plan)?;
            Some(format!("{}: only the simulator has {what}", scenario.place_of_key(key)))
        };
        of_step.or_else(of_key)
    };
    scenario.extremes().iter().find_map(of_plan).or_else(|| of_random_faults(scenario))
}

/// A sentence that names the settings of a scenario which have no effect on real nodes.
pub(crate) fn unused_settings(scenario: &Scenario) -> Option<String> {
    let mut names = BTreeSet::new();
    for (plan, _) in scenario.extremes() {
        for settings in (0..plan.node_count()).map(|node| plan.settings_of(node)) {
            let given = SETTINGS.iter().filter(|setting| (setting.read)(&settings) != settings.default_of(setting));
            let is_used = |name: &&str| USED_SETTINGS.contains(name) || *name == LINK_BANDWIDTH;
            names.extend(given.map(|setting| setting.name).filter(|name| !is_used(name)));
        }
    }
    let (place, names) = (scenario.place_of_key("settings"), Vec::from_iter(names).join(", "));
    (!names.is_empty()).then(|| format!("{place}: real nodes have their own values in the place of {names}"))
}

/// The part of an action that real processes cannot have.
fn impossible(action: &Action) -> Option<String> {
    let word = match action {
        Action::OneOf(actions) => return actions.iter().find_map(impossible),
        Action::Timed { action, during: None, .. } => return impossible(action),
        Action::Timed { .. } => "the moment in `during`",
        Action::Crash(_) => "a power loss",
        Action::Rot(_) => "`rot`",
        Action::Resign(_) => "`resign`",
        Action::Reformat { .. } => "`reformat`",
        Action::Move { .. } => "`move`",
        Action::Advertise { .. } => "`advertise`",
        Action::ImpairLinks { impairment, .. }
            if [Fault::Jitter, Fault::Stall, Fault::Reset].contains(&impairment.kind) =>
        {
            return None;
        }
        Action::Impair { impairment, .. } | Action::ImpairLinks { impairment, .. } => {
            return Some(format!("`{}`", impairment.kind.name()));
        }
        Action::AddVoter { refused, .. } | Action::RemoveVoter { refused, .. } | Action::UpgradeQuorum { refused } => {
            refused.map(|_| "a change of voters with `refused`")?
        }
        Action::Kill(_) | Action::Shutdown { .. } | Action::Pause { .. } | Action::Restart(_) | Action::Wipe(_) => {
            return None;
        }
        Action::Isolate(_) | Action::Partition(_) | Action::ConnectOnly(_) | Action::Cut(_) | Action::CutOneWay(_) => {
            return None;
        }
        Action::Heal | Action::HealNodes(_) | Action::HealLinks(_) => return None,
    };
    Some(word.to_owned())
}

/// A key at the top of the file, and its part that real processes cannot have.
fn impossible_key(plan: &Plan) -> Option<(&'static str, &'static str)> {
    let shortest = plan.shortest_settings();
    let has_short_timeout = shortest.fetch_timeout.min(shortest.request_timeout) < TIMEOUT_MIN;
    let rows = [
        (!plan.cores.is_empty(), "core", "other cores than kraftbed's node"),
        (!plan.roles.is_empty(), "roles", "`roles`"),
        (!plan.plants.is_empty(), "plant", "injected bugs"),
        (plan.datagram, "datagram", "links that lose single frames"),
        (
            !plan.decisions.is_empty(),
            "decisions",
            "the choices in `decisions`; name the scenario that this run came from",
        ),
        (!plan.branches.is_empty(), "branches", "branches"),
        (plan.operator.is_some(), "workload", "an operator with random goals; change the voters in steps"),
        (plan.settings.old_voters > 0, "settings", "`old_voters`"),
        (plan.quorum.bootstrap_name, "settings", "`bootstrap_name`"),
        (plan.quorum.own_bootstrap, "settings", "`own_bootstrap`"),
        (plan.quorum.founders_ask, "settings", "`new_voters` with the value false"),
        (has_short_timeout, "settings", "a fetch or request timeout below 50ms"),
        (plan.dense.held.is_some(), "faults", "`held`"),
        (plan.dense.outage, "faults", "`outage`"),
        (plan.dense.mixed_settings, "faults", "`mixed_settings`"),
        (plan.dense.wrong_disks, "faults", "`wrong_disks`"),
        (plan.dense.tight_bounds, "faults", "`tight_bounds`"),
        (plan.dense.equal_timeouts, "faults", "`staggered` with the value false"),
    ];
    rows.into_iter().find(|(is_used, ..)| *is_used).map(|(_, key, what)| (key, what))
}

fn of_random_faults(scenario: &Scenario) -> Option<String> {
    let faults = Vec::from_iter(scenario.draw_with_all_faults("").faults.into_keys());
    let can_be_left_out = |fault: &Fault| *fault != Fault::TaskStall && !scenario.needs(*fault);
    let advice = match faults.iter().all(can_be_left_out) {
        true => format!("--without {} leaves them out", Vec::from_iter(faults.iter().map(|it| it.name())).join(",")),
        false => "this scenario needs them, so write its faults as steps".to_owned(),
    };
    let place = scenario.place_of_key("faults");
    (!faults.is_empty()).then(|| format!("{place}: only the simulator has random faults; {advice}"))
}

const POSSIBLE: &str = "kill, shutdown, pause, restart, wipe, cuts, jitter, stall, reset, heal and changes of voters";
