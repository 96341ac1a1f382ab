//! When the faults are over, every member of a whole server becomes ready.
//!
//! A start that gives up is repeated, as a supervisor would repeat it. Only a member that never becomes ready violates this.
//!
//! Source: the Raft paper, section 2: servers may recover from stable storage and rejoin the cluster.

use crate::check::event::{ObservedEvent, Seen};
use crate::check::facts::before_numbers;
use crate::check::kinds::servers::Kind;
use crate::check::server_event::ServerEvent;
use crate::check::{BuiltIn, Description, Interests, Violation};

#[derive(Debug, Default)]
pub(crate) struct NodesStartAgain {
    starts: u64,
}

impl BuiltIn for NodesStartAgain {
    const DESCRIPTION: Description = Description {
        name: "nodes_start_again",
        statement: "When faults are over, every member of a whole server starts from its files (Raft paper, section 2).",
        is_liveness: true,
        ..Description::OF_SERVERS
    };

    fn interests(&self) -> Interests {
        Interests::SERVER
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::Server { event, .. } = seen.observation.what else { return Ok(()) };
        self.starts += u64::from(matches!(event, ServerEvent::Ready));
        let ServerEvent::NotReady { waited, error } = *event else { return Ok(()) };
        let fails =
            error.map(|error| Kind::StartFails { assertion: before_numbers(error), start_error: error.to_owned() });
        self.violated(seen, fails.unwrap_or(Kind::StartHangs { waited }))
    }

    fn exercised(&self) -> u64 {
        self.starts
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::check::fixture::Stage;

    #[test]
    fn a_start_that_fails_or_hangs() {
        let (mut stage, waited) = (Stage::of(NodesStartAgain::default(), 3), Duration::from_secs(60));
        stage.serve(0, ServerEvent::Ready, &[]).unwrap();
        let mut message = |error| stage.serve(1, ServerEvent::NotReady { waited, error }, &[]).unwrap_err();
        assert_eq!(message(Some("torn WAL")), "node 1 cannot start, although the faults are over: torn WAL");
        assert_eq!(message(None), "node 1 is not ready after 60s without faults");
    }
}
