//! Proposals for simpler scenarios, the boldest first.
//!
//! Every proposal is simpler than the plan that it was made from, so the search comes to an end.

use std::time::Duration;

use crate::campaign::shrinker::regions::no_regions;
use crate::campaign::shrinker::switched_off::fewer_authored_operations;
use crate::campaign::shrinker::trials::Failed;
use crate::client::Kind;
use crate::client::work::Reads;
use crate::scenario::Fault;
use crate::scenario::drawn::{Decisions, DefaultDraw, Plan};
use crate::scenario::quorum_keys::QuorumKeys;
use crate::scenario::script::{Action, Moment, Step, Target, Trigger};
use crate::scenario::settings::{SETTINGS, Settings};
use crate::sim::cluster::faults::enacted::TimedAction;

/// One kind of simplification.
pub(crate) struct Pass {
    pub propose: fn(&Plan, &Failed) -> Vec<Plan>,
    /// Seeds with which each proposal is tried.
    pub tries: u64,
}

/// All kinds, in the order in which they are tried. Those that make runs cheaper come first.
pub(crate) const PASSES: &[Pass] = &[
    Pass { propose: no_decisions, tries: 1 },
    Pass { propose: shorter, tries: 1 },
    Pass { propose: fewer_clients, tries: 8 },
    Pass { propose: fewer_authored_operations, tries: 8 },
    Pass { propose: fewer_faults, tries: 8 },
    Pass { propose: fewer_steps, tries: 8 },
    Pass { propose: no_regions, tries: 8 },
    Pass { propose: changed_voters, tries: 8 },
    Pass { propose: earlier, tries: 8 },
    Pass { propose: fewer_nodes, tries: 20 },
    Pass { propose: no_chance, tries: 60 },
    Pass { propose: fewer_operations, tries: 8 },
    Pass { propose: usual_settings, tries: 8 },
    Pass { propose: rounder_times, tries: 8 },
];

/// The kinds for a scenario with roles. Its runs take seconds, and its settings and workload belong to the application.
pub(crate) const PASSES_WITH_ROLES: &[Pass] = &[
    Pass { propose: fewer_nodes, tries: 4 },
    Pass { propose: fewer_steps, tries: 3 },
    Pass { propose: shorter, tries: 2 },
    Pass { propose: fewer_authored_operations, tries: 1 },
];

/// The kinds for a missed demand of the scenario. A run without some random faults is one that the scenario allows, too.
pub(crate) const PASSES_FOR_DEMANDS: &[Pass] =
    &[Pass { propose: no_decisions, tries: 1 }, Pass { propose: fewer_faults, tries: 8 }];

/// The kinds for a missed demand that may need the random faults.
pub(crate) const PASSES_WITH_ALL_FAULTS: &[Pass] = &[Pass { propose: seed_for_decisions, tries: 1 }];

/// The size of a scenario: its nodes, clients, faults, actions and decisions together.
pub(crate) fn count_parts(plan: &Plan) -> u64 {
    parts(plan).iter().map(|(count, _)| count).sum()
}

/// The parts of a scenario in words: `3 nodes, 1 client, 2 actions`.
pub(crate) fn parts_in_words(plan: &Plan) -> String {
    let operations: u64 = plan.workload.iter().filter_map(|work| work.operations).sum();
    let words = parts(plan).into_iter().chain([(operations, "operation")]).filter(|(count, _)| *count > 0);
    let words = words.map(|(count, what)| format!("{count} {what}{}", if count == 1 { "" } else { "s" }));
    words.collect::<Vec<_>>().join(", ")
}

fn parts(plan: &Plan) -> [(u64, &'static str); 5] {
    [
        (plan.node_count().into(), "node"),
        (plan.workload.iter().map(|work| u64::from(work.clients)).sum(), "client"),
        (plan.faults.len() as u64, "random fault"),
        (plan.steps.iter().map(|step| step.actions.len() as u64).sum(), "action"),
        (plan.decisions_count() as u64, "decision"),
    ]
}

/// The plan with the faults of its run as steps. The steps of its own are among them.
pub(crate) fn as_steps(plan: &Plan, actions: &[TimedAction], failed: &Failed) -> Plan {
    let step = |(at, action): &TimedAction| Step {
        leader_of: None,
        trigger: Trigger { after: None, at: Some(Duration::from_nanos(at.0)), when: None },
        bind: Vec::new(),
        actions: vec![action.clone()],
    };
    let is_early = |(at, _): &&TimedAction| Duration::from_nanos(at.0) <= failed.at;
    let steps = actions.iter().filter(is_early).map(step).collect();
    let mut faults = plan.faults.clone();
    faults.retain(|kind, _| is_ambient(*kind));
    let mut stepped = Plan { steps, faults, ..plan.clone() };
    if !plan.roles.is_empty() {
        // The instances aim faults at themselves, which need their time and their random choices without any step.
        stepped.duration = stepped.steps.iter().filter_map(|step| step.trigger.at).fold(plan.duration, Duration::max);
        (stepped.otherwise, stepped.decisions) = (DefaultDraw::Seed, Decisions::new());
    }
    // A step for the leader names no node if there was no leader.
    keep_to_nodes(&mut stepped);
    stepped
}

/// Whether links and disks draw this fault for themselves, so that no step stands for it.
fn is_ambient(kind: Fault) -> bool {
    use Fault as F;
    matches!(
        kind,
        F::Stall
            | F::Jitter
            | F::Drop
            | F::Duplicate
            | F::Reorder
            | F::SlowSync
            | F::FailedSync
            | F::Torn
            | F::LostSectors
            | F::LostEntries
    )
}

pub(crate) fn changed(plan: &Plan, change: impl FnOnce(&mut Plan)) -> Option<Plan> {
    let mut other = plan.clone();
    change(&mut other);
    (other != *plan).then_some(other)
}

/// Keys about snapshots, voters and dense faults that are nearer to their defaults, the nearest first.
pub(crate) fn usual_features(plan: &Plan) -> Vec<Plan> {
    let of_snapshots = plan.snapshots.simpler().into_iter().map(|keys| changed(plan, |plan| plan.snapshots = keys));
    let of_voters = [
        changed(plan, |plan| (plan.quorum, plan.operator) = (QuorumKeys::default(), None)),
        changed(plan, |plan| plan.operator = None),
        changed(plan, |plan| plan.quorum.auto_join = false),
        changed(plan, |plan| plan.quorum.founders_ask = false),
        changed(plan, |plan| plan.quorum.bootstrap_name = false),
        changed(plan, |plan| plan.quorum.own_bootstrap = false),
        changed(plan, |plan| plan.quorum.silent_addresses = false),
    ];
    let of_faults = plan.dense.simpler().map(|keys| changed(plan, |plan| plan.dense = keys));
    of_snapshots.chain(of_voters).chain(of_faults).flatten().collect()
}

/// Without the decisions of a resolved scenario. Its seed makes the same choices again.
fn no_decisions(plan: &Plan, _: &Failed) -> Vec<Plan> {
    if plan.decisions.is_empty() {
        return Vec::new();
    }
    let undecided = |otherwise| Plan { otherwise, decisions: Decisions::new(), ..plan.clone() };
    vec![undecided(DefaultDraw::Neutral), undecided(DefaultDraw::Seed)]
}

fn seed_for_decisions(plan: &Plan, failed: &Failed) -> Vec<Plan> {
    no_decisions(plan, failed).into_iter().filter(|plan| plan.otherwise == DefaultDraw::Seed).collect()
}

/// Faults end when the run has failed, and nothing else is expected of it.
fn shorter(plan: &Plan, failed: &Failed) -> Vec<Plan> {
    let seconds = |time: Duration| Duration::from_secs(time.as_millis().div_ceil(1000) as u64);
    let changes = [
        changed(plan, |plan| plan.duration = plan.duration.min(seconds(failed.at))),
        changed(plan, |plan| plan.duration = plan.duration.min(seconds(plan.duration / 2))),
        changed(plan, |plan| plan.until = None),
        changed(plan, |plan| plan.expect.leader_changes = None),
        changed(plan, |plan| plan.expect.longest_outage = None),
        changed(plan, |plan| (plan.datagram, plan.shuffle_ties, plan.beyond_budget) = (false, false, false)),
    ];
    changes.into_iter().flatten().filter(|plan| !plan.duration.is_zero()).collect()
}

pub(crate) fn fewer_faults(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let none = changed(plan, |plan| plan.faults.clear());
    let without = |kind: &Fault| changed(plan, |plan| _ = plan.faults.remove(kind));
    none.into_iter().chain(plan.faults.keys().filter_map(without)).collect()
}

/// Without runs of steps: half of them, a quarter, and so on down to single ones.
pub(crate) fn fewer_steps(plan: &Plan, failed: &Failed) -> Vec<Plan> {
    let count = plan.steps.len();
    let is_late = |step: &Step| step.trigger.at.is_some_and(|at| at > failed.at);
    let mut proposals: Vec<Plan> = changed(plan, |plan| plan.steps.retain(|step| !is_late(step))).into_iter().collect();
    let mut size = count;
    let size_least = if count > STEPS_SINGLY_MAX { count / PARTS_OF_LONG_SCRIPT } else { 1 };
    while size >= size_least {
        for from in (0..count).step_by(size) {
            proposals.extend(changed(plan, |plan| _ = plan.steps.drain(from..(from + size).min(count))));
        }
        size /= 2;
    }
    proposals
}

/// The run begins with the voters that its first change would bring about.
fn changed_voters(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let change = |(step, of): (usize, &Step)| Some((step, of.actions.iter().position(Action::is_about_voters)?));
    let Some((step, action)) = plan.steps.iter().enumerate().find_map(change) else { return Vec::new() };
    // The voters have the lowest ids, so the node changes places with the one at the border.
    let (node, border, voters) = match plan.steps[step].actions[action] {
        Action::AddVoter { nodes: Target::Id(node), .. } if node >= plan.voters => (node, plan.voters, plan.voters + 1),
        Action::RemoveVoter { nodes: Target::Id(node), .. } if node < plan.voters && plan.voters > 1 => {
            (node, plan.voters - 1, plan.voters - 1)
        }
        _ => return Vec::new(),
    };
    let mut other = Plan { voters, observers: plan.voters + plan.observers - voters, ..plan.clone() };
    other.steps[step].actions.remove(action);
    let swap = |id: u32| if [node, border].contains(&id) { node + border - id } else { id };
    other.steps.iter_mut().flat_map(|step| &mut step.actions).for_each(|action| rename(action, &swap));
    keep_to_nodes(&mut other);
    vec![other]
}

/// Steps follow each other sooner.
fn earlier(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let times: Vec<Duration> = plan.steps.iter().filter_map(|step| step.trigger.at).collect();
    let mut proposals = Vec::new();
    let mut before = Duration::ZERO;
    for (index, time) in times.into_iter().enumerate().take(steps_changed_singly(plan)) {
        let gap = time.saturating_sub(before);
        before = time;
        for less in [gap, gap * 3 / 4, gap / 2].into_iter().filter(|less| *less >= GAP_LEAST) {
            proposals.extend(changed(plan, |plan| {
                let times = plan.steps[index..].iter_mut().filter_map(|step| step.trigger.at.as_mut());
                times.for_each(|at| *at = at.saturating_sub(less));
            }));
        }
    }
    proposals
}

pub(crate) fn fewer_nodes(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let mut proposals: Vec<Plan> = changed(plan, |plan| plan.observers = 0).into_iter().collect();
    let changes_voters = plan.actions().any(Action::is_about_voters);
    let fewer_voters =
        (1..plan.voters).filter(|voters| voters % 2 == 1 || changes_voters).map(|voters| (voters, plan.observers));
    let fewer_observers = [0, 1, plan.observers / 2].map(|observers| (plan.voters, observers.min(plan.observers)));
    for (voters, observers) in fewer_voters.chain(fewer_observers) {
        // The ids of nodes that go become others, so that the steps keep their number.
        let fold = |id: u32| match id.checked_sub(plan.voters) {
            Some(of_role) if of_role >= plan.observers => voters + observers + of_role - plan.observers,
            Some(observer) if observers > 0 => voters + observer % observers,
            _ => id % voters,
        };
        proposals.extend(changed(plan, |plan| {
            (plan.voters, plan.observers) = (voters, observers);
            plan.steps.iter_mut().flat_map(|step| &mut step.actions).for_each(|action| rename(action, &fold));
        }));
    }
    proposals.iter_mut().for_each(keep_to_nodes);
    proposals
}

/// Removes from the steps what names nodes that are not there, or cuts a node off from itself.
fn keep_to_nodes(plan: &mut Plan) {
    let nodes = plan.node_count();
    plan.cores.retain(|id, _| *id < plan.voters + plan.observers);
    plan.node_settings.keep_below(plan.voters + plan.observers);
    for step in &mut plan.steps {
        step.actions.retain_mut(|action| is_possible(action, nodes));
    }
    plan.steps.retain(|step| !step.actions.is_empty() || !step.bind.is_empty());
}

fn is_possible(action: &mut Action, nodes: u32) -> bool {
    match action {
        Action::Cut(pairs) | Action::CutOneWay(pairs) | Action::ImpairLinks { links: pairs, .. } => {
            pairs.retain_mut(|(from, to)| {
                let is_there = keep(from, &|id| id < nodes);
                let from = ids(from);
                is_there && keep(to, &|id| id < nodes && !from.contains(&id))
            });
            !pairs.is_empty()
        }
        Action::Partition(groups) => {
            let mut named = Vec::new();
            groups.retain_mut(|group| {
                let is_kept = keep(group, &|id| id < nodes && !named.contains(&id));
                named.extend(ids(group));
                is_kept
            });
            groups.len() > 1
        }
        Action::Timed { action, .. } => is_possible(action, nodes),
        other => targets_of(other).into_iter().all(|target| keep(target, &|id| id < nodes)),
    }
}

/// Keeps these ids of a target; whether one is left.
fn keep(target: &mut Target, is_kept: &dyn Fn(u32) -> bool) -> bool {
    match target {
        Target::Id(id) => is_kept(*id),
        Target::List(targets) => {
            let mut seen = Vec::new();
            targets.retain_mut(|target| {
                let is_new = keep(target, is_kept) && !seen.contains(target);
                seen.push(target.clone());
                is_new
            });
            if let [Target::Id(one)] = targets[..] {
                *target = Target::Id(one);
                return true;
            }
            !targets.is_empty()
        }
        _ => true,
    }
}

pub(crate) fn ids(target: &Target) -> Vec<u32> {
    match target {
        Target::Id(id) => vec![*id],
        Target::List(targets) => targets.iter().flat_map(ids).collect(),
        _ => Vec::new(),
    }
}

pub(crate) fn targets_of(action: &mut Action) -> Vec<&mut Target> {
    match action {
        Action::Crash(target)
        | Action::Kill(target)
        | Action::Restart(target)
        | Action::Wipe(target)
        | Action::Rot(target)
        | Action::Resign(target)
        | Action::Isolate(target)
        | Action::HealNodes(target)
        | Action::Shutdown { target, .. }
        | Action::Pause { target, .. }
        | Action::AddVoter { nodes: target, .. }
        | Action::Advertise { nodes: target, .. }
        | Action::RemoveVoter { nodes: target, .. }
        | Action::Impair { nodes: target, .. } => vec![target],
        Action::Reformat { nodes, controllers: others, .. } | Action::Move { nodes, to: others } => {
            others.iter_mut().chain([nodes]).collect()
        }
        Action::Cut(pairs)
        | Action::CutOneWay(pairs)
        | Action::HealLinks(pairs)
        | Action::ImpairLinks { links: pairs, .. } => pairs.iter_mut().flat_map(|(from, to)| [from, to]).collect(),
        Action::Partition(groups) | Action::ConnectOnly(groups) => groups.iter_mut().collect(),
        Action::Timed { action, .. } => targets_of(action),
        // The faults of a run have no alternatives.
        Action::OneOf(_) | Action::Heal | Action::UpgradeQuorum { .. } => Vec::new(),
    }
}

fn rename(action: &mut Action, name: &dyn Fn(u32) -> u32) {
    fn rename_target(target: &mut Target, name: &dyn Fn(u32) -> u32) {
        match target {
            Target::Id(id) => *id = name(*id),
            Target::List(targets) => targets.iter_mut().for_each(|target| rename_target(target, name)),
            _ => {}
        }
    }
    targets_of(action).into_iter().for_each(|target| rename_target(target, name));
}

pub(crate) fn fewer_clients(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let groups = 0..plan.workload.len();
    let mut proposals: Vec<Plan> = changed(plan, |plan| plan.workload.clear()).into_iter().collect();
    // Then no step needs a client with a certain number.
    proposals.extend(changed(plan, |plan| {
        plan.steps.iter_mut().flat_map(|step| &mut step.actions).for_each(name_all_clients);
    }));
    proposals.extend(groups.clone().filter_map(|group| changed(plan, |plan| _ = plan.workload.remove(group))));
    for group in groups {
        let mut change = |change: &dyn Fn(&mut crate::scenario::drawn::Work)| {
            proposals.extend(changed(plan, |plan| change(&mut plan.workload[group])));
        };
        change(&|work| work.clients = 1);
        change(&|work| work.clients = work.clients.min(2));
        change(&|work| work.clients = work.clients.div_ceil(2));
        change(&|work| work.kind = Kind::Append);
        change(&|work| work.reads = Reads::None);
        change(&|work| work.value_bytes = work.value_bytes.min(VALUE_BYTES));
    }
    proposals
}

fn name_all_clients(action: &mut Action) {
    match action {
        Action::Cut(pairs) | Action::CutOneWay(pairs) => {
            for target in pairs.iter_mut().flat_map(|(from, to)| [from, to]) {
                if let Target::Clients(numbers) = target {
                    numbers.clear();
                }
            }
        }
        Action::Timed { action, .. } => name_all_clients(action),
        _ => {}
    }
}

fn fewer_operations(plan: &Plan, failed: &Failed) -> Vec<Plan> {
    let mut proposals = Vec::new();
    for (group, work) in plan.workload.iter().enumerate() {
        if work.operations.is_some() {
            proposals.extend(changed(plan, |plan| plan.workload[group].rate = None));
        }
        let most = work.operations.unwrap_or(failed.operations + 1);
        let mut counts: Vec<u64> =
            std::iter::successors(Some(1), |count| Some(count * 2)).take_while(|count| *count < most).collect();
        counts.extend([most * 3 / 4, most - 1]);
        counts.extend(work.operations.is_none().then_some(most));
        counts.retain(|count| *count > 0);
        proposals.extend(
            counts.into_iter().filter_map(|count| changed(plan, |plan| plan.workload[group].operations = Some(count))),
        );
    }
    proposals
}

/// Without random choices. Syncs and messages of the failed run took random times, so other fixed times are tried, too.
fn no_chance(plan: &Plan, _: &Failed) -> Vec<Plan> {
    if plan.otherwise == DefaultDraw::Neutral {
        return Vec::new();
    }
    let neutral = Plan { otherwise: DefaultDraw::Neutral, decisions: Decisions::new(), ..plan.clone() };
    let mut proposals = vec![neutral.clone()];
    for (sync, latency) in [(5, 1), (1, 5), (20, 1)] {
        let (sync, latency) = (Duration::from_millis(sync), Duration::from_millis(latency));
        let settings = Settings { sync: (sync, sync), latency: (latency, latency), ..neutral.settings.clone() };
        proposals.push(Plan { settings, ..neutral.clone() });
    }
    proposals
}

pub(crate) fn usual_settings(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let all = changed(plan, |plan| plan.settings = Settings::default());
    let one = |setting: &crate::scenario::settings::Setting| {
        let default = plan.settings.default_of(setting);
        changed(plan, |plan| (setting.write)(&mut plan.settings, default))
    };
    let common = changed(plan, |plan| plan.node_settings.keep_below(0));
    common.into_iter().chain(all).chain(SETTINGS.iter().filter_map(one)).collect()
}

/// Whole seconds, tenths and so on; for all steps, and then for each. Crashes may wait for a sync instead.
fn rounder_times(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let mut proposals = Vec::new();
    for unit in UNITS {
        proposals.extend(changed(plan, |plan| plan.steps.iter_mut().for_each(|step| round(step, unit))));
    }
    for index in 0..steps_changed_singly(plan) {
        for unit in UNITS {
            let waits = changed(plan, |plan| {
                round_one(plan, index, unit);
                plan.steps[index].actions.iter_mut().for_each(wait_for_sync);
            });
            proposals.extend(waits.filter(|proposal| {
                proposal.steps[index].actions != plan.steps[index].actions && !waits_for_sync(&plan.steps[index])
            }));
            proposals.extend(changed(plan, |plan| round_one(plan, index, unit)));
        }
    }
    proposals
}

/// The number of steps that get proposals of their own.
fn steps_changed_singly(plan: &Plan) -> usize {
    if plan.steps.len() > STEPS_SINGLY_MAX { 0 } else { plan.steps.len() }
}

/// Rounds the times of one step, but not to a time before those of the steps ahead of it.
fn round_one(plan: &mut Plan, index: usize, unit: Duration) {
    let before = plan.steps[..index].iter().filter_map(|step| step.trigger.at).max().unwrap_or_default();
    let step = &mut plan.steps[index];
    round(step, unit);
    step.trigger.at = step.trigger.at.map(|at| at.max(before));
}

fn waits_for_sync(step: &Step) -> bool {
    step.actions.iter().any(|action| matches!(action, Action::Timed { during: Some(_), .. }))
}

fn wait_for_sync(action: &mut Action) {
    if let Action::Timed { action, during: during @ None, .. } = action
        && matches!(**action, Action::Kill(_) | Action::Crash(_))
    {
        *during = Some(Moment::Sync);
    }
}

/// Rounds the times of a step down, but leaves no duration at zero.
pub(crate) fn round(step: &mut Step, unit: Duration) {
    let whole = |time: Duration| Duration::from_nanos((time.as_nanos() / unit.as_nanos() * unit.as_nanos()) as u64);
    let some = |time: Duration| whole(time).max(unit.min(time.max(LASTING_LEAST)));
    step.trigger.at = step.trigger.at.map(whole);
    step.trigger.after = step.trigger.after.map(whole);
    for action in &mut step.actions {
        match action {
            Action::Timed { lasting: Some(lasting), .. } | Action::Pause { lasting: Some(lasting), .. } => {
                *lasting = some(*lasting)
            }
            Action::Impair { impairment, .. } | Action::ImpairLinks { impairment, .. } => {
                impairment.lasting = impairment.lasting.map(some);
            }
            _ => {}
        }
    }
}

/// From a second to a tenth of a millisecond.
const UNITS: [Duration; 5] = [
    Duration::from_secs(1),
    Duration::from_millis(100),
    Duration::from_millis(10),
    Duration::from_millis(1),
    Duration::from_micros(100),
];

/// Each proposal is a copy of all steps. So a longer script only loses whole parts, until it is this short.
const STEPS_SINGLY_MAX: usize = 200;

const PARTS_OF_LONG_SCRIPT: usize = 32;

/// Steps are not moved by less.
const GAP_LEAST: Duration = Duration::from_millis(100);

/// No fault is rounded to less.
const LASTING_LEAST: Duration = Duration::from_millis(1);

/// The usual size of a value.
const VALUE_BYTES: usize = 64;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;

    fn plan(steps: &str) -> Plan {
        let text = format!(r#"{{"about": "Steps.", "version": 1, "voters": 5, "steps": [{steps}]}}"#);
        Scenario::parse("steps.json", &text, &[]).unwrap_or_else(|error| panic!("{error}")).plan(1, "steps")
    }

    fn failed() -> Failed {
        let at = Duration::from_secs(4);
        Failed { signature: String::new(), at, events: 100, operations: 5, is_late: false }
    }

    #[test]
    fn steps_follow_their_nodes_into_a_smaller_cluster() {
        let plan =
            plan(r#"{"at": "1s", "do": [{"kill": 4}, {"cut": [[0, [1, 3]]]}, {"partition": [[0, 4], [1, 2, 3]]}]}"#);
        let steps = |voters: u32| {
            let smaller = fewer_nodes(&plan, &failed()).into_iter().find(|plan| plan.voters == voters);
            smaller.expect("one is proposed").steps
        };
        let three = super::tests::plan(
            r#"{"at": "1s", "do": [{"kill": 1}, {"cut": [[0, 1]]}, {"partition": [[0, 1], [1, 2]]}]}"#,
        );
        let actions = |steps: Vec<Step>| steps.into_iter().flat_map(|step| step.actions).collect::<Vec<_>>();
        assert_eq!(actions(steps(3))[0], actions(three.steps)[0]);
        assert_eq!(actions(steps(1)), [Action::Kill(Target::Id(0))]);
    }

    #[test]
    fn a_number_of_operations_needs_no_rate_and_every_time_is_rounded() {
        let text = r#"{"about": "Work.", "version": 1, "voters": 1, "steps": [{"after": "1027ms", "do": "heal"}],
            "workload": [{"clients": 1, "kind": "append", "operations": 1, "rate": "30/s"}]}"#;
        let plan = Scenario::parse("work.json", text, &[]).unwrap_or_else(|error| panic!("{error}")).plan(1, "work");
        assert_eq!(fewer_operations(&plan, &failed())[0].workload[0].rate, None);
        assert_eq!(rounder_times(&plan, &failed())[0].steps[0].trigger.after, Some(Duration::from_secs(1)));
    }

    #[test]
    fn times_become_round_and_crashes_wait_for_syncs() {
        let plan = plan(r#"{"at": "3217ms", "do": {"kill": 4, "lasting": "1700ms"}}"#);
        let proposals = rounder_times(&plan, &failed());
        let lines: Vec<String> = proposals.iter().map(|plan| plan.to_short_text()).collect();
        assert!(lines[0].contains(r#"{"at": "3s", "do": {"kill": 4, "lasting": "1s"}}"#), "{}", lines[0]);
        assert!(lines.iter().any(|line| line.contains(r#""during": "sync""#)));
        assert!(proposals.iter().all(|proposal| *proposal != plan));
    }

    #[test]
    fn the_times_of_steps_ascend() {
        let plan = plan(r#"{"at": "700ms", "do": {"kill": 4}}, {"at": "750ms", "do": {"kill": 3, "lasting": "1s"}}"#);
        for proposal in rounder_times(&plan, &failed()) {
            let times: Vec<Option<Duration>> = proposal.steps.iter().map(|step| step.trigger.at).collect();
            assert!(times.is_sorted(), "{proposal}");
        }
    }

    #[test]
    fn every_simplification_ends() {
        let mut plan =
            plan(r#"{"at": "3217ms", "do": {"kill": 4, "lasting": "1700ms"}}, {"at": "3500ms", "do": {"isolate": 3}}"#);
        for Pass { propose, .. } in PASSES {
            let mut rounds = 0;
            while let Some(simpler) = propose(&plan, &failed()).into_iter().next_back() {
                plan = simpler;
                rounds += 1;
                assert!(rounds < 1000, "{plan}");
            }
        }
        assert_eq!(count_parts(&plan), 1);
    }
}
