//! A replica's `flushed` offset is durable.
//!
//! State check: a node's `flushed` never passes the end of the records that survive every power loss.
//!
//! Source: rules R1, R7 and R12 of [`crate::raft`]: a completed sync covers a prefix, truncations clip pending syncs, and recovered
//! bytes do not count before they are synced.

use crate::check::event::Seen;
use crate::check::kinds::storage::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation};
use crate::ids::Offset;

#[derive(Debug, Default)]
pub struct FlushedIsDurable {
    looked: u64,
}

impl BuiltIn for FlushedIsDurable {
    const DESCRIPTION: Description = Description {
        name: "flushed_is_durable",
        statement: "A replica counts a record as flushed only if it would survive a power loss (Raft, figure 2).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some("a view has no fact for the offset that the core counts as flushed"),
        not_for_libraries: Some(
            "a view has no fact for the flushed offset, and `said_only_durable` judges the acknowledgements",
        ),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::CURSORS | Interests::LOG
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        let Some(state) = mirror.state else { return Ok(()) };
        self.looked += 1;
        let last = mirror.durable.checked_sub(1).map(|index| mirror.log[index]);
        let end = last.map_or(Offset::ZERO, |mark| mark.end);
        if state.flushed <= end.max(state.log_start) {
            return Ok(());
        }
        self.violated(seen, Kind::FlushedNotDurable { flushed_offset: state.flushed, durable_offset: end })
    }

    fn exercised(&self) -> u64 {
        self.looked
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, mark};

    #[test]
    fn flushed_is_what_the_platter_keeps() {
        let mut stage = Stage::of(FlushedIsDurable::default(), 1);
        stage.node(0).write(&[mark(0, 3, 1)]).sync().write(&[mark(3, 6, 1)]);
        stage.step(0).unwrap();
        stage.node(0).flushed = Some(Offset(6));
        assert_eq!(
            stage.step(0).unwrap_err().message,
            "node 0 counts records up to 6 as flushed, but a power loss would keep only those up to 3"
        );
    }
}
