//! The application around one `Raft`: it serves clients and the operator, and does what openraft leaves to it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use kit::network::Caller;
use kit::{Bytes, Core, Extensions, Failure, Hello, NodeId, Start, tasks};
use openraft::async_runtime::WatchReceiver;
use openraft::errors::{ClientWriteError, Fatal, RaftError};
use openraft::raft::linearizable_read::LinearizerOption;
use openraft::{ChangeMembers, EntryPayload, Precondition, ServerState};
use tokio::task::AbortHandle;

use crate::log_store::LogStore;
use crate::network::{Network, Request};
use crate::state_machine::StateMachine;
use crate::store::SharedStore;
use crate::stray_calls::StrayCalls;
use crate::types::{FIRST_ADDRESS, LogId, Membership, Raft, StoredMembership, Types, members};
use crate::{cures, needless_changes, settings};

#[derive(Clone)]
pub struct Node {
    id: NodeId,
    pub raft: Raft,
    pub store: SharedStore,
    pub syncs_after_snapshot: bool,
    hears_new_voters: bool,
    election_timeout: Duration,
    read_option: LinearizerOption,
    /// `None` if this node resigns only by a handover to its best successor.
    careless_resignation: Option<StrayCalls>,
    /// The task that makes stray calls, if this node has one.
    stray_caller: Option<AbortHandle>,
    /// The last entry at the start, if this node has restored its leadership. Only the alpha does that without an election.
    restored_up_to: Option<LogId>,
}

impl Core for Node {
    type Request = Request;

    fn hello() -> Hello {
        settings::hello()
    }

    fn extensions() -> Extensions {
        settings::extensions()
    }

    fn reporting_cures() -> Vec<&'static str> {
        cures::ALL.into()
    }

    async fn start(start: Start) -> Self {
        let store = SharedStore::recover(&start);
        let restored_up_to = store.lock().last_as_leader();
        let (log, machine) = (LogStore::new(store.clone(), &start), StateMachine::recover(store.clone()));
        let network = Network {
            store: store.clone(),
            is_pipelined: start.is_on("pipeline"),
            follows_moves: start.is_on(cures::FOLLOW_MOVES),
            transfers_only_to_voters: start.is_on(cures::TRANSFER_TO_VOTERS),
        };
        let config = settings::config(&start, &store.lock());
        let raft = Raft::new(start.node, Arc::new(config), network, log, machine).await;
        let raft = raft.unwrap_or_else(|error| panic!("openraft cannot start: {error}"));
        store.lock().on_started(&raft);
        let (election_timeout, takes_snapshots) = (start.election_timeout(), start.is_on("snapshots"));
        let keeps_lone_leader = start.is_on(cures::KEEP_LONE_LEADER);
        let promises_handover = start.is_on("best_successor");
        let stray_calls = StrayCalls {
            raft: raft.clone(),
            store: store.clone(),
            election_timeout,
            takes_snapshots,
            keeps_lone_leader,
            promises_handover,
        };
        let mut node = Self {
            id: start.node,
            syncs_after_snapshot: start.is_on(cures::SYNC_AFTER_SNAPSHOT),
            hears_new_voters: start.is_on(cures::HEAR_NEW_VOTERS) && start.is_on("check_quorum"),
            raft,
            store,
            election_timeout,
            careless_resignation: (!promises_handover).then(|| stray_calls.clone()),
            stray_caller: None,
            read_option: settings::read_option(&start),
            restored_up_to,
        };
        tasks::spawn(node.clone().supervise());
        if start.is_on("stray_calls") {
            node.stray_caller = Some(tasks::spawn(stray_calls.call_regularly()).abort_handle());
        }
        if takes_snapshots && start.is_on("timed_snapshots") {
            tasks::spawn(node.clone().compact_regularly());
        }
        node
    }

    async fn on_request(&self, request: Request, caller: Caller) {
        request.answer(self, caller).await;
    }

    async fn append(&self, value: Bytes) -> Result<u64, Failure> {
        self.may_change_needlessly();
        match self.raft.client_write(value).await {
            Ok(response) => Ok(response.log_id.index),
            Err(RaftError::APIError(ClientWriteError::ForwardToLeader(_))) => Err(Failure::Refused),
            Err(_) => Err(Failure::Unknown),
        }
    }

    async fn read(&self) -> Result<(), Failure> {
        self.may_change_needlessly();
        let index = match self.raft.current_leader().await {
            Some(leader) if leader != self.id => Request::ReadIndex.call(leader, self.election_timeout).await.flatten(),
            _ => return self.read_index().await.map(drop).ok_or(Failure::Refused),
        };
        let index = index.ok_or(Failure::Refused)?;
        let applied = self.raft.wait(Some(self.election_timeout)).applied_index_at_least(Some(index), "read").await;
        applied.map(drop).or(Err(Failure::Refused))
    }

    async fn change_voters(&self, voters: BTreeSet<NodeId>) -> Result<(), Failure> {
        let mut from = self.changeable()?;
        if self.hears_new_voters && cures::hear_new_voters(&self.raft, &voters, self.election_timeout).await? {
            from = self.changeable().or(Err(Failure::Unknown))?;
        }
        self.change(&from, voters).await
    }

    async fn add_member(&self, member: NodeId) -> Result<(), Failure> {
        self.changeable()?;
        self.raft.add_learner(member, FIRST_ADDRESS, WAIT_FOR_LEARNER).await.map(drop).or(Err(Failure::Unknown))
    }

    async fn remove_member(&self, member: NodeId) -> Result<(), Failure> {
        let from = self.changeable()?;
        let change = match from.voter_ids().any(|voter| voter == member) {
            true => ChangeMembers::RemoveVoters([member].into()),
            false => ChangeMembers::RemoveNodes([member].into()),
        };
        let changed = self.raft.change_membership_if(change, !KEEP_AS_LEARNERS, unchanged_since(*from.log_id())).await;
        changed.map(drop).or(Err(Failure::Unknown))
    }

    async fn resign(&self) {
        if let Some(stray_calls) = &self.careless_resignation {
            let vote = self.raft.server_metrics().borrow_watched().vote;
            stray_calls.depose().await;
            tokio::time::sleep(self.election_timeout / 2).await;
            if self.raft.server_metrics().borrow_watched().vote != vote {
                return;
            }
        }
        self.hand_over().await;
    }

    async fn shutdown(&self) {
        // A stray campaign in the middle of the handover would make this node the leader again.
        self.stray_caller.iter().for_each(AbortHandle::abort);
        if self.successor().is_some() {
            self.hand_over().await;
            let wait = self.raft.wait(Some(self.election_timeout));
            let _ = wait.metrics(|metrics| metrics.current_leader.is_some_and(|id| id != self.id), "handover").await;
        }
        let _ = self.raft.shutdown().await;
    }
}

impl Node {
    /// The last entry that a linearizable read must see. `None` unless a quorum confirms this node as leader.
    pub async fn read_index(&self) -> Option<u64> {
        #[cfg(alpha)]
        let linearizer = self.raft.get_read_linearizer(self.read_option.clone()).await.ok()?;
        #[cfg(not(alpha))]
        let linearizer = self.raft.get_local_read_linearizer(self.read_option.clone()).await.ok()?;
        let read = *linearizer.await_ready(&self.raft).await.ok()?.read_log_id().log_id();
        // openraft documents that a restored leader reads old states, unless each commit is durable.
        (Some(read) >= self.restored_up_to).then_some(read.index)
    }

    /// Follows the requests of clients, so that the cluster becomes idle with them.
    fn may_change_needlessly(&self) {
        if self.stray_caller.is_some() && fastrand::u8(..NEEDLESS_ONE_IN) == 0 {
            tasks::spawn(needless_changes::make_one(self.raft.clone(), self.election_timeout));
        }
    }

    /// Completes changes of voters while openraft runs, and crashes the node if openraft stops with an error.
    async fn supervise(self) {
        let mut server = self.raft.server_metrics();
        while self.raft.metrics().borrow_watched().running_state.is_ok() {
            let state = server.borrow_and_update().clone();
            if state.state == ServerState::Learner {
                self.store.lock().on_learner(state.vote);
            }
            self.store.lock().show();
            let members = members(state.membership_config.membership());
            let is_complete = members.outgoing.is_empty() && members.voters.contains(&self.id);
            if state.state == ServerState::Leader && !is_complete {
                tokio::time::sleep(self.election_timeout / 4).await;
                self.complete_change().await;
            } else if server.changed().await.is_err() {
                break;
            }
        }
        match self.raft.metrics().borrow_watched().running_state.clone() {
            Ok(()) | Err(Fatal::Stopped) => {}
            Err(error) => panic!("openraft has stopped: {error}"),
        }
    }

    /// As documented, openraft stays in a joint configuration whose call has failed, and lets a demoted leader go on leading.
    async fn complete_change(&self) {
        let state = self.raft.server_metrics().borrow_watched().clone();
        if state.membership_config != state.committed_membership_config {
            return;
        }
        let members = members(state.membership_config.membership());
        if !members.outgoing.is_empty() {
            let _ = self.change(&state.membership_config, members.voters).await;
        } else if !members.voters.contains(&self.id) && state.membership_config.nodes().any(|(id, _)| *id == self.id) {
            self.hand_over().await;
        }
    }

    async fn hand_over(&self) {
        if let Some(successor) = self.successor() {
            let _ = self.raft.trigger().transfer_leader(successor).await;
        }
    }

    async fn change(&self, from: &StoredMembership, voters: BTreeSet<NodeId>) -> Result<(), Failure> {
        let mut last = *from.log_id();
        if let Some(joint) = skipped_joint(from.membership(), &voters) {
            let appended = self.raft.append_membership(joint, EntryPayload::Blank, unchanged_since(last)).await;
            last = Some(appended.or(Err(Failure::Unknown))?.log_id);
        }
        let nodes = ChangeMembers::AddNodes(voters.iter().map(|voter| (*voter, FIRST_ADDRESS)).collect());
        let change = ChangeMembers::Batch(vec![nodes, ChangeMembers::ReplaceAllVoters(voters)]);
        // The call may write two entries, and the first may survive an error.
        let changed = self.raft.change_membership_if(change, KEEP_AS_LEARNERS, unchanged_since(last)).await;
        changed.map(drop).or(Err(Failure::Unknown))
    }

    async fn compact_regularly(self) -> Result<(), Fatal<Types>> {
        loop {
            tokio::time::sleep(3 * self.election_timeout).await;
            let metrics = self.raft.metrics().borrow_watched().clone();
            if let Some(last) = metrics.snapshot {
                self.raft.trigger().purge_log(last.index).await?;
            }
            if metrics.last_applied > metrics.snapshot {
                self.raft.trigger().snapshot().await?;
            }
        }
    }

    /// The membership, if this node may begin a change.
    fn changeable(&self) -> Result<Arc<StoredMembership>, Failure> {
        let membership = self.raft.server_metrics().borrow_watched().membership_config.clone();
        // openraft can go from one joint configuration to the next. The protocol demands a refusal.
        let is_joint = !members(membership.membership()).outgoing.is_empty();
        if self.raft.is_leader() && !is_joint { Ok(membership) } else { Err(Failure::Refused) }
    }

    /// If this node leads: the other voter with the longest log.
    fn successor(&self) -> Option<NodeId> {
        let metrics = self.raft.metrics().borrow_watched().clone();
        let matched = metrics.replication?;
        let voters = members(metrics.membership_config.membership()).voters;
        voters.into_iter().filter(|voter| *voter != self.id).max_by_key(|voter| matched.get(voter))
    }
}

/// After the alpha, openraft skips the joint configuration if all old and new majorities overlap, as when one of four
/// voters is replaced. That is safe, but the protocol demands this configuration for a change of several voters.
fn skipped_joint(from: &Membership, new: &BTreeSet<NodeId>) -> Option<Membership> {
    let [old] = &from.get_joint_config()[..] else { return None };
    let majority = |voters: &BTreeSet<NodeId>| voters.len() / 2 + 1;
    let is_skipped = !cfg!(alpha) && majority(old) + majority(new) > old.union(new).count();
    (is_skipped && old.symmetric_difference(new).count() > 1).then(|| {
        let mut nodes = BTreeMap::from_iter(new.iter().map(|voter| (*voter, FIRST_ADDRESS)));
        nodes.extend(from.nodes().map(|(node, address)| (*node, *address)));
        Membership::new(vec![old.clone(), new.clone()], nodes).expect("each voter has an address")
    })
}

pub fn unchanged_since(last_membership_log_id: Option<LogId>) -> [Precondition<Types>; 1] {
    [Precondition::LastMembershipLogId { last_membership_log_id }]
}

pub const KEEP_AS_LEARNERS: bool = true;
const NEEDLESS_ONE_IN: u8 = 16;
const WAIT_FOR_LEARNER: bool = false;
