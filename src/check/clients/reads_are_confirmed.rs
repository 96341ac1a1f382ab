//! A node answers a linearizable read only when the voters have confirmed the leader, with messages that they sent after the read arrived.
//!
//! When a node answers a read that reached it at time t, some leader has got messages of its epoch from a majority of its voters, each
//! sent at t or later. The leader counts itself if it votes. The reading node may be a follower that has asked that leader.
//!
//! Without this, a read is stale only if another leader commits a record in the same moment, which `tail_reads_linearizable` rarely sees.
//! A core that reads under a lease keeps no such rule, so another core is judged only if it promises `confirmed_reads`.
//!
//! Source: Raft thesis 6.4 (read index); rule R10 of [`crate::raft`].

use crate::check::allowances::Allowance;
use crate::check::deliveries::reached_by_majorities;
use crate::check::event::{Observation, ObservedEvent, Seen};
use crate::check::kinds::clients::Kind;
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Subject, Violation};
use crate::ids::ReplicaKey;
use crate::raft::view::RoleKind;
use crate::time::Instant;

#[derive(Debug, Default)]
pub(crate) struct ReadsAreConfirmed {
    /// The reads that arrived up to this time are confirmed.
    confirmed: Option<Instant>,
    /// When the last read arrived.
    awaited: Option<Instant>,
    reads: u64,
}

impl BuiltIn for ReadsAreConfirmed {
    const DESCRIPTION: Description = Description {
        name: "reads_are_confirmed",
        statement: "A linearizable read is answered only after a majority of the voters has confirmed the leader, with messages \
                    that were sent after the read arrived (Raft thesis 6.4).",
        needs: &[Evidence::READS, Evidence::CONFIRMED_READS, Evidence::ROLE, Evidence::EPOCH, Evidence::MESSAGES],
        not_for_kafka: Some("Kafka's leader answers reads without asking the voters"),
        judges: Subject::Steps,
        exercised_by: ExercisedBy::TailReads,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::READ | Interests::DELIVERED | Interests::VOTERS | Interests::ELECTION
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let Observation { at, what, .. } = *seen.observation;
        if let ObservedEvent::ReadArrived = what {
            self.awaited = Some(at);
        }
        if self.confirmed < self.awaited {
            self.confirmed = self.confirmed.max(confirmed_until(seen));
        }
        let ObservedEvent::ReadAnswered { arrived_at } = what else { return Ok(()) };
        let mirror = seen.ledger.node(seen.observation.node);
        if mirror.is_none_or(|mirror| seen.allows(Allowance::UnconfirmedReads) && !mirror.promises.confirmed_reads) {
            return Ok(());
        }
        self.reads += 1;
        match self.confirmed < Some(arrived_at) {
            true => self.violated(seen, Kind::ReadUnconfirmed { waited: at.since(arrived_at) }),
            false => Ok(()),
        }
    }

    fn exercised(&self) -> u64 {
        self.reads
    }
}

/// The latest time since which a majority has sent a message to this node, if it leads.
fn confirmed_until(seen: &Seen<'_>) -> Option<Instant> {
    let state = seen.state().filter(|state| state.role == RoleKind::Leader)?;
    let mirror = seen.ledger.node(seen.observation.node)?;
    reached_by_majorities(mirror.majorities(), |voter: ReplicaKey| match voter.admits(state.key) {
        true => Some(seen.observation.at),
        false => mirror.heard_from(voter, state.epoch).map(|heard| heard.sent_at).max(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::core_step::Promises;
    use crate::check::deliveries::{Content, Delivery};
    use crate::check::fixture::{Stage, key};
    use crate::ids::Epoch;

    /// A read reaches node 0, and then a message that was sent before or after that.
    fn answers_after(sender: u32, sent_at: fn(Instant) -> Instant) -> Result<(), Violation> {
        let mut stage = Stage::led(ReadsAreConfirmed::default());
        stage.see(0, ObservedEvent::ReadArrived)?;
        let (arrived_at, epoch, content) = (stage.at, Some(Epoch(2)), Content::Nothing);
        let delivery = Delivery { sender: key(sender), epoch, sent_at: sent_at(arrived_at), content };
        stage.see(0, ObservedEvent::Delivered(&delivery))?;
        stage.see(0, ObservedEvent::ReadAnswered { arrived_at })
    }

    #[test]
    fn only_a_later_message_of_a_voter_confirms_a_read() {
        answers_after(1, |read| Instant(read.0 + 1)).unwrap();
        let early = answers_after(1, |read| Instant(read.0 - 1)).unwrap_err().message;
        assert!(early.contains("no majority of the voters has confirmed the leader"), "{early}");
        assert!(answers_after(3, |read| Instant(read.0 + 1)).is_err(), "node 3 is an observer");
    }

    #[test]
    fn another_core_confirms_its_reads_only_if_it_promises_that() {
        let stage = || Stage::led(ReadsAreConfirmed::default());
        Allowance::UnconfirmedReads.still_reports("read_not_confirmed", stage, |stage, variant| {
            stage.has_promised(1, Promises { confirmed_reads: true, ..Promises::default() });
            let node = variant.pick(0, 1);
            stage.see(node, ObservedEvent::ReadArrived)?;
            stage.see(node, ObservedEvent::ReadAnswered { arrived_at: stage.at })
        });
    }
}
