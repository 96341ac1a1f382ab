//! Checks that a majority of the voters runs after a change of voters.
//!
//! The new voters must commit the change. If most of them are down, the quorum has no leader until they return, and no further
//! change can undo that. The leader accepts such a change, as Kafka's does.
//!
//! The check asks only the leader's DescribeQuorum, so it needs no common clock, and also works with Kafka's controllers. A voter
//! runs if it fetches while the check watches. An old fetch proves nothing, because the voter may have died a moment ago.

use std::collections::BTreeMap;
use std::fmt;
use std::time::{Duration, Instant};

use crate::client::quorum_info::{QuorumInfo, ReplicaInfo};
use crate::client::voter_changes::ChangeRequest;
use crate::ids::{ReplicaId, ReplicaKey};
use crate::server::admin::changes::{Admin, key_in, key_of};
use crate::server::admin::{PAUSE, Undescribed, describe, objections};

/// Why a change is not sent.
#[derive(Debug)]
pub(crate) enum UnsafeChange {
    Undescribed(Undescribed),
    /// Of so many voters after the change, these do not run, or do not vote.
    NoMajority {
        voters: usize,
        absent: Vec<ReplicaId>,
    },
}

impl Admin {
    /// Watches the quorum until a majority of the voters after this change has shown that it runs, at most for `within`. A change
    /// that the leader refuses anyway passes.
    pub fn check_majority(
        &self,
        request: &ChangeRequest,
        within: Duration,
        mut on_wait: impl FnMut(&Undescribed),
    ) -> Result<(), UnsafeChange> {
        let mut ask_quorum = || {
            let described = describe(&self.servers, self.bootstrap, self.patience, &mut on_wait);
            described.map(|(_, quorum, _)| quorum).map_err(UnsafeChange::Undescribed)
        };
        let mut quorum = ask_quorum()?;
        let mut fetches = Fetches::default();
        let end = Instant::now() + within;
        loop {
            let Some(voters) = voters_after(&quorum, request) else { return Ok(()) };
            fetches.observe(&quorum);
            let is_over = Instant::now() >= end || voters.is_empty();
            let is_majority = |absent: &[ReplicaId]| 2 * absent.len() < voters.len();
            let is_silent = |key: &&ReplicaKey| !fetches.is_running(**key, &quorum);
            let mut absent: Vec<ReplicaId> = voters.iter().filter(is_silent).map(|key| key.id).collect();
            if is_majority(&absent) {
                // A voter that repairs its log fetches, but cannot elect the next leader.
                let objecting = objections(&quorum);
                let objects = |id: &ReplicaId| objecting.iter().any(|(node, _)| *node == id.as_i32());
                let withheld = voters.iter().map(|key| key.id).filter(|id| objects(id) && !absent.contains(id));
                absent.extend(Vec::from_iter(withheld));
            }
            if is_majority(&absent) {
                return Ok(());
            }
            if is_over {
                return Err(UnsafeChange::NoMajority { voters: voters.len(), absent });
            }
            std::thread::sleep(PAUSE);
            quorum = ask_quorum()?;
        }
    }
}

/// The fetches that the leader of one epoch has told of.
#[derive(Debug, Default)]
struct Fetches {
    epoch: i32,
    replicas: BTreeMap<ReplicaKey, Fetcher>,
}

#[derive(Debug)]
struct Fetcher {
    last_fetch_ms: i64,
    /// How often that time has changed.
    new_fetches: u32,
}

impl Fetches {
    fn observe(&mut self, quorum: &QuorumInfo) {
        if quorum.epoch != self.epoch {
            *self = Fetches { epoch: quorum.epoch, replicas: BTreeMap::new() };
        }
        for replica @ &ReplicaInfo { last_fetch, .. } in quorum.voters.iter().chain(&quorum.observers) {
            let Some(key) = key_of(replica) else { continue };
            let known = self.replicas.entry(key).or_insert(Fetcher { last_fetch_ms: last_fetch, new_fetches: 0 });
            known.new_fetches += u32::from(known.last_fetch_ms != last_fetch);
            known.last_fetch_ms = last_fetch;
        }
    }

    fn is_running(&self, key: ReplicaKey, quorum: &QuorumInfo) -> bool {
        let is_leader = key.id.as_i32() == quorum.leader;
        is_leader || self.replicas.get(&key).is_some_and(|known| known.new_fetches >= NEW_FETCHES_MIN)
    }
}

/// `None` if the request changes no voter.
fn voters_after(quorum: &QuorumInfo, request: &ChangeRequest) -> Option<Vec<ReplicaKey>> {
    let mut voters: Vec<ReplicaKey> = quorum.voters.iter().filter_map(key_of).collect();
    let is_dynamic = voters.iter().all(|voter| voter.directory.is_some());
    match *request {
        ChangeRequest::Add { key, .. } if is_dynamic && key_in(quorum, key.id).is_none() => voters.push(key),
        ChangeRequest::Remove { key } if voters.contains(&key) => voters.retain(|voter| *voter != key),
        _ => return None,
    }
    Some(voters)
}

impl fmt::Display for UnsafeChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (voters, absent) = match self {
            UnsafeChange::Undescribed(error) => return error.fmt(f),
            UnsafeChange::NoMajority { voters: 0, .. } => return f.write_str("the only voter cannot be removed"),
            UnsafeChange::NoMajority { voters, absent } => (voters, absent),
        };
        let names: Vec<String> = absent.iter().map(|id| format!("node {id}")).collect();
        write!(
            f,
            "this change would leave no running majority, and so no leader: {} of the {voters} voters after it must run, found \
             {}. Down, or not ready to vote: {}. Nothing was changed. Start these nodes, or first remove the voters that are \
             down; --force skips this check",
            voters / 2 + 1,
            voters - absent.len(),
            names.join(", ")
        )
    }
}

/// How long a running replica may need to show it. An idle one fetches twice a second.
pub(crate) const FETCHES_WITHIN: Duration = Duration::from_secs(5);

/// The last fetch of a dead replica may still be on its way, or may count once more when the leader answers it.
const NEW_FETCHES_MIN: u32 = 2;
