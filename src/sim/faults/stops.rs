//! Kills and power losses between two file operations.
//!
//! Operations other than syncs take microseconds, and those of another core no time at all. So a fault at a random time hardly
//! ever hits a node that has created one file and not yet renamed another. A *stop* is a kill or a power loss that waits for such
//! a [`FileMoment`]. A step can plan one. In a third of the runs, half of the random kills and power losses do.
//!
//! If the scenario asks for snapshots, a third of them wait for a [`Task`] instead. A random victim is seldom about to
//! install a snapshot, so half of the downloads draw a stop of their own, mostly in the install.
//!
//! **Invariants**
//! - a node has at most one planned stop. It stays through restarts of the node, until it hits or the faults end.
//! - a random stop never replaces that of a step.

use crate::log::{FileName, FileOp};
use crate::scenario::Fault;
use crate::scenario::script::moment::{FileMoment, Operation, Side, Task};
use crate::scenario::script::{Action, Moment};
use crate::sim::HostId;
use crate::sim::decide::{Decider, Stream};
use crate::sim::disk::Disk;
use crate::sim::faults::enacted::of_crash;
use crate::sim::hosts::{Host, PlannedRestart};
use crate::sim::world::World;
use crate::time::Instant;
use crate::trace::phrase;

/// Draws the random stops.
#[derive(Debug)]
pub(crate) struct Stops {
    stream: Stream,
    /// Whether random faults of this run become stops. It is drawn at the first kill or power loss.
    are_drawn: Option<bool>,
}

/// A kill or a power loss that waits for a moment.
#[derive(Debug)]
pub(crate) struct Stop {
    kind: Fault,
    moment: FileMoment,
    restart: PlannedRestart,
    planned_at: Instant,
    /// The number of operations that have fitted the moment.
    fitted: u64,
    /// The last operation since the stop was planned, with the incarnation that carried it out.
    last: Option<(u32, Operation, Option<Task>, FileOp)>,
}

impl Stops {
    /// Nothing is drawn yet.
    pub fn new(decider: &Decider) -> Stops {
        Stops { stream: decider.stream("stops"), are_drawn: None }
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

impl Host {
    fn has_stop_of_step(&self) -> bool {
        self.stop.as_ref().is_some_and(|stop| stop.restart != PlannedRestart::Drawn)
    }

    /// Lets a kill or a power loss wait for a moment.
    pub(super) fn plan_stop(&mut self, now: Instant, kind: Fault, moment: FileMoment, restart: PlannedRestart) {
        self.stop = Some(Stop { kind, moment, restart, planned_at: now, fitted: 0, last: None });
    }
}

impl World<'_> {
    /// Draws whether a random kill or power loss waits for a moment, and returns whether it does.
    pub(super) fn try_plan_random_stop(&mut self, host: HostId, kind: Fault) -> bool {
        if self.hosts[host].has_stop_of_step() {
            return false;
        }
        let has_snapshots = self.plan.snapshots.are_set();
        let in_task = has_snapshots.then(|| self.faults.stops.draw_moment_in(&[Task::Snapshot, Task::Cleaning], 3));
        let Some(moment) = in_task.flatten().or_else(|| self.faults.stops.draw_moment()) else { return false };
        self.hosts[host].plan_stop(self.now, kind, moment, PlannedRestart::Drawn);
        true
    }

    /// Draws whether a random kill or power loss hits the download that begins, or its install.
    #[cold]
    fn maybe_stop_install(&mut self, host: HostId) {
        let mut kinds = vec![Fault::Kill, Fault::Power];
        kinds.retain(|kind| self.plan.faults.contains_key(kind));
        if kinds.is_empty() || self.ending.settle.has_begun() || self.hosts[host].has_stop_of_step() {
            return;
        }
        let tasks = [Task::Install, Task::Install, Task::Install, Task::Download];
        let Some(moment) = self.faults.stops.draw_moment_in(&tasks, 2) else { return };
        let kind = kinds[self.faults.stops.stream.index(kinds.len())];
        self.hosts[host].plan_stop(self.now, kind, moment, PlannedRestart::Drawn);
    }

    /// Stops the node if its moment has come before this operation, and returns whether it did. Every operation passes here
    /// once, just before it is carried out.
    #[inline]
    pub(crate) fn stops_before(&mut self, host: HostId, op: &FileOp) -> bool {
        let task = self.follow_task(host, op);
        if task == Some(Task::Download) && kind_of(op, &self.hosts[host].disk) == Some(Operation::Create) {
            self.maybe_stop_install(host);
        }
        self.hosts[host].stop.is_some()
            && kind_of(op, &self.hosts[host].disk).is_some_and(|kind| self.follow_stop(host, kind, op, task))
    }

    /// The same for an operation on a tree of directories, whose kind the caller knows.
    pub(crate) fn stops_before_kind(&mut self, host: HostId, kind: Operation, op: &FileOp) -> bool {
        self.hosts[host].stop.is_some() && self.follow_stop(host, kind, op, self.hosts[host].task)
    }

    #[cold]
    fn follow_stop(&mut self, host: HostId, next: Operation, op: &FileOp, task: Option<Task>) -> bool {
        let state = &mut self.hosts[host];
        let stop = state.stop.as_mut().expect("invariant: the caller has seen the stop");
        let last = stop.last.replace((state.incarnation, next, task, op.clone()));
        let last = last.filter(|(incarnation, ..)| *incarnation == state.incarnation);
        let path = |file| self.foreign_nodes.path(host, file);
        let fits = |kind: Operation, task: Option<Task>, op: &FileOp| {
            let FileMoment { operation, file, .. } = &stop.moment;
            operation.includes(kind, task) && (file.is_empty() || files_of(op).any(|name| path(name).ends_with(file)))
        };
        let has_fitted = match stop.moment.side {
            Side::Before => fits(next, task, op),
            Side::After => last.as_ref().is_some_and(|(_, kind, task, op)| fits(*kind, *task, op)),
        };
        stop.fitted += u64::from(has_fitted);
        let is_due = |stop: &mut Stop| stop.fitted == stop.moment.nth;
        let Some(stop) = self.hosts[host].stop.take_if(is_due) else { return false };
        let words = |kind: Operation, op: &FileOp| match (kind, files_of(op).next()) {
            (Operation::Create, Some(file)) => format!("create {}", path(file)),
            _ => phrase::file_op(op, path),
        };
        let moment = phrase::stop(last.map(|(_, kind, _, op)| words(kind, &op)), &words(next, op));
        self.observers.coverage.stopped_before(next.name());
        self.observers.coverage.stopped_in(self.hosts[host].task.take());
        self.carry_out_stop(host, stop, &moment);
        true
    }

    fn carry_out_stop(&mut self, host: HostId, Stop { kind, moment, restart, planned_at, .. }: Stop, words: &str) {
        // The judge has not yet seen what another core has reported in this step.
        self.show_foreign(host);
        self.faults.counts.add(kind);
        if kind == Fault::Power {
            self.recorder.fault(self.now, Some(kind), || phrase::NodeFault::PowerLoss.detailed(host.0, words));
            self.power_off(host);
        } else {
            self.recorder.fault(self.now, Some(kind), || format!("n{} killed: {words}", host.0));
            self.kill(host);
        }
        let lasting = match restart {
            PlannedRestart::Drawn => Some(self.restart_later(host)),
            PlannedRestart::After(lasting) => Some(lasting),
            PlannedRestart::ByStep => None,
        };
        match restart {
            PlannedRestart::Drawn if kind == Fault::Kill => {
                self.faults.nemesis.maybe_lose_power_soon(&mut self.queue, &self.plan, self.now, host)
            }
            PlannedRestart::Drawn => {}
            PlannedRestart::After(_) | PlannedRestart::ByStep => self.stays_down(host, lasting),
        }
        let action = Box::new(of_crash(kind, host, None));
        self.faults.enacted.record_earlier(planned_at, || Action::Timed {
            action,
            during: Some(Moment::File(moment)),
            lasting,
        });
    }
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
