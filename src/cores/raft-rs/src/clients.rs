//! The state machine of a node, a list of values, and the operations on it that have no answer yet.

use std::collections::BTreeMap;

use raft::ReadState;
use raft::prelude::Entry;
use serde_json::json;

use crate::conversation::{Input, Outputs, encode};

/// The clients of one process.
#[derive(Default)]
pub struct Clients {
    /// By offset. Entries that leaders add for themselves have none.
    values: Vec<Option<String>>,
    digest: crc32fast::Hasher,
    /// The `msg_id` of each append, by the index of its entry.
    pub appends: BTreeMap<u64, u64>,
    /// By their context.
    reads: BTreeMap<Vec<u8>, Read>,
}

struct Read {
    id: u64,
    offset: usize,
    limit: usize,
    /// The index that the leader has confirmed. The read is linearizable when the state machine has reached it.
    index: Option<u64>,
}

impl Clients {
    /// Returns the context of the read. It has the process's seed, because each start numbers operations from 1 again.
    pub fn begin_read(&mut self, input: &Input, seed: u64) -> Vec<u8> {
        let context = [seed, input.node, input.msg_id].map(u64::to_be_bytes).concat();
        let read = Read { id: input.msg_id, offset: input.offset as usize, limit: input.limit, index: None };
        self.reads.insert(context.clone(), read);
        context
    }

    /// Takes the leader's answers to reads.
    pub fn confirm(&mut self, states: Vec<ReadState>) {
        for state in states {
            self.reads.entry(state.request_ctx).and_modify(|read| read.index = Some(state.index));
        }
    }

    /// Takes committed entries into the state machine, and answers the operations that have waited for them.
    pub fn apply(&mut self, entries: &[Entry], out: &mut Outputs) {
        for entry in entries {
            self.digest.update(&entry.data);
            self.values.push((!entry.data.is_empty()).then(|| encode(&entry.data)));
            let appended = self.appends.remove(&entry.index);
            out.extend(appended.map(|id| json!({"type": "append_ok", "in_reply_to": id, "offset": entry.index - 1})));
        }
        let end = self.values.len();
        if !entries.is_empty() {
            out.push(json!({"type": "applied", "end": end, "digest": self.digest.clone().finalize()}));
        }
        self.reads.retain(|_, read| {
            let is_due = read.index.is_some_and(|index| index <= end as u64);
            if is_due {
                let records = (read.offset..end).filter_map(|at| Some((at, self.values[at].as_ref()?)));
                let records = Vec::from_iter(records.take(read.limit));
                out.push(json!({"type": "read_ok", "in_reply_to": read.id, "records": records, "end": end}));
            }
            !is_due
        });
    }

    /// Fails all operations, because their leader is gone.
    pub fn fail(&mut self, out: &mut Outputs) {
        let appends = std::mem::take(&mut self.appends).into_values().map(|id| (id, 13));
        let reads = std::mem::take(&mut self.reads).into_values().map(|read| (read.id, 11));
        for (id, code) in appends.chain(reads) {
            out.push(json!({"type": "error", "in_reply_to": id, "code": code, "text": "the leader has changed"}));
        }
    }
}
