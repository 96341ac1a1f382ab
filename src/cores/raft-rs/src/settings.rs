//! The adapter's declaration, and the settings that each run draws.

use raft::{Config, NO_LIMIT};
use serde::Deserialize;
use serde_json::{Value, json};

/// The answer to the first message.
pub fn hello() -> Value {
    let flag = [false, true];
    json!({
        "type": "hello_ok", "protocol": 1, "name": "raft-rs", "version": "0.7.0",
        "wire": "opaque", "files": "opaque", "disk": "blocking", "operations": ["append", "read"], "reads": "linearizable",
        "view": ["role", "epoch", "leader", "vote", "high_watermark", "log_end"],
        "faults": ["cut", "cut_one_way", "isolate", "reset", "stall", "jitter", "drop", "duplicate", "reorder", "pause", "drift",
                   "kill", "power", "torn", "lost_sectors", "lost_entries", "slow_sync", "failed_sync", "kill_in_recovery", "resign"],
        "features": ["entries", "labels", "settings", "promises", "limits", "snapshots", "background_syncs", "resets",
                     "members", "members_when_applied", "joint_changes", "joins", "cures", "deployed", "habits"],
        "cures": {"reporting": ["sync_new_term", "drop_repeated_reads", "pre_vote_when_outdated", "campaign_after_sync",
                                "step_down_on_removal", "withdraw_snapshot_request", "drop_old_snapshot", "drop_shifted_batch"]},
        "settings": {"pre_vote": flag, "check_quorum": flag, "skip_bcast_commit": flag, "batch_append": flag,
                     "message_bytes": [0, 1 << 20], "apply_bytes": [0, 1 << 20], "inflight_messages": [1, 32],
                     "async_storage": flag, "evict_entries": flag, "resize_windows": flag, "auto_leave": flag,
                     "entries_kept": [0, 100], "change_ticks": [1, 12], "fetch_ticks": [1, 8],
                     "background_installs": flag, "late_ready": flag, "stray_calls": flag, "request_snapshots": flag},
        // The library's defaults, with the flags and the size of messages that TiKV uses.
        "deployed": {"pre_vote": true, "check_quorum": true, "message_bytes": 1 << 20, "apply_bytes": 1 << 30,
                     "inflight_messages": 256, "entries_kept": 100, "change_ticks": 1, "fetch_ticks": 1},
        "limits": {"appends_in_flight": "inflight_messages"},
        "habits": {"leases": ["check_quorum"], "unprompted_campaigns": ["stray_calls"], "early_snapshots": ["request_snapshots"]},
        "promises": {"prompt_handover": [], "datagram_reads": [], "confirmed_reads": [], "caught_up_successor": [], "handover_gives_up": [],
                     "adopts_epochs": [], "prompt_reads": [], "applies_before_campaign": [], "harmless_removal": ["check_quorum"],
                     "harmless_isolation": ["pre_vote", "check_quorum"], "leader_steps_down": ["check_quorum"]},
    })
}

/// The `settings` of `start`. The first ones are options of raft-rs.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(default)]
pub struct Settings {
    pub pre_vote: bool,
    pub check_quorum: bool,
    skip_bcast_commit: bool,
    pub batch_append: bool,
    message_bytes: Option<u64>,
    apply_bytes: Option<u64>,
    inflight_messages: Option<usize>,
    /// The node goes on during a sync of entries.
    pub async_storage: bool,
    /// With `async_storage`, it also goes on during the sync of a leader's snapshot.
    pub background_installs: bool,
    /// The node sometimes takes a further input before its next `Ready`.
    pub late_ready: bool,
    /// Applied entries leave the cache, and a leader that needs them gets them later.
    pub evict_entries: bool,
    /// Each such fetch takes up to so many ticks, so that fetches overtake each other.
    pub fetch_ticks: usize,
    /// Ticks make the calls of [`crate::calls`].
    pub stray_calls: bool,
    /// Followers ask for snapshots that they do not need.
    pub request_snapshots: bool,
    /// Each tick gives each follower another window of appends, up to `inflight_messages`.
    pub resize_windows: bool,
    /// raft-rs leaves a joint configuration by itself. Otherwise the adapter proposes that.
    pub auto_leave: bool,
    /// So many entries before a snapshot stay for followers that are a little behind.
    pub entries_kept: u64,
    /// The state machine lags: it applies changes of members only during one in so many ticks.
    pub change_ticks: u64,

    // The scenario sets these.
    pub election_timeout_ms: Option<u64>,
    pub snapshots: bool,
    pub snapshot_bytes: usize,

    // The workarounds of known findings.
    pub sync_new_term: bool,
    pub drop_repeated_reads: bool,
    pub pre_vote_when_outdated: bool,
    pub campaign_after_sync: bool,
    pub step_down_on_removal: bool,
    pub withdraw_snapshot_request: bool,
    pub drop_old_snapshot: bool,
    pub drop_shifted_batch: bool,
}

impl Settings {
    pub fn config(&self, id: u64) -> Config {
        let max_size_per_msg = self.message_bytes.unwrap_or(1 << 20);
        Config {
            election_tick: TICKS_OF_ELECTION,
            heartbeat_tick: 2,
            pre_vote: self.pre_vote,
            check_quorum: self.check_quorum,
            skip_bcast_commit: self.skip_bcast_commit,
            batch_append: self.batch_append,
            max_size_per_msg,
            max_uncommitted_size: max_size_per_msg.max(UNCOMMITTED_BYTES),
            max_committed_size_per_ready: self.apply_bytes.unwrap_or(NO_LIMIT),
            max_inflight_msgs: self.inflight_messages.unwrap_or(256).max(1),
            ..Config::new(id)
        }
    }

    pub fn tick_ms(&self) -> u64 {
        (self.election_timeout_ms.unwrap_or(1000) / TICKS_OF_ELECTION as u64).max(1)
    }
}

/// The shortest election timeout.
pub const TICKS_OF_ELECTION: usize = 10;

/// So few that a leader which miscounts them soon refuses every append.
const UNCOMMITTED_BYTES: u64 = 4096;
