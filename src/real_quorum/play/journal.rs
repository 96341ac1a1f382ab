//! The record of a real run: its trace, its history, and the last status of each node.
//!
//! **Invariant.** A thread reads the clock while it holds the journal, so the events stand in the order of their times.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::check::final_state::Findings;
use crate::check::kinds::{clients, election};
use crate::client::Event;
use crate::history::availability::course::Course;
use crate::history::availability::load::{Invoked, Origin};
use crate::history::availability::{Availability, Ending};
use crate::history::operation::{Completion, Outcome};
use crate::history::{self, ClientId};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::interpreter::HostId;
use crate::interpreter::demands::Leaders;
use crate::interpreter::measurement::{MeasuredClients, course_of};
use crate::outcome::missed::{MissCause, MissedStep};
use crate::protocol::errors;
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::real_quorum::play::timeline::Timeline;
use crate::real_quorum::status::{DownloadStatus, Status};
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::server::clock::Clock;
use crate::time::Instant;
use crate::trace::event::{Act, DownCause, Start, State};
use crate::trace::quorum::{Belief, LeaderWork, QuorumWatch, Shown};
use crate::trace::recorder::{Recorder, Trace};
use crate::trace::run_timeline::EntryKind;
use crate::trace::{EventId, EventKind, Place};

/// Clones share one journal.
#[derive(Clone, Debug)]
pub(super) struct SharedJournal(Arc<Mutex<Journal>>);

#[derive(Debug)]
pub(super) struct Journal {
    pub clock: Clock,
    pub recorder: Recorder,
    pub timeline: Timeline,
    pub history: history::Recorder,
    pub findings: Findings,
    pub missed_steps: Vec<MissedStep>,
    pub seen: Seen,
    pub leaders: Leaders,
    /// The epoch in which a node first knew a committed record.
    pub first_commit: Option<Epoch>,
    /// When an operation last ended with success.
    pub answered_at: Instant,
    /// The same for a write.
    pub written_at: Instant,
    pub course: Course,
    pub measured: MeasuredClients,
    pub watch: QuorumWatch,
    /// The nodes that have lost their disks, and do not vote again yet.
    wiped: BTreeSet<HostId>,
    leader_by_epoch: BTreeMap<Epoch, HostId>,
    /// The highest high watermark of a leader. `seen.voters` is the set in force there.
    committed: Offset,
    /// By node: the number of its processes that have sent a status.
    starts: Vec<u32>,
}

/// The facts that the nodes and the clients have reported.
#[derive(Clone, Debug, Default)]
pub(super) struct Seen {
    /// By node; `None` while it is down, and until its first status.
    pub statuses: Vec<Option<Status>>,
    /// The last committed set, ascending.
    pub voters: Vec<HostId>,
    pub acknowledged_writes: u64,
    /// The highest offset that an acknowledgement has named.
    pub acknowledged_offset: Option<Offset>,
}

impl SharedJournal {
    /// An empty journal, whose time begins now.
    pub fn new(plan: &Plan) -> SharedJournal {
        let nodes = plan.node_count() as usize;
        let voters = (0..plan.voters).map(HostId).collect();
        SharedJournal(Arc::new(Mutex::new(Journal {
            clock: Clock::start(),
            recorder: Recorder::new(Trace::Recorded),
            timeline: Timeline::default(),
            history: history::Recorder::default(),
            findings: Findings { waive: plan.waive.clone(), ..Findings::default() },
            missed_steps: Vec::new(),
            seen: Seen { statuses: vec![None; nodes], voters, ..Seen::default() },
            leaders: Leaders::default(),
            first_commit: None,
            answered_at: Instant::ZERO,
            written_at: Instant::ZERO,
            wiped: BTreeSet::new(),
            course: course_of(plan),
            measured: MeasuredClients::of_plan(plan),
            watch: QuorumWatch::new(nodes, plan.outage_threshold(), Shown { roles: true, commits: true, votes: false }),
            leader_by_epoch: BTreeMap::new(),
            committed: Offset::ZERO,
            starts: vec![0; nodes],
        })))
    }

    /// Waits until no other thread holds the journal.
    pub fn lock(&self) -> MutexGuard<'_, Journal> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Journal {
    /// Records a fault, or with no kind another act of the player.
    pub fn add_fault(&mut self, kind: Option<Fault>, act: Act) -> EventId {
        self.record(Place::World, EventKind::Fault(Act { kind, ..act }))
    }

    /// A step has not done all that the scenario asked for.
    pub fn add_miss(&mut self, step: usize, cause: MissCause, why: String) {
        self.add_fault(None, Act::remark([], &why));
        MissedStep { step, cause, why }.add_to(&mut self.missed_steps);
    }

    /// Leaves the run undecided, unless it has a violation.
    pub fn give_up(&mut self, why: String) {
        self.findings.undecided.get_or_insert(why);
    }

    /// A node has sent its status.
    pub fn on_status(&mut self, node: HostId, status: Status) {
        let (place, Status { role, epoch, leader, high_watermark, .. }) = (Place::Node(node.0), status);
        let before = self.seen.statuses[node.index()].replace(status);
        self.watch_status(node, before, status);
        if before.is_none() {
            let incarnation = self.starts[node.index()];
            self.starts[node.index()] += 1;
            self.record(place, EventKind::Started { incarnation, start: Start::Log { end: status.log_end } });
        }
        if before.is_none_or(|before| (before.role, before.epoch, before.leader) != (role, epoch, leader)) {
            self.record(place, EventKind::Note(Note::Became { role, epoch, leader }));
            self.record(place, EventKind::State(State::Role { role, epoch, log_end: Some(status.log_end) }));
            if role == RoleKind::Leader {
                self.on_elected(node, epoch);
            }
        }
        let Some(to) = high_watermark else { return };
        if before.is_none_or(|before| before.high_watermark < high_watermark) {
            self.record(place, EventKind::Note(Note::HighWatermark { to }));
        }
        if role == RoleKind::Leader && to > self.committed {
            self.first_commit.get_or_insert(epoch);
            (self.committed, self.seen.voters) = (to, status.voters.nodes().map(HostId).collect());
        }
        if status.may_vote {
            self.wiped.remove(&node);
        }
    }

    /// A node has told of its download.
    pub fn on_download(&mut self, node: HostId, download: DownloadStatus) {
        let (now, downloads) = (self.now(), &mut self.watch.downloads);
        match download {
            DownloadStatus::Begun => {
                let leader = self.seen.statuses[node.index()].and_then(|status| status.leader);
                downloads.on_begun(now, node.0, leader.map(|leader| leader.0));
            }
            DownloadStatus::Arrived { bytes } => downloads.on_bytes(node.0, bytes),
            DownloadStatus::Abandoned => downloads.on_abandoned(now, node.0, None),
            DownloadStatus::Installed { end, bytes } => downloads.on_installed(now, node.0, end, Some(bytes)),
        }
    }

    /// A process has ended, and its last status has arrived.
    pub fn on_down(&mut self, node: HostId) {
        self.watch.on_down(self.now(), node.0);
        self.seen.statuses[node.index()] = None;
        self.record(Place::Node(node.0), EventKind::Down { cause: DownCause::ProcessEnded });
    }

    /// A node that is down has lost its disk.
    pub fn on_wiped(&mut self, node: HostId) {
        self.wiped.insert(node);
    }

    /// Enters an event of a client into the history.
    pub fn on_client(&mut self, client: ClientId, event: Event) {
        let now = self.now();
        let index = match event {
            Event::Invoked { serial, ask, pace } => {
                let invoked = Invoked { origin: Origin::Client(client.0), is_write: ask.is_write(), pace };
                let index = self.history.invoked(now, client, serial, ask);
                if pace.is_some() {
                    self.measured.load.on_invoked(now, index as u64, invoked);
                }
                index
            }
            Event::Returned { serial, outcome } => self.on_returned(now, (client, serial), outcome),
            // The history has the values of these batches.
            Event::Consumed { .. } => return,
            Event::RefusedUnfairly { error } => {
                let kind = clients::Kind::RefusedUnfairly { client: client.0 as usize, error: errors::describe(error) };
                return self.findings.note(CLIENTS_ARE_SERVED, now, Some((None, &kind)));
            }
        };
        self.recorder.operation(now, index, &self.history.operations()[index]);
    }

    /// The time since the start of the run.
    pub fn now(&self) -> Instant {
        self.clock.monotonic()
    }

    /// Whether the run has a violation, or cannot be judged.
    pub fn is_decided(&self) -> bool {
        self.findings.violation.is_some() || self.findings.undecided.is_some()
    }

    /// A voter that has lost its disk, and does not vote again yet.
    pub fn wiped_voter(&self) -> Option<HostId> {
        self.seen.voters.iter().copied().find(|voter| self.wiped.contains(voter))
    }

    /// The service that the clients have seen until then; `None` if they have had no operation.
    pub fn availability(&self, until: Instant) -> Option<Availability> {
        self.measured.measure(&self.course, &self.leaders, until)
    }

    /// The same with the parts of the outages, for a run that has ended at this time.
    pub fn explained_availability(&mut self, until: Instant) -> Option<Availability> {
        let measured = self.availability(until)?;
        Some(self.watch.finish(self.now(), self.course.load_end, measured))
    }

    fn watch_status(&mut self, node: HostId, before: Option<Status>, status: Status) {
        let (now, Status { role, epoch, leader, high_watermark, flushed, log_end, .. }) = (self.now(), status);
        let belief = Belief { role, epoch, leader: leader.map(|leader| leader.0) };
        match before {
            None => self.watch.on_started(now, node.0, belief, Some(log_end)),
            Some(before) if (before.role, before.epoch, before.leader) == (role, epoch, leader) => {}
            Some(_) => self.watch.on_belief(now, node.0, belief),
        }
        if let Some(end) = high_watermark.filter(|_| before.is_none_or(|before| before.high_watermark < high_watermark))
        {
            self.watch.on_high_watermark(now, node.0, end);
        }
        if role == RoleKind::Leader {
            let (has_uncommitted, sync) = (high_watermark < Some(log_end), (flushed < log_end).then_some(flushed.0));
            self.watch.on_leader_work(now, node.0, LeaderWork { has_uncommitted, sync });
        }
    }

    fn on_returned(&mut self, now: Instant, (client, serial): (ClientId, u64), outcome: Outcome) -> usize {
        if let Outcome::Ok(answer) = &outcome {
            if answer.is_of_write() {
                self.seen.acknowledged_writes += 1;
                self.written_at = now;
                let offset =
                    if let Completion::Appended { offset } = answer { Some(*offset) } else { answer.key_offset() };
                self.seen.acknowledged_offset = self.seen.acknowledged_offset.max(offset.map(Offset));
            }
            self.answered_at = now;
            self.findings.note(CLIENTS_ARE_SERVED, now, None);
        }
        let ending = Ending::of(&outcome);
        let index = self.history.returned(now, client, serial, outcome);
        self.measured.load.on_returned(now, index as u64, ending);
        index
    }

    fn on_elected(&mut self, node: HostId, epoch: Epoch) {
        let now = self.now();
        self.leaders.elected(now, epoch, node);
        self.timeline.add(now, EntryKind::Election { node: node.0, epoch: Some(epoch) });
        let first = *self.leader_by_epoch.entry(epoch).or_insert(node);
        let (nodes, named_by_nodes) = ([first, node].map(|it| ReplicaId(it.0)), [first, node].map(HostId::index));
        let kind = election::Kind::TwoLeaders { epoch, nodes, named_by_nodes };
        self.findings.note("one_leader_per_epoch", now, (first != node).then_some((Some(node.index()), &kind)));
    }

    fn record(&mut self, place: Place, kind: EventKind) -> EventId {
        self.recorder.record(self.now(), place, || kind).expect("invariant: a real run is recorded")
    }
}

const CLIENTS_ARE_SERVED: &str = "honest_clients_are_served";
