//! The state of every node over time: role, epoch, leader, vote, high watermark, end of the log.
//!
//! A track is a list of changes, ascending by event. A node's state at an event is the last change up to it, so a
//! page finds the state at any event by bisection.

use std::collections::BTreeMap;

use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::trace::Place;
use crate::trace::typed::{Api, Fault, Kind, NodeFault, SnapshotEvent, State, TypedEvent, Voters};

/// Something that a node has at every moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Field {
    /// Its role, as an index of [`ROLES`]. A whole server has two further states: ready, and idle.
    Role,
    Epoch,
    /// The leader that it follows; a node's number, or -1.
    Leader,
    /// Its vote in its epoch; a node's number, or -1.
    Vote,
    /// Its high watermark, or -1.
    HighWatermark,
    /// The end of its log, as far as it is known; or -1.
    End,
    /// 1 while it recovers what its disk has lost (R11).
    Recovering,
    /// 1 while its process is paused.
    Paused,
}

impl Field {
    /// All of them, in the order of declaration.
    pub const ALL: [Field; 8] = [
        Field::Role,
        Field::Epoch,
        Field::Leader,
        Field::Vote,
        Field::HighWatermark,
        Field::End,
        Field::Recovering,
        Field::Paused,
    ];

    /// Its name on the page.
    pub fn name(self) -> &'static str {
        match self {
            Field::Role => "role",
            Field::Epoch => "epoch",
            Field::Leader => "leader",
            Field::Vote => "vote",
            Field::HighWatermark => "hw",
            Field::End => "end",
            Field::Recovering => "recovering",
            Field::Paused => "paused",
        }
    }
}

/// The same, and behind them those of a whole server.
pub(crate) const STATES: [&str; 10] =
    ["unattached", "follower", "prospective", "candidate", "leader", "resigned", "down", "starting", "ready", "idle"];
const DOWN: i64 = 6;
const STARTING: i64 = 7;
const READY: i64 = 8;
const IDLE: i64 = 9;

/// One node's changes of one field: event and value.
pub type Track = Vec<(usize, i64)>;

/// The same from typed events.
pub(crate) fn of(events: &[TypedEvent<'_>]) -> BTreeMap<u32, BTreeMap<Field, Track>> {
    let mut tracks = Tracks::default();
    for (row, event) in events.iter().enumerate() {
        match event.place {
            Place::Node(node) => tracks.on_node(row, node, &event.kind),
            Place::World => tracks.on_world(row, &event.kind),
            Place::Client(_) => {}
        }
    }
    tracks.of
}

/// The voters that a node has over time, as one bit for each node; -1 while it is down. [`Field`] is released, and has none for them.
pub(crate) fn voter_track(events: &[TypedEvent<'_>], node: u32) -> Track {
    let bits =
        |voters: &Voters| voters.nodes.iter().fold(0, |bits, voter| bits | 1i64.checked_shl(*voter).unwrap_or(0));
    let mut track = Track::new();
    for (row, event) in events.iter().enumerate().filter(|(_, event)| event.place == Place::Node(node)) {
        let is_end = matches!(event.kind, Kind::Down { .. }) && !track.is_empty();
        let value = event.kind.voters().map(bits).or(is_end.then_some(-1));
        track.extend(value.map(|value| (row, value)));
    }
    track
}

#[derive(Default)]
struct Tracks {
    of: BTreeMap<u32, BTreeMap<Field, Track>>,
}

impl Tracks {
    fn on_node(&mut self, row: usize, node: u32, kind: &Kind<'_>) {
        let mut set = |field, value| self.set(row, node, field, value);
        match kind {
            Kind::Started { log_end, .. } => {
                for (field, value) in [(Field::Role, STARTING), (Field::Leader, -1), (Field::HighWatermark, -1)] {
                    set(field, value);
                }
                // Another core than ours tells it later.
                if let Some(end) = log_end {
                    set(Field::End, end.0 as i64);
                }
            }
            Kind::Down { .. } => {
                for (field, value) in [(Field::Role, DOWN), (Field::Leader, -1), (Field::Paused, 0)] {
                    set(field, value);
                }
                for field in [Field::HighWatermark, Field::Recovering] {
                    set(field, if field == Field::Recovering { 0 } else { -1 });
                }
            }
            Kind::State { state, .. } => match state {
                State::Ready | State::NoLongerLeads => set(Field::Role, READY),
                State::Leads => set(Field::Role, RoleKind::Leader as i64),
                State::Idle => set(Field::Role, IDLE),
                State::Role { log_end: Some(end) } | State::Snapshot(SnapshotEvent::Installed, end) => {
                    set(Field::End, end.0 as i64)
                }
                State::Voters(Voters { offset: Some(offset), .. }) => self.reaches(row, node, offset.0 as i64 + 1),
                _ => {}
            },
            Kind::Sent { message, .. } => self.on_sent(row, node, message.api),
            Kind::Note(note) => self.on_note(row, node, note),
            _ => {}
        }
    }

    fn on_note(&mut self, row: usize, node: u32, note: &Note) {
        match *note {
            Note::Became { role, epoch, leader } => {
                if self.last(node, Field::Epoch) != i64::from(epoch.0) {
                    self.set(row, node, Field::Epoch, epoch.0.into());
                    self.set(row, node, Field::Vote, -1);
                }
                self.set(row, node, Field::Role, role as i64);
                if role == RoleKind::Candidate {
                    self.set(row, node, Field::Vote, node.into());
                }
                self.set(row, node, Field::Leader, leader.map_or(-1, |leader| leader.0.into()));
            }
            Note::Voted { candidate, .. } => self.set(row, node, Field::Vote, candidate.id.0.into()),
            Note::HighWatermark { to } => {
                self.set(row, node, Field::HighWatermark, to.0 as i64);
                self.reaches(row, node, to.0 as i64);
            }
            Note::Diverged { keep } => self.set(row, node, Field::End, keep.0 as i64),
            Note::Recovering { .. } => self.set(row, node, Field::Recovering, 1),
            Note::Recovered => self.set(row, node, Field::Recovering, 0),
            _ => {}
        }
    }

    /// A follower asks from its end on, `Fetch@4 98@4`; a leader's answer ends at or below its own, `Fetch@4 98..99 hw=98`.
    fn on_sent(&mut self, row: usize, node: u32, api: Api) {
        match api {
            Api::FetchRequest { from: Some(end) } => self.set(row, node, Field::End, end.0 as i64),
            Api::FetchResponse { end: Some(end) } if self.last(node, Field::Role) == RoleKind::Leader as i64 => {
                self.reaches(row, node, end.0 as i64);
            }
            _ => {}
        }
    }

    fn on_world(&mut self, row: usize, kind: &Kind<'_>) {
        let Kind::Fault(Fault { node: Some(node), effect: Some(effect), .. }) = *kind else { return };
        match effect {
            NodeFault::Pause => self.set(row, node, Field::Paused, 1),
            NodeFault::PauseEnd => self.set(row, node, Field::Paused, 0),
            _ => {}
        }
    }

    /// The log reaches at least so far.
    fn reaches(&mut self, row: usize, node: u32, end: i64) {
        if self.last(node, Field::End) < end {
            self.set(row, node, Field::End, end);
        }
    }

    fn last(&self, node: u32, field: Field) -> i64 {
        let track = self.of.get(&node).and_then(|fields| fields.get(&field));
        track.and_then(|track| track.last()).map_or(-1, |&(_, value)| value)
    }

    fn set(&mut self, row: usize, node: u32, field: Field, value: i64) {
        let track = self.of.entry(node).or_default().entry(field).or_default();
        match track.last_mut() {
            Some((_, last)) if *last == value => {}
            Some((at, last)) if *at == row => *last = value,
            _ => track.push((row, value)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{Epoch, Offset, ReplicaId};
    use crate::time::Instant;
    use crate::trace::{Event, EventId, EventKind};

    fn events(kinds: Vec<(Place, EventKind)>) -> Vec<Event> {
        let event = |(id, (place, kind))| Event { id: EventId(id), cause: None, at: Instant(id), place, kind };
        (0..).zip(kinds).map(event).collect()
    }

    fn became(role: RoleKind, epoch: u32, leader: Option<u32>) -> EventKind {
        EventKind::Note(Note::Became { role, epoch: Epoch(epoch), leader: leader.map(ReplicaId) })
    }

    fn sent(what: &str) -> EventKind {
        EventKind::Sent { to: Place::Node(2), what: what.into() }
    }

    #[test]
    fn roles_follow_notes_starts_and_falls() {
        let node = Place::Node(1);
        let events = events(vec![
            (node, EventKind::Started { incarnation: 0, what: "log ends at 7".into() }),
            (node, became(RoleKind::Leader, 4, Some(1))),
            (node, EventKind::Down { what: "power lost".into() }),
        ]);
        let tracks = &of(&TypedEvent::all(&events))[&1];
        assert_eq!(tracks[&Field::Role], [(0, STARTING), (1, RoleKind::Leader as i64), (2, DOWN)]);
        assert_eq!(tracks[&Field::Epoch], [(1, 4)]);
        assert_eq!(tracks[&Field::Leader], [(0, -1), (1, 1), (2, -1)]);
        assert_eq!(tracks[&Field::End], [(0, 7)]);
        assert_eq!(STATES[RoleKind::Leader as usize], RoleKind::Leader.name());
    }

    #[test]
    fn ends_follow_what_is_asked_and_answered() {
        let node = Place::Node(1);
        let events = events(vec![
            (node, sent("Fetch@4 98@4")),
            (node, sent("Fetch@4 98..120 hw=98")),
            (node, became(RoleKind::Leader, 5, Some(1))),
            (node, sent("Fetch@5 98..120 hw=98")),
            (node, EventKind::Note(Note::HighWatermark { to: Offset(119) })),
            (node, EventKind::Note(Note::HighWatermark { to: Offset(121) })),
            (node, EventKind::Note(Note::Diverged { keep: Offset(90) })),
            (node, EventKind::State { what: "has the voters n1, n2, from offset 95".into() }),
        ]);
        let tracks = &of(&TypedEvent::all(&events))[&1];
        assert_eq!(tracks[&Field::End], [(0, 98), (3, 120), (5, 121), (6, 90), (7, 96)]);
        assert_eq!(tracks[&Field::HighWatermark], [(4, 119), (5, 121)]);
    }

    #[test]
    fn pauses_end_when_a_node_goes_on_or_down() {
        let fault = |what: &str| (Place::World, EventKind::Fault { kind: None, what: what.into() });
        let down = (Place::Node(3), EventKind::Down { what: "power lost".into() });
        let events =
            events(vec![fault("n3 is paused for 1s"), fault("n3 continues"), fault("n3 stands still for 1s"), down]);
        assert_eq!(of(&TypedEvent::all(&events))[&3][&Field::Paused], [(0, 1), (1, 0), (2, 1), (3, 0)]);
    }
}
