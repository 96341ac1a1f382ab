//! Machines are fed exactly what is committed, in order, once, and agree wherever they stand.
//!
//! Delta check, per incarnation: the first batch a machine is given is the first of the log or follows its restored snapshot, every further one begins
//! where the one before ended, and each is the committed batch at its place. State check, over all nodes and
//! incarnations: equal offset ⇒ equal digest.
//!
//! Source: Raft, State Machine Safety; KAFKA-10632 (a committed range skipped or given twice at a change of role).

use std::time::Duration;

use litemap::LiteMap;

use crate::check::event::{ObservedEvent, Seen};
use crate::check::facts::Checksum;
use crate::check::kinds::replication::Kind;
use crate::check::{BatchMark, BuiltIn, Description, End, Evidence, Interests, Ledger, Violation};
use crate::ids::{Epoch, Offset};
use crate::raft::view::View;
use crate::record::RecordBatch;
use crate::time::Instant;

#[derive(Debug, Default)]
pub struct MachinesAgree {
    next: Vec<Offset>,
    /// By node: the last offset at which its machine was found right, or at which it began.
    agreed: Vec<Offset>,
    /// When each machine was last given batches.
    given_at: Vec<Instant>,
    /// By node, if it has another core: the incarnation to which its offset in `next` belongs.
    incarnations: Vec<u32>,
    digests: Digests,
    /// Those that came without batches. Such machines count a digest of their own.
    end_digests: Digests,
    compared: u64,
}

/// What a machine reports with its digest.
#[derive(Clone, Copy, Debug)]
enum Reported {
    Batches,
    End,
}

/// The first node that reached each offset, and its digest there: by the upper part of the offset, then by the lower.
#[derive(Debug, Default)]
struct Digests(LiteMap<u64, Vec<MachineState>>);

#[derive(Clone, Copy, Debug)]
struct MachineState {
    digest: u64,
    offset_below: u16,
    by: u16,
}

impl Digests {
    /// The first digest known for that offset, which is `digest` if there was none.
    fn first(&mut self, at: Offset, digest: u64, by: usize) -> (u64, usize) {
        let states = self.0.entry(at.0 >> BELOW_BITS).or_default();
        let offset_below = (at.0 & ((1 << BELOW_BITS) - 1)) as u16;
        match states.binary_search_by_key(&offset_below, |state| state.offset_below) {
            Ok(found) => (states[found].digest, usize::from(states[found].by)),
            Err(place) => {
                states.insert(place, MachineState { digest, offset_below, by: by as u16 });
                (digest, by)
            }
        }
    }
}

impl MachinesAgree {
    fn feed(&mut self, seen: &Seen<'_>, batches: &[RecordBatch]) -> Result<(), Kind> {
        let next = &mut self.next[seen.observation.node];
        for mark in batches.iter().map(BatchMark::of) {
            if mark.base != *next {
                return Err(Kind::MachineSkips { offset: mark.base, next_offset: *next });
            }
            *next = mark.end;
            let Some(committed) = seen.ledger.committed().at(mark.base) else {
                let committed_offset = seen.ledger.committed_end();
                return Err(Kind::MachineAheadOfCommit { offset: mark.base, committed_offset });
            };
            if committed != mark {
                return Err(Kind::MachineGivenOther {
                    offset: mark.base,
                    epochs: [mark.epoch, committed.epoch],
                    checksums: [mark, committed].map(|mark| Checksum(mark.crc.into())),
                });
            }
        }
        Ok(())
    }

    /// A machine that shows no batches may jump ahead. It goes back only after a restart.
    fn move_to(&mut self, seen: &Seen<'_>, end: Offset) -> Result<(), Kind> {
        let (node, incarnation) = (seen.observation.node, seen.observation.incarnation);
        let given_offset = std::mem::replace(&mut self.next[node], end);
        let is_restarted = std::mem::replace(&mut self.incarnations[node], incarnation) != incarnation;
        if end < given_offset && !is_restarted {
            return Err(Kind::MachineMisplaced { offset: end, given_offset });
        }
        Ok(())
    }

    fn agree(&mut self, node: usize, end: Offset, machine: u64, reported: Reported) -> Result<(), Kind> {
        if self.next[node] != end {
            return Err(Kind::MachineMisplaced { offset: end, given_offset: self.next[node] });
        }
        let digests = match reported {
            Reported::Batches => &mut self.digests,
            Reported::End => &mut self.end_digests,
        };
        let (digest, by) = digests.first(end, machine, node);
        self.compared += u64::from(by != node);
        let agreed_offset = std::mem::replace(&mut self.agreed[node], end);
        match digest == machine {
            true => Ok(()),
            false => {
                let digests = [machine, digest].map(Checksum);
                Err(Kind::MachinesDiffer { offset: end, digests, other_node: by, agreed_offset })
            }
        }
    }
}

impl BuiltIn for MachinesAgree {
    const DESCRIPTION: Description = Description {
        name: "machines_agree",
        statement: "Every state machine applies the committed log once, in order, and machines at equal offsets have \
                    equal states (Raft's State Machine Safety).",
        needs: &[Evidence::CLIENTS],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::APPLIED | Interests::STARTED | Interests::RESTORED | Interests::DIGEST
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        if self.next.len() <= node {
            self.next.resize(node + 1, Offset::ZERO);
            self.agreed.resize(node + 1, Offset::ZERO);
            self.given_at.resize(node + 1, Instant::ZERO);
            self.incarnations.resize(node + 1, 0);
        }
        if let ObservedEvent::Restored { id, .. } = seen.observation.what {
            self.agreed[node] = id.end;
            let given_offset = std::mem::replace(&mut self.next[node], id.end);
            let kind = Kind::MachineMisplaced { offset: id.end, given_offset };
            return if id.end < given_offset { self.violated(seen, kind) } else { Ok(()) };
        }
        if let ObservedEvent::Jumped { from, to } = seen.observation.what {
            let kind = match from < to {
                true => Kind::EntriesSkipped { offset: from, end_offset: to },
                false => Kind::EntriesRepeated { offset: to, end_offset: from },
            };
            return self.violated(seen, kind);
        }
        if let ObservedEvent::Digest { from: agreed_offset, end, machine, replayed } = seen.observation.what {
            let digests = [machine, replayed].map(Checksum);
            let kind = Kind::MachineDiffersFromLog { offset: end, digests, agreed_offset };
            return if machine == replayed { Ok(()) } else { self.violated(seen, kind) };
        }
        let judged = match seen.observation.what {
            ObservedEvent::Started { view, .. } => {
                (self.next[node], self.agreed[node]) = (view.log_start, view.log_start);
                return Ok(());
            }
            ObservedEvent::Applied { batches, end, machine } => {
                self.feed(seen, batches).and_then(|()| self.agree(node, end, machine, Reported::Batches))
            }
            ObservedEvent::AppliedUpTo { end, machine } => {
                self.move_to(seen, end).and_then(|()| self.agree(node, end, machine, Reported::End))
            }
            _ => return Ok(()),
        };
        self.given_at[node] = seen.observation.at;
        judged.or_else(|kind| self.violated(seen, kind))
    }

    /// When the faults are over, every machine has been given what its node knows to be committed, unless the node still
    /// reads a long log from its disk. Another core's machine may lag, and the core need not report it. Such nodes do not
    /// show the epoch of their last record.
    fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
        if end.settle.is_none() {
            return Ok(());
        }
        let is_reading = |node: usize| self.given_at.get(node).is_some_and(|&at| end.at.since(at) < READ_WITHIN);
        let is_judged = |(node, view): &(usize, View<'_>)| view.last_epoch > Epoch::ZERO && !is_reading(*node);
        for (node, view) in end.up().filter(is_judged) {
            let given_offset = self.next.get(node).copied().unwrap_or_default();
            let high_watermark_offset = view.high_watermark.unwrap_or_default();
            if given_offset < high_watermark_offset {
                let kind = Kind::MachineBehind { given_offset, high_watermark_offset };
                return self.violated_in_the_end(end, Some(node), kind);
            }
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.compared
    }
}

/// A node that reads its log from the disk gives its machine the next batches within this time.
const READ_WITHIN: Duration = Duration::from_millis(10);

/// The number of bits in the lower part of an offset. With few bits, a late entry moves few others. With many, there are few
/// lists.
const BELOW_BITS: u32 = 9;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, batch, settled};

    fn committed() -> (Stage, Vec<RecordBatch>) {
        let mut stage = Stage::of(MachinesAgree::default(), 3);
        let batches = vec![batch(0, 1, &[10]), batch(1, 1, &[11, 12])];
        let marks: Vec<BatchMark> = batches.iter().map(BatchMark::of).collect();
        stage.node(0).write(&marks).sync().high_watermark(3);
        stage.step(0).unwrap();
        (stage, batches)
    }

    fn apply(stage: &mut Stage, node: usize, batches: &[RecordBatch], machine: u64) -> Result<(), Violation> {
        let end = batches.last().map_or(Offset::ZERO, RecordBatch::end);
        stage.see(node, ObservedEvent::Applied { batches, end, machine })
    }

    #[test]
    fn machines_that_only_tell_how_far_they_are() {
        let mut stage = Stage::of(MachinesAgree::default(), 3);
        let mut tell = |node: usize, end: u64, machine: u64| {
            stage.see(node, ObservedEvent::AppliedUpTo { end: Offset(end), machine })
        };
        tell(0, 3, 7).unwrap();
        tell(1, 3, 7).unwrap();
        assert!(tell(1, 2, 7).is_err(), "a machine does not go back");
        assert!(tell(2, 3, 8).is_err(), "two machines differ at one offset");
    }

    #[test]
    fn a_machine_that_shows_its_batches_does_not_move_without_them() {
        let (mut stage, _) = committed();
        let jump = ObservedEvent::Applied { batches: &[], end: Offset(3), machine: 7 };
        assert_eq!(stage.see(0, jump).unwrap_err().property, "machines_agree");
    }

    #[test]
    fn machines_apply_the_log_in_order_and_agree() {
        let (mut stage, batches) = committed();
        apply(&mut stage, 0, &batches[..1], 7).unwrap();
        apply(&mut stage, 0, &batches[1..], 8).unwrap();
        apply(&mut stage, 1, &batches, 8).unwrap();
        stage.down(0).unwrap();
        stage.start(0).unwrap();
        apply(&mut stage, 0, &batches, 8).unwrap();
        assert_eq!(stage.exercised(), 1);
    }

    #[test]
    fn skipped_and_repeated_batches() {
        let (mut stage, batches) = committed();
        assert!(apply(&mut stage, 0, &batches[1..], 8).unwrap_err().message.contains("is given offset 1 after"));
        let (mut stage, batches) = committed();
        apply(&mut stage, 0, &batches[..1], 7).unwrap();
        assert!(apply(&mut stage, 0, &batches, 8).is_err());
    }

    #[test]
    fn a_machine_that_stops_is_found_in_the_end() {
        let (mut stage, batches) = committed();
        apply(&mut stage, 0, &batches[..1], 7).unwrap();
        stage.finish(settled()).expect("the node may still read its log");
        (0..10).for_each(|_| stage.step(0).unwrap());
        assert!(stage.finish(settled()).unwrap_err().message.contains("given everything up to 1"));
        apply(&mut stage, 0, &batches[1..], 8).unwrap();
        (0..10).for_each(|_| stage.step(0).unwrap());
        stage.finish(settled()).unwrap();
    }

    /// The output `applied` is optional in the protocol of foreign cores.
    #[test]
    fn a_core_need_not_report_what_it_applies() {
        let mut stage = Stage::of(MachinesAgree::default(), 3);
        stage.node(0).high_watermark(3);
        stage.finish(settled()).unwrap();
    }

    #[test]
    fn a_machine_gets_no_uncommitted_records() {
        let (mut stage, mut batches) = committed();
        batches.push(batch(3, 1, &[13]));
        assert!(
            apply(&mut stage, 0, &batches, 8)
                .unwrap_err()
                .message
                .ends_with("is given offset 3, but the committed log ends at 3")
        );
    }

    #[test]
    fn a_jump_names_its_entries() {
        let said = |from, to| {
            let jump = ObservedEvent::Jumped { from: Offset(from), to: Offset(to) };
            committed().0.see(0, jump).unwrap_err().message
        };
        assert_eq!(
            said(22, 30),
            "the machine of node 0 skips offsets 22 to 29; counted from 1, it goes on with index 31 after 22"
        );
        assert_eq!(
            said(6, 5),
            "the machine of node 0 applies offset 5 again; counted from 1, it goes on with index 6 after 6"
        );
    }

    #[test]
    fn digests_that_differ() {
        let (mut stage, batches) = committed();
        apply(&mut stage, 0, &batches, 8).unwrap();
        let message = apply(&mut stage, 1, &batches, 9).unwrap_err().message;
        assert!(message.starts_with("the machine of node 1 at offset 3 has digest"), "{message}");
    }
}
