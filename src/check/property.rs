//! The trait through which the judge calls a property, and the violation that a property reports.

use std::fmt;

use crate::check::{Details, End, Interests, Ledger, Observation, Report, State};
use crate::time::Instant;

/// A property that did not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The property's name.
    pub property: &'static str,
    /// The violation in a sentence: `epoch 7: two leaders, nodes 1 and 3`.
    pub message: String,
    /// True time.
    pub at: Instant,
    /// The node to look at, if one.
    pub node: Option<usize>,
}

/// A violation with its data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Detailed {
    pub violation: Violation,
    /// The violation as data; `None` if the property reports a message alone.
    pub details: Option<Details>,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} at {}: {}", self.property, self.at, self.message)
    }
}

/// An observation, and the changes that it made to the ledger.
#[derive(Clone, Copy, Debug)]
pub struct Seen<'a> {
    pub observation: &'a Observation<'a>,
    /// Which kinds of change it was.
    pub kinds: Interests,
    /// The ledger, this observation included.
    pub ledger: &'a Ledger,
}

impl Seen<'_> {
    /// The state of the node after the observation; `None` while it is down.
    pub(crate) fn state(&self) -> Option<State> {
        self.ledger.node(self.observation.node)?.state
    }

    /// Whether the observation is of a node with another core than kraftbed's.
    pub(crate) fn is_foreign(&self) -> bool {
        self.ledger.node(self.observation.node).is_some_and(|mirror| mirror.is_foreign)
    }

    /// The report that comes with the observation.
    pub(crate) fn report(&self) -> Option<&Report> {
        self.ledger.report.as_ref()
    }
}

/// A statement about every run. It reports each violation as a `V`: a [`Violation`], or a [`Detailed`] one.
pub trait Property<V = Violation>: fmt::Debug {
    /// Its name, snake case.
    fn name(&self) -> &'static str;
    /// The statement in one sentence, with its source.
    fn statement(&self) -> &'static str;
    /// The events that it subscribes to; none if it judges only the end of the run.
    fn interests(&self) -> Interests {
        Interests::NONE
    }
    /// Looks at one observation that is of interest.
    fn observe(&mut self, _seen: &Seen<'_>) -> Result<(), V> {
        Ok(())
    }
    /// Judges the end of the run.
    fn finish(&mut self, _end: &End<'_>, _ledger: &Ledger) -> Result<(), V> {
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
    /// Whether the property is about progress (exit code 5) and not about safety (exit code 1).
    fn is_liveness(&self) -> bool {
        false
    }
    /// How often the property was really put to the test (0 means it proved nothing).
    fn exercised(&self) -> u64;
    /// The failure of this property at this observation, in words alone.
    fn fails(&self, seen: &Seen<'_>, message: String) -> Result<(), Violation> {
        let Observation { at, node, .. } = *seen.observation;
        let node = (node != Observation::NO_NODE).then_some(node);
        Err(Violation { property: self.name(), message, at, node })
    }
    /// The failure of this property at the end of a run, in words alone.
    fn fails_in_the_end(&self, end: &End<'_>, node: Option<usize>, message: String) -> Result<(), Violation> {
        Err(Violation { property: self.name(), message, at: end.at, node })
    }
}
