//! Carries out the orders of steps in a simulated cluster.

use std::rc::Rc;

use crate::interpreter::cluster::{ClusterState, Driver};
use crate::interpreter::orders::{Between, Goal, Order, Timing};
use crate::interpreter::progress::{Progress, SCRIPT_POLL};
use crate::interpreter::steps::{Turn, play_next};
use crate::outcome::missed::MissCause;
use crate::scenario::script::moment::FileMoment;
use crate::scenario::script::{Action, Moment};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::drivers::Drivers;
use crate::sim::drivers::script::effects::{self, Choice};
use crate::sim::scheduled::Timer;
use crate::trace::event::Act;

/// A fault may call the hooks of any driver, so a step needs all of them.
struct Acting<'a, 'c> {
    drivers: &'a mut Drivers,
    cluster: &'a mut Cluster<'c>,
}

impl Drivers {
    /// Carries out every step that is due. They may be thousands, so the run can stop between two of them.
    pub(in crate::sim::drivers) fn script_acts(&mut self, cluster: &mut Cluster<'_>, is_wanted: &dyn Fn() -> bool) {
        if cluster.is_healed() {
            return;
        }
        let plan = Rc::clone(cluster.plan());
        let trigger = loop {
            match play_next(&mut Acting { drivers: self, cluster }, &plan) {
                Turn::Acted if is_wanted() => {}
                Turn::Acted | Turn::NoStepLeft => return,
                Turn::Waits(trigger) => break trigger,
            }
        };
        // A step can be late by the interval of the checks, and the runs of stored seeds depend on that. Only a time
        // with a fraction of a millisecond, and without a condition, is met exactly.
        let time = self.script.progress.time_of(trigger);
        let is_exact = trigger.when.is_none() && !time.0.is_multiple_of(1_000_000);
        let next_check = if is_exact { time } else { Cluster::now(cluster) + SCRIPT_POLL };
        cluster.set_timer(next_check, Timer::Script);
    }
}

impl Driver for Acting<'_, '_> {
    fn cluster(&self) -> &impl ClusterState {
        &*self.cluster
    }

    fn progress(&self) -> &Progress {
        &self.drivers.script.progress
    }

    fn progress_mut(&mut self) -> &mut Progress {
        &mut self.drivers.script.progress
    }

    fn draw(&mut self, count: usize) -> usize {
        self.drivers.script.stream.index(count)
    }

    fn on_step(&mut self, step: usize) {
        let now = self.cluster.now();
        self.cluster.timeline_mut().begin_step(now, step);
    }

    fn on_name(&mut self, name: &str, hosts: &[HostId]) {
        let named = self.cluster.hosts().named(hosts);
        self.cluster.timeline_mut().add_act("let", format!("{name} = {named}"));
    }

    fn on_action(&mut self, action: &Action) {
        let step = self.step();
        self.drivers.script.missed.on_action(self.cluster, step, action);
    }

    fn carry_out(&mut self, order: Order<'_>) {
        match order {
            Order::OnNodes { action, nodes, timing } => self.act_on_each(action, nodes, timing),
            Order::Reformat { nodes, format, controllers } => {
                for host in nodes {
                    let effect = Effect::Reformat { host, format, controllers: controllers.clone() };
                    self.try_inject(effects::wipe(self.cluster, self.drivers.operator.as_ref(), host, effect));
                }
            }
            Order::Move { nodes, to } => {
                if effects::may_move(self.cluster) {
                    self.cluster.prepare_restart(&nodes);
                }
                for (index, host) in nodes.into_iter().enumerate() {
                    self.try_inject(effects::move_node(self.cluster, host, to.get(index).copied()));
                }
            }
            Order::Cut { kind, between: Between { groups, links } } => {
                self.inject(Effect::CutBetween { kind, groups, links });
            }
            Order::CutLasts { links, lasting } => self.inject(Effect::CutLasts { links, lasting }),
            Order::ConnectOnly { groups, lasting } => self.inject(Effect::ConnectOnly { groups, lasting }),
            Order::Impair { impairment, nodes } => self.inject(Effect::Impair { impairment, hosts: nodes }),
            Order::ImpairLinks { impairment, all } => {
                let number = self.cluster.number_impairment(&impairment);
                for Between { groups, links } in all {
                    self.inject(Effect::ImpairLinks { impairment, number, groups, links });
                }
            }
            Order::Heal { hosts } => self.inject(Effect::Heal { hosts }),
            Order::HealLinks { groups } => self.inject(Effect::HealLinks { groups }),
            Order::ChangeVoters { goal, refused } => self.give_goal(goal, refused),
        }
    }

    /// Says why in the trace, too.
    fn miss(&mut self, cause: MissCause, why: String) {
        self.cluster.note(|| Act::remark([], &why));
        if cause == MissCause::StateOfRun {
            self.cluster.timeline_mut().add_miss(&why);
        }
        let step = self.step();
        self.drivers.script.missed.add(step, cause, why);
    }

    fn on_step_end(&mut self) {
        self.cluster.end_step();
    }
}

impl Acting<'_, '_> {
    fn act_on_each(&mut self, action: &Action, hosts: Vec<HostId>, timing: Timing<'_>) {
        if let Action::Advertise { .. } = action {
            self.cluster.prepare_restart(&hosts);
        }
        let step = self.step();
        for host in hosts {
            if let Some(moment) = timing.during {
                self.await_moment(action, host, moment);
            }
            if let Action::Shutdown { .. } = action {
                self.drivers.script.missed.await_exit(step, host);
            }
            let (operator, planned) = (self.drivers.operator.as_ref(), &mut self.drivers.planned_crashes);
            let effect = effects::on_node(self.cluster, operator, planned, action, host, timing);
            self.try_inject(effect);
        }
    }

    fn await_moment(&mut self, action: &Action, host: HostId, moment: &Moment) {
        let verb = if let Action::Kill(_) = action { "plan to kill" } else { "plan to crash" };
        let named = self.cluster.hosts().named(&[host]);
        self.cluster.timeline_mut().add_act(verb, named);
        if let Moment::File(FileMoment { at_most: Some(at_most), .. }) = *moment {
            let overdue = Cluster::now(self.cluster) + at_most;
            self.cluster.set_timer(overdue, Timer::OverdueCrash);
        }
        let step = self.step();
        match moment {
            Moment::Recovery => self.drivers.script.missed.await_recovery(step, host),
            Moment::Sync | Moment::File(_) => self.drivers.script.missed.await_crash(step, host),
        }
    }

    /// A step about voters is recorded even in a world without an operator.
    fn give_goal(&mut self, goal: Goal, refused: Option<i16>) {
        self.cluster.record_step(goal.step(refused));
        self.cluster.timeline_mut().add_act("ask the operator to", goal.to_string());
        let step = self.step();
        match &mut self.drivers.operator {
            Some(operator) => operator.add_goal_of_step(self.cluster, step, goal, refused),
            None => self.miss(MissCause::StateOfRun, format!("the run has no operator that could {goal}")),
        }
    }

    fn try_inject(&mut self, choice: Choice) {
        match choice {
            Ok(Some(effect)) => self.inject(effect),
            Ok(None) => {}
            Err(why_not) => self.miss(MissCause::StateOfRun, why_not),
        }
    }

    fn inject(&mut self, effect: Effect) {
        self.cluster.inject(self.drivers, Source::Step, effect);
    }

    fn step(&self) -> usize {
        self.progress().present_step()
    }
}
