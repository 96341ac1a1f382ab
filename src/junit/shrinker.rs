//! Removes the delays that a failure does not need.
//!
//! A delay is tied to a thread's visit at a place in the code, so most delays still apply when others are gone. The search
//! drops whole kinds first, then the end of the list, then whole threads, and then ever smaller parts, as delta debugging
//! does.

use std::collections::BTreeSet;

use crate::junit::run::{Delay, DelayKind};

/// `fails` makes a run with these delays, or returns `None` to end the search.
pub(crate) fn shrink(delays: &mut Vec<Delay>, fails: &mut dyn FnMut(&[Delay]) -> Option<bool>) -> Option<()> {
    let mut search = Search { delays, fails };
    loop {
        let before = search.delays.len();
        search.drop_kinds()?;
        cut_end(search.delays, search.fails)?;
        search.keep_end()?;
        search.drop_threads()?;
        search.drop_parts()?;
        if search.delays.len() == before {
            return search.shorten();
        }
    }
}

/// Removes delays from the end until the last one is needed. The earlier part of the run stays as it is.
pub(crate) fn cut_end(delays: &mut Vec<Delay>, fails: &mut dyn FnMut(&[Delay]) -> Option<bool>) -> Option<()> {
    let all = delays.clone();
    // The second trial is in the middle, because most of a long list is usually not needed.
    let next = |good: usize, bad: usize| if good == 0 { 1 } else { good.midpoint(bad) };
    boundary(all.len(), next, &mut |dropped| {
        let has_failed = fails(&all[..all.len() - dropped])?;
        delays.truncate(if has_failed { all.len() - dropped } else { all.len() });
        Some(has_failed)
    })
}

/// Moves one delay along these later moments of its thread, to a moment after which the test no longer fails.
pub(crate) fn postpone(
    delays: &mut [Delay],
    index: usize,
    moments: &[u64],
    fails: &mut dyn FnMut(&[Delay]) -> Option<bool>,
) -> Option<()> {
    let mut moved = delays.to_vec();
    // Short steps come first, because a far moment may belong to another round of the same loop.
    let next = |good: usize, bad: usize| (2 * good + 1).min(good.midpoint(bad));
    boundary(moments.len(), next, &mut |steps| {
        moved[index].moment = moments[steps - 1];
        let has_failed = fails(&moved)?;
        if has_failed {
            delays[index].moment = moved[index].moment;
        }
        Some(has_failed)
    })
}

/// Tries numbers from 1 to `last` until one holds and the next does not. Each number that holds exceeds the earlier ones.
fn boundary(last: usize, next: fn(usize, usize) -> usize, holds: &mut dyn FnMut(usize) -> Option<bool>) -> Option<()> {
    let (mut good, mut bad) = (0, last + 1);
    while good + 1 < bad {
        let tried = next(good, bad);
        *(if holds(tried)? { &mut good } else { &mut bad }) = tried;
    }
    Some(())
}

struct Search<'a> {
    delays: &'a mut Vec<Delay>,
    fails: &'a mut dyn FnMut(&[Delay]) -> Option<bool>,
}

impl Search<'_> {
    fn drop_kinds(&mut self) -> Option<()> {
        self.try_without(&|_, _| true)?;
        self.try_without(&|_, delay| delay.millis() > 0)?;
        self.try_without(&|_, delay| delay.millis() == 0)?;
        self.try_without(&|_, delay| delay.millis() == 1)?;
        for kind in [DelayKind::Packet, DelayKind::Sync, DelayKind::Freeze, DelayKind::Pause] {
            self.try_without(&|_, delay| delay.kind == kind)?;
        }
        Some(())
    }

    /// The last delay is needed, and often suffices alone, or with the few before it.
    fn keep_end(&mut self) -> Option<()> {
        let count = self.delays.len();
        for kept in std::iter::successors(Some(1), |kept| Some(4 * kept)).take_while(|kept| *kept < count) {
            if self.delays.len() == count {
                self.try_without(&|index, _| index + kept < count)?;
            }
        }
        Some(())
    }

    fn drop_threads(&mut self) -> Option<()> {
        let threads = Vec::from_iter(BTreeSet::from_iter(self.delays.iter().map(|delay| delay.thread.clone())));
        for size in sizes(threads.len()) {
            for threads in threads.chunks(size) {
                self.try_without(&|_, delay| threads.contains(&delay.thread))?;
            }
        }
        Some(())
    }

    /// From the end, because the removal of a late delay changes no earlier one.
    fn drop_parts(&mut self) -> Option<()> {
        for size in sizes(self.delays.len()) {
            for part in (0..self.delays.len().div_ceil(size)).rev() {
                self.try_without(&|index, _| index / size == part)?;
            }
        }
        Some(())
    }

    fn shorten(&mut self) -> Option<()> {
        for index in 0..self.delays.len() {
            let mut shorter = self.delays.clone();
            while shorter[index].millis() > 1 {
                shorter[index].amount /= 2;
                if !(self.fails)(&shorter)? {
                    break;
                }
                self.delays.clone_from(&shorter);
            }
        }
        Some(())
    }

    fn try_without(&mut self, is_dropped: &dyn Fn(usize, &Delay) -> bool) -> Option<()> {
        let kept = self.delays.iter().enumerate().filter(|(index, delay)| !is_dropped(*index, delay));
        let fewer = Vec::from_iter(kept.map(|(_, delay)| delay.clone()));
        if fewer.len() < self.delays.len() && (self.fails)(&fewer)? {
            *self.delays = fewer;
        }
        Some(())
    }
}

/// A half of the length, a quarter, and so on down to 1.
fn sizes(length: usize) -> impl Iterator<Item = usize> {
    std::iter::successors(Some(length), |size| (*size > 1).then(|| size.div_ceil(2))).skip(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn delays(count: u64) -> Vec<Delay> {
        let (kind, thread) = (DelayKind::Pause, |moment: u64| (moment % 7).to_string());
        let delay = |moment| Delay {
            moment,
            kind,
            amount: 64,
            at_ms: 0,
            thread: thread(moment),
            stack: vec![],
            meanwhile: vec![],
        };
        Vec::from_iter((0..count).map(delay))
    }

    #[test]
    fn one_needed_delay_of_thousands_is_found_within_the_shortest_search() {
        let (mut delays, mut runs) = (delays(4000), 0..20);
        shrink(&mut delays, &mut |tried| runs.next().map(|_| tried.iter().any(|it| it.moment == 2345)));
        assert_eq!(Vec::from_iter(delays.iter().map(|it| it.moment)), [2345]);
    }

    #[test]
    fn a_delay_moves_to_the_last_moment_at_which_the_test_fails() {
        for last in [0, 1, 2, 37, 99, 100] {
            let mut delays = delays(1);
            postpone(&mut delays, 0, &Vec::from_iter(1..=100), &mut |tried| Some(tried[0].moment <= last));
            assert_eq!(delays[0].moment, last);
        }
    }

    #[test]
    fn two_needed_delays_remain_of_a_thousand() {
        let (mut delays, mut runs) = (delays(1000), 0);
        shrink(&mut delays, &mut |tried| {
            runs += 1;
            Some([123, 877].iter().all(|needed| tried.iter().any(|it| it.moment == *needed && it.amount >= 5)))
        });
        assert_eq!(Vec::from_iter(delays.iter().map(|it| (it.moment, it.amount))), [(123, 8), (877, 8)]);
        assert!(runs < 100, "{runs}");
    }
}
