//! The acknowledged appends of one client stand in the order in which it sent them.
//!
//! For any two appends `a` and `b` of one client, `a` sent before `b`: if `a` was acknowledged, and the offset of `b` is known from
//! its acknowledgement or from a read, then `a` stands below `b`. An append without an acknowledgement has no promised place:
//! it may enter the log at any time after its invocation, or never.
//! [`log_linearizable`](crate::check::clients::log_linearizable), which is judged first, checks that each append is there at most once.
//!
//! Where a client waits for every answer this follows from real time. It says more about a producer that has several batches
//! under way: the leader knows them by their sequence numbers, and appends none before its predecessor.
//!
//! Source: KIP-98 (sequence numbers); Jepsen's "nonmonotonic send" of Kafka-like logs; [`crate::history::engine::producer`].

use crate::check::clients::contradiction::Contradiction;
use crate::check::{BuiltIn, Description, End, Evidence, ExercisedBy, Ledger, Subject, Violation};
use crate::history::engine::{finished, producer};
use crate::history::{Invocation, Model, Operation, Outcome};

#[derive(Debug, Default)]
pub struct ProducersInOrder {
    acked: u64,
}

impl BuiltIn for ProducersInOrder {
    const DESCRIPTION: Description = Description {
        name: "producers_in_order",
        statement: "Appends of one client stand in the order in which it sent them, if the earlier one was \
                    acknowledged (KIP-98).",
        needs: &[Evidence::CLIENTS],
        judges: Subject::History,
        exercised_by: ExercisedBy::AcknowledgedAppends,
        ..Description::SAFETY
    };

    fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
        let is_acked = |of: &&Operation| matches!((&of.ask, &of.outcome), (Invocation::Append { .. }, Outcome::Ok(_)));
        self.acked += end.history.iter().filter(is_acked).count() as u64;
        if producer::check(end.history).is_ok() {
            return Ok(());
        }
        // The same core as in a check of the stored history.
        finished::check(end.history, Model::Producer)
            .map_err(|found| Contradiction::from(found).violation(Self::DESCRIPTION.name, end.at))
    }

    fn exercised(&self) -> u64 {
        self.acked
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, append};
    use crate::history::Completion;
    use crate::time::Instant;

    /// Two appends that one client has under way at once.
    fn judged(outcomes: [Outcome; 2]) -> Result<u64, Violation> {
        let at = |(index, outcome): (u64, Outcome)| {
            let returned = (outcome != Outcome::Open).then_some(Instant(9));
            Operation { invoked: Instant(index), returned, ..append(&[index], outcome) }
        };
        let history: Vec<Operation> = (0..).zip(outcomes).map(at).collect();
        let mut stage = Stage::of(ProducersInOrder::default(), 3);
        stage.finish(End { history: &history, ..End::default() })?;
        Ok(stage.exercised())
    }

    fn acked(offset: u64) -> Outcome {
        Outcome::Ok(Completion::Appended { offset })
    }

    #[test]
    fn in_the_order_in_which_they_were_sent() {
        assert_eq!(judged([acked(4), acked(5)]).unwrap(), 2);
        assert_eq!(judged([Outcome::Open, acked(5)]).unwrap(), 1);
    }

    #[test]
    fn one_that_overtook_another() {
        let message = judged([acked(5), acked(4)]).unwrap_err().message;
        assert!(message.starts_with("reorder: at ") && message.contains("client 0 sent c0-0. "), "{message}");
    }
}
