//! No node blames an honest client.
//!
//! The clients of a run number their records as KIP-98 says, send valid batches, and read only at offsets that exist. A node may
//! send them to the leader, or ask them to try again. An error that blames the client is wrong: the client gives up, and its
//! application fails. The same holds for UNKNOWN_SERVER_ERROR, which says nothing.
//!
//! A node that has cleaned its log refuses a read below its start, and names that start. The client accepts this, so the start must
//! be the node's true one.
//!
//! Above all this is about changes of leader: a new leader must know the producers whose records it has, also after it has truncated its
//! log.
//!
//! Source: KIP-98 (sequence numbers); KAFKA-5793 and KIP-360 (producers that a broker has forgotten).

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::clients::Kind;
use crate::check::step::Inbound;
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Violation};

#[derive(Debug, Default)]
pub struct HonestClientsAreServed {
    answers: u64,
}

impl BuiltIn for HonestClientsAreServed {
    const DESCRIPTION: Description = Description {
        name: "honest_clients_are_served",
        statement: "No node blames a client that did nothing wrong (KIP-98).",
        needs: &[Evidence::CLIENTS],
        exercised_by: ExercisedBy::AnyClient,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::REFUSED_UNFAIRLY | Interests::RETURNED | Interests::INBOUND
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::RefusedUnfairly { client, error } => {
                self.violated(seen, Kind::RefusedUnfairly { client, error: error.to_owned() })
            }
            ObservedEvent::Inbound { what, .. } => {
                let Inbound::Responded(frame) = what else { return Ok(()) };
                match (frame.refused_below(), seen.state()) {
                    (Some(named_offset), Some(state)) if named_offset > state.log_start => {
                        self.violated(seen, Kind::StartTooHigh { named_offset, start_offset: state.log_start })
                    }
                    _ => Ok(()),
                }
            }
            _ => {
                self.answers += 1;
                Ok(())
            }
        }
    }

    fn exercised(&self) -> u64 {
        self.answers
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::event::Observation;
    use crate::check::fixture::{BelowStart, Stage};
    use crate::ids::Offset;

    #[test]
    fn a_client_that_is_blamed() {
        let mut stage = Stage::of(HonestClientsAreServed::default(), 3);
        let blamed = ObservedEvent::RefusedUnfairly { client: 2, error: "error 45" };
        let violation = stage.see(Observation::NO_NODE, blamed).unwrap_err();
        assert_eq!(violation.message, "client 2 did nothing wrong, and was refused with error 45");
    }

    #[test]
    fn a_node_refuses_only_the_records_that_it_has_cleaned() {
        let mut stage = Stage::led(HonestClientsAreServed::default());
        stage.node(0).log_start = Offset(2);
        stage.step(0).unwrap();
        let mut refuses = |start| {
            stage.see(0, ObservedEvent::Inbound { connection: 1, what: Inbound::Responded(&BelowStart(start)) })
        };
        refuses(2).unwrap();
        assert!(refuses(3).unwrap_err().message.ends_with("below offset 3, but its log starts at 2"));
    }
}
