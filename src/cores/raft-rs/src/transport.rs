//! Sends messages with their labels, and tells raft-rs the result of each snapshot.

use std::collections::{BTreeMap, BTreeSet};

use protobuf::Message as _;
use raft::SnapshotStatus;
use raft::prelude::{Message, MessageType};
use serde_json::{Value, json};

use crate::conversation::{Input, Outputs, decode, encode};
use crate::node::Core;

#[derive(Default)]
pub struct Transport {
    /// By receiver. A snapshot counts as delivered if its receiver sends any message before the next tick.
    snapshots: BTreeMap<u64, SnapshotStatus>,
    /// The followers whose full window raft-rs has opened for a heartbeat's response, by giving an append up as lost.
    reopened: BTreeSet<u64>,
}

impl Transport {
    pub fn send(&mut self, messages: Vec<Message>, out: &mut Outputs) {
        let reopened = self.reopened.clone();
        for message in messages {
            if message.msg_type == MessageType::MsgSnapshot {
                self.snapshots.insert(message.to, SnapshotStatus::Failure);
            }
            let mut label = label(&message);
            // kraftbed counts the appends in flight anew after one without `from`.
            if message.msg_type == MessageType::MsgAppend && reopened.contains(&message.to) {
                self.reopened.remove(&message.to);
                label = json!({"type": "label", "kind": "append_request", "epoch": message.term, "end": label["end"]});
            }
            let bytes = encode(&message.write_to_bytes().expect("a message has bytes"));
            out.extend([label, json!({"type": "send", "dest": message.to - 1, "bytes": bytes})]);
        }
    }

    pub fn receive(&mut self, input: &Input, core: &Core) -> Message {
        let message = Message::parse_from_bytes(&decode(&input.bytes)).expect("a peer's message");
        self.snapshots.entry(message.from).and_modify(|status| *status = SnapshotStatus::Finish);
        let is_full = core.raft.prs().get(message.from).is_some_and(|follower| follower.ins.full());
        if is_full && message.msg_type == MessageType::MsgHeartbeatResponse {
            self.reopened.insert(message.from);
        }
        message
    }

    pub fn report_snapshots(&mut self, core: &mut Core) {
        std::mem::take(&mut self.snapshots).into_iter().for_each(|(to, status)| core.report_snapshot(to, status));
    }
}

/// An index of raft-rs is the offset behind its entry.
fn label(message: &Message) -> Value {
    let (end, ok) = (message.index, !message.reject);
    let mut label = match message.get_msg_type() {
        MessageType::MsgRequestVote => json!({"kind": "vote_request", "end": end, "last_epoch": message.log_term}),
        MessageType::MsgRequestVoteResponse => json!({"kind": "vote_response", "ok": ok}),
        MessageType::MsgRequestPreVote => {
            json!({"kind": "pre_vote_request", "end": end, "last_epoch": message.log_term})
        }
        MessageType::MsgRequestPreVoteResponse => json!({"kind": "pre_vote_response", "ok": ok}),
        MessageType::MsgAppend => {
            let entries = message.entries.len() as u64;
            json!({"kind": "append_request", "from": end, "end": end + entries, "last_epoch": message.log_term})
        }
        MessageType::MsgAppendResponse => json!({"kind": "append_response", "ok": ok, "end": end}),
        MessageType::MsgSnapshot => json!({"kind": "snapshot", "end": message.get_snapshot().get_metadata().index}),
        MessageType::MsgTimeoutNow => json!({"kind": "timeout_now"}),
        MessageType::MsgTransferLeader => json!({"kind": "transfer_request"}),
        // The end 0 says that the message has no entries.
        other => json!({"kind": format!("{other:?}").trim_start_matches("Msg"), "end": 0}),
    };
    (label["type"], label["epoch"]) = ("label".into(), message.term.into());
    label
}
