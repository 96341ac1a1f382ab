//! The reason why operations conflict: the anomaly, the facts that show it, and the operations that they name.

use crate::history::explain::headline::headline;
use crate::history::name::Name;
use crate::history::objects::Entry;
use crate::sort::Sort;

pub(super) struct Reason {
    anomaly: &'static str,
    facts: Vec<Fact>,
    /// Sentences without a time, which follow the facts.
    remarks: Vec<String>,
    /// Operations outside the conflict that the sentences name.
    pub named: Vec<Entry>,
    /// The elements of a set that it is about.
    pub elements: Vec<Name>,
}

/// A sentence about a call or a return, with its position in the history.
pub(super) struct Fact {
    pub position: u32,
    pub text: String,
}

impl Reason {
    /// The facts may have any order.
    pub(super) fn new(anomaly: &'static str, facts: Vec<Fact>) -> Reason {
        Reason { anomaly, facts, remarks: Vec::new(), named: Vec::new(), elements: Vec::new() }
    }

    pub(super) fn fact(mut self, fact: Fact) -> Reason {
        self.facts.push(fact);
        self
    }

    pub(super) fn remark(mut self, remark: impl Into<String>) -> Reason {
        self.remarks.push(remark.into());
        self
    }

    /// Adds the call of a failed operation that would explain the answer, if there is one.
    pub(super) fn despite(mut self, failed: Option<Fact>) -> Reason {
        let Some(failed) = failed else { return self };
        self.facts.insert(0, failed);
        self.remark("if the failure was a timeout, record it as :info or open")
    }

    pub(super) fn naming(mut self, entries: impl IntoIterator<Item = Entry>) -> Reason {
        self.named.extend(entries);
        self
    }

    pub(super) fn about(self, elements: &[Name]) -> Reason {
        Reason { elements: elements.to_vec(), ..self }
    }

    /// The message, with the facts in the order of time.
    pub(super) fn message(&self, object: Option<String>) -> String {
        let mut facts: Vec<&Fact> = self.facts.iter().collect();
        facts.sort_stable_by_key(|fact| fact.position);
        let sentences: Vec<String> = facts.iter().map(|fact| &fact.text).chain(&self.remarks).cloned().collect();
        let object = object.map_or(String::new(), |object| format!(" on {object}"));
        headline(&format!("{}{object}", self.anomaly), &sentences)
    }
}

// The names of anomalies, for people. Programs read the kind of the conflict.
pub(crate) const INVENTED: &str = "invented value";
pub(crate) const DIRTY_READ: &str = "dirty read";
pub(crate) const FUTURE_READ: &str = "read from the future";
pub(crate) const STALE_READ: &str = "stale read";
pub(crate) const STALE_CAS: &str = "stale compare-and-set";
pub(crate) const WRONG_FAILURE: &str = "wrongly failed compare-and-set";
pub(crate) const CONTRADICTORY_READS: &str = "contradictory reads";
pub(crate) const LOST_UPDATE: &str = "lost update";
pub(crate) const NO_ORDER: &str = "no valid order";
pub(super) const MISSING_APPEND: &str = "missing append";
pub(super) const MISSING_ELEMENT: &str = "missing element";
pub(super) const DUPLICATE: &str = "duplicate";
pub(super) const REORDER: &str = "reorder";
pub(super) const TWO_HOLDERS: &str = "lock held twice";
pub(super) const NO_HOLDER: &str = "release of a free lock";
