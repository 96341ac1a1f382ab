//! Avoids the findings in the folder `known`. kraftbed turns each workaround on by a setting.
//!
//! A workaround acts only where the cause of its finding is present, and then reports that. Otherwise the run is the same as
//! without it.

use std::collections::BTreeMap;

use raft::prelude::{Message, MessageType};
use raft::{INVALID_ID, INVALID_INDEX, StateRole};
use serde_json::{Value, json};

use crate::conversation::Outputs;
use crate::journal::Journal;
use crate::node::Core;
use crate::settings::{Settings, TICKS_OF_ELECTION};

/// The state that the workarounds have observed.
#[derive(Default)]
pub struct Workarounds {
    settings: Settings,
    /// The term in which each forwarded read has last entered this leader's queue, by its context.
    forwarded: BTreeMap<Vec<u8>, u64>,
    /// The term in which this node has first ignored an unknown voter, since it last had a leader.
    used_up_term: Option<u64>,
    /// The ticks in which this node has heard a leader, and has not got the snapshot that it has requested.
    waited_ticks: usize,
    /// The ticks for which this leader has owed a snapshot of entries that it has not committed.
    owed_ticks: usize,
    /// The findings that were avoided in this step.
    pub reports: Vec<Value>,
}

/// The names of a workaround's setting and of its finding, and what would happen without it.
struct Finding(&'static str, &'static str, &'static str);

impl Workarounds {
    pub fn new(settings: Settings) -> Workarounds {
        Workarounds { settings, ..Workarounds::default() }
    }

    /// Called before a leader's first messages leave. A lone voter leads a term before its disk has it.
    pub fn sync_new_term(&mut self, core: &Core, out: &mut Outputs) {
        if self.settings.sync_new_term && is_lone_voter(core) {
            out.push(Journal::sync());
            self.report(core, EARLY_APPEND);
        }
    }

    /// Called before a node would campaign. Returns false if raft-rs would panic.
    pub fn may_campaign(&mut self, core: &Core) -> bool {
        let log = &core.raft.raft_log;
        let finding = match core.raft.state {
            StateRole::Leader => None,
            _ if core.snap().is_none() && log.applied + 1 < log.first_index() => Some(CAMPAIGN_DURING_INSTALL),
            _ => (is_lone_voter(core) && log.persisted < log.last_index()).then_some(CAMPAIGN_DURING_SYNC),
        };
        let Some(finding) = finding.filter(|_| self.settings.campaign_after_sync) else { return true };
        self.report(core, finding);
        false
    }

    /// Called after a change of members.
    pub fn step_down_on_removal(&mut self, core: &mut Core) {
        if self.settings.step_down_on_removal && core.raft.state == StateRole::Leader && !core.raft.promotable() {
            core.raft.become_follower(core.raft.term, INVALID_ID);
            self.report(core, REMOVED_LEADER);
        }
    }

    /// Gives up a request for a snapshot after an election timeout, if the leader may need this node to commit that far.
    pub fn tick(&mut self, core: &mut Core) {
        let (wanted, log) = (core.raft.pending_request_snapshot, &core.raft.raft_log);
        let is_owing = core.raft.prs().iter().any(|(_, follower)| follower.pending_request_snapshot > log.committed);
        self.owed_ticks = if is_owing { self.owed_ticks + 1 } else { 0 };
        let hears_leader =
            core.raft.leader_id != INVALID_ID && core.raft.election_elapsed <= core.raft.heartbeat_timeout();
        self.waited_ticks = if wanted == INVALID_INDEX { 0 } else { self.waited_ticks + usize::from(hears_leader) };
        let is_stuck =
            self.waited_ticks >= TICKS_OF_ELECTION && (wanted > log.committed || log.last_term() < core.raft.term);
        if is_stuck && self.settings.withdraw_snapshot_request {
            core.raft.pending_request_snapshot = INVALID_INDEX;
            self.report(core, STUCK_REQUEST);
        }
    }

    /// False for an append whose entries do not follow its index.
    pub fn may_send(&mut self, message: &Message, core: &Core) -> bool {
        let has_gap = message.entries.first().is_some_and(|first| first.index != message.index + 1);
        let is_batched = self.settings.batch_append && message.msg_type == MessageType::MsgAppend;
        let is_dropped = has_gap && is_batched && self.settings.drop_shifted_batch;
        if is_dropped {
            self.report(core, SHIFTED_BATCH);
        }
        !is_dropped
    }

    /// Whether the core gets this message, which may have been changed.
    pub fn admits(&mut self, message: &mut Message, core: &mut Core) -> bool {
        if core.raft.leader_id != INVALID_ID {
            self.used_up_term = None;
        }
        match message.msg_type {
            MessageType::MsgReadIndex => return !self.drops_repeated_read(&message.entries[0].data, core),
            MessageType::MsgSnapshot => return !self.drops_old_snapshot(message, core),
            MessageType::MsgTimeoutNow if message.term >= core.raft.term && core.raft.promotable() => {
                return self.may_campaign(core);
            }
            MessageType::MsgRequestVote | MessageType::MsgHeartbeat => self.notice_new_voter(message, core),
            MessageType::MsgHeartbeatResponse if message.term == core.raft.term => {
                self.forget_request(message.from, core)
            }
            _ => {}
        }
        true
    }

    /// True if the read has left the queue of raft-rs, in which others wait.
    fn drops_repeated_read(&mut self, context: &[u8], core: &Core) -> bool {
        if !self.settings.drop_repeated_reads
            || core.raft.state != StateRole::Leader
            || !core.raft.commit_to_current_term()
        {
            return false;
        }
        let is_repeated = self.forwarded.insert(context.to_vec(), core.raft.term) == Some(core.raft.term);
        let pending = &core.raft.read_only.pending_read_index;
        let is_dropped = is_repeated && !pending.is_empty() && !pending.contains_key(context);
        if is_dropped {
            self.report(core, REPEATED_READ);
        }
        is_dropped
    }

    /// True if the node would take a snapshot below its request for the answer, although its log goes on behind it.
    fn drops_old_snapshot(&mut self, message: &Message, core: &Core) -> bool {
        let (last, log) = (message.get_snapshot().get_metadata(), &core.raft.raft_log);
        let is_dropped = self.settings.drop_old_snapshot
            && message.term >= core.raft.term
            && (log.committed..core.raft.pending_request_snapshot).contains(&last.index)
            && log.match_term(last.index, last.term);
        if is_dropped {
            self.report(core, OLD_SNAPSHOT);
        }
        is_dropped
    }

    /// A follower that answers a heartbeat wants no snapshot any more. Its leader would send it nothing until it has that one.
    fn forget_request(&mut self, from: u64, core: &mut Core) {
        let (committed, is_late) = (core.raft.raft_log.committed, self.owed_ticks >= TICKS_OF_ELECTION / 2);
        let stuck = core.raft.mut_prs().get_mut(from).filter(|it| it.pending_request_snapshot > committed);
        if let Some(follower) = stuck.filter(|_| is_late && self.settings.withdraw_snapshot_request) {
            follower.pending_request_snapshot = INVALID_INDEX;
            self.report(core, STUCK_REQUEST);
        }
    }

    /// Acts when this node has been ahead of a voter that it does not know in two terms without a leader. From then on it asks
    /// for pre-votes, and answers lower terms with its own.
    fn notice_new_voter(&mut self, message: &mut Message, core: &mut Core) {
        let (raft, is_vote) = (&core.raft, message.msg_type == MessageType::MsgRequestVote);
        let is_behind = message.term < raft.term;
        let is_used_up = is_vote && message.term <= raft.term || is_behind && !raft.check_quorum;
        let is_outdated = raft.promotable() && !raft.prs().conf().voters().contains(message.from);
        if self.settings.pre_vote {
            return;
        }
        let is_cause = is_used_up && is_outdated && raft.leader_id == INVALID_ID;
        if is_cause && *self.used_up_term.get_or_insert(raft.term) < raft.term && self.settings.pre_vote_when_outdated {
            core.raft.pre_vote = true;
            self.report(core, OUTDATED_VOTER);
        }
        // This node's pre-votes tell no voter its term. raft-rs refuses a pre-vote aloud, and would ignore the vote request.
        if core.raft.pre_vote && is_vote && is_behind {
            message.msg_type = MessageType::MsgRequestPreVote;
        }
    }

    fn report(&mut self, core: &Core, Finding(cure, finding, text): Finding) {
        let text = format!("node {} {text}", core.raft.id - 1);
        self.reports.push(json!({"cure": cure, "finding": finding, "text": text}));
    }
}

/// Also true in a joint configuration whose two sets are this node.
fn is_lone_voter(core: &Core) -> bool {
    core.raft.promotable() && core.raft.prs().conf().voters().ids().iter().all(|id| id == core.raft.id)
}

const EARLY_APPEND: Finding = Finding(
    "sync_new_term",
    "lone_voter_sends_before_its_term_is_synced",
    "would send entries before its term is synced",
);
const CAMPAIGN_DURING_SYNC: Finding =
    Finding("campaign_after_sync", "lone_voter_campaigns_during_sync", "would elect itself before its log is synced");
const CAMPAIGN_DURING_INSTALL: Finding =
    Finding("campaign_after_sync", "campaign_during_install_panics", "would campaign before it has applied a snapshot");
const REMOVED_LEADER: Finding =
    Finding("step_down_on_removal", "removed_leader_keeps_leading", "would lead although it no longer votes");
const STUCK_REQUEST: Finding = Finding(
    "withdraw_snapshot_request",
    "snapshot_request_blocks_appends",
    "would wait for a requested snapshot of entries that the leader may never commit",
);
const OLD_SNAPSHOT: Finding = Finding(
    "drop_old_snapshot",
    "old_snapshot_answers_request",
    "would replace its log by a snapshot below its request",
);
const SHIFTED_BATCH: Finding = Finding(
    "drop_shifted_batch",
    "batch_joins_empty_append",
    "would send entries behind an index that they do not follow",
);
const REPEATED_READ: Finding = Finding(
    "drop_repeated_reads",
    "repeated_read_confirms_later_reads",
    "would queue an answered read again, behind reads that old heartbeats must not confirm",
);
const OUTDATED_VOTER: Finding = Finding(
    "pre_vote_when_outdated",
    "outdated_voter_ignores_leader",
    "would go on using up the terms of a voter that it does not know",
);
