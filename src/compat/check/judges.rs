//! The released methods that show an observation to a judge or a ledger.

use crate::check::{Detailed, Interests, Judge, Ledger, Observation, Property, Violation};
use crate::compat::check::conversion::as_observation;
use crate::compat::check::property::adapted_properties;

impl Judge {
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
