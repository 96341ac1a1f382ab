//! The contents of a queue during a search, each under one number.
//!
//! A wrong order of two enqueues shows only when their elements are dequeued, and until then the search doubles its states with
//! each such pair. The monitor spares most histories of distinct elements from that, but not those with ties. For these, the queue
//! *looks ahead*: it takes an element only after all elements that are dequeued before it.

use std::collections::BTreeMap;

use hashbrown::HashTable;

use crate::history::engine::precedence::Precedence;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN, mix};

pub(super) struct QueueStates<'h> {
    states: Vec<Content>,
    table: HashTable<u32>,
    /// Elements of all states together.
    names: usize,
    dequeues: Option<Dequeues<'h>>,
}

#[derive(Clone, Default, PartialEq, Eq)]
struct Content {
    /// The oldest first.
    elements: Vec<Name>,
    /// The dequeues with an answer that have taken an element. Only a queue that looks ahead counts them.
    removed: u32,
    /// The same without an answer.
    taken: u32,
}

/// The dequeues of a history of distinct elements.
struct Dequeues<'h> {
    precedence: &'h Precedence,
    /// The answered ones by their elements, each with the number of others that precede it.
    by_element: BTreeMap<Name, (Entry, u32)>,
    /// The returns of these, sorted.
    returns: Vec<u32>,
    /// The calls of those without an answer.
    open_calls: Vec<u32>,
}

impl<'h> QueueStates<'h> {
    /// The empty queue is state 0.
    pub fn new() -> QueueStates<'h> {
        let mut states = QueueStates { states: Vec::new(), table: HashTable::new(), names: 0, dequeues: None };
        states.number(Content::default());
        states
    }

    /// Has no effect unless the elements are distinct.
    pub fn look_ahead(&mut self, entries: &[Entry], precedence: &'h Precedence) {
        self.dequeues = Dequeues::new(entries, precedence);
    }

    /// The state after an operation; `None` if it cannot end as it did.
    pub fn step(&mut self, state: u32, entry: &Entry) -> Option<u32> {
        let before = &self.states[state as usize];
        let is_possible = match (entry.action, before.elements.first()) {
            (Action::Insert, _) => self.dequeues.as_ref().is_none_or(|dequeues| dequeues.admit(before, entry)),
            (Action::Remove, oldest) => oldest == Some(&entry.a),
            (Action::Take, None) => false,
            (Action::Take, Some(oldest)) => self.dequeues.iter().all(|it| !it.by_element.contains_key(oldest)),
            (Action::Empty, oldest) => return oldest.is_none().then_some(state),
            (other, _) => unreachable!("{other:?} is no operation of a queue: the importer checks that"),
        };
        let mut after = is_possible.then(|| before.clone())?;
        match entry.action {
            Action::Insert => after.elements.push(entry.a),
            _ => _ = after.elements.remove(0),
        }
        if self.dequeues.is_some() {
            after.removed += u32::from(entry.action == Action::Remove);
            after.taken += u32::from(entry.action == Action::Take);
        }
        Some(self.number(after))
    }

    /// The memory of all states.
    pub fn bytes(&self) -> u64 {
        let states = self.names * size_of::<Name>() + self.states.capacity() * size_of::<Content>();
        (states + self.table.allocation_size()) as u64
    }

    fn number(&mut self, mut content: Content) -> u32 {
        let hash = |content: &Content| {
            content.elements.iter().fold(u64::from(content.removed), |hash, &name| mix(hash, u64::from(name)))
        };
        let (states, at) = (&mut self.states, mix(hash(&content), 0));
        if let Some(&state) = self.table.find(at, |&state| states[state as usize] == content) {
            return state;
        }
        let state = states.len() as u32;
        content.elements.shrink_to_fit();
        self.names += content.elements.len();
        states.push(content);
        self.table.insert_unique(at, state, |&state| mix(hash(&states[state as usize]), 0));
        state
    }
}

impl<'h> Dequeues<'h> {
    fn new(entries: &[Entry], precedence: &'h Precedence) -> Option<Dequeues<'h>> {
        let of = |action| Vec::from_iter(entries.iter().filter(|entry| entry.action == action).copied());
        let are_distinct = |entries: &[Entry]| {
            let mut elements = Vec::from_iter(entries.iter().map(|entry| entry.a));
            elements.sort();
            elements.windows(2).all(|pair| pair[0] != pair[1])
        };
        let answered = of(Action::Remove);
        if !are_distinct(&of(Action::Insert)) || !are_distinct(&answered) || answered.iter().any(|it| it.ret == OPEN) {
            return None;
        }
        let mut returns = Vec::from_iter(answered.iter().map(|entry| entry.ret));
        returns.sort();
        let predecessors = precedence.predecessors(&answered);
        let earlier = |index: usize| {
            let call = answered[index].call;
            let chain = std::iter::successors(Some(index), |&index| Some(*predecessors.get(index)? as usize));
            let tied = chain.skip(1).take_while(|&index| answered.get(index).is_some_and(|entry| entry.ret > call));
            (returns.partition_point(|&ret| ret < call) + tied.count()) as u32
        };
        let by_element =
            answered.iter().enumerate().map(|(index, entry)| (entry.a, (*entry, earlier(index)))).collect();
        let open_calls = of(Action::Take).iter().map(|entry| entry.call).collect();
        Some(Dequeues { precedence, by_element, returns, open_calls })
    }

    /// Whether all elements that must be dequeued before the new one can be in the queue, or gone.
    fn admit(&self, content: &Content, enqueue: &Entry) -> bool {
        let dequeues = || content.elements.iter().filter_map(|element| Some(&self.by_element.get(element)?.0));
        let (due, present) = match self.by_element.get(&enqueue.a) {
            Some((own, due)) => (*due, dequeues().filter(|other| self.precedence.precedes(other, own)).count()),
            // An enqueue that need not have happened helps no answer, if its element is never returned.
            None if enqueue.ret == OPEN => return false,
            // The element stays, or waits for the next dequeue without an answer.
            None => {
                let turn = content.taken as usize + content.elements.len() - dequeues().count();
                let call = self.open_calls.get(turn).copied().unwrap_or(OPEN);
                let due = self.returns.partition_point(|&ret| ret < call) as u32;
                (due, dequeues().filter(|other| other.ret < call).count())
            }
        };
        content.removed + present as u32 >= due
    }
}
