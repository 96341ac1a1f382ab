//! In a quiet cluster every request is answered as Kafka's protocol says, and soon.
//!
//! When the driver has announced the calm, an examiner sends requests whose correct answers it knows. An answer takes a few
//! round trips and syncs; one that takes longer waits for a timer that should not be needed.
//!
//! In a quiet cluster many wrong answers equal the right ones: the log end is the high watermark, and every node has a leader. So
//! the driver also makes spot checks under faults, and compares each answer with the node's state at that moment.
//!
//! Source: KIP-98, KIP-320 (sequence numbers, epoch fencing); KIP-74 (size of a response).

use std::collections::BTreeMap;

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::clients::Kind;
use crate::check::{BuiltIn, Description, Drill, End, Evidence, Examined, Interests, Ledger, Violation};
use crate::raft::message::{FetchRequest, FetchResponse, Fetched, Request, Response, ResponseBody};
use crate::record::RecordBatch;

#[derive(Debug, Default)]
pub struct AnswersAreRight {
    is_calm: bool,
    is_over: bool,
    answers: u64,
    spot_checks: u64,
    /// The producer ids that spot checks have got, each with the node that gave it out.
    producers: BTreeMap<i64, usize>,
}

impl BuiltIn for AnswersAreRight {
    const DESCRIPTION: Description = Description {
        name: "answers_are_right",
        statement: "Requests are answered as Kafka's protocol says, no producer id repeats, and in a quiet cluster no \
                    answer waits for a timer (KIP-98, KIP-320).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some(
            "the simulator answers the clients of another core, and has no producer ids, fencing or search \
             by time",
        ),
        not_for_libraries: Some(
            "a library has no Kafka protocol, and `operations_finish` judges its answers in a quiet cluster",
        ),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::CALM
            | Interests::DRILLED
            | Interests::EXAMINED
            | Interests::ANSWERED
            | Interests::SPOT_CHECK
            | Interests::PRODUCER_ID
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::SpotCheck { question, wrong: Some(answer) } => {
                return self.violated(seen, Kind::SpotCheckFailed { question, answer: answer.to_owned() });
            }
            ObservedEvent::SpotCheck { .. } => self.spot_checks += 1,
            ObservedEvent::ProducerId(id) => {
                if let Some(first_node) = self.producers.insert(id, seen.observation.node) {
                    return self.violated(seen, Kind::ProducerIdRepeated { producer: id.to_string(), first_node });
                }
            }
            ObservedEvent::Calm => self.is_calm = true,
            // Every drill has questions of its own.
            ObservedEvent::Drilled(Drill::FollowerCut { .. } | Drill::LeaderCut { .. } | Drill::Recovered) => {
                self.is_over = false;
            }
            ObservedEvent::Examined { finding: None, .. } => self.is_over = true,
            ObservedEvent::Examined { finding: Some(finding), prompt } => {
                self.answers += 1;
                let &Examined { question, node: asked_node, took, ref lie } = finding;
                if let Some(answer) = lie.clone() {
                    // The examiner's sentences end with the right answer.
                    let expected = answer.rsplit_once(", expected ").map(|(_, expected)| expected.to_owned());
                    return self.violated(seen, Kind::AnswerWrong { asked_node, question, answer, expected });
                }
                if took > prompt {
                    return self.violated(seen, Kind::AnswerLate { asked_node, question, took, owed: prompt });
                }
            }
            ObservedEvent::Answered { request: Request::Fetch(asked), response } => {
                return size_is_allowed(asked, response).or_else(|kind| self.violated(seen, kind));
            }
            _ => {}
        }
        Ok(())
    }

    fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
        if self.is_calm && !self.is_over && end.settle.is_some() {
            return self.violated_in_the_end(
                end,
                None,
                Kind::AnswerMissing { number: self.answers + 1, question: end.unanswered },
            );
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.answers + self.spot_checks
    }
}

/// One batch always fits; more of them only as far as was asked for. (KIP-74.)
fn size_is_allowed(asked: &FetchRequest, response: &Response) -> Result<(), Kind> {
    let ResponseBody::Fetch(FetchResponse { found: Fetched::Records(batches), .. }) = &response.body else {
        return Ok(());
    };
    let given_bytes: usize = batches.iter().map(RecordBatch::size_bytes).sum();
    match batches.len() > 1 && given_bytes > asked.max_bytes {
        true => Err(Kind::AnswerTooLarge { asked_bytes: asked.max_bytes, given_bytes }),
        false => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::check::event::Observation;
    use crate::check::fixture::{Stage, settled};

    #[test]
    fn answers_are_right_prompt_and_complete() {
        let prompt = Duration::from_millis(2);
        let right = Examined { question: "Metadata", node: 1, took: Duration::from_millis(1), lie: None };
        let mut stage = Stage::led(AnswersAreRight::default());
        stage.see(Observation::NO_NODE, ObservedEvent::Calm).unwrap();
        stage.see(Observation::NO_NODE, ObservedEvent::Examined { finding: Some(&right), prompt }).unwrap();
        assert!(stage.finish(settled()).unwrap_err().message.contains("question 2"));
        stage.see(Observation::NO_NODE, ObservedEvent::Examined { finding: None, prompt }).unwrap();
        stage.finish(settled()).unwrap();
        let late = Examined { took: Duration::from_millis(3), ..right.clone() };
        assert!(stage.see(Observation::NO_NODE, ObservedEvent::Examined { finding: Some(&late), prompt }).is_err());
        let wrong = Examined { lie: Some("names nobody".into()), ..right };
        assert!(stage.see(Observation::NO_NODE, ObservedEvent::Examined { finding: Some(&wrong), prompt }).is_err());
    }

    #[test]
    fn a_producer_id_that_repeats() {
        let mut stage = Stage::of(AnswersAreRight::default(), 3);
        stage.see(0, ObservedEvent::ProducerId(7)).unwrap();
        stage.see(1, ObservedEvent::ProducerId(8)).unwrap();
        assert!(stage.see(1, ObservedEvent::ProducerId(7)).unwrap_err().message.contains("producer id 7"));
    }
}
