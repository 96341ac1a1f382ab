//! A follower takes its log for the leader's only as far as that leader has shown it.
//!
//! - A follower that is sent entries acknowledges an offset only if it has committed it, if its entry there is of the leader's epoch, or
//!   if a message of that leader reaches so far and continues the follower's log. Otherwise the entries may be those of an earlier
//!   leader, although they are often right by chance. A core that promises `proved_commits` commits no further either.
//! - A follower that fetches raises its high watermark only to one that came with a confirmation of its log, or to the end of a snapshot.
//!   See also [`Allowance::DamagedFetchResponse`].
//!
//! Source: Raft figure 2 (AppendEntries) and 5.3 (Log Matching); rule R3 of [`crate::raft`].

use crate::check::allowances::Allowance;
use crate::check::deliveries::{Content, Delivery, Entries};
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::replication::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, MarkLog, Subject, Violation, of_node};
use crate::ids::{Epoch, Offset};
use crate::raft::note::SnapshotNote;
use crate::raft::view::RoleKind;

#[derive(Debug, Default)]
pub(crate) struct FollowersRelyOnLeader {
    /// By node.
    proofs: Vec<Proofs>,
    /// By node: the end of the records that a leader, a snapshot or its own leadership has shown it to be committed.
    commits: Vec<Offset>,
    judged: u64,
}

/// The entries that the leader of the latest epoch has sent to a node.
#[derive(Debug, Default)]
struct Proofs {
    epoch: Epoch,
    /// The logs are proved to match below this offset.
    end: Offset,
    /// The messages that reach further, and did not continue the follower's log so far.
    open: Vec<Entries>,
}

/// A record of an earlier epoch, behind the end of the leader's proofs.
struct Unproved {
    offset: Offset,
    record_epoch: Epoch,
    proved_offset: Offset,
}

impl BuiltIn for FollowersRelyOnLeader {
    const DESCRIPTION: Description = Description {
        name: "followers_rely_on_leader",
        statement: "A follower acknowledges and commits records only as far as its leader has shown that their logs match \
                    (Raft figure 2).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::HIGH_WATERMARK, Evidence::MESSAGES, Evidence::LOG],
        judges: Subject::Steps,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::DELIVERED
            | Interests::ANSWERED_UNREADABLY
            | Interests::LABELLED
            | Interests::HIGH_WATERMARK
            | Interests::SNAPSHOT_NOTED
            | Interests::SNAPSHOT_STORED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let committed = of_node(&mut self.commits, node);
        let found = match seen.observation.what {
            ObservedEvent::Delivered(&Delivery { content: Content::Commit(end), .. }) => {
                *committed = end.max(*committed);
                None
            }
            ObservedEvent::AnsweredUnreadably { follower } if seen.allows(Allowance::DamagedFetchResponse) => {
                let committed = of_node(&mut self.commits, follower);
                *committed = seen.ledger.committed_end().max(*committed);
                None
            }
            ObservedEvent::SnapshotNoted(&SnapshotNote::Restored { id, .. })
            | ObservedEvent::SnapshotStored { id, .. } => {
                *committed = id.end.max(*committed);
                None
            }
            ObservedEvent::Delivered(&Delivery { epoch, content, .. }) => {
                let epoch = epoch.or(seen.state().map(|state| state.epoch)).unwrap_or_default();
                of_node(&mut self.proofs, node).add(epoch, content);
                None
            }
            ObservedEvent::Labelled { epoch, acknowledged: Some(acknowledged) } => {
                self.on_acknowledgement(seen, epoch, acknowledged)
            }
            ObservedEvent::Stepped { .. } | ObservedEvent::Started { .. } => self.on_high_watermark(seen),
            _ => None,
        };
        found.map_or(Ok(()), |kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

impl FollowersRelyOnLeader {
    fn on_acknowledgement(
        &mut self,
        seen: &Seen<'_>,
        epoch: Epoch,
        (leader_node, end): (usize, Offset),
    ) -> Option<Kind> {
        let Unproved { offset, record_epoch, proved_offset } = self.unproved(seen, epoch, end)?;
        Some(Kind::AcknowledgedUnproved { offset, record_epoch, leader_node, epoch, proved_offset })
    }

    fn on_high_watermark(&mut self, seen: &Seen<'_>) -> Option<Kind> {
        let (mirror, state) = (seen.ledger.node(seen.observation.node)?, seen.state()?);
        let (to, told_offset, epoch) = (state.high_watermark?, self.commits[seen.observation.node], state.epoch);
        let follows = state.role == RoleKind::Follower && mirror.before.is_some_and(|it| it.role != RoleKind::Leader);
        let found = if !follows {
            None
        } else if !seen.allows(Allowance::UntoldHighWatermark) {
            self.judged += 1;
            (to > told_offset).then_some(Kind::HighWatermarkUntold { high_watermark_offset: to, told_offset })
        } else if mirror.promises.proved_commits {
            self.unproved(seen, epoch, to).map(|Unproved { offset, record_epoch, proved_offset }| {
                Kind::CommittedUnproved { offset, record_epoch, epoch, proved_offset }
            })
        } else {
            None
        };
        self.commits[seen.observation.node] = to.max(told_offset);
        found
    }

    /// The node's record before `end`, unless the node knows that the leader of this epoch has it, too.
    fn unproved(&mut self, seen: &Seen<'_>, epoch: Epoch, end: Offset) -> Option<Unproved> {
        let node = seen.observation.node;
        let (proofs, disk) = (of_node(&mut self.proofs, node), seen.observation.disks.of(node)?);
        // A later leader may have changed the log since the core made its decision.
        if proofs.epoch > epoch || disk.quorum.is_some_and(|quorum| quorum.epoch > epoch) {
            return None;
        }
        self.judged += 1;
        proofs.apply_to(disk.log);
        let proved_offset = if proofs.epoch == epoch { proofs.end } else { Offset::ZERO };
        let record_epoch = epoch_before(disk.log, end)?;
        let is_proved = end <= proved_offset.max(self.commits[node]) || record_epoch == epoch;
        (!is_proved).then(|| Unproved { offset: Offset(end.0 - 1), record_epoch, proved_offset })
    }
}

impl Proofs {
    fn add(&mut self, epoch: Epoch, content: Content) {
        if epoch > self.epoch && matches!(content, Content::Entries(_) | Content::Undescribed) {
            *self = Proofs { epoch, ..Proofs::default() };
        }
        match content {
            _ if epoch != self.epoch => {}
            Content::Entries(entries) if entries.end > self.end && !self.open.contains(&entries) => {
                self.open.push(entries)
            }
            Content::Undescribed => self.end = Offset(u64::MAX),
            _ => {}
        }
    }

    /// Counts the messages that continue this log.
    fn apply_to(&mut self, log: &MarkLog) {
        let continues = |entries: &&Entries| {
            let own = epoch_before(log, entries.from);
            entries.from == Offset::ZERO || own.is_some_and(|own| entries.epoch_before.is_none_or(|it| it == own))
        };
        let end = self.open.iter().filter(continues).map(|entries| entries.end).fold(self.end, Offset::max);
        self.open.retain(|entries| entries.end > end);
        self.end = end;
    }
}

fn epoch_before(log: &MarkLog, end: Offset) -> Option<Epoch> {
    log.find_end(end).map(|index| log[index].epoch)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::core_step::Promises;
    use crate::check::fixture::{Stage, mark};

    /// Node 1 has three entries of epoch 1, gets a message of the leader of epoch 2, and acknowledges them all.
    fn acknowledges_after(content: Content) -> Result<(), Violation> {
        let mut stage = Stage::of(FollowersRelyOnLeader::default(), 3);
        stage.node(1).write(&[mark(0, 1, 1), mark(1, 2, 1), mark(2, 3, 1)]).sync();
        stage.follows(1, 0, 2)?;
        stage.deliver(1, 0, 2, content)?;
        stage.see(1, ObservedEvent::Labelled { epoch: Epoch(2), acknowledged: Some((0, Offset(3))) })
    }

    fn entries(from: u64, end: u64, epoch_before: u32) -> Content {
        Content::Entries(Entries { from: Offset(from), end: Offset(end), epoch_before: Some(Epoch(epoch_before)) })
    }

    #[test]
    fn a_message_proves_the_log_up_to_its_end_if_it_continues_it() {
        acknowledges_after(entries(1, 3, 1)).unwrap();
        acknowledges_after(Content::Undescribed).unwrap();
        assert!(acknowledges_after(entries(1, 2, 1)).unwrap_err().message.ends_with("match only below 2"));
        assert!(acknowledges_after(entries(3, 3, 2)).is_err(), "the leader has another entry before offset 3");
        assert!(acknowledges_after(entries(9, 9, 1)).is_err(), "the follower has no entry before offset 9");
    }

    #[test]
    fn a_follower_that_is_sent_entries_commits_only_those_that_are_proved() {
        let stage = || Stage::of(FollowersRelyOnLeader::default(), 3);
        Allowance::UntoldHighWatermark.still_reports("committed_without_proof", stage, |stage, variant| {
            stage.has_promised(1, Promises { proved_commits: true, ..Promises::default() });
            stage.node(1).write(&[mark(0, 1, 1), mark(1, 2, 1), mark(2, 3, 1)]).sync();
            stage.follows(1, 0, 2)?;
            stage.deliver(1, 0, 2, entries(1, variant.pick(3, 2), 1))?;
            stage.node(1).high_watermark(3);
            stage.step(1)
        });
    }

    #[test]
    fn a_follower_that_fetches_takes_the_high_watermark_of_a_confirmation() {
        let commits_after = |content| {
            let mut stage = Stage::of(FollowersRelyOnLeader::default(), 3);
            stage.follows(1, 0, 2)?;
            stage.deliver(1, 0, 2, content)?;
            stage.node(1).write(&[mark(0, 3, 2)]).sync().high_watermark(3);
            stage.step(1)
        };
        commits_after(Content::Commit(Offset(5))).unwrap();
        assert!(commits_after(Content::Commit(Offset(2))).is_err());
    }

    #[test]
    fn a_damaged_response_may_tell_only_what_is_committed() {
        let stage = || Stage::led(FollowersRelyOnLeader::default());
        Allowance::DamagedFetchResponse.still_reports(
            "high_watermark_without_confirmation",
            stage,
            |stage, variant| {
                let records = [mark(3, 4, 2), mark(4, 5, 2)];
                stage.node(0).write(&records).sync().high_watermark(4);
                stage.step(0)?;
                stage.see(0, ObservedEvent::AnsweredUnreadably { follower: 1 })?;
                stage.node(1).write(&records).sync().high_watermark(variant.pick(4, 5));
                stage.step(1)
            },
        );
    }
}
