//! The usual requests and responses of a session, written and read field by field.
//!
//! Nearly all frames between a session and a broker are Produce, Fetch, ListOffsets and Metadata in the newest version
//! that the session speaks, and name its topic alone. Such a frame needs no structs between the bytes and
//! [`crate::client::codec`].
//!
//! Both functions return `None` for any other frame. That module then takes the general way through
//! [`crate::protocol::codec`], which also finds the words for an error. A test compares both ways.

use bytes::{BufMut, Bytes, BytesMut};
use smallvec::smallvec;

use crate::client::message::{Request, Response, endpoint, millis};
use crate::protocol::codec::{self, put_text, put_varint};
use crate::protocol::fields::{EMPTY_TEXT, Fields, NO_ELEMENTS, NO_TAGS, NULL, ONE_ELEMENT};
use crate::protocol::special::{LATEST, READ_COMMITTED};
use crate::protocol::{Api, Frame};

/// Encodes a request.
pub fn write(request: &Request, version: i16, correlation: i32, client: &str) -> Option<Frame> {
    let api = request.api();
    if !is_usual(api, version) {
        return None;
    }
    let copied: &[u8] = match request {
        Request::Produce { records, .. } if records.len() <= COPIED_BYTES_MAX => records,
        _ => &[],
    };
    let mut frame = codec::begin_request_with_records(api, version, correlation, client, copied.len());
    match request {
        Request::Produce { topic, records, timeout, acks } => {
            frame.put_u8(NULL); // transactional_id
            frame.put_i16(*acks);
            frame.put_i32(millis(*timeout));
            put_our_partition(&mut frame, topic);
            put_varint(&mut frame, u32::try_from(records.len() + 1).expect("invariant: a batch is below 2 GiB"));
            if copied.len() < records.len() {
                let tags = Bytes::from_static(&[NO_TAGS; 3]); // Of the partition, the topic and the request.
                let front = codec::sealed(frame, records.len() + tags.len());
                return Some(Frame { parts: smallvec![front, records.clone(), tags] });
            }
            frame.put_slice(copied);
            frame.put_slice(&[NO_TAGS; 2]);
        }
        Request::Fetch { topic, leader_epoch, from, wait_max, bytes_max } => {
            let bytes_max = i32::try_from(*bytes_max).unwrap_or(i32::MAX);
            frame.put_i32(-1); // replica_id: a consumer
            frame.put_i32(millis(*wait_max));
            frame.put_i32(1); // min_bytes
            frame.put_i32(bytes_max);
            frame.put_i8(READ_COMMITTED);
            frame.put_i32(0); // session_id
            frame.put_i32(-1); // session_epoch: no session
            put_our_partition(&mut frame, topic);
            frame.put_i32(*leader_epoch);
            frame.put_i64(from.as_i64());
            frame.put_i32(-1); // last_fetched_epoch
            frame.put_i64(-1); // log_start_offset
            frame.put_i32(bytes_max);
            frame.put_slice(&[NO_TAGS; 2]);
            frame.put_slice(&[NO_ELEMENTS, EMPTY_TEXT]); // forgotten_topics_data and rack_id
        }
        Request::Tail { topic, leader_epoch } => {
            frame.put_i32(-1); // replica_id: a consumer
            frame.put_i8(READ_COMMITTED);
            put_our_partition(&mut frame, topic);
            frame.put_i32(*leader_epoch);
            frame.put_i64(LATEST);
            frame.put_slice(&[NO_TAGS; 2]);
        }
        Request::Metadata { topic } => {
            frame.put_u8(ONE_ELEMENT);
            frame.put_u128(0); // topic_id: the topic is named
            put_text(&mut frame, topic);
            frame.put_u8(NO_TAGS);
            frame.put_slice(&[1, 0]); // allow_auto_topic_creation, but no include_topic_authorized_operations
        }
        Request::ApiVersions | Request::InitProducerId | Request::Earliest { .. } | Request::FetchSnapshot { .. } => {
            return None;
        }
    }
    frame.put_u8(NO_TAGS);
    Some(Frame::of(codec::sealed(frame, 0)))
}

/// Decodes the response to a request of this API and version. Returns it with its correlation id.
pub fn read(api: Api, version: i16, frame: &Bytes) -> Option<(i32, Response)> {
    if !is_usual(api, version) {
        return None;
    }
    let mut fields = Fields { rest: frame };
    let correlation = fields.i32()?;
    fields.expect(NO_TAGS)?;
    let response = match api {
        Api::Produce => read_produced(&mut fields)?,
        Api::Fetch => read_fetched(&mut fields, frame)?,
        Api::ListOffsets => read_tail(&mut fields)?,
        _ => read_metadata(&mut fields)?,
    };
    fields.expect(NO_TAGS)?;
    fields.rest.is_empty().then_some((correlation, response))
}

/// Whether frames of this API and version are written and read here.
fn is_usual(api: Api, version: i16) -> bool {
    match api {
        Api::Produce => (9..=12).contains(&version),
        Api::ListOffsets => (6..=7).contains(&version),
        Api::Fetch | Api::Metadata => version == 12,
        _ => false,
    }
}

/// A response without an error message and without a hint where the leader is.
fn read_produced(fields: &mut Fields<'_>) -> Option<Response> {
    expect_one_partition(fields)?;
    let (error, base) = (fields.i16()?, fields.i64()?);
    let _append_time_and_log_start = fields.bytes(16)?;
    fields.expect(NO_ELEMENTS)?; // record_errors
    fields.expect(NULL)?; // error_message
    fields.expect(NO_TAGS)?;
    fields.expect(NO_TAGS)?;
    let _throttle_time = fields.i32()?;
    Some(Response::Produce { error, base, hint: None })
}

fn read_fetched(fields: &mut Fields<'_>, frame: &Bytes) -> Option<Response> {
    let _throttle_time = fields.i32()?;
    let (0, _session_id) = (fields.i16()?, fields.i32()?) else { return None };
    expect_one_partition(fields)?;
    let (error, high_watermark) = (fields.i16()?, fields.i64()?);
    let _last_stable_offset_and_log_start = fields.bytes(16)?;
    if fields.u8()? > NO_ELEMENTS {
        return None; // aborted_transactions
    }
    let _preferred_replica = fields.i32()?;
    let records = frame.slice_ref(fields.compact_bytes()?);
    fields.expect(NO_TAGS)?;
    fields.expect(NO_TAGS)?;
    Some(Response::Fetch { error, high_watermark, records, hint: None })
}

fn read_tail(fields: &mut Fields<'_>) -> Option<Response> {
    let _throttle_time = fields.i32()?;
    expect_one_partition(fields)?;
    let (error, _timestamp, end) = (fields.i16()?, fields.i64()?, fields.i64()?);
    let _leader_epoch = fields.i32()?;
    fields.expect(NO_TAGS)?;
    fields.expect(NO_TAGS)?;
    Some(Response::Tail { error, end })
}

fn read_metadata(fields: &mut Fields<'_>) -> Option<Response> {
    let mut brokers = Vec::new();
    let on_broker = |id, host: &str, port| brokers.extend(endpoint(host, port).map(|endpoint| (id, endpoint)));
    let (error, leader, epoch) = read_brokers_and_leader(fields, on_broker)?;
    Some(Response::Metadata { error, brokers, leader, epoch })
}

/// The error, the leader and the epoch in the response to a Metadata of this version, for a reader that needs no brokers.
pub(crate) fn read_leader(version: i16, frame: &[u8]) -> Option<(i16, i32, i32)> {
    let mut fields = Fields { rest: frame };
    let _correlation = fields.i32().filter(|_| is_usual(Api::Metadata, version))?;
    fields.expect(NO_TAGS)?;
    read_brokers_and_leader(&mut fields, |_, _, _| {}).filter(|_| fields.rest == [NO_TAGS])
}

/// Passes on the id, the host and the port of each broker. Returns the error, the leader and the epoch.
fn read_brokers_and_leader(
    fields: &mut Fields<'_>,
    mut on_broker: impl FnMut(i32, &str, i32),
) -> Option<(i16, i32, i32)> {
    let _throttle_time = fields.i32()?;
    for _ in 0..read_count(fields)? {
        on_broker(fields.i32()?, fields.compact_text()?, fields.i32()?);
        fields.expect(NULL)?; // rack
        fields.expect(NO_TAGS)?;
    }
    let _cluster_id = fields.compact_text()?;
    let _controller = fields.i32()?;
    fields.expect(ONE_ELEMENT)?;
    let topic_error = fields.i16()?;
    let _name = fields.compact_text()?;
    let _topic_id_and_is_internal = fields.bytes(17)?;
    fields.expect(ONE_ELEMENT)?;
    let partition_error = fields.i16()?;
    let (0, leader, epoch) = (fields.i32()?, fields.i32()?, fields.i32()?) else { return None };
    for _replicas_in_sync_and_offline in 0..3 {
        let count = read_count(fields)?;
        fields.bytes(4 * count)?;
    }
    fields.expect(NO_TAGS)?;
    let _authorized_operations = fields.i32()?;
    fields.expect(NO_TAGS)?;
    Some((if topic_error != 0 { topic_error } else { partition_error }, leader, epoch))
}

/// Reads the start of the lists of topics and partitions, which may hold only partition 0, up to its index.
pub(crate) fn expect_one_partition(fields: &mut Fields<'_>) -> Option<()> {
    fields.expect(ONE_ELEMENT)?;
    let _topic = fields.compact_text()?;
    fields.expect(ONE_ELEMENT)?;
    (fields.i32()? == 0).then_some(())
}

/// The length of a list with fewer than 127 elements.
fn read_count(fields: &mut Fields<'_>) -> Option<usize> {
    let count = fields.u8()?.checked_sub(1)?;
    (count < 127).then_some(usize::from(count))
}

/// Writes the start of the lists of topics and partitions, which hold the session's partition, up to its index.
fn put_our_partition(frame: &mut BytesMut, topic: &str) {
    frame.put_u8(ONE_ELEMENT);
    put_text(frame, topic);
    frame.put_u8(ONE_ELEMENT);
    frame.put_i32(0);
}

/// Up to this size, a copy of the records is cheaper than a frame in three parts.
const COPIED_BYTES_MAX: usize = 4 << 10;

#[cfg(test)]
#[path = "usual_frames_tests.rs"]
mod tests;
