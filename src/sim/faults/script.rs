//! The steps of a scenario: each waits for its condition, then names nodes, then acts.

use std::rc::Rc;
use std::time::Duration;

use crate::check::kinds::driver::Kind;
use crate::ids::{Epoch, Offset};
use crate::node::Input;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::script::{Action, Moment, Target, Trigger};
use crate::sim::HostId;
use crate::sim::decide::{Decider, Stream};
use crate::sim::drivers::operator::Goal;
use crate::sim::faults::enacted::{dies_in_recovery, of_crash, timed};
use crate::sim::faults::targets::leaves_out_named;
use crate::sim::hosts::{CrashMoment, PlannedCrash, PlannedRestart, State};
use crate::sim::roster::Roster;
use crate::sim::world::{ScheduledEvent, World};
use crate::sort::Sort;
use crate::time::Instant;
use crate::trace::phrase::NodeFault;

/// The progress of the steps.
#[derive(Debug)]
pub struct Script {
    pub(super) stream: Stream,
    /// The next step.
    next: usize,
    steps: usize,
    pub(super) armed: Armed,
    /// The nodes that steps have named.
    pub(super) names: Vec<(String, Vec<HostId>)>,
    /// Nodes that stay down until a step starts them.
    down: Vec<HostId>,
    /// The largest high watermark that each node has reached.
    pub(super) high_watermarks: Vec<Offset>,
    /// The last log end of each node.
    pub(super) log_ends: Vec<Offset>,
    /// The largest log end that any node has reached.
    log_end: Offset,
    /// The epoch in which a node with another core first knew a committed record. The judge may not be able to read its log.
    first_commit: Option<Epoch>,
    /// The writes that were acknowledged since the previous step.
    pub(crate) acknowledged: u64,
    /// Whether a condition waits for them.
    counts_writes: bool,
}

/// The values at the time of the previous step, with which conditions are compared.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Armed {
    pub at: Instant,
    pub high_watermark: Offset,
    pub log_end: Offset,
}

impl Script {
    /// The script of a plan, before its first step.
    pub(crate) fn of(plan: &Plan, decider: &Decider) -> Script {
        let nodes = Roster::initial(plan).node_count();
        Script {
            stream: decider.stream("script"),
            next: 0,
            steps: plan.steps.len(),
            armed: Armed::default(),
            names: Vec::new(),
            down: Vec::new(),
            high_watermarks: vec![Offset::ZERO; nodes],
            log_ends: vec![Offset::ZERO; nodes],
            log_end: Offset::ZERO,
            first_commit: None,
            acknowledged: 0,
            counts_writes: plan.conditions().any(|condition| condition.acknowledged.is_some()),
        }
    }

    /// Whether all steps are done.
    pub fn is_done(&self) -> bool {
        self.next >= self.steps
    }

    /// Whether this node stays down until a step starts it.
    pub fn keeps_down(&self, host: HostId) -> bool {
        self.down.contains(&host)
    }

    /// A node has started, by a step or by itself. Only a later step can keep it down after its next fault.
    pub fn on_started(&mut self, host: HostId) {
        self.down.retain(|&down| down != host);
    }

    /// Lets every node start again by itself, because the faults are over.
    pub fn keep_none_down(&mut self) {
        self.down.clear();
    }

    /// The progress, for messages.
    pub fn status(&self) -> String {
        if self.counts_writes {
            return format!(
                "{} of {} steps done, {} writes acknowledged since",
                self.next, self.steps, self.acknowledged
            );
        }
        let largest = self.largest();
        format!(
            "{} of {} steps done, largest high watermark {largest}, log end {}",
            self.next, self.steps, self.log_end
        )
    }

    /// Records the high watermark and the log end of a node.
    pub fn reached(&mut self, host: HostId, high_watermark: Option<Offset>, log_end: Offset) {
        let largest = &mut self.high_watermarks[host.index()];
        *largest = (*largest).max(high_watermark.unwrap_or_default());
        self.log_ends[host.index()] = log_end;
        self.log_end = self.log_end.max(log_end);
    }

    /// A node with another core knows a committed record in this epoch.
    pub fn knows_commit(&mut self, epoch: Epoch) {
        self.first_commit.get_or_insert(epoch);
    }

    /// The first of these epochs.
    pub fn first_commit(&self) -> Option<Epoch> {
        self.first_commit
    }

    pub(super) fn largest(&self) -> Offset {
        self.high_watermarks.iter().copied().max().unwrap_or_default()
    }

    fn arm(&self, at: Instant) -> Armed {
        Armed { at, high_watermark: self.largest(), log_end: self.log_end }
    }

    /// A violation if the next step has waited too long for its condition.
    pub(crate) fn stuck_step(&self, plan: &Plan, now: Instant) -> Option<Kind> {
        let trigger = &plan.steps.get(self.next)?.trigger;
        let could_fire = (self.armed.at + trigger.after.unwrap_or_default())
            .max(Instant::ZERO + trigger.at.unwrap_or_default().max(plan.duration));
        let is_late = now.since(Instant::ZERO) >= could_fire.since(Instant::ZERO) + STEP_PATIENCE;
        let (step, status) = (self.next + 1, || self.status());
        is_late.then(|| Kind::StepStuck { step, owed: STEP_PATIENCE, status: status() })
    }

    /// The time for which a step waits, if it waits for one.
    pub(super) fn time_of(&self, trigger: &Trigger) -> Instant {
        let after = self.armed.at + trigger.after.unwrap_or_default();
        after.max(Instant::ZERO + trigger.at.unwrap_or_default())
    }
}

impl World<'_> {
    /// Carries out every step that is due.
    pub(crate) fn script_acts(&mut self) {
        if self.ending.settle.has_begun() {
            return;
        }
        let plan = Rc::clone(&self.plan);
        while let Some(step) = plan.steps.get(self.faults.script.next) {
            if !self.cluster().is_due(step) {
                // A step can be late by the interval of the checks, and the runs of stored seeds depend on that. Only a time
                // with a fraction of a millisecond, and without a condition, is met exactly.
                let time = self.faults.script.time_of(&step.trigger);
                let is_exact = step.trigger.when.is_none() && !time.0.is_multiple_of(1_000_000);
                let next = if is_exact { time } else { self.now + SCRIPT_POLL };
                self.queue.push(next, ScheduledEvent::Script);
                return;
            }
            let first = self.faults.script.names.len();
            // `any` and `rest` leave out the nodes that have another name, so their turn comes last.
            let mut bind: Vec<(usize, &(String, Target))> = step.bind.iter().enumerate().collect();
            bind.sort_stable_by_key(|(index, (_, target))| leaves_out_named(target, &step.bind[..*index]));
            for (_, (name, target)) in bind {
                let taken: Vec<HostId> =
                    self.faults.script.names[first..].iter().flat_map(|(_, hosts)| hosts.clone()).collect();
                let hosts = self.resolve(target, &taken);
                self.faults.script.names.push((name.clone(), hosts));
            }
            for action in &step.actions {
                self.act(action);
            }
            self.faults.script.next += 1;
            self.faults.script.acknowledged = 0;
            self.faults.script.armed = self.faults.script.arm(self.now);
        }
    }

    /// Whether `until` holds; `None` if the plan has none. It counts from the last step on.
    pub(crate) fn until_holds(&self) -> Option<bool> {
        let until = self.plan.until.as_ref()?;
        Some(self.faults.script.is_done() && self.cluster().holds(until, self.faults.script.armed))
    }

    fn act(&mut self, action: &Action) {
        match action {
            Action::OneOf(actions) => {
                let drawn = self.faults.script.stream.index(actions.len());
                self.act(&actions[drawn]);
            }
            Action::Impair { .. } | Action::ImpairLinks { .. } | Action::Heal | Action::HealNodes(_) => {
                self.act_on_impairments(action);
            }
            Action::Partition(_) | Action::Cut(_) | Action::CutOneWay(_) | Action::Isolate(_) => {
                let links = self.act_cut(action);
                self.enact_cut(&links, None);
            }
            Action::AddVoter { nodes, refused } => self.give_goals(nodes, Goal::Add, *refused),
            Action::RemoveVoter { nodes, refused } => self.give_goals(nodes, Goal::Remove, *refused),
            Action::UpgradeQuorum { refused } => self.give_goal(Goal::Upgrade, *refused),
            Action::Reformat { nodes, format, controllers } => self.reformat(nodes, *format, controllers.as_ref()),
            Action::Move { nodes, to } => self.move_nodes(nodes, to.as_ref()),
            Action::Advertise { nodes, address } => {
                self.resolve(nodes, &[]).into_iter().for_each(|host| self.advertise(host, *address));
            }
            Action::Timed { action, during, lasting } => self.act_timed(action, during.as_ref(), *lasting),
            Action::Crash(target)
            | Action::Kill(target)
            | Action::Restart(target)
            | Action::Wipe(target)
            | Action::Rot(target)
            | Action::Resign(target) => {
                for host in self.resolve(target, &[]) {
                    self.act_on(action, host);
                }
            }
            Action::Shutdown { target, within } => {
                for host in self.resolve(target, &[]) {
                    self.act_shutdown(host, *within);
                }
            }
            Action::Pause { target, lasting } => {
                for host in self.resolve(target, &[]) {
                    self.act_pause(host, *lasting);
                }
            }
        }
    }

    fn act_on(&mut self, action: &Action, host: HostId) {
        let is_started = self.hosts[host].is_started();
        match action {
            Action::Crash(_) => self.step_crashes(Fault::Power, host, None),
            Action::Kill(_) => self.step_crashes(Fault::Kill, host, None),
            Action::Restart(_) => {
                self.faults.enacted.record(self.now, || Action::Restart(Target::Id(host.0)));
                self.faults.script.down.retain(|&down| down != host);
                self.go_on(host);
                if !is_started {
                    self.recorder.fault(self.now, None, || format!("n{} started", host.0));
                    self.start(host);
                }
            }
            Action::Wipe(_) => _ = self.try_wipe(host, Action::Wipe(Target::Id(host.0))),
            Action::Rot(_) => self.step_rots(host, None),
            Action::Resign(_) if self.hosts.leader() == Some(host) && !self.hosts[host].is_paused => {
                self.faults.counts.add(Fault::Resign);
                self.recorder.fault(self.now, Some(Fault::Resign), || format!("n{} is asked to resign", host.0));
                self.faults.enacted.record(self.now, || Action::Resign(Target::Id(host.0)));
                self.node_step(host, Input::Resign);
            }
            _ => {}
        }
    }

    /// Ends the process of a node, by a kill or a power loss. It starts again after this time, or when a step starts it.
    pub(crate) fn step_crashes(&mut self, kind: Fault, host: HostId, lasting: Option<Duration>) {
        self.faults.enacted.record(self.now, || of_crash(kind, host, lasting));
        let state = &mut self.hosts[host];
        // A power loss also takes what a killed process has left in the cache.
        if !state.is_started() && (kind != Fault::Power || matches!(state.state, State::Dark)) {
            // The node is down already. This step decides when it starts, so the start that is scheduled is cancelled.
            state.incarnation += 1;
            return self.stays_down(host, lasting);
        }
        self.faults.counts.add(kind);
        match kind {
            Fault::Power => {
                self.recorder.fault(self.now, Some(kind), || NodeFault::PowerLoss.on(host.0));
                self.power_off(host);
            }
            _ => {
                self.recorder.fault(self.now, Some(kind), || format!("n{} killed", host.0));
                self.kill(host);
            }
        }
        self.stays_down(host, lasting);
    }

    /// Replaces the disk of a node for this action, if the budget allows it.
    pub(super) fn try_wipe(&mut self, host: HostId, action: Action) -> bool {
        if !self.may_wipe(host) {
            self.recorder
                .fault(self.now, None, || format!("n{} keeps its disk: no more durable faults are allowed", host.0));
            return false;
        }
        self.faults.counts.add(Fault::Wipe);
        self.recorder.fault(self.now, Some(Fault::Wipe), || NodeFault::DiskLoss.on(host.0));
        self.faults.enacted.record(self.now, || action);
        self.wipe(host);
        true
    }

    fn step_rots(&mut self, host: HostId, lasting: Option<Duration>) {
        if !self.rot(host) {
            let is_voter = self.may_vote_later(host);
            let why = match self.hosts[host].is_started() {
                false => "it is down",
                true if !is_voter => "it is no voter",
                true => "no more durable faults are allowed, or there is no recovery point",
            };
            return self.recorder.fault(self.now, None, || format!("n{} keeps its data: {why}", host.0));
        }
        self.faults.enacted.record(self.now, || timed(Action::Rot(Target::Id(host.0)), lasting));
        self.stays_down(host, lasting);
    }

    /// A node that has just gone down starts again after this time, or when a step starts it.
    pub(super) fn stays_down(&mut self, host: HostId, lasting: Option<Duration>) {
        self.faults.script.down.retain(|&down| down != host);
        match lasting {
            None => self.faults.script.down.push(host),
            Some(lasting) => {
                let incarnation = self.hosts[host].incarnation;
                self.queue.push(self.now + lasting, ScheduledEvent::Restart { host, incarnation });
            }
        }
    }

    /// Carries out an action that waits for a moment, or whose effect ends after a time.
    fn act_timed(&mut self, action: &Action, during: Option<&Moment>, lasting: Option<Duration>) {
        let restart = lasting.map_or(PlannedRestart::ByStep, PlannedRestart::After);
        let (target, kind) = match action {
            Action::Kill(target) => (target, Fault::Kill),
            Action::Crash(target) => (target, Fault::Power),
            Action::Rot(target) => {
                return self.resolve(target, &[]).into_iter().for_each(|host| self.step_rots(host, lasting));
            }
            cut => {
                let links = self.act_cut(cut);
                self.enact_cut(&links, lasting);
                return self.faults.nemesis.heal_after(&mut self.queue, self.now, lasting.unwrap_or_default(), links);
            }
        };
        for host in self.resolve(target, &[]) {
            match during {
                Some(Moment::File(moment)) => self.hosts[host].plan_stop(self.now, kind, moment.clone(), restart),
                None => self.step_crashes(kind, host, lasting),
                Some(Moment::Sync) => {
                    let planned = PlannedCrash { kind, moment: CrashMoment::AnySync, restart };
                    self.hosts[host].falls_in_sync = Some(planned);
                }
                Some(Moment::Recovery) => {
                    self.faults.enacted.record(self.now, || dies_in_recovery(kind, host));
                    self.hosts[host].dies_in_boot_after = Some((0, kind));
                }
            }
        }
    }

    fn act_shutdown(&mut self, host: HostId, within: Duration) {
        if self.hosts[host].is_paused {
            return;
        }
        self.faults.enacted.record(self.now, || Action::Shutdown { target: Target::Id(host.0), within });
        if !self.hosts[host].is_started() {
            // As after a second kill, this step decides when the node starts.
            self.hosts[host].incarnation += 1;
            self.stays_down(host, None);
            return;
        }
        self.faults.counts.add(Fault::Shutdown);
        self.faults.script.down.push(host);
        self.recorder.fault(self.now, Some(Fault::Shutdown), || format!("n{} is asked to stop", host.0));
        match self.hosts[host].state {
            // The process still reads its log, and ends at once.
            State::Booting(_) => self.kill(host),
            _ => self.shut_down(host, within),
        }
    }

    fn act_pause(&mut self, host: HostId, lasting: Option<Duration>) {
        if !self.hosts[host].is_started() {
            return self.recorder.fault(self.now, None, || format!("n{} is not paused: it is down", host.0));
        }
        self.faults.counts.add(Fault::Pause);
        self.recorder.fault(self.now, Some(Fault::Pause), || NodeFault::Pause.on(host.0));
        self.faults.enacted.record(self.now, || Action::Pause { target: Target::Id(host.0), lasting });
        self.hosts[host].pause(&mut self.queue, self.now, lasting);
    }

    /// Cuts links, and returns them.
    fn act_cut(&mut self, action: &Action) -> Vec<(HostId, HostId)> {
        match action {
            Action::Partition(groups) => self.act_partition(groups),
            Action::Cut(pairs) => {
                let (mut links, mut named) = (Vec::new(), Vec::new());
                for pair in pairs {
                    let [some, others] = self.resolve_pair(pair, &mut named);
                    links.extend(self.cut_between(Fault::Cut, &some, &others));
                }
                links
            }
            Action::CutOneWay(pairs) => {
                let (mut links, mut named) = (Vec::new(), Vec::new());
                for pair in pairs {
                    let [from, to] = self.resolve_pair(pair, &mut named);
                    links.extend(self.cut_one_way(&from, &to));
                }
                links
            }
            Action::Isolate(target) => {
                let mut links = Vec::new();
                for host in self.resolve(target, &[]) {
                    let others: Vec<HostId> =
                        self.hosts.iter().map(|other| other.id).filter(|&other| other != host).collect();
                    links.extend(self.cut_between(Fault::Isolate, &[host], &others));
                }
                links
            }
            _ => unreachable!("{action:?} cuts no link"),
        }
    }

    fn act_partition(&mut self, groups: &[Target]) -> Vec<(HostId, HostId)> {
        let mut named: Vec<HostId> = Vec::new();
        let mut resolved: Vec<Vec<HostId>> = Vec::new();
        for group in groups {
            let hosts: Vec<HostId> =
                self.resolve(group, &named).into_iter().filter(|host| !named.contains(host)).collect();
            named.extend(&hosts);
            resolved.push(hosts);
        }
        let mut links = Vec::new();
        for (index, group) in resolved.iter().enumerate() {
            for other in &resolved[index + 1..] {
                links.extend(self.cut_between(Fault::Cut, group, other));
            }
        }
        links
    }

    fn cut_between(&mut self, kind: Fault, some: &[HostId], others: &[HostId]) -> Vec<(HostId, HostId)> {
        let (these, those) = (self.hosts.named(some), self.hosts.named(others));
        let pairs = some.iter().flat_map(|&one| others.iter().map(move |&other| (one, other)));
        let links = pairs.flat_map(|(one, other)| [(one, other), (other, one)]).collect();
        self.cut(kind, links, format!("cut between {these} and {those}"))
    }

    fn cut_one_way(&mut self, from: &[HostId], to: &[HostId]) -> Vec<(HostId, HostId)> {
        let (these, those) = (self.hosts.named(from), self.hosts.named(to));
        let links = from.iter().flat_map(|&from| to.iter().map(move |&to| (from, to))).collect();
        self.cut(Fault::CutOneWay, links, format!("cut one way: {these} to {those}"))
    }

    /// Cuts links, and returns them. If a target is no node, there may be no link. Then no fault is counted.
    fn cut(&mut self, kind: Fault, mut links: Vec<(HostId, HostId)>, what: String) -> Vec<(HostId, HostId)> {
        // Clients have no links with each other, and no host has one with itself.
        links.retain(|(from, to)| from != to && from.index().min(to.index()) < self.hosts.len());
        if links.is_empty() {
            self.recorder.fault(self.now, None, || format!("{what}: there is no such link"));
            return links;
        }
        self.faults.counts.add(kind);
        self.recorder.fault(self.now, Some(kind), || what);
        links.iter().for_each(|&(from, to)| self.network.cut(from, to));
        links
    }
}

/// The longest wait of a step for its condition, after its time has come and the time of faults is over.
const STEP_PATIENCE: Duration = Duration::from_secs(600);

/// The interval of the checks of conditions.
const SCRIPT_POLL: Duration = Duration::from_millis(2);
