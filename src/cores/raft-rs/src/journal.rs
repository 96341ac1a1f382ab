//! The node's write-ahead log: one file of records, each of them what the core wants to be durable at one time.
//!
//! ```text
//! | length, 4 bytes | CRC-32 of the rest, 4 bytes | a Message with the term, the vote as `to`, the commit index and entries |
//! ```

use protobuf::Message as _;
use raft::prelude::{Entry, HardState, Message};
use raft::storage::MemStorage;
use serde_json::{Value, json};

use crate::conversation::{Input, Outputs, decode, encode};

/// The file, and its content in memory for the core.
pub struct Journal {
    pub storage: MemStorage,
    length: usize,
}

impl Journal {
    /// Reads the records up to the first one that a power loss has torn, and cuts the file there.
    pub fn open(start: &Input, out: &mut Outputs) -> Journal {
        let from_one = |nodes: &[u64]| Vec::from_iter(nodes.iter().map(|node| node + 1));
        let storage = MemStorage::new_with_conf_state((from_one(&start.voters), from_one(&start.observers)));
        let (mut journal, mut entries) = (Journal { storage, length: 0 }, Vec::<Entry>::new());
        let file = start.files.get(FILE).map(|content| decode(content)).unwrap_or_default();
        while let Some(body) = record_at(&file[journal.length..]) {
            let saved = Message::parse_from_bytes(body).expect("a record with a valid checksum");
            let hard = HardState { term: saved.term, vote: saved.to, commit: saved.commit, ..HardState::default() };
            journal.remember(&hard, &saved.entries);
            entries.truncate(saved.entries.first().map_or(usize::MAX, |first| first.index as usize - 1));
            entries.extend(saved.entries);
            journal.length += HEADER_BYTES + body.len();
        }
        out.push(journal.describe("recovered", &entries));
        out.push(json!({"type": "write", "file": FILE, "at": 0, "bytes": ""}));
        out.push(json!({"type": "truncate", "file": FILE, "length": journal.length}));
        // The records may be in the file only because the process, and not the machine, has stopped.
        out.extend([Journal::sync(), json!({"type": "sync_names"})]);
        journal
    }

    /// Writes a record, and tells the simulator its meaning.
    pub fn save(&mut self, hard: Option<&HardState>, entries: &[Entry], out: &mut Outputs) {
        if hard.is_none() && entries.is_empty() {
            return;
        }
        let hard = hard.cloned().unwrap_or_else(|| self.storage.rl().hard_state().clone());
        self.remember(&hard, entries);
        let saved = Message {
            term: hard.term,
            to: hard.vote,
            commit: hard.commit,
            entries: entries.into(),
            ..Message::default()
        };
        let body = saved.write_to_bytes().expect("a message has bytes");
        let record = [&(body.len() as u32).to_be_bytes()[..], &crc32fast::hash(&body).to_be_bytes(), &body].concat();
        out.push(json!({"type": "write", "file": FILE, "at": self.length, "bytes": encode(&record)}));
        out.push(self.describe("stored", entries));
        self.length += record.len();
    }

    /// The output that makes all records durable.
    pub fn sync() -> Value {
        json!({"type": "sync", "file": FILE})
    }

    fn remember(&self, hard: &HardState, entries: &[Entry]) {
        self.storage.wl().append(entries).expect("the entries continue the log");
        self.storage.wl().set_hardstate(hard.clone());
    }

    fn describe(&self, kind: &str, entries: &[Entry]) -> Value {
        let HardState { term, vote, .. } = *self.storage.rl().hard_state();
        let mut output = json!({"type": kind, "file": FILE, "epoch": term, "vote": vote.checked_sub(1)});
        if let Some(first) = entries.first() {
            output["from"] = (first.index - 1).into();
            output["entries"] = entries.iter().map(|entry| json!([entry.term, crc32fast::hash(&entry.data)])).collect();
        }
        output
    }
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
