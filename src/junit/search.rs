//! From a recorded failure to a smaller run and its explanation.
//!
//! The search removes delays, and then looks for one without which the test passes. It moves that delay to the last
//! moment of its thread at which the test still fails. So the two runs that the adapter compares are equal up to the
//! operation that must come late.

use crate::junit::explanation::{Evidence, Explanation};
use crate::junit::jvm::{Jvm, Request};
use crate::junit::run::{Delay, DelayKind, Outcome, Run, Size};
use crate::junit::saved::Saved;
use crate::junit::shrinker;
use crate::sort::Sort;

/// The JVMs of the searches for one program.
pub(crate) struct Jvms {
    plain: Jvm,
    /// It adds probes to the classes that it loads, so it makes no other runs.
    observer: Jvm,
}

/// The caller's choices.
pub(crate) struct Settings<'a> {
    /// For the removal of delays. The comparison needs up to about 60 more.
    pub runs_max: u64,
    pub log_level: &'a str,
    /// Asked before each run.
    pub is_wanted: &'a dyn Fn(Stage) -> bool,
    /// Gets the number of runs so far, and the number of delays that are left.
    pub on_run: &'a dyn Fn(u64, usize),
}

/// The parts of a search, in their order.
#[derive(Clone, Copy)]
pub(crate) enum Stage {
    Removing,
    Comparing,
    Confirming,
}

/// The result of a search.
pub(crate) struct Smaller {
    pub run: Run,
    pub runs: u64,
    /// Whether a longer search might remove more delays.
    pub is_cut_short: bool,
}

struct Search<'a> {
    jvms: &'a mut Jvms,
    saved: &'a Saved,
    settings: &'a Settings<'a>,
    runs: u64,
    left: usize,
}

impl Jvms {
    /// Starts nothing yet.
    pub fn new(command: &str) -> Jvms {
        let mut observer = Jvm::new(command);
        observer.patience = observer.patience.saturating_mul(OBSERVED_SLOWER);
        Jvms { plain: Jvm::new(command), observer }
    }

    /// Gives the failed run of this request its explanation, without a comparison. Returns why that is impossible.
    pub fn explain(&mut self, request: Request<'_>, run: &mut Run) -> Result<(), String> {
        attach(self.observer.explain(request)?, run)
    }

    /// A fresh JVM has confirmed the smaller run. `tell` gets the reason if that run has no explanation.
    pub fn search(&mut self, saved: &Saved, settings: &Settings<'_>, tell: &dyn Fn(String)) -> Result<Smaller, String> {
        let mut search = Search { jvms: self, saved, settings, runs: 0, left: saved.run.delays.len() };
        let name = saved.test.name();
        if !fails_alike(&search.jvms.plain.run(saved.request()), &saved.run) {
            return Err(format!("{name} no longer fails in this way; after a change of the code, sweep it again"));
        }
        let (mut delays, is_cut_short) = search.remove();
        let explanation = search.compare(&mut delays);
        let request = Request { delays: Some(&delays), log_level: Some(settings.log_level), ..saved.request() };
        let mut run = match (settings.is_wanted)(Stage::Confirming) {
            true => Jvm::new(&search.jvms.plain.command).run(request),
            false => Run { delays: delays.clone(), explanation: None, ..saved.run.clone() },
        };
        if !fails_alike(&run, &saved.run) {
            return Err(format!("{name} does not replay: a fresh JVM does not confirm the smaller failure"));
        }
        explanation.and_then(|it| it.and_then(|it| attach(it, &mut run)).err()).into_iter().for_each(tell);
        Ok(Smaller { run, runs: search.runs, is_cut_short })
    }
}

/// The runs of a short search. A large test gets fewer. The number does not depend on the machine.
pub(crate) fn short_runs_max(calm: Size) -> u64 {
    (SHORT_POINTS / calm.points.max(1)).clamp(SHORT_RUNS_MIN, SHORT_RUNS_MAX)
}

impl Search<'_> {
    /// Also returns whether a limit has ended the removal.
    fn remove(&mut self) -> (Vec<Delay>, bool) {
        let (mut delays, runs_max) = (self.saved.run.delays.clone(), self.settings.runs_max);
        let mut fails = |tried: &[Delay]| (self.runs < runs_max).then(|| self.fails(tried, Stage::Removing))?;
        let is_cut_short = shrinker::shrink(&mut delays, &mut fails).is_none();
        // Only a recorded run tells which of the delays still occur, and in which order.
        let request = Request { delays: Some(&delays), log_level: Some("error"), ..self.saved.request() };
        if let Some(run) = self.play(request, Stage::Comparing).filter(|run| fails_alike(run, &self.saved.run)) {
            delays = run.delays;
        }
        if is_cut_short {
            shrinker::cut_end(&mut delays, &mut |tried| self.fails(tried, Stage::Comparing));
        }
        (delays, is_cut_short)
    }

    /// Tries the latest delays until one shows an order that decides, and moves that delay. `None` if the search is ended first.
    fn compare(&mut self, delays: &mut Vec<Delay>) -> Option<Result<Explanation, String>> {
        let mut order = Vec::from_iter((0..delays.len()).rev().take(TRIED_MAX));
        // A freeze holds up no thread against another.
        order.sort_stable_by_key(|index| delays[*index].kind == DelayKind::Freeze);
        let mut found: Option<(Vec<Delay>, Explanation)> = None;
        for index in order {
            let mut moved = delays.clone();
            let Some(passing) = self.postpone(&mut moved, index)? else { continue };
            let compared = Some(moved[index].moment);
            let request = Request { delays: Some(&moved), followed: compared, ..self.saved.request() };
            let mut explanation = match self.explain(request)? {
                Ok(explanation) if explanation.digests.last() == Some(&passing) => explanation,
                other => return Some(other.and(Err(CHANGED.to_owned()))),
            };
            explanation.compared = compared;
            let evidence = explanation.evidence();
            if found.as_ref().is_none_or(|(_, best)| best.evidence() < evidence) {
                found = Some((moved, explanation));
            }
            if evidence >= Evidence::DecidingOrder {
                break;
            }
        }
        let Some((moved, explanation)) = found else {
            return self.explain(Request { delays: Some(delays), ..self.saved.request() });
        };
        *delays = moved;
        Some(Ok(explanation))
    }

    /// If the test passes without this delay, moves the delay, and returns the digest of the passing run.
    fn postpone(&mut self, delays: &mut [Delay], index: usize) -> Option<Option<String>> {
        let mut others = delays.to_vec();
        let Delay { moment, kind, .. } = others.remove(index);
        let request = Request { delays: Some(&others), followed: Some(moment), ..self.saved.request() };
        let mut run = self.play(request, Stage::Comparing)?;
        if run.outcome != Outcome::Passed {
            return Some(None);
        }
        if !matches!(kind, DelayKind::Packet | DelayKind::Sync) {
            run.sequel.retain(|later| others.iter().all(|other| other.moment != *later));
            shrinker::postpone(delays, index, &run.sequel, &mut |tried| self.fails(tried, Stage::Comparing))?;
        }
        Some(Some(run.digest))
    }

    fn explain(&mut self, request: Request<'_>) -> Option<Result<Explanation, String>> {
        (self.settings.is_wanted)(Stage::Comparing).then(|| self.jvms.observer.explain(request))
    }

    fn fails(&mut self, delays: &[Delay], stage: Stage) -> Option<bool> {
        let run = self.play(Request { delays: Some(delays), ..self.saved.request() }, stage)?;
        let fails = fails_alike(&run, &self.saved.run);
        self.left = if fails { delays.len() } else { self.left };
        Some(fails)
    }

    fn play(&mut self, request: Request<'_>, stage: Stage) -> Option<Run> {
        (self.settings.on_run)(self.runs, self.left);
        (self.settings.is_wanted)(stage).then(|| {
            self.runs += 1;
            self.jvms.plain.run(request)
        })
    }
}

fn fails_alike(run: &Run, original: &Run) -> bool {
    // With fewer delays, a timeout may turn out to be a failure.
    let is_proven = original.outcome == Outcome::TimedOut && run.outcome.is_failure() && run.place == original.place;
    is_proven || run.ending().is_like(&original.ending())
}

fn attach(explanation: Explanation, run: &mut Run) -> Result<(), String> {
    if explanation.digests.first() != Some(&run.digest) {
        return Err(CHANGED.to_owned());
    }
    run.explain(explanation);
    Ok(())
}

const CHANGED: &str = "the observed run differs from the run itself";

/// So many delays are left out in turn.
const TRIED_MAX: usize = 4;

/// An explanation takes four runs that record their operations, and up to 16 that confirm a race.
const OBSERVED_SLOWER: u32 = 30;

/// The runs of a short search have about so many scheduling points together.
const SHORT_POINTS: u64 = 20_000_000;

const SHORT_RUNS_MIN: u64 = 30;

const SHORT_RUNS_MAX: u64 = 100;
