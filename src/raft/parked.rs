//! Requests that wait for records, for a commit, or for a deadline. (Kafka: `ThresholdPurgatory`.)
//!
//! This file only knows their tickets and deadlines. The role that parks a request knows what it waits for. All
//! requests that are ready are taken in one pass, so the cost of ten thousand waiting requests is ten thousand checks.
//!
//! **Invariants**
//! - `waiting` is sorted by ticket, and has no ticket twice.
//! - The earliest entry of `deadlines` belongs to a waiting request. Later entries may belong to requests that have
//!   left.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use smallvec::SmallVec;

use crate::log::Measure;
use crate::raft::Ticket;
use crate::time::Instant;

/// Waiting requests in the order of their tickets, each with a deadline.
#[derive(Debug)]
pub(super) struct Parked<T> {
    waiting: VecDeque<Waiting<T>>,
    deadlines: BinaryHeap<Reverse<(Instant, Ticket)>>,
}

/// A waiting request.
#[derive(Debug)]
pub(super) struct Waiting<T> {
    /// The ticket to answer.
    pub ticket: Ticket,
    /// The latest time for the answer.
    pub deadline: Instant,
    /// The request's content.
    pub what: T,
}

/// Requests that have ended their wait. The usual ones are the fetches of two followers.
pub(super) type Taken<T> = SmallVec<[Waiting<T>; 2]>;

impl<T> Default for Parked<T> {
    fn default() -> Parked<T> {
        Parked { waiting: VecDeque::new(), deadlines: BinaryHeap::new() }
    }
}

impl<T> Parked<T> {
    /// Parks a request.
    pub fn park(&mut self, ticket: Ticket, deadline: Instant, what: T) {
        let parked = Waiting { ticket, deadline, what };
        match self.find(ticket) {
            Ok(_) => panic!("a ticket is parked only once"),
            Err(at) => self.waiting.insert(at, parked),
        }
        self.deadlines.push(Reverse((deadline, ticket)));
    }

    /// The request with this ticket, if it still waits.
    pub fn get(&self, ticket: Ticket) -> Option<&Waiting<T>> {
        self.find(ticket).ok().map(|at| &self.waiting[at])
    }

    /// Takes the request with this ticket, if it still waits.
    pub fn take(&mut self, ticket: Ticket) -> Option<Waiting<T>> {
        let taken = self.waiting.remove(self.find(ticket).ok()?);
        self.forget_stale_deadlines();
        taken
    }

    /// Takes all requests that `fits` accepts, in the order of their tickets.
    pub fn take_all(&mut self, mut fits: impl FnMut(&Waiting<T>) -> bool) -> Taken<T> {
        let mut taken = Taken::new();
        let Some(first) = self.waiting.iter().position(&mut fits) else { return taken };
        // Each request from the first one on leaves at the front, and returns at the back unless it is taken.
        self.waiting.rotate_left(first);
        for index in 0..self.waiting.len() - first {
            let parked = self.waiting.pop_front().expect("invariant: the queue has so many requests");
            if index == 0 || fits(&parked) {
                taken.push(parked);
            } else {
                self.waiting.push_back(parked);
            }
        }
        self.forget_stale_deadlines();
        taken
    }

    /// Takes all requests whose deadline has come.
    pub fn take_due(&mut self, now: Instant) -> Taken<T> {
        match self.deadline() {
            Some(earliest) if earliest <= now => self.take_all(|parked| parked.deadline <= now),
            _ => Taken::new(),
        }
    }

    /// The request with the latest ticket.
    pub fn last(&self) -> Option<&Waiting<T>> {
        self.waiting.back()
    }

    /// The earliest deadline.
    pub fn deadline(&self) -> Option<Instant> {
        self.deadlines.peek().map(|Reverse((deadline, _))| *deadline)
    }

    /// The number of waiting requests.
    pub fn len(&self) -> usize {
        self.waiting.len()
    }

    /// Whether no request waits.
    pub fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Tells its size, with these words for its requests.
    pub fn measure(&self, requests: &'static str, most: usize, tell: Measure<'_>) {
        tell(requests, self.waiting.len(), most);
        tell("deadlines of waiting requests", self.deadlines.len(), 2 * self.waiting.len() + STALE_MAX);
    }

    fn find(&self, ticket: Ticket) -> Result<usize, usize> {
        match self.waiting.back() {
            // Tickets ascend, so nearly every request is parked at the end.
            Some(last) if last.ticket < ticket => Err(self.waiting.len()),
            _ => self.waiting.binary_search_by_key(&ticket, |parked| parked.ticket),
        }
    }

    fn forget_stale_deadlines(&mut self) {
        while let Some(&Reverse((deadline, ticket))) = self.deadlines.peek() {
            if self.find(ticket).is_ok_and(|at| self.waiting[at].deadline == deadline) {
                break;
            }
            self.deadlines.pop();
        }
        // Stale entries after the earliest one stay until they outnumber the others, so that the cost of a cleanup is
        // spread over many parked requests.
        if self.deadlines.len() > 2 * self.waiting.len() + STALE_MAX {
            self.deadlines = self.waiting.iter().map(|parked| Reverse((parked.deadline, parked.ticket))).collect();
        }
    }
}

/// The number of stale deadlines that are always tolerated.
const STALE_MAX: usize = 16;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::Prng;

    #[test]
    fn parked_agrees_with_a_list_that_is_searched() {
        let mut prng = Prng::new(7, 0);
        for _ in 0..200 {
            let (mut parked, mut naive) = (Parked::default(), Vec::<(u64, u64)>::new());
            for step in 0..200 {
                let now = prng.below(50);
                match prng.below(4) {
                    0 | 1 => {
                        parked.park(Ticket(step), Instant(now), ());
                        naive.push((step, now));
                    }
                    2 => {
                        let ticket = prng.below(step + 1);
                        let expected = naive.iter().position(|known| known.0 == ticket).map(|at| naive.remove(at));
                        assert_eq!(
                            parked.take(Ticket(ticket)).map(|taken| (taken.ticket.0, taken.deadline.0)),
                            expected
                        );
                    }
                    _ => {
                        let taken = parked.take_due(Instant(now / 4));
                        let expected: Vec<(u64, u64)> = naive.extract_if(.., |known| known.1 <= now / 4).collect();
                        let taken: Vec<(u64, u64)> = taken.iter().map(|due| (due.ticket.0, due.deadline.0)).collect();
                        assert_eq!(taken, expected);
                    }
                }
                assert_eq!(parked.deadline().map(|at| at.0), naive.iter().map(|known| known.1).min());
                assert_eq!(parked.len(), naive.len());
            }
        }
    }
}
