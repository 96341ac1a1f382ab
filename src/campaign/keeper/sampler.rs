//! Runs a file with seeds that no earlier run has had, as a sweep would, and counts the runs with the violation.

#![expect(clippy::disallowed_types, reason = "campaigns bring threads")]

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use crate::adapters::{builds, runner};
use crate::campaign::attempts::run_with_cures;
use crate::campaign::keeper::budget::Phase;
use crate::campaign::keeper::rate::Rate;
use crate::campaign::shrinker::trials::read;
use crate::campaign::workers::Workers;
use crate::campaign::{Named, SweepSettings};
use crate::scenario::drawn::Plan;
use crate::scenario::json::Value;
use crate::sim::adapter_protocol::turns::in_turn;

/// The code under test, and the runs so far.
pub(super) struct Sampler<'a> {
    pub signature: &'a str,
    /// `None` for kraftbed's own.
    pub core: Option<String>,
    pub upgrade: Option<String>,
    /// The threads, plants and known findings.
    pub sweep: SweepSettings,
    pub workers: Workers,
    /// The runs that have counted.
    pub runs: &'a AtomicU64,
}

impl Sampler<'_> {
    /// The file as the cores play it; `None` if it is no scenario, or none for them.
    pub fn open(&self, file: &Value) -> Option<Named> {
        let mut scenario = read(&file.to_pretty()).ok()?;
        self.core.iter().for_each(|core| scenario.set_core(core));
        self.upgrade.iter().for_each(|core| scenario.set_upgrade(core));
        let refusal = runner::refusal(&Plan { observers: scenario.observers().0, ..scenario.plan(1, "") });
        refusal.is_none().then(|| Named { name: String::new(), path: String::new(), scenario })
    }

    /// Adds runs to a rate until it is enough, or the phase ends. Runs count in the order of their seeds, whenever they end.
    pub fn extend(
        &mut self,
        rate: Rate,
        named: &Named,
        phase: &Phase,
        is_enough: &(dyn Fn(&Rate) -> bool + Sync),
    ) -> Rate {
        let Sampler { signature, ref sweep, runs, .. } = *self;
        let (next, is_done) = (AtomicU64::new(runs.load(Ordering::Relaxed)), AtomicBool::new(is_enough(&rate)));
        let shared = Mutex::new((rate, BTreeMap::new()));
        let work = async || {
            while !is_done.load(Ordering::Relaxed) {
                let number = next.fetch_add(1, Ordering::Relaxed);
                if !phase.allows_run(number) {
                    return;
                }
                let (Some(run), _) = run_with_cures(named, FIRST_SEED + number, sweep, &phase.stop).await else {
                    return;
                };
                let (rate, ended) = &mut *shared.lock().expect("invariant: no run panics while it counts");
                ended.insert(number, run.made.outcome);
                while !is_enough(rate)
                    && let Some(outcome) = ended.remove(&runs.load(Ordering::Relaxed))
                {
                    runs.fetch_add(1, Ordering::Relaxed);
                    rate.runs += 1;
                    rate.events += outcome.events + START_EVENTS;
                    rate.failing.extend((outcome.signature().as_deref() == Some(signature)).then_some(outcome.seed));
                }
                is_done.store(is_enough(rate), Ordering::Relaxed);
            }
        };
        let worlds = builds::worlds_at_once(self.core.as_deref(), WORLDS_EACH);
        self.workers.run(sweep.jobs, &|| in_turn((0..worlds).map(|_| work())));
        shared.into_inner().expect("invariant: no run panics while it counts").0
    }
}

/// Far from the seeds of a usual sweep.
const FIRST_SEED: u64 = 1 << 40;

/// The start of a run takes about as long as so many events.
const START_EVENTS: u64 = 300;

/// Runs with another core that take turns on a thread. Those that are under way when the rate is enough are in vain.
const WORLDS_EACH: u64 = 4;
