//! Consumers are given committed records only, all of them, in order, and never other ones at the same place.
//!
//! For every batch that a consumer is given: it is the committed batch at its place (so it never changes); it begins where
//! the one before ended; the first contains the offset that was asked for. No high watermark that a consumer is told is
//! above what is committed.
//!
//! The application above another core is a consumer too: it is given nothing above what is committed. The clients of such a core get
//! batches that the simulator has made, so the records that the core tells are compared with the committed batches in its files.
//!
//! Source: KIP-392 and Kafka's consumer contract (read up to the high watermark); a bug of other logs (records served
//! before they are durable).

use std::ops::Range;

use bytes::Bytes;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::clients::Kind;
use crate::check::{BatchMark, BuiltIn, Description, Evidence, ExercisedBy, Interests, Violation};
use crate::history::value;
use crate::ids::Offset;
use crate::record::RecordBatch;

#[derive(Debug, Default)]
pub struct ConsumersSeeCommitted {
    batches: u64,
}

impl ConsumersSeeCommitted {
    fn judge(
        &mut self,
        seen: &Seen<'_>,
        from: Offset,
        batches: &[RecordBatch],
        high_watermark: Offset,
    ) -> Result<(), Kind> {
        let committed_end = seen.ledger.committed_end();
        if high_watermark > committed_end {
            return Err(Kind::ConsumerToldTooMuch {
                from_offset: from,
                high_watermark_offset: high_watermark,
                committed_offset: committed_end,
            });
        }
        let mut next = from;
        let first = batches.first().map_or(from, RecordBatch::base_offset);
        let mut committed = seen.ledger.committed_from(first);
        for mark in batches.iter().map(BatchMark::of) {
            self.batches += 1;
            let is_first = next == from;
            let fits = if is_first { mark.base <= next && next < mark.end } else { mark.base == next };
            if !fits {
                let (offset, end_offset) = (mark.base, mark.end);
                return Err(Kind::ConsumerSkips { from_offset: from, offset, end_offset, next_offset: next });
            }
            next = mark.end;
            match committed.next() {
                None => {
                    let (offset, committed_offset) = (mark.base, committed_end);
                    return Err(Kind::ConsumerGivenUncommitted { from_offset: from, offset, committed_offset });
                }
                Some(committed) if *committed != mark => {
                    let (offset, epoch, committed_epoch) = (mark.base, mark.epoch, committed.epoch);
                    return Err(Kind::ConsumerGivenOther { from_offset: from, offset, epoch, committed_epoch });
                }
                Some(_) => {}
            }
        }
        Ok(())
    }
}

/// The records that a core tells for a range of offsets are those of the batches, except for those with the hidden value.
fn records_are_stored(
    range: Range<Offset>,
    told: &[(Offset, Bytes)],
    stored: &[RecordBatch],
    hidden: Option<&[u8]>,
) -> Result<(), Kind> {
    let mut records = Vec::new();
    for batch in stored.iter().filter(|batch| !batch.is_control()) {
        let read =
            batch.each_value(|offset, value| records.push((offset, Bytes::copy_from_slice(value.unwrap_or_default()))));
        if read.is_err() {
            return Ok(());
        }
    }
    records.retain(|(offset, value)| range.contains(offset) && hidden != Some(&value[..]));
    let Some(index) = (0..told.len().max(records.len())).find(|&index| told.get(index) != records.get(index)) else {
        return Ok(());
    };
    let (given, owed) = (told.get(index).map(|(offset, _)| *offset), records.get(index).map(|(offset, _)| *offset));
    let from_offset = range.start;
    match given.filter(|&given| owed.is_none_or(|owed| given <= owed)) {
        Some(offset) => {
            let at_offset = |record: &&(Offset, Bytes)| record.0 == offset;
            let [found, expected] = [told.get(index), records.get(index).filter(at_offset)].map(value_in_words);
            Err(Kind::ConsumerGivenOtherValue { from_offset, offset, found, expected })
        }
        None => Err(Kind::ConsumerMissesRecord { from_offset, offset: owed.unwrap_or(range.end) }),
    }
}

impl BuiltIn for ConsumersSeeCommitted {
    const DESCRIPTION: Description = Description {
        name: "consumers_see_committed",
        statement: "Consumers see committed records only, without gaps, and never see one change (Kafka's consumer \
                    contract, KIP-392).",
        needs: &[Evidence::LISTENER, Evidence::LOG, Evidence::HIGH_WATERMARK, Evidence::CLIENTS],
        exercised_by: ExercisedBy::LogReads,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::CONSUMED | Interests::TOLD_LISTENER
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let judged = match seen.observation.what {
            ObservedEvent::Consumed { .. } if seen.allows(Allowance::RebuiltBatches) => Ok(()),
            ObservedEvent::Consumed { from, batches, high_watermark } => {
                self.judge(seen, from, batches, high_watermark)
            }
            ObservedEvent::ToldApplied { end, .. } if end > seen.ledger.committed_end() => {
                Err(Kind::ApplicationGivenUncommitted {
                    end_offset: end,
                    committed_offset: seen.ledger.committed_end(),
                })
            }
            ObservedEvent::ToldRead { from, end, records, stored } => {
                let hidden = seen.allows(Allowance::HiddenNoOps).then_some(NO_OP);
                self.judge(seen, from, stored, end)
                    .and_then(|()| records_are_stored(from..end, records, stored, hidden))
            }
            _ => Ok(()),
        };
        judged.or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.batches
    }
}

/// The name of a client's value.
fn value_in_words(record: Option<&(Offset, Bytes)>) -> String {
    let Some((_, bytes)) = record else { return "no value".to_owned() };
    let name = bytes.first_chunk().map(|number| format!(" {}", value::name(u64::from_be_bytes(*number))));
    format!("the value{} of {} bytes", name.unwrap_or_default(), bytes.len())
}

/// The value of a record that a core with the feature `no_ops` appends on its own. No client writes it.
const NO_OP: &[u8] = &[0];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::event::Observation;
    use crate::check::fixture::{Stage, batch};

    fn consume(from: u64, batches: &[RecordBatch], high_watermark: u64) -> Result<(), Violation> {
        let mut stage = Stage::of(ConsumersSeeCommitted::default(), 3);
        let marks = [batch(0, 1, &[10]), batch(1, 1, &[11, 12])].map(|batch| BatchMark::of(&batch));
        stage.node(0).write(&marks).sync().high_watermark(3);
        stage.step(0).unwrap();
        let (from, high_watermark) = (Offset(from), Offset(high_watermark));
        stage.see(Observation::NO_NODE, ObservedEvent::Consumed { from, batches, high_watermark })
    }

    #[test]
    fn a_consumer_may_begin_inside_a_batch() {
        consume(2, &[batch(1, 1, &[11, 12])], 3).unwrap();
        consume(0, &[batch(0, 1, &[10]), batch(1, 1, &[11, 12])], 3).unwrap();
        consume(3, &[], 3).unwrap();
    }

    #[test]
    fn a_consumer_gets_no_uncommitted_records() {
        assert!(consume(3, &[batch(3, 1, &[13])], 3).unwrap_err().message.ends_with("committed log ends at 3"));
        assert!(consume(3, &[], 4).is_err());
    }

    #[test]
    fn a_consumer_gets_the_committed_content() {
        assert!(consume(0, &[batch(0, 2, &[10])], 3).is_err());
        assert!(consume(0, &[batch(0, 1, &[99])], 3).is_err());
    }

    #[test]
    fn a_consumer_gets_records_without_gaps() {
        assert!(
            consume(0, &[batch(1, 1, &[11, 12])], 3)
                .unwrap_err()
                .message
                .ends_with("offsets 1 to 3, but 0 comes first")
        );
    }

    #[test]
    fn another_core_tells_exactly_the_stored_records() {
        let judged = |told: &[(u64, u64)]| {
            let record = |&(offset, value): &(u64, u64)| (Offset(offset), Bytes::copy_from_slice(&value.to_be_bytes()));
            let told: Vec<_> = told.iter().map(record).collect();
            records_are_stored(Offset(1)..Offset(3), &told, &[batch(0, 1, &[10, 11, 12, 13])], None)
        };
        let (from_offset, offset) = (Offset(1), Offset(2));
        assert_eq!(judged(&[(1, 11), (2, 12)]), Ok(()));
        assert_eq!(judged(&[(1, 11)]), Err(Kind::ConsumerMissesRecord { from_offset, offset }));
        assert_eq!(judged(&[(2, 12)]), Err(Kind::ConsumerMissesRecord { from_offset, offset: Offset(1) }));
        let [found, expected] = ["the value c0-99 of 8 bytes", "the value c0-12 of 8 bytes"].map(str::to_owned);
        assert_eq!(
            judged(&[(1, 11), (2, 99)]),
            Err(Kind::ConsumerGivenOtherValue { from_offset, offset, found, expected })
        );
    }

    #[test]
    fn a_core_with_no_ops_leaves_out_only_these() {
        let stage = || Stage::of(ConsumersSeeCommitted::default(), 3);
        Allowance::HiddenNoOps.still_reports("consumer_misses_record", stage, |stage, variant| {
            let mut builder = crate::record::BatchBuilder::new(crate::time::Timestamp(0));
            builder.push(None, Some(variant.pick(NO_OP, &[7])));
            let stored = &[builder.build().stamped(Offset(0), crate::ids::Epoch(2))];
            stage.node(0).write(&[BatchMark::of(&stored[0])]).sync().high_watermark(1);
            stage.step(0)?;
            stage.see(0, ObservedEvent::ToldRead { from: Offset(0), end: Offset(1), records: &[], stored })
        });
    }

    #[test]
    fn a_gateway_may_rebuild_batches_from_the_true_records() {
        let stage = || Stage::of(ConsumersSeeCommitted::default(), 3);
        Allowance::RebuiltBatches.still_reports("consumer_given_another_value", stage, |stage, variant| {
            let (from, end, stored, value) = (Offset(0), Offset(1), &[batch(0, 2, &[10])], variant.pick(10u64, 99));
            stage.node(0).write(&[BatchMark::of(&stored[0])]).sync().high_watermark(1);
            stage.step(0)?;
            let (records, batches) =
                (&[(from, Bytes::copy_from_slice(&value.to_be_bytes()))], &[batch(0, 0, &[value])]);
            stage.see(0, ObservedEvent::ToldRead { from, end, records, stored })?;
            stage.see(Observation::NO_NODE, ObservedEvent::Consumed { from, batches, high_watermark: end })
        });
    }
}
