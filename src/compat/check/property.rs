//! The released trait for the properties of other crates, and the adapter through which the judge calls one.

use std::fmt;

use crate::campaign::Run;
use crate::check::{Detailed, End, Interests, Ledger, Observation, Violation, event, property};
use crate::compat::check::conversion::as_released;

/// An observation, and the changes that it made to the ledger.
#[derive(Clone, Copy, Debug)]
pub struct Seen<'a> {
    pub observation: &'a Observation<'a>,
    /// Which kinds of change it was.
    pub kinds: Interests,
    /// The ledger, this observation included.
    pub ledger: &'a Ledger,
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

impl Run {
    /// Adds a property, which is judged after the built-in ones. See [Adding a property](crate#adding-a-property).
    pub fn property(mut self, property: impl Property<Detailed> + 'static) -> Run {
        self.properties.push(Box::new(Adapted::new(Box::new(property))));
        self
    }
}

/// The properties of another crate in the form that the judge calls.
pub(crate) fn adapted_properties(properties: Vec<Box<dyn Property<Detailed>>>) -> Vec<Box<dyn property::Property>> {
    properties.into_iter().map(|property| Box::new(Adapted::new(property)) as _).collect()
}

#[derive(Debug)]
struct Adapted {
    property: Box<dyn Property<Detailed>>,
    /// Whether the released history has ended, at an operation that it cannot say.
    has_history_ended: bool,
}

impl Adapted {
    fn new(property: Box<dyn Property<Detailed>>) -> Adapted {
        Adapted { property, has_history_ended: false }
    }
}

impl property::Property for Adapted {
    fn name(&self) -> &'static str {
        self.property.name()
    }

    fn interests(&self) -> Interests {
        self.property.interests()
    }

    fn observe(&mut self, seen: &event::Seen<'_>) -> Result<(), Detailed> {
        let event::Observation { at, node, incarnation, disks, what } = *seen.observation;
        if let event::ObservedEvent::Invoked { operation, .. } | event::ObservedEvent::Returned { operation, .. } = what
        {
            self.has_history_ended |= !operation.ask.has_released_form();
            if self.has_history_ended {
                return Ok(());
            }
        }
        let judged = as_released(what, |what| {
            let observation = &Observation { at, node, incarnation, disks, what };
            self.property.observe(&Seen { observation, kinds: seen.kinds, ledger: seen.ledger })
        });
        judged.unwrap_or(Ok(()))
    }

    fn finish(&mut self, end: &End<'_>, ledger: &Ledger) -> Result<(), Detailed> {
        self.property.finish(end, ledger)
    }

    fn undecided(&self) -> Option<&str> {
        self.property.undecided()
    }

    fn entries(&self) -> usize {
        self.property.entries()
    }

    fn exercised(&self) -> u64 {
        self.property.exercised()
    }
}
