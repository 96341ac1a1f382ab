//! The events that only the trace gets, and their causes.
//!
//! A closure gives the content of an event, and is called only if the run is recorded.

use crate::history::topics::TopicEvent;
use crate::raft::note::Note;
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::text::plain;
use crate::time::Instant;
use crate::trace::brokers::{BrokerEvent, BrokerEventKind, PlacedBrokerEvent};
use crate::trace::event::{Act, DiskOperation, Message, State};
use crate::trace::packed::PackedEvents;
use crate::trace::states::Course;
use crate::trace::{EventId, EventKind, Place};

impl Monitor {
    /// Lets the recorder pack the earlier events of a long run.
    pub(crate) fn pack_events(&mut self) {
        self.recorder.earlier = Some(PackedEvents::default());
    }

    /// The next events are caused by this one, or by none.
    pub(crate) fn caused_by(&mut self, cause: Option<EventId>) {
        self.recorder.caused_by(cause);
    }

    /// Records a change of a node or a client.
    pub(crate) fn record_state(&mut self, cluster: &ClusterView<'_>, host: HostId, state: impl FnOnce() -> State) {
        self.recorder.record(cluster.now, cluster.hosts.place(host), || EventKind::State(state()));
    }

    /// Records a note of a replica, or one that the simulator derives for another core. The watch of the quorum gets it in any run.
    pub(crate) fn record_note(&mut self, cluster: &ClusterView<'_>, host: HostId, note: Note) {
        self.watch_note(cluster.now, host, &note);
        self.recorder.record(cluster.now, cluster.hosts.place(host), || EventKind::Note(note));
    }

    /// Records a line of a core's own log.
    pub(crate) fn record_log_line(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        level: Option<String>,
        text: String,
    ) {
        self.recorder.log(cluster.now, cluster.hosts.place(host), level, text);
    }

    /// Records a broker event, and its sentence as an event of the trace.
    pub(crate) fn record_broker_event(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        text: Option<String>,
        what: BrokerEvent,
    ) {
        // Any server may be the first to load the controller's decision.
        let is_of_cluster = matches!(what.kind, BrokerEventKind::Metadata { .. });
        let place = if is_of_cluster { Place::World } else { cluster.hosts.place(host) };
        if let Some(text) = text {
            let remark = || State::Remark { words: plain::line(format!("{text:.300}")) };
            self.recorder.record(cluster.now, place, || EventKind::State(remark()));
        }
        let Some(event) = self.recorder.last_event() else { return };
        self.recorder.states.brokers.push(PlacedBrokerEvent { event, place, what });
    }

    /// Records the subjects of the topic event that was recorded last, if the core reports broker events.
    pub(crate) fn record_subjects(&mut self, cluster: &ClusterView<'_>, host: HostId, event: TopicEvent<'_>) {
        if !self.recorder.states.brokers.is_empty()
            && let Some(subjects) = BrokerEvent::of_client(event)
        {
            self.record_broker_event(cluster, host, None, subjects);
        }
    }

    /// Records a message that enters the network. The returned event causes its arrival.
    pub(crate) fn record_sent(
        &mut self,
        cluster: &ClusterView<'_>,
        (host, to): (HostId, HostId),
        message: impl FnOnce() -> Message,
    ) -> Option<EventId> {
        let to = cluster.hosts.place(to);
        self.recorder.record(cluster.now, cluster.hosts.place(host), || EventKind::Sent { to, message: message() })
    }

    /// Records a message that takes no time. Its arrival causes the next events.
    pub(crate) fn record_message(&mut self, now: Instant, from: Place, to: Place, message: impl Fn() -> Message) {
        let sent = self.recorder.record(now, from, || EventKind::Sent { to, message: message() });
        self.recorder.caused_by(sent);
        self.recorder.begin(now, to, || EventKind::Received { from, message: message() });
    }

    /// Records a change in a tree of directories, as the cause of the next events.
    pub(crate) fn record_tree_op(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        operation: impl FnOnce() -> DiskOperation,
    ) {
        self.recorder.begin(cluster.now, cluster.hosts.place(host), || EventKind::Disk(operation()));
    }

    /// Records the data that a power loss has taken from a disk.
    pub(crate) fn record_losses(&mut self, cluster: &ClusterView<'_>, host: HostId, losses: Vec<String>) {
        self.recorder
            .record(cluster.now, cluster.hosts.place(host), || EventKind::Disk(DiskOperation::PowerLoss { losses }));
    }

    /// Records a fault, or with no kind another act of the simulator, as the cause of the next events.
    pub(crate) fn record_fault(&mut self, now: Instant, kind: Option<Fault>, act: impl FnOnce() -> Act) {
        self.recorder.fault(now, kind, act);
    }

    /// Records a fault that a link or a disk has drawn by itself.
    pub(crate) fn record_drawn_fault(&mut self, now: Instant, kind: Fault, act: Act) {
        self.recorder.record(now, Place::World, || EventKind::Fault(Act { kind: Some(kind), ..act }));
    }

    /// A lasting fault begins at a node. Returns the number of its course.
    pub(crate) fn begin_course(&mut self, course: Course) -> usize {
        self.recorder.states.courses.push(course);
        self.recorder.states.courses.len() - 1
    }

    /// Ends the course of that number, and returns the event of its fault.
    pub(crate) fn end_course(&mut self, now: Instant, number: usize) -> EventId {
        let course = &mut self.recorder.states.courses[number];
        course.ended_at = Some(now);
        course.event
    }
}
