//! The system's random numbers, which depend only on the node's seed. Outside a node, that seed is 0.
//!
//! `std` takes the keys of hash maps from them, and `rand` the seed of its generator, once for each thread.

use std::cell::Cell;

use rand::rngs::Xoshiro256PlusPlus;
use rand::{Rng, SeedableRng};

use crate::context;

/// Must come first on a node's thread.
pub fn install(seed: u64) {
    SEED.set(seed);
    drop(rand::rng());
    // `fastrand` would take its seed from the thread's number, which depends on earlier runs.
    fastrand::seed(seed);
}

/// Seeds `rand::rng()` for one step, so that an additional draw does not change the numbers of later steps.
pub fn reseed() {
    IS_RESEEDING.set(true);
    rand::rng().reseed().expect("invariant: the kit's source of entropy never fails");
    IS_RESEEDING.set(false);
}

/// Each length has its own sequence. A library that draws once in a process, as `ahash` does, would otherwise shift
/// all other numbers in the first run.
pub fn fill(buffer: &mut [u8]) {
    if IS_RESEEDING.get() {
        return context::with(|context| context.random.fill_bytes(buffer));
    }
    let sequence = buffer.len() % SEQUENCES;
    let draw = DRAWS.with(|draws| draws[sequence].replace(draws[sequence].get() + 1));
    let key = Xoshiro256PlusPlus::seed_from_u64(SEED.get()).next_u64();
    Xoshiro256PlusPlus::seed_from_u64(key ^ (draw * SEQUENCES + sequence) as u64).fill_bytes(buffer);
}

thread_local! {
    static SEED: Cell<u64> = const { Cell::new(0) };
    static DRAWS: [Cell<usize>; SEQUENCES] = const { [const { Cell::new(0) }; SEQUENCES] };
    static IS_RESEEDING: Cell<bool> = const { Cell::new(false) };
}

const SEQUENCES: usize = 128;
