//! Injects faults at random times.
//!
//! The plan says which kinds of fault are on, and how strong. Links and disks draw some kinds themselves, for each
//! message or operation. The nemesis injects the others, one after another, and ends them. It limits wipes and rot, so
//! that a correct quorum survives them. Some faults [wait for a role](crate::sim::faults::awaited_role) that is seldom hit.
//!
//! The stream `nemesis` draws the kind of fault of each turn (or none) and the pause after it. The stream `fault k`
//! draws the details of turn `k`, and `restart n` the time at which node `n` starts again. So a scenario can remove one
//! fault without changing the others.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::check::Damage;
use crate::node::Input;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::fault::Source;
use crate::scenario::script::impairment::Impairment;
use crate::scenario::script::{Action, Target};
use crate::sim::HostId;
use crate::sim::context::context;
use crate::sim::decide::{Decider, Stream, pick};
use crate::sim::faults::awaited_role::WaitingFault;
use crate::sim::faults::enacted::{dies_in_recovery, of_clock, of_crash, timed};
use crate::sim::faults::moments::CriticalMoment;
use crate::sim::hosts::{CrashMoment, PlannedCrash, PlannedRestart};
use crate::sim::image::unsynced_sectors;
use crate::sim::queue::Queue;
use crate::sim::world::{ScheduledEvent, World};
use crate::time::Instant;
use crate::trace::phrase::NodeFault;

/// The state of the nemesis.
#[derive(Debug)]
pub struct Nemesis {
    pub(super) stream: Stream,
    turns: u64,
    /// The kinds that are injected here, each as often as it is strong.
    kinds: Vec<Fault>,
    /// Mean time between two faults.
    period: Duration,
    /// The ends and consequences of the faults under way, by number.
    ends: BTreeMap<u32, FaultEnd>,
    ends_scheduled: u32,
    /// A fault that waits until a node has a certain role.
    pub(super) waiting: Option<WaitingFault>,
    /// The faults that wait for a critical moment.
    pub(super) aimed: BTreeMap<CriticalMoment, WaitingFault>,
    /// The node that the next fault hits; without it, the fault chooses one.
    pub(super) chosen: Option<HostId>,
    /// The committed records in the logs that random wipes and rot have hit.
    records_hit: u64,
    is_over: bool,
}

/// The end or a later part of a fault.
#[derive(Clone, Debug)]
pub(super) enum FaultEnd {
    /// Heal these links.
    Heal(Vec<(HostId, HostId)>),
    /// A power loss soon after a kill.
    PowerLoss(HostId),
    /// A fault that has waited for the role of this node, if the process is still the same.
    Hit { host: HostId, incarnation: u32, fault: WaitingFault },
    /// A crash during a sync, if the process is still the same.
    Crash { host: HostId, incarnation: u32, kind: Fault, restart: PlannedRestart },
}

impl Nemesis {
    /// The nemesis of a plan.
    pub(crate) fn of(plan: &Plan, decider: &Decider) -> Nemesis {
        let mut stream = decider.stream("nemesis");
        let injected = plan.faults.iter().filter(|(kind, _)| is_injected_here(plan, **kind));
        let kinds: Vec<Fault> = injected.flat_map(|(&kind, &strength)| vec![kind; usize::from(strength)]).collect();
        let timeout = plan.settings.fetch_timeout.as_nanos() as u64;
        let period = Duration::from_nanos(stream.pause(timeout / 2, timeout * 4));
        let (ends, waiting, chosen) = (BTreeMap::new(), None, None);
        Nemesis {
            stream,
            turns: 0,
            kinds,
            period,
            ends,
            ends_scheduled: 0,
            waiting,
            aimed: BTreeMap::new(),
            chosen,
            records_hit: 0,
            is_over: false,
        }
    }

    /// The number of faults under way.
    pub fn under_way(&self) -> usize {
        self.ends.len()
    }

    /// Continues with the draws of the last turn.
    pub(super) fn return_to_last_turn(&mut self) {
        let turn = self.turns.saturating_sub(1);
        self.stream.turn_to(|| format!("fault {turn}"));
    }

    /// Forgets the ends of cuts that a step has healed. Each would heal a later cut of its link.
    pub(super) fn forget_cuts(&mut self, is_healed: impl Fn(HostId) -> bool) {
        for end in self.ends.values_mut() {
            if let FaultEnd::Heal(links) = end {
                links.retain(|&(from, to)| !is_healed(from) && !is_healed(to));
            }
        }
    }

    /// The numbers of the cuts under way.
    pub(super) fn cuts(&self) -> Vec<u32> {
        self.ends.iter().filter(|(_, end)| matches!(end, FaultEnd::Heal(_))).map(|(&number, _)| number).collect()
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

    pub(super) fn end_after(&mut self, queue: &mut Queue<ScheduledEvent>, now: Instant, wait: Duration, end: FaultEnd) {
        let number = self.ends_scheduled;
        self.ends_scheduled += 1;
        self.ends.insert(number, end);
        queue.push(now + wait, ScheduledEvent::Relief { number });
    }

    /// Lets a power loss follow half of the kills, while the cache may still hold bytes of the killed process.
    pub(super) fn maybe_lose_power_soon(
        &mut self,
        queue: &mut Queue<ScheduledEvent>,
        plan: &Plan,
        now: Instant,
        victim: HostId,
    ) {
        if plan.faults.contains_key(&Fault::Power) && self.stream.chance(1, 2) {
            let soon = self.random_duration(plan, 1);
            self.end_after(queue, now, soon, FaultEnd::PowerLoss(victim));
        }
    }
}

impl World<'_> {
    /// Injects the faults that last for the whole run, and schedules the first of the others.
    pub(crate) fn begin_nemesis(&mut self) {
        for host in self.roster.nodes() {
            if self.hosts[host].clock.drifts() {
                self.faults.counts.add_described(Fault::Drift, || format!("the clock of n{} drifts", host.0));
                let ppm = self.hosts[host].clock.drift_ppm();
                self.faults.enacted.record(self.now, || of_clock(Fault::Drift, host, ppm));
            }
            if self.plan.faults.contains_key(&Fault::Offset) {
                let offset = self.faults.nemesis.stream.around_zero(OFFSET_MS_MAX);
                self.move_wall_clock(Fault::Offset, host, offset);
            }
        }
        if let Some(odds) = self.plan.dense.held {
            self.network.hold_packets(odds, self.plan.settings.election_timeout);
        }
        self.faults.nemesis.period = self.plan.dense.every.unwrap_or(self.faults.nemesis.period);
        if !self.faults.nemesis.kinds.is_empty() {
            self.queue.push(self.now + self.faults.nemesis.period, ScheduledEvent::Nemesis);
        }
    }

    /// Injects one fault, and schedules the next.
    pub(crate) fn nemesis_acts(&mut self) {
        if self.faults.nemesis.is_over {
            return;
        }
        let nemesis = &mut self.faults.nemesis;
        let turn = nemesis.turns;
        nemesis.turns += 1;
        nemesis.stream.turn_to(|| "nemesis".to_owned());
        let drawn = nemesis.stream.some_index(nemesis.kinds.len());
        nemesis.stream.turn_to(|| format!("fault {turn}"));
        let drawn = drawn.map(|index| nemesis.kinds[index]);
        if let Some(kind) = drawn.filter(|&kind| !self.faults.nemesis.try_aim(&self.plan, turn, kind)) {
            match WaitingFault::for_role(turn, kind, &mut self.faults.nemesis.stream) {
                Some(waiting) => self.faults.nemesis.waiting = Some(waiting),
                None => self.inject(kind),
            }
        }
        self.maybe_spot_check(None);
        let nemesis = &mut self.faults.nemesis;
        nemesis.stream.turn_to(|| "nemesis".to_owned());
        let wait = Duration::from_nanos(nemesis.stream.pause(1_000_000, 2 * nemesis.period.as_nanos() as u64));
        nemesis.stream.turn_to(|| format!("fault {turn}"));
        self.queue.push(self.now + wait, ScheduledEvent::Nemesis);
    }

    /// Carries out what was scheduled for the end of a fault.
    pub(crate) fn nemesis_ends(&mut self, number: u32) {
        match self.faults.nemesis.ends.remove(&number) {
            // After the faults all links are healed already, and later cuts belong to a drill.
            Some(FaultEnd::Heal(links)) if !self.faults.nemesis.is_over && !links.is_empty() => {
                self.end_cut(links);
            }
            Some(FaultEnd::PowerLoss(host)) if self.hosts[host].is_started() && !self.faults.nemesis.is_over => {
                self.inject_power_loss(&[host]);
            }
            Some(FaultEnd::Crash { host, incarnation, kind, restart })
                if self.hosts[host].incarnation == incarnation && !self.faults.nemesis.is_over =>
            {
                match (restart, kind) {
                    (PlannedRestart::Drawn, Fault::Power) => self.inject_power_loss(&[host]),
                    (PlannedRestart::Drawn, _) => self.kill_and_restart(host),
                    (PlannedRestart::ByStep, _) => self.step_crashes(kind, host, None),
                    (PlannedRestart::After(lasting), _) => self.step_crashes(kind, host, Some(lasting)),
                }
            }
            Some(FaultEnd::Hit { host, incarnation, fault })
                if self.hosts[host].incarnation == incarnation && !self.faults.nemesis.is_over =>
            {
                self.hit(host, fault);
            }
            Some(FaultEnd::Heal(_) | FaultEnd::PowerLoss(_) | FaultEnd::Crash { .. } | FaultEnd::Hit { .. }) | None => {
            }
        }
    }

    pub(super) fn inject(&mut self, kind: Fault) {
        match kind {
            Fault::Cut => self.inject_cut(Fault::Cut),
            Fault::CutOneWay => self.inject_cut(Fault::CutOneWay),
            Fault::Isolate => self.inject_isolation(),
            Fault::Reset => self.inject_reset(),
            Fault::Kill => self.inject_crash(Fault::Kill),
            Fault::Torn | Fault::LostSectors => self.inject_torn_write(),
            Fault::Power => {
                let all: Vec<HostId> = self.roster.nodes().collect();
                match self.faults.nemesis.stream.chance(1, 6) {
                    true => self.inject_power_loss(&all),
                    false => self.inject_crash(Fault::Power),
                }
            }
            Fault::KillInRecovery => self.inject_kill_in_recovery(),
            Fault::Pause => self.inject_pause(),
            Fault::Wipe => self.inject_wipe(),
            Fault::Rot => self.inject_rot(),
            Fault::Shutdown => self.inject_shutdown(),
            Fault::Resign => self.inject_resignation(),
            Fault::Jump => self.inject_jump(),
            Fault::DiskFull => self.inject_full_disk(),
            Fault::Move => self.inject_move(),
            Fault::Advertise => self.inject_advertise(),
            Fault::TaskStall => self.inject_task_stall(),
            ambient => unreachable!("{ambient:?} is not injected by the nemesis"),
        }
    }

    /// The node that a fault hits: a running one, and in half of the cases the leader.
    pub(super) fn victim(&mut self, kind: Fault) -> Option<HostId> {
        let victim = self.faults.nemesis.chosen.take().or_else(|| self.draw_victim())?;
        if let Some(role) = self.hosts[victim].role() {
            self.observers.coverage.hit_by(kind, role);
        }
        Some(victim)
    }

    fn draw_victim(&mut self) -> Option<HostId> {
        let leader = self.hosts.leader();
        if self.faults.nemesis.stream.chance(1, 2) && leader.is_some() {
            return leader;
        }
        let running: Vec<HostId> = self.hosts.iter().filter(|host| host.is_started()).map(|host| host.id).collect();
        let down = self.hosts.len() - running.len();
        if running.is_empty() || (down > self.roster.minority() && !self.faults.nemesis.stream.chance(1, 5)) {
            return None;
        }
        Some(running[self.faults.nemesis.stream.index(running.len())])
    }

    fn inject_reset(&mut self) {
        let stream = &mut self.faults.nemesis.stream;
        if self.network.reset_one(context!(self), |standing| stream.index(standing)) {
            self.faults.counts.add(Fault::Reset);
            self.recorder.fault(self.now, Some(Fault::Reset), || "a connection is reset".to_owned());
        }
    }

    /// Kills a node or cuts its power, at once, between two file operations, or during its next sync. Bugs in recovery concern
    /// bytes that are written but not synced, and mostly there are few.
    fn inject_crash(&mut self, kind: Fault) {
        let Some(host) = self.victim(kind) else { return };
        if self.try_plan_random_stop(host, kind) {
            return;
        }
        let state = &mut self.hosts[host];
        if state.is_up() && !state.is_paused && self.faults.nemesis.stream.chance(1, 2) {
            let (moment, restart) = (CrashMoment::AnySync, PlannedRestart::Drawn);
            state.falls_in_sync = Some(PlannedCrash { kind, moment, restart });
            return;
        }
        match kind {
            Fault::Power => self.inject_power_loss(&[host]),
            _ => self.kill_and_restart(host),
        }
    }

    /// Cuts a node's power during a sync of several sectors. At a random time a power loss hardly ever tears a batch,
    /// because the unsynced bytes mostly lie in one sector.
    fn inject_torn_write(&mut self) {
        let Some(host) = self.victim(Fault::Torn) else { return };
        // Two sectors may be one batch. More are unsynced only if batches have gathered behind a slow sync.
        let sectors = self.faults.nemesis.stream.between(2, TORN_SECTORS_MAX) as usize;
        let state = &mut self.hosts[host];
        if state.is_up() {
            let (moment, restart) = (CrashMoment::Tearing { sectors }, PlannedRestart::Drawn);
            state.falls_in_sync = Some(PlannedCrash { kind: Fault::Power, moment, restart });
        }
    }

    /// A sync has begun, and will take this long. A planned crash may have waited for it.
    pub(crate) fn sync_begins(&mut self, host: HostId, takes: Duration) {
        let state = &mut self.hosts[host];
        let is_moment = |planned: &mut PlannedCrash| match planned.moment {
            CrashMoment::AnySync => true,
            CrashMoment::Tearing { sectors } => unsynced_sectors(&state.disk) >= sectors,
        };
        let Some(PlannedCrash { kind, restart, .. }) = state.falls_in_sync.take_if(is_moment) else { return };
        let incarnation = state.incarnation;
        let within = Duration::from_nanos(self.faults.nemesis.stream.between(0, takes.as_nanos() as u64));
        self.faults.nemesis.end_after(
            &mut self.queue,
            self.now,
            within,
            FaultEnd::Crash { host, incarnation, kind, restart },
        );
    }

    fn kill_and_restart(&mut self, victim: HostId) {
        self.faults.counts.add(Fault::Kill);
        self.recorder.fault(self.now, Some(Fault::Kill), || format!("n{} killed", victim.0));
        self.kill(victim);
        let lasting = self.restart_later(victim);
        self.faults.enacted.record(self.now, || of_crash(Fault::Kill, victim, Some(lasting)));
        self.faults.nemesis.maybe_lose_power_soon(&mut self.queue, &self.plan, self.now, victim);
    }

    fn inject_power_loss(&mut self, hosts: &[HostId]) {
        for &host in hosts {
            if self.hosts[host].is_started() {
                self.faults.counts.add(Fault::Power);
                self.recorder.fault(self.now, Some(Fault::Power), || NodeFault::PowerLoss.on(host.0));
                self.power_off(host);
                let lasting = self.restart_later(host);
                self.faults.enacted.record(self.now, || of_crash(Fault::Power, host, Some(lasting)));
            }
        }
    }

    fn inject_kill_in_recovery(&mut self) {
        let Some(victim) = self.victim(Fault::KillInRecovery) else { return };
        let after = self.faults.nemesis.stream.between(0, 6);
        self.recorder.fault(self.now, Some(Fault::KillInRecovery), || {
            format!("n{} killed, and again while it recovers", victim.0)
        });
        self.kill(victim);
        self.hosts[victim].dies_in_boot_after = Some((after, Fault::Kill));
        let lasting = self.restart_later(victim);
        self.faults.enacted.record(self.now, || dies_in_recovery(Fault::Kill, victim));
        self.faults.enacted.record(self.now, || of_crash(Fault::Kill, victim, Some(lasting)));
    }

    fn inject_pause(&mut self) {
        let Some(victim) = self.victim(Fault::Pause) else { return };
        if self.hosts[victim].is_paused || !self.hosts[victim].is_up() {
            return;
        }
        self.faults.counts.add(Fault::Pause);
        let lasts = self.faults.nemesis.random_duration(&self.plan, 3);
        self.recorder.fault(self.now, Some(Fault::Pause), || NodeFault::Pause.lasting(victim.0, lasts));
        self.faults.enacted.record(self.now, || Action::Pause { target: Target::Id(victim.0), lasting: Some(lasts) });
        self.hosts[victim].pause(&mut self.queue, self.now, Some(lasts));
    }

    /// Replaces the disk of a voter, or of any node if the voters may change, unless that could lose committed records.
    fn inject_wipe(&mut self) {
        let all_up = self.hosts.iter().all(|host| host.is_up() && host.marks.damage == Damage::None);
        let mut victims: Vec<HostId> = match self.membership.may_change() {
            true => self.roster.nodes().collect(),
            false => self.roster.voters().iter().copied().filter(|_| all_up).collect(),
        };
        victims.retain(|&victim| {
            self.faults.nemesis.chosen.is_none_or(|chosen| chosen == victim) && self.may_wipe(victim)
        });
        if victims.is_empty() {
            return;
        }
        let victim = victims[self.faults.nemesis.stream.index(victims.len())];
        let Some(records) = self.affordable_loss(victim) else { return };
        self.faults.nemesis.records_hit += records;
        self.try_wipe(victim, Action::Wipe(Target::Id(victim.0)));
    }

    /// Damages synced bytes of a node, unless that could lose committed records.
    fn inject_rot(&mut self) {
        let Some(victim) = self.victim(Fault::Rot) else { return };
        let Some(records) = self.affordable_loss(victim) else { return };
        if self.rot(victim) {
            self.faults.nemesis.records_hit += records;
            let lasting = self.restart_later(victim);
            self.faults.enacted.record(self.now, || timed(Action::Rot(Target::Id(victim.0)), Some(lasting)));
        }
    }

    /// The records that a node must copy again if it loses its log; `None` if random faults have made nodes copy too many. Without
    /// this limit, the cost of a run whose nodes keep their logs would grow with the square of its duration.
    fn affordable_loss(&self, victim: HostId) -> Option<u64> {
        let committed = self.run_judge.judge().ledger().committed_end().0;
        // A snapshot replaces the cleaned records, but the judge compares them again.
        let cleaned = self.hosts[victim].disk.log_start().0.min(committed);
        let records = committed - cleaned + cleaned / 4;
        (self.faults.nemesis.records_hit + records <= RECORDS_HIT_FREELY + COPIES_MAX * committed).then_some(records)
    }

    /// Kills a node, replaces its disk by an empty one, and starts it again later.
    pub(crate) fn wipe(&mut self, victim: HostId) {
        if self.hosts[victim].is_started() {
            self.kill(victim);
        }
        self.wipe_disk(victim);
        self.restart_later(victim);
    }

    fn inject_shutdown(&mut self) {
        let Some(victim) = self.victim(Fault::Shutdown) else { return };
        if !self.hosts[victim].is_up() || self.hosts[victim].is_paused {
            return;
        }
        self.faults.counts.add(Fault::Shutdown);
        self.recorder.fault(self.now, Some(Fault::Shutdown), || format!("n{} is asked to stop", victim.0));
        let within = Duration::from_millis(500);
        self.faults.enacted.record(self.now, || Action::Shutdown { target: Target::Id(victim.0), within });
        self.shut_down(victim, within);
    }

    /// Asks a node to stop.
    pub(crate) fn shut_down(&mut self, host: HostId, within: Duration) {
        let deadline = self.hosts[host].clock.read(self.now).monotonic + within;
        self.node_step(host, Input::Shutdown { deadline });
    }

    /// A node has stopped. It starts again later, unless a step keeps it down.
    pub(crate) fn stopped_gracefully(&mut self, host: HostId) {
        if !self.faults.script.keeps_down(host) {
            self.restart_later(host);
        }
    }

    fn inject_resignation(&mut self) {
        let Some(leader) = self.hosts.leader().filter(|&leader| !self.hosts[leader].is_paused) else { return };
        self.faults.counts.add(Fault::Resign);
        self.recorder.fault(self.now, Some(Fault::Resign), || format!("n{} is asked to resign", leader.0));
        self.faults.enacted.record(self.now, || Action::Resign(Target::Id(leader.0)));
        self.node_step(leader, Input::Resign);
    }

    fn inject_full_disk(&mut self) {
        let Some(victim) = self.victim(Fault::DiskFull) else { return };
        let lasting = Some(self.faults.nemesis.random_duration(&self.plan, 3));
        self.impair(&Impairment { kind: Fault::DiskFull, by: (0, 0), odds: (1, 1), lasting }, &[victim]);
    }

    /// The rarer the stalls are, the longer they may be, so that the node still gets its work done.
    fn inject_task_stall(&mut self) {
        let Some(victim) = self.victim(Fault::TaskStall) else { return };
        let lasting = Some(self.faults.nemesis.random_duration(&self.plan, 8));
        let one_in = 1 << self.faults.nemesis.stream.between(2, 7);
        let longest =
            (self.plan.settings.election_timeout * one_in / 32).min(Duration::from_secs(60)).as_nanos() as i64;
        let (by, odds) = ((longest, longest), (1, one_in.into()));
        self.impair(&Impairment { kind: Fault::TaskStall, by, odds, lasting }, &[victim]);
    }

    fn inject_jump(&mut self) {
        let host = HostId(self.faults.nemesis.stream.index(self.hosts.len()) as u32);
        let by = self.faults.nemesis.stream.around_zero(JUMP_MS_MAX);
        self.move_wall_clock(Fault::Jump, host, by);
    }

    fn move_wall_clock(&mut self, kind: Fault, host: HostId, by: i64) {
        if by != 0 {
            self.faults.counts.add(kind);
            self.recorder.fault(self.now, Some(kind), || format!("the wall clock of n{} moves by {by} ms", host.0));
            self.faults.enacted.record(self.now, || of_clock(Fault::Jump, host, by));
            self.hosts[host].clock.jump(by);
        }
    }

    /// Schedules the start of a host that is down, and returns the time until then.
    pub(crate) fn restart_later(&mut self, host: HostId) -> Duration {
        let soon = 50_000_000;
        let late = self.plan.settings.fetch_timeout.as_nanos() as u64;
        let stream = &mut self.faults.nemesis.stream;
        stream.turn_to(|| format!("restart {}", host.0));
        let after = stream.decide(DURATION_NANOS_MIN, |prng| match prng.chance(1, 2) {
            true => pick(prng, DURATION_NANOS_MIN, soon),
            false => pick(prng, DURATION_NANOS_MIN, late),
        });
        let after = Duration::from_nanos(after.clamp(DURATION_NANOS_MIN, late.max(soon)));
        self.faults.nemesis.return_to_last_turn();
        let incarnation = self.hosts[host].incarnation;
        self.queue.push(self.now + after, ScheduledEvent::Restart { host, incarnation });
        after
    }

    pub(crate) fn restart(&mut self, host: HostId, incarnation: u32) {
        let state = &self.hosts[host];
        if state.incarnation == incarnation && !state.is_started() {
            self.faults.enacted.record_restart(self.now, host);
            self.start(host);
        }
    }

    pub(crate) fn continue_if(&mut self, host: HostId, incarnation: u32) {
        let state = &self.hosts[host];
        if state.incarnation == incarnation && state.continues_at == Some(self.now) {
            self.go_on(host);
        }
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

/// The most unsynced sectors for which a planned power loss waits.
const TORN_SECTORS_MAX: u64 = 3;

/// Random wipes and rot hit so many records, which few short runs reach, and the committed log so many times more.
const RECORDS_HIT_FREELY: u64 = 20_000;
const COPIES_MAX: u64 = 4;

/// The shortest duration of a fault, in nanoseconds.
const DURATION_NANOS_MIN: u64 = 1_000_000;

/// The largest error of a wall clock at the start, in milliseconds: an hour.
const OFFSET_MS_MAX: u32 = 3_600_000;

/// The largest jump of a wall clock, in milliseconds: a minute.
const JUMP_MS_MAX: u32 = 60_000;
