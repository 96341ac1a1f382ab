//! Numbers for states and operations, and the answers that a model has given.
//!
//! A search asks the same question many times, and a model may be another process. So each question reaches it once.

use std::hash::{Hash, Hasher};
use std::ops::Range;

use hashbrown::HashTable;

use crate::history::objects::mix;
use crate::history::own_model::{Class, State};

/// Distinct values, numbered from 0 in the order of their arrival.
pub(crate) struct Numbered<T> {
    values: Vec<T>,
    /// The hash and the number of each value.
    table: HashTable<(u64, u32)>,
    /// The bytes that the values gave to the hasher: an estimate of the memory that they own.
    hashed_bytes: usize,
}

impl<T> Default for Numbered<T> {
    fn default() -> Self {
        Numbered { values: Vec::new(), table: HashTable::new(), hashed_bytes: 0 }
    }
}

impl<T: Hash + Eq> Numbered<T> {
    /// The number of a value, which is added if it is new.
    pub fn number(&mut self, value: T) -> u32 {
        let mut hasher = CountingHasher::default();
        value.hash(&mut hasher);
        let is_equal = |&(hash, number): &(u64, u32)| hash == hasher.hash && self.values[number as usize] == value;
        if let Some(&(_, number)) = self.table.find(hasher.hash, is_equal) {
            return number;
        }
        let number = self.values.len() as u32;
        self.table.insert_unique(hasher.hash, (hasher.hash, number), |&(hash, _)| hash);
        self.values.push(value);
        self.hashed_bytes += hasher.bytes;
        number
    }

    /// The value of a number.
    pub fn value(&self, number: u32) -> &T {
        &self.values[number as usize]
    }

    /// An estimate of its memory.
    pub fn bytes(&self) -> u64 {
        let owned = self.hashed_bytes + self.values.len() * BYTES_PER_ALLOCATION;
        (self.values.capacity() * size_of::<T>() + self.table.allocation_size() + owned) as u64
    }
}

/// The next states by state and class of operation.
#[derive(Default)]
pub(crate) struct Answers {
    table: HashTable<(State, Class, Range<u32>)>,
    states: Vec<State>,
}

impl Answers {
    /// The answer, if it is known.
    pub fn find(&self, state: State, class: Class) -> Option<&[State]> {
        let (_, _, range) = self.table.find(hash_of(state, class), |known| (known.0, known.1) == (state, class))?;
        Some(&self.states[range.start as usize..range.end as usize])
    }

    /// Keeps an answer that was not known.
    pub fn insert(&mut self, state: State, class: Class, after: &[State]) {
        let start = self.states.len() as u32;
        self.states.extend_from_slice(after);
        let answer = (state, class, start..self.states.len() as u32);
        self.table.insert_unique(hash_of(state, class), answer, |known| hash_of(known.0, known.1));
    }

    /// Its memory.
    pub fn bytes(&self) -> u64 {
        (self.table.allocation_size() + self.states.capacity() * size_of::<State>()) as u64
    }
}

fn hash_of(state: State, class: Class) -> u64 {
    mix(0, u64::from(state) << 32 | u64::from(class))
}

#[derive(Default)]
struct CountingHasher {
    hash: u64,
    bytes: usize,
}

impl Hasher for CountingHasher {
    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(size_of::<u64>()) {
            let mut word = [0; size_of::<u64>()];
            word[..chunk.len()].copy_from_slice(chunk);
            self.hash = mix(self.hash, u64::from_le_bytes(word));
        }
        self.bytes += bytes.len();
    }

    fn finish(&self) -> u64 {
        self.hash
    }
}

/// The allocator's share of a small value.
const BYTES_PER_ALLOCATION: usize = 16;
