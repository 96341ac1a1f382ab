//! The timeline of a real run, and the courses of its lasting faults.

use crate::interpreter::HostId;
use crate::real_quorum::links::FaultId;
use crate::time::Instant;
use crate::trace::run_timeline::{Act, End, Entry, EntryKind, Reach};
use crate::trace::states::Course;

#[derive(Debug, Default)]
pub(super) struct Timeline {
    pub entries: Vec<Entry>,
    pub courses: Vec<Course>,
    /// The place of the step that acts, or that has acted last.
    step: usize,
    /// The places of the entry and of the act.
    open_acts: Vec<(Lasts, usize, usize)>,
    open_courses: Vec<(Lasts, usize)>,
}

/// The state that keeps a fault in force.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Lasts {
    Down(HostId),
    Paused(HostId),
    Links(FaultId),
}

impl Timeline {
    /// Adds an entry without acts.
    pub fn add(&mut self, at: Instant, kind: EntryKind) {
        self.entries.push(Entry { at, kind, acts: Vec::new() });
    }

    /// The step with this index begins to act.
    pub fn begin_step(&mut self, at: Instant, step: usize) {
        self.step = self.entries.len();
        self.add(at, EntryKind::Step { step, reach: Reach::default() });
    }

    /// Adds an effect of that step.
    pub fn add_act(&mut self, verb: &'static str, object: String, lasts: Option<Lasts>) {
        let acts = &mut self.entries[self.step].acts;
        self.open_acts.extend(lasts.map(|lasts| (lasts, self.step, acts.len())));
        acts.push(Act { verb, object, end: if lasts.is_some() { End::Open } else { End::None } });
    }

    /// That step has left the nodes so.
    pub fn end_step(&mut self, found: Reach) {
        if let EntryKind::Step { reach, .. } = &mut self.entries[self.step].kind {
            *reach = found;
        }
    }

    /// A lasting fault begins at a node.
    pub fn add_course(&mut self, course: Course, lasts: Lasts) {
        self.open_courses.push((lasts, self.courses.len()));
        self.courses.push(course);
    }

    /// Gives a fault its end.
    pub fn end(&mut self, at: Instant, ended: Lasts) {
        for (_, entry, act) in self.open_acts.extract_if(.., |(lasts, ..)| *lasts == ended) {
            self.entries[entry].acts[act].end = End::At(at);
        }
        for (_, course) in self.open_courses.extract_if(.., |(lasts, _)| *lasts == ended) {
            self.courses[course].ended_at = Some(at);
        }
    }
}
