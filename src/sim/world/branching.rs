//! Follows the branches of a plan, and finds the events of a run that draw random numbers.
//!
//! A branch gives a salt to every stream of the simulator, the clients and kraftbed's own nodes. Each stream still advances by one
//! word for each draw, so the salt 0 returns to the numbers of the seed. A running process of another core keeps its own numbers, and
//! its next process gets another seed.

use std::collections::BTreeMap;

use crate::prng::Prng;
use crate::scenario::branch::Branch;
use crate::scenario::drawn::Plan;
use crate::sim::world::World;
use crate::time::Instant;
use crate::trace::Place;

/// An event that has drawn random numbers.
#[derive(Clone, Debug)]
pub(crate) struct DrawingEvent {
    /// Its number, as a branch names it.
    pub event: u64,
    pub at: Instant,
    /// The ids of the trace's events that belong to it: the first one, and the one after the last.
    pub trace_events: [u64; 2],
    pub sources: Vec<DrawSource>,
}

/// A sequence of random numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum DrawSource {
    /// A stream of the simulator, by the name that `decisions` has for it.
    Stream(String),
    /// The own numbers of a node or a client, or those of a whole server's workload.
    Own(Place),
}

/// The branches that a run has yet to reach.
#[derive(Debug, Default)]
pub(super) struct Ahead {
    /// The number of the event that is under way, or of the last one.
    pub event: u64,
    /// The next branch is the last of its list.
    written: Vec<Branch>,
    given: Vec<Branch>,
}

/// Collects the drawing events of a recorded run.
#[derive(Debug, Default)]
pub(crate) struct DrawNotes {
    pub events: Vec<DrawingEvent>,
    next_trace_event: u64,
    /// The positions of all own numbers after the last event.
    positions: BTreeMap<Place, u128>,
}

impl Ahead {
    /// The branches of a world that has not begun.
    pub fn of(plan: &Plan) -> Ahead {
        let reversed = |branches: &[Branch]| branches.iter().rev().copied().collect();
        Ahead { event: 0, written: reversed(&plan.branches.written), given: reversed(&plan.branches.given) }
    }
}

impl World<'_> {
    /// Enters the branches that begin with the present event, which happens at this time.
    #[inline]
    pub(super) fn enter_branches(&mut self, at: Instant) {
        let event = self.ahead.event;
        while let Some(branch) = self.ahead.written.pop_if(|next| next.has_begun(event, at)) {
            self.set_salt(branch.salt);
        }
        while let Some(branch) = self.ahead.given.pop_if(|next| next.has_begun(event, at)) {
            self.ahead.written.clear();
            self.cluster.decider().drop_decisions();
            self.set_salt(branch.salt);
        }
    }

    #[cold]
    fn set_salt(&mut self, salt: u64) {
        self.cluster.decider().set_salt(salt);
        self.visit_own_numbers(&mut |_, prng| prng.set_salt(salt));
    }

    fn visit_own_numbers(&mut self, visit: &mut dyn FnMut(Place, &mut Prng)) {
        self.cluster.visit_own_numbers(visit);
        self.drivers.visit_own_numbers(visit);
    }

    /// Notes the last event if it has drawn. Call it once after the start and after each event, when the cores have answered.
    pub(crate) fn note_draws(&mut self, notes: &mut DrawNotes) {
        let mut sources = Vec::from_iter(self.cluster.decider().take_drawn().into_iter().map(DrawSource::Stream));
        let mut positions = BTreeMap::<Place, u128>::new();
        self.visit_own_numbers(&mut |place, prng| *positions.entry(place).or_default() += prng.position());
        let has_drawn = |(place, position): &(&Place, &u128)| notes.positions.get(place) != Some(position);
        sources.extend(positions.iter().filter(has_drawn).map(|(place, _)| DrawSource::Own(*place)));
        notes.positions = positions;
        let end = self.cluster.monitor().recorder().last_event().map_or(notes.next_trace_event, |last| last.0 + 1);
        let trace_events = [std::mem::replace(&mut notes.next_trace_event, end), end];
        if !sources.is_empty() || self.ahead.event == 0 {
            notes.events.push(DrawingEvent { event: self.ahead.event, at: self.cluster.now(), trace_events, sources });
        }
    }
}
