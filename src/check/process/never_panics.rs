//! No node panics, whatever its peers, clients and disk do.
//!
//! Source: the implicit check of Kafka's `RaftEventSimulationTest` (exceptions in `poll`
//! fail the test). Every `assert!` of the node is thereby a property of its own.

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::facts::before_numbers;
use crate::check::kinds::process::Kind;
use crate::check::{BuiltIn, Description, Interests, Violation};

/// The name of this property.
pub(crate) const NEVER_PANICS: &str = "never_panics";

#[derive(Debug, Default)]
pub struct NeverPanics {
    starts: u64,
}

impl BuiltIn for NeverPanics {
    const DESCRIPTION: Description = Description {
        name: NEVER_PANICS,
        statement: "No node panics on any input from peers, clients or its disk (Kafka's RaftEventSimulationTest).",
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::STARTED | Interests::PANICKED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::Panicked { message } = seen.observation.what else {
            self.starts += 1;
            return Ok(());
        };
        if seen.allows(Allowance::EndAfterDiskError) {
            return Ok(());
        }
        // Lists of known findings name a panic by its message up to the first number.
        let assertion = before_numbers(message);
        self.violated(seen, Kind::Panicked { assertion, panic: message.to_owned() })
    }

    fn exercised(&self) -> u64 {
        self.starts
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Allowances;
    use crate::check::core_step::Promises;
    use crate::check::fixture::Stage;

    #[test]
    fn only_the_process_that_has_got_a_disk_error_may_end() {
        let new_stage = || Stage::of(NeverPanics::default(), 1);
        Allowance::EndAfterDiskError.still_reports("panicked", new_stage, |stage, variant| {
            if variant.pick(false, true) {
                stage.judge.note_foreign(0, Allowances::default(), Promises::default());
            }
            stage.start(0)?;
            stage.see(0, ObservedEvent::Panicked { message: "cannot write the log" })
        });
    }

    #[test]
    fn a_panic_is_a_violation() {
        let mut stage = Stage::of(NeverPanics::default(), 1);
        stage.start(0).unwrap();
        let violation = stage.see(0, ObservedEvent::Panicked { message: "truncating committed records" }).unwrap_err();
        assert_eq!(violation.message, "node 0 panicked: truncating committed records");
    }
}
