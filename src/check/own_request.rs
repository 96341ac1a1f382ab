//! The ends of the requests that the simulator itself gives to another core.
//!
//! No client makes these requests, so the history lacks them.

use std::time::Duration;

use crate::ids::Offset;

/// The end of such a request. `request` names it in words.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum OwnRequestEnd {
    /// A read has found the log up to `end`. Appends up to `known` were acknowledged before it began.
    AimedRead { known: Offset, end: Offset },
    /// A node of a quiet cluster has answered with an error.
    RefusedInCalm { request: &'static str, code: u32 },
    /// A node of a quiet cluster has not answered within this time.
    UnansweredInCalm { request: &'static str, owed: Duration },
}
