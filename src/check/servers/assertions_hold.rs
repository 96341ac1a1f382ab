//! Each assertion of a whole server, and of its workload, holds whenever it is checked.
//!
//! The core checks the conditions. The judge only gets their results.
//!
//! Source: the assertions `ASSERT` of FoundationDB's workloads, and `Always` of Antithesis.

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::servers::Kind;
use crate::check::server_event::ServerEvent;
use crate::check::{BuiltIn, Description, ExercisedBy, Interests, Violation};

#[derive(Debug, Default)]
pub(crate) struct AssertionsHold {
    held: u64,
}

impl BuiltIn for AssertionsHold {
    const DESCRIPTION: Description = Description {
        name: "assertions_hold",
        statement: "The assertions of a whole server and of its workload hold (the server's own code).",
        exercised_by: ExercisedBy::Assertions,
        ..Description::OF_SERVERS
    };

    fn interests(&self) -> Interests {
        Interests::SERVER
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::Server { event, .. } = seen.observation.what else { return Ok(()) };
        match *event {
            ServerEvent::AssertionHeld { count } => self.held += count,
            ServerEvent::AssertionBroken { name, details, origin, client, operations, story } => {
                let (assertion, details, operations) = (name.to_owned(), details.to_owned(), operations.to_vec());
                let story = Some(story.to_vec()).filter(|story| !story.is_empty());
                let origin = origin.map(str::to_owned);
                return self
                    .violated(seen, Kind::AssertionBroken { assertion, details, origin, client, operations, story });
            }
            _ => {}
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.held
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;

    #[test]
    fn a_broken_assertion_has_its_name_its_place_and_its_details() {
        let mut stage = Stage::of(AssertionsHold::default(), 3);
        stage.serve(1, ServerEvent::AssertionHeld { count: 2 }, &[]).unwrap();
        let mut message = |details, client| {
            let broken = ServerEvent::AssertionBroken {
                name: "no money is lost",
                details,
                origin: None,
                client,
                operations: &[],
                story: &[],
            };
            stage.serve(1, broken, &[]).unwrap_err()
        };
        assert_eq!(message("", None), r#"the assertion "no money is lost" is broken at node 1"#);
        assert_eq!(message("9 of 10", Some(2)), r#"the assertion "no money is lost" is broken at client 2: 9 of 10"#);
    }
}
