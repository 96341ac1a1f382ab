//! A queue (first in, first out) and a set, as the search sees them: the state is what is in them.
//!
//! Where the elements are unique there is no need to search: [`crate::history::engine::queue`], and a set falls apart into its
//! elements ([`crate::history::engine::decide`]).

use crate::history::engine::precedence::Precedence;
use crate::history::engine::search::{Object, Op};
use crate::history::model::queue_states::QueueStates;
use crate::history::model::set_states::SetStates;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN};

/// In which order elements leave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// As they came.
    Queue,
    Set,
}

/// The operations of one collection, as the search needs them.
pub struct Collection<'h> {
    entries: Vec<Entry>,
    states: States<'h>,
}

enum States<'h> {
    Queue(QueueStates<'h>),
    Set(SetStates),
}

impl<'h> Collection<'h> {
    /// The collection of these entries, its operations, and which entry each is.
    pub fn new(kind: Kind, entries: &[Entry], lists: &'h [Vec<Name>]) -> (Collection<'h>, Vec<Op>, Vec<u32>) {
        let is_read =
            |entry: &Entry| !matches!(entry.action, Action::Insert | Action::Remove | Action::Take | Action::Discard);
        let kept = (0..).zip(entries).filter(|(_, entry)| entry.ret != OPEN || !is_read(entry));
        let (which, kept): (Vec<u32>, Vec<Entry>) = kept.map(|(index, entry)| (index, *entry)).unzip();
        let class = |entry: &Entry| (entry.action as u64) << 32 | u64::from(entry.a);
        let op = |entry: &Entry| Op { call: entry.call, ret: entry.ret, class: class(entry), is_read: is_read(entry) };
        let ops = kept.iter().map(op).collect();
        let states = match kind {
            Kind::Queue => States::Queue(QueueStates::new()),
            Kind::Set => States::Set(SetStates::new(&kept, lists)),
        };
        (Collection { entries: kept, states }, ops, which)
    }

    /// Lets a queue refuse an element that would stand in the way of later dequeues. A search then blames the wrong operation.
    pub(crate) fn look_ahead(&mut self, precedence: &'h Precedence) {
        if let States::Queue(queue) = &mut self.states {
            queue.look_ahead(&self.entries, precedence);
        }
    }
}

impl Object for Collection<'_> {
    fn starts(&self) -> Vec<u32> {
        vec![0]
    }

    fn step(&mut self, state: u32, op: usize) -> Option<u32> {
        match &mut self.states {
            States::Queue(queue) => queue.step(state, &self.entries[op]),
            States::Set(set) => set.step(state, op, &self.entries[op]),
        }
    }

    fn leads_to(&self, state: u32, read: usize) -> bool {
        match &self.states {
            States::Queue(_) => true,
            States::Set(set) => set.leads_to(state, read),
        }
    }

    fn sets_up(&self, _: usize, _: usize) -> bool {
        false
    }

    fn last_setup(&self, _: usize) -> Option<u32> {
        None
    }

    fn bytes(&self) -> u64 {
        match &self.states {
            States::Queue(queue) => queue.bytes(),
            States::Set(set) => set.bytes(),
        }
    }
}
