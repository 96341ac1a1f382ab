//! Operations on keys.
//!
//! There are two kinds of clients, which find two kinds of bugs. One kind puts each value only once, so a read shows
//! which put it saw: a checker decides such a history in near-linear time and misses nothing. The other kind repeats
//! values, so a compare-and-set may succeed by luck, and only a search can tell whether it should have.

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

use crate::client::work::{ClientWork, Kind, Reads};
use crate::history::key::{Command, KeyOperation};
use crate::history::{ClientId, Completion, Invocation, value};
use crate::prng::Prng;

/// The operations of one client on keys.
#[derive(Clone, Debug)]
pub struct Objects {
    client: ClientId,
    kind: Kind,
    reads: Reads,
    sequence: u32,
    /// The last operation.
    asked: Option<Invocation>,
    /// The last value of each key that the client has seen.
    known: BTreeMap<u32, u64>,
}

impl Objects {
    /// A client that has seen no value yet.
    pub fn new(brief: &ClientWork) -> Objects {
        let (client, kind, reads) = (brief.client, brief.kind, brief.reads);
        Objects { client, kind, reads, sequence: 0, asked: None, known: BTreeMap::new() }
    }

    /// The keys that the client uses. Each kind has its own keys, because one kind needs values that are put only once.
    pub fn keys(&self) -> Range<u32> {
        if self.kind == Kind::Cas { CAS_KEYS } else { KV_KEYS }
    }

    /// Draws the next operation.
    pub fn draw(&mut self, prng: &mut Prng) -> Invocation {
        let keys = self.keys();
        let key = prng.range(keys.start.into()..keys.end.into()) as u32;
        let (gets, puts) = self.gets_and_puts();
        let drawn = prng.below(OPERATIONS_OF_MIX);
        let ask = if drawn < gets {
            Invocation::get(key)
        } else if drawn < gets + puts {
            Invocation::put(key, self.new_value(prng))
        } else {
            Invocation::cas(key, self.expected(key, prng), self.new_value(prng))
        };
        self.asked = Some(ask.clone());
        ask
    }

    /// Takes the result of the operation that was drawn last.
    pub fn on_told(&mut self, told: &Completion) {
        let Some(KeyOperation { key, command }) = self.asked.as_ref().and_then(Invocation::on_key) else { return };
        let holds = match (command, told) {
            (Command::Get, Completion::Got { value }) => *value,
            (Command::Put { value }, Completion::Written { .. }) => Some(value),
            (Command::Cas { from, to }, Completion::Compared { found, .. }) if *found == from => Some(to),
            (Command::Cas { .. }, Completion::Compared { found, .. }) => *found,
            _ => return,
        };
        match holds {
            Some(holds) => _ = self.known.insert(key, holds),
            None => _ = self.known.remove(&key),
        }
    }

    /// The mean time between two writes, if this is the time between two operations.
    pub(crate) fn write_interval(&self, interval: Duration) -> Duration {
        let writes = OPERATIONS_OF_MIX - self.gets_and_puts().0;
        interval * OPERATIONS_OF_MIX as u32 / writes as u32
    }

    /// Their numbers in the mix. The other operations compare and set.
    fn gets_and_puts(&self) -> (u64, u64) {
        let (gets, puts) = if self.kind == Kind::Kv { (4, 4) } else { (2, 1) };
        (if self.reads == Reads::None { 0 } else { gets }, puts)
    }

    /// The value that a compare-and-set expects: the last one seen, or a guess.
    fn expected(&self, key: u32, prng: &mut Prng) -> Option<u64> {
        match self.kind {
            Kind::Cas if prng.chance(1, 3) => Some(prng.below(SMALL_VALUES)),
            _ => self.known.get(&key).copied(),
        }
    }

    fn new_value(&mut self, prng: &mut Prng) -> u64 {
        if self.kind == Kind::Cas {
            return prng.below(SMALL_VALUES);
        }
        let value = value::number(self.client, self.sequence);
        self.sequence = self.sequence.checked_add(1).expect("invariant: a client puts fewer than 2³² values");
        value
    }
}

const OPERATIONS_OF_MIX: u64 = 10;

/// The keys of the clients that put each value once.
const KV_KEYS: Range<u32> = 0..5;

/// The keys that hold small numbers.
const CAS_KEYS: Range<u32> = 5..8;

/// The number of different values of these keys.
const SMALL_VALUES: u64 = 5;
