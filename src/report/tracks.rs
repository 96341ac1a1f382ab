//! The state of every node over time: role, epoch, leader, vote, high watermark, end of the log.
//!
//! A track is a list of changes, ascending by event. A node's state at an event is the last change up to it, so a
//! page finds the state at any event by bisection.

use std::collections::BTreeMap;

use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::trace::event::{Act, Api, NodeFault, SnapshotEvent, Start, State, Voters};
use crate::trace::{Event, EventKind, Place};

/// Something that a node has at every moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Field {
    /// Its role, as an index of [`STATES`]. A whole server has two further states: ready, and idle.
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
    /// Its voters, as one bit for each node; -1 while it is down.
    Voters,
}

impl Field {
    /// All of them, in the order of declaration.
    pub const ALL: [Field; 9] = [
        Field::Role,
        Field::Epoch,
        Field::Leader,
        Field::Vote,
        Field::HighWatermark,
        Field::End,
        Field::Recovering,
        Field::Paused,
        Field::Voters,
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
            Field::Voters => "voters",
        }
    }
}

/// The roles of a replica, and behind them the other states of a node.
pub(crate) const STATES: [&str; 10] =
    ["unattached", "follower", "prospective", "candidate", "leader", "resigned", "down", "starting", "ready", "idle"];
const DOWN: i64 = 6;
const STARTING: i64 = 7;
const READY: i64 = 8;
const IDLE: i64 = 9;

/// One node's changes of one field: event and value.
pub type Track = Vec<(usize, i64)>;

/// The tracks of all nodes.
pub(crate) fn of(events: &[Event]) -> BTreeMap<u32, BTreeMap<Field, Track>> {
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

#[derive(Default)]
struct Tracks {
    of: BTreeMap<u32, BTreeMap<Field, Track>>,
}

impl Tracks {
    fn on_node(&mut self, row: usize, node: u32, kind: &EventKind) {
        let mut set = |field, value| self.set(row, node, field, value);
        match kind {
            EventKind::Started { start, .. } => {
                for (field, value) in [(Field::Role, STARTING), (Field::Leader, -1), (Field::HighWatermark, -1)] {
                    set(field, value);
                }
                // Another core than ours tells it later.
                if let Start::Log { end } = start {
                    set(Field::End, end.0 as i64);
                }
            }
            EventKind::Down { .. } => {
                for (field, value) in [(Field::Role, DOWN), (Field::Leader, -1), (Field::Paused, 0)] {
                    set(field, value);
                }
                for field in [Field::HighWatermark, Field::Recovering] {
                    set(field, if field == Field::Recovering { 0 } else { -1 });
                }
                if self.last(node, Field::Voters) >= 0 {
                    self.set(row, node, Field::Voters, -1);
                }
            }
            EventKind::State(state) => match state {
                State::Ready | State::NoLongerLeads { partition: None } => set(Field::Role, READY),
                State::Leads { partition: None } => set(Field::Role, RoleKind::Leader as i64),
                State::Idle => set(Field::Role, IDLE),
                State::Role { log_end: Some(end), .. }
                | State::Snapshot { event: SnapshotEvent::Installed, offset: end, .. } => set(Field::End, end.0 as i64),
                State::Voters { voters, .. } => self.on_voters(row, node, voters),
                _ => {}
            },
            EventKind::Sent { message, .. } => self.on_sent(row, node, message.api()),
            EventKind::Note(note) => self.on_note(row, node, note),
            _ => {}
        }
    }

    fn on_voters(&mut self, row: usize, node: u32, Voters { nodes, offset }: &Voters) {
        let bits = nodes.iter().fold(0, |bits, voter| bits | 1i64.checked_shl(*voter).unwrap_or(0));
        self.set(row, node, Field::Voters, bits);
        if let Some(offset) = offset {
            self.reaches(row, node, (offset.0 as i64).wrapping_add(1));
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

    fn on_world(&mut self, row: usize, kind: &EventKind) {
        let EventKind::Fault(act @ Act { node: Some(node), .. }) = kind else { return };
        match act.effect() {
            Some(NodeFault::Pause) => self.set(row, *node, Field::Paused, 1),
            Some(NodeFault::PauseEnd) => self.set(row, *node, Field::Paused, 0),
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
    use crate::trace::EventId;
    use crate::trace::event::{Deed, DownCause, Message};

    fn events(kinds: Vec<(Place, EventKind)>) -> Vec<Event> {
        let event = |(id, (place, kind))| Event { id: EventId(id), cause: None, at: Instant(id), place, kind };
        (0..).zip(kinds).map(event).collect()
    }

    fn became(role: RoleKind, epoch: u32, leader: Option<u32>) -> EventKind {
        EventKind::Note(Note::Became { role, epoch: Epoch(epoch), leader: leader.map(ReplicaId) })
    }

    fn sent(api: Api) -> EventKind {
        EventKind::Sent {
            to: Place::Node(2),
            message: Message::Described { api, is_opaque: false, words: String::new() },
        }
    }

    #[test]
    fn roles_follow_notes_starts_and_falls() {
        let node = Place::Node(1);
        let events = events(vec![
            (node, EventKind::Started { incarnation: 0, start: Start::Log { end: Offset(7) } }),
            (node, became(RoleKind::Leader, 4, Some(1))),
            (node, EventKind::Down { cause: DownCause::PowerLost }),
        ]);
        let tracks = &of(&events)[&1];
        assert_eq!(tracks[&Field::Role], [(0, STARTING), (1, RoleKind::Leader as i64), (2, DOWN)]);
        assert_eq!(tracks[&Field::Epoch], [(1, 4)]);
        assert_eq!(tracks[&Field::Leader], [(0, -1), (1, 1), (2, -1)]);
        assert_eq!(tracks[&Field::End], [(0, 7)]);
        assert_eq!(STATES[RoleKind::Leader as usize], RoleKind::Leader.name());
    }

    #[test]
    fn ends_follow_what_is_asked_and_answered() {
        let (node, voters) = (Place::Node(1), Voters { nodes: vec![1, 2], offset: Some(Offset(95)) });
        let events = events(vec![
            (node, sent(Api::FetchRequest { from: Some(Offset(98)) })),
            (node, sent(Api::FetchResponse { end: Some(Offset(120)) })),
            (node, became(RoleKind::Leader, 5, Some(1))),
            (node, sent(Api::FetchResponse { end: Some(Offset(120)) })),
            (node, EventKind::Note(Note::HighWatermark { to: Offset(119) })),
            (node, EventKind::Note(Note::HighWatermark { to: Offset(121) })),
            (node, EventKind::Note(Note::Diverged { keep: Offset(90) })),
            (node, EventKind::State(State::Voters { voters, former: Vec::new() })),
        ]);
        let tracks = &of(&events)[&1];
        assert_eq!(tracks[&Field::End], [(0, 98), (3, 120), (5, 121), (6, 90), (7, 96)]);
        assert_eq!(tracks[&Field::HighWatermark], [(4, 119), (5, 121)]);
        assert_eq!(tracks[&Field::Voters], [(7, 0b110)]);
    }

    #[test]
    fn pauses_end_when_a_node_goes_on_or_down() {
        let fault = |deed| (Place::World, EventKind::Fault(Act::on(3, deed)));
        let down = (Place::Node(3), EventKind::Down { cause: DownCause::PowerLost });
        let events = events(vec![
            fault(Deed::Paused { lasting: None }),
            fault(Deed::Continues),
            fault(Deed::Paused { lasting: None }),
            down,
        ]);
        assert_eq!(of(&events)[&3][&Field::Paused], [(0, 1), (1, 0), (2, 1), (3, 0)]);
    }
}
