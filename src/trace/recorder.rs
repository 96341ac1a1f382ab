//! Writes the trace of a run that is recorded.
//!
//! Recording never changes a run: it draws nothing and schedules nothing. Events are made only while recording.

use crate::history::operation::Operation;
use crate::scenario::fault::Fault;
use crate::time::Instant;
use crate::trace::core_log::{CoreLog, LogLine};
use crate::trace::event::{Act, Message};
use crate::trace::packed::PackedEvents;
use crate::trace::states::{Change, NodeChange, NodeStates};
use crate::trace::{Event, EventId, EventKind, Place};

/// The recorded events, if the run is recorded.
#[derive(Debug, Default)]
pub struct Recorder {
    events: Option<Vec<Event>>,
    /// The events before those, if the recorder packs them.
    pub(crate) earlier: Option<PackedEvents>,
    /// The cause of the next events.
    cause: Option<EventId>,
    log: CoreLog,
    pub(crate) states: NodeStates,
}

impl Recorder {
    /// A recorder that records, or one that does not.
    pub fn new(trace: Trace) -> Recorder {
        Recorder { events: (trace == Trace::Recorded).then(Vec::new), ..Recorder::default() }
    }

    /// Whether descriptions are wanted.
    pub fn is_on(&self) -> bool {
        self.events.is_some()
    }

    /// The next events are caused by this one.
    pub fn caused_by(&mut self, cause: Option<EventId>) {
        self.cause = cause;
    }

    /// The cause of the next events; `None` if the run is not recorded.
    pub fn cause(&self) -> Option<EventId> {
        self.cause
    }

    /// Records an event, and returns its id. The cause of the next events stays as it is.
    pub fn record(&mut self, at: Instant, place: Place, kind: impl FnOnce() -> EventKind) -> Option<EventId> {
        self.events.is_some().then(|| self.write(at, place, kind))
    }

    /// Cold, so that descriptions take no room in the code of runs that are not recorded.
    #[cold]
    #[inline(never)]
    fn write(&mut self, at: Instant, place: Place, kind: impl FnOnce() -> EventKind) -> EventId {
        let events = self.events.get_or_insert_default();
        if let Some(earlier) = &mut self.earlier {
            earlier.take_block(events);
        }
        let id = EventId((self.earlier.as_ref().map_or(0, PackedEvents::count) + events.len()) as u64);
        events.push(Event { id, cause: self.cause, at, place, kind: kind() });
        id
    }

    /// Records an event, and makes it the cause of the next ones.
    pub fn begin(&mut self, at: Instant, place: Place, kind: impl FnOnce() -> EventKind) {
        let id = self.record(at, place, kind);
        self.cause = id.or(self.cause);
    }

    /// Records the invocation or the return of the operation with this index.
    pub(crate) fn operation(&mut self, at: Instant, index: usize, operation: &Operation) {
        let kind = || EventKind::Operation { index, operation: operation.clone() };
        self.record(at, Place::Client(operation.client.0), kind);
    }

    /// `None` if the run is not recorded.
    pub(crate) fn last_event(&self) -> Option<EventId> {
        self.events().last().map(|event| event.id)
    }

    /// Records a change of a node, behind the last event.
    pub(crate) fn change(&mut self, node: u32, what: Change) {
        let Some(after) = self.last_event() else { return };
        self.states.changes.push(NodeChange { after, node, what });
    }

    /// A message, from the event of its sending; `None` if that event is packed already.
    pub(crate) fn sent_message(&self, sent: EventId) -> Option<Message> {
        let row = (sent.0 as usize).checked_sub(self.earlier.as_ref().map_or(0, PackedEvents::count))?;
        if let EventKind::Sent { message, .. } = &self.events().get(row)?.kind { Some(message.clone()) } else { None }
    }

    /// Records a line of a core's own log, behind the last event.
    pub(crate) fn log(&mut self, at: Instant, place: Place, level: Option<String>, text: String) {
        let Some(after) = self.events().last().map(|event| event.id) else { return };
        let text = level.into_iter().chain([text]).collect::<Vec<_>>().join(" ");
        self.log.push(LogLine { at, place, after, text });
    }

    /// The log lines of cores, as the beginning of `core.log`.
    pub(crate) fn log_text(&self) -> String {
        self.log.to_text()
    }

    /// Everything recorded.
    pub fn into_events(self) -> Vec<Event> {
        self.events.unwrap_or_default()
    }

    /// The events recorded so far.
    pub fn events(&self) -> &[Event] {
        self.events.as_deref().unwrap_or_default()
    }

    /// Records a fault, or with no kind another act of the simulator, as the cause of the next events.
    pub(crate) fn fault(&mut self, now: Instant, kind: Option<Fault>, act: impl FnOnce() -> Act) {
        let followed = || kind.filter(|kind| !NOT_FOLLOWED.contains(kind));
        self.begin(now, Place::World, || EventKind::Fault(Act { kind: followed(), ..act() }));
    }
}

/// Whether a run is recorded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Trace {
    /// Digest only.
    #[default]
    Digest,
    /// Every event.
    Recorded,
}

/// Stories follow each fault that has a kind. The stalls of tasks are too many for that, and a change of an address shows as a restart.
const NOT_FOLLOWED: [Fault; 3] = [Fault::TaskStall, Fault::Move, Fault::Advertise];
