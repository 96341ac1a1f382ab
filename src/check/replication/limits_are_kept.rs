//! A leader's appends keep the limits that its core declares.
//!
//! An append with entries is *in flight* until an acknowledgement of its end has reached the leader. A leader may also give appends up
//! as lost. So the count begins anew with an append that does not continue the one before, and after a refusal, a snapshot or a change
//! of members.
//!
//! Source: Raft thesis 10.2.2; etcd's `MaxInflightMsgs`.

use litemap::LiteMap;

use crate::check::deliveries::{Content, Entries};
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::replication::Kind;
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Mirror, Violation};
use crate::ids::{Epoch, Offset, ReplicaId, ReplicaKey};

#[derive(Debug, Default)]
pub(crate) struct LimitsAreKept {
    /// The epoch and the end of each append in flight, by leader and follower.
    in_flight: LiteMap<(usize, usize), Vec<(Epoch, Offset)>>,
    /// The offset of the last record of members that is in force on each node.
    members_since: LiteMap<usize, Option<Offset>>,
    appends: u64,
}

impl BuiltIn for LimitsAreKept {
    const DESCRIPTION: Description = Description {
        name: "limits_are_kept",
        statement: "A leader keeps its core's declared limits on the entries of an append, and on the appends in flight to a \
                    follower (Raft thesis 10.2.2).",
        needs: &[Evidence::MESSAGES],
        not_for_kafka: Some("its leader sends no appends"),
        exercised_by: ExercisedBy::DeclaredLimits,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::REPLICATES | Interests::DELIVERED | Interests::STARTED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        match seen.observation.what {
            ObservedEvent::SendsAppend { follower, epoch, entries } => {
                let leader = seen.ledger.node(node).filter(|it| it.promises.limits.has_any());
                let found = leader.and_then(|leader| self.on_append(leader, (node, follower), epoch, entries));
                return found.map_or(Ok(()), |kind| self.violated(seen, kind));
            }
            ObservedEvent::SendsSnapshot { follower } => _ = self.in_flight.remove(&(node, follower)),
            ObservedEvent::Delivered(message) if message.content == Content::Nothing => {
                self.in_flight.remove(&(node, message.sender.id.0 as usize));
            }
            ObservedEvent::Started { .. } => self.in_flight.retain(|link, _| link.0 != node),
            _ => {}
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.appends
    }
}

impl LimitsAreKept {
    fn on_append(&mut self, leader: &Mirror, link: (usize, usize), epoch: Epoch, sent: &Entries) -> Option<Kind> {
        self.appends += 1;
        let ((node, follower_node), limits) = (link, leader.promises.limits);
        let entries = sent.end.0.saturating_sub(sent.from.0);
        if let Some(limit) = limits.entries_per_append.filter(|limit| entries > *limit) {
            return Some(Kind::AppendTooLong { follower_node, epoch, entries, limit });
        }
        let limit = limits.appends_in_flight.filter(|_| entries > 0)?;
        let members_since = leader.voters.records().last().map(|record| record.offset);
        if self.members_since.insert(node, members_since) != Some(members_since) {
            self.in_flight.retain(|link, _| link.0 != node);
        }
        let heard = leader.heard_from(ReplicaKey::of(ReplicaId(follower_node as u32)), epoch);
        let matched_offset = heard.map(|heard| heard.matched).max().unwrap_or_default();
        let in_flight = self.in_flight.entry(link).or_default();
        // The ledger forgets the acknowledgements of an epoch that the node has left.
        let continues = in_flight.last() == Some(&(epoch, sent.from)) && leader.state?.epoch == epoch;
        in_flight.retain(|(_, end)| continues && *end > matched_offset);
        in_flight.push((epoch, sent.end));
        let appends = in_flight.len() as u64;
        (appends > limit).then_some(Kind::TooManyInFlight { follower_node, epoch, appends, matched_offset, limit })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::core_step::{Limits, Promises};
    use crate::check::fixture::Stage;

    fn sends(stage: &mut Stage, follower: usize, offsets: std::ops::Range<u64>) -> Result<(), Violation> {
        let entries = &Entries { from: Offset(offsets.start), end: Offset(offsets.end), epoch_before: None };
        stage.see(0, ObservedEvent::SendsAppend { follower, epoch: Epoch(2), entries })
    }

    /// Node 0 has sent node 1 as many appends as it may.
    fn full() -> Stage {
        let mut stage = Stage::led(LimitsAreKept::default());
        let limits = Limits { appends_in_flight: Some(2), entries_per_append: Some(3) };
        stage.has_promised(0, Promises { limits, ..Promises::default() });
        sends(&mut stage, 1, 3..6).and_then(|()| sends(&mut stage, 1, 6..7)).unwrap();
        stage
    }

    #[test]
    fn a_full_window_allows_only_empty_and_repeated_appends() {
        assert!(sends(&mut full(), 1, 7..8).unwrap_err().message.contains("3 appends in flight to node 1"));
        for (follower, offsets) in [(1, 7..7), (1, 3..6), (2, 7..8)] {
            sends(&mut full(), follower, offsets).unwrap();
        }
    }

    #[test]
    fn an_acknowledgement_of_a_whole_append_or_a_refusal_makes_room() {
        for (answer, has_room) in
            [(Content::Match(Offset(5)), false), (Content::Match(Offset(6)), true), (Content::Nothing, true)]
        {
            let mut stage = full();
            stage.deliver(0, 1, 2, answer).unwrap();
            assert_eq!(sends(&mut stage, 1, 7..8).is_ok(), has_room, "{answer:?}");
        }
    }

    #[test]
    fn an_append_has_at_most_the_declared_entries() {
        assert!(sends(&mut full(), 2, 0..4).unwrap_err().message.contains("an append of 4 entries"));
    }
}
