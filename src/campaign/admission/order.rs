//! The order in which a sweep admits its scenarios, or its JUnit tests.
//!
//! A sweep that ends early leaves out the end of that order. So the order depends on the seed base, which differs from job to job.

use crate::prng::Prng;

/// Puts lists into the order in which a sweep with one seed base takes them. The default seed base keeps their order.
pub(crate) struct Shuffler(Option<Prng>);

impl Shuffler {
    /// Shufflers of different streams give unrelated orders.
    pub fn new(seed_base: u64, stream: u64) -> Shuffler {
        Shuffler((seed_base != DEFAULT_SEED_BASE).then(|| Prng::new(seed_base, stream)))
    }

    /// Each list gets an order of its own.
    pub fn shuffle<T>(&mut self, list: &mut [T]) {
        if let Some(prng) = &mut self.0 {
            prng.shuffle(list);
        }
    }
}

/// The first seed of a sweep without `--seed-base`.
pub(crate) const DEFAULT_SEED_BASE: u64 = 1;
