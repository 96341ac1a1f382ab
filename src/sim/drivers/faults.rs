//! Lets the nemesis and the script choose their faults, and has the cluster inject them.
//!
//! A fault may call the hooks of any driver, also of the one that has chosen it. So the choice is over before the fault begins.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::time::Duration;

use crate::outcome::missed::{MissCause, MissedStep};
use crate::scenario::Fault;
use crate::scenario::script::moment::FileMoment;
use crate::scenario::script::{Action, Moment, Target};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::drivers::Drivers;
use crate::sim::drivers::nemesis::choices::Chooser;
use crate::sim::drivers::nemesis::nemesis::Delayed;
use crate::sim::drivers::operator::Goal;
use crate::sim::drivers::planned_crashes::is_of_step;
use crate::sim::drivers::script::effects::{self, Choice, Timing};
use crate::sim::drivers::script::targets::Taken;
use crate::sim::hosts::PlannedRestart;
use crate::sim::scheduled::Timer;

impl Drivers {
    /// Injects one random fault, and schedules the next.
    pub(super) fn nemesis_acts(&mut self, cluster: &mut Cluster<'_>) {
        let Some(turn) = self.nemesis.begin_turn() else { return };
        if let Some(kind) = self.nemesis.draw_kind(cluster.plan(), turn) {
            self.inject_random(cluster, kind, None);
        }
        self.spot_checks.maybe_begin(cluster, None);
        self.nemesis.end_turn(cluster, turn);
    }

    /// Injects a fault that the nemesis has chosen earlier, unless its victim is gone.
    pub(super) fn inject_delayed(&mut self, cluster: &mut Cluster<'_>, number: u32) {
        match self.nemesis.take_delayed(cluster.hosts(), number) {
            Some((host, Delayed::Crash { kind, restart })) => {
                self.inject_all(cluster, source_of(restart), vec![Effect::Crash { host, kind, restart }]);
            }
            Some((host, Delayed::Waited(fault))) => {
                let kind = self.nemesis.return_to_turn_of(fault);
                self.inject_random(cluster, kind, Some(host));
                self.nemesis.return_to_last_turn();
            }
            None => {}
        }
    }

    /// Carries out every step that is due. They may be thousands, so the run can stop between two of them.
    pub(super) fn script_acts(&mut self, cluster: &mut Cluster<'_>, is_wanted: &dyn Fn() -> bool) {
        if cluster.is_healed() {
            return;
        }
        let plan = Rc::clone(cluster.plan());
        while let Some(step) = self.script.begin_step(cluster, &plan) {
            step.actions.iter().for_each(|action| self.act(cluster, action));
            self.script.end_step(cluster);
            if !is_wanted() {
                return;
            }
        }
    }

    /// Stops the nodes whose moment has not come within its `at_most`.
    pub(super) fn inject_overdue_crashes(&mut self, cluster: &mut Cluster<'_>) {
        for host in cluster.roster().nodes() {
            let Some((kind, restart)) = self.planned_crashes.take_overdue(cluster.now(), host) else { continue };
            let lasting = if let PlannedRestart::After(lasting) = restart { Some(lasting) } else { None };
            cluster.note(|| format!("n{} has not reached the moment in `during` within `at_most`", host.0));
            self.script.missed.on_planned_crash(host);
            let timing = Timing { during: None, lasting };
            let effect = effects::crash(cluster, &mut self.planned_crashes, host, kind, timing);
            self.inject_all(cluster, Source::Step, Vec::from_iter(effect));
        }
    }

    /// The steps that have not done all that the scenario asked for.
    pub(crate) fn missed_steps(&self) -> Vec<MissedStep> {
        let of_operator = self.operator.iter().flat_map(|operator| &operator.dropped_goals);
        self.script.missed.all().iter().chain(of_operator).cloned().collect()
    }

    /// Injects these effects in order. A power loss may follow a random kill.
    pub(super) fn inject_all(&mut self, cluster: &mut Cluster<'_>, source: Source, effects: Vec<Effect>) {
        for effect in effects {
            let killed = match effect {
                Effect::Crash { host, kind: Fault::Kill, .. } => Some(host),
                Effect::Stop(ref stop) if stop.kind == Fault::Kill => Some(stop.host),
                _ => None,
            };
            match effect {
                Effect::Crash { host, .. } if source == Source::Step => self.script.missed.on_planned_crash(host),
                Effect::Stop(ref stop) if source == Source::Step => self.script.missed.on_planned_crash(stop.host),
                _ => {}
            }
            cluster.inject(self, source.clone(), effect);
            if let Some(host) = killed.filter(|_| source == Source::Nemesis) {
                self.nemesis.maybe_lose_power_soon(cluster, host);
            }
        }
    }

    fn inject_random(&mut self, cluster: &mut Cluster<'_>, kind: Fault, victim: Option<HostId>) {
        let (nemesis, planned, operator) = (&mut self.nemesis, &mut self.planned_crashes, self.operator.as_ref());
        let effects = Chooser { nemesis, planned, operator, cluster, victim }.choose(kind);
        self.inject_all(cluster, Source::Nemesis, effects);
    }

    /// Targets and preconditions depend on the faults before them, so each effect is injected before the next one is chosen.
    fn act(&mut self, cluster: &mut Cluster<'_>, action: &Action) {
        self.script.missed.on_action(cluster, self.script.present_step(), action);
        match action {
            Action::OneOf(actions) => {
                let drawn = self.script.draw_one(actions);
                self.act(cluster, drawn);
            }
            Action::Heal => cluster.inject(self, Source::Step, Effect::Heal { hosts: None }),
            Action::HealNodes(target) => {
                let hosts = Some(self.script.resolve_victims(cluster, target));
                cluster.inject(self, Source::Step, Effect::Heal { hosts });
            }
            Action::HealLinks(pairs) => self.heal_links(cluster, pairs),
            Action::Impair { impairment, nodes } => {
                let hosts = self.script.resolve_victims(cluster, nodes);
                cluster.inject(self, Source::Step, Effect::Impair { impairment: *impairment, hosts });
            }
            Action::ImpairLinks { impairment, links } => {
                let (number, mut named) = (cluster.number_impairment(impairment), BTreeSet::new());
                for pair in links {
                    let groups = self.script.resolve_pair(cluster, pair, &mut named);
                    let effect = effects::impair_links(cluster, *impairment, number, groups);
                    self.inject_step(cluster, effect);
                }
            }
            Action::Partition(_)
            | Action::ConnectOnly(_)
            | Action::Cut(_)
            | Action::CutOneWay(_)
            | Action::Isolate(_) => self.cut(cluster, action, None),
            Action::AddVoter { nodes, refused } => self.give_goals(cluster, nodes, Goal::Add, *refused),
            Action::RemoveVoter { nodes, refused } => self.give_goals(cluster, nodes, Goal::Remove, *refused),
            Action::UpgradeQuorum { refused } => self.give_goal(cluster, Goal::Upgrade, *refused),
            Action::Reformat { nodes, format, controllers } => {
                let controllers = controllers.as_ref().map(|them| self.script.resolve_sorted(cluster, them));
                for host in self.script.resolve_victims(cluster, nodes) {
                    let effect = Effect::Reformat { host, format: *format, controllers: controllers.clone() };
                    let effect = effects::wipe(cluster, self.operator.as_ref(), host, effect);
                    self.inject_step(cluster, effect);
                }
            }
            Action::Move { nodes, to } => self.move_nodes(cluster, nodes, to.as_ref()),
            Action::Timed { action, during, lasting } => match &**action {
                Action::Kill(target)
                | Action::Crash(target)
                | Action::Rot(target)
                | Action::Shutdown { target, .. } => {
                    self.act_on_each(cluster, action, target, Timing { during: during.as_ref(), lasting: *lasting });
                }
                cut => self.cut(cluster, cut, Some(lasting.unwrap_or_default())),
            },
            Action::Crash(target)
            | Action::Kill(target)
            | Action::Restart(target)
            | Action::Wipe(target)
            | Action::Rot(target)
            | Action::Resign(target)
            | Action::Shutdown { target, .. }
            | Action::Pause { target, .. }
            | Action::Advertise { nodes: target, .. } => self.act_on_each(cluster, action, target, Timing::default()),
        }
    }

    fn heal_links(&mut self, cluster: &mut Cluster<'_>, pairs: &[(Target, Target)]) {
        let mut named = BTreeSet::new();
        for pair in pairs {
            let groups = self.script.resolve_pair(cluster, pair, &mut named);
            match effects::heal_links(cluster, groups) {
                Ok(effect) => cluster.inject(self, Source::Step, effect),
                Err((cause, why)) => self.script.miss(cluster, cause, why),
            }
        }
    }

    fn act_on_each(&mut self, cluster: &mut Cluster<'_>, action: &Action, target: &Target, timing: Timing<'_>) {
        let hosts = self.script.resolve_victims(cluster, target);
        // A crash that waits for its moment may hit a later process.
        if let Some((cause, why)) = effects::finds_none(cluster, action, &hosts).filter(|_| timing.during.is_none()) {
            self.script.miss(cluster, cause, why);
        }
        if let Action::Advertise { .. } = action {
            cluster.prepare_restart(&hosts);
        }
        for host in hosts {
            if let Some(moment) = timing.during {
                self.await_moment(cluster, action, host, moment);
            }
            if let Action::Shutdown { .. } = action {
                self.script.missed.await_exit(self.script.present_step(), host);
            }
            let effect =
                effects::on_node(cluster, self.operator.as_ref(), &mut self.planned_crashes, action, host, timing);
            self.inject_step(cluster, effect);
        }
    }

    fn await_moment(&mut self, cluster: &mut Cluster<'_>, action: &Action, host: HostId, moment: &Moment) {
        let verb = if let Action::Kill(_) = action { "plan to kill" } else { "plan to crash" };
        cluster.add_act(verb, |hosts| hosts.named(&[host]));
        if let Moment::File(FileMoment { at_most: Some(at_most), .. }) = *moment {
            cluster.set_timer(cluster.now() + at_most, Timer::OverdueCrash);
        }
        let step = self.script.present_step();
        match moment {
            Moment::Recovery => self.script.missed.await_recovery(step, host),
            Moment::Sync | Moment::File(_) => self.script.missed.await_crash(step, host),
        }
    }

    fn move_nodes(&mut self, cluster: &mut Cluster<'_>, nodes: &Target, to: Option<&Target>) {
        let nodes = self.script.resolve_victims(cluster, nodes);
        let addresses = to.map(|to| self.script.resolve(cluster, to, &Taken::all(&nodes)));
        if addresses.as_ref().is_some_and(|addresses| addresses.len() < nodes.len()) {
            self.script.miss(
                cluster,
                MissCause::Text,
                "`to` has too few nodes, so a node moves to a new address".to_owned(),
            );
        }
        if effects::may_move(cluster) {
            cluster.prepare_restart(&nodes);
        }
        for (index, host) in nodes.into_iter().enumerate() {
            let effect = effects::move_node(cluster, host, addresses.as_ref().and_then(|to| to.get(index).copied()));
            self.inject_step(cluster, effect);
        }
    }

    /// Cuts links group by group. They end together.
    fn cut(&mut self, cluster: &mut Cluster<'_>, action: &Action, lasting: Option<Duration>) {
        let mut links = Vec::new();
        let mut cut = |drivers: &mut Drivers, cluster: &mut Cluster<'_>, kind, groups| {
            let effect = effects::cut_between(cluster, kind, groups);
            if let Ok(Some(Effect::CutBetween { links: these, .. })) = &effect {
                links.extend_from_slice(these);
            }
            drivers.inject_step(cluster, effect);
        };
        match action {
            Action::Partition(groups) => {
                let groups = self.script.resolve_partition(cluster, groups);
                if let Some(why) = effects::earlier_cut_within(cluster, &groups) {
                    self.script.miss(cluster, MissCause::Text, why);
                }
                for (index, group) in groups.iter().enumerate() {
                    groups[index + 1..]
                        .iter()
                        .for_each(|other| cut(self, cluster, Fault::Cut, [group.clone(), other.clone()]));
                }
            }
            Action::ConnectOnly(groups) => {
                let groups = self.script.resolve_each(cluster, groups, &Taken::default());
                if groups.iter().any(Vec::is_empty) {
                    self.script.miss(cluster, MissCause::StateOfRun, "a group has no node at this time".to_owned());
                }
                return cluster.inject(self, Source::Step, Effect::ConnectOnly { groups, lasting });
            }
            Action::Cut(pairs) | Action::CutOneWay(pairs) => {
                let (kind, mut named) =
                    (if let Action::Cut(_) = action { Fault::Cut } else { Fault::CutOneWay }, BTreeSet::new());
                for pair in pairs {
                    let groups = self.script.resolve_pair(cluster, pair, &mut named);
                    cut(self, cluster, kind, groups);
                }
            }
            Action::Isolate(target) => {
                for host in self.script.resolve_victims(cluster, target) {
                    let others = cluster.roster().nodes().filter(|&other| other != host).collect();
                    cut(self, cluster, Fault::Isolate, [vec![host], others]);
                }
            }
            _ => unreachable!("{action:?} cuts no link"),
        }
        cluster.inject(self, Source::Step, Effect::CutLasts { links, lasting });
    }

    fn inject_step(&mut self, cluster: &mut Cluster<'_>, choice: Choice) {
        match choice {
            Ok(Some(effect)) => cluster.inject(self, Source::Step, effect),
            Ok(None) => {}
            Err(why_not) => self.script.miss(cluster, MissCause::StateOfRun, why_not),
        }
    }

    fn give_goals(
        &mut self,
        cluster: &mut Cluster<'_>,
        target: &Target,
        goal: fn(HostId) -> Goal,
        refused: Option<i16>,
    ) {
        for host in self.script.resolve_victims(cluster, target) {
            self.give_goal(cluster, goal(host), refused);
        }
    }

    /// A step about voters is recorded even in a world without an operator.
    fn give_goal(&mut self, cluster: &mut Cluster<'_>, goal: Goal, refused: Option<i16>) {
        cluster.record_step(goal.step(refused));
        cluster.add_act("ask the operator to", |_| goal.to_string());
        match &mut self.operator {
            Some(operator) => operator.add_goal_of_step(cluster, self.script.present_step(), goal, refused),
            None => {
                self.script.miss(cluster, MissCause::StateOfRun, format!("the run has no operator that could {goal}"))
            }
        }
    }
}

/// The driver that has planned a crash.
pub(super) fn source_of(restart: PlannedRestart) -> Source {
    if is_of_step(restart) { Source::Step } else { Source::Nemesis }
}
