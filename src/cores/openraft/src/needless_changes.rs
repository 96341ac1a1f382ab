//! Changes of the membership that keep the voters, at a node in any role: moves of members, and invalid changes.

use std::time::Duration;

use kit::NodeId;
use openraft::ChangeMembers;
use openraft::async_runtime::WatchReceiver;

use crate::node::{KEEP_AS_LEARNERS, unchanged_since};
use crate::open_calls::must_return;
use crate::stray_calls::up_to;
use crate::types::{Raft, members};

pub async fn make_one(raft: Raft, election_timeout: Duration) {
    tokio::time::sleep(up_to(election_timeout)).await;
    let from = raft.server_metrics().borrow_watched().membership_config.clone();
    let voters = members(from.membership());
    // Any change would end a joint configuration.
    let Some(voter) = fastrand::choice(&voters.voters).filter(|_| voters.outgoing.is_empty()) else { return };
    let nodes = Vec::from_iter(from.nodes());
    let (member, address) = nodes[fastrand::usize(..nodes.len())];
    let (change, is_valid) = match fastrand::u8(..8) {
        0 => (ChangeMembers::RemoveNodes([*voter].into()), false),
        1 => (ChangeMembers::ReplaceAllVoters([].into()), false),
        2 => (ChangeMembers::AddVoterIds([STRANGER].into()), false),
        3 => (ChangeMembers::RemoveNodes([STRANGER].into()), true),
        _ => (ChangeMembers::SetNodes([(*member, address + 1)].into()), true),
    };
    let name = format!("the change {change:?}");
    let call = raft.change_membership_if(change, KEEP_AS_LEARNERS, unchanged_since(*from.log_id()));
    let result = must_return(&raft, election_timeout, &name, call).await;
    assert!(is_valid || result.is_err(), "openraft has accepted {name} of {from:?}");
}

/// The id of no node.
const STRANGER: NodeId = NodeId::MAX;
