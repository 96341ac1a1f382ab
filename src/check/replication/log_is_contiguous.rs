//! A log has no gaps, and epochs never fall along it.
//!
//! State check of every node's files, over neighbouring batches a, b: end(a) = base(b), base(b) < end(b), epoch(a) ≤
//! epoch(b). A snapshot stands for the batches that were cleaned, but does not excuse a hole between the segments that another core's
//! recovery keeps. Each node's cursors: start ≤ flushed ≤ end.
//!
//! Source: Kafka's `MockLog` refuses gaps.

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::replication::Kind;
use crate::check::{BatchMark, BuiltIn, Description, Evidence, Interests, Mirror, Violation};

#[derive(Debug, Default)]
pub struct LogIsContiguous {
    looked: u64,
}

fn neighbours_fit(a: &BatchMark, b: &BatchMark) -> Result<(), Kind> {
    if a.end != b.base {
        return Err(Kind::OffsetGap { end_offset: a.end, next_offset: b.base });
    }
    if a.epoch > b.epoch {
        return Err(Kind::EpochsFallInLog { epochs: [a.epoch, b.epoch], offsets: [a.base, b.base] });
    }
    Ok(())
}

fn batches_are_contiguous(mirror: &Mirror) -> Result<(), Kind> {
    let start = mirror.state.map(|state| state.log_start);
    if let (0, Some(first), Some(start)) = (mirror.kept, mirror.log.first(), start)
        && first.base > start
    {
        return Err(Kind::LogBeginsLate { start_offset: start, first_offset: first.base });
    }
    let from = mirror.kept.saturating_sub(1);
    if let Some(empty) = mirror.added().find(|mark| mark.base >= mark.end) {
        return Err(Kind::EmptyBatch { offset: empty.base, end_offset: empty.end });
    }
    let mut pairs = mirror.log.iter_from(from).zip(mirror.log.iter_from(from + 1));
    pairs.try_for_each(|(a, b)| neighbours_fit(a, b))
}

fn cursors_are_ordered(mirror: &Mirror) -> Result<(), Kind> {
    let Some(state) = mirror.state else { return Ok(()) };
    if state.log_start <= state.flushed && state.flushed <= state.log_end {
        return Ok(());
    }
    let (start_offset, flushed_offset, end_offset) = (state.log_start, state.flushed, state.log_end);
    Err(Kind::CursorsDisagree { start_offset, end_offset, flushed_offset })
}

impl BuiltIn for LogIsContiguous {
    const DESCRIPTION: Description = Description {
        name: "log_is_contiguous",
        statement: "In every node's files offsets have no gaps and epochs never fall (Kafka's MockLog).",
        needs: &[Evidence::LOG],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::LOG | Interests::CURSORS | Interests::HOLE
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        if let ObservedEvent::Hole { end, next } = seen.observation.what {
            return self.violated(seen, Kind::SegmentsWithHole { end_offset: end, next_offset: next });
        }
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        self.looked += 1;
        let is_covered = || mirror.state.is_some_and(|it| it.log_start <= seen.ledger.committed_end());
        let warn = |kind| Self::warn(seen, is_covered().then_some(Allowance::RestoreBeforeCut), kind);
        let mut judged = cursors_are_ordered(mirror).or_else(warn);
        if seen.kinds.overlap(Interests::LOG) {
            judged = judged.and_then(|()| batches_are_contiguous(mirror));
        }
        judged.or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.looked
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, mark};

    fn look(marks: &[BatchMark]) -> Result<(), Violation> {
        let mut stage = Stage::of(LogIsContiguous::default(), 1);
        stage.node(0).write(marks);
        stage.step(0)
    }

    #[test]
    fn a_log_without_gaps_is_fine() {
        look(&[mark(0, 1, 1), mark(1, 4, 1), mark(4, 5, 3)]).unwrap();
    }

    #[test]
    fn gaps_overlaps_and_falling_epochs_are_violations() {
        assert!(look(&[mark(0, 1, 1), mark(2, 3, 1)]).is_err());
        assert!(look(&[mark(0, 2, 1), mark(1, 3, 1)]).is_err());
        assert!(look(&[mark(0, 1, 2), mark(1, 2, 1)]).is_err());
        assert!(look(&[mark(1, 2, 1)]).is_err());
    }

    #[test]
    fn a_batch_added_later_fits_what_was_there() {
        let mut stage = Stage::of(LogIsContiguous::default(), 1);
        stage.node(0).write(&[mark(0, 1, 2)]);
        stage.step(0).unwrap();
        stage.node(0).write(&[mark(1, 2, 1)]);
        assert!(stage.step(0).unwrap_err().message.contains("epoch 2 at offset 0 is followed by epoch 1"));
    }

    #[test]
    fn only_a_snapshot_of_committed_entries_may_end_behind_the_log() {
        let stage = || Stage::led(LogIsContiguous::default());
        Allowance::RestoreBeforeCut.still_reports("cursors_disagree", stage, |stage, variant| {
            stage.node(1).truncate(0).log_start = crate::ids::Offset(variant.pick(3, 4));
            stage.step(1)
        });
    }
}
