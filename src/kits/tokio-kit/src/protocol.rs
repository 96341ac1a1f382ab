//! The simulator's messages and a node's outputs, as they are written in JSON.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::facts::{Members, SnapshotEvent, Stored, ViewChange};
use crate::network::Label;
use crate::{Bytes, NodeId};

/// The fields of all kinds of messages. serde reads a struct much faster than an enum with a tag.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Input {
    #[serde(rename = "type")]
    pub kind: Kind,
    pub world: u64,
    pub node: NodeId,
    pub now: u64,
    pub seed: u64,
    pub voters: BTreeSet<NodeId>,
    pub observers: BTreeSet<NodeId>,
    pub settings: BTreeMap<String, serde_json::Value>,
    pub files: BTreeMap<String, Bytes>,
    /// Replaces `files` for a core with disk errors.
    pub tree: Vec<SparseFile>,
    pub disk_full: u32,
    pub member: NodeId,
    pub src: NodeId,
    #[serde(alias = "value")]
    pub bytes: Bytes,
    pub msg_id: u64,
    pub limit: u64,
    pub id: u64,
    pub one_in: u32,
    pub max_ms: u64,
}

/// A file that has zeros outside its parts. The kit makes no directories and no links.
#[derive(Deserialize)]
pub struct SparseFile {
    path: String,
    length: usize,
    parts: Vec<Part>,
}

impl SparseFile {
    pub fn into_name_and_content(self) -> (String, Bytes) {
        let mut content = vec![0; self.length];
        for Part { at, bytes } in self.parts {
            content[at..][..bytes.len()].copy_from_slice(&bytes);
        }
        (self.path, content[..].into())
    }
}

#[derive(Deserialize)]
struct Part {
    at: usize,
    bytes: Bytes,
}

#[derive(Deserialize)]
#[serde(field_identifier, rename_all = "snake_case")]
pub enum Kind {
    Hello,
    Start,
    Tick,
    Message,
    Synced,
    SyncFailed,
    DiskFull,
    FailWrite,
    DiskOk,
    Append,
    Read,
    ChangeVoters,
    AddMember,
    RemoveMember,
    Resign,
    Shutdown,
    StallTasks,
    ResumeTasks,
    ListBlocked,
    Kill,
    End,
    Unknown(String),
}

impl Default for Kind {
    fn default() -> Self {
        Self::Unknown(String::new())
    }
}

/// The answers that are no list of outputs.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum Answer<'a> {
    HelloOk(&'a serde_json::Value),
    Error { code: u8, text: &'a str },
}

#[derive(Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
#[rustfmt::skip]
pub enum Output<'a> {
    Label(Label),
    Send { dest: NodeId, bytes: Bytes },
    Write { file: &'a str, at: usize, bytes: Bytes },
    WriteFailed { file: &'a str, error: &'a str },
    Truncate { file: &'a str, length: usize },
    Rename { file: &'a str, to: &'a str },
    Remove { file: &'a str },
    Sync { file: &'a str },
    SyncNames,
    BeginSync { id: u64, #[serde(skip_serializing_if = "Option::is_none")] file: Option<&'a str> },
    Stored { file: &'a str, #[serde(flatten)] content: &'a Stored },
    Recovered(&'a Stored),
    View(ViewChange),
    Members(&'a Members),
    Applied { end: u64, digest: u32 },
    Restored { end: u64, epoch: u64 },
    Snapshot { event: SnapshotEvent, end: u64, epoch: u64 },
    Cleaned { start: u64 },
    AppendOk { in_reply_to: u64, offset: u64 },
    ReadOk { in_reply_to: u64, records: Vec<(u64, Bytes)>, end: u64 },
    ChangeOk { in_reply_to: u64 },
    Error { in_reply_to: u64, code: u8, text: &'a str },
    Log { level: &'a str, text: &'a str },
    Stopped,
    Crashed { text: &'a str },
    Spins { text: &'a str },
}

pub fn write(line: &mut Vec<u8>, value: &impl Serialize) {
    serde_json::to_writer(line, value).expect("invariant: the keys of all maps are texts");
}

/// With this exit code the run is undecided. The last line on standard error is the reason.
pub const EXIT_UNDECIDED: i32 = 75;

/// With this exit code the node is in an endless loop. The last line on standard error names the place.
pub const EXIT_SPINS: i32 = 76;

// Maelstrom's error codes.
pub const NOT_SUPPORTED: u8 = 10;
pub const TEMPORARILY_UNAVAILABLE: u8 = 11;
pub const CRASH: u8 = 13;
