//! The reads of a session for which [`Invocation`](crate::client::Invocation) has no variant: the start of the log, and a snapshot.
//!
//! The session retries and ends such a read as it does a `Tail`. Only its requests and its result differ.

use bytes::Bytes;
use kafka_protocol::protocol::StrBytes;

use crate::client::later::{Chunk, LaterRequest, LogStart};
use crate::log::SnapshotId;
use crate::protocol::ConnectionId;

/// A read under way.
#[derive(Clone, Debug)]
pub(crate) enum LaterRead {
    /// Ask for the start of the leader's log. Ends with that offset as a `Completion::Tail`.
    Earliest,
    /// Fetch a whole snapshot. Ends with the snapshot's end as a `Completion::Tail`, and with [`Detail::Snapshot`].
    Snapshot(Download),
}

/// The part of a result that a `Completion` has no room for.
#[derive(Clone, Debug)]
pub(crate) enum Detail {
    /// A Fetch has failed because its offset is below this start.
    BelowStart(LogStart),
    /// The file of a snapshot.
    Snapshot(SnapshotId, Bytes),
}

/// The bytes of a snapshot so far.
#[derive(Clone, Debug)]
pub(crate) struct Download {
    id: SnapshotId,
    /// The connection and the leader epoch of the last request.
    source: Option<(ConnectionId, i32)>,
    bytes: Vec<u8>,
}

impl LaterRead {
    /// A download that has no bytes yet.
    pub fn snapshot(id: SnapshotId) -> LaterRead {
        LaterRead::Snapshot(Download { id, source: None, bytes: Vec::new() })
    }

    /// The next request, for this connection and leader epoch.
    pub fn request(&mut self, topic: StrBytes, source: (ConnectionId, i32), bytes_max: usize) -> LaterRequest {
        let leader_epoch = source.1;
        let LaterRead::Snapshot(download) = self else { return LaterRequest::Earliest { topic, leader_epoch } };
        // The snapshots of two nodes may differ in their bytes, although they have the same id.
        if download.source.replace(source) != Some(source) {
            download.bytes.clear();
        }
        LaterRequest::Chunk { topic, leader_epoch, id: download.id, position: download.bytes.len(), bytes_max }
    }
}

impl Download {
    /// Takes a chunk without an error. Returns the file when it is complete, and an error if the chunk does not continue it.
    pub fn on_chunk(&mut self, chunk: &Chunk) -> Result<Option<(SnapshotId, Bytes)>, String> {
        let (&Chunk { size, position, .. }, count, expected) =
            (chunk, chunk.bytes.len() as i64, self.bytes.len() as i64);
        if position != expected || position + count > size {
            return Err(format!("{count} bytes at {position} of a snapshot of {size}, where {expected} was expected"));
        }
        self.bytes.extend_from_slice(&chunk.bytes);
        Ok((position + count == size).then(|| (self.id, std::mem::take(&mut self.bytes).into())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{Epoch, Offset};

    #[test]
    fn a_download_begins_again_at_another_leader_and_takes_only_the_next_bytes() {
        let mut read = LaterRead::snapshot(SnapshotId { end: Offset(9), epoch: Epoch(1) });
        let mut fetch = |connection, position| {
            let request = read.request(StrBytes::default(), (ConnectionId(connection), 1), 2);
            let (LaterRequest::Chunk { position: asked, .. }, LaterRead::Snapshot(download)) = (request, &mut read)
            else {
                panic!("a chunk is requested")
            };
            let chunk = Chunk { size: 4, position, bytes: Bytes::from_static(b"ab"), ..Chunk::default() };
            (asked, download.on_chunk(&chunk).map(|file| file.map(|(_, file)| file.len())).ok())
        };
        assert_eq!(fetch(1, 0), (0, Some(None)));
        assert_eq!(fetch(2, 0), (0, Some(None)));
        assert_eq!(fetch(2, 1), (2, None));
        assert_eq!(fetch(2, 2), (2, Some(Some(4))));
    }
}
