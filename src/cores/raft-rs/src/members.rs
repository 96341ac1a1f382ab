//! Changes of members. One node is changed by a `ConfChange`, several through a joint configuration.
//!
//! The context of each entry has the voters that the leader meant. The judge compares them with those of raft-rs.

use std::collections::BTreeSet;

use protobuf::Message as _;
use raft::prelude::ConfChangeType::{AddLearnerNode, AddNode, RemoveNode};
use raft::prelude::{ConfChange, ConfChangeSingle, ConfChangeTransition, ConfChangeV2, ConfState, Entry, EntryType};
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::conversation::{Input, Outputs};
use crate::node::Core;
use crate::settings::Settings;
use crate::store::Store;

/// Voters as the protocol numbers them.
#[derive(Serialize, Deserialize)]
pub struct Voters {
    voters: BTreeSet<u64>,
    outgoing: BTreeSet<u64>,
}

impl Voters {
    fn of(members: &ConfState) -> Voters {
        let from_zero = |ids: &[u64]| ids.iter().map(|id| id - 1).collect();
        Voters { voters: from_zero(&members.voters), outgoing: from_zero(&members.voters_outgoing) }
    }
}

/// The members with which the cluster has begun.
pub fn first(start: &Input) -> ConfState {
    let from_one = |node: &u64| node + 1;
    ConfState::from((start.voters.iter().map(from_one), start.observers.iter().map(from_one)))
}

/// The members after the last applied entry.
pub fn in_force(core: &Core) -> ConfState {
    core.raft.prs().conf().to_conf_state()
}

/// Proposes the operator's change. Returns whether the last entry of the log has it.
pub fn propose(core: &mut Core, input: &Input, settings: &Settings) -> bool {
    let (old, member) = (Voters::of(&in_force(core)).voters, input.member);
    let new = match input.kind.as_str() {
        "add_member" => old.clone(),
        "remove_member" => &old - &[member].into(),
        _ => input.voters.clone(),
    };
    let keep = |node: &u64| (node + 1, if new.contains(node) { AddNode } else { AddLearnerNode });
    let steps = match input.kind.as_str() {
        "add_member" => vec![keep(&member)],
        "remove_member" => vec![(member + 1, RemoveNode)],
        _ => old.symmetric_difference(&new).map(keep).collect(),
    };
    if steps.is_empty() || new.is_empty() {
        return false;
    }
    let proposed = if let [(node_id, change_type)] = steps[..] {
        let change = ConfChange { node_id, change_type, ..ConfChange::default() };
        core.propose_conf_change(context(Voters { voters: new, outgoing: BTreeSet::new() }), change)
    } else {
        let single = |(node_id, change_type)| ConfChangeSingle { node_id, change_type, ..ConfChangeSingle::default() };
        let transition = if settings.auto_leave { ConfChangeTransition::Auto } else { ConfChangeTransition::Explicit };
        let change =
            ConfChangeV2 { transition, changes: steps.into_iter().map(single).collect(), ..Default::default() };
        core.propose_conf_change(context(Voters { voters: new, outgoing: old }), change)
    };
    // During another change, raft-rs appends an empty entry instead.
    proposed.is_ok() && core.raft.raft_log.unstable_entries().last().is_some_and(is_change)
}

/// A leader calls this at each tick, because raft-rs drops the proposal during a transfer of leadership.
pub fn leave_joint(core: &mut Core) {
    let members = in_force(core);
    if !members.voters_outgoing.is_empty() && !members.auto_leave && !core.raft.has_pending_conf() {
        drop(core.propose_conf_change(Vec::new(), ConfChangeV2::default()));
    }
}

/// Puts a committed change in force.
pub fn apply(core: &mut Core, entry: &Entry) {
    let applied = match entry.entry_type {
        EntryType::EntryConfChange => {
            core.apply_conf_change(&ConfChange::parse_from_bytes(&entry.data).expect("a change"))
        }
        _ => core.apply_conf_change(&ConfChangeV2::parse_from_bytes(&entry.data).expect("a change")),
    };
    applied.expect("a committed change fits the members");
}

/// No entry has the first members, so a node that joins without a snapshot takes them before the first change.
pub fn adopt(core: &mut Core) {
    let first = core.store().first_members.clone();
    let voters = first.voters.iter().map(|id| (*id, AddNode));
    for (node_id, change_type) in voters.chain(first.learners.iter().map(|id| (*id, AddLearnerNode))) {
        core.apply_conf_change(&ConfChange { node_id, change_type, ..ConfChange::default() }).expect("a new member");
    }
}

pub fn tell(core: &Core, out: &mut Outputs) {
    let Voters { voters, outgoing } = Voters::of(&in_force(core));
    out.push(json!({"type": "members", "voters": voters, "outgoing": outgoing}));
}

pub fn is_change(entry: &Entry) -> bool {
    entry.entry_type != EntryType::EntryNormal
}

/// The voters after a change in the log. A needless change and the end of a joint configuration have no context,
/// and keep the new voters.
pub fn after(change: &Entry, store: &Store) -> Voters {
    let meant = |entry: &Entry| serde_json::from_slice(&entry.context).ok();
    meant(change).unwrap_or_else(|| {
        let joint = store.tail().iter().rev().filter(|entry| entry.index < change.index).find_map(meant);
        let saved = store.snapshot.get_metadata().get_conf_state();
        let joint =
            joint.unwrap_or_else(|| Voters::of(if store.snapshot.is_empty() { &store.first_members } else { saved }));
        Voters { outgoing: BTreeSet::new(), ..joint }
    })
}

fn context(voters: Voters) -> Vec<u8> {
    serde_json::to_vec(&voters).expect("sets of numbers are JSON")
}
