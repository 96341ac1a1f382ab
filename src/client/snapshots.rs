//! A session finds the start offset of a cleaned log, and downloads the snapshot that replaces the deleted records.
//!
//! A leader refuses a Fetch below the start of its log with OFFSET_OUT_OF_RANGE. kraftbed's node adds the start and the
//! id of its newest snapshot; a Kafka broker adds neither, and its clients ask for the earliest offset.

use bytes::Bytes;
use kafka_protocol::messages::FetchResponse;

use crate::client::usual_frames::expect_one_partition;
use crate::ids::{Epoch, Offset};
use crate::log::SnapshotId;
use crate::protocol::fields::{Fields, NO_TAGS};
use crate::protocol::{Api, ConnectionId, codec, errors, schema};

/// The start of a leader's log, and the snapshot that stands for the records below it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LogStart {
    pub offset: Offset,
    pub snapshot: Option<SnapshotId>,
}

/// A response to FetchSnapshot. With an error, it has no size, position or bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chunk {
    pub error: i16,
    /// The size of the whole snapshot.
    pub size: i64,
    pub position: i64,
    pub bytes: Bytes,
    /// The leader's id and epoch, −1 if unknown. `None` if the response has no partition.
    pub leader: Option<(i32, i32)>,
}

/// The bytes of a snapshot so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Download {
    /// The connection and the leader epoch of the last request.
    source: Option<(ConnectionId, i32)>,
    bytes: Vec<u8>,
}

impl LogStart {
    /// The start of the log in a Fetch response, if it names one.
    pub fn parse(version: i16, frame: &Bytes) -> Option<LogStart> {
        let (_, body): (_, FetchResponse) =
            codec::decode_response_frame(Api::Fetch, &schema::FETCH_RESPONSE, version, frame).ok()?;
        let partition = body.responses.first()?.partitions.first()?;
        let (end, epoch) =
            (Offset::from_i64(partition.snapshot_id.end_offset), Epoch::from_i32(partition.snapshot_id.epoch));
        let snapshot = end.zip(epoch).map(|(end, epoch)| SnapshotId { end, epoch });
        Some(LogStart { offset: Offset::from_i64(partition.log_start_offset)?, snapshot })
    }
}

impl Chunk {
    /// Decodes a response to FetchSnapshot, of any version. Returns it with its correlation id.
    pub fn parse(frame: &Bytes) -> Option<(i32, Chunk)> {
        let mut fields = Fields { rest: frame };
        let correlation = fields.i32()?;
        fields.expect(NO_TAGS)?;
        let (_throttle_time, error) = (fields.i32()?, fields.i16()?);
        if error != errors::NONE {
            return Some((correlation, Chunk { error, ..Chunk::default() }));
        }
        expect_one_partition(&mut fields)?;
        let (error, _id) = (fields.i16()?, fields.bytes(12)?);
        fields.expect(NO_TAGS)?;
        let (size, position) = (fields.i64()?, fields.i64()?);
        let length = fields.varint()?.saturating_sub(1);
        let bytes = frame.slice_ref(fields.bytes(length as usize)?);
        let leader = fields.first_tag().and_then(|mut tag| tag.i32().zip(tag.i32())).or(Some((-1, -1)));
        Some((correlation, Chunk { error, size, position, bytes, leader }))
    }
}

impl Download {
    /// The position of the next request, which goes over this connection to the leader of this epoch.
    pub fn next_position(&mut self, connection: ConnectionId, leader_epoch: i32) -> usize {
        // The snapshots of two nodes may differ in their bytes, although they have the same id.
        if self.source.replace((connection, leader_epoch)) != Some((connection, leader_epoch)) {
            self.bytes.clear();
        }
        self.bytes.len()
    }

    /// Takes a chunk without an error. Returns the file when it is complete, and an error if the chunk does not
    /// continue it.
    pub fn on_chunk(&mut self, chunk: &Chunk) -> Result<Option<Bytes>, String> {
        let (&Chunk { size, position, .. }, count, expected) =
            (chunk, chunk.bytes.len() as i64, self.bytes.len() as i64);
        if position != expected || position + count > size {
            return Err(format!("{count} bytes at {position} of a snapshot of {size}, where {expected} was expected"));
        }
        self.bytes.extend_from_slice(&chunk.bytes);
        Ok((position + count == size).then(|| std::mem::take(&mut self.bytes).into()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_download_begins_again_at_another_leader_and_takes_only_the_next_bytes() {
        let mut download = Download::default();
        let mut fetch = |connection, position| {
            let asked = download.next_position(ConnectionId(connection), 1);
            let chunk = Chunk { size: 4, position, bytes: Bytes::from_static(b"ab"), ..Chunk::default() };
            (asked, download.on_chunk(&chunk).map(|file| file.map(|file| file.len())).ok())
        };
        assert_eq!(fetch(1, 0), (0, Some(None)));
        assert_eq!(fetch(2, 0), (0, Some(None)));
        assert_eq!(fetch(2, 1), (2, None));
        assert_eq!(fetch(2, 2), (2, Some(Some(4))));
    }
}
