//! The reason why operations conflict: a sentence, and the operations that it names.

use crate::history::name::Name;
use crate::history::objects::Entry;

/// A sentence, with the further operations that it names, and the elements that it is about.
pub(super) struct Reason {
    pub text: String,
    pub named: Vec<Entry>,
    pub elements: Vec<Name>,
}

impl Reason {
    /// A sentence about operations of the conflict.
    pub(super) fn new(text: String) -> Reason {
        Reason::with(text, Vec::new())
    }

    /// A sentence that names these operations, too.
    pub(super) fn with(text: String, named: Vec<Entry>) -> Reason {
        Reason { text, named, elements: Vec::new() }
    }

    /// The same sentence, with the elements of a set that it is about.
    pub(super) fn about(self, elements: &[Name]) -> Reason {
        Reason { elements: elements.to_vec(), ..self }
    }
}
