//! The threads of a sweep. Each decides when its runs begin, so that all of them end within the time limit.
//!
//! A run that the limit stops is undecided, because failing runs are often the slow ones. So a sound core must not have such a run.
//! Runs that take turns share the thread, and each is slower by their number. Near the limit, fewer of them begin. After it, the
//! oldest one goes on alone, and then the next.
#![expect(clippy::disallowed_types, reason = "campaigns bring threads and clocks")]

pub(crate) mod order;

use std::cell::RefCell;
use std::future::poll_fn;
use std::pin::pin;
use std::task::Poll;
use std::time::{Duration, Instant};

use crate::adapters::processes::limits::{self, OVERTIME};

/// Does the work on a thread for each worker, under this time limit. Returns false if a thread has panicked.
pub(crate) fn on_threads<Worker: Send>(
    workers: impl IntoIterator<Item = Worker>,
    limit: Option<Instant>,
    work: &(dyn Fn(Worker, &Admission) + Sync),
) -> bool {
    let start = |worker| {
        limits::set_time_limit(limit);
        work(worker, &Admission::new(limit));
    };
    std::thread::scope(|scope| {
        let threads = Vec::from_iter(workers.into_iter().map(|worker| scope.spawn(move || start(worker))));
        threads.into_iter().filter_map(|thread| thread.join().err()).count() == 0
    })
}

/// The runs of one thread.
#[derive(Debug)]
pub(crate) struct Admission {
    limit: Option<Instant>,
    load: RefCell<Load>,
}

/// The runs under way, and the costs of those that have ended. The cost of a run is its share of the thread's time.
#[derive(Debug)]
struct Load {
    /// The numbers of the runs under way, the oldest first.
    running: Vec<u64>,
    begun: u64,
    /// The cost of a run that has been under way since the thread began, and the time up to which it is counted.
    share: (Duration, Instant),
    ended: u32,
    total_cost: Duration,
    highest_cost: Duration,
}

/// Whether a further run may begin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Room {
    Now,
    AfterAnotherRun,
    Never,
}

impl Admission {
    /// A thread that has made no run yet.
    fn new(limit: Option<Instant>) -> Admission {
        Admission { limit, load: RefCell::new(Load::new(Instant::now())) }
    }

    /// Waits until a further run is likely to end in time. Returns false if none will.
    pub async fn admit(&self) -> bool {
        let Some(limit) = self.limit else { return true };
        poll_fn(|_| match self.load.borrow().room(limit.saturating_duration_since(Instant::now())) {
            Room::Now => Poll::Ready(true),
            Room::AfterAnotherRun => Poll::Pending,
            Room::Never => Poll::Ready(false),
        })
        .await
    }

    /// Makes a run, and returns its result and its cost.
    pub async fn run<T>(&self, run: impl Future<Output = T>) -> (T, Duration) {
        let (number, share) = self.load.borrow_mut().begin(Instant::now());
        let mut run = pin!(run);
        let result =
            poll_fn(|context| if self.must_wait(number) { Poll::Pending } else { run.as_mut().poll(context) }).await;
        (result, self.load.borrow_mut().end(Instant::now(), number, share))
    }

    /// When the overtime is over, all runs go on to their stop, because the oldest may wait for another one.
    fn must_wait(&self, number: u64) -> bool {
        self.limit.is_some_and(|limit| {
            self.load.borrow().running[0] != number && Instant::now() >= limit && !limits::is_overdue()
        })
    }
}

impl Load {
    fn new(now: Instant) -> Load {
        let zero = Duration::ZERO;
        Load { running: Vec::new(), begun: 0, share: (zero, now), ended: 0, total_cost: zero, highest_cost: zero }
    }

    /// Returns the number of the run, and the share at its beginning.
    fn begin(&mut self, now: Instant) -> (u64, Duration) {
        let share = self.share_at(now);
        self.begun += 1;
        self.running.push(self.begun);
        (self.begun, share)
    }

    /// Returns the cost of the run.
    fn end(&mut self, now: Instant, number: u64, share_before: Duration) -> Duration {
        let cost = self.share_at(now) - share_before;
        self.running.retain(|&other| other != number);
        self.ended = self.ended.saturating_add(1);
        self.total_cost += cost;
        self.highest_cost = self.highest_cost.max(cost);
        cost
    }

    fn share_at(&mut self, now: Instant) -> Duration {
        let (share, since) = self.share;
        self.share = (share + (now - since).checked_div(self.running.len() as u32).unwrap_or_default(), now);
        self.share.0
    }

    /// The new run may be as slow as the slowest so far. Those under way count twice the mean, because slow runs stay longer.
    /// Half of the overtime is left for mistakes of this estimate.
    fn room(&self, time_left: Duration) -> Room {
        let running = self.running.len() as u32;
        let mean_cost = self.total_cost.checked_div(self.ended).unwrap_or_default();
        let fits = |others: u32| mean_cost * 2 * others + self.highest_cost <= time_left + OVERTIME / 2;
        match () {
            () if time_left.is_zero() || !fits(0) => Room::Never,
            // The first few runs say little about the others.
            () if running > self.ended / 2 || !fits(running) => Room::AfterAnotherRun,
            () => Room::Now,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A thread that has made runs of so many seconds, one after another, and has further ones under way.
    fn load(costs: &[u64], running: usize) -> Load {
        let mut now = Instant::now();
        let mut load = Load::new(now);
        for &cost in costs {
            let (number, share) = load.begin(now);
            now += Duration::from_secs(cost);
            load.end(now, number, share);
        }
        (0..running).for_each(|_| _ = load.begin(now));
        load
    }

    fn room(costs: &[u64], running: usize, seconds_left: u64) -> Room {
        load(costs, running).room(Duration::from_secs(seconds_left))
    }

    #[test]
    fn the_first_runs_are_made_one_by_one() {
        assert_eq!(room(&[], 0, 1), Room::Now);
        assert_eq!(room(&[], 1, 3600), Room::AfterAnotherRun);
        assert_eq!(room(&[1; 32], 15, 3600), Room::Now);
    }

    #[test]
    fn fewer_runs_take_turns_near_the_limit() {
        assert_eq!(room(&[1; 32], 15, 10), Room::AfterAnotherRun);
        assert_eq!(room(&[1; 32], 5, 10), Room::Now);
        assert_eq!(room(&[1; 32], 0, 0), Room::Never);
    }

    #[test]
    fn no_run_begins_if_the_slowest_so_far_would_not_end() {
        assert_eq!(room(&[1, 20, 1], 0, 10), Room::Never);
        assert_eq!(room(&[1, 20, 1], 0, 20), Room::Now);
    }

    #[test]
    fn runs_that_take_turns_share_the_time() {
        let now = Instant::now();
        let (mut load, after) = (Load::new(now), |seconds| now + Duration::from_secs(seconds));
        let (first, second) = (load.begin(now), load.begin(after(1)));
        assert_eq!(load.end(after(5), second.0, second.1), Duration::from_secs(2));
        assert_eq!(load.end(after(6), first.0, first.1), Duration::from_secs(4));
    }

    #[test]
    fn after_the_limit_the_oldest_run_ends_first() {
        let (admission, ended) = (Admission::new(Some(Instant::now())), RefCell::new(String::new()));
        let run = async |name: char, mut turns: u32| {
            let takes_turns = poll_fn(|_| {
                turns.checked_sub(1).map_or(Poll::Ready(()), |left| {
                    turns = left;
                    Poll::Pending
                })
            });
            admission.run(takes_turns).await;
            ended.borrow_mut().push(name);
        };
        crate::sim::adapter_protocol::turns::in_turn([run('a', 9), run('b', 5), run('c', 1)]);
        assert_eq!(ended.take(), "abc");
    }
}
