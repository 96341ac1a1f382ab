//! Finds the actions and the random faults of a scenario that have no effect, whatever the seed.
//!
//! Such a scenario is not refused, because earlier releases ran it. An action that lacks its nodes only in some runs is found
//! by those runs (`sim::drivers::script::missed`).

use std::collections::BTreeMap;

use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::script::{Action, Condition, LeaderIs, Step, Target, WatermarkScope};

/// Why a part of each step can never act, with the index of the step. The plan has the most of every range.
pub(super) fn all(plan: &Plan) -> Vec<(usize, &'static str)> {
    let mut finder = Finder { plan, empty_names: BTreeMap::new() };
    plan.steps.iter().enumerate().filter_map(|(index, step)| Some((index, finder.step(step)?))).collect()
}

/// Why each of these random faults can never act. The plan has every fault that a seed may turn on.
pub(super) fn random_faults(plan: &Plan) -> Vec<(Fault, &'static str)> {
    let is_on = |kind: &Fault| plan.faults.contains_key(kind);
    let has = |kind: Fault| is_on(&kind) || plan.actions().any(|action| action.injects(kind));
    let tears_by_itself = plan.steps.is_empty() && [Fault::Torn, Fault::LostSectors].iter().any(is_on);
    let loses_power = tears_by_itself || [Fault::Power, Fault::FailedSync, Fault::Rot].into_iter().any(has);
    let of_power_losses = [Fault::Torn, Fault::LostSectors, Fault::LostEntries].into_iter().filter(is_on);
    let why = "no node loses power; add `power` to `faults`, or a step with `crash`";
    of_power_losses.filter(|_| !loses_power).map(|kind| (kind, why)).collect()
}

/// Goes through the steps in their order.
struct Finder<'a> {
    plan: &'a Plan,
    /// The names that stand for no node, with the reason.
    empty_names: BTreeMap<&'a str, &'static str>,
}

impl<'a> Finder<'a> {
    fn step(&mut self, step: &'a Step) -> Option<&'static str> {
        let of_condition = step.trigger.when.as_ref().and_then(|condition| self.condition(condition));
        for (name, target) in &step.bind {
            let why = self.target(target);
            self.empty_names.remove(name.as_str());
            self.empty_names.extend(why.map(|why| (name.as_str(), why)));
        }
        step.actions.iter().find_map(|action| self.action(action)).or(of_condition)
    }

    fn condition(&self, condition: &Condition) -> Option<&'static str> {
        let on = if let WatermarkScope::Target(target) = &condition.on { Some(target) } else { None };
        let leader = match &condition.leader {
            Some(LeaderIs::One(target) | LeaderIs::Not(target)) => Some(target),
            Some(LeaderIs::Agreed) | None => None,
        };
        let targets = [on, leader, condition.high_watermark_ahead_of.as_ref(), condition.log_start_ahead_of.as_ref()];
        targets.into_iter().flatten().find_map(|target| self.target(target))
    }

    fn action(&self, action: &Action) -> Option<&'static str> {
        match action {
            Action::Heal | Action::UpgradeQuorum { .. } => None,
            Action::OneOf(actions) => actions.iter().find_map(|action| self.action(action)),
            Action::Timed { action, .. } => self.action(action),
            Action::Resign(Target::Followers | Target::Observers) => Some("only the leader can resign"),
            Action::Rot(Target::Observers) if !self.plan.may_change_voters() => Some("`rot` damages only voters"),
            Action::Isolate(_) if self.has_one_node() => Some("the only node has no link to another node"),
            Action::Partition(groups) => self.partition(groups),
            Action::ConnectOnly(groups) => groups.iter().find_map(|group| self.target(group)),
            Action::Cut(pairs)
            | Action::CutOneWay(pairs)
            | Action::HealLinks(pairs)
            | Action::ImpairLinks { links: pairs, .. } => pairs.iter().find_map(|pair| self.pair(pair)),
            Action::Reformat { nodes, controllers: others, .. } | Action::Move { nodes, to: others } => {
                self.target(nodes).or_else(|| self.target(others.as_ref()?))
            }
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
            | Action::Impair { nodes: target, .. }
            | Action::AddVoter { nodes: target, .. }
            | Action::RemoveVoter { nodes: target, .. }
            | Action::Advertise { nodes: target, .. } => self.target(target),
        }
    }

    fn partition(&self, groups: &[Target]) -> Option<&'static str> {
        let has_only_voters = self.target(&Target::Observers).is_some() && self.plan.roles.is_empty();
        let takes_all = |group: &Target| match single(group) {
            Target::All => true,
            Target::Voters => has_only_voters,
            _ => false,
        };
        let of_nodes = Vec::from_iter(groups.iter().map(single).filter(|group| !matches!(group, Target::Clients(_))));
        let is_taken = |(index, group): (usize, &&Target)| match group {
            Target::Rest => of_nodes.iter().any(|other| takes_all(other)),
            Target::Any(_) => false,
            _ => of_nodes[..index].iter().any(|earlier| takes_all(earlier) || earlier == group),
        };
        let is_empty = of_nodes.iter().enumerate().any(is_taken) || of_nodes.len() > 1 && self.has_one_node();
        let why = is_empty.then_some("a group has no node, because each node belongs to only one group");
        groups.iter().find_map(|group| self.target(group)).or(why)
    }

    fn pair(&self, (one, other): &(Target, Target)) -> Option<&'static str> {
        let why = match (single(one), single(other)) {
            (Target::Clients(_), Target::Clients(_)) => Some("clients have no links with each other"),
            (Target::Clients(_), _) | (_, Target::Clients(_)) => None,
            (one @ (Target::Id(_) | Target::Leader), other) if one == other => Some("a node has no link with itself"),
            _ => self.has_one_node().then_some("the only node has no link to another node"),
        };
        self.target(one).or(self.target(other)).or(why)
    }

    /// Why the target is never a node or a client.
    fn target(&self, target: &Target) -> Option<&'static str> {
        match target {
            Target::Observers if self.plan.observers == 0 && !self.plan.may_change_voters() => {
                Some("the cluster has no observers")
            }
            Target::Clients(_) if self.plan.workload.iter().all(|work| work.clients == 0) => {
                Some("the workload has no clients")
            }
            Target::Name(name) => self.empty_names.get(name.as_str()).copied(),
            Target::Any(of) | Target::RegionOf(of) => self.target(of),
            Target::List(targets) => targets.iter().map(|it| self.target(it)).reduce(Option::and).flatten(),
            _ => None,
        }
    }

    fn has_one_node(&self) -> bool {
        self.plan.voters + self.plan.observers == 1 && self.plan.roles.is_empty()
    }
}

/// The target within a list of one.
fn single(target: &Target) -> &Target {
    match target {
        Target::List(targets) if targets.len() == 1 => single(&targets[0]),
        other => other,
    }
}
