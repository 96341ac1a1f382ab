//! Random histories of one key. They are correct until a test adds or changes something.

use kraftbed::prng::Prng;

use super::definition::{Deed, History, Model, Operation, Outcome, State};

/// An object that runs operations, and records them.
pub struct Recording<'p> {
    pub prng: &'p mut Prng,
    pub model: Model,
    pub state: State,
    /// The time of the last effect.
    pub now: u64,
    /// The most time between an effect and its call, or its return.
    pub spread: u64,
    /// Of a hundred changes, so many get no answer.
    pub open_percent: u64,
    /// The number of different values. Above 1,000, each value is new.
    pub values: u64,
    pub operations: Vec<Operation>,
}

impl<'p> Recording<'p> {
    pub fn new(prng: &'p mut Prng, model: Model) -> Recording<'p> {
        let (state, operations) = (State::default(), Vec::new());
        Recording { prng, model, state, now: 100, spread: 4, open_percent: 0, values: u64::MAX, operations }
    }

    /// Runs random operations. Several may take effect at one time.
    pub fn run(&mut self, count: u64) {
        for _ in 0..count {
            let deed = self.deed();
            self.does(deed);
        }
    }

    /// Runs an operation that the state permits.
    pub fn does(&mut self, deed: Deed) {
        self.now += self.prng.below(3);
        let is_open = !deed.is_read() && self.prng.chance(self.open_percent, 100);
        let times = [self.now - self.prng.below(self.spread + 1), self.now + self.prng.below(self.spread + 1)];
        let deed = if is_open && matches!(deed, Deed::Dequeue(_)) { Deed::Dequeue(String::new()) } else { deed };
        self.record(times, deed, if is_open { Outcome::Open } else { Outcome::Ok });
        if !is_open || self.prng.chance(1, 2) {
            self.state = self.state.after(self.operations.last().expect("an operation")).expect("it is permitted");
        }
    }

    /// Adds an operation that has no effect on the state.
    pub fn record(&mut self, [invoked, returned]: [u64; 2], deed: Deed, outcome: Outcome) {
        self.operations.push(Operation { index: 0, client: 0, invoked, returned, deed, outcome });
    }

    /// Appended texts are parts of each other.
    pub fn value(&mut self) -> String {
        let number = if self.values > 1_000 { self.operations.len() as u64 } else { self.prng.below(self.values) };
        if self.model == Model::Text { format!("{};", "a".repeat(1 + number as usize)) } else { format!("v{number}") }
    }

    fn deed(&mut self) -> Deed {
        let (value, State { text, elements }) = (self.value(), self.state.clone());
        let known = if elements.is_empty() { value.clone() } else { self.prng.pick(&elements).clone() };
        match (self.model, self.prng.below(6)) {
            (Model::Register | Model::Text, 0 | 1) => Deed::Get(text),
            (Model::Register, 2) if text != value => Deed::Refused(value),
            (Model::Register, 3) => Deed::Cas(text, value),
            (Model::Register, _) | (Model::Text, 2) => Deed::Put(value),
            (Model::Text, _) => Deed::Append(value),
            (Model::Queue, 0..3) => Deed::Enqueue(value),
            (Model::Queue, _) => Deed::Dequeue(elements.first().cloned().unwrap_or_default()),
            (Model::Set, 0 | 1) => Deed::Add(value),
            (Model::Set, 2) => Deed::Remove(known),
            (Model::Set, 3) => Deed::Contains(value.clone(), elements.contains(&value)),
            (Model::Set, _) => Deed::ReadAll(elements.into_iter().collect()),
            (Model::Lock, _) if text.is_empty() => Deed::Acquire,
            (Model::Lock, _) => Deed::Release,
        }
    }

    /// Changes the answer of a random operation, or lets a change fail that has taken effect.
    pub fn bend(&mut self) {
        let (index, other) =
            (self.prng.below(self.operations.len() as u64), self.prng.pick(&self.operations).deed.clone());
        let (operation, value) = (&mut self.operations[index as usize], other.value().to_owned());
        match (&mut operation.deed, other) {
            _ if operation.outcome != Outcome::Ok => {}
            (Deed::Get(old) | Deed::Refused(old) | Deed::Dequeue(old), _) => *old = value,
            (Deed::Contains(_, found), _) => *found = !*found,
            (Deed::ReadAll(old), Deed::ReadAll(other)) => *old = other,
            (Deed::ReadAll(old), _) => _ = old.remove(&value) || old.insert(value),
            _ if self.prng.chance(1, 2) => operation.outcome = Outcome::Failed,
            // It is reported a little late.
            _ => (operation.invoked, operation.returned) = (operation.returned + 1, operation.returned + 2),
        }
    }

    /// Gives each operation to the client that has finished last, which often was at the time of the call. An operation never
    /// follows one on its client that took effect after it.
    pub fn finish(mut self) -> History {
        let mut last: Vec<u64> = Vec::new();
        for (index, operation) in self.operations.iter_mut().enumerate() {
            let free = (0..last.len()).filter(|&client| last[client] <= operation.invoked);
            let client = free.max_by_key(|&client| last[client]).unwrap_or(last.len());
            last.resize(last.len().max(client + 1), 0);
            last[client] = operation.returned;
            (operation.index, operation.client) = (index, client as u64);
        }
        History(self.operations)
    }
}

/// A short history with many equal times, of which about a third is not linearizable.
pub fn bent(prng: &mut Prng, model: Model) -> History {
    let (values, spread, open_percent) = (*prng.pick(&[2, 3, u64::MAX]), prng.below(4), *prng.pick(&[0, 0, 20]));
    let count = 2 + prng.below(8);
    let mut recording = Recording { values, spread, open_percent, ..Recording::new(prng, model) };
    recording.run(count);
    match recording.prng.below(4) {
        0 => {}
        1 => {
            // Two neighbours exchange their times.
            let first = recording.prng.below(count - 1) as usize;
            let [one, two] = &mut recording.operations[first..first + 2] else { unreachable!("two operations") };
            std::mem::swap(&mut one.deed, &mut two.deed);
            std::mem::swap(&mut one.outcome, &mut two.outcome);
        }
        _ => recording.bend(),
    }
    recording.finish()
}
