//! Encodes Fetch responses. The struct of `kafka-protocol` needs all records in one buffer; here their bodies are shared.

use bytes::{BufMut, Bytes, BytesMut};
use kafka_protocol::messages::FetchResponse;
use kafka_protocol::messages::fetch_response::PartitionData;
use kafka_protocol::protocol::Encodable;
use smallvec::SmallVec;

use crate::protocol::codec::{Header, SMALL_FRAME_BYTES, put_varint, sealed};
use crate::protocol::{Api, Frame};
use crate::record::{HEADER_BYTES, RecordBatch};

/// Encodes a Fetch response. `batches` are the records for the partition at `place`: the indexes of the topic and of
/// the partition in it. All other partitions have empty records. Records are never null, because librdkafka cannot
/// handle that (KAFKA-18646).
pub fn encode_fetch_response(
    version: i16,
    correlation: i32,
    response: &FetchResponse,
    place: Option<(usize, usize)>,
    batches: &[RecordBatch],
) -> Frame {
    let mut writer = FetchWriter::begin(version, correlation, batches);
    writer.response(response, place, batches);
    writer.finish()
}

/// Writes to `buffer`. Before a shared record body, the buffer so far becomes a part of the frame.
#[derive(Debug)]
pub struct FetchWriter {
    version: i16,
    /// The bytes written since the last shared record body.
    pub buffer: BytesMut,
    /// The first part of the frame, whose length field is written last.
    first: Option<BytesMut>,
    shared: Vec<Bytes>,
}

impl FetchWriter {
    /// Writes the header, and makes room for these batches.
    pub fn begin(version: i16, correlation: i32, batches: &[RecordBatch]) -> FetchWriter {
        let copied = |batch| HEADER_BYTES + if is_copied(batch) { batch.body.len() } else { 0 };
        FetchWriter::with_capacity(version, correlation, SMALL_FRAME_BYTES + batches.iter().map(copied).sum::<usize>())
    }

    /// Writes the header into a buffer for a frame of `frame_bytes`.
    pub(crate) fn with_capacity(version: i16, correlation: i32, frame_bytes: usize) -> FetchWriter {
        let buffer = Header::of_response(Api::Fetch, version).begin_response(correlation, frame_bytes);
        FetchWriter { version, buffer, first: None, shared: Vec::new() }
    }

    /// The finished frame.
    pub fn finish(self) -> Frame {
        let FetchWriter { buffer, first, shared, .. } = self;
        let Some(first) = first else {
            return Frame::of(sealed(buffer, 0));
        };
        let more = shared.iter().map(Bytes::len).sum::<usize>() + buffer.len();
        let mut parts = SmallVec::with_capacity(shared.len() + 2);
        parts.push(sealed(first, more));
        parts.extend(shared);
        if !buffer.is_empty() {
            parts.push(buffer.freeze());
        }
        Frame { parts }
    }

    fn is_flexible(&self) -> bool {
        Api::Fetch.offer().is_flexible(self.version)
    }

    fn response(&mut self, response: &FetchResponse, place: Option<(usize, usize)>, batches: &[RecordBatch]) {
        self.buffer.put_i32(response.throttle_time_ms);
        if self.version >= 7 {
            self.buffer.put_i16(response.error_code);
            self.buffer.put_i32(response.session_id);
        }
        self.count(response.responses.len());
        for (index, topic) in response.responses.iter().enumerate() {
            match self.version {
                ..=12 => self.text(&topic.topic),
                _ => self.buffer.put_slice(topic.topic_id.as_bytes()),
            }
            self.count(topic.partitions.len());
            for (within, partition) in topic.partitions.iter().enumerate() {
                let records = if place == Some((index, within)) { batches } else { &[] };
                self.partition(partition, records);
            }
            self.no_tags();
        }
        if self.version >= 16 && !response.node_endpoints.is_empty() {
            let mut list = BytesMut::with_capacity(64);
            put_varint(&mut list, response.node_endpoints.len() as u32 + 1);
            for endpoint in &response.node_endpoints {
                endpoint.encode(&mut list, self.version).expect("invariant: endpoints exist from version 16");
            }
            put_varint(&mut self.buffer, 1);
            self.tagged(0, &list);
        } else {
            self.no_tags();
        }
    }

    fn partition(&mut self, partition: &PartitionData, batches: &[RecordBatch]) {
        self.buffer.put_i32(partition.partition_index);
        self.buffer.put_i16(partition.error_code);
        self.buffer.put_i64(partition.high_watermark);
        self.buffer.put_i64(partition.last_stable_offset);
        if self.version >= 5 {
            self.buffer.put_i64(partition.log_start_offset);
        }
        // There are no transactions. Null means that the client did not ask for aborted ones, and an empty list that
        // there are none.
        match (&partition.aborted_transactions, self.is_flexible()) {
            (None, true) => self.buffer.put_u8(0),
            (None, false) => self.buffer.put_i32(-1),
            (Some(list), _) => {
                assert!(list.is_empty(), "aborted transactions do not exist here");
                self.count(0);
            }
        }
        if self.version >= 11 {
            self.buffer.put_i32(partition.preferred_read_replica.0);
        }
        self.records(batches);
        if self.is_flexible() {
            self.partition_tags(partition);
        }
    }

    /// Writes records: headers are encoded, and bodies are shared. Small bodies are copied, which is cheaper than
    /// another part.
    pub fn records(&mut self, batches: &[RecordBatch]) {
        let size: usize = batches.iter().map(RecordBatch::size_bytes).sum();
        let size = u32::try_from(size).expect("invariant: answers are bounded");
        match self.is_flexible() {
            true => put_varint(&mut self.buffer, size + 1),
            false => self.buffer.put_u32(size),
        }
        for batch in batches {
            self.buffer.put_slice(&batch.encode_header());
            if is_copied(batch) {
                self.buffer.put_slice(&batch.body);
                continue;
            }
            let part = self.buffer.split();
            match self.first {
                None => self.first = Some(part),
                Some(_) => self.shared.push(part.freeze()),
            }
            self.shared.push(batch.body.clone());
        }
    }

    fn partition_tags(&mut self, partition: &PartitionData) {
        let (diverging, leader, snapshot) =
            (&partition.diverging_epoch, &partition.current_leader, &partition.snapshot_id);
        let is_diverging = diverging.epoch != -1 || diverging.end_offset != -1;
        let has_leader = leader.leader_id.0 != -1 || leader.leader_epoch != -1;
        let has_snapshot = snapshot.end_offset != -1 || snapshot.epoch != -1;
        let count = [is_diverging, has_leader, has_snapshot].into_iter().filter(|&present| present).count();
        put_varint(&mut self.buffer, count as u32);
        if is_diverging {
            self.buffer.put_slice(&[0, 13]);
            self.buffer.put_i32(diverging.epoch);
            self.buffer.put_i64(diverging.end_offset);
            self.buffer.put_u8(0);
        }
        if has_leader {
            self.buffer.put_slice(&[1, 9]);
            self.buffer.put_i32(leader.leader_id.0);
            self.buffer.put_i32(leader.leader_epoch);
            self.buffer.put_u8(0);
        }
        if has_snapshot {
            self.buffer.put_slice(&[2, 13]);
            self.buffer.put_i64(snapshot.end_offset);
            self.buffer.put_i32(snapshot.epoch);
            self.buffer.put_u8(0);
        }
    }

    fn count(&mut self, count: usize) {
        let count = u32::try_from(count).expect("invariant: a response repeats what a frame named");
        match self.is_flexible() {
            true => put_varint(&mut self.buffer, count + 1),
            false => self.buffer.put_u32(count),
        }
    }

    fn text(&mut self, text: &str) {
        match self.is_flexible() {
            true => put_varint(&mut self.buffer, text.len() as u32 + 1),
            false => self.buffer.put_u16(text.len() as u16),
        }
        self.buffer.put_slice(text.as_bytes());
    }

    fn tagged(&mut self, number: u32, value: &[u8]) {
        put_varint(&mut self.buffer, number);
        put_varint(&mut self.buffer, value.len() as u32);
        self.buffer.put_slice(value);
    }

    fn no_tags(&mut self) {
        if self.is_flexible() {
            self.buffer.put_u8(0);
        }
    }
}

fn is_copied(batch: &RecordBatch) -> bool {
    batch.body.len() < SHARED_BYTES_MIN
}

/// The least size of a body that is shared instead of copied.
const SHARED_BYTES_MIN: usize = 1024;
