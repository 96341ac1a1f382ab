//! The report of a node that cannot heal, for its log, its metrics and `/healthz`.

use std::fmt;
use std::ops::Range;
use std::time::Duration;

use crate::ids::{Endpoint, Offset};
use crate::node::repair::proof::Reply;

/// The records that a node waits for, after a round in which no peer has given them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wait {
    /// The first record is missing. The others lie before the next record that is known to be intact.
    pub offsets: Range<Offset>,
    /// Whether a snapshot would do as well.
    pub accepts_snapshot: bool,
    /// The peers that were asked, each with its last reply.
    pub asked: Vec<(Endpoint, Reply)>,
}

impl fmt::Display for Wait {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Range { start, end } = self.offsets;
        match self.accepts_snapshot {
            true => write!(f, "This node waits for the records below offset {end}, or for a snapshot of them")?,
            false => write!(
                f,
                "This node waits for an intact copy of its damaged records, from offset {start} to at most {}",
                end.0 - 1
            )?,
        }
        if self.asked.is_empty() {
            return write!(f, ". It knows no other node that it could ask");
        }
        let replies = self.asked.iter().map(|(peer, reply)| format!("{peer} {}", reply.words()));
        write!(f, ". Of the nodes that it has asked, {}", Vec::from_iter(replies).join("; "))
    }
}

/// How often a node repeats this report in its log, 10 s.
pub(crate) const REMINDER_PERIOD: Duration = Duration::from_secs(10);
