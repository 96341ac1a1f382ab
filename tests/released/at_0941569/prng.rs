//! `kraftbed::prng` as released. Generated; never edit it.

use crate::*;

use kraftbed::prng::{self as _};
fn prng_Prng(it: &prng::Prng) { match it { prng::Prng { .. } => () } }
fn prng_Prng_new(a: u64, b: u64) -> prng::Prng { prng::Prng::new(a, b) }
fn prng_Prng_word<'s>(a: &'s mut prng::Prng) -> u64 { prng::Prng::word(a) }
fn prng_Prng_below<'s>(a: &'s mut prng::Prng, b: u64) -> u64 { prng::Prng::below(a, b) }
fn prng_Prng_range<'s>(a: &'s mut prng::Prng, b: std::ops::Range<u64>) -> u64 { prng::Prng::range(a, b) }
fn prng_Prng_chance<'s>(a: &'s mut prng::Prng, b: u64, c: u64) -> bool { prng::Prng::chance(a, b, c) }
fn prng_Prng_pick<'s, 'a, T>(a: &'s mut prng::Prng, b: &'a [T]) -> &'a T { prng::Prng::pick(a, b) }
fn prng_Prng_shuffle<'s, T>(a: &'s mut prng::Prng, b: &mut [T]) { prng::Prng::shuffle(a, b) }
fn prng_Prng_traits(it: prng::Prng) -> impl Clone + Debug + Send + Sync + rand::SeedableRng + rand::TryRng + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
