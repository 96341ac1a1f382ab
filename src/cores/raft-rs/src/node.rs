//! One `RawNode` with its journal and its clients. raft-rs numbers nodes and entries from 1, the protocol numbers both from 0.

use std::collections::BTreeSet;

use protobuf::Message as _;
use raft::prelude::{Config, Message, MessageType, RawNode};
use raft::storage::MemStorage;
use raft::{INVALID_ID, StateRole};
use serde_json::{Value, json};

use crate::clients::Clients;
use crate::conversation::{Input, Outputs, decode, encode};
use crate::journal::Journal;

/// One process of a node.
pub struct Node {
    core: RawNode<MemStorage>,
    journal: Journal,
    clients: Clients,
    seed: u64,
    tick_ms: u64,
    tick_at: u64,
    /// The last term and leader that the clients know.
    leader: (u64, u64),
    /// The number of times that the election timer has begun again.
    timeouts: u64,
    view: Value,
    /// The cure of a known finding.
    syncs_new_term: bool,
    /// The cure of another one: the contexts of all reads that peers have forwarded.
    forwarded: Option<BTreeSet<Vec<u8>>>,
}

/// The answer to the first message.
pub fn hello() -> Value {
    json!({
        "type": "hello_ok", "protocol": 1, "name": "raft-rs", "version": "0.7.0",
        "wire": "opaque", "files": "opaque", "disk": "blocking", "operations": ["append", "read"], "reads": "linearizable",
        "view": ["role", "epoch", "leader", "vote", "high_watermark", "log_end"],
        "faults": ["cut", "cut_one_way", "isolate", "reset", "stall", "jitter", "drop", "duplicate", "reorder", "pause", "drift",
                   "kill", "power", "torn", "lost_sectors", "lost_entries", "slow_sync", "failed_sync", "kill_in_recovery", "resign"],
        "features": ["entries", "labels", "settings", "promises"],
        "settings": {"pre_vote": [false, true], "check_quorum": [false, true], "message_bytes": [16, 1 << 20], "inflight_messages": [1, 32]},
        "promises": {"prompt_handover": [], "datagram_reads": [], "confirmed_reads": [], "caught_up_successor": [], "handover_gives_up": [],
                     "adopts_epochs": [], "harmless_isolation": ["pre_vote", "check_quorum"], "leader_steps_down": ["check_quorum"]},
    })
}

impl Node {
    /// Recovers a node from its files. [`Node::step`] gets the same message next.
    pub fn start(input: &Input, out: &mut Outputs) -> Node {
        let number = |name: &str, otherwise| input.settings[name].as_u64().unwrap_or(otherwise).max(1);
        let config = Config {
            election_tick: TICKS_OF_ELECTION,
            heartbeat_tick: 1,
            pre_vote: input.settings["pre_vote"] == true,
            check_quorum: input.settings["check_quorum"] == true,
            max_size_per_msg: number("message_bytes", 1 << 20),
            max_inflight_msgs: number("inflight_messages", 256) as usize,
            ..Config::new(input.node + 1)
        };
        let (journal, silence) = (Journal::open(input, out), slog::Logger::root(slog::Discard, slog::o!()));
        let core = RawNode::new(&config, journal.storage.clone(), &silence).expect("a valid configuration");
        let tick_ms = (number("election_timeout_ms", 1000) / TICKS_OF_ELECTION as u64).max(1);
        let (seed, tick_at, clients) = (input.seed, input.now + tick_ms, Clients::default());
        let syncs_new_term = input.settings["sync_new_term"] == true;
        Node {
            core,
            journal,
            clients,
            seed,
            tick_ms,
            tick_at,
            leader: (0, INVALID_ID),
            timeouts: 0,
            view: Value::Null,
            syncs_new_term,
            forwarded: (input.settings["drop_repeated_reads"] == true).then(BTreeSet::new),
        }
    }

    /// Handles a message, and returns the time of the next tick.
    pub fn step(&mut self, input: &Input, out: &mut Outputs) -> u64 {
        let is_leader = self.core.raft.state == StateRole::Leader;
        let refusal =
            || json!({"type": "error", "in_reply_to": input.msg_id, "code": 11, "text": "no leader takes it here"});
        match input.kind.as_str() {
            "tick" if input.now >= self.tick_at => self.tick(input.now),
            "message" => self.receive(Message::parse_from_bytes(&decode(&input.bytes)).expect("a peer's message")),
            "append" if is_leader && self.clients.appends.len() < APPENDS_MAX => {
                match self.core.propose(Vec::new(), decode(&input.value)) {
                    Ok(()) => drop(self.clients.appends.insert(self.core.raft.raft_log.last_index(), input.msg_id)),
                    Err(_) => out.push(refusal()),
                }
            }
            "read" if self.core.raft.leader_id != INVALID_ID => {
                self.core.read_index(self.clients.begin_read(input, self.seed))
            }
            "append" | "read" => out.push(refusal()),
            "resign" if is_leader => self.resign(),
            _ => {}
        }
        while self.core.has_ready() {
            self.act(out);
        }
        self.tell_view(out);
        self.tick_at
    }

    fn receive(&mut self, message: Message) {
        let is_new = |seen: &mut BTreeSet<_>| seen.insert(message.entries[0].data.to_vec());
        if message.get_msg_type() != MessageType::MsgReadIndex || self.forwarded.as_mut().is_none_or(is_new) {
            // An error says that the message is of no use here.
            drop(self.core.step(message));
        }
    }

    fn tick(&mut self, now: u64) {
        // raft-rs draws its election timeouts from the thread's generator, and reads them only in a tick.
        self.timeouts += u64::from(self.core.raft.election_elapsed == 0);
        let random =
            crc32fast::hash(&[self.seed, self.timeouts].map(u64::to_be_bytes).concat()).wrapping_mul(0x9e37_79b1) >> 16;
        self.core.raft.set_randomized_election_timeout(TICKS_OF_ELECTION + random as usize % TICKS_OF_ELECTION);
        self.core.tick();
        self.tick_at = now + self.tick_ms;
    }

    /// Does what the core asks for, in the order that raft-rs prescribes. A leader's messages do not wait for its disk.
    fn act(&mut self, out: &mut Outputs) {
        let mut ready = self.core.ready();
        self.journal.save(ready.hs(), ready.entries(), out);
        self.tell_view(out);
        // A lone voter leads a term before its disk has it.
        let must_wait = self.syncs_new_term && self.leader.0 != self.core.raft.term;
        out.extend(must_wait.then(Journal::sync));
        ready.take_messages().iter().for_each(|message| send(message, out));
        out.extend((ready.must_sync() && !must_wait).then(Journal::sync));
        ready.take_persisted_messages().iter().for_each(|message| send(message, out));
        let leader = (self.core.raft.term, self.core.raft.leader_id);
        if std::mem::replace(&mut self.leader, leader) != leader {
            self.clients.fail(out);
        }
        self.clients.confirm(ready.take_read_states());
        self.clients.apply(&ready.take_committed_entries(), out);
        let mut light = self.core.advance(ready);
        self.tell_view(out);
        light.take_messages().iter().for_each(|message| send(message, out));
        self.clients.apply(&light.take_committed_entries(), out);
        self.core.advance_apply();
    }

    /// Hands leadership to the voter that has most of the log.
    fn resign(&mut self) {
        let (own, peers) = (self.core.raft.id, self.core.raft.prs());
        let others = peers.iter().filter(|(id, _)| **id != own && peers.conf().voters().contains(**id));
        if let Some((_, successor)) = others.map(|(id, progress)| (progress.matched, *id)).max() {
            self.core.transfer_leader(successor);
        }
    }

    fn tell_view(&mut self, out: &mut Outputs) {
        let raft = &self.core.raft;
        let role = match raft.state {
            StateRole::Follower => "follower",
            StateRole::PreCandidate => "prospective",
            StateRole::Candidate => "candidate",
            StateRole::Leader => "leader",
        };
        let view = json!({
            "type": "view", "role": role, "epoch": raft.term, "leader": raft.leader_id.checked_sub(1), "vote": raft.vote.checked_sub(1),
            "high_watermark": raft.raft_log.committed, "log_end": raft.raft_log.last_index(),
        });
        if view != self.view {
            out.push(view.clone());
            self.view = view;
        }
    }
}

/// An index of raft-rs is the offset behind its entry.
fn send(message: &Message, out: &mut Outputs) {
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
        MessageType::MsgTimeoutNow => json!({"kind": "timeout_now"}),
        // The end 0 says that the message has no entries.
        other => json!({"kind": format!("{other:?}").trim_start_matches("Msg"), "end": 0}),
    };
    (label["type"], label["epoch"]) = ("label".into(), message.term.into());
    let bytes = encode(&message.write_to_bytes().expect("a message has bytes"));
    out.extend([label, json!({"type": "send", "dest": message.to - 1, "bytes": bytes})]);
}

/// Ten heartbeats fit into the shortest election timeout.
const TICKS_OF_ELECTION: usize = 10;

/// A flooded leader refuses appends. Each costs this adapter a sync, and the messages of the followers wait behind them.
const APPENDS_MAX: usize = 64;
