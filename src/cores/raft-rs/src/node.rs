//! One `RawNode` with its journal and its clients. raft-rs numbers nodes and entries from 1, the protocol numbers both from 0.

use std::collections::{BTreeMap, VecDeque};

use raft::prelude::{Config, Entry, Message, RawNode, Snapshot};
use raft::{GetEntriesContext, INVALID_ID, Ready, StateRole};
use serde_json::{Value, json};

use crate::clients::Clients;
use crate::conversation::{Input, Outputs, decode};
use crate::journal::Journal;
use crate::settings::{Settings, TICKS_OF_ELECTION};
use crate::store::Store;
use crate::transport::Transport;
use crate::workarounds::Workarounds;
use crate::{calls, members};

pub type Core = RawNode<Store>;

/// One process of a node.
pub struct Node {
    core: Core,
    journal: Journal,
    transport: Transport,
    clients: Clients,
    workarounds: Workarounds,
    settings: Settings,
    /// The messages that wait for a sync, by the number of its `Ready`.
    unsynced: BTreeMap<u64, Vec<Message>>,
    /// The leader's snapshots that wait for a sync, by the same number.
    installing: BTreeMap<u64, Snapshot>,
    /// The fetches of entries that are under way, each with the tick at which it ends.
    fetches: Vec<(u64, GetEntriesContext)>,
    /// Committed entries that wait for the state machine.
    unapplied: VecDeque<Entry>,
    seed: u64,
    ticks: u64,
    tick_at: u64,
    /// The tick at which the election timer has last begun.
    timer_start: u64,
    /// The last term and leader that the clients know.
    leader: (u64, u64),
    /// The facts of the last view.
    view: Option<(StateRole, [u64; 5])>,
}

impl Node {
    /// Recovers a node from its files. [`Node::step`] gets the same message next.
    pub fn start(input: &Input, out: &mut Outputs) -> Node {
        let mut store = Store::new(members::first(input), input.node + 1);
        let journal = Journal::open(input, &mut store, out);
        let config = Config { applied: store.snapshot.get_metadata().index, ..input.settings.config(input.node + 1) };
        let silence = slog::Logger::root(slog::Discard, slog::o!());
        let mut node = Node {
            core: RawNode::new(&config, store, &silence).expect("a valid configuration"),
            journal,
            transport: Transport::default(),
            clients: Clients::default(),
            workarounds: Workarounds::new(input.settings),
            settings: input.settings,
            unsynced: BTreeMap::new(),
            installing: BTreeMap::new(),
            fetches: Vec::new(),
            unapplied: VecDeque::new(),
            seed: input.seed,
            ticks: 0,
            tick_at: input.now + input.settings.tick_ms(),
            timer_start: 0,
            leader: (0, INVALID_ID),
            view: None,
        };
        node.tell_view(out);
        node.clients.restore(&node.core.store().snapshot, out);
        members::tell(&node.core, out);
        node
    }

    /// Handles a message, and returns the fields of the answer other than `outputs`.
    pub fn step(&mut self, input: &Input, out: &mut Outputs) -> Value {
        let refusal =
            || json!({"type": "error", "in_reply_to": input.msg_id, "code": 11, "text": "no leader takes it here"});
        match input.kind.as_str() {
            "tick" if input.now >= self.tick_at => self.tick(input.now, out),
            "message" => self.receive(input, out),
            "reset" => self.core.report_unreachable(input.src + 1),
            "synced" => {
                self.send_synced(input.id, out);
                self.core.on_persist_ready(input.id);
                self.install(input.id, out);
            }
            "append" | "change_voters" | "add_member" | "remove_member" => match self.propose(input) {
                Some(index) => drop(self.clients.proposals.insert(index, input.msg_id)),
                None => out.push(refusal()),
            },
            "read" if self.core.raft.leader_id == INVALID_ID => out.push(refusal()),
            "read" => self.core.read_index(self.clients.begin_read(input, self.seed)),
            "resign" if self.is_leader() => self.resign(),
            _ => {}
        }
        let next = if self.delays_ready(input) { input.now + 1 } else { self.work(out) };
        let reports = std::mem::take(&mut self.workarounds.reports);
        let cured = (!reports.is_empty()).then_some(("cured", Value::Array(reports)));
        [("next", next.into())].into_iter().chain(cured).collect()
    }

    /// A new role, term or vote is shown at once, because the judge compares it with the message. So are a snapshot's members.
    fn delays_ready(&self, input: &Input) -> bool {
        let raft = &self.core.raft;
        let is_shown =
            |(role, facts): (_, [u64; 5])| role == raft.state && facts[..3] == [raft.term, raft.leader_id, raft.vote];
        let is_drawn = self.settings.late_ready && input.kind == "message" && self.random(input.now).is_multiple_of(4);
        is_drawn && self.view.is_some_and(is_shown) && self.core.snap().is_none() && self.core.has_ready()
    }

    /// Goes on until the core asks for nothing more. Returns the time of the next tick.
    fn work(&mut self, out: &mut Outputs) -> u64 {
        while self.core.has_ready() || self.can_apply() {
            if self.core.has_ready() { self.act(out) } else { self.apply(out) }
        }
        self.clients.answer_reads(out);
        if self.settings.snapshots && self.clients.unsaved_bytes > self.settings.snapshot_bytes {
            self.save_snapshot(out);
        }
        self.tick_at
    }

    fn receive(&mut self, input: &Input, out: &mut Outputs) {
        let mut message = self.transport.receive(input, &self.core);
        if message.term > self.core.raft.term {
            // The judge must see what the node has done in its term before it leaves it.
            self.work(out);
        }
        if self.workarounds.admits(&mut message, &mut self.core) {
            // An error says that the message is of no use here.
            drop(self.core.step(message));
        }
    }

    /// Returns the index of the new entry.
    fn propose(&mut self, input: &Input) -> Option<u64> {
        let is_taken = match input.kind.as_str() {
            _ if !self.is_leader() || self.clients.proposals.len() >= PROPOSALS_MAX => false,
            "append" => self.core.propose(Vec::new(), decode(&input.value)).is_ok(),
            _ => members::propose(&mut self.core, input, &self.settings),
        };
        is_taken.then(|| self.core.raft.raft_log.last_index())
    }

    fn tick(&mut self, now: u64, out: &mut Outputs) {
        self.work(out);
        (self.ticks, self.tick_at) = (self.ticks + 1, now + self.settings.tick_ms());
        self.serve_store(out);
        self.transport.report_snapshots(&mut self.core);
        if self.is_leader() {
            members::leave_joint(&mut self.core);
        }
        if self.settings.resize_windows || self.settings.stray_calls {
            self.resize_windows();
        }
        // raft-rs draws its election timeouts from the thread's generator, and reads them only in a tick.
        if self.core.raft.election_elapsed == 0 {
            self.timer_start = self.ticks;
        }
        let timeout = TICKS_OF_ELECTION + self.random(self.timer_start) % TICKS_OF_ELECTION;
        self.core.raft.set_randomized_election_timeout(timeout);
        let is_campaign_due = self.core.raft.promotable() && self.core.raft.election_elapsed + 1 >= timeout;
        if !is_campaign_due || self.workarounds.may_campaign(&self.core) {
            self.core.tick();
        }
        self.workarounds.tick(&mut self.core);
        let random = self.random(!self.ticks);
        calls::stray(&mut self.core, &mut self.workarounds, &self.settings, self.ticks, random);
        if self.settings.stray_calls {
            let random = self.random(!self.ticks << 16);
            calls::needless(&mut self.core, self.ticks, random);
        }
    }

    /// Provides the snapshot and the entries that the store has lacked.
    fn serve_store(&mut self, out: &mut Outputs) {
        if self.core.store().wants_snapshot.take() {
            self.save_snapshot(out);
        }
        for fetch in self.core.store().fetches.take() {
            let delay = self.random(self.ticks << 16 | self.fetches.len() as u64) % self.settings.fetch_ticks.max(1);
            self.fetches.push((self.ticks + delay as u64, fetch));
        }
        let ended = Vec::from_iter(self.fetches.extract_if(.., |(tick, _)| *tick <= self.ticks));
        let applied = self.core.raft.raft_log.applied;
        self.core.mut_store().cache_start = if self.settings.evict_entries && ended.is_empty() { applied } else { 0 };
        ended.into_iter().for_each(|(_, fetch)| self.core.on_entries_fetched(fetch));
    }

    fn resize_windows(&mut self) {
        for id in Vec::from_iter(self.core.raft.prs().iter().map(|(id, _)| *id)) {
            let most = self.core.raft.max_inflight;
            let window = if self.settings.resize_windows { 1 + self.random(self.ticks + id) % most } else { most };
            self.core.raft.adjust_max_inflight_msgs(id, window);
        }
        self.core.raft.maybe_free_inflight_buffers();
    }

    /// Does what the core asks for, in the order that raft-rs prescribes. A leader's messages do not wait for its disk.
    fn act(&mut self, out: &mut Outputs) {
        let mut ready = self.core.ready();
        let (raft, saved) = (&self.core.raft, &self.core.store().hard);
        let is_new_vote = (raft.term, raft.vote) != (saved.term, saved.vote);
        if ready.hs().is_some() || !ready.snapshot().is_empty() || !ready.entries().is_empty() {
            let hard = self.core.raft.hard_state();
            self.core.mut_store().update(hard, ready.snapshot(), ready.entries());
            self.journal.write(self.core.store(), ready.snapshot(), ready.entries(), out);
        }
        self.tell_view(out);
        if is_new_vote && !ready.messages().is_empty() {
            self.workarounds.sync_new_term(&self.core, out);
        }
        self.send(ready.take_messages(), out);
        let leader = (self.core.raft.term, self.core.raft.leader_id);
        if std::mem::replace(&mut self.leader, leader) != leader {
            self.clients.fail(out);
        }
        self.clients.confirm(ready.take_read_states());
        let has_snapshot = !ready.snapshot().is_empty();
        if has_snapshot {
            self.unapplied.clear();
            self.installing.insert(ready.number(), ready.snapshot().clone());
        }
        self.unapplied.extend(ready.take_committed_entries());
        let must_block =
            is_new_vote || has_snapshot && !self.settings.background_installs || self.unsynced.len() >= SYNCS_MAX;
        let is_in_background = if ready.must_sync() { !must_block } else { !self.unsynced.is_empty() };
        if self.settings.async_storage && is_in_background {
            self.begin_sync(ready, out);
        } else {
            self.sync(ready, out);
        }
    }

    /// A `Ready` that needs no sync of its own waits for the last one.
    fn begin_sync(&mut self, mut ready: Ready, out: &mut Outputs) {
        if ready.must_sync() {
            out.push(Journal::begin_sync(ready.number()));
            self.unsynced.insert(ready.number(), Vec::new());
        }
        self.unsynced.values_mut().next_back().expect("an open sync").extend(ready.take_persisted_messages());
        self.core.advance_append_async(ready);
    }

    fn sync(&mut self, mut ready: Ready, out: &mut Outputs) {
        out.extend(ready.must_sync().then(Journal::sync));
        self.send_synced(ready.number(), out);
        self.send(ready.take_persisted_messages(), out);
        let mut light = self.core.advance_append(ready);
        self.install(u64::MAX, out);
        self.tell_view(out);
        self.send(light.take_messages(), out);
        self.unapplied.extend(light.take_committed_entries());
    }

    fn send(&mut self, mut messages: Vec<Message>, out: &mut Outputs) {
        messages.retain(|message| self.workarounds.may_send(message, &self.core));
        self.transport.send(messages, out);
    }

    fn send_synced(&mut self, number: u64, out: &mut Outputs) {
        while let Some(first) = self.unsynced.first_entry().filter(|first| *first.key() <= number) {
            let messages = first.remove();
            self.send(messages, out);
        }
    }

    /// Takes committed entries into the state machine.
    fn apply(&mut self, out: &mut Outputs) {
        while self.can_apply() {
            let entry = self.unapplied.pop_front().expect("an entry to apply");
            self.clients.apply(&entry, out);
            if members::is_change(&entry) {
                if members::in_force(&self.core).voters.is_empty() {
                    members::adopt(&mut self.core);
                }
                members::apply(&mut self.core, &entry);
                self.workarounds.step_down_on_removal(&mut self.core);
                members::tell(&self.core, out);
                // The change may confirm reads. The judge counts the new voters from the next view on.
                self.view = None;
            }
        }
        self.clients.tell_applied(out);
        self.tell_view(out);
        self.core.advance_apply_to(self.clients.end());
    }

    /// Saves the state machine, and compacts the log.
    fn save_snapshot(&mut self, out: &mut Outputs) {
        if self.clients.end() <= self.core.store().snapshot.get_metadata().index {
            return;
        }
        let (mut snapshot, hard, end) = (self.clients.snapshot(), self.core.raft.hard_state(), self.clients.end());
        snapshot.mut_metadata().term = self.core.raft.raft_log.term(end).expect("the last applied entry");
        snapshot.mut_metadata().set_conf_state(members::in_force(&self.core));
        let store = self.core.mut_store();
        (store.hard, store.snapshot) = (hard, snapshot);
        store.compact(end.saturating_sub(self.settings.entries_kept));
        self.journal.write(store, &store.snapshot, store.tail(), out);
        out.extend([Journal::sync(), event("saved", &store.snapshot), json!({"type": "cleaned", "start": end})]);
    }

    /// Replaces the state machine by the leader's snapshots that are synced with the `Ready` of this number.
    fn install(&mut self, number: u64, out: &mut Outputs) {
        while let Some(first) = self.installing.first_entry().filter(|first| *first.key() <= number) {
            let snapshot = first.remove();
            out.push(event("installed", &snapshot));
            self.clients.restore(&snapshot, out);
            members::tell(&self.core, out);
            self.core.advance_apply_to(self.clients.end());
        }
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
        let (raft, log) = (&self.core.raft, &self.core.raft.raft_log);
        let view = (raft.state, [raft.term, raft.leader_id, raft.vote, log.committed, log.last_index()]);
        if self.view.replace(view) == Some(view) {
            return;
        }
        let role = match raft.state {
            StateRole::Follower => "follower",
            StateRole::PreCandidate => "prospective",
            StateRole::Candidate => "candidate",
            StateRole::Leader => "leader",
        };
        out.push(json!({
            "type": "view", "role": role, "epoch": raft.term, "leader": raft.leader_id.checked_sub(1), "vote": raft.vote.checked_sub(1),
            "high_watermark": log.committed, "log_end": log.last_index(),
        }));
    }

    fn can_apply(&self) -> bool {
        let takes_changes = self.ticks.is_multiple_of(self.settings.change_ticks.max(1));
        self.unapplied.front().is_some_and(|entry| takes_changes || !members::is_change(entry))
    }

    fn is_leader(&self) -> bool {
        self.core.raft.state == StateRole::Leader
    }

    /// A number below 65,536 that depends only on the node's seed and on the key.
    fn random(&self, key: u64) -> usize {
        (crc32fast::hash(&[self.seed, key].map(u64::to_be_bytes).concat()).wrapping_mul(0x9e37_79b1) >> 16) as usize
    }
}

fn event(name: &str, snapshot: &Snapshot) -> Value {
    let last = snapshot.get_metadata();
    json!({"type": "snapshot", "event": name, "end": last.index, "epoch": last.term})
}

/// With more syncs in the background the node blocks, so that a leader whose disk hangs is replaced.
const SYNCS_MAX: usize = 4;

/// A flooded leader refuses proposals. Each costs this adapter a sync, and the messages of the followers wait behind them.
const PROPOSALS_MAX: usize = 64;
