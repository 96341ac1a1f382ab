//! The switch of a program with mistakes. `KRAFTBED_MISTAKE` is the number of the one that is on.
//!
//! Without a mistake, the program prints `reached NUMBER` to stderr when a mistake would have made a difference for the first
//! time. A mistake that a sweep does not reach cannot change it, and needs no sweep of its own.

use std::sync::LazyLock;
use std::sync::atomic::{AtomicBool, Ordering};

/// Whether this mistake is on. The caller does something else then.
pub fn is_mutated(number: usize) -> bool {
    if *MISTAKE == 0 && !REACHED[number].load(Ordering::Relaxed) {
        REACHED[number].store(true, Ordering::Relaxed);
        eprintln!("reached {number}");
    }
    number == *MISTAKE
}

pub fn inverted(number: usize, condition: bool) -> bool {
    condition != is_mutated(number)
}

pub fn or_false(number: usize, condition: bool) -> bool {
    condition && !is_mutated(number)
}

pub fn or_true(number: usize, condition: bool) -> bool {
    condition || is_mutated(number)
}

pub fn min<T: Ord>(number: usize, value: T, limit: T) -> T {
    if or_false(number, limit < value) { limit } else { value }
}

pub fn max<T: Ord>(number: usize, value: T, limit: T) -> T {
    if or_false(number, limit > value) { limit } else { value }
}

pub fn is_less<L: PartialOrd<R>, R>(number: usize, left: &L, right: &R) -> bool {
    left < right || (left == right && is_mutated(number))
}

pub fn is_at_most<L: PartialOrd<R>, R>(number: usize, left: &L, right: &R) -> bool {
    left < right || (left == right && !is_mutated(number))
}

pub fn is_more<L: PartialOrd<R>, R>(number: usize, left: &L, right: &R) -> bool {
    left > right || (left == right && is_mutated(number))
}

pub fn is_at_least<L: PartialOrd<R>, R>(number: usize, left: &L, right: &R) -> bool {
    left > right || (left == right && !is_mutated(number))
}

static MISTAKE: LazyLock<usize> =
    LazyLock::new(|| std::env::var("KRAFTBED_MISTAKE").map_or(0, |text| text.parse().expect("a number")));

static REACHED: [AtomicBool; MISTAKES_MAX] = [const { AtomicBool::new(false) }; MISTAKES_MAX];

const MISTAKES_MAX: usize = 1 << 14;
