//! Has the cluster inject the faults that the nemesis chooses, and the crashes that have waited for their moments.
//!
//! A fault may call the hooks of any driver, also of the one that has chosen it. So the choice is over before the fault begins.

use crate::interpreter::orders::Timing;
use crate::outcome::missed::MissedStep;
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::drivers::Drivers;
use crate::sim::drivers::nemesis::choices::Chooser;
use crate::sim::drivers::nemesis::nemesis::Delayed;
use crate::sim::drivers::planned_crashes::is_of_step;
use crate::sim::drivers::script::effects;
use crate::sim::hosts::PlannedRestart;
use crate::trace::event::Act;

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

    /// Stops the nodes whose moment has not come within its `at_most`.
    pub(super) fn inject_overdue_crashes(&mut self, cluster: &mut Cluster<'_>) {
        for host in cluster.roster().nodes() {
            let Some((kind, restart)) = self.planned_crashes.take_overdue(cluster.now(), host) else { continue };
            let lasting = if let PlannedRestart::After(lasting) = restart { Some(lasting) } else { None };
            cluster.note(|| Act::remark_on(host.0, "has not reached the moment in `during` within `at_most`"));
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
}

/// The driver that has planned a crash.
pub(super) fn source_of(restart: PlannedRestart) -> Source {
    if is_of_step(restart) { Source::Step } else { Source::Nemesis }
}
