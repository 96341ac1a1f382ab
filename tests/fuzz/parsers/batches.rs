//! Record batches, as producers, consumers, replicas and the log read them.

use bytes::Bytes;
use kraftbed::ids::{Epoch, Offset, ReplicaId};
use kraftbed::internal::client::{read_consumed, read_value};
use kraftbed::internal::record::{ClientLimits, Compression, HEADER_BYTES, ProducerStamp, seal_again};
use kraftbed::record::{BatchBuilder, ControlRecord, RecordBatch};
use kraftbed::time::Timestamp;

/// Batches with each codec, control records, and the logs of real brokers.
pub fn samples() -> Vec<Vec<u8>> {
    let mut all: Vec<Vec<u8>> = Compression::ALL.iter().map(|&codec| whole(&batch(codec))).collect();
    all.push(whole(&control()));
    all.push(all.concat());
    let folders = ["tests/bytes/client/segments", "tests/bytes/kraft-version-1/node0/__cluster_metadata-0"];
    let logs = super::files(&folders).into_iter().filter(|(path, _)| path.extension().is_some_and(|of| of == "log"));
    all.extend(logs.map(|(_, content)| content));
    all
}

/// Reads batches as they are, and again with correct checksums: without them, few damaged inputs reach the parsers of records.
pub fn check(input: &[u8]) -> bool {
    let mended = with_checksums(input);
    let is_accepted = check_batches(&Bytes::copy_from_slice(input));
    is_accepted | (mended != input && check_batches(&Bytes::from(mended)))
}

fn check_batches(buffer: &Bytes) -> bool {
    let _ = read_consumed(Offset::ZERO, buffer, i64::MAX);
    let _ = RecordBatch::parse_produced(buffer);
    let batches = match RecordBatch::parse_all(buffer) {
        Ok(batches) => batches,
        Err(error) => {
            assert!(error.at <= buffer.len(), "{error}");
            return false;
        }
    };
    let mut at = 0;
    for batch in &batches {
        let end = at + batch.size_bytes();
        assert_eq!(whole(batch), buffer[at..end], "a batch is written as it was read");
        check_records(batch);
        at = end;
    }
    let _ = read_value(Offset::ZERO, &batches);
    !batches.is_empty()
}

fn check_records(batch: &RecordBatch) {
    if let Ok(admitted) = batch.validate_from_client(&ClientLimits::at_any_time(INFLATED_BYTES_MAX)) {
        let records: Result<Vec<_>, _> = batch.records().collect();
        let records = records.expect("the records of a batch that a leader admits are readable");
        assert_eq!(records.len(), admitted.header.record_count as usize);
        let mut again = BatchBuilder::new(batch.header.base_timestamp).compression(Compression::Lz4);
        records.iter().for_each(|record| again.push(record.key.as_deref(), record.value.as_deref()));
        let again = again.build();
        for (record, again) in records.iter().zip(again.records()) {
            let again = again.expect("a written record is readable");
            assert_eq!((&again.key, &again.value), (&record.key, &record.value));
        }
    }
    match ControlRecord::parse_batch(batch) {
        Ok(controls) => {
            for control in controls.iter().filter(|control| !matches!(control, ControlRecord::Unknown(_))) {
                let again = ControlRecord::parse(&control.encode_key(), &control.encode_value());
                assert_eq!(again.as_ref(), Ok(control));
            }
        }
        Err(error) => assert!(error.at <= batch.size_bytes(), "{error}"),
    }
}

/// The bytes of a batch.
pub fn whole(batch: &RecordBatch) -> Vec<u8> {
    [&batch.encode_header()[..], &batch.body].concat()
}

/// The input with a correct checksum in each batch. The length of a batch says where the next one begins.
pub fn with_checksums(input: &[u8]) -> Vec<u8> {
    let mut bytes = input.to_vec();
    let mut rest = &mut bytes[..];
    while rest.len() >= HEADER_BYTES {
        let claimed = u32::from_be_bytes(rest[8..12].try_into().expect("four bytes")) as usize;
        // A batch with an impossible length takes the rest of the input.
        let end = claimed.checked_add(12).filter(|end| (HEADER_BYTES..=rest.len()).contains(end));
        let (batch, behind) = rest.split_at_mut(end.unwrap_or(rest.len()));
        seal_again(batch);
        rest = behind;
    }
    bytes
}

/// Three records of a producer.
pub fn batch(codec: Compression) -> RecordBatch {
    let stamp = ProducerStamp { id: 7, epoch: 0, base_sequence: 5 };
    let mut builder = BatchBuilder::new(Timestamp(1_700_000_000_000)).producer(stamp).compression(codec);
    builder.push(None, Some(b"one"));
    builder.push(Some(b"key"), Some(&b"more and ".repeat(20)));
    builder.push(Some(b"key"), None);
    builder.build()
}

/// A record of a new leader.
pub fn control() -> RecordBatch {
    let voters = vec![ReplicaId(1), ReplicaId(2), ReplicaId(3)];
    let leader = ControlRecord::LeaderChange { leader: ReplicaId(1), granting: voters[..2].to_vec(), voters };
    BatchBuilder::control(Offset::ZERO, Epoch(1), Timestamp(1_700_000_000_000), &[leader])
}

/// The most bytes of records that a leader accepts here.
const INFLATED_BYTES_MAX: usize = 1 << 20;
