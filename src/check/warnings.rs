//! The warnings of a run: violations that do no harm in their circumstances, so that the run goes on.
//!
//! The rows for `Warned` cores in `allowances.rs` say which those are.

use std::cell::RefCell;

use crate::check::Violation;

/// The first warning of each kind, in the order of time.
#[derive(Debug, Default)]
pub(crate) struct Warnings {
    /// The properties and kinds that give neither a warning nor a violation.
    waived: Vec<String>,
    found: RefCell<Vec<Violation>>,
}

impl Warnings {
    pub(super) fn new(waived: Vec<String>) -> Warnings {
        Warnings { waived, found: RefCell::default() }
    }

    /// Keeps a warning, unless it is waived or repeats a kind.
    pub fn add(&self, warning: Violation) {
        let mut found = self.found.borrow_mut();
        if !self.is_waived(&warning) && found.iter().all(|earlier| earlier.kind() != warning.kind()) {
            found.push(warning);
        }
    }

    /// Whether the run waives the property or the kind of this violation.
    pub fn is_waived(&self, found: &Violation) -> bool {
        self.waived.iter().any(|name| name == found.property || name == found.kind())
    }

    /// The earliest one.
    pub fn first(&self) -> Option<Violation> {
        self.found.borrow().first().cloned()
    }

    /// All of them, the earliest first.
    pub fn all(&self) -> Vec<Violation> {
        self.found.borrow().clone()
    }
}

impl Violation {
    /// The word of its kind, or the name of a property that has no kinds.
    pub(crate) fn kind(&self) -> &str {
        self.details.as_ref().map_or(self.property, |details| &details.kind)
    }
}
