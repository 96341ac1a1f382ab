//! The progress of a scenario's steps, and the values with which their conditions are compared.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::check::kinds::driver::Kind;
use crate::ids::{Epoch, Offset};
use crate::outcome::missed::MissCause;
use crate::plain::rounded;
use crate::scenario::drawn::Plan;
use crate::scenario::script::{Action, Step, Trigger, WatermarkScope};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::decide::{Decider, Stream};
use crate::sim::drivers::script::missed::Missed;
use crate::sim::drivers::script::targets::{Taken, turns_of};
use crate::sim::drivers::workload::servers::patience_with_servers;
use crate::sim::hosts::{Downtime, Host};
use crate::sim::roster::Roster;
use crate::sim::scheduled::Timer;
use crate::sort::Sort;
use crate::time::Instant;

/// The progress of the steps.
#[derive(Debug)]
pub struct Script {
    pub(super) stream: Stream,
    /// The next step.
    pub(super) next: usize,
    steps: usize,
    pub(super) armed: Armed,
    /// The nodes of each role, and those that steps have named.
    pub(super) names: BTreeMap<String, Vec<HostId>>,
    /// The largest high watermark that each node has reached.
    pub(super) high_watermarks: Vec<Offset>,
    /// The last log end of each node.
    pub(super) log_ends: Vec<Offset>,
    /// The largest log end that any node has reached.
    log_end: Offset,
    /// The epoch in which a node with another core first knew a committed record. The judge may not be able to read its log.
    first_commit: Option<Epoch>,
    /// Whether a condition waits for acknowledged writes.
    counts_writes: bool,
    pub(crate) missed: Missed,
}

/// The values at the time of the previous step, with which conditions are compared.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Armed {
    pub at: Instant,
    pub high_watermark: Offset,
    pub log_end: Offset,
    pub acknowledged_writes: u64,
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
            names: plan.roles_with_ids().map(|(role, ids)| (role.name.clone(), ids.map(HostId).collect())).collect(),
            high_watermarks: vec![Offset::ZERO; nodes],
            log_ends: vec![Offset::ZERO; nodes],
            log_end: Offset::ZERO,
            first_commit: None,
            counts_writes: plan.conditions().any(|condition| condition.acknowledged.is_some()),
            missed: Missed::default(),
        }
    }

    /// Whether all steps are done.
    pub fn is_done(&self) -> bool {
        self.next >= self.steps
    }

    /// The progress, for messages. So many writes were acknowledged since the start of the run.
    pub(crate) fn progress(&self, acknowledged_writes: u64) -> String {
        if self.counts_writes {
            return format!(
                "{} of {} steps done, {} writes acknowledged since",
                self.next,
                self.steps,
                acknowledged_writes - self.armed.acknowledged_writes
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

    /// The next step, if it is due. It has then named its nodes. Otherwise a timer is set for the next check.
    pub(crate) fn begin_step<'p>(&mut self, cluster: &mut Cluster<'_>, plan: &'p Plan) -> Option<&'p Step> {
        let step = plan.steps.get(self.next)?;
        if !self.conditions(cluster).is_due(step) {
            // A step can be late by the interval of the checks, and the runs of stored seeds depend on that. Only a time
            // with a fraction of a millisecond, and without a condition, is met exactly.
            let time = self.time_of(&step.trigger);
            let is_exact = step.trigger.when.is_none() && !time.0.is_multiple_of(1_000_000);
            cluster.set_timer(if is_exact { time } else { cluster.now() + SCRIPT_POLL }, Timer::Script);
            return None;
        }
        cluster.begin_step(self.next);
        self.check_trigger(cluster, &step.trigger);
        // `any` and `rest` leave out the nodes that have another name, so their turn comes last.
        let (turns, mut bind, mut taken) = (turns_of(&step.bind), Vec::from_iter(&step.bind), Taken::default());
        bind.sort_stable_by_key(|(name, _)| turns[name.as_str()]);
        for (name, target) in bind {
            let hosts = self.resolve(cluster, target, &taken);
            cluster.add_act("let", |all| format!("{name} = {}", all.named(&hosts)));
            taken.add(&hosts);
            self.names.insert(name.clone(), hosts);
        }
        Some(step)
    }

    /// Notes if a step acts at another time than its author probably expects.
    fn check_trigger(&mut self, cluster: &mut Cluster<'_>, trigger: &Trigger) {
        let is_only_time = trigger.after.is_none() && trigger.when.is_none();
        if let Some(at) = trigger.at.filter(|at| is_only_time && self.armed.at > Instant::ZERO + *at + SCRIPT_POLL) {
            let (now, at) = (rounded(cluster.now().since(Instant::ZERO)), rounded(at));
            let why = format!(
                "it acts at {now:?}, not at {at:?}, because it waits for the step before it; reorder the steps"
            );
            self.miss(cluster, MissCause::Text, why);
        }
        let is_on_all = trigger.when.as_ref().is_some_and(|condition| condition.on == WatermarkScope::All);
        let is_left_out = |host: &&Host| is_on_all && matches!(host.downtime, Downtime::Until(_));
        if let Some(node) = cluster.hosts().iter().find(is_left_out).map(|host| host.id.0) {
            let why =
                format!(r#""on": "all" leaves out n{node}, which is still down; "on": "voters" waits for every voter"#);
            self.miss(cluster, MissCause::Text, why);
        }
    }

    /// The actions of that step are carried out. The conditions of the next one count from here.
    pub(crate) fn end_step(&mut self, cluster: &mut Cluster<'_>) {
        cluster.end_step();
        self.next += 1;
        self.armed = Armed {
            at: cluster.now(),
            high_watermark: self.largest(),
            log_end: self.log_end,
            acknowledged_writes: cluster.history().acknowledged_writes,
        };
    }

    /// The present step does not do what it should. Says why in the trace, too.
    pub(crate) fn miss(&mut self, cluster: &mut Cluster<'_>, cause: MissCause, why: String) {
        cluster.note(|| why.clone());
        if cause == MissCause::StateOfRun {
            cluster.add_miss(&why);
        }
        self.missed.add(self.next, cause, why);
    }

    /// The index of the present step.
    pub(crate) fn present_step(&self) -> usize {
        self.next
    }

    /// Draws one of these actions.
    pub(crate) fn draw_one<'a>(&mut self, actions: &'a [Action]) -> &'a Action {
        &actions[self.stream.index(actions.len())]
    }

    /// Whether `until` holds; `None` if the plan has none. It counts from the last step on.
    pub(crate) fn until_holds(&self, cluster: &Cluster<'_>) -> Option<bool> {
        let until = cluster.plan().until.as_ref()?;
        Some(self.is_done() && self.conditions(cluster).holds(until, self.armed))
    }

    /// A violation if the next step has waited too long for its condition.
    pub(crate) fn stuck_step(&self, cluster: &Cluster<'_>) -> Option<Kind> {
        let (plan, now) = (cluster.plan(), cluster.now());
        let trigger = &plan.steps.get(self.next)?.trigger;
        let could_fire = (self.armed.at + trigger.after.unwrap_or_default())
            .max(Instant::ZERO + trigger.at.unwrap_or_default().max(plan.duration));
        let awaits_writes = trigger.when.as_ref().is_some_and(|condition| condition.acknowledged.is_some());
        // A whole server that has stopped answering is dear to run, and the audit says more about it than a longer wait.
        let owed = match awaits_writes && cluster.cores().evidence.is_of_server() {
            true => (cluster.history().answered_at.max(could_fire).since(could_fire) + patience_with_servers(cluster))
                .min(STEP_PATIENCE),
            false => STEP_PATIENCE,
        };
        let is_late = now >= could_fire + owed;
        let (step, status) = (self.next + 1, || self.progress(cluster.history().acknowledged_writes));
        is_late.then(|| Kind::StepStuck { step, owed, status: status() })
    }

    /// The time for which a step waits, if it waits for one.
    pub(super) fn time_of(&self, trigger: &Trigger) -> Instant {
        let after = self.armed.at + trigger.after.unwrap_or_default();
        after.max(Instant::ZERO + trigger.at.unwrap_or_default())
    }
}

/// The longest wait of a step for its condition, after its time has come and the time of faults is over.
const STEP_PATIENCE: Duration = Duration::from_secs(600);

/// The interval of the checks of conditions.
const SCRIPT_POLL: Duration = Duration::from_millis(2);
