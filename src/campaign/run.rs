//! One run of a scenario, for programs.

use std::rc::Rc;

use crate::adapters::runner;
use crate::check::property::Property;
use crate::scenario::Scenario;
use crate::sim::adapter_protocol::turns::wait;
use crate::sim::runner::Runner;
use crate::sim::{Finished, RunOptions};
use crate::time::Instant;

/// One run of a scenario, as `kraftbed run` makes it: with all keys of the scenario, and with the cores that it names.
///
/// The [first page](crate#running-a-scenario) has examples.
#[derive(Debug)]
#[must_use = "nothing runs until `finish` is called"]
pub struct Run {
    scenario: Scenario,
    seed: u64,
    options: RunOptions,
    /// These are judged after the built-in ones.
    properties: Vec<Box<dyn Property>>,
}

impl Run {
    /// A run with the seed that the scenario pins, or else with seed 1. It records no trace.
    pub fn new(scenario: &Scenario) -> Run {
        let seed = scenario.seed().unwrap_or(1);
        Run { scenario: scenario.clone(), seed, options: RunOptions::default(), properties: Vec::new() }
    }

    /// Sets the seed. A scenario that `kraftbed shrink` made may pass with any other seed than its own.
    pub fn seed(self, seed: u64) -> Run {
        Run { seed, ..self }
    }

    /// Lets another core play the nodes to which the scenario gives none, as `--core` does: `etcd`, `kafka:4.3.1`, or the
    /// command that starts your own. A core that comes with kraftbed is built at its first use.
    pub fn core(mut self, core: &str) -> Run {
        self.scenario.set_core(core);
        self
    }

    /// Adds a property, which is judged after the built-in ones. See [Adding a property](crate#adding-a-property).
    pub fn property(mut self, property: impl Property + 'static) -> Run {
        self.properties.push(Box::new(property));
        self
    }

    /// Stops the run at this virtual time. It is judged only up to there.
    pub fn until(mut self, end: Instant) -> Run {
        self.options.until = Some(end);
        self
    }

    /// Stops the run after this many events. It is then undecided.
    pub fn events_max(mut self, events: u64) -> Run {
        self.options.events_max = Some(events);
        self
    }

    /// Makes the run. If a core cannot be started, or cannot play the scenario, the verdict is undecided and says why.
    ///
    /// Unlike the command, it writes no files, and does not repeat a run that ends in a known finding of its core.
    pub fn finish(self) -> Finished {
        let plan = runner::fit(self.scenario.plan(self.seed, &self.scenario.name()));
        let runner = Runner { properties: self.properties, ..Runner::new(self.options) };
        wait(runner::take_turns(&plan, runner, &Rc::default())).finished
    }
}
