//! Branches: a run that equals its parent up to an event, and draws other random numbers from there on.
//!
//! The values that a seed draws for a scenario's ranges, and for the settings of a core, stay those of the parent.

use std::fmt;

use crate::scenario::error::ScenarioError;
use crate::scenario::json::Value;
use crate::scenario::reader::{Node, Reader};
use crate::scenario::text::{parse_duration, show_duration};
use crate::time::Instant;

/// One change of a run's random numbers, written `EVENT:SALT` or `TIME:SALT`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Branch {
    pub start: BranchStart,
    /// Chooses the other numbers. With 0, the run draws those of its seed again.
    pub salt: u64,
}

/// The first event of a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BranchStart {
    /// The start of the run is event 0. Each message, timer and disk operation that the simulator handles is one more.
    Event(u64),
    /// The first event at this time or later.
    Time(Instant),
}

/// The branches of a plan, each list in the order of the run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Branches {
    /// Those of the file. Its decisions hold in them, too, because they are the choices that these branches have made.
    pub(crate) written: Vec<Branch>,
    /// Those of a command. From the first one on, neither the decisions nor the branches of the file count.
    pub(crate) given: Vec<Branch>,
}

impl Branch {
    /// The branch whose first event has this number.
    pub(crate) fn at_event(event: u64, salt: u64) -> Branch {
        Branch { start: BranchStart::Event(event), salt }
    }

    /// Reads the form in which a branch is written. The error says what was expected.
    pub(crate) fn parse(text: &str) -> Result<Branch, &'static str> {
        let (start, salt) = text.split_once(':').ok_or(EXPECTED)?;
        let at_time = || parse_duration(start).map(|since| BranchStart::Time(Instant::ZERO + since));
        let start = start.parse().ok().map(BranchStart::Event).or_else(at_time).ok_or(EXPECTED)?;
        Ok(Branch { start, salt: salt.parse().map_err(|_| EXPECTED)? })
    }

    /// Whether it has begun at this event, which happens at this time.
    pub(crate) fn has_begun(&self, event: u64, at: Instant) -> bool {
        match self.start {
            BranchStart::Event(first) => first <= event,
            BranchStart::Time(first) => first <= at,
        }
    }
}

impl fmt::Display for Branch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.start {
            BranchStart::Event(event) => write!(f, "{event}:{}", self.salt),
            BranchStart::Time(at) => write!(f, "{}:{}", show_duration(at.since(Instant::ZERO)), self.salt),
        }
    }
}

impl Branches {
    /// Reads the key `branches`.
    pub(super) fn read(reader: &Reader<'_>, node: &Node<'_>) -> Result<Branches, ScenarioError> {
        let read =
            |entry: &Node<'_>| Branch::parse(reader.text(entry)?).map_err(|expected| reader.wrong(entry, expected));
        let written = reader.list(node, "a list of branches")?.iter().map(read).collect::<Result<_, _>>()?;
        Ok(Branches { written, given: Vec::new() })
    }

    /// Whether the run draws only the numbers of its seed.
    pub(crate) fn is_empty(&self) -> bool {
        self.written.is_empty() && self.given.is_empty()
    }

    /// The same branches, for a file with all choices of their run.
    pub(crate) fn as_written(&self) -> Branches {
        Branches { written: [&self.written[..], &self.given].concat(), given: Vec::new() }
    }

    /// The value of the key `branches`.
    pub(super) fn to_value(&self) -> Value {
        Value::list(self.as_written().written.iter().map(|branch| Value::text(branch.to_string())))
    }
}

const EXPECTED: &str = "the number or the time of an event, a colon, and a salt, such as 5120:1 or 2.5s:1";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_branch_is_read_as_it_is_written() {
        for text in ["0:1", "5120:0", "2500ms:18446744073709551615"] {
            assert_eq!(Branch::parse(text).map(|branch| branch.to_string()).as_deref(), Ok(text));
        }
        for text in ["", "5", "5:", ":1", "-1:1", "5:-1", "5x:1", "5:1:2"] {
            assert_eq!(Branch::parse(text), Err(EXPECTED), "{text}");
        }
    }
}
