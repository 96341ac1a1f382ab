//! Reads the frames between a node and the clients of the workload, so that the judge relies on the frames and not on the node.
//!
//! These clients use the newest version that they speak, and name one partition. Of a request, only the first fields are read.

use std::time::Duration;

use bytes::Bytes;

use crate::check::ClientResponse;
use crate::check::step::{ClientRequest, ResponseFrame};
use crate::client::message::{Hint, Response};
use crate::client::snapshots::Chunk;
use crate::client::usual_frames::{expect_one_partition, read_leader};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::protocol::Api;
use crate::protocol::codec::{RequestStart, skip_client_id};
use crate::protocol::errors::{NONE, OFFSET_OUT_OF_RANGE};
use crate::protocol::fields::{Fields, NO_TAGS, NULL, ONE_ELEMENT};
use crate::protocol::special::LATEST;
use crate::sim::monitor::snapshot_frames::ChunkRequest;
use crate::time::Timestamp;

/// The request in a frame; `None` if no client of a workload sends such a frame.
pub fn request(frame: &[u8]) -> Option<ClientRequest> {
    let RequestStart { key, version, .. } = RequestStart::parse(frame).ok()?;
    let api = Api::find(key)?;
    if api == Api::FetchSnapshot {
        return ChunkRequest::parse(frame).map(|asked| ClientRequest::FetchSnapshot { epoch: Some(asked.epoch) });
    }
    let mut fields = Fields { rest: frame };
    skip_client_id(&mut fields)?;
    fields.expect(NO_TAGS)?;
    match api {
        Api::ApiVersions => Some(ClientRequest::ApiVersions),
        Api::InitProducerId => Some(ClientRequest::InitProducerId),
        Api::Metadata | Api::Produce | Api::Fetch | Api::ListOffsets if version != api.spoken().1 => None,
        Api::Metadata => Some(ClientRequest::Metadata),
        Api::Produce => produce(fields),
        Api::Fetch => fetch(fields),
        Api::ListOffsets => list_offsets(fields).map(|(epoch, _)| ClientRequest::ListOffsets { epoch }),
        _ => None,
    }
}

/// Whether this ListOffsets asks for the end of the log.
pub fn reads_end(frame: &[u8]) -> bool {
    let timestamp = || {
        let mut fields = Fields { rest: frame };
        skip_client_id(&mut fields)?;
        fields.expect(NO_TAGS)?;
        list_offsets(fields).map(|(_, timestamp)| timestamp)
    };
    matches!(request(frame), Some(ClientRequest::ListOffsets { .. })) && timestamp() == Some(LATEST)
}

/// A frame that a node sends to a client.
#[derive(Debug)]
pub struct ToClient<'a>(pub &'a Bytes);

impl ResponseFrame for ToClient<'_> {
    fn read(&self, request: &ClientRequest) -> Option<ClientResponse> {
        let named = |leader, epoch| Some((Epoch::from_i32(epoch)?, ReplicaId::from_i32(leader)));
        let api = match request {
            ClientRequest::FetchSnapshot { .. } => {
                let (_, Chunk { error, leader, .. }) = Chunk::parse(self.0)?;
                let leader = leader.and_then(|(leader, epoch)| named(leader, epoch));
                return Some(ClientResponse { error, leader, high_watermark: None });
            }
            ClientRequest::Produce { .. } => Api::Produce,
            ClientRequest::Fetch { .. } => Api::Fetch,
            ClientRequest::ListOffsets { .. } => Api::ListOffsets,
            ClientRequest::Metadata => match read_leader(Api::Metadata.spoken().1, self.0) {
                Some((error, leader, epoch)) => {
                    return Some(ClientResponse { error, leader: named(leader, epoch), high_watermark: None });
                }
                None => Api::Metadata,
            },
            ClientRequest::ApiVersions | ClientRequest::InitProducerId => return None,
        };
        let hinted = |hint: Option<Hint>| hint.and_then(|hint| named(hint.leader, hint.epoch));
        let (error, leader, high_watermark) = match Response::parse(api, api.spoken().1, self.0).ok()?.1 {
            Response::Produce { error, hint, .. } => (error, hinted(hint), None),
            Response::Fetch { error, high_watermark, hint, .. } => {
                (error, hinted(hint), Offset::from_i64(high_watermark))
            }
            Response::Tail { error, .. } => (error, None, None),
            Response::Metadata { error, leader, epoch, .. } => (error, named(leader, epoch), None),
            Response::ApiVersions { .. } | Response::InitProducerId { .. } | Response::FetchSnapshot(_) => return None,
        };
        Some(ClientResponse { error, leader, high_watermark })
    }

    /// No response of another API begins as that of a Fetch does.
    fn refused_below(&self) -> Option<Offset> {
        let mut fields = Fields { rest: self.0 };
        let _correlation_tags_and_throttle_time = fields.bytes(9)?;
        let (NONE, _session) = (fields.i16()?, fields.i32()?) else { return None };
        expect_one_partition(&mut fields)?;
        let (OFFSET_OUT_OF_RANGE, _high_watermark_and_stable_offset) = (fields.i16()?, fields.bytes(16)?) else {
            return None;
        };
        Offset::from_i64(fields.i64()?)
    }
}

/// The leader epoch and the timestamp.
fn list_offsets(mut fields: Fields<'_>) -> Option<(Option<Epoch>, i64)> {
    let _replica_and_isolation_level = fields.bytes(5)?;
    skip_to_partition(&mut fields)?;
    Some((Epoch::from_i32(fields.i32()?), fields.i64()?))
}

fn produce(mut fields: Fields<'_>) -> Option<ClientRequest> {
    fields.expect(NULL)?; // transactional_id
    let (acks, timeout) = (fields.i16()?, millis(fields.i32()?)?);
    skip_to_partition(&mut fields)?;
    let mut batch = Fields { rest: fields.compact_bytes()? };
    let _up_to_magic = batch.bytes(17)?;
    let checksum = u32::from_be_bytes(batch.array()?);
    let _attributes_and_last_offset_delta = batch.bytes(6)?;
    Some(ClientRequest::Produce { acks, timeout, checksum, timestamp: Timestamp(batch.i64()?) })
}

fn fetch(mut fields: Fields<'_>) -> Option<ClientRequest> {
    let (_replica, wait_max) = (fields.i32()?, millis(fields.i32()?)?);
    let _limits_isolation_level_and_session = fields.bytes(17)?;
    skip_to_partition(&mut fields)?;
    let (epoch, from) = (Epoch::from_i32(fields.i32()?), Offset::from_i64(fields.i64()?)?);
    Some(ClientRequest::Fetch { epoch, from, wait_max })
}

/// Skips the only topic, and the index of its only partition.
fn skip_to_partition(fields: &mut Fields<'_>) -> Option<()> {
    fields.expect(ONE_ELEMENT)?;
    let _topic = fields.compact_bytes()?;
    fields.expect(ONE_ELEMENT)?;
    fields.i32().map(drop)
}

fn millis(count: i32) -> Option<Duration> {
    u64::try_from(count).ok().map(Duration::from_millis)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::client::codec::batch_bytes;
    use crate::client::message::Request;
    use crate::record::BatchBuilder;

    fn read(asked: &Request) -> Option<ClientRequest> {
        request(&asked.encode(asked.api().spoken().1, 9, &"a client".into()).into_payload())
    }

    #[test]
    fn every_request_of_a_client_is_read() {
        let (topic, time, epoch) = (|| "topic".into(), Duration::from_millis(70), Some(Epoch(4)));
        let mut builder = BatchBuilder::new(Timestamp(55));
        builder.push(None, Some(b"value"));
        let batch = builder.build();
        assert_eq!(
            read(&Request::Produce { topic: topic(), records: batch_bytes(&batch), timeout: time, acks: -1 }),
            Some(ClientRequest::Produce {
                acks: -1,
                timeout: time,
                checksum: batch.header.crc,
                timestamp: Timestamp(55)
            })
        );
        assert_eq!(
            read(&Request::Fetch { topic: topic(), leader_epoch: 4, from: Offset(8), wait_max: time, bytes_max: 9 }),
            Some(ClientRequest::Fetch { epoch, from: Offset(8), wait_max: time })
        );
        assert_eq!(
            read(&Request::Tail { topic: topic(), leader_epoch: 4 }),
            Some(ClientRequest::ListOffsets { epoch })
        );
        assert_eq!(read(&Request::Metadata { topic: topic() }), Some(ClientRequest::Metadata));
        assert_eq!(read(&Request::ApiVersions), Some(ClientRequest::ApiVersions));
        assert_eq!(read(&Request::InitProducerId), Some(ClientRequest::InitProducerId));
    }
}
