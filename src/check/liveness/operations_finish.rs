//! When faults are over, every client finishes its operations.
//!
//! A core with the promise `calm_answers` must also serve the simulator's own requests to a quiet cluster
//! (`sim/drivers/ending/calm_requests.rs`). `reads` judges the reads of another core's leader during the faults, too.
//!
//! Source: TLA+ `ValuesEventuallyAcked`.

mod reads;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::liveness::Kind;
use crate::check::own_request::OwnRequestEnd;
use crate::check::{BuiltIn, Description, End, Evidence, Interests, Ledger, Violation, of_node};

use reads::OpenReads;

#[derive(Debug, Default)]
pub struct OperationsFinish {
    judged: u64,
    /// By node.
    reads: Vec<OpenReads>,
}

impl BuiltIn for OperationsFinish {
    const DESCRIPTION: Description = Description {
        name: "operations_finish",
        statement: "When faults are over, every client finishes its operations (TLA+ ValuesEventuallyAcked).",
        needs: &[Evidence::CLIENTS],
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::CORE_STEP | Interests::READ | Interests::READ_REFUSED | Interests::OWN_REQUEST
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        if let ObservedEvent::OwnRequestEnded(end) = seen.observation.what {
            return breach_of_calm(end).map_or(Ok(()), |kind| self.violated(seen, kind));
        }
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        if !seen.ledger.is_shown(Evidence::READS | Evidence::MESSAGES | Evidence::LOG) {
            return Ok(());
        }
        let Some(kind) = of_node(&mut self.reads, node).observe(seen, mirror) else { return Ok(()) };
        let reason = (!mirror.promises.prompt_reads).then_some(Allowance::UnansweredRead);
        Self::warn(seen, reason, kind).or_else(|kind| self.violated(seen, kind))
    }

    fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
        let Some(settle) = end.settle else { return Ok(()) };
        self.judged += 1;
        if end.unfinished == 0 {
            return Ok(());
        }
        let (unfinished, after) = (end.unfinished, end.at.since(settle.began));
        self.violated_in_the_end(end, None, Kind::OperationsUnfinished { unfinished, after })
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

fn breach_of_calm(end: OwnRequestEnd) -> Option<Kind> {
    match end {
        OwnRequestEnd::RefusedInCalm { request, code } => Some(Kind::CalmRequestRefused { request, code }),
        OwnRequestEnd::UnansweredInCalm { request, owed } => Some(Kind::CalmRequestUnanswered { request, owed }),
        OwnRequestEnd::AimedRead { .. } => None,
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::check::core_step::{CoreStep, Promises};
    use crate::check::deliveries::Content;
    use crate::check::event::ObservedEvent;
    use crate::check::fixture::{Stage, mark, settled};
    use crate::check::reach::Nodes;

    fn prompt() -> Promises {
        Promises { prompt_reads: true, ..Promises::default() }
    }

    /// A read has reached node 0, which leads and promises prompt reads.
    fn reading() -> Stage {
        let mut stage = Stage::led(OperationsFinish::default());
        stage.has_promised(0, prompt());
        stage.see(0, ObservedEvent::ReadArrived).unwrap();
        stage
    }

    /// Node 0 makes a step in each of these election timeouts, after a message of the sender.
    fn wait(
        stage: &mut Stage,
        timeouts: std::ops::Range<u32>,
        sender: u32,
        sound_nodes: Nodes,
    ) -> Result<(), Violation> {
        let election_timeout = Duration::from_millis(100);
        timeouts.into_iter().try_for_each(|timeout| {
            stage.deliver(0, sender, 2, Content::Nothing)?;
            let step =
                CoreStep { running: election_timeout * timeout, sound_nodes, election_timeout, ..CoreStep::default() };
            stage.see(0, ObservedEvent::CoreStep(&step))
        })
    }

    #[test]
    fn clients_that_wait() {
        let mut stage = Stage::of(OperationsFinish::default(), 3);
        stage.finish(settled()).unwrap();
        assert!(
            stage
                .finish(End { unfinished: 2, ..settled() })
                .unwrap_err()
                .message
                .starts_with("2 operations have not ended")
        );
    }

    #[test]
    fn a_read_waits_only_while_a_sound_majority_is_heard() {
        let message = wait(&mut reading(), 1..8, 1, 0b011).unwrap_err().message;
        assert!(message.ends_with("a majority without faults has followed it for more than 500ms"), "{message}");
        wait(&mut reading(), 1..7, 1, 0b011).expect("the limit");
        wait(&mut reading(), 1..20, 1, 0b101).expect("the sound follower is silent");
        wait(&mut reading(), 1..20, 1, 0b110).expect("the leader has a fault");
        wait(&mut reading(), 1..20, 3, 0b1111).expect("node 3 is no voter");
        let mut stage = reading();
        [(1..5, 0b111), (5..6, 0b001), (6..11, 0b111)]
            .into_iter()
            .try_for_each(|(timeouts, sound)| wait(&mut stage, timeouts, 1, sound))
            .expect("a fault begins the wait anew");
    }

    #[test]
    fn a_read_may_wait_while_a_majority_copies_the_entries_before_it() {
        let waits_until = |end_of_timeouts| {
            let mut stage = Stage::led(OperationsFinish::default());
            stage.has_promised(0, prompt());
            stage.node(0).write(&[mark(3, 4, 2)]).sync();
            stage.step(0)?;
            stage.see(0, ObservedEvent::ReadArrived)?;
            stage.node(0).write(&[mark(4, 5, 2)]).sync();
            stage.step(0)?;
            for (offset, timeouts) in [(3, 1..5), (4, 5..8)] {
                wait(&mut stage, timeouts, 1, 0b111)?;
                stage.node(1).write(&[mark(offset, offset + 1, 2)]).sync();
                stage.step(1)?;
            }
            wait(&mut stage, 8..end_of_timeouts, 1, 0b111)
        };
        waits_until(12).expect("the wait has begun anew at the fifth timeout");
        waits_until(13).expect_err("an entry behind the read is no reason to wait");
    }

    #[test]
    fn a_read_may_be_refused_and_may_be_dropped_before_the_first_commit() {
        let mut stage = reading();
        stage.see(0, ObservedEvent::ReadRefused { arrived_at: stage.at }).unwrap();
        wait(&mut stage, 1..20, 1, 0b111).unwrap();

        let mut stage = Stage::of(OperationsFinish::default(), 3);
        stage.has_promised(0, prompt());
        stage.node(0).write(&[mark(0, 3, 1)]).sync().high_watermark(3);
        stage.leads(0, 2).unwrap();
        stage.see(0, ObservedEvent::ReadArrived).unwrap();
        wait(&mut stage, 1..20, 1, 0b111).unwrap();
    }

    #[test]
    fn an_unanswered_read_is_a_warning_only_without_the_promise() {
        let stage = || Stage::led(OperationsFinish::default());
        Allowance::UnansweredRead.still_reports("read_unanswered", stage, |stage, variant| {
            variant.pick(None, Some(prompt())).into_iter().for_each(|promises| stage.users_core_promises(0, promises));
            stage.shows_only(Evidence::ALL);
            stage.see(0, ObservedEvent::ReadArrived)?;
            wait(stage, 1..8, 1, 0b111)
        });
    }
}
