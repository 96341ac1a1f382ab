//! Long histories of one correct object whose clients time out, with or without one wrong answer near the end.
//!
//! The benchmark times them, and `tests/spec/history/shortcuts.rs` checks their verdicts.

use std::cmp::Reverse;
use std::collections::{BTreeSet, BinaryHeap, VecDeque};

use kraftbed::internal::history::{Action, Clock, Entry, Model, NIL, Name, OPEN, ObjectHistory};
use kraftbed::prng::Prng;

/// The object and its operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Workload {
    /// Reads and writes of so many values.
    Register(u64),
    /// The same with compare-and-sets, which may be refused.
    Cas(u64),
    /// Each write has a new value.
    Distinct,
    /// Gets, puts and appends of distinct texts.
    Text,
    Queue,
    /// Adds, and twenty reads of all elements.
    Set,
    /// Adds, removes and lookups of one element.
    Element,
    Lock,
}

/// The wrong answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anomaly {
    /// A value that no operation wrote.
    Invented,
    /// The initial value.
    Reset,
    /// A value that was overwritten or dequeued long ago. A register has been given that value only once.
    Stale,
    /// Two compare-and-sets replace a value that was written once.
    LostUpdate,
    /// A dequeue skips many elements.
    Reorder,
    /// More acquires succeed than releases can explain.
    TwoHolders,
}

/// One history.
#[derive(Clone, Copy, Debug)]
pub struct Case {
    pub workload: Workload,
    pub anomaly: Option<Anomaly>,
    pub operations: u64,
    pub clients: u32,
    /// Of a hundred operations, so many time out. Half of these take effect.
    pub open_percent: u64,
}

/// Each workload with the anomalies that can be planted in it.
pub const WORKLOADS: &[(Workload, &[Anomaly])] = &[
    (Workload::Register(5), &[Anomaly::Invented, Anomaly::Reset, Anomaly::Stale]),
    (Workload::Register(100), &[Anomaly::Stale]),
    (Workload::Cas(5), &[Anomaly::Reset, Anomaly::Stale, Anomaly::LostUpdate]),
    (Workload::Cas(100), &[Anomaly::Stale, Anomaly::LostUpdate]),
    (Workload::Distinct, &[Anomaly::Reset, Anomaly::Stale]),
    (Workload::Text, &[Anomaly::Invented, Anomaly::Reset, Anomaly::Stale]),
    (Workload::Queue, &[Anomaly::Invented, Anomaly::Stale, Anomaly::Reorder]),
    (Workload::Set, &[Anomaly::Invented, Anomaly::Reset]),
    (Workload::Element, &[]),
    (Workload::Lock, &[Anomaly::TwoHolders]),
];

/// Each client is always busy, and each operation takes effect at a random moment between its call and its return.
pub fn history(case: Case, seed: u64) -> ObjectHistory {
    let mut prng = Prng::new(seed, 0);
    let mut object = Object::new(case, Prng::new(seed, 1));
    let mut effects =
        BinaryHeap::from_iter((0..case.clients).map(|client| Reverse((u64::from(client) + 1, 0, client))));
    let mut timed: Vec<(u64, Option<u64>, Entry)> = Vec::new();
    while let Some(Reverse((effect, call, client))) = effects.pop().filter(|_| object.count < case.operations) {
        let ret = effect + 1 + prng.below(LATENCY_MAX);
        let (deed, is_answered) = object.next();
        let entry = |(action, a, b)| Entry { action, a, b, key: NIL, process: client, call: 0, ret: OPEN };
        let entry = deed.map(entry).filter(|entry| is_answered || !entry.is_observation());
        timed.extend(entry.map(|entry| (call, is_answered.then_some(ret), entry)));
        let next_call = ret + 1 + prng.below(LATENCY_MAX / 5);
        effects.push(Reverse((next_call + 1 + prng.below(LATENCY_MAX), next_call, client)));
    }
    assert!(case.anomaly.is_none() || object.wrong_answers > 0, "{case:?} has no place for its anomaly");
    with_positions(object.history, timed)
}

fn with_positions(mut history: ObjectHistory, mut timed: Vec<(u64, Option<u64>, Entry)>) -> ObjectHistory {
    timed.sort_by_key(|&(call, ..)| call);
    let mut events = Vec::new();
    for (index, &(call, ret, entry)) in timed.iter().enumerate() {
        events.push((call, false, index));
        events.extend(ret.map(|ret| (ret, true, index)));
        history.entries.push(entry);
    }
    events.sort();
    for (position, (time, is_return, index)) in (0u32..).zip(events) {
        let entry = &mut history.entries[index];
        *(if is_return { &mut entry.ret } else { &mut entry.call }) = position;
        history.stamps.push(time);
    }
    history
}

type Deed = (Action, Name, Name);

struct Object {
    case: Case,
    prng: Prng,
    history: ObjectHistory,
    /// The operations so far.
    count: u64,
    value: Name,
    text: String,
    queue: VecDeque<Name>,
    set: BTreeSet<Name>,
    /// The answer of a stale read.
    old: Option<Name>,
    wrong_answers: u64,
}

impl Object {
    fn new(case: Case, prng: Prng) -> Object {
        let model = match case.workload {
            Workload::Register(_) | Workload::Distinct => Model::Register,
            Workload::Cas(_) => Model::CasRegister,
            Workload::Text => Model::Kv,
            Workload::Queue => Model::Queue,
            Workload::Set | Workload::Element => Model::Set,
            Workload::Lock => Model::Lock,
        };
        let (history, text) = (ObjectHistory::new(model, Clock::Nanoseconds), String::new());
        let (queue, set) = (VecDeque::new(), BTreeSet::new());
        Object { case, prng, history, count: 0, value: NIL, text, queue, set, old: None, wrong_answers: 0 }
    }

    /// The next operation to take effect, unless it fails, and whether its client gets an answer.
    fn next(&mut self) -> (Option<Deed>, bool) {
        self.count += 1;
        if let Some(deed) = self.planted() {
            return (Some(deed), true);
        }
        let is_answered = !self.prng.chance(self.case.open_percent, 100);
        let outcome = match is_answered {
            true => Outcome::Answered,
            false if self.prng.chance(1, 2) => Outcome::Unanswered,
            false => Outcome::Lost,
        };
        let deed = match self.case.workload {
            Workload::Register(_) | Workload::Cas(_) | Workload::Distinct => Some(self.of_register(outcome)),
            Workload::Text => Some(self.of_text(outcome)),
            Workload::Queue => Some(self.of_queue(outcome)),
            Workload::Set => Some(self.of_set(outcome)),
            Workload::Element => Some(self.of_element(outcome)),
            Workload::Lock => self.of_lock(outcome),
        };
        (deed, is_answered)
    }

    /// The wrong answer, or an operation that prepares it.
    fn planted(&mut self) -> Option<Deed> {
        let (anomaly, workload) = (self.case.anomaly?, self.case.workload);
        let is_register = matches!(workload, Workload::Register(_) | Workload::Cas(_) | Workload::Distinct);
        let wrong_at = self.case.operations * 9 / 10;
        let prepared_at = if anomaly == Anomaly::LostUpdate { wrong_at - 1 } else { self.case.operations / 2 };
        if is_register && self.count == prepared_at {
            self.value = self.history.values.name("once");
            self.old = Some(self.value);
            return Some((Action::Write, self.value, NIL));
        }
        let wanted = match anomaly {
            Anomaly::LostUpdate => 2,
            // Any release that timed out may take effect now.
            Anomaly::TwoHolders => self.case.operations / 10,
            _ => 1,
        };
        if self.count < wrong_at || self.wrong_answers == wanted {
            return None;
        }
        let invented = self.history.values.name("invented");
        let deed = match (anomaly, workload) {
            (Anomaly::Invented, Workload::Queue) => (Action::Remove, invented, NIL),
            (Anomaly::Invented, Workload::Set) => self.read_of(self.set.iter().copied().chain([invented]).collect()),
            (Anomaly::Invented, _) => (Action::Read, invented, NIL),
            (Anomaly::Reset, Workload::Set) => self.read_of(BTreeSet::new()),
            (Anomaly::Reset, _) => (Action::Read, NIL, NIL),
            (Anomaly::Stale, Workload::Queue) => (Action::Remove, self.old?, NIL),
            (Anomaly::Stale, _) => (Action::Read, self.old?, NIL),
            (Anomaly::LostUpdate, _) => {
                self.value = self.drawn_value();
                (Action::Cas, self.old?, self.value)
            }
            (Anomaly::Reorder, _) => (Action::Remove, self.queue.remove(self.queue.len() / 2)?, NIL),
            (Anomaly::TwoHolders, _) => (Action::Acquire, NIL, NIL),
        };
        self.wrong_answers += 1;
        Some(deed)
    }

    fn drawn_value(&mut self) -> Name {
        let number = match self.case.workload {
            Workload::Register(values) | Workload::Cas(values) => self.prng.below(values),
            _ => self.count,
        };
        self.history.values.name(&format!("x{number} "))
    }

    fn of_register(&mut self, outcome: Outcome) -> Deed {
        let (new, held) = (self.drawn_value(), self.value);
        let deed = match (self.prng.below(10), self.case.workload) {
            (0..4, _) => return (Action::Read, held, NIL),
            (4..7, Workload::Cas(_)) => {
                let expected = if held != NIL && self.prng.chance(1, 3) { held } else { self.drawn_value() };
                if expected != held {
                    return (if outcome == Outcome::Answered { Action::Refused } else { Action::Cas }, expected, new);
                }
                (Action::Cas, held, new)
            }
            _ => (Action::Write, new, NIL),
        };
        if outcome != Outcome::Lost {
            self.value = new;
        }
        deed
    }

    fn of_text(&mut self, outcome: Outcome) -> Deed {
        let (piece, kind) = (self.drawn_value(), self.prng.below(10));
        if kind < 4 {
            let seen = if self.text.is_empty() { NIL } else { self.history.values.name(&self.text) };
            self.keep_as_old(seen, outcome);
            return (Action::Read, seen, NIL);
        }
        let action = if kind == 9 { Action::Write } else { Action::Append };
        if outcome != Outcome::Lost {
            if action == Action::Write {
                self.text.clear();
            }
            self.text.push_str(self.history.values.text(piece));
        }
        (action, piece, NIL)
    }

    fn of_queue(&mut self, outcome: Outcome) -> Deed {
        // A reorder needs a long queue.
        let enqueue_percent = if self.case.anomaly == Some(Anomaly::Reorder) { 75 } else { 50 };
        if self.prng.chance(enqueue_percent, 100) {
            let element = self.drawn_value();
            self.queue.extend((outcome != Outcome::Lost).then_some(element));
            return (Action::Insert, element, NIL);
        }
        let oldest = if outcome == Outcome::Lost { None } else { self.queue.pop_front() };
        match (outcome, oldest) {
            (Outcome::Answered, Some(element)) => {
                self.keep_as_old(element, outcome);
                (Action::Remove, element, NIL)
            }
            (Outcome::Answered, None) => (Action::Empty, NIL, NIL),
            _ => (Action::Take, NIL, NIL),
        }
    }

    fn of_set(&mut self, outcome: Outcome) -> Deed {
        if self.count.is_multiple_of(self.case.operations / 20) {
            return self.read_of(self.set.clone());
        }
        let element = self.drawn_value();
        self.set.extend((outcome != Outcome::Lost).then_some(element));
        (Action::Insert, element, NIL)
    }

    fn of_element(&mut self, outcome: Outcome) -> Deed {
        let element = self.history.values.name("element");
        let (action, after) = match self.prng.below(4) {
            0 => (Action::Insert, element),
            1 => (Action::Discard, NIL),
            _ if self.value == element => (Action::Contains, element),
            _ => (Action::Lacks, NIL),
        };
        if outcome != Outcome::Lost {
            self.value = after;
        }
        (action, element, NIL)
    }

    /// Most acquires fail, because the lock is held.
    fn of_lock(&mut self, outcome: Outcome) -> Option<Deed> {
        let is_free = self.value == NIL;
        if !is_free && self.prng.chance(1, 2) {
            return (outcome != Outcome::Answered).then_some((Action::Acquire, NIL, NIL));
        }
        if outcome != Outcome::Lost {
            self.value = Name::from(is_free);
        }
        Some((if is_free { Action::Acquire } else { Action::Release }, NIL, NIL))
    }

    fn read_of(&mut self, elements: BTreeSet<Name>) -> Deed {
        self.history.lists.push(elements.into_iter().collect());
        (Action::Elements, self.history.lists.len() as Name - 1, NIL)
    }

    fn keep_as_old(&mut self, answer: Name, outcome: Outcome) {
        if outcome == Outcome::Answered && self.count < self.case.operations / 2 {
            self.old = Some(answer);
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Answered,
    /// It times out, and takes effect.
    Unanswered,
    /// It times out, and has no effect.
    Lost,
}

/// The longest way of a request or a response, in nanoseconds.
const LATENCY_MAX: u64 = 5_000_000;
