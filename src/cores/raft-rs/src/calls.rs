//! Calls that raft-rs allows in every role, about any node, and that nothing has asked for.

use protobuf::Message as _;
use raft::prelude::{ConfChange, ConfChangeType, ConfChangeV2, Entry, EntryType, Message, MessageType};
use raft::{INVALID_ID, SnapshotStatus, StateRole};

use crate::members;
use crate::node::Core;
use crate::settings::Settings;
use crate::workarounds::Workarounds;

/// Makes at most one call. `ticks` counts from the node's start, and `random` is below 65,536.
pub fn stray(core: &mut Core, workarounds: &mut Workarounds, settings: &Settings, ticks: u64, random: usize) {
    let is_restless = is_restless(core, ticks);
    let (call, other) =
        (random % if is_restless { CALLS } else { CALLS * STRAY_ONE_IN }, (1 + (random >> 8) % IDS_MAX) as u64);
    let (raft, is_leader) = (&core.raft, core.raft.state == StateRole::Leader);
    // With both options, the adapter promises that a returning node leaves the leader alone.
    let may_depose = is_restless && !(settings.pre_vote && settings.check_quorum);
    let is_idle_self = other == raft.id && raft.lead_transferee.is_none();
    let is_refused = is_leader && (is_idle_self || !raft.prs().conf().voters().contains(other));
    // By its documentation, `campaign` makes any node a candidate, so only voters call it.
    let may_campaign = is_leader || is_restless && raft.promotable();
    match call {
        0 if settings.request_snapshots && settings.snapshots => drop(core.request_snapshot()),
        _ if !settings.stray_calls => {}
        1 => core.report_unreachable(other),
        2 => core.report_snapshot(other, [SnapshotStatus::Finish, SnapshotStatus::Failure][ticks as usize % 2]),
        3 => core.ping(),
        // The contexts of clients are longer.
        4 => core.read_index([raft.id, ticks << 16 | random as u64].map(u64::to_be_bytes).concat()),
        // The next tick opens the window again.
        5 => core.raft.adjust_max_inflight_msgs(other, 0),
        6 if may_depose || is_refused => core.transfer_leader(other),
        7 if may_campaign && workarounds.may_campaign(core) => drop(core.campaign()),
        8 if is_restless => drop(core.propose(Vec::new(), Vec::new())),
        _ => {}
    }
}

/// Makes at most one call that keeps the voters, the values and the leader, wherever raft-rs forwards it.
/// These calls end with the clients' appends, so that the cluster becomes idle.
pub fn needless(core: &mut Core, ticks: u64, random: usize) {
    let is_open_append = |entry: &Entry| {
        entry.index > core.raft.raft_log.applied && !members::is_change(entry) && !entry.data.is_empty()
    };
    if !is_restless(core, ticks) && !core.store().tail().last().is_some_and(is_open_append) {
        return;
    }
    // The id 0 cancels a change.
    let node_id = [STRANGER, INVALID_ID][(random >> 8) % 2];
    let removal = ConfChange { node_id, change_type: ConfChangeType::RemoveNode, ..ConfChange::default() };
    // A node without a leader refuses the proposals.
    match random % (NEEDLESS_CALLS * STRAY_ONE_IN) {
        0 => drop(core.propose_conf_change(Vec::new(), removal)),
        // A leader must drop this unless it has a joint configuration.
        1 => drop(core.propose_conf_change(Vec::new(), ConfChangeV2::default())),
        // A leader may take only the first change of a batch.
        2 => {
            let data = removal.write_to_bytes().expect("a change has bytes").into();
            let change = Entry { entry_type: EntryType::EntryConfChange, data, ..Entry::default() };
            let (from, entries) = (core.raft.id, vec![Entry::default(), change.clone(), change].into());
            drop(core.step(Message { msg_type: MessageType::MsgPropose, from, entries, ..Message::default() }));
        }
        3 => core.transfer_leader(STRANGER),
        _ => {}
    }
}

fn is_restless(core: &Core, ticks: u64) -> bool {
    let is_settled = core.raft.leader_id != INVALID_ID && core.raft.commit_to_current_term();
    ticks < RESTLESS_TICKS && !is_settled
}

const CALLS: usize = 9;
const NEEDLESS_CALLS: usize = 4;

/// The id of no node.
const STRANGER: u64 = 999;

/// The share of the later ticks with a call.
const STRAY_ONE_IN: usize = 4;

/// The time after a start in which calls may depose a leader, until the node has a commit of that leader.
/// Later on, a checker would find the election needless.
const RESTLESS_TICKS: u64 = 15;

/// Above the ids of most clusters, so that some calls name no member.
const IDS_MAX: usize = 7;
