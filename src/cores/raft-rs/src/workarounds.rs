//! Avoids known findings in raft-rs. kraftbed turns the workarounds on by settings.

use std::collections::BTreeSet;

use raft::prelude::{Message, MessageType};
use serde_json::{Value, json};

use crate::conversation::Outputs;
use crate::journal::Journal;
use crate::node::Core;
use crate::settings::Settings;

#[derive(Default)]
pub struct Workarounds {
    /// The contexts of all reads that peers have forwarded.
    forwarded: BTreeSet<Vec<u8>>,
    /// The finding that was avoided in this step. Its report saves kraftbed a second run.
    pub report: Option<Value>,
}

impl Workarounds {
    /// A lone voter leads a term before its disk has it.
    pub fn sync_new_term(&mut self, out: &mut Outputs) {
        out.push(Journal::sync());
        self.report = Some(json!({
            "cure": "sync_new_term", "finding": "lone_voter_sends_before_its_term_is_synced",
            "text": "a leader would send entries before its term is synced",
        }));
    }

    /// The message that the core gets in place of this one.
    pub fn filter(&mut self, mut message: Message, core: &mut Core, settings: &Settings) -> Option<Message> {
        if settings.pre_vote_when_outdated {
            notice_new_voter(&mut message, core);
        }
        let is_taken_once = settings.drop_repeated_reads && message.msg_type == MessageType::MsgReadIndex;
        (!is_taken_once || self.forwarded.insert(message.entries[0].data.to_vec())).then_some(message)
    }
}

/// A node that has used up the term of a voter which it does not know turns pre-votes on, and so answers lower terms.
fn notice_new_voter(message: &mut Message, core: &mut Core) {
    let (is_vote, is_behind) = (message.msg_type == MessageType::MsgRequestVote, message.term < core.raft.term);
    let is_used_up =
        is_vote && message.term <= core.raft.term || message.msg_type == MessageType::MsgHeartbeat && is_behind;
    if is_used_up && !core.raft.prs().conf().voters().contains(message.from) {
        core.raft.pre_vote = true;
        if is_vote && is_behind {
            message.msg_type = MessageType::MsgRequestPreVote;
        }
    }
}
