//! The state machine of a node, a list of values, and the operations on it that have no answer yet.

use std::collections::BTreeMap;

use raft::ReadState;
use raft::prelude::{Entry, Snapshot};
use serde_json::json;

use crate::conversation::{Input, Outputs, encode};
use crate::members;

/// The clients of one process.
#[derive(Default)]
pub struct Clients {
    /// The offset of the first value. A snapshot has only the digest of the values before it.
    start: u64,
    /// Entries that leaders add for themselves have none.
    values: Vec<Option<String>>,
    digest: crc32fast::Hasher,
    /// The bytes that were applied since the last snapshot.
    pub unsaved_bytes: usize,
    /// The `msg_id` of each append and change of members, by the index of its entry.
    pub proposals: BTreeMap<u64, u64>,
    /// By their context.
    reads: BTreeMap<Vec<u8>, Read>,
}

struct Read {
    id: u64,
    offset: u64,
    limit: usize,
    /// The index that the leader has confirmed. The read is linearizable when the state machine has reached it.
    index: Option<u64>,
}

impl Clients {
    /// Returns the context of the read. It has the process's seed, because each start numbers operations from 1 again.
    pub fn begin_read(&mut self, input: &Input, seed: u64) -> Vec<u8> {
        let context = [seed, input.node, input.msg_id].map(u64::to_be_bytes).concat();
        let read = Read { id: input.msg_id, offset: input.offset, limit: input.limit, index: None };
        self.reads.insert(context.clone(), read);
        context
    }

    /// Takes the leader's answers to reads.
    pub fn confirm(&mut self, states: Vec<ReadState>) {
        for state in states {
            self.reads.entry(state.request_ctx).and_modify(|read| read.index = Some(state.index));
        }
    }

    /// Takes a committed entry into the state machine, and answers its proposal.
    pub fn apply(&mut self, entry: &Entry, out: &mut Outputs) {
        let value = if members::is_change(entry) { &[] } else { &entry.data[..] };
        self.digest.update(value);
        self.values.push((!value.is_empty()).then(|| encode(value)));
        self.unsaved_bytes += entry.data.len();
        out.extend(self.proposals.remove(&entry.index).map(|id| match members::is_change(entry) {
            true => json!({"type": "change_ok", "in_reply_to": id}),
            false => json!({"type": "append_ok", "in_reply_to": id, "offset": entry.index - 1}),
        }));
    }

    /// The state and its index. The caller adds the term and the members.
    pub fn snapshot(&mut self) -> Snapshot {
        let data = self.digest.clone().finalize().to_be_bytes().to_vec().into();
        let mut snapshot = Snapshot { data, ..Snapshot::default() };
        snapshot.mut_metadata().index = self.end();
        self.unsaved_bytes = 0;
        snapshot
    }

    /// Takes the state of a snapshot, unless that is empty.
    pub fn restore(&mut self, snapshot: &Snapshot, out: &mut Outputs) {
        if !snapshot.is_empty() {
            (self.start, self.values, self.unsaved_bytes) = (snapshot.get_metadata().index, Vec::new(), 0);
            self.digest = crc32fast::Hasher::new_with_initial(digest_in(snapshot));
            out.push(json!({"type": "restored", "end": self.start, "epoch": snapshot.get_metadata().term}));
        }
    }

    /// Answers the reads whose index the state machine has reached.
    pub fn answer_reads(&mut self, out: &mut Outputs) {
        let end = self.end();
        self.reads.retain(|_, read| {
            let is_due = read.index.is_some_and(|index| index <= end);
            if is_due {
                let record = |at| Some((at, self.values[(at - self.start) as usize].as_ref()?));
                let records = Vec::from_iter((read.offset.max(self.start)..end).filter_map(record).take(read.limit));
                out.push(json!({"type": "read_ok", "in_reply_to": read.id, "records": records, "end": end}));
            }
            !is_due
        });
    }

    /// Fails all operations, because their leader is gone.
    pub fn fail(&mut self, out: &mut Outputs) {
        let proposals = std::mem::take(&mut self.proposals).into_values().map(|id| (id, 13));
        let reads = std::mem::take(&mut self.reads).into_values().map(|read| (read.id, 11));
        for (id, code) in proposals.chain(reads) {
            out.push(json!({"type": "error", "in_reply_to": id, "code": code, "text": "the leader has changed"}));
        }
    }

    pub fn tell_applied(&self, out: &mut Outputs) {
        out.push(json!({"type": "applied", "end": self.end(), "digest": self.digest.clone().finalize()}));
    }

    /// The index of the last applied entry.
    pub fn end(&self) -> u64 {
        self.start + self.values.len() as u64
    }
}

pub fn digest_in(snapshot: &Snapshot) -> u32 {
    u32::from_be_bytes(snapshot.data[..].try_into().expect("a snapshot of four bytes"))
}
