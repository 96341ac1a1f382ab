//! Encodes and decodes the messages of a repair (R27), as tagged fields that Kafka and earlier releases skip.
//!
//! ```text
//!  ApiVersions request   the sender's address, as text
//!  Fetch request         witness (8)   0, or 1 with the snapshot's end (8), epoch (4) and the position (8)
//!  Fetch response        0, or 1 for a tentative or 2 for a final log id (8)   1 with a leader, else 0   start (8)   end (8)
//!                        committed (8)   last epoch (4)   epoch at the witness or -1 (4)
//!                        0, or 1 with the snapshot's end (8), epoch (4) and size (8)
//!                        size (4) and text of the voters' addresses, with commas between   the chunk
//! ```

use std::collections::BTreeMap;
use std::time::Duration;

use bytes::{Buf, BufMut, Bytes, BytesMut};
use kafka_protocol::messages::{ApiVersionsRequest, FetchRequest, FetchResponse, fetch_response};

use crate::ids::{Endpoint, Epoch, Offset};
use crate::log::{LogId, LogIdentity, SnapshotId};
use crate::node::repair::message::{CopyRequest, CopyResponse, Holding};
use crate::node::wire::names::Names;
use crate::node::wire::{answers, translate};
use crate::protocol::{Api, Frame, codec, schema};
use crate::raft::Request;
use crate::raft::message::{self, SaidHighWatermark};
use crate::record::control::OWN_TAG;
use crate::record::{DecodeError, RecordBatch};

/// The tagged field of ApiVersions by which a node that stands still learns the address of a peer.
pub(crate) fn address_field(own: &Endpoint) -> BTreeMap<i32, Bytes> {
    BTreeMap::from([(OWN_TAG.into(), own.to_string().into())])
}

/// The address in that field.
pub(crate) fn read_address(request: &ApiVersionsRequest) -> Option<Endpoint> {
    Endpoint::parse(std::str::from_utf8(request.unknown_tagged_fields.get(&OWN_TAG.into())?).ok()?)
}

/// `None` if the version has no tagged fields.
pub(crate) fn write_request(request: &CopyRequest, version: i16, correlation: i32, names: &Names) -> Option<Frame> {
    if !Api::Fetch.offer().is_flexible(version) {
        return None;
    }
    let fetch = message::FetchRequest {
        replica: None,
        epoch: request.epoch,
        offset: Some(request.offset),
        last_epoch: Some(request.previous_epoch),
        high_watermark: SaidHighWatermark::Unsaid,
        max_wait: Duration::ZERO,
        max_bytes: request.bytes_max,
    };
    let mut body = translate::fetch_call(&fetch, version, names);
    // An earlier release takes the request for a consumer's.
    body.topics[0].partitions[0].partition_max_bytes = body.max_bytes;
    let mut field = BytesMut::new();
    field.put_u64(request.witness.0);
    put_snapshot(request.chunk, &mut field);
    body.unknown_tagged_fields.insert(OWN_TAG.into(), field.freeze());
    Some(codec::encode_request(Api::Fetch, version, correlation, &names.client, &body))
}

/// The request for a copy in a Fetch; `None` for any other Fetch.
pub(crate) fn read_request(
    asked: &FetchRequest,
    version: i16,
    names: &Names,
) -> Option<Result<CopyRequest, translate::Refused>> {
    let mut field = asked.unknown_tagged_fields.get(&OWN_TAG.into())?.clone();
    let fetch = match translate::fetch(asked, version, names) {
        Ok(Request::Fetch(fetch)) => fetch,
        Ok(_) => unreachable!("a Fetch is translated to a Fetch"),
        Err(refused) => return Some(Err(refused)),
    };
    Some(Ok(CopyRequest {
        epoch: fetch.epoch,
        offset: fetch.offset?,
        previous_epoch: fetch.last_epoch?,
        witness: take_offset(&mut field)?,
        bytes_max: fetch.max_bytes,
        chunk: take_snapshot(&mut field)?,
    }))
}

pub(crate) fn write_response(
    holding: &Holding,
    batches: &[RecordBatch],
    (version, correlation): (i16, i32),
    names: &Names,
) -> Frame {
    let mut records = Vec::new();
    batches.iter().for_each(|batch| batch.copy_to(&mut records));
    let partition = fetch_response::PartitionData::default()
        .with_log_start_offset(holding.start.as_i64())
        .with_records(Some(records.into()));
    let topic = fetch_response::FetchableTopicResponse::default().with_partitions(vec![partition]);
    let topic = topic.with_topic(names.topic.clone()).with_topic_id(names.topic_id);
    let mut body = FetchResponse::default().with_responses(vec![topic]);
    body.unknown_tagged_fields.insert(OWN_TAG.into(), holding_field(holding));
    codec::encode_response(Api::Fetch, version, correlation, &body)
}

/// Decodes the response to a request that was sent with epoch `asked_in`. `rest` begins after the correlation id.
pub(crate) fn read_response(
    rest: Bytes,
    version: i16,
    asked_in: Epoch,
    names: &Names,
) -> Result<CopyResponse, DecodeError> {
    let frame_bytes = rest.len();
    let mut body: FetchResponse = codec::decode_response(Api::Fetch, &schema::FETCH_RESPONSE, version, rest)?;
    let malformed = || DecodeError::new(0, "tagged field of a repair", "the description of a log", "other bytes");
    let field = body.unknown_tagged_fields.remove(&OWN_TAG.into());
    let holding = field.map(|field| read_holding(field).ok_or_else(malformed)).transpose()?;
    Ok(CopyResponse { fetched: answers::of_fetch(body, frame_bytes, asked_in, names)?, holding })
}

fn holding_field(holding: &Holding) -> Bytes {
    let mut field = BytesMut::new();
    match holding.identity {
        None => field.put_u8(0),
        Some(identity) => {
            field.put_u8(1 + u8::from(identity.final_id().is_some()));
            field.put_u64(identity.id().0);
        }
    }
    field.put_u8(holding.has_leader.into());
    [holding.start, holding.end, holding.committed].iter().for_each(|offset| field.put_u64(offset.0));
    field.put_i32(holding.last_epoch.as_i32());
    field.put_i32(holding.witness_epoch.map_or(-1, Epoch::as_i32));
    put_snapshot(holding.snapshot, &mut field);
    let voters = Vec::from_iter(holding.voters.iter().map(Endpoint::to_string)).join(",");
    field.put_u32(voters.len() as u32);
    field.put_slice(voters.as_bytes());
    field.put_slice(&holding.chunk);
    field.freeze()
}

fn read_holding(mut field: Bytes) -> Option<Holding> {
    let identity = match field.try_get_u8().ok()? {
        0 => None,
        1 => Some(LogIdentity::Tentative(LogId(field.try_get_u64().ok()?))),
        _ => Some(LogIdentity::Final(LogId(field.try_get_u64().ok()?))),
    };
    let has_leader = field.try_get_u8().ok()? != 0;
    let (start, end, committed) = (take_offset(&mut field)?, take_offset(&mut field)?, take_offset(&mut field)?);
    let last_epoch = Epoch::from_i32(field.try_get_i32().ok()?)?;
    let witness_epoch = Epoch::from_i32(field.try_get_i32().ok()?);
    let snapshot = take_snapshot(&mut field)?;
    let voters_bytes = field.try_get_u32().ok()? as usize;
    let voters = std::str::from_utf8(field.get(..voters_bytes)?).ok()?.split(',').filter_map(Endpoint::parse).collect();
    let chunk = field.slice(voters_bytes..);
    Some(Holding { identity, has_leader, start, end, committed, last_epoch, witness_epoch, snapshot, chunk, voters })
}

/// Writes the id of a snapshot with a position or a size.
fn put_snapshot(snapshot: Option<(SnapshotId, u64)>, field: &mut BytesMut) {
    field.put_u8(snapshot.is_some().into());
    if let Some((id, bytes)) = snapshot {
        field.put_u64(id.end.0);
        field.put_i32(id.epoch.as_i32());
        field.put_u64(bytes);
    }
}

/// `None` if the field is malformed.
fn take_snapshot(field: &mut Bytes) -> Option<Option<(SnapshotId, u64)>> {
    if field.try_get_u8().ok()? == 0 {
        return Some(None);
    }
    let id = SnapshotId { end: take_offset(field)?, epoch: Epoch::from_i32(field.try_get_i32().ok()?)? };
    Some(Some((id, field.try_get_u64().ok()?)))
}

fn take_offset(field: &mut Bytes) -> Option<Offset> {
    Offset::from_i64(field.try_get_i64().ok()?)
}
