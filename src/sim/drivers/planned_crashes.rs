//! Kills and power losses that wait for a sync, or for a moment between two file operations.
//!
//! Operations other than syncs take microseconds, and those of another core no time at all. So a fault at a random time hardly
//! ever hits a node that has created one file and not yet renamed another. A *stop* is a kill or a power loss that waits for such
//! a [`FileMoment`]. A step can plan one. In a third of the runs, half of the random kills and power losses do.
//!
//! If the scenario asks for snapshots, a third of them wait for a [`Task`] instead. A random victim is seldom about to
//! install a snapshot, so half of the downloads draw a stop of their own, mostly in the install.
//!
//! **Invariants**
//! - a node has at most one planned stop. It stays through restarts of the node, until it hits or the faults end. So does the
//!   crash of a step that waits for a sync.
//! - a random crash never replaces that of a step, and the crash of a step replaces that of an earlier step.

use crate::log::{FileName, FileOp};
use crate::scenario::Fault;
use crate::scenario::script::moment::{FileMoment, Operation, Side, Task};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::Stop;
use crate::sim::decide::Stream;
use crate::sim::disk::Disk;
use crate::sim::hosts::{CrashMoment, Host, PlannedRestart};
use crate::sim::image::unsynced_sectors;
use crate::time::Instant;
use crate::trace::event::{BetweenOperations, DiskOperation};

/// The crashes that wait.
#[derive(Debug)]
pub(crate) struct PlannedCrashes {
    /// By node: the crash that waits for a sync. A random one is meant for the present process.
    in_sync: Vec<Option<PlannedCrash>>,
    /// By node.
    stops: Vec<Option<PlannedStop>>,
    /// Draws the random stops.
    stream: Stream,
    /// Whether random faults of this run become stops. It is drawn at the first kill or power loss.
    are_drawn: Option<bool>,
}

/// A crash that waits for a sync.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PlannedCrash {
    /// The kind of fault: a kill or a power loss.
    pub kind: Fault,
    /// The sync for which it waits.
    pub moment: CrashMoment,
    /// When the node starts again.
    pub restart: PlannedRestart,
}

/// A kill or a power loss that waits for a moment.
#[derive(Debug)]
struct PlannedStop {
    kind: Fault,
    moment: FileMoment,
    restart: PlannedRestart,
    planned_at: Instant,
    /// The number of operations that have fitted the moment.
    fitted: u64,
    /// The last operation since the stop was planned, with the incarnation that carried it out.
    last: Option<(u32, Operation, Option<Task>, FileOp)>,
}

impl PlannedCrashes {
    /// No crash is planned.
    pub fn new(cluster: &Cluster<'_>) -> PlannedCrashes {
        let (in_sync, stops) = cluster.roster().nodes().map(|_| (None, None)).unzip();
        PlannedCrashes { in_sync, stops, stream: cluster.decider().stream("stops"), are_drawn: None }
    }

    /// Lets a crash wait for a sync.
    pub fn plan_in_sync(&mut self, host: HostId, crash: PlannedCrash) {
        if is_of_step(crash.restart) {
            self.forget_crash_of_step(host);
        }
        let planned = &mut self.in_sync[host.index()];
        *planned = planned.filter(|earlier| is_of_step(earlier.restart)).or(Some(crash));
    }

    /// Lets a kill or a power loss wait for a moment.
    pub fn plan_stop(&mut self, now: Instant, host: HostId, kind: Fault, moment: FileMoment, restart: PlannedRestart) {
        if is_of_step(restart) {
            self.forget_crash_of_step(host);
        }
        self.stops[host.index()] = Some(PlannedStop { kind, moment, restart, planned_at: now, fitted: 0, last: None });
    }

    /// Draws whether a random kill or power loss waits for a moment, and returns whether it does.
    pub fn try_plan_random_stop(&mut self, cluster: &Cluster<'_>, host: HostId, kind: Fault) -> bool {
        if self.has_stop_of_step(host) {
            return false;
        }
        let has_snapshots = cluster.plan().snapshots.are_set();
        let in_task = has_snapshots.then(|| self.draw_moment_in(&[Task::Snapshot, Task::Cleaning], 3));
        let Some(moment) = in_task.flatten().or_else(|| self.draw_moment()) else { return false };
        self.plan_stop(cluster.now(), host, kind, moment, PlannedRestart::Drawn);
        true
    }

    /// The process of a node has ended.
    pub fn on_down(&mut self, host: HostId) {
        self.in_sync[host.index()].take_if(|crash| !is_of_step(crash.restart));
    }

    /// Whether a stop waits that has a limit for its waiting.
    pub fn has_timed_stop(&self) -> bool {
        self.stops.iter().flatten().any(|stop| stop.moment.at_most.is_some())
    }

    /// The kind and the restart of this node's stop, if it has waited for its whole `at_most`.
    pub fn take_overdue(&mut self, now: Instant, host: HostId) -> Option<(Fault, PlannedRestart)> {
        let is_overdue = |stop: &mut PlannedStop| stop.moment.at_most.is_some_and(|most| now >= stop.planned_at + most);
        self.stops[host.index()].take_if(is_overdue).map(|stop| (stop.kind, stop.restart))
    }

    /// The faults are over.
    pub fn forget_stops(&mut self) {
        self.stops.fill_with(|| None);
        self.in_sync.iter_mut().for_each(|planned| _ = planned.take_if(|crash| is_of_step(crash.restart)));
    }

    /// The crash that has waited for the sync which this host has just begun.
    pub fn take_for_sync(&mut self, host: &Host) -> Option<PlannedCrash> {
        self.in_sync[host.id.index()].take_if(|planned| match planned.moment {
            CrashMoment::AnySync => true,
            CrashMoment::Tearing { sectors } => unsynced_sectors(&host.disk) >= sectors,
        })
    }

    /// The stop whose moment has come before this operation. `known` is the kind of an operation on a tree of directories.
    #[inline]
    pub fn stop_before(
        &mut self,
        cluster: &Cluster<'_>,
        host: HostId,
        op: &FileOp,
        known: Option<Operation>,
    ) -> Option<Box<Stop>> {
        let state = &cluster.hosts()[host];
        if state.task == Some(Task::Download) && known.is_none() && kind_of(op, &state.disk) == Some(Operation::Create)
        {
            self.maybe_stop_install(cluster, host);
        }
        self.stops[host.index()].as_ref()?;
        self.follow_stop(cluster, host, known.or_else(|| kind_of(op, &state.disk))?, op)
    }

    #[cold]
    fn follow_stop(&mut self, cluster: &Cluster<'_>, host: HostId, next: Operation, op: &FileOp) -> Option<Box<Stop>> {
        let Host { incarnation, task, .. } = cluster.hosts()[host];
        let stop = self.stops[host.index()].as_mut()?;
        let last = stop.last.replace((incarnation, next, task, op.clone())).filter(|last| last.0 == incarnation);
        let path = |file| cluster.cores().path(host, file);
        let fits = |kind: Operation, task: Option<Task>, op: &FileOp| {
            let FileMoment { operation, file, .. } = &stop.moment;
            operation.includes(kind, task) && (file.is_empty() || files_of(op).any(|name| path(name).ends_with(file)))
        };
        let has_fitted = match stop.moment.side {
            Side::Before => fits(next, task, op),
            Side::After => last.as_ref().is_some_and(|(_, kind, task, op)| fits(*kind, *task, op)),
        };
        stop.fitted += u64::from(has_fitted);
        let PlannedStop { kind, moment, restart, planned_at, .. } =
            self.stops[host.index()].take_if(|stop| stop.fitted == stop.moment.nth)?;
        let event = |kind: Operation, op: &FileOp| match (kind, files_of(op).next()) {
            (Operation::Create, Some(file)) => DiskOperation::Create { file: path(file) },
            _ => DiskOperation::of(op, path),
        };
        let between = BetweenOperations { last: last.map(|(_, kind, _, op)| event(kind, &op)), next: event(next, op) };
        Some(Box::new(Stop { host, kind, restart, moment, planned_at, next, between }))
    }

    /// Draws whether a random kill or power loss hits the download that begins, or its install.
    #[cold]
    fn maybe_stop_install(&mut self, cluster: &Cluster<'_>, host: HostId) {
        let mut kinds = vec![Fault::Kill, Fault::Power];
        kinds.retain(|kind| cluster.plan().faults.contains_key(kind));
        if kinds.is_empty() || cluster.is_healed() || self.has_stop_of_step(host) {
            return;
        }
        let tasks = [Task::Install, Task::Install, Task::Install, Task::Download];
        let Some(moment) = self.draw_moment_in(&tasks, 2) else { return };
        let kind = kinds[self.stream.index(kinds.len())];
        self.plan_stop(cluster.now(), host, kind, moment, PlannedRestart::Drawn);
    }

    fn has_stop_of_step(&self, host: HostId) -> bool {
        self.stops[host.index()].as_ref().is_some_and(|stop| is_of_step(stop.restart))
    }

    fn forget_crash_of_step(&mut self, host: HostId) {
        self.in_sync[host.index()].take_if(|crash| is_of_step(crash.restart));
        self.stops[host.index()].take_if(|stop| is_of_step(stop.restart));
    }

    fn draw_moment(&mut self) -> Option<FileMoment> {
        if !*self.are_drawn.get_or_insert_with(|| self.stream.chance(1, 3)) || !self.stream.chance(1, 2) {
            return None;
        }
        let (operation, nth_max) = RANDOM_MOMENTS[self.stream.index(RANDOM_MOMENTS.len())];
        let side = if self.stream.chance(1, 2) { Side::After } else { Side::Before };
        Some(FileMoment::new(side, operation, self.stream.between(1, nth_max)))
    }

    /// With these odds, a moment in one of these tasks.
    fn draw_moment_in(&mut self, tasks: &[Task], once_in: u64) -> Option<FileMoment> {
        let task = self.stream.chance(1, once_in).then(|| tasks[self.stream.index(tasks.len())])?;
        Some(task.moment(|least, most| self.stream.between(least, most)))
    }
}

/// Whether a step has planned a crash. Only the nemesis leaves the restart to chance.
pub(super) fn is_of_step(restart: PlannedRestart) -> bool {
    restart != PlannedRestart::Drawn
}

/// The kind of an operation that is not carried out yet; `None` for the removal of a file that is not there.
fn kind_of(op: &FileOp, disk: &Disk) -> Option<Operation> {
    let is_there = |file: &FileName| disk.names.contains_key(file);
    match op {
        FileOp::Write { file, .. } | FileOp::Preallocate { file, .. } if !is_there(file) => Some(Operation::Create),
        FileOp::Write { .. } => Some(Operation::Write),
        FileOp::Preallocate { .. } | FileOp::Truncate { .. } => Some(Operation::Truncate),
        FileOp::Rename { .. } => Some(Operation::Rename),
        FileOp::Remove { file } => is_there(file).then_some(Operation::Remove),
        FileOp::Sync { .. } | FileOp::SyncDirectory(_) => Some(Operation::Sync),
    }
}

fn files_of(op: &FileOp) -> impl Iterator<Item = FileName> {
    let files = match *op {
        FileOp::Write { file, .. }
        | FileOp::Preallocate { file, .. }
        | FileOp::Truncate { file, .. }
        | FileOp::Sync { file }
        | FileOp::Remove { file } => [Some(file), None],
        FileOp::Rename { from, to } => [Some(from), Some(to)],
        FileOp::SyncDirectory(_) => [None, None],
    };
    files.into_iter().flatten()
}

/// The operations for which random stops wait, each with the highest `nth`. All rows are equally likely. Removals and
/// truncations have rows of their own, because they are rare, and belong to the changes with the most steps.
const RANDOM_MOMENTS: [(Operation, u64); 8] = [
    (Operation::Name, 2),
    (Operation::Name, 4),
    (Operation::Name, 8),
    (Operation::Name, 16),
    (Operation::Rename, 4),
    (Operation::Remove, 2),
    (Operation::Truncate, 2),
    (Operation::Any, 16),
];
