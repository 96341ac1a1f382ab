//! Linearizability as `FORMATS.md` defines it, by trying all orders. Nothing here is shared with the checker.

use std::collections::BTreeSet;

use serde_json::{Value, json};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    Register,
    Text,
    Queue,
    Set,
    Lock,
}

pub const MODELS: [Model; 5] = [Model::Register, Model::Text, Model::Queue, Model::Set, Model::Lock];

/// A request with its answer. The empty text is nil.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Deed {
    Get(String),
    Put(String),
    Cas(String, String),
    Refused(String),
    Append(String),
    Enqueue(String),
    /// Without an answer, it has no element either.
    Dequeue(String),
    Add(String),
    Remove(String),
    Contains(String, bool),
    ReadAll(BTreeSet<String>),
    Acquire,
    Release,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Ok,
    Failed,
    Open,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Its place among the operations on its key.
    pub index: usize,
    pub client: u64,
    pub invoked: u64,
    pub returned: u64,
    pub deed: Deed,
    pub outcome: Outcome,
}

/// The content of any object: a value or text, or the elements in their order. A held lock has a text.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct State {
    pub text: String,
    pub elements: Vec<String>,
}

/// The operations on one key. Those of each client are in their order.
#[derive(Clone, Debug)]
pub struct History(pub Vec<Operation>);

impl Deed {
    /// The value that it puts, adds or enqueues.
    pub fn writes(&self) -> Option<&str> {
        match self {
            Deed::Cas(from, to) => (from != to).then_some(to),
            Deed::Put(value) | Deed::Add(value) | Deed::Enqueue(value) => Some(value),
            _ => None,
        }
    }

    /// The value that it reads, expects or moves.
    pub fn value(&self) -> &str {
        match self {
            Deed::Get(value) | Deed::Put(value) | Deed::Cas(value, _) | Deed::Refused(value) => value,
            Deed::Append(value) | Deed::Enqueue(value) | Deed::Dequeue(value) => value,
            Deed::Add(value) | Deed::Remove(value) | Deed::Contains(value, _) => value,
            Deed::ReadAll(_) | Deed::Acquire | Deed::Release => "",
        }
    }

    pub fn is_read(&self) -> bool {
        matches!(self, Deed::Get(_) | Deed::Refused(_) | Deed::Contains(..) | Deed::ReadAll(_))
    }

    pub fn name(&self) -> &'static str {
        match self {
            Deed::Get(_) => "get",
            Deed::Put(_) => "put",
            Deed::Cas(..) | Deed::Refused(_) => "cas",
            Deed::Append(_) => "append",
            Deed::Enqueue(_) => "enqueue",
            Deed::Dequeue(_) => "dequeue",
            Deed::Add(_) => "add",
            Deed::Remove(_) => "remove",
            Deed::Contains(..) => "contains",
            Deed::ReadAll(_) => "read",
            Deed::Acquire => "acquire",
            Deed::Release => "release",
        }
    }
}

impl Operation {
    /// Its line in the format `jsonl`.
    pub fn line(&self, key: &str) -> String {
        let or_nil = |text: &str| if text.is_empty() { Value::Null } else { json!(text) };
        let outcome = ["ok", "failed", "open"][self.outcome as usize];
        let returned = (self.outcome != Outcome::Open).then_some(self.returned);
        let mut line = json!({ "client": self.client, "invoked": self.invoked, "returned": returned, "key": key,
            "f": self.deed.name(), "outcome": outcome });
        let fields = match &self.deed {
            Deed::Cas(from, to) => json!({ "from": or_nil(from), "to": to }),
            Deed::Refused(from) => json!({ "from": or_nil(from), "to": "unused", "outcome": "refused" }),
            Deed::Contains(element, found) => json!({ "value": element, "found": found }),
            Deed::ReadAll(elements) => json!({ "value": elements }),
            Deed::Acquire | Deed::Release => json!({}),
            deed => json!({ "value": or_nil(deed.value()) }),
        };
        fields.as_object().expect("an object").iter().for_each(|(name, value)| line[name] = value.clone());
        format!("{line}\n")
    }
}

impl State {
    /// The state after an operation; `None` if it cannot end as it did.
    pub fn after(&self, Operation { deed, outcome, .. }: &Operation) -> Option<State> {
        let mut next = self.clone();
        let is_possible = match deed {
            Deed::Get(value) | Deed::Cas(value, _) => self.text == *value,
            Deed::Refused(value) => self.text != *value,
            Deed::Dequeue(value) => *outcome == Outcome::Open || self.elements.first().map_or("", |it| it) == value,
            Deed::Contains(element, found) => self.elements.contains(element) == *found,
            Deed::ReadAll(elements) => self.elements.iter().eq(elements),
            Deed::Acquire | Deed::Release => self.text.is_empty() == (*deed == Deed::Acquire),
            _ => true,
        };
        match deed {
            Deed::Put(value) | Deed::Cas(_, value) => next.text.clone_from(value),
            Deed::Append(value) => next.text += value,
            Deed::Enqueue(value) => next.elements.push(value.clone()),
            Deed::Dequeue(_) => next.elements = self.elements.iter().skip(1).cloned().collect(),
            Deed::Add(value) => {
                next.elements = Vec::from_iter(BTreeSet::from_iter(next.elements.into_iter().chain([value.clone()])))
            }
            Deed::Remove(value) => next.elements.retain(|element| element != value),
            Deed::Acquire => next.text = "held".to_owned(),
            Deed::Release => next.text.clear(),
            _ => {}
        }
        is_possible.then_some(next)
    }
}

impl History {
    /// The operations that have or may have taken effect.
    pub fn counted(&self) -> impl Iterator<Item = &Operation> + Clone {
        self.0.iter().filter(|operation| operation.outcome != Outcome::Failed)
    }

    /// The rule of `FORMATS.md`, also for equal times.
    pub fn precedes(&self, earlier: &Operation, later: &Operation) -> bool {
        let own = || self.counted().filter(|operation| operation.client == earlier.client);
        let overlaps = |first: &Operation| own().any(|next| next.index > first.index && next.invoked < first.returned);
        let is_own_next = earlier.client == later.client && earlier.index < later.index;
        let is_sequential = || !own().filter(|operation| operation.outcome == Outcome::Ok).any(overlaps);
        earlier.outcome == Outcome::Ok && (earlier.returned < later.invoked || is_own_next && is_sequential())
    }

    /// The operations that may take effect between two others.
    pub fn between<'h>(&'h self, [first, second]: [&'h Operation; 2]) -> impl Iterator<Item = &'h Operation> {
        let is_third = move |operation: &&Operation| *operation != first && *operation != second;
        self.counted().filter(is_third).filter(move |it| !self.precedes(it, first) && !self.precedes(second, it))
    }

    /// Without a read of the whole set, each element counts as a key.
    pub fn parts(&self) -> Vec<History> {
        let is_of_element = |it: &Operation| matches!(it.deed, Deed::Add(_) | Deed::Remove(_) | Deed::Contains(..));
        if !self.counted().all(is_of_element) {
            return vec![self.clone()];
        }
        let elements = BTreeSet::from_iter(self.0.iter().map(|operation| operation.deed.value()));
        let of = |element: &str| History(self.0.iter().filter(|it| it.deed.value() == element).cloned().collect());
        elements.into_iter().map(of).collect()
    }

    pub fn is_linearizable(&self) -> bool {
        self.parts().iter().all(|part| part.has_order(&|operation| operation.outcome == Outcome::Ok))
    }

    /// Whether an order has all required operations. Any other one may take effect in its time, or not at all.
    pub fn has_order(&self, is_required: &dyn Fn(&Operation) -> bool) -> bool {
        self.has_order_reserving(&BTreeSet::new(), is_required)
    }

    /// The elements of a queue that a dequeue returns, if all elements are distinct. In a valid order of the whole
    /// history, no dequeue without an answer takes one of them.
    pub fn reserved(&self) -> BTreeSet<&str> {
        let enqueued = Vec::from_iter(self.counted().filter_map(|it| it.deed.writes()));
        let are_distinct = BTreeSet::from_iter(&enqueued).len() == enqueued.len();
        let dequeues = self.counted().filter(|it| are_distinct && matches!(it.deed, Deed::Dequeue(_)));
        dequeues.map(|dequeue| dequeue.deed.value()).collect()
    }

    /// Like [`History::has_order`], but no dequeue without an answer takes a reserved element.
    pub fn has_order_reserving(&self, reserved: &BTreeSet<&str>, is_required: &dyn Fn(&Operation) -> bool) -> bool {
        let operations = Vec::from_iter(self.counted().filter(|it| is_required(it) || !it.deed.is_read()));
        let mask = |is_meant: &dyn Fn(&Operation) -> bool| {
            operations.iter().enumerate().fold(0u64, |mask, (place, it)| mask | u64::from(is_meant(it)) << place)
        };
        let earlier = Vec::from_iter(operations.iter().map(|later| mask(&|it| self.precedes(it, later))));
        let required = mask(is_required);
        // The operations that have their place, or have lost their chance.
        let (mut tried, mut pending) = (BTreeSet::new(), vec![(0u64, State::default())]);
        while let Some((past, state)) = pending.pop() {
            if required & !past == 0 {
                return true;
            }
            for (place, operation) in operations.iter().enumerate() {
                let is_blind = operation.outcome == Outcome::Open && operation.deed == Deed::Dequeue(String::new());
                let is_barred = is_blind && state.elements.first().is_some_and(|it| reserved.contains(it.as_str()));
                let may_come = past >> place & 1 == 0 && earlier[place] & required & !past == 0 && !is_barred;
                let next =
                    state.after(operation).filter(|_| may_come).map(|it| (past | 1 << place | earlier[place], it));
                pending.extend(next.filter(|next| tried.insert(next.clone())));
            }
        }
        false
    }
}

/// One file with each history on a key of its own: `k0`, `k1`, and so on.
pub fn file_of(histories: &[History]) -> String {
    let lines =
        |(key, history): (usize, &History)| String::from_iter(history.0.iter().map(|it| it.line(&format!("k{key}"))));
    histories.iter().enumerate().map(lines).collect()
}

/// The number of a key of such a file.
pub fn key_number(key: &Value) -> usize {
    key.as_str().and_then(|key| key.strip_prefix('k')?.split(':').next()?.parse().ok()).expect("a key")
}
