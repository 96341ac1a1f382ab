//! The reason why operations conflict: the anomaly, and the claims that show it.

use crate::history::explain::claim::{Claim, Field};
use crate::history::name::Name;
use crate::history::objects::{Entry, Failed, ObjectHistory};
use crate::sort::Sort;

#[derive(Clone, Debug)]
pub(crate) struct Reason {
    pub anomaly: Anomaly,
    pub claims: Vec<Claim>,
    /// The operations that a reader needs to follow the claims, and that no claim names.
    pub context: Vec<Entry>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Anomaly {
    Invented,
    DirtyRead,
    FutureRead,
    StaleRead,
    StaleCas,
    WrongFailure,
    ContradictoryReads,
    LostUpdate,
    MissingAppend,
    MissingElement,
    Duplicate,
    Reorder,
    TwoHolders,
    NoHolder,
    NoOrder,
}

/// An operation that shows an anomaly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Evidence {
    Entry(Entry),
    Failed(Failed),
}

impl Reason {
    /// The claims about calls and returns may have any order.
    pub(super) fn new(anomaly: Anomaly, claims: impl IntoIterator<Item = Claim>) -> Reason {
        Reason { anomaly, claims: claims.into_iter().collect(), context: Vec::new() }
    }

    pub(super) fn and(mut self, claims: impl IntoIterator<Item = Claim>) -> Reason {
        self.claims.extend(claims);
        self
    }

    /// The operations of the claims and of the context, in the order of their calls.
    pub fn evidence(&self, history: &ObjectHistory) -> Vec<Evidence> {
        let mut evidence = Vec::from_iter(self.context.iter().copied().map(Evidence::Entry));
        for (_, field) in self.claims.iter().flat_map(|claim| claim.fields().1) {
            match field {
                Field::Operation(operation) => evidence.push(operation),
                Field::Operations(entries) => evidence.extend(entries.iter().copied().map(Evidence::Entry)),
                Field::Value(_) | Field::Values(_) | Field::Count(_) | Field::Moment(_) => {}
            }
        }
        evidence.sort_stable_by_key(|operation| (operation.call(history), matches!(operation, Evidence::Entry(_))));
        evidence.dedup();
        evidence
    }

    /// The elements of a set that the claims about its reads name.
    pub fn elements(&self) -> Vec<Name> {
        let elements = self.claims.iter().find_map(|claim| match claim {
            Claim::ReadElements { with, without, .. } => Some([&without[..], &with[..]].concat()),
            _ => None,
        });
        elements.unwrap_or_default()
    }
}

impl Anomaly {
    /// The words with which a message begins.
    pub fn name(self) -> &'static str {
        match self {
            Anomaly::Invented => "invented value",
            Anomaly::DirtyRead => "dirty read",
            Anomaly::FutureRead => "read from the future",
            Anomaly::StaleRead => "stale read",
            Anomaly::StaleCas => "stale compare-and-set",
            Anomaly::WrongFailure => "wrongly failed compare-and-set",
            Anomaly::ContradictoryReads => "contradictory reads",
            Anomaly::LostUpdate => "lost update",
            Anomaly::MissingAppend => "missing append",
            Anomaly::MissingElement => "missing element",
            Anomaly::Duplicate => "duplicate",
            Anomaly::Reorder => "reorder",
            Anomaly::TwoHolders => "lock held twice",
            Anomaly::NoHolder => "release of a free lock",
            Anomaly::NoOrder => "no valid order",
        }
    }
}

impl Evidence {
    /// The position of its call. A failed operation has none, and gets that of the first event at its time or later.
    pub(super) fn call(&self, history: &ObjectHistory) -> u32 {
        match self {
            Evidence::Entry(entry) => entry.call,
            Evidence::Failed(failed) => history.stamps.partition_point(|&stamp| stamp < failed.invoked) as u32,
        }
    }
}
