//! Fails on purpose, so that a test harness that misses failures is noticed.
//!
//! The run's options decide whether it fails (once in a hundred seeds under the plant `canary`). A sweep in which the canary
//! never fails has a broken judge, campaign or exit code.

use crate::check::kinds::process::Kind;
use crate::check::{BuiltIn, Description, End, ExercisedBy, Ledger, Violation};

/// The canary's part in this run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Canary {
    /// Nothing.
    #[default]
    Silent,
    /// Fail when the run ends.
    Sings,
}

#[derive(Debug)]
pub struct CanaryProperty {
    canary: Canary,
    ends: u64,
}

impl CanaryProperty {
    /// The canary of one run.
    pub fn new(canary: Canary) -> CanaryProperty {
        CanaryProperty { canary, ends: 0 }
    }
}

impl BuiltIn for CanaryProperty {
    const DESCRIPTION: Description = Description {
        name: "canary",
        statement: "Fails for one seed in a hundred when planted, to prove that failures are seen (TigerBeetle's \
                    canary).",
        exercised_by: ExercisedBy::CanaryPlant,
        ..Description::SAFETY
    };

    fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
        self.ends += u64::from(self.canary == Canary::Sings);
        match self.canary {
            Canary::Silent => Ok(()),
            Canary::Sings => self.violated_in_the_end(end, None, Kind::Planted {}),
        }
    }

    fn exercised(&self) -> u64 {
        self.ends
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sings_only_when_told() {
        let finish = |canary| CanaryProperty::new(canary).finish(&End::default(), &Ledger::default());
        assert_eq!(finish(Canary::Silent), Ok(()));
        assert_eq!(finish(Canary::Sings).unwrap_err().property, "canary");
    }
}
