//! Calls that openraft's documentation allows at any node and at any time, and that a careful application rarely makes.
//!
//! The judge expects a leader to stay unless a fault removes it. So the calls that depose one are made only on `resign`.

use std::collections::BTreeMap;
use std::time::Duration;

use kit::NodeId;
use openraft::async_runtime::WatchReceiver;
use openraft::errors::Fatal;
use openraft::raft::RuntimeConfigHandle;
use openraft::{ChangeMembers, ReadPolicy};
use tokio::time::sleep;

use crate::cures;
use crate::network::Request;
use crate::open_calls::must_return;
use crate::store::SharedStore;
use crate::types::{FIRST_ADDRESS, Raft, Types};

#[derive(Clone)]
pub struct StrayCalls {
    pub raft: Raft,
    pub store: SharedStore,
    pub election_timeout: Duration,
    pub takes_snapshots: bool,
    pub keeps_lone_leader: bool,
    /// Whether the judge expects the successor of a handover to win the next term.
    pub promises_handover: bool,
}

impl StrayCalls {
    /// Makes about two calls in an election timeout, until openraft stops. No call waits for the one before it.
    pub async fn call_regularly(self) {
        while self.raft.metrics().borrow_watched().running_state.is_ok() {
            sleep(up_to(self.election_timeout)).await;
            let (calls, kind) = (self.clone(), fastrand::u8(..18));
            kit::tasks::spawn(async move {
                let name = format!("the call {kind} of stray_calls.rs");
                must_return(&calls.raft, calls.election_timeout, &name, calls.call(kind)).await
            });
        }
    }

    /// Tries to replace this leader, in a way that may fail.
    pub async fn depose(&self) {
        match fastrand::u8(..3) {
            0 => self.transfer().await,
            1 => match self.any_member() {
                member if member == *self.raft.node_id() => _ = self.raft.trigger().elect(fastrand::bool()).await,
                member => _ = Request::Elect.call::<()>(member, self.election_timeout).await,
            },
            _ => self.fall_silent().await,
        }
    }

    async fn call(&self, kind: u8) -> Result<(), Fatal<Types>> {
        let (raft, trigger, moment) = (&self.raft, self.raft.trigger(), self.election_timeout / 20);
        let (node, metrics) = (*raft.node_id(), raft.metrics().borrow_watched().clone());
        let follows = !raft.is_leader();
        match kind {
            // A leader ignores this call. Another node disturbs no leader if it asks for pre-votes.
            // During a handover the voters grant them, and the campaign would cost a further term.
            0 if !(follows && self.promises_handover) => trigger.elect(follows || fastrand::bool()).await?,
            1 => trigger.heartbeat().await?,
            #[cfg(not(alpha))]
            2 => trigger.tick().await?,
            3 if self.takes_snapshots => trigger.snapshot().await?,
            4 => trigger.purge_log(fastrand::u64(..=2 * metrics.last_log_index.unwrap_or(0))).await?,
            5 => trigger.reset_backoff(fastrand::bool().then(|| self.any_node())).await?,
            6 => _ = trigger.allow_next_revert(&self.any_node(), fastrand::bool()).await?,
            7 => trigger.refresh_server_state(None, None).await?,
            // A candidate may lead by the time it takes the call, and would then resign unasked.
            8 if self.store.lock().is_follower() => self.transfer().await,
            // On a leader, a change of members would write an entry, and the cluster would never be idle.
            // Leaders make them in `needless_changes`.
            9 if follows => _ = raft.add_learner(node, FIRST_ADDRESS, fastrand::bool()).await,
            10 if follows => _ = raft.change_membership(ChangeMembers::RemoveNodes([].into()), fastrand::bool()).await,
            // An uninitialised node would found a second cluster.
            11 if raft.is_initialized().await? => _ = raft.initialize(BTreeMap::from([(node, FIRST_ADDRESS)])).await,
            12 => _ = raft.wait_for_recovery(Some(self.election_timeout)).await,
            13 => _ = raft.get_snapshot().await,
            14 => _ = raft.ensure_linearizable(ReadPolicy::ReadIndex).await,
            15 => self.switch_off(RuntimeConfigHandle::tick, moment).await,
            16 => self.switch_off(RuntimeConfigHandle::heartbeat, moment).await,
            17 => self.switch_off(RuntimeConfigHandle::elect, moment).await,
            _ => {}
        }
        Ok(())
    }

    async fn transfer(&self) {
        if !(self.keeps_lone_leader && cures::skips_transfer(&self.raft)) {
            let _ = self.raft.trigger().transfer_leader(self.any_node()).await;
        }
    }

    /// Sends no heartbeats for a while. The silence ends with this leadership, because no fault excuses it in the next one.
    async fn fall_silent(&self) {
        let vote = self.raft.server_metrics().borrow_watched().vote;
        self.raft.runtime_config().heartbeat(false);
        let wait = self.raft.wait(Some(up_to(3 * self.election_timeout)));
        let _ = wait.metrics(|metrics| metrics.vote != vote, "another leader").await;
        self.raft.runtime_config().heartbeat(true);
    }

    async fn switch_off<'a>(&'a self, switch: fn(&RuntimeConfigHandle<'a, Types>, bool), longest: Duration) {
        switch(&self.raft.runtime_config(), false);
        sleep(up_to(longest)).await;
        switch(&self.raft.runtime_config(), true);
    }

    /// A voter, a learner, this node, or an id that no node has.
    fn any_node(&self) -> NodeId {
        if fastrand::u8(..8) == 0 { NodeId::MAX } else { self.any_member() }
    }

    fn any_member(&self) -> NodeId {
        let members = Vec::from_iter(self.raft.voter_ids().chain(self.raft.learner_ids()));
        fastrand::choice(members).unwrap_or(*self.raft.node_id())
    }
}

pub fn up_to(longest: Duration) -> Duration {
    Duration::from_millis(fastrand::u64(..=longest.as_millis() as u64))
}
