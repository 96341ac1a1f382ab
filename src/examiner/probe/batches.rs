//! Batches that no log may contain. (Kafka: `LogValidator`, `ProduceRequest.validateRecords`.)
//!
//! A leader that appends one of them passes it on to every consumer, which then fails or reads wrong offsets.

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::{ProduceResponse, TransactionalId};
use kafka_protocol::protocol::StrBytes;

use crate::client::codec::batch_bytes;
use crate::examiner::probe::partitions::{PRODUCE, explains, refuses, written};
use crate::examiner::probe::samples::{
    ATTRIBUTES, COUNT, DELTA_OF_SECOND, LAST_DELTA, altered, bomb, plain, stamped, two_empty, with_body,
};
use crate::examiner::probe::table::{Table, expected};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::protocol::errors::*;
use crate::record::{BatchBuilder, Compression, ControlRecord};
use crate::time::Timestamp;

/// Adds the probes for one node. Only the leader could append these batches.
pub(super) fn ask(table: &mut Table<'_>, node: usize) {
    if node == table.truth.leader {
        unfit_writes(table, node);
        wrong_fields(table, node);
        late_records(table, node);
        large_batches(table, node);
    }
}

fn unfit_writes(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let transaction = TransactionalId(StrBytes::from_static_str("transaction"));
    let transactional = written(&truth, plain()).with_transactional_id(Some(transaction));
    table.ask((node, "Produce in a transaction"), PRODUCE, &transactional, explains(INVALID_RECORD));
    table.ask((node, "Produce of nothing"), PRODUCE, &written(&truth, Bytes::new()), explains(INVALID_RECORD));
    let mut two = BytesMut::from(&plain()[..]);
    two.extend_from_slice(&plain());
    table.ask((node, "Produce of two batches"), PRODUCE, &written(&truth, two.freeze()), explains(INVALID_RECORD));
    let forged = ControlRecord::LeaderChange { leader: ReplicaId(9), voters: vec![ReplicaId(9)], granting: Vec::new() };
    let control = batch_bytes(&BatchBuilder::control(Offset(0), Epoch(0), Timestamp(0), &[forged]));
    table.ask((node, "Produce of a control batch"), PRODUCE, &written(&truth, control), explains(INVALID_RECORD));
    let mut both = written(&truth, Bytes::new());
    let other = written(&truth, plain()).topic_data.remove(0).partition_data.remove(0);
    both.topic_data[0].partition_data.push(other.with_index(1));
    let refuses_both = |answer: &ProduceResponse| {
        let partitions = answer.responses.iter().flat_map(|topic| &topic.partition_responses);
        partitions.map(|at| at.error_code).eq([INVALID_RECORD, UNKNOWN_TOPIC_OR_PARTITION])
    };
    let check = expected!(refuses_both, "the errors {INVALID_RECORD} and {UNKNOWN_TOPIC_OR_PARTITION}");
    table.ask((node, "Produce of nothing, and of a record to another partition"), PRODUCE, &both, check);
    let late = written(&truth, plain()).with_timeout_ms(0);
    table.ask((node, "Produce with a timeout of 0"), PRODUCE, &late, refuses(REQUEST_TIMED_OUT));
}

/// Batches with a right checksum, and one wrong field in the header or in a record.
fn wrong_fields(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let two = two_empty();
    let with = |at, bytes: &[u8]| altered(&two, at, bytes);
    let counted = |count: u32| altered(&with(LAST_DELTA, &(count - 1).to_be_bytes()), COUNT, &count.to_be_bytes());
    // After its length, a record has attributes, two deltas, a key, a value and headers. Numbers are in zigzag: 1 is null.
    let record = |bytes: &[u8]| with_body(&plain(), bytes);
    let always = [
        ("Produce of records with a gap", with(DELTA_OF_SECOND, &[4]), INVALID_RECORD),
        ("Produce of fewer records than offsets", with(LAST_DELTA, &5u32.to_be_bytes()), INVALID_RECORD),
    ];
    let in_turn = [
        ("Produce of fewer records than the header counts", counted(3), INVALID_RECORD),
        ("Produce of more records than the header counts", counted(1), INVALID_RECORD),
        ("Produce of a batch without records", altered(&record(&[]), COUNT, &[0; 4]), INVALID_RECORD),
        ("Produce of a batch with a base offset", with(0, &7u64.to_be_bytes()), INVALID_RECORD),
        ("Produce of a transactional batch", with(ATTRIBUTES + 1, &[0x10]), TRANSACTIONAL_ID_AUTHORIZATION_FAILED),
        ("Produce of an unknown codec", with(ATTRIBUTES + 1, &[5]), UNSUPPORTED_COMPRESSION_TYPE),
        ("Produce of a producer without a sequence number", stamped(0, -1), INVALID_RECORD),
        ("Produce of a negative producer epoch", stamped(-2, 0), INVALID_PRODUCER_EPOCH),
        ("Produce of a header without a key", record(&[16, 0, 0, 0, 1, 1, 2, 1, 1]), INVALID_RECORD),
        ("Produce of a record that is longer than its fields", record(&[14, 0, 0, 0, 1, 1, 0, 0]), INVALID_RECORD),
        ("Produce of a value that is longer than its batch", record(&[12, 0, 0, 0, 1, 100, 0]), INVALID_RECORD),
        ("Produce of records that are not gzip", with(ATTRIBUTES + 1, &[1]), INVALID_RECORD),
        ("Produce of records that are not lz4", with(ATTRIBUTES + 1, &[3]), INVALID_RECORD),
    ];
    let gap = truth
        .knows_all_producers()
        .then(|| ("Produce of an unknown producer after a gap", stamped(0, 5), OUT_OF_ORDER_SEQUENCE_NUMBER));
    for (question, records, error) in always.into_iter().chain([truth.choose(&in_turn)]).chain(gap) {
        table.ask((node, question), PRODUCE, &written(&truth, records), explains(error));
    }
}

/// A record from the future would keep Kafka from deleting its segment. The response says which record it is. (KIP-467.)
fn late_records(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let mut builder = BatchBuilder::new(truth.now);
    builder.push(None, Some(&[0xfe; 16]));
    builder.at(Timestamp(truth.now.0 + 365 * 86_400_000));
    builder.push(None, Some(&[0xfe; 16]));
    let is_refused = explains(INVALID_TIMESTAMP);
    let names_second = move |answer: &ProduceResponse| {
        let partitions = answer.responses.iter().flat_map(|topic| &topic.partition_responses);
        is_refused(answer).is_ok() && partitions.flat_map(|at| &at.record_errors).map(|error| error.batch_index).eq([1])
    };
    let check = expected!(names_second, "error {INVALID_TIMESTAMP} with a reason, and a record error for index 1");
    let asked = written(&truth, batch_bytes(&builder.build()));
    table.ask((node, "Produce of a record that is a year ahead"), PRODUCE, &asked, check);
}

/// Both sides of the limit on a batch, and small batches that inflate beyond theirs.
fn large_batches(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    let inflating = "Produce of a batch that inflates beyond the limit";
    table.ask(
        (node, inflating),
        PRODUCE,
        &written(&truth, bomb(truth.inflated_bytes_max)),
        explains(MESSAGE_TOO_LARGE),
    );
    if truth.inflated_bytes_max > LARGE_BYTES_MAX {
        return;
    }
    let zeros = |bytes: usize| Bytes::from(vec![0; bytes]);
    let compressed = |codec| {
        let mut builder = BatchBuilder::new(Timestamp(0)).compression(codec);
        builder.push(None, Some(&zeros(truth.inflated_bytes_max)));
        (inflating, batch_bytes(&builder.build()), MESSAGE_TOO_LARGE)
    };
    let (question, records, error) = match truth.variant % 7 {
        0 => ("Produce of one byte more than the limit", zeros(truth.batch_bytes_max + 1), MESSAGE_TOO_LARGE),
        1 => ("Produce of zeros up to the limit", zeros(truth.batch_bytes_max), INVALID_RECORD),
        2 => compressed(Compression::Gzip),
        3 => compressed(Compression::Snappy),
        4 => compressed(Compression::Lz4),
        _ => return,
    };
    table.ask((node, question), PRODUCE, &written(&truth, records), explains(error));
}

/// The largest limit that the probes reach with real bytes, because each run pays for them.
const LARGE_BYTES_MAX: usize = 128 << 10;
