//! The workarounds for the findings in `known`. Each acts only where the cause of its finding is present, and reports that.

use std::collections::BTreeSet;
use std::time::Duration;

use kit::files::{self, Target};
use kit::{Failure, NodeId, Start, cures};
use openraft::async_runtime::WatchReceiver;
use openraft::{Instant, RaftMetrics};

use crate::store::{LOG_FILE, SharedStore, Store};
use crate::types::{FIRST_ADDRESS, Membership, Raft, Types};

pub const NO_LEADER_RESTORE: &str = "no_leader_restore";
pub const SYNC_AFTER_SNAPSHOT: &str = "sync_after_snapshot";
pub const LARGE_CHANNELS: &str = "large_channels";
pub const TRANSFER_TO_VOTERS: &str = "transfer_to_voters";
pub const KEEP_LONE_LEADER: &str = "keep_lone_leader";
pub const FOLLOW_MOVES: &str = "follow_moves";
pub const HEAR_NEW_VOTERS: &str = "hear_new_voters";
pub const ALL: [&str; 7] = [
    NO_LEADER_RESTORE,
    SYNC_AFTER_SNAPSHOT,
    LARGE_CHANNELS,
    TRANSFER_TO_VOTERS,
    KEEP_LONE_LEADER,
    FOLLOW_MOVES,
    HEAR_NEW_VOTERS,
];

/// The value of `enable_leader_restore`.
///
/// A node cannot see at its start whether it has lost entries, or has a successor. So both findings count windows.
pub fn restores_leader(start: &Start, store: &Store) -> bool {
    let node = start.node;
    if !start.is_on(NO_LEADER_RESTORE) || store.log.leader() != Some(node) {
        return true;
    }
    // The other nodes may lack the last change.
    let mut memberships = store.memberships().take(2);
    let (is_open, finding, harm) = if cfg!(alpha) {
        let has_replicas = memberships.any(|membership| membership.nodes().any(|(other, _)| *other != node));
        (
            has_replicas,
            "restored_leader_reuses_log_id",
            "lead its term again, and may have lost entries that it has sent",
        )
    } else {
        // With other settings, any node that returns may depose a leader.
        let is_promised = start.is_on("pre_vote") && start.is_on("check_quorum");
        let is_replaceable = memberships.any(|membership| elects_without(membership, node));
        (
            is_promised && is_replaceable,
            "restarted_leader_skips_pre_vote",
            "campaign without a pre-vote, and may have a successor",
        )
    };
    if is_open {
        cures::report(NO_LEADER_RESTORE, finding, format!("node {node} would {harm}"));
    }
    !is_open
}

/// Delays the confirmation of a snapshot until the node's own copies of its entries are synced.
pub async fn sync_confirmed_entries(store: &SharedStore, end: u64) {
    if store.lock().unsynced_appends.iter().any(|first| *first < end) {
        let text = format!("node {} would confirm a snapshot before it has synced these entries", store.lock().node);
        cures::report(SYNC_AFTER_SNAPSHOT, "skipped_snapshot_confirms_unflushed_log", text);
        files::sync(Target::File(LOG_FILE)).await;
    }
}

/// Whether the leader's request to take over must not reach this target.
pub fn drops_transfer(store: &Store, target: NodeId) -> bool {
    let is_learner = store.memberships().next().is_some_and(|last| last.voter_ids().all(|voter| voter != target));
    if is_learner {
        let text = format!("node {} would make the learner {target} campaign", store.node);
        cures::report(TRANSFER_TO_VOTERS, "learner_campaigns_after_transfer", text);
    }
    is_learner
}

/// Whether this node must begin no transfer, because no other voter could end it by a campaign.
pub fn skips_transfer(raft: &Raft) -> bool {
    let node = *raft.node_id();
    let is_alone = raft.voter_ids().eq([node]);
    if is_alone {
        let text = format!("node {node} would begin a transfer as the only voter, and refuse all writes from then on");
        cures::report(KEEP_LONE_LEADER, "lone_voter_stays_in_transfer", text);
    }
    is_alone
}

/// Calls the future voters as learners, if the leader would lose its lease only because they have never answered it.
///
/// Returns whether it has done so. It fails if they do not answer while the lease lasts.
pub async fn hear_new_voters(raft: &Raft, voters: &BTreeSet<NodeId>, lease: Duration) -> Result<bool, Failure> {
    let (leader, metrics) = (*raft.node_id(), raft.metrics().borrow_watched().clone());
    // A leader that has left the cluster and returns is unheard too, until another node answers it.
    let silence = |metrics: &RaftMetrics<Types>, voter: NodeId| {
        let answered = metrics.heartbeat.as_ref()?.get(&voter)?.as_ref()?;
        Some(if voter == leader { Duration::ZERO } else { answered.elapsed() })
    };
    let unheard = Vec::from_iter(voters.iter().copied().filter(|voter| silence(&metrics, *voter).is_none()));
    let heard = voters.iter().filter(|voter| silence(&metrics, **voter).is_some_and(|it| it < lease)).count();
    let majority = voters.len() / 2 + 1;
    if heard >= majority || heard + unheard.len() < majority {
        return Ok(false);
    }
    let text = format!("node {leader} would fall silent before it has called its new voters");
    cures::report(HEAR_NEW_VOTERS, "new_voters_silence_leader", text);
    for voter in &unheard {
        if metrics.membership_config.membership().get_node(voter).is_none() {
            let _ = raft.add_learner(*voter, FIRST_ADDRESS, false).await;
        }
    }
    let have_answered = |metrics: &RaftMetrics<Types>| unheard.iter().all(|voter| silence(metrics, *voter).is_some());
    let answered = raft.wait(Some(lease)).metrics(have_answered, "answers of the new voters").await;
    answered.map(|_| true).or(Err(Failure::Unknown))
}

/// Reports a call that reaches a member only because the network looks up its address anew.
pub fn report_old_address(store: &Store, member: NodeId) {
    let text = format!("node {} would call node {member} at an old address", store.node);
    cures::report(FOLLOW_MOVES, "leader_keeps_old_address", text);
}

/// The size of openraft's channels. `None` stands for its defaults.
pub fn channel_size(start: &Start) -> Option<u64> {
    let size = start.number("channel_size")?;
    if start.is_on(LARGE_CHANNELS) && size < DEFAULT_CHANNEL_SIZE_MIN {
        let text = format!("node {} would hang when a channel of size {size} is full", start.node);
        cures::report(LARGE_CHANNELS, "full_channel_blocks_node", text);
        return None;
    }
    Some(size)
}

fn elects_without(membership: &Membership, node: NodeId) -> bool {
    let mut sets = membership.get_joint_config().iter();
    sets.all(|voters| voters.iter().filter(|voter| **voter != node).count() > voters.len() / 2)
}

/// That of the state machine's channel.
pub const DEFAULT_CHANNEL_SIZE_MIN: u64 = 1024;
