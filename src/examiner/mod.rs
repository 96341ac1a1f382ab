//! The examiner: a client that sends a quiet cluster requests whose correct answers are known.

pub mod examiner;
pub(crate) mod probe;

pub(crate) use examiner::{Examiner, Finding, ProbeSet, Truth};
