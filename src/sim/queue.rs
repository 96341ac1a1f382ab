//! The scheduled events, by time. Events of the same instant keep the order of scheduling, or are shuffled if the
//! scenario asks for it.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use crate::sim::decide::Stream;
use crate::time::Instant;

/// A queue of future events.
#[derive(Debug)]
pub struct Queue<T> {
    heap: BinaryHeap<Reverse<Entry<T>>>,
    scheduled: u64,
    /// Draws the order of equal times; `None` keeps the order of scheduling.
    ties: Option<Stream>,
}

#[derive(Debug)]
struct Entry<T> {
    /// The time in the highest 64 bits. Then the order among events of the same instant: 16 bits of the draw, and the number of
    /// events that were scheduled before.
    order: u128,
    what: T,
}

impl<T> Entry<T> {
    fn at(&self) -> Instant {
        Instant((self.order >> 64) as u64)
    }
}

impl<T> PartialEq for Entry<T> {
    fn eq(&self, other: &Self) -> bool {
        self.order == other.order
    }
}
impl<T> Eq for Entry<T> {}

impl<T> PartialOrd for Entry<T> {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }

    // The only comparison that the heap makes, without the detour over an `Ordering`.
    fn le(&self, other: &Self) -> bool {
        self.order <= other.order
    }
}
impl<T> Ord for Entry<T> {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        self.order.cmp(&other.order)
    }
}

impl<T> Queue<T> {
    /// An empty queue; `ties` shuffles events of the same instant.
    pub fn new(ties: Option<Stream>) -> Queue<T> {
        Queue { heap: BinaryHeap::with_capacity(256), scheduled: 0, ties }
    }

    /// Schedules `what` for `at`.
    pub fn push(&mut self, at: Instant, what: T) {
        let tie = self.ties.as_mut().map_or(0, |ties| ties.decide(0, |prng| prng.word() >> 48));
        let order = u128::from(at.0) << 64 | u128::from(tie << 48 | self.scheduled);
        self.heap.push(Reverse(Entry { order, what }));
        self.scheduled += 1;
    }

    /// The next event.
    pub fn pop(&mut self) -> Option<(Instant, T)> {
        self.heap.pop().map(|Reverse(entry)| (entry.at(), entry.what))
    }

    /// The next event, which stays in the queue.
    pub fn peek(&self) -> Option<(Instant, &T)> {
        self.heap.peek().map(|Reverse(entry)| (entry.at(), &entry.what))
    }

    /// The number of scheduled events.
    pub fn len(&self) -> usize {
        self.heap.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_times_keep_the_order_of_scheduling() {
        let mut queue = Queue::new(None);
        for (at, what) in [(2, "c"), (1, "a"), (1, "b")] {
            queue.push(Instant(at), what);
        }
        let order: Vec<&str> = std::iter::from_fn(|| queue.pop().map(|(_, what)| what)).collect();
        assert_eq!(order, ["a", "b", "c"]);
    }
}
