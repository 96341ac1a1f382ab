//! One step: it waits for its condition, names nodes, and turns its actions into orders.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::interpreter::HostId;
use crate::interpreter::acts;
use crate::interpreter::cluster::{ClusterState, Driver, Process};
use crate::interpreter::conditions::Conditions;
use crate::interpreter::orders::{Between, Goal, Link, Order, Timing, pairs};
use crate::interpreter::progress::SCRIPT_POLL;
use crate::interpreter::targets::{
    Taken, all_hosts, resolve, resolve_each, resolve_hosts, resolve_nodes, resolve_pair, resolve_partition,
    resolve_sorted, resolve_victims, turns_of,
};
use crate::interpreter::words::named;
use crate::outcome::missed::MissCause;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::script::impairment::Impairment;
use crate::scenario::script::{Action, Step, Target, Trigger, WatermarkScope};
use crate::sort::Sort;
use crate::text::plain::rounded;
use crate::time::Instant;

/// The result of an attempt to play the next step.
#[derive(Debug)]
pub(crate) enum Turn<'p> {
    Acted,
    Waits(&'p Trigger),
    NoStepLeft,
}

/// Plays the next step, if it is due.
pub(crate) fn play_next<'p>(driver: &mut impl Driver, plan: &'p Plan) -> Turn<'p> {
    let index = driver.progress().next;
    let Some(step) = plan.steps.get(index) else { return Turn::NoStepLeft };
    let conditions = Conditions { cluster: driver.cluster(), progress: driver.progress() };
    if !conditions.is_due(&step.trigger) {
        return Turn::Waits(&step.trigger);
    }
    driver.on_step(index);
    check_trigger(driver, &step.trigger);
    bind_names(driver, step);
    step.actions.iter().for_each(|action| act(driver, action));
    driver.on_step_end();
    let (now, acknowledged_writes) = (driver.cluster().now(), driver.cluster().acknowledged_writes());
    driver.progress_mut().advance(now, acknowledged_writes);
    Turn::Acted
}

/// Notes if a step acts at another time than its author probably expects.
fn check_trigger(driver: &mut impl Driver, trigger: &Trigger) {
    let is_only_time = trigger.after.is_none() && trigger.when.is_none();
    let previous = driver.progress().armed.at;
    if let Some(at) = trigger.at.filter(|at| is_only_time && previous > Instant::ZERO + *at + SCRIPT_POLL) {
        let (now, at) = (rounded(driver.cluster().now().since(Instant::ZERO)), rounded(at));
        let why =
            format!("it acts at {now:?}, not at {at:?}, because it waits for the step before it; reorder the steps");
        driver.miss(MissCause::Text, why);
    }
    let is_on_all = trigger.when.as_ref().is_some_and(|condition| condition.on == WatermarkScope::All);
    let is_away = |node: &HostId| matches!(driver.cluster().process(*node), Process::Down { will_restart: true, .. });
    let left_out = driver.cluster().nodes().find(|node| is_on_all && is_away(node));
    if let Some(HostId(node)) = left_out {
        let why =
            format!(r#""on": "all" leaves out n{node}, which is still down; "on": "voters" waits for every voter"#);
        driver.miss(MissCause::Text, why);
    }
}

fn bind_names(driver: &mut impl Driver, step: &Step) {
    // `any` and `rest` leave out the nodes that have another name, so their turn comes last.
    let (turns, mut bind, mut taken) = (turns_of(&step.bind), Vec::from_iter(&step.bind), Taken::default());
    bind.sort_stable_by_key(|(name, _)| turns[name.as_str()]);
    for (name, target) in bind {
        let hosts = resolve(driver, target, &taken);
        driver.on_name(name, &hosts);
        taken.add(&hosts);
        driver.progress_mut().bind(name, target, hosts);
    }
}

/// Targets and preconditions depend on the faults before them, so each order is carried out before the next one is made.
fn act(driver: &mut impl Driver, action: &Action) {
    driver.on_action(action);
    match action {
        Action::OneOf(actions) => {
            let drawn = driver.draw(actions.len());
            act(driver, &actions[drawn]);
        }
        Action::Heal => driver.carry_out(Order::Heal { hosts: None }),
        Action::HealNodes(target) => {
            let hosts = Some(resolve_hosts(driver, target));
            driver.carry_out(Order::Heal { hosts });
        }
        Action::HealLinks(pairs) => heal_links(driver, pairs),
        Action::Impair { impairment, nodes } => {
            let nodes = resolve_victims(driver, nodes);
            driver.carry_out(Order::Impair { impairment: *impairment, nodes });
        }
        Action::ImpairLinks { impairment, links } => impair_links(driver, *impairment, links),
        Action::Partition(_) | Action::ConnectOnly(_) | Action::Cut(_) | Action::CutOneWay(_) | Action::Isolate(_) => {
            cut(driver, action, None);
        }
        Action::AddVoter { nodes, refused } => give_goals(driver, nodes, Goal::Add, *refused),
        Action::RemoveVoter { nodes, refused } => give_goals(driver, nodes, Goal::Remove, *refused),
        Action::UpgradeQuorum { refused } => {
            driver.carry_out(Order::ChangeVoters { goal: Goal::Upgrade, refused: *refused });
        }
        Action::Reformat { nodes, format, controllers } => {
            let controllers = controllers.as_ref().map(|them| resolve_sorted(driver, them));
            let nodes = resolve_victims(driver, nodes);
            driver.carry_out(Order::Reformat { nodes, format: *format, controllers });
        }
        Action::Move { nodes, to } => move_nodes(driver, nodes, to.as_ref()),
        Action::Timed { action, during, lasting } => match &**action {
            Action::Kill(target) | Action::Crash(target) | Action::Rot(target) | Action::Shutdown { target, .. } => {
                act_on_nodes(driver, action, target, Timing { during: during.as_ref(), lasting: *lasting });
            }
            action => cut(driver, action, Some(lasting.unwrap_or_default())),
        },
        Action::Crash(target)
        | Action::Kill(target)
        | Action::Restart(target)
        | Action::Wipe(target)
        | Action::Rot(target)
        | Action::Resign(target)
        | Action::Shutdown { target, .. }
        | Action::Pause { target, .. }
        | Action::Advertise { nodes: target, .. } => act_on_nodes(driver, action, target, Timing::default()),
    }
}

fn act_on_nodes(driver: &mut impl Driver, action: &Action, target: &Target, timing: Timing<'_>) {
    let nodes = resolve_victims(driver, target);
    // A crash that waits for its moment may hit a later process.
    if let Some((cause, why)) = finds_none(driver.cluster(), action, &nodes).filter(|_| timing.during.is_none()) {
        driver.miss(cause, why);
    }
    driver.carry_out(Order::OnNodes { action, nodes, timing });
}

/// Why an action has nothing to do on any of these nodes, although it may name nodes on which it does not act.
fn finds_none(cluster: &impl ClusterState, action: &Action, nodes: &[HostId]) -> Option<(MissCause, String)> {
    let is_started = |node: &HostId| cluster.process(*node).is_started();
    let runs = |node: &HostId| is_started(node) && !cluster.is_paused(*node);
    let goes_on = |node: &HostId| runs(node) && cluster.process(*node) == Process::Running;
    let is_dark = |node: &HostId| matches!(cluster.process(*node), Process::Down { has_power: false, .. });
    let (cause, why) = match action {
        Action::Restart(_) if nodes.iter().all(goes_on) => {
            (MissCause::GoalHolds, "`restart` finds no node that is down or paused")
        }
        Action::Kill(_) | Action::Shutdown { .. } if !nodes.iter().any(is_started) => {
            (MissCause::GoalHolds, "the step finds no running process")
        }
        Action::Crash(_) if nodes.iter().all(is_dark) => (MissCause::GoalHolds, "the step finds no machine with power"),
        Action::Resign(_) if !cluster.leader(None).is_some_and(|it| nodes.contains(&it) && runs(&it)) => {
            (MissCause::StateOfRun, "`resign` finds no running leader")
        }
        _ => return None,
    };
    (!nodes.is_empty()).then(|| (cause, format!("{why} among {}", named(nodes, cluster.node_count()))))
}

fn move_nodes(driver: &mut impl Driver, nodes: &Target, to: Option<&Target>) {
    let nodes = resolve_victims(driver, nodes);
    let addresses = to.map(|to| resolve_nodes(driver, to, &Taken::all(&nodes)));
    if addresses.as_ref().is_some_and(|addresses| addresses.len() < nodes.len()) {
        driver.miss(MissCause::Text, "`to` has too few nodes, so a node moves to a new address".to_owned());
    }
    driver.carry_out(Order::Move { nodes, to: addresses.unwrap_or_default() });
}

fn give_goals(driver: &mut impl Driver, target: &Target, goal: fn(HostId) -> Goal, refused: Option<i16>) {
    for node in resolve_victims(driver, target) {
        driver.carry_out(Order::ChangeVoters { goal: goal(node), refused });
    }
}

/// Cuts links group by group. They end together.
fn cut(driver: &mut impl Driver, action: &Action, lasting: Option<Duration>) {
    let mut links = Vec::new();
    match action {
        Action::Partition(groups) => {
            let groups = resolve_partition(driver, groups);
            if let Some(why) = earlier_cut_within(driver.cluster(), &groups) {
                driver.miss(MissCause::Text, why);
            }
            for (index, group) in groups.iter().enumerate() {
                for other in &groups[index + 1..] {
                    links.extend(cut_between(driver, Fault::Cut, [group.clone(), other.clone()]));
                }
            }
        }
        Action::ConnectOnly(groups) => {
            let groups = resolve_each(driver, groups, &Taken::default());
            if groups.iter().any(Vec::is_empty) {
                driver.miss(MissCause::StateOfRun, "a group has no node at this time".to_owned());
            }
            return driver.carry_out(Order::ConnectOnly { groups, lasting });
        }
        Action::Cut(pairs) | Action::CutOneWay(pairs) => {
            let kind = if let Action::Cut(_) = action { Fault::Cut } else { Fault::CutOneWay };
            let mut earlier = BTreeSet::new();
            for pair in pairs {
                let groups = resolve_pair(driver, pair, &mut earlier);
                links.extend(cut_between(driver, kind, groups));
            }
        }
        // The hosts of a region still reach each other.
        Action::Isolate(target) if driver.progress().is_region(target) => {
            let inside = resolve_hosts(driver, target);
            let outside = all_hosts(driver.cluster()).into_iter().filter(|host| !inside.contains(host)).collect();
            links.extend(cut_between(driver, Fault::Cut, [inside, outside]));
        }
        Action::Isolate(target) => {
            for host in resolve_victims(driver, target) {
                let others = driver.cluster().nodes().filter(|&other| other != host).collect();
                links.extend(cut_between(driver, Fault::Isolate, [vec![host], others]));
            }
        }
        _ => unreachable!("{action:?} cuts no link"),
    }
    driver.carry_out(Order::CutLasts { links, lasting });
}

/// Cuts the links between two groups, and returns them. If a target is no node, there may be no link.
fn cut_between(driver: &mut impl Driver, kind: Fault, groups: [Vec<HostId>; 2]) -> Vec<Link> {
    let node_count = driver.cluster().node_count();
    let mut links: Vec<_> = match kind {
        Fault::CutOneWay => pairs(&groups).collect(),
        _ => pairs(&groups).flat_map(|(one, other)| [(one, other), (other, one)]).collect(),
    };
    // Clients have no links with each other.
    links.retain(|(from, to)| from.min(to).index() < node_count);
    if links.is_empty() {
        let why = format!("{}: there is no such link", acts::cut(kind, &groups, node_count));
        driver.miss(MissCause::StateOfRun, why);
    } else {
        driver.carry_out(Order::Cut { kind, between: Between { groups, links: links.clone() } });
    }
    links
}

/// Why the hosts of one group of a partition do not reach each other, if an earlier step is the cause.
fn earlier_cut_within(cluster: &impl ClusterState, groups: &[Vec<HostId>]) -> Option<String> {
    let mut links =
        groups.iter().flat_map(|group| group.iter().flat_map(|&from| group.iter().map(move |&to| (from, to))));
    let (from, to) = links.find(|link| cluster.is_cut_by_step(*link))?;
    let [one, other] = [from, to].map(|host| named(&[host], cluster.node_count()));
    Some(format!(
        "{one} and {other} are in one group, but an earlier cut between them stays; `connect_only` replaces earlier cuts"
    ))
}

fn impair_links(driver: &mut impl Driver, impairment: Impairment, targets: &[(Target, Target)]) {
    let (mut all, mut earlier) = (Vec::new(), BTreeSet::new());
    for pair in targets {
        let mut groups = resolve_pair(driver, pair, &mut earlier);
        // Only cuts hit the clients of a region.
        groups.iter_mut().for_each(|group| group.retain(|host| host.index() < driver.cluster().node_count()));
        let links = Vec::from_iter(pairs(&groups).map(|(one, other)| (one.min(other), one.max(other))));
        if links.is_empty() {
            let [these, those] = groups.map(|group| named(&group, driver.cluster().node_count()));
            let why = format!("{} between {these} and {those}: there is no such link", impairment.kind.name());
            driver.miss(MissCause::StateOfRun, why);
        } else {
            all.push(Between { groups, links });
        }
    }
    driver.carry_out(Order::ImpairLinks { impairment, all });
}

fn heal_links(driver: &mut impl Driver, targets: &[(Target, Target)]) {
    let mut earlier = BTreeSet::new();
    for pair in targets {
        let groups = resolve_pair(driver, pair, &mut earlier);
        if pairs(&groups).any(|link| driver.cluster().has_fault(link)) {
            driver.carry_out(Order::HealLinks { groups });
            continue;
        }
        let (cause, why) = match pairs(&groups).next() {
            None => (MissCause::StateOfRun, "there is no such link"),
            Some(_) => (MissCause::GoalHolds, "no such link has a fault"),
        };
        let [these, those] = groups.map(|group| named(&group, driver.cluster().node_count()));
        driver.miss(cause, format!("heal between {these} and {those}: {why}"));
    }
}
