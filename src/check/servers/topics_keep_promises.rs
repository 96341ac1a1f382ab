//! The records, transactions and committed offsets that clients see have none of the anomalies of [`crate::history::topics`].
//!
//! An anomaly that a loss of data explains is a warning if a condition of durability did not hold.
//!
//! Source: Kafka's design documentation, "Message Delivery Semantics".

use crate::check::event::{ObservedEvent, Seen};
use crate::check::facts::Known;
use crate::check::kinds::topics::UNPROTECTED_LOSS;
use crate::check::server_event::ServerEvent;
use crate::check::{BuiltIn, Description, Details, Evidence, ExercisedBy, Facts, Interests, Violation};
use crate::history::topics::Anomaly;

#[derive(Debug, Default)]
pub(crate) struct TopicsKeepPromises {
    reads: u64,
}

impl BuiltIn for TopicsKeepPromises {
    const DESCRIPTION: Description = Description {
        name: "topics_keep_promises",
        statement: "Consumers get each committed record once and in order, transactions are atomic, and committed offsets \
                    stay (Kafka's design, \"Message Delivery Semantics\").",
        needs: &[Evidence::SERVER, Evidence::TOPICS],
        exercised_by: ExercisedBy::Topics,
        ..Description::OF_SERVERS
    };

    fn interests(&self) -> Interests {
        Interests::SERVER
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::Server { event, .. } = seen.observation.what else { return Ok(()) };
        self.reads += u64::from(matches!(event, ServerEvent::TopicRead));
        let ServerEvent::TopicAnomaly(Anomaly { kind, message, operations, excuse, .. }) = *event else {
            return Ok(());
        };
        let found = |message, details| Violation {
            property: Self::DESCRIPTION.name,
            message,
            at: seen.observation.at,
            node: None,
            details: Some(details),
        };
        let details =
            Details { kind: kind.word().to_owned(), facts: Facts::default().with("topic_events", operations.known()) };
        let Some(condition) = excuse else { return Err(found(message.clone(), details)) };
        let facts = details.facts.with("anomaly", kind.word().known()).with("condition", condition.known());
        let message = format!("{message}; Kafka's promise does not cover this, because {condition}");
        seen.warnings.add(found(message, Details { kind: UNPROTECTED_LOSS.to_owned(), facts }));
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.reads
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::history::topics::AnomalyKind;

    #[test]
    fn only_an_anomaly_without_an_excuse_is_a_violation() {
        let mut stage = Stage::of(TopicsKeepPromises::default(), 3);
        let mut show = |excuse| {
            let (kind, message) = (AnomalyKind::LostRecord, "lost record: value 7".to_owned());
            stage.serve(
                0,
                ServerEvent::TopicAnomaly(&Anomaly { kind, partition: None, message, operations: vec![], excuse }),
                &[],
            )
        };
        show(Some("acks is 1".to_owned())).unwrap();
        assert_eq!(show(None).unwrap_err(), "lost record: value 7");
    }
}
