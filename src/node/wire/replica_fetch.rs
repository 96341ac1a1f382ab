//! The Fetch of a replica and its response, read and written field by field.
//!
//! More than half of all frames between nodes are of this kind, and nearly all of them look alike: a version from 15 on,
//! our topic with one partition, and no field that this software does not know. Such a frame needs no structs between
//! the bytes and [`crate::raft::message`].
//!
//! Every function returns `None` for any other frame or message. The caller then takes the general way through
//! [`crate::protocol::codec`] and `node::wire::translate`, which also finds the words for an error. A test compares
//! both ways.

use std::time::Duration;

use bytes::{BufMut, Bytes, BytesMut};

use crate::ids::{DirectoryId, Endpoint, Epoch, Offset, ReplicaId, ReplicaKey};
use crate::log::SnapshotId;
use crate::node::wire::fetched::batches;
use crate::node::wire::log_tag;
use crate::node::wire::names::{LeaderAt, Names};
use crate::protocol::fetch_writer::FetchWriter;
use crate::protocol::fields::{EMPTY_TEXT, Fields, NO_ELEMENTS, NO_TAGS, NULL, ONE_ELEMENT};
use crate::protocol::{Api, Frame, codec};
use crate::raft::Response;
use crate::raft::message::{ErrorCode, FetchRequest, FetchResponse, Fetched, ResponseBody, SaidHighWatermark};

/// Reads the request of a replica.
pub fn read_request(frame: &[u8], version: i16, names: &Names) -> Option<FetchRequest> {
    if !VERSIONS.contains(&version) {
        return None;
    }
    let mut fields = Fields { rest: frame };
    fields.bytes(API_VERSION_AND_CORRELATION_BYTES)?;
    let client_bytes = usize::try_from(fields.i16()?).ok()?;
    std::str::from_utf8(fields.bytes(client_bytes)?).ok()?;
    log_tag::take(&mut fields)?;

    let max_wait = u64::try_from(fields.i32()?).ok()?;
    let _min_bytes = fields.i32()?;
    let max_bytes = usize::try_from(fields.i32()?).unwrap_or(0);
    let _isolation_level = fields.u8()?;
    let _session_id_and_epoch = fields.i64()?;

    expect_our_partition(&mut fields, names)?;
    let epoch = Epoch::from_i32(fields.i32()?)?;
    let offset = Offset::from_i64(fields.i64()?);
    let last_epoch = Epoch::from_i32(fields.i32()?);
    let _log_start = fields.i64()?;
    let _partition_max_bytes = fields.i32()?;
    let tags = fields.u8()?;
    let has_directory = version >= 17 && tags > 0 && fields.rest.first() == Some(&0);
    let directory = if has_directory { Some(read_directory(&mut fields)?) } else { None };
    let has_high_watermark = version >= 18 && tags > u8::from(has_directory);
    let high_watermark = match has_high_watermark {
        true => read_high_watermark(&mut fields)?,
        false => SaidHighWatermark::Unsaid,
    };
    if tags != u8::from(has_directory) + u8::from(has_high_watermark) {
        return None;
    }
    fields.expect(NO_TAGS)?;

    fields.expect(NO_ELEMENTS)?; // forgotten_topics_data
    fields.expect(EMPTY_TEXT)?; // rack_id
    fields.expect(2)?;
    fields.expect(0)?; // Tag 0: the cluster id, with its size in bytes.
    let cluster_bytes = fields.varint()? as usize;
    let mut cluster = Fields { rest: fields.bytes(cluster_bytes)? };
    if cluster.compact_bytes()? != names.cluster.as_bytes() || !cluster.rest.is_empty() {
        return None;
    }
    fields.expect(1)?; // Tag 1: the replica's id and epoch.
    fields.expect(13)?;
    let id = ReplicaId::from_i32(fields.i32()?)?;
    let _replica_epoch = fields.i64()?;
    fields.expect(NO_TAGS)?;
    let replica = Some(ReplicaKey { id, directory: directory.flatten() });
    let max_wait = Duration::from_millis(max_wait);
    let request = FetchRequest { replica, epoch, offset, last_epoch, high_watermark, max_wait, max_bytes };
    fields.rest.is_empty().then_some(request)
}

/// Reads the start of the lists of topics and partitions, which may hold only our partition.
fn expect_our_partition(fields: &mut Fields<'_>, names: &Names) -> Option<()> {
    fields.expect(ONE_ELEMENT)?;
    let is_our_topic = fields.bytes(UUID_BYTES)? == names.topic_id.as_bytes();
    fields.expect(ONE_ELEMENT)?;
    (is_our_topic && fields.i32()? == 0).then_some(())
}

fn read_directory(fields: &mut Fields<'_>) -> Option<Option<DirectoryId>> {
    fields.expect(0)?;
    fields.expect(UUID_BYTES as u8)?;
    let directory = fields.array()?;
    Some((directory != [0; UUID_BYTES]).then_some(DirectoryId(directory)))
}

fn read_high_watermark(fields: &mut Fields<'_>) -> Option<SaidHighWatermark> {
    fields.expect(1)?;
    fields.expect(8)?;
    Some(match fields.i64()? {
        i64::MAX => SaidHighWatermark::Unsaid,
        known => SaidHighWatermark::Known(Offset::from_i64(known)),
    })
}

/// Reads the response to a request that was sent in epoch `asked_in`. `fields` is the rest of `frame` after the correlation id.
/// If the response names the `known` endpoint, it shares its host name.
pub(crate) fn read_response(
    frame: &Bytes,
    mut fields: Fields<'_>,
    version: i16,
    asked_in: Epoch,
    names: &Names,
    known: Option<&Endpoint>,
) -> Option<Response> {
    if !VERSIONS.contains(&version) {
        return None;
    }
    let frame_bytes = fields.rest.len();
    fields.expect(NO_TAGS)?;
    let _throttle_time = fields.i32()?;
    if fields.i16()? != ErrorCode::None.code() {
        return None;
    }
    let _session_id = fields.i32()?;

    expect_our_partition(&mut fields, names)?;
    let error = ErrorCode::from_code(fields.i16()?);
    let high_watermark = Offset::from_i64(fields.i64()?);
    let _last_stable_offset = fields.i64()?;
    let log_start = Offset::from_i64(fields.i64()?).unwrap_or_default();
    fields.expect(NO_ELEMENTS)?; // aborted_transactions
    let _preferred_replica = fields.i32()?;
    let records = fields.compact_bytes()?;
    let records = frame.slice_ref(records);
    let (mut diverging, mut leader, mut snapshot) = ((-1, -1), (-1, -1), (-1, -1));
    let mut expected_tags = 0..3;
    for _ in 0..fields.u8()? {
        let tag = fields.u8()?;
        expected_tags.find(|&expected| expected == tag)?;
        let size = fields.u8()?;
        match tag {
            0 => diverging = (fields.i32()?, fields.i64()?),
            1 => leader = (fields.i32()?, fields.i32()?),
            _ => snapshot = (fields.i64()?, fields.i32()?),
        }
        if size != if tag == 1 { 9 } else { 13 } {
            return None;
        }
        fields.expect(NO_TAGS)?;
    }
    fields.expect(NO_TAGS)?;

    let endpoint = match fields.u8()? {
        0 => None,
        1 if version >= 16 => read_endpoint(&mut fields, leader.0, known)?,
        _ => return None,
    };
    if !fields.rest.is_empty() {
        return None;
    }
    let found = match (Epoch::from_i32(diverging.0), Offset::from_i64(diverging.1)) {
        (Some(epoch), Some(end)) => Fetched::Diverging { epoch, end },
        _ => match (Offset::from_i64(snapshot.0), Epoch::from_i32(snapshot.1)) {
            (Some(end), Some(epoch)) => Fetched::Snapshot(SnapshotId { end, epoch }),
            _ => Fetched::Records(batches(records, frame_bytes).ok()?),
        },
    };
    Some(Response {
        error,
        epoch: Epoch::from_i32(leader.1).unwrap_or(asked_in),
        leader: ReplicaId::from_i32(leader.0),
        endpoint,
        body: ResponseBody::Fetch(FetchResponse { high_watermark, log_start, found }),
    })
}

/// Reads the only endpoint of a response: tag 0 of the whole message.
fn read_endpoint(fields: &mut Fields<'_>, leader: i32, known: Option<&Endpoint>) -> Option<Option<Endpoint>> {
    fields.expect(0)?;
    let size = fields.varint()? as usize;
    let mut fields = Fields { rest: fields.bytes(size)? };
    fields.expect(ONE_ELEMENT)?;
    let id = fields.i32()?;
    let host = std::str::from_utf8(fields.compact_bytes()?).ok()?;
    let port = fields.i32()?;
    fields.expect(NULL)?; // rack
    fields.expect(NO_TAGS)?;
    let port = u16::try_from(port).ok().filter(|_| id == leader);
    let host = || known.filter(|known| *known.host == *host).map_or_else(|| host.into(), |known| known.host.clone());
    fields.rest.is_empty().then(|| port.map(|port| Endpoint { host: host(), port }))
}

/// Writes the request of a replica.
pub fn write_request(fetch: &FetchRequest, version: i16, correlation: i32, names: &Names) -> Option<Frame> {
    let (true, Some(replica)) = (VERSIONS.contains(&version), fetch.replica) else { return None };
    let cluster_bytes = u8::try_from(names.cluster.len()).ok().filter(|&bytes| bytes < 126)?;
    let client = names.client.as_bytes();
    let directory = replica.directory.filter(|directory| version >= 17 && directory.0 != [0; UUID_BYTES]);
    let high_watermark = match fetch.high_watermark {
        SaidHighWatermark::Known(known) if version >= 18 => Some(known.map_or(-1, Offset::as_i64)),
        _ => None,
    };
    let tag_bytes = directory.map_or(0, |_| 2 + UUID_BYTES) + high_watermark.map_or(0, |_| 2 + 8);
    let mut frame = BytesMut::with_capacity(REQUEST_FIXED_BYTES + client.len() + names.cluster.len() + tag_bytes);
    frame.put_i32(0); // The length, which is written last.
    frame.put_i16(Api::Fetch.key());
    frame.put_i16(version);
    frame.put_i32(correlation);
    frame.put_i16(i16::try_from(client.len()).ok()?);
    frame.put_slice(client);
    frame.put_u8(NO_TAGS);

    frame.put_i32(i32::try_from(fetch.max_wait.as_millis()).unwrap_or(i32::MAX));
    frame.put_i32(0); // min_bytes
    frame.put_i32(i32::try_from(fetch.max_bytes).unwrap_or(i32::MAX));
    frame.put_u8(0); // isolation_level
    frame.put_i32(0); // session_id
    frame.put_i32(-1); // session_epoch: no session

    frame.put_u8(ONE_ELEMENT);
    frame.put_slice(names.topic_id.as_bytes());
    frame.put_u8(ONE_ELEMENT);
    frame.put_i32(0); // partition
    frame.put_i32(fetch.epoch.as_i32());
    frame.put_i64(fetch.offset.map_or(-1, Offset::as_i64));
    frame.put_i32(fetch.last_epoch.map_or(-1, Epoch::as_i32));
    frame.put_i64(-1); // log_start_offset
    frame.put_i32(0); // partition_max_bytes
    frame.put_u8(u8::from(directory.is_some()) + u8::from(high_watermark.is_some()));
    if let Some(directory) = directory {
        frame.put_slice(&[0, UUID_BYTES as u8]);
        frame.put_slice(&directory.0);
    }
    if let Some(offset) = high_watermark {
        frame.put_slice(&[1, 8]);
        frame.put_i64(offset);
    }
    frame.put_u8(NO_TAGS);

    frame.put_slice(&[NO_ELEMENTS, EMPTY_TEXT]); // forgotten_topics_data and rack_id
    frame.put_slice(&[2, 0, cluster_bytes + 1, cluster_bytes + 1]); // Tag 0: the cluster id.
    frame.put_slice(names.cluster.as_bytes());
    frame.put_slice(&[1, 13]); // Tag 1: the replica's id and epoch.
    frame.put_i32(replica.id.as_i32());
    frame.put_i64(-1);
    frame.put_u8(NO_TAGS);
    Some(Frame::of(codec::sealed(frame, 0)))
}

/// Writes the response to a replica. `leader` is set if the leader's endpoint is known.
pub fn write_response(
    version: i16,
    correlation: i32,
    response: &Response,
    fetched: &FetchResponse,
    leader: Option<&LeaderAt>,
    names: &Names,
) -> Option<Frame> {
    if !VERSIONS.contains(&version) {
        return None;
    }
    let batches = if let Fetched::Records(batches) = &fetched.found { &batches[..] } else { &[] };
    // The field exists from version 16 on, and KRaft fills it from 17 on.
    let leader = leader.filter(|_| version >= 17);
    let mut writer = match batches {
        [] => {
            let endpoint_bytes = leader.map_or(0, |leader| ENDPOINT_FIXED_BYTES + leader.endpoint.host.len());
            FetchWriter::with_capacity(version, correlation, EMPTY_RESPONSE_BYTES + endpoint_bytes)
        }
        _ => FetchWriter::begin(version, correlation, batches),
    };
    let buffer = &mut writer.buffer;
    buffer.put_i32(0); // throttle_time_ms
    buffer.put_i16(ErrorCode::None.code());
    buffer.put_i32(0); // session_id
    buffer.put_u8(ONE_ELEMENT);
    buffer.put_slice(names.topic_id.as_bytes());
    buffer.put_u8(ONE_ELEMENT);
    buffer.put_i32(0); // partition_index
    buffer.put_i16(response.error.code());
    buffer.put_i64(fetched.high_watermark.map_or(-1, Offset::as_i64));
    buffer.put_i64(-1); // last_stable_offset
    buffer.put_i64(fetched.log_start.as_i64());
    buffer.put_u8(NO_ELEMENTS); // aborted_transactions
    buffer.put_i32(-1); // preferred_read_replica
    writer.records(batches);

    let buffer = &mut writer.buffer;
    let has_leader = response.leader.is_some() || response.epoch.as_i32() != -1;
    buffer.put_u8(u8::from(!matches!(fetched.found, Fetched::Records(_))) + u8::from(has_leader));
    if let Fetched::Diverging { epoch, end } = fetched.found {
        buffer.put_slice(&[0, 13]);
        buffer.put_i32(epoch.as_i32());
        buffer.put_i64(end.as_i64());
        buffer.put_u8(NO_TAGS);
    }
    if has_leader {
        buffer.put_slice(&[1, 9]);
        buffer.put_i32(response.leader.map_or(-1, ReplicaId::as_i32));
        buffer.put_i32(response.epoch.as_i32());
        buffer.put_u8(NO_TAGS);
    }
    if let Fetched::Snapshot(id) = fetched.found {
        buffer.put_slice(&[2, 13]);
        buffer.put_i64(id.end.as_i64());
        buffer.put_i32(id.epoch.as_i32());
        buffer.put_u8(NO_TAGS);
    }
    buffer.put_u8(NO_TAGS);
    match leader {
        Some(leader) => write_endpoint(buffer, leader)?,
        None => buffer.put_u8(NO_TAGS),
    }
    Some(writer.finish())
}

fn write_endpoint(buffer: &mut BytesMut, leader: &LeaderAt) -> Option<()> {
    let host = leader.endpoint.host.as_bytes();
    let host_bytes = u8::try_from(host.len()).ok().filter(|&bytes| bytes < 100)?;
    buffer.put_slice(&[1, 0, host_bytes + 12, ONE_ELEMENT]);
    buffer.put_i32(leader.id.as_i32());
    buffer.put_u8(host_bytes + 1);
    buffer.put_slice(host);
    buffer.put_i32(i32::from(leader.endpoint.port));
    buffer.put_slice(&[NULL, NO_TAGS]);
    Some(())
}

/// The versions of Fetch that name the replica in a tagged field, which the peers of this software choose.
const VERSIONS: std::ops::RangeInclusive<i16> = 15..=18;
const API_VERSION_AND_CORRELATION_BYTES: usize = 8;
const UUID_BYTES: usize = 16;

// The exact sizes save an allocation for each frame: see `codec::sealed`.
/// A request without the client id, the cluster id and the tagged fields of the partition.
const REQUEST_FIXED_BYTES: usize = 109;
/// A response without records, a diverging epoch, a snapshot and an endpoint.
const EMPTY_RESPONSE_BYTES: usize = 87;
/// An endpoint without its host.
const ENDPOINT_FIXED_BYTES: usize = 14;

#[cfg(test)]
#[path = "replica_fetch_tests.rs"]
mod tests;
