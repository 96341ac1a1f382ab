//! When the faults are over, all members of a whole server hold the same value under each key.
//!
//! The driver first compares the key of its last put, so a node that lags is told apart from a node with wrong data.
//!
//! Source: the Raft paper, figure 3, State Machine Safety.

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::ViolationKind;
use crate::check::kinds::servers::Kind;
use crate::check::server_event::ServerEvent;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation};
use crate::history::key::{Held, word};

#[derive(Debug, Default)]
pub(crate) struct ReplicasAgree {
    compared: u64,
}

impl BuiltIn for ReplicasAgree {
    const DESCRIPTION: Description = Description {
        name: "replicas_agree",
        statement: "When faults are over, all members of a whole server hold the same values (Raft paper, State Machine Safety).",
        needs: &[Evidence::KEYS],
        ..Description::OF_SERVERS
    };

    fn interests(&self) -> Interests {
        Interests::SERVER
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::Server { event, history } = seen.observation.what else { return Ok(()) };
        let ServerEvent::LastValues { key, found, waited } = *event else { return Ok(()) };
        self.compared += u64::from(found.len() > 1);
        if found.iter().all(|(_, value)| *value == found[0].1) {
            return Ok(());
        }
        let write = |value: Held| history.iter().position(|it| it.written() == Some((key, value)));
        // The node with the oldest value has most likely missed a write.
        let &(node, value) = found.iter().min_by_key(|(_, value)| write(*value)).expect("invariant: two nodes differ");
        let &(other_node, other) =
            found.iter().find(|(_, other)| *other != value).expect("invariant: two nodes differ");
        let operations = [value, other].into_iter().filter_map(write).collect();
        let kind = match history.last().is_some_and(|last| last.ask.on_key().is_some_and(|last| last.key == key)) {
            true => Kind::ReplicaBehind { other_node, waited },
            false => Kind::ReplicasDiffer { key, value: word(value), other_node, other_value: word(other), operations },
        };
        Err(kind.violation(Self::DESCRIPTION.name, seen.observation.at, Some(node)))
    }

    fn exercised(&self) -> u64 {
        self.compared
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::check::fixture::Stage;
    use crate::check::fixture::servers::put;
    use crate::history::key::Command;
    use crate::history::operation::Operation;

    #[test]
    fn the_node_with_the_older_value_is_accused() {
        let last = Operation { ask: Command::Put { value: 9 }.on(1).into(), ..put(9, 5, Some(6)) };
        let (history, waited) = ([put(7, 1, Some(2)), put(8, 3, Some(4)), last], Duration::from_secs(60));
        let mut stage = Stage::of(ReplicasAgree::default(), 3);
        let mut see = |key, found| stage.serve(0, ServerEvent::LastValues { key, found, waited }, &history);
        see(0, &[(0, Some(8)), (1, Some(8))]).unwrap();
        assert!(see(0, &[(0, Some(8)), (1, Some(7))]).unwrap_err().starts_with("key 0 is 7 on node 1 and 8 on node 0"));
        assert!(see(1, &[(0, Some(9)), (2, None)]).unwrap_err().starts_with("node 2 lacks the last write"));
    }
}
