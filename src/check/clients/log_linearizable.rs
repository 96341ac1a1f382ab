//! All answers about the log together are those of one log.
//!
//! When the run ends, the whole history goes to the log's deciders: every offset holds one value or none for all clients, the
//! values of one append are adjacent, no refused value is in the log, and a later operation finds at least the length that an
//! earlier one found. Other properties check during the run and see the files; this one sees only the answers.
//!
//! Source: [`crate::history::engine::finished`], which is exact and names the smallest part that conflicts; Jepsen's checker for
//! Kafka-like logs.

use crate::check::clients::contradiction::Contradiction;
use crate::check::{BuiltIn, Description, End, Evidence, ExercisedBy, Ledger, Subject, Violation};
use crate::history::engine::finished;
use crate::history::{Model, Outcome};

#[derive(Debug, Default)]
pub struct LogLinearizable {
    answers: u64,
}

impl BuiltIn for LogLinearizable {
    const DESCRIPTION: Description = Description {
        name: "log_linearizable",
        statement: "All answers to clients about the log, taken together, are possible answers of one log \
                    (linearizability of a log with offsets).",
        needs: &[Evidence::CLIENTS],
        judges: Subject::History,
        exercised_by: ExercisedBy::Appends,
        ..Description::SAFETY
    };

    fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
        let is_answered = |outcome: &Outcome| matches!(outcome, Outcome::Ok(_));
        let answered = end.history.iter().filter(|operation| operation.ask.is_on_log());
        self.answers += answered.filter(|operation| is_answered(&operation.outcome)).count() as u64;
        finished::check(end.history, Model::Log)
            .map_err(|found| Contradiction::from(found).violation(Self::DESCRIPTION.name, end.at))
    }

    fn exercised(&self) -> u64 {
        self.answers
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, append, tail};
    use crate::history::{Completion, Invocation, Operation};
    use crate::time::Instant;

    fn judged(history: &[Operation]) -> Result<u64, Violation> {
        let mut stage = Stage::of(LogLinearizable::default(), 3);
        stage.finish(End { history, ..End::default() })?;
        Ok(stage.exercised())
    }

    fn at(operation: Operation, invoked: u64) -> Operation {
        Operation { invoked: Instant(invoked), returned: Some(Instant(invoked + 5)), ..operation }
    }

    fn read(values: &[(u64, u64)], next: u64) -> Operation {
        let told = Completion::Read { values: values.to_vec(), next };
        Operation { ask: Invocation::Read { from: 0 }, ..tail(Outcome::Ok(told)) }
    }

    #[test]
    fn answers_of_one_log() {
        let appended = append(&[7, 8], Outcome::Ok(Completion::Appended { offset: 1 }));
        let history =
            [at(appended, 0), at(tail(Outcome::Ok(Completion::Tail { end: 3 })), 10), at(read(&[(1, 7)], 2), 20)];
        assert_eq!(judged(&history).unwrap(), 3);
    }

    #[test]
    fn two_readers_that_saw_different_values_at_one_offset() {
        let appends = [at(append(&[7], Outcome::Open), 0), at(append(&[8], Outcome::Open), 0)];
        let history = [&appends[..], &[at(read(&[(1, 7)], 2), 10), at(read(&[(1, 8)], 2), 20)]].concat();
        let violation = judged(&history).unwrap_err();
        assert!(violation.message.contains("c0-7"), "{violation}");
    }

    #[test]
    fn answers_of_keys_are_not_counted() {
        let got = Operation { ask: Invocation::get(1), ..tail(Outcome::Ok(Completion::Got { value: None })) };
        let history = [at(got, 0), at(tail(Outcome::Ok(Completion::Tail { end: 3 })), 10)];
        assert_eq!(judged(&history).unwrap(), 1);
    }
}
