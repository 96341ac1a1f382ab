//! The meaning of each completion for which the caller has given none.
//!
//! An error that says what the server saw counts as an answer. A read of nil may be an answer or not, and so may a compare-and-set
//! that failed without such an error. These completions are *ambiguous*. A [`Reading`] counts all of them or none, so a history that
//! passes the strict reading also passes the lenient one.

use std::collections::BTreeSet;

use crate::history::format::error_words::is_reason;
use crate::history::format::event::Event;
use crate::history::format::names::{Form, NOTHING, Values};
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::history::format::{Dialect, FailedCas, Hints, NilRead};

/// The treatment of ambiguous completions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Reading {
    /// They say nothing.
    #[default]
    Lenient,
    /// They are answers.
    Strict,
}

/// The ambiguous completions that the strict reading has counted as answers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ambiguous {
    pub nil_reads: u64,
    pub failed_cas: u64,
    /// The first error of those compare-and-sets that have one.
    pub unknown_error: Option<String>,
}

/// Decides the completions of one file.
#[derive(Clone, Debug, Default)]
pub(super) struct Meanings {
    pub reading: Reading,
    /// The places of the compare-and-sets whose error says that they found another value.
    pub refusals: BTreeSet<u32>,
    pub ambiguous: Ambiguous,
    has_counted_refusal: bool,
    has_counted_absence: bool,
}

impl Ambiguous {
    /// The number of both kinds together.
    pub fn count(&self) -> u64 {
        self.nil_reads + self.failed_cas
    }

    /// Whether both readings give the same history.
    pub fn is_empty(&self) -> bool {
        self.count() == 0 && self.unknown_error.is_none()
    }
}

impl Meanings {
    /// Whether the completion is an answer, although the dialect would leave it out. `told` is its value without the key.
    pub fn counts(&mut self, event: &Event, told: Form, hints: &Hints, dialect: &Dialect, values: &Values) -> bool {
        match (event.deed, event.kind) {
            (OperationKind::Read | OperationKind::Get, Kind::Ok) if told == NOTHING => {
                let is_ambiguous = hints.nil_read.is_none() && dialect.nil_read == NilRead::Silent;
                let counts = is_ambiguous && self.reading == Reading::Strict;
                self.ambiguous.nil_reads += u64::from(counts);
                self.has_counted_absence |= counts;
                counts
            }
            (OperationKind::Cas, Kind::Fail) if !is_reason(values, told) => {
                let is_open = hints.failed_cas.is_none() && dialect.failed_cas == FailedCas::DidNotHappen;
                let is_said = self.refusals.contains(&event.at);
                let counts = is_open && (is_said || self.reading == Reading::Strict);
                self.ambiguous.failed_cas += u64::from(counts && !is_said);
                self.has_counted_refusal |= counts;
                counts
            }
            _ => false,
        }
    }

    /// Whether an error that says that there was no value is an answer.
    pub fn counts_absence(&mut self, hints: &Hints) -> bool {
        let counts = hints.nil_read != Some(NilRead::Silent);
        self.has_counted_absence |= counts;
        counts
    }

    /// The dialect with which a caller would have the same completions counted.
    pub fn shown(&self, dialect: Dialect) -> Dialect {
        Dialect {
            failed_cas: if self.has_counted_refusal { FailedCas::Refused } else { dialect.failed_cas },
            nil_read: if self.has_counted_absence { NilRead::Observes } else { dialect.nil_read },
            ..dialect
        }
    }
}

/// The dialect in which a completion that counts is read.
pub(super) const STRICT: &Dialect =
    &Dialect { failed_cas: FailedCas::Refused, nil_read: NilRead::Observes, initial: String::new() };
