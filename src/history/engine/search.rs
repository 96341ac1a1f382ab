//! The search: is there an order of these operations that one copy of the object could have gone through?
//!
//! In general that takes exponential time (Gibbons and Korach), but only in how many operations are under way at once, not in
//! how many there are (Lowe, "Testing for linearizability"). The search walks over the returns in the order in which they
//! happened. When it meets the return of an operation that has no place in the order yet, it is *blocked*, and chooses: one
//! of the operations that are under way, until the blocked one has its place.
//!
//! Eight rules keep the choices few. Each is an exchange: an order that breaks the rule can be turned into one that keeps it.
//!
//! 1. **Window.** Operations that returned have a place; operations that were not called have none. So a state of the search is
//!    the return at which it stands, which of the operations under way have places, which optional ones were used, and the
//!    object's state.
//! 2. **Just in time.** A choice is made only when a return is blocked: an operation that is not needed before this return can
//!    stand after it.
//! 3. **Reads at once.** A read that the object's state permits takes its place now: it changes nothing, and one operation less
//!    remains.
//! 4. **Equals.** Of equal operations under way the one that returns first comes first, an optional one (one that never returned)
//!    only after those that must come, and of equal optional ones the one called first: swap them.
//! 5. **Dominance.** An optional operation need not happen. So a state that used fewer of them covers
//!    one that used more, and one that would change nothing is never used.
//! 6. **Order.** First the blocked operation, then by return, optional ones last. This decides only how soon the answer is found.
//! 7. **Lookahead.** The read that returns first must still be possible: the object's state leads to it, or something that sets
//!    it up is still to come ([`Object::leads_to`], [`Object::sets_up`]).
//! 8. **Quotient.** States that no operation of this history tells apart are one state. This is the objects' part.
//!
//! States that were tried are kept, compared in full behind their hash: a collision costs time, never a verdict.
//!
//! The answer comes with its proof: an order, which the caller replays ([`crate::history::engine::proof`]), or the first return
//! that cannot be passed.

use hashbrown::HashTable;

use crate::history::engine::bits::Bits;
use crate::history::engine::plan::Plan;
use crate::history::engine::uses::{UsedSet, Uses};
use crate::history::engine::{Budget, Exhausted};
use crate::history::objects::{OPEN, mix};

/// An operation as the search sees it.
#[derive(Clone, Copy, Debug)]
pub struct Op {
    /// Position of the call.
    pub call: u32,
    /// Position of the return, or [`OPEN`].
    pub ret: u32,
    /// Operations of one class are equal but for their times.
    pub class: u64,
    /// It never changes the object.
    pub is_read: bool,
}

/// The object under test. Operations are numbered as in the slice of [`Op`]s; the object chooses the numbers of its states.
pub trait Object {
    /// The possible initial states.
    fn starts(&self) -> Vec<u32>;
    /// The state after the operation; `None` if the operation cannot end as it did.
    fn step(&mut self, state: u32, op: usize) -> Option<u32>;
    /// Whether appends and the like, which build on what is there, may lead from the state to where the read is possible.
    fn leads_to(&self, state: u32, read: usize) -> bool;
    /// Whether the read may be possible after this operation, whatever the state before.
    fn sets_up(&self, op: usize, read: usize) -> bool;
    /// Position of the last call before the read returns of an operation that returns and sets it up.
    fn last_setup(&self, read: usize) -> Option<u32>;
    /// Bytes of the states that it keeps.
    fn bytes(&self) -> u64;
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Found {
    /// These operations in this order. Optional ones that did not happen are not in it.
    Order(Vec<u32>),
    /// No order gets past the return of `op`, and possibly none gets up to it. `prefix` gets as far as any order.
    Blocked { op: u32, prefix: Vec<u32> },
    /// Not known.
    Undecided(Exhausted),
}

/// The cost of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SearchCost {
    /// Operations tried.
    pub steps: u64,
    /// Most bytes of states that were kept.
    pub bytes: u64,
}

/// Looks for an order of all operations that return, and any others. They are in the order of their calls.
///
/// Each operation must follow its predecessor, unless that is [`OPEN`]. A predecessor is called earlier, and returns. If there
/// are any, the operation that is blocked may not be the one to blame.
///
/// A search that takes long calls `is_decided` once, and ends as undecided if another decider has the verdict.
pub(super) fn search(
    object: &mut impl Object,
    ops: &[Op],
    predecessors: &[u32],
    budget: &Budget<'_>,
    is_decided: &dyn Fn() -> bool,
) -> (Found, SearchCost) {
    let plan = Plan { predecessors: predecessors.to_vec(), ..Plan::new(ops) };
    match plan.width {
        0..=64 => run::<1>(object, ops, &plan, budget, is_decided),
        65..=128 => run::<2>(object, ops, &plan, budget, is_decided),
        129..=256 => run::<4>(object, ops, &plan, budget, is_decided),
        257..=1024 => run::<16>(object, ops, &plan, budget, is_decided),
        1025..=4096 => run::<64>(object, ops, &plan, budget, is_decided),
        4097..=WIDTH_MAX => run::<512>(object, ops, &plan, budget, is_decided),
        _ => (Found::Undecided(Exhausted::Width), SearchCost::default()),
    }
}

fn run<const N: usize>(
    object: &mut impl Object,
    ops: &[Op],
    plan: &Plan,
    budget: &Budget<'_>,
    is_decided: &dyn Fn() -> bool,
) -> (Found, SearchCost) {
    let mut search = Search { is_decided: Some(is_decided), ..Search::<_, N>::new(object, ops, plan, budget) };
    let mut found = search.run(usize::MAX);
    let mut effort = search.effort();
    if let Found::Blocked { op, .. } = found {
        // Once more, for an order that gets as far as any did.
        let furthest = search.furthest;
        let mut again = Search::<_, N>::new(object, ops, plan, budget);
        if let Found::Blocked { prefix, .. } = again.run(furthest) {
            found = Found::Blocked { op, prefix };
        }
        effort.steps += again.effort().steps;
    }
    (found, effort)
}

/// A state of the search (rule 1).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct SearchState<const N: usize> {
    /// The next event to pass.
    at: u32,
    /// The object's state.
    state: u32,
    /// Slots of the operations under way that have their place.
    done: Bits<N>,
    /// Optional operations that were used, by their number in the plan.
    used: UsedSet,
}

/// A blocked return, and what may be chosen there.
struct Frame<const N: usize> {
    state: SearchState<N>,
    path: u32,
    next: u32,
    end: u32,
}

/// One choice: an operation, the state after it, and its rank (the blocked operation, then by return, then optional ones).
#[derive(Clone, Copy)]
struct Choice {
    rank: u64,
    op: u32,
    state: u32,
    /// Its number among the optional ones plus one, or 0.
    optional: u32,
}

struct Search<'s, O, const N: usize> {
    object: &'s mut O,
    ops: &'s [Op],
    plan: &'s Plan,
    budget: &'s Budget<'s>,
    /// `None` once it was called.
    is_decided: Option<&'s dyn Fn() -> bool>,
    now: SearchState<N>,
    /// Slot → operation.
    open: Vec<u32>,
    occupied: Bits<N>,
    path: Vec<u32>,
    frames: Vec<Frame<N>>,
    choices: Vec<Choice>,
    tried: VisitedStates<N>,
    uses: Uses,
    steps: u64,
    /// The number of steps at which it looks at the clock again.
    next_look: u64,
    /// The furthest event that was reached.
    furthest: usize,
    /// Orders got stuck at the returns of some operations. Of these, the one that returned last.
    stuck: Option<u32>,
}

impl<'s, O: Object, const N: usize> Search<'s, O, N> {
    fn new(object: &'s mut O, ops: &'s [Op], plan: &'s Plan, budget: &'s Budget<'s>) -> Search<'s, O, N> {
        Search {
            object,
            ops,
            plan,
            budget,
            is_decided: None,
            now: SearchState { at: 0, state: 0, done: Bits::EMPTY, used: UsedSet::EMPTY },
            open: vec![0; plan.width],
            occupied: Bits::EMPTY,
            path: Vec::with_capacity(ops.len()),
            frames: Vec::new(),
            choices: Vec::new(),
            tried: VisitedStates { nodes: Vec::new(), table: HashTable::new() },
            uses: Uses::new(plan.optional.len()),
            steps: 0,
            next_look: STEPS_PER_LOOK / 16,
            furthest: 0,
            stuck: None,
        }
    }

    /// Searches until an order is found that passes all events or is blocked at event `until`.
    fn run(&mut self, until: usize) -> Found {
        for start in self.object.starts() {
            self.go_back_to(0);
            self.path.clear();
            self.uses.go_back_to(UsedSet::EMPTY, |_| {});
            self.now = SearchState { at: 0, state: start, done: Bits::EMPTY, used: UsedSet::EMPTY };
            loop {
                match self.settle() {
                    None => return Found::Order(std::mem::take(&mut self.path)),
                    Some(blocked) => {
                        if self.now.at as usize == until {
                            return Found::Blocked { op: blocked, prefix: std::mem::take(&mut self.path) };
                        }
                        self.furthest = self.furthest.max(self.now.at as usize);
                        self.open_choices(blocked);
                    }
                }
                if let Some(exhausted) = self.exhausted() {
                    return Found::Undecided(exhausted);
                }
                if !self.choose() {
                    break;
                }
            }
        }
        Found::Blocked { op: self.stuck.expect("invariant: every start was stuck somewhere"), prefix: Vec::new() }
    }

    fn effort(&self) -> SearchCost {
        SearchCost { steps: self.steps, bytes: self.bytes() }
    }

    fn bytes(&self) -> u64 {
        let frames = self.frames.capacity() * size_of::<Frame<N>>() + self.choices.capacity() * size_of::<Choice>();
        let states = self.tried.bytes() + self.uses.bytes() + self.object.bytes();
        states + (frames + self.path.capacity() * size_of::<u32>()) as u64
    }

    fn exhausted(&mut self) -> Option<Exhausted> {
        if self.steps > self.budget.steps_max {
            return Some(Exhausted::Steps);
        }
        if self.bytes() > self.budget.bytes_max {
            return Some(Exhausted::Memory);
        }
        // A look at the clock is expensive, but a rare one comes late, because the steps of a large collection take long.
        if self.steps < self.next_look {
            return None;
        }
        self.next_look = self.steps + STEPS_PER_LOOK;
        if self.steps > BRIEF_STEPS && self.is_decided.take().is_some_and(|is_decided| is_decided()) {
            return Some(Exhausted::Steps);
        }
        (self.budget.is_over)().then_some(Exhausted::Time)
    }

    /// Passes events until a return is blocked, and says whose.
    fn settle(&mut self) -> Option<u32> {
        self.take_reads();
        while let Some(&event) = self.plan.events.get(self.now.at as usize) {
            let op = event >> 1;
            let slot = usize::from(self.plan.slots[op as usize]);
            if event & 1 == 0 {
                self.open[slot] = op;
                self.occupied.set(slot);
                if self.ops[op as usize].is_read {
                    self.try_read(slot);
                }
            } else if self.now.done.has(slot) {
                self.occupied.clear(slot);
                self.now.done.clear(slot);
            } else {
                return Some(op);
            }
            self.now.at += 1;
        }
        None
    }

    /// Rule 3, after the state has changed. A read may let its successor take its place.
    fn take_reads(&mut self) {
        loop {
            let placed = self.path.len();
            for slot in self.occupied.without(&self.now.done) {
                if self.ops[self.open[slot] as usize].is_read {
                    self.try_read(slot);
                }
            }
            if self.plan.predecessors.is_empty() || self.path.len() == placed {
                return;
            }
        }
    }

    /// The state after an operation; `None` if it cannot end as it did, or if its predecessor has no place yet.
    fn step(&mut self, op: u32) -> Option<u32> {
        self.steps += 1;
        if let Some(&predecessor) = self.plan.predecessors.get(op as usize).filter(|&&it| it != OPEN) {
            let slot = usize::from(self.plan.slots[predecessor as usize]);
            let is_under_way = self.occupied.has(slot) && self.open[slot] == predecessor;
            if is_under_way && !self.now.done.has(slot) {
                return None;
            }
        }
        self.object.step(self.now.state, op as usize)
    }

    fn try_read(&mut self, slot: usize) {
        let op = self.open[slot];
        if self.step(op).is_some() {
            self.now.done.set(slot);
            self.path.push(op);
        }
    }

    /// Puts the choices of this state on the stack. There are none if the search was here before, or cannot continue.
    fn open_choices(&mut self, blocked: u32) {
        if let Some(read) = self.hopeless_read() {
            return self.note_stuck(read);
        }
        if !self.tried.insert(&self.now, &self.uses) {
            return;
        }
        let first = self.choices.len();
        for slot in self.occupied.without(&self.now.done) {
            let op = self.open[slot];
            if !self.ops[op as usize].is_read {
                self.offer(op, 0, if op == blocked { 0 } else { u64::from(self.ops[op as usize].ret) }, first);
            }
        }
        let before = self.ops[blocked as usize].ret;
        for class in 0..self.plan.classes.len() {
            if let Some((number, op)) = self.unused(class) {
                let call = self.ops[op as usize].call;
                if call < before {
                    self.offer(op, number + 1, u64::from(OPEN) + u64::from(call), first);
                }
            }
        }
        if self.choices.len() == first {
            return self.note_stuck(blocked);
        }
        // The last of them is taken first.
        self.choices[first..].sort_by_key(|choice| std::cmp::Reverse(choice.rank));
        self.frames.push(Frame {
            state: self.now,
            path: self.path.len() as u32,
            next: self.choices.len() as u32,
            end: first as u32,
        });
    }

    /// Adds a choice, if it is one and none of its class is there already that returns sooner (rules 4 and 5).
    fn offer(&mut self, op: u32, optional: u32, rank: u64, first: usize) {
        let Some(state) = self.step(op) else { return };
        if optional > 0 && state == self.now.state {
            return;
        }
        let class = self.ops[op as usize].class;
        let choice = Choice { rank, op, state, optional };
        let equal = self.choices[first..].iter_mut().find(|other| self.ops[other.op as usize].class == class);
        match equal {
            Some(other) if rank < other.rank => *other = choice,
            Some(_) => {}
            None => self.choices.push(choice),
        }
    }

    /// The first optional operation of a class that was not used, with its number. (Rule 4: those that were used stand before it.)
    fn unused(&self, class: usize) -> Option<(u32, u32)> {
        let (first, end) = self.plan.classes[class];
        let (mut low, mut high) = (first, end);
        while low < high {
            let middle = low.midpoint(high);
            if self.uses.has(middle) { low = middle + 1 } else { high = middle }
        }
        (low < end).then(|| (low, self.plan.optional[low as usize]))
    }

    /// Takes the next choice of the latest frame that has one. False when there is none left.
    fn choose(&mut self) -> bool {
        while let Some(frame) = self.frames.last_mut() {
            if frame.next == frame.end {
                let blocked = self.plan.events[frame.state.at as usize] >> 1;
                self.frames.pop();
                self.note_stuck(blocked);
                continue;
            }
            frame.next -= 1;
            let (state, path, next) = (frame.state, frame.path as usize, frame.next as usize);
            let choice = self.choices[next];
            self.choices.truncate(next);
            self.go_back_to(state.at);
            self.now = state;
            self.uses.go_back_to(state.used, |_| {});
            self.path.truncate(path);
            self.path.push(choice.op);
            self.now.state = choice.state;
            match choice.optional {
                0 => self.now.done.set(usize::from(self.plan.slots[choice.op as usize])),
                number => self.now.used = self.uses.add(number - 1),
            }
            return true;
        }
        false
    }

    /// Undoes events: the slots are what they were before event `at`.
    fn go_back_to(&mut self, at: u32) {
        while self.now.at > at {
            self.now.at -= 1;
            let event = self.plan.events[self.now.at as usize];
            let slot = usize::from(self.plan.slots[event as usize >> 1]);
            if event & 1 == 0 {
                self.occupied.clear(slot);
            } else {
                self.occupied.set(slot);
                self.open[slot] = event >> 1;
            }
        }
    }

    fn note_stuck(&mut self, op: u32) {
        let ret = |op: u32| self.ops[op as usize].ret;
        if self.stuck.is_none_or(|stuck| ret(stuck) < ret(op)) {
            self.stuck = Some(op);
        }
    }

    /// Rule 7: a read that will not be possible when it returns.
    fn hopeless_read(&self) -> Option<u32> {
        let under_way = || self.occupied.without(&self.now.done).map(|slot| self.open[slot] as usize);
        let read = under_way().filter(|&op| self.ops[op].is_read).min_by_key(|&op| self.ops[op].ret)?;
        if self.object.leads_to(self.now.state, read) || under_way().any(|op| self.object.sets_up(op, read)) {
            return None;
        }
        // A call that was passed is before every event to come.
        let next = self.plan.events.get(self.now.at as usize).map_or(OPEN, |&event| self.ops[event as usize >> 1].ret);
        if self.object.last_setup(read).is_some_and(|call| call > next) {
            return None;
        }
        let before = self.ops[read].ret;
        let mut unused = (0..self.plan.classes.len()).filter_map(|class| self.unused(class));
        let is_hopeful =
            unused.any(|(_, op)| self.ops[op as usize].call < before && self.object.sets_up(op as usize, read));
        (!is_hopeful).then_some(read as u32)
    }
}

/// The states that were tried.
struct VisitedStates<const N: usize> {
    nodes: Vec<Node<N>>,
    /// First node by everything but the used operations.
    table: HashTable<u32>,
}

struct Node<const N: usize> {
    state: SearchState<N>,
    /// The number of the next state that differs only in the used operations, plus one; 0 at the end.
    other: u32,
}

impl<const N: usize> VisitedStates<N> {
    /// Adds a state. False if it is known, or covered by a known one (rule 5).
    fn insert(&mut self, state: &SearchState<N>, uses: &Uses) -> bool {
        let (nodes, table) = (&mut self.nodes, &mut self.table);
        let added = nodes.len() as u32;
        let hash = hash(state);
        let Some(&first) = table.find(hash, |&node| is_same_place(&nodes[node as usize].state, state)) else {
            nodes.push(Node { state: *state, other: 0 });
            table.insert_unique(hash, added, |&node| self::hash(&nodes[node as usize].state));
            return true;
        };
        let mut at = first;
        loop {
            let node = &nodes[at as usize];
            if uses.includes(node.state.used) {
                return false;
            }
            match node.other {
                0 => break,
                other => at = other - 1,
            }
        }
        nodes[at as usize].other = added + 1;
        nodes.push(Node { state: *state, other: 0 });
        true
    }

    fn bytes(&self) -> u64 {
        (self.nodes.capacity() * size_of::<Node<N>>() + self.table.allocation_size()) as u64
    }
}

fn is_same_place<const N: usize>(left: &SearchState<N>, right: &SearchState<N>) -> bool {
    left.at == right.at && left.state == right.state && left.done == right.done
}

fn hash<const N: usize>(state: &SearchState<N>) -> u64 {
    let place = u64::from(state.at) << 32 | u64::from(state.state);
    state.done.words().iter().fold(mix(0, place), |hash, &word| mix(hash, word))
}

/// Operations under way at once that a search can handle. Those that never return do not count.
pub const WIDTH_MAX: usize = 32_768;

/// The steps after which other deciders get their turn.
pub(super) const BRIEF_STEPS: u64 = 20_000;

/// How many operations the search tries between two looks at the caller's clock.
const STEPS_PER_LOOK: u64 = 512;
