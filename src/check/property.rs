//! The trait through which the judge calls a property, and the violation that a property reports.

use std::fmt;

use crate::check::event::Seen;
use crate::check::{Details, End, Interests, Ledger};
use crate::time::Instant;

/// A property that did not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Violation {
    /// The property's name.
    pub property: &'static str,
    /// The violation in a sentence: `epoch 7: two leaders, nodes 1 and 3`.
    pub message: String,
    /// True time.
    pub at: Instant,
    /// The node to look at, if one.
    pub node: Option<usize>,
    /// The violation as data; `None` if the property reports a message alone.
    pub details: Option<Details>,
}

impl Violation {
    /// A violation at this time, with a message alone.
    pub fn new(property: &'static str, at: Instant, message: impl Into<String>) -> Violation {
        Violation { property, message: message.into(), at, node: None, details: None }
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} at {}: {}", self.property, self.at, self.message)
    }
}

/// A statement about every run, as the judge calls it: a built-in property, or one of another crate.
pub trait Property: fmt::Debug {
    /// Its name, snake case.
    fn name(&self) -> &'static str;
    /// The events that it subscribes to; none if it judges only the end of the run.
    fn interests(&self) -> Interests {
        Interests::NONE
    }
    /// Looks at one observation that is of interest.
    fn observe(&mut self, _seen: &Seen<'_>) -> Result<(), Violation> {
        Ok(())
    }
    /// Judges the end of the run.
    fn finish(&mut self, _end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
        Ok(())
    }
    /// Why it cannot say whether it holds, after [`Property::finish`]; `None` when it can.
    fn undecided(&self) -> Option<&str> {
        None
    }
    /// How many batches or values it remembers of which the ledger knows nothing, or not enough.
    fn entries(&self) -> usize {
        0
    }
    /// How often the property was really put to the test (0 means it proved nothing).
    fn exercised(&self) -> u64;
}
