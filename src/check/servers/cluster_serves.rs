//! When the faults are over, a whole server takes a put and a compare-and-set, finishes the changes of its members, and answers gets.
//!
//! A member may refuse a linearizable get, as long as another one answers it. It must not leave it open.
//!
//! Source: the Raft paper, section 2: a cluster is available as long as a majority of its servers can communicate.

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::servers::Kind;
use crate::check::server_event::ServerEvent;
use crate::check::{BuiltIn, Description, Interests, Violation};

#[derive(Debug, Default)]
pub(crate) struct ClusterServes {
    served: u64,
}

impl BuiltIn for ClusterServes {
    const DESCRIPTION: Description = Description {
        name: "cluster_serves",
        statement: "When faults are over, a whole server serves writes, reads and changes of its members (Raft paper, section 2).",
        is_liveness: true,
        ..Description::OF_SERVERS
    };

    fn interests(&self) -> Interests {
        Interests::SERVER
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::Server { event, .. } = seen.observation.what else { return Ok(()) };
        self.served += u64::from(matches!(event, ServerEvent::Served));
        let ServerEvent::NotServed { request, waited, error } = *event else { return Ok(()) };
        self.violated(seen, Kind::NotServed { request: request.to_owned(), waited, error: error.map(str::to_owned) })
    }

    fn exercised(&self) -> u64 {
        self.served
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::check::fixture::Stage;

    #[test]
    fn a_request_that_never_succeeds() {
        let (mut stage, waited) = (Stage::of(ClusterServes::default(), 3), Duration::from_secs(60));
        stage.serve(0, ServerEvent::Served, &[]).unwrap();
        let event = ServerEvent::NotServed { request: "a get", waited, error: Some("no leader") };
        let message = stage.serve(0, event, &[]).unwrap_err();
        assert_eq!(message, "a get has not succeeded in 60s without faults; the last error is: no leader");
    }
}
