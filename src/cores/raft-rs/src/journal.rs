//! The node's write-ahead log: one file of records that only grows. Each record is one [`Store::update`].
//!
//! ```text
//! | length, 4 bytes | CRC-32 of the rest, 4 bytes | a Message: term, the vote as `to`, commit index, snapshot, entries |
//! ```

use protobuf::Message as _;
use raft::prelude::{Entry, HardState, Message, Snapshot};
use serde_json::{Value, json};

use crate::conversation::{Input, Outputs, decode, encode};
use crate::store::Store;
use crate::{clients, members};

pub struct Journal {
    length: usize,
}

impl Journal {
    /// Reads the records into the store, up to the first one that a power loss has torn, and cuts the file there.
    pub fn open(start: &Input, store: &mut Store, out: &mut Outputs) -> Journal {
        let (file, mut length) = (start.files.get(FILE).map(|content| decode(content)).unwrap_or_default(), 0);
        while let Some(body) = record_at(&file[length..]) {
            let saved = Message::parse_from_bytes(body).expect("a record with a valid checksum");
            let hard = HardState { term: saved.term, vote: saved.to, commit: saved.commit, ..HardState::default() };
            store.update(hard, saved.get_snapshot(), &saved.entries);
            length += HEADER_BYTES + body.len();
        }
        out.push(describe("recovered", store, &store.snapshot, store.tail()));
        out.push(json!({"type": "write", "file": FILE, "at": 0, "bytes": ""}));
        out.push(json!({"type": "truncate", "file": FILE, "length": length}));
        // The records may be in the file only because the process, and not the machine, has stopped.
        out.extend([Journal::sync(), json!({"type": "sync_names"})]);
        Journal { length }
    }

    /// Writes an update that the store has got, and tells the simulator its meaning.
    pub fn write(&mut self, store: &Store, snapshot: &Snapshot, entries: &[Entry], out: &mut Outputs) {
        let HardState { term, vote, commit, .. } = store.hard;
        let mut saved = Message { term, to: vote, commit, entries: entries.into(), ..Message::default() };
        saved.set_snapshot(snapshot.clone());
        let body = saved.write_to_bytes().expect("a message has bytes");
        let record = [&(body.len() as u32).to_be_bytes()[..], &crc32fast::hash(&body).to_be_bytes(), &body].concat();
        out.push(json!({"type": "write", "file": FILE, "at": self.length, "bytes": encode(&record)}));
        out.push(describe("stored", store, snapshot, entries));
        self.length += record.len();
    }

    /// The output that makes all records durable.
    pub fn sync() -> Value {
        json!({"type": "sync", "file": FILE})
    }

    /// The same in the background. The message `synced` brings the `id` back.
    pub fn begin_sync(id: u64) -> Value {
        json!({"type": "begin_sync", "file": FILE, "id": id})
    }
}

fn describe(kind: &str, store: &Store, snapshot: &Snapshot, entries: &[Entry]) -> Value {
    let mut output =
        json!({"type": kind, "file": FILE, "epoch": store.hard.term, "vote": store.hard.vote.checked_sub(1)});
    let last = snapshot.get_metadata();
    if !snapshot.is_empty() {
        output["snapshot"] = json!({"end": last.index, "epoch": last.term, "digest": clients::digest_in(snapshot)});
        output["start"] = last.index.into();
    }
    if !snapshot.is_empty() || !entries.is_empty() {
        let describe = |entry: &Entry| match members::is_change(entry) {
            true => json!([entry.term, 0, members::after(entry, store)]),
            false => json!([entry.term, crc32fast::hash(&entry.data)]),
        };
        output["from"] = entries.first().map_or(last.index, |first| first.index - 1).into();
        output["entries"] = entries.iter().map(describe).collect();
    }
    output
}

/// The body of the record at the beginning of these bytes, if it is whole.
fn record_at(bytes: &[u8]) -> Option<&[u8]> {
    let (length, rest) = bytes.split_first_chunk()?;
    let (checksum, rest) = rest.split_first_chunk()?;
    let body = rest.get(..u32::from_be_bytes(*length) as usize)?;
    (!body.is_empty() && crc32fast::hash(body) == u32::from_be_bytes(*checksum)).then_some(body)
}

const FILE: &str = "journal";
const HEADER_BYTES: usize = 8;
