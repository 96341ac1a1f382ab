//! Reads what the results of earlier commits have in another form than today's.
//!
//! `messages` takes the facts of a violation from its message, for the results that have none. `signatures` knows the earlier
//! signatures of failures, which baselines and kept files store.

mod messages;
mod signatures;

pub(super) use messages::{epochs, tells_of, values};
pub(super) use signatures::{earlier_reports, is_earlier_signature, without_origin};
