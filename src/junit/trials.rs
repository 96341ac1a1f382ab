//! Further runs that show why a run has failed. Each *trial* changes one thing, and the failure stays or goes.
//!
//! - The same delays, without lost time: a timeout that stays is a hang, although the delays seem to explain that timeout.
//! - The same lost time, without any interrupted work: a failure that needs only this has met a tight time bound.
//! - A run that avoids the simulator's limits: a failure that stays unchanged does not depend on those limits.

use serde::{Deserialize, Serialize};

use crate::adapters::processes::limits;
use crate::junit::jvm::{Jvm, Request};
use crate::junit::run::{CALM, Outcome, Run};
use crate::junit::symptom::{SymptomKind, is_stuck};
use crate::trace::threads::{Awaited, Thread, ThreadDump};

/// The change that a trial makes to its request. Each trial also dumps the threads at a timeout.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Trial {
    Unchanged,
    WithoutLostTime,
    WithoutLimits(Lift),
}

/// The ways of `Lift.java`.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Lift {
    Small,
    Large,
    Growing,
    Shrinking,
}

/// The cause of a failure under delays, as the repeated runs have shown it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Diagnosis {
    /// The timeout also occurs if the same delays take no time.
    TimesOutInSameOrder,
    /// At the timeout, a thread waits that no other thread can wake. Slow threads alone do not lead there.
    NothingCanWake,
    /// The failure needs lost time, and no certain order of threads.
    TightTimeBound,
}

/// The sweep's time limit has ended a trial, with this result.
struct Overdue(Box<Run>);

struct Trials<'a> {
    jvm: &'a mut Jvm,
    request: Request<'a>,
}

impl Jvm {
    /// Makes the run, and the trials that its failure calls for.
    pub fn run(&mut self, request: Request<'_>) -> Run {
        let run = self.run_once(request);
        self.diagnose(request, run)
    }

    /// Makes the trials for the result of this request.
    pub fn diagnose(&mut self, request: Request<'_>, mut run: Run) -> Run {
        let mut trials = Trials { jvm: self, request: Request { log_level: None, followed: None, ..request } };
        match trials.diagnose(&mut run) {
            Ok(()) => run,
            Err(Overdue(unfinished)) => *unfinished,
        }
    }
}

impl Trials<'_> {
    fn diagnose(&mut self, run: &mut Run) -> Result<(), Overdue> {
        let Some(kind) = run.symptom.as_ref().map(|symptom| symptom.kind) else { return Ok(()) };
        if kind.is_timeout() && run.threads.is_none() {
            let dumped = self.play(self.request, Trial::Unchanged)?;
            (run.threads, run.has_worker_timed_out) = (dumped.threads, dumped.has_worker_timed_out);
        }
        add_waits(run);
        if self.request.seed == CALM && run.outcome.is_failure() {
            self.drop_harmless_limits(run)?;
        }
        match run.outcome {
            Outcome::TimedOut => self.diagnose_timeout(run),
            Outcome::Failed if kind.is_of_test() => self.diagnose_failure(run),
            _ => Ok(()),
        }
    }

    fn drop_harmless_limits(&mut self, run: &mut Run) -> Result<(), Overdue> {
        let mut unavoided = Vec::new();
        for lift in [Lift::Small, Lift::Large, Lift::Growing, Lift::Shrinking] {
            if unavoided.len() == run.limits.len() {
                return Ok(());
            }
            let lifted = self.play(self.request, Trial::WithoutLimits(lift))?;
            // The text before the compared values may have a time.
            let has_same_values =
                run.compared.is_some() && run.compared == lifted.compared && run.place == lifted.place;
            if lifted.outcome != run.outcome || lifted.message != run.message && !has_same_values {
                return Ok(());
            }
            unavoided = Vec::from_iter(run.limits.iter().filter(|it| lifted.limits.contains(it)).cloned());
        }
        run.limits = unavoided;
        Ok(())
    }

    fn diagnose_timeout(&mut self, run: &mut Run) -> Result<(), Overdue> {
        let punctual = self.play(self.request, Trial::WithoutLostTime)?;
        if punctual.outcome.is_failure() && has_same_parts(&punctual, run) {
            // In that run, no thread waits merely because a delay holds up another thread.
            run.symptom = punctual.symptom;
            (run.outcome, run.diagnosis) = (Outcome::Failed, Some(Diagnosis::TimesOutInSameOrder));
        } else if self.needs_missed_signal(run)? {
            (run.outcome, run.diagnosis) = (Outcome::Failed, Some(Diagnosis::NothingCanWake));
        } else if let Some(symptom) = &mut run.symptom {
            symptom.keep_only_bound();
        }
        Ok(())
    }

    fn diagnose_failure(&mut self, run: &mut Run) -> Result<(), Overdue> {
        let has_stuck_thread = run.symptom.as_ref().is_some_and(|symptom| symptom.has_waits());
        if run.slowdowns.is_empty() || has_stuck_thread {
            return Ok(());
        }
        let needs_lost_time = self.play(self.request, Trial::WithoutLostTime)?.outcome == Outcome::Passed;
        if needs_lost_time && self.any_slowdown(run, &|slow| has_same_parts(slow, run))? {
            run.diagnosis = Some(Diagnosis::TightTimeBound);
        }
        Ok(())
    }

    /// A correct worker may give up on a slow thread. Then all threads stand still too, and those that wait are merely idle.
    fn needs_missed_signal(&mut self, run: &Run) -> Result<bool, Overdue> {
        Ok(stands_still(run) && !run.has_worker_timed_out && !self.any_slowdown(run, &stands_still)?)
    }

    /// Whether slow threads alone give such a run.
    fn any_slowdown(&mut self, run: &Run, is_meant: &dyn Fn(&Run) -> bool) -> Result<bool, Overdue> {
        for delays in &run.slowdowns {
            if is_meant(&self.play(Request { delays: Some(delays), ..self.request }, Trial::Unchanged)?) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn play(&mut self, request: Request<'_>, trial: Trial) -> Result<Run, Overdue> {
        let mut run = self.jvm.run_once(Request { trial: Some(trial), ..request });
        if run.outcome == Outcome::NoResult && limits::is_overdue() {
            return Err(Overdue(Box::new(run)));
        }
        add_waits(&mut run);
        Ok(run)
    }
}

fn add_waits(run: &mut Run) {
    if let (Some(symptom), Some(dump)) = (&mut run.symptom, &run.threads) {
        symptom.add_waits(dump);
    }
}

fn has_same_parts(one: &Run, other: &Run) -> bool {
    one.symptom.as_ref().zip(other.symptom.as_ref()).is_some_and(|(one, other)| one.has_same_parts(other))
}

/// Whether a thread is stuck at the run's timeout, and only the timeout itself could let any thread go on.
fn stands_still(run: &Run) -> bool {
    let Some(ThreadDump { threads, waiters, .. }) = &run.threads else { return false };
    // A test that polls runs at its timeout. A test that the engine stops may be about to go on.
    let is_stopped = run.symptom.as_ref().is_some_and(|symptom| symptom.kind == SymptomKind::TestTimeout);
    let could_go_on = |thread: &Thread| match thread.awaits {
        Awaited::Pause | Awaited::Spin => true,
        Awaited::Nothing | Awaited::Timer => is_stopped,
        _ => false,
    };
    let is_inert = |thread: &Thread| match thread.awaits {
        Awaited::Ended => true,
        Awaited::Lock | Awaited::Result | Awaited::Signal => thread.until.is_none(),
        // A dump does not show the packets that are under way.
        Awaited::Nothing | Awaited::Timer | Awaited::Sockets | Awaited::Disk | Awaited::Pause | Awaited::Spin => false,
    };
    let (own, others) = threads.split_at((*waiters).min(threads.len()));
    let are_others_inert = others.iter().all(|thread| is_inert(thread) || thread.name == TIMEOUT_THREAD);
    are_others_inert && !own.iter().any(could_go_on) && threads.iter().any(is_stuck)
}

/// The thread with which JUnit 5 interrupts a test at its `@Timeout`.
const TIMEOUT_THREAD: &str = "junit-jupiter-timeout-watcher";
