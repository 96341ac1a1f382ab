//! The turns of the nemesis, and the faults that it delays.
//!
//! The plan says which kinds of fault are on, and how strong. Links and disks draw some kinds themselves, for each
//! message or operation. The nemesis chooses the others, one after another. It limits wipes and rot, so
//! that a correct quorum survives them. Some faults [wait for a role](crate::sim::drivers::nemesis::awaited_role) that is seldom hit.
//!
//! The stream `nemesis` draws the kind of fault of each turn (or none) and the pause after it. The stream `fault k`
//! draws the details of turn `k`, and `restart n` the time at which node `n` starts again. So a scenario can remove one
//! fault without changing the others.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::fault::Source;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::Effect;
use crate::sim::decide::{Decider, Stream, pick};
use crate::sim::drivers::nemesis::awaited_role::WaitingFault;
use crate::sim::drivers::nemesis::moments::CriticalMoment;
use crate::sim::drivers::planned_crashes::PlannedCrash;
use crate::sim::hosts::{Hosts, PlannedRestart};
use crate::sim::scheduled::Timer;

/// The state of the nemesis.
#[derive(Debug)]
pub struct Nemesis {
    pub(super) stream: Stream,
    turns: u64,
    /// The kinds that are injected here, each as often as it is strong.
    kinds: Vec<Fault>,
    /// Mean time between two faults.
    period: Duration,
    /// The faults that will hit a node later, by number. Each has the incarnation that it is meant for, if only one is.
    delayed: BTreeMap<u32, (HostId, Option<u32>, Delayed)>,
    delays: u32,
    /// A fault that waits until a node has a certain role.
    pub(super) waiting: Option<WaitingFault>,
    /// The faults that wait for a critical moment.
    pub(super) aimed: BTreeMap<CriticalMoment, WaitingFault>,
    /// The committed records in the logs that random wipes and rot have hit.
    pub(super) records_hit: u64,
    is_over: bool,
}

/// A fault that hits a node later than it was chosen.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Delayed {
    /// A crash during a sync, or a power loss soon after a kill.
    Crash { kind: Fault, restart: PlannedRestart },
    /// A fault that has waited for a role or a moment of this node.
    Waited(WaitingFault),
}

impl Nemesis {
    /// The nemesis of a plan.
    pub(crate) fn of(plan: &Plan, decider: &Decider) -> Nemesis {
        let mut stream = decider.stream("nemesis");
        let injected = plan.faults.iter().filter(|(kind, _)| is_injected_here(plan, **kind));
        let kinds: Vec<Fault> = injected.flat_map(|(&kind, &strength)| vec![kind; usize::from(strength)]).collect();
        let timeout = plan.settings.fetch_timeout.as_nanos() as u64;
        let period = Duration::from_nanos(stream.pause(timeout / 2, timeout * 4));
        let period = plan.dense.every.unwrap_or(period);
        Nemesis {
            stream,
            turns: 0,
            kinds,
            period,
            delayed: BTreeMap::new(),
            delays: 0,
            waiting: None,
            aimed: BTreeMap::new(),
            records_hit: 0,
            is_over: false,
        }
    }

    /// The number of faults that will hit later.
    pub fn under_way(&self) -> usize {
        self.delayed.len()
    }

    /// Continues with the draws of the last turn.
    pub(crate) fn return_to_last_turn(&mut self) {
        let turn = self.turns.saturating_sub(1);
        self.stream.turn_to(|| format!("fault {turn}"));
    }

    /// No more faults.
    pub fn stop(&mut self) {
        self.is_over = true;
        self.waiting = None;
    }

    /// A random duration, up to this many halves of a fetch timeout.
    pub(super) fn random_duration(&mut self, plan: &Plan, halves: u32) -> Duration {
        let most = plan.settings.fetch_timeout * halves / 2;
        Duration::from_nanos(self.stream.between(DURATION_NANOS_MIN, most.as_nanos() as u64))
    }

    /// The wrong clocks with which the nodes begin.
    pub(crate) fn first_faults(&mut self, cluster: &Cluster<'_>) -> Vec<Effect> {
        let mut effects = Vec::new();
        for host in cluster.roster().nodes() {
            effects.extend(cluster.hosts()[host].clock.drifts().then_some(Effect::Drift { host }));
            if cluster.plan().faults.contains_key(&Fault::Offset) {
                let by_ms = self.stream.around_zero(OFFSET_MS_MAX);
                effects.extend((by_ms != 0).then_some(Effect::MoveWallClock { host, kind: Fault::Offset, by_ms }));
            }
        }
        effects
    }

    /// Sets the timer for the first turn.
    pub(crate) fn start(&self, cluster: &mut Cluster<'_>) {
        if !self.kinds.is_empty() {
            cluster.set_timer(cluster.now() + self.period, Timer::Nemesis);
        }
    }

    /// The number of the next turn, unless the faults are over.
    pub(crate) fn begin_turn(&mut self) -> Option<u64> {
        if self.is_over {
            return None;
        }
        self.turns += 1;
        Some(self.turns - 1)
    }

    /// Draws the kind of fault of a turn. Returns it unless the turn has none, or its fault waits for a role or a moment.
    pub(crate) fn draw_kind(&mut self, plan: &Plan, turn: u64) -> Option<Fault> {
        self.stream.turn_to(|| "nemesis".to_owned());
        let drawn = self.stream.some_index(self.kinds.len());
        self.stream.turn_to(|| format!("fault {turn}"));
        let kind = drawn.map(|index| self.kinds[index]).filter(|&kind| !self.try_aim(plan, turn, kind))?;
        let Some(waiting) = WaitingFault::for_role(turn, kind, &mut self.stream) else { return Some(kind) };
        self.waiting = Some(waiting);
        None
    }

    /// Sets the timer for the next turn.
    pub(crate) fn end_turn(&mut self, cluster: &mut Cluster<'_>, turn: u64) {
        self.stream.turn_to(|| "nemesis".to_owned());
        let wait = Duration::from_nanos(self.stream.pause(1_000_000, 2 * self.period.as_nanos() as u64));
        self.stream.turn_to(|| format!("fault {turn}"));
        cluster.set_timer(cluster.now() + wait, Timer::Nemesis);
    }

    /// Lets a power loss follow half of the kills, while the cache may still hold bytes of the killed process.
    pub(crate) fn maybe_lose_power_soon(&mut self, cluster: &mut Cluster<'_>, host: HostId) {
        if cluster.plan().faults.contains_key(&Fault::Power) && self.stream.chance(1, 2) {
            let soon = self.random_duration(cluster.plan(), 1);
            self.delay(
                cluster,
                soon,
                (host, None),
                Delayed::Crash { kind: Fault::Power, restart: PlannedRestart::Drawn },
            );
        }
    }

    /// Lets a planned crash hit during a sync that has just begun, and takes this long.
    pub(crate) fn crash_within(
        &mut self,
        cluster: &mut Cluster<'_>,
        host: HostId,
        crash: PlannedCrash,
        takes: Duration,
    ) {
        let within = Duration::from_nanos(self.stream.between(0, takes.as_nanos() as u64));
        let victim = (host, Some(cluster.hosts()[host].incarnation));
        self.delay(cluster, within, victim, Delayed::Crash { kind: crash.kind, restart: crash.restart });
    }

    /// The delayed fault of this number and its victim, unless the faults are over or the process is gone.
    pub(crate) fn take_delayed(&mut self, hosts: &Hosts, number: u32) -> Option<(HostId, Delayed)> {
        let (host, incarnation, fault) = self.delayed.remove(&number).filter(|_| !self.is_over)?;
        let is_there = incarnation.map_or(hosts[host].is_started(), |meant| hosts[host].incarnation == meant);
        is_there.then_some((host, fault))
    }

    /// The time until a node that has gone down starts again.
    pub(crate) fn draw_restart(&mut self, plan: &Plan, host: HostId) -> Duration {
        let (soon, late) = (50_000_000, plan.settings.fetch_timeout.as_nanos() as u64);
        self.stream.turn_to(|| format!("restart {}", host.0));
        let after = self.stream.decide(DURATION_NANOS_MIN, |prng| match prng.chance(1, 2) {
            true => pick(prng, DURATION_NANOS_MIN, soon),
            false => pick(prng, DURATION_NANOS_MIN, late),
        });
        self.return_to_last_turn();
        Duration::from_nanos(after.clamp(DURATION_NANOS_MIN, late.max(soon)))
    }

    pub(super) fn delay(
        &mut self,
        cluster: &mut Cluster<'_>,
        wait: Duration,
        (host, incarnation): (HostId, Option<u32>),
        fault: Delayed,
    ) {
        self.delayed.insert(self.delays, (host, incarnation, fault));
        cluster.set_timer(cluster.now() + wait, Timer::DelayedFault(self.delays));
        self.delays += 1;
    }
}

/// Whether the nemesis injects this kind of fault. Torn batches need power losses, and a scenario with steps decides
/// itself when these happen, unless it allows them at any time.
fn is_injected_here(plan: &Plan, kind: Fault) -> bool {
    match kind.row().source {
        Source::Nemesis => true,
        Source::PowerLoss => plan.steps.is_empty() || plan.faults.contains_key(&Fault::Power),
        Source::Ambient => false,
    }
}

/// The shortest duration of a fault, in nanoseconds.
const DURATION_NANOS_MIN: u64 = 1_000_000;

/// The largest error of a wall clock at the start, in milliseconds: an hour.
const OFFSET_MS_MAX: u32 = 3_600_000;
