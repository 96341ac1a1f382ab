//! The released methods that show an observation to a judge or a ledger.

use crate::check::{Detailed, Interests, Judge, Ledger, Observation, Options, Property, Violation};
use crate::compat::check::conversion::as_observation;
use crate::compat::check::property::adapted_properties;

impl Judge {
    /// A judge of every property that is not waived, and that an [`Observation`] can satisfy. Only the simulator shows the
    /// messages that reach a node, and its single file operations.
    pub fn new(options: &Options) -> Judge {
        let waive = options.waive.iter().cloned().chain(NEEDING_LATER_EVENTS.map(str::to_owned));
        Judge::of_all(&Options { waive: waive.collect(), canary: options.canary })
    }

    /// A judge of these properties alone, which report a violation with its data.
    pub fn of_detailed(properties: Vec<Box<dyn Property<Detailed>>>) -> Judge {
        Judge::of_properties(adapted_properties(properties))
    }

    /// Judges something that happened. After a violation the judge must not be asked again.
    pub fn observe(&mut self, observation: &Observation<'_>) -> Option<Violation> {
        self.observe_in_detail(observation).map(|found| found.violation)
    }

    /// The same, with the data of the violation.
    pub fn observe_in_detail(&mut self, observation: &Observation<'_>) -> Option<Detailed> {
        as_observation(observation, |observation| self.show(observation))
    }
}

impl Ledger {
    /// Enters an observation and says which kinds of change it is.
    pub fn enter(&mut self, observation: &Observation<'_>) -> Interests {
        as_observation(observation, |observation| self.record(observation))
    }
}

const NEEDING_LATER_EVENTS: [&str; 6] = [
    "commits_are_acknowledged",
    "dependencies_are_durable",
    "followers_rely_on_leader",
    "quorum_is_described_truly",
    "reads_are_confirmed",
    "voter_changes_have_reasons",
];
