//! The examiner: a client that sends a quiet cluster requests whose correct answers are known.

pub mod examiner;
pub(crate) mod finding;
pub(crate) mod flood;
pub(crate) mod probe;
pub(crate) mod tasks;
pub(crate) mod truth;

pub(crate) use examiner::{Examiner, ProbeSet};
pub(crate) use finding::Finding;
pub(crate) use truth::Truth;
