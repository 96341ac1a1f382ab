//! An offset and an epoch identify a batch and everything before it, everywhere and for ever.
//!
//! ∀ batches a, b that ever lay in any node's files: base(a) = base(b) ∧ epoch(a) = epoch(b) ⇒ a = b ∧ before(a) =
//! before(b), where *before* is the batch that ends where this one begins. By induction equal (offset, epoch) means equal
//! prefixes, at the cost of one look-up per new batch.
//!
//! Source: Raft, Log Matching; TLA+ `LogMatching` (which compares only committed prefixes).
//! It catches restarts as leader of the same epoch (KAFKA-10527), fetches answered without looking at the last epoch,
//! and divergence that is off by one.

use litemap::LiteMap;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::facts::Checksum;
use crate::check::kinds::replication::Kind;
use crate::check::{BatchMark, BuiltIn, Description, Evidence, Interests, Ledger, MarkLog, Violation};
use crate::ids::{Epoch, Offset};

#[derive(Debug, Default)]
pub struct OffsetAndEpochIdentifyContent {
    /// Batches that were written and are not, or not yet, committed with this content.
    written: LiteMap<(Offset, Epoch), Written>,
    /// So many batches from the start of what is committed need no entry of their own in `written`.
    settled: usize,
    /// The node that wrote them first: from that index on, up to the next.
    settled_by: Vec<(usize, usize)>,
    compared: u64,
}

#[derive(Clone, Copy, Debug)]
struct Written {
    mark: BatchMark,
    before: Option<(Offset, Epoch)>,
    by: usize,
    /// The incarnation that wrote it, if a later one may write another batch in its place: the node resumes its leadership, and
    /// no other node has had the batch.
    replaceable_after: Option<u32>,
    /// Whether a second node has had it.
    is_copied: bool,
}

impl OffsetAndEpochIdentifyContent {
    fn check(&mut self, seen: &Seen<'_>, mark: BatchMark, before: Option<BatchMark>) -> Result<(), Violation> {
        let by = seen.observation.node;
        let before = before.map(|mark| (mark.base, mark.epoch));
        let key = (mark.base, mark.epoch);
        let incarnation = seen.observation.incarnation;
        let is_lost = |known: &Written| known.by == by && known.replaceable_after.is_some_and(|it| it < incarnation);
        let Some(known) = self.known(seen.ledger, key).filter(|known| !is_lost(known)) else {
            let replaceable_after = seen.allows(Allowance::ResumedLeadership).then_some(incarnation);
            self.written.insert(key, Written { mark, before, by, replaceable_after, is_copied: false });
            return Ok(());
        };
        if known.by != by && !known.is_copied {
            self.written.insert(key, Written { replaceable_after: None, is_copied: true, ..known });
        }
        self.compared += 1;
        let ((offset, epoch), nodes) = (key, [known.by, by]);
        if known.mark != mark {
            let kind = Kind::ContentDiffers {
                offset,
                epoch,
                nodes,
                end_offsets: [known.mark.end, mark.end],
                checksums: [known.mark, mark].map(|mark| Checksum(mark.crc.into())),
            };
            return self.violated(seen, kind);
        }
        if known.before != before {
            let name = |before: Option<(Offset, Epoch)>| match before {
                Some((base, epoch)) => format!("{base}@{epoch}"),
                None => "nothing".into(),
            };
            let batches_before = [known.before, before].map(name);
            return self.violated(seen, Kind::PastDiffers { offset, epoch, nodes, batches_before });
        }
        Ok(())
    }

    fn known(&self, ledger: &Ledger, key: (Offset, Epoch)) -> Option<Written> {
        self.written.get(&key).copied().or_else(|| {
            let (committed, (base, epoch)) = (ledger.committed(), key);
            let index = committed.find(base).filter(|&index| index < self.settled)?;
            let mark = Some(committed[index]).filter(|mark| mark.epoch == epoch)?;
            let above = self.settled_by.partition_point(|&(from, _)| from <= index);
            Some(Written {
                mark,
                before: before(committed, index),
                by: self.settled_by[above - 1].1,
                replaceable_after: None,
                is_copied: true,
            })
        })
    }

    /// Forgets committed batches, because the ledger has them.
    fn settle(&mut self, ledger: &Ledger) {
        let committed = ledger.committed();
        while let Some(mark) = committed.get(self.settled) {
            let key = (mark.base, mark.epoch);
            let same = |known: &&Written| known.mark == *mark && known.before == before(committed, self.settled);
            let Some(&Written { by, .. }) = self.written.get(&key).filter(same) else { return };
            self.written.remove(&key);
            if self.settled_by.last().is_none_or(|&(_, last)| last != by) {
                self.settled_by.push((self.settled, by));
            }
            self.settled += 1;
        }
    }
}

/// The batch before that of the index.
fn before(log: &MarkLog, index: usize) -> Option<(Offset, Epoch)> {
    index.checked_sub(1).map(|before| (log[before].base, log[before].epoch))
}

impl BuiltIn for OffsetAndEpochIdentifyContent {
    const DESCRIPTION: Description = Description {
        name: "offset_and_epoch_identify_content",
        statement: "Batches of equal offset and epoch are equal, and so is all that precedes them (Raft's Log \
                    Matching).",
        needs: &[Evidence::LOG],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::LOG | Interests::STARTED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let Some(mirror) = seen.ledger.node(seen.observation.node) else { return Ok(()) };
        if matches!(seen.observation.what, ObservedEvent::Started { .. }) {
            // A lone voter may write its epoch and its first entries with one sync. If a power loss takes both, it leads that
            // epoch anew. Should the lost entries still reach another node, they are compared with the new ones.
            let (node, epoch) = (seen.observation.node, mirror.election.epoch);
            self.written.retain(|_, known| known.by != node || known.is_copied || known.mark.epoch <= epoch);
        }
        let mut before = mirror.kept.checked_sub(1).map(|index| mirror.log[index]);
        for mark in mirror.added().copied() {
            // The first batch of a log that was trimmed has a predecessor that this node does not know.
            if before.is_some() || mark.base == Offset::ZERO {
                self.check(seen, mark, before)?;
            }
            before = Some(mark);
        }
        self.settle(seen.ledger);
        Ok(())
    }

    fn entries(&self) -> usize {
        self.written.len()
    }

    fn exercised(&self) -> u64 {
        self.compared
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, mark};

    #[test]
    fn equal_logs_and_honest_divergence_are_fine() {
        let mut stage = Stage::of(OffsetAndEpochIdentifyContent::default(), 3);
        stage.node(0).write(&[mark(0, 1, 1), mark(1, 2, 1), mark(2, 3, 1)]);
        stage.step(0).unwrap();
        stage.node(1).write(&[mark(0, 1, 1), mark(1, 2, 1), mark(2, 3, 2)]);
        stage.step(1).unwrap();
        stage.node(0).truncate(2).write(&[mark(2, 3, 2)]);
        stage.step(0).unwrap();
        assert_eq!(stage.exercised(), 3);
    }

    #[test]
    fn same_place_and_epoch_but_other_bytes() {
        let mut stage = Stage::of(OffsetAndEpochIdentifyContent::default(), 3);
        stage.node(0).write(&[mark(0, 1, 1)]);
        stage.step(0).unwrap();
        stage.node(1).write(&[BatchMark { crc: 7, ..mark(0, 1, 1) }]);
        let violation = stage.step(1).unwrap_err();
        assert!(violation.message.starts_with("offset 0 of epoch 1: node 0 has"), "{violation}");
    }

    #[test]
    fn equal_batches_have_equal_predecessors() {
        let mut stage = Stage::of(OffsetAndEpochIdentifyContent::default(), 3);
        stage.node(0).write(&[mark(0, 1, 1), mark(1, 2, 3)]);
        stage.step(0).unwrap();
        stage.node(1).write(&[mark(0, 1, 2), mark(1, 2, 3)]);
        assert_eq!(stage.step(1).unwrap_err().message, "offset 1 of epoch 3 follows 0@1 on node 0 and 0@2 on node 1");
    }

    #[test]
    fn what_was_truncated_is_not_forgotten() {
        let mut stage = Stage::of(OffsetAndEpochIdentifyContent::default(), 3);
        stage.node(0).write(&[mark(0, 1, 4)]);
        stage.step(0).unwrap();
        stage.node(0).truncate(0);
        stage.step(0).unwrap();
        stage.node(0).write(&[BatchMark { crc: 9, ..mark(0, 1, 4) }]);
        assert!(stage.step(0).is_err());
    }

    #[test]
    fn a_batch_is_forgotten_only_if_its_epoch_is_lost_with_it_and_no_other_node_had_it() {
        let writes_anew = |durable_epoch: u32, nodes: usize| {
            let mut stage = Stage::of(OffsetAndEpochIdentifyContent::default(), 3);
            stage.node(0).persist(durable_epoch, None, Some(0));
            for node in 0..nodes {
                stage.node(node).write(&[mark(0, 1, 2)]);
                stage.step(node)?;
            }
            stage.node(0).truncate(0);
            stage.down(0)?;
            stage.start(0)?;
            stage.node(0).write(&[mark(0, 2, 2)]);
            stage.step(0)
        };
        writes_anew(1, 1).unwrap();
        assert!(writes_anew(2, 1).is_err());
        assert!(writes_anew(1, 2).is_err());
    }

    #[test]
    fn a_resumed_leader_replaces_only_a_batch_that_no_other_node_had() {
        let stage = || Stage::of(OffsetAndEpochIdentifyContent::default(), 3);
        Allowance::ResumedLeadership.still_reports("content_differs", stage, |stage, variant| {
            for node in 0..variant.pick(1, 2) {
                stage.node(node).write(&[mark(0, 1, 1)]);
                stage.step(node)?;
            }
            stage.node(0).truncate(0);
            stage.down(0)?;
            stage.node(0).write(&[mark(0, 2, 1)]);
            stage.step(0)
        });
    }
}
