//! The voters that are committed, and the way in which they may change.

use crate::check::Evidence;
use crate::digest::Digest;
use crate::ids::{ReplicaId, ReplicaKey};
use crate::prng::Prng;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::hosts::Hosts;
use crate::sim::roster::Roster;

/// The committed voters of a world.
#[derive(Debug)]
pub(crate) struct Membership {
    changes: Changes,
    /// The keys of the last committed voter set. A static quorum has no directory ids.
    pub committed: Vec<ReplicaKey>,
    /// The number of committed batches when these keys were read.
    pub batches_seen: usize,
}

/// The way in which the voters may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Changes {
    Never,
    /// As KIP-853 says.
    ByKeys,
    /// By the feature `members` of another core.
    ByMembers,
    /// With its feature `joins` too: the nodes that do not vote are outside the cluster.
    ByJoins,
}

impl Membership {
    /// The state with which a run begins. `evidence` is that of its cores.
    pub fn new(plan: &Plan, hosts: &Hosts, evidence: Evidence) -> Membership {
        let key = |&host: &HostId| match plan.quorum.is_dynamic {
            true => hosts[host].key(),
            false => ReplicaKey::of(ReplicaId(host.0)),
        };
        // A whole server shows no voter records. Its operator changes the roster.
        let changes = match plan.may_change_voters() && !evidence.is_of_server() {
            false => Changes::Never,
            true if evidence.has_entries() && draws_joins(plan) => Changes::ByJoins,
            true if evidence.has_entries() => Changes::ByMembers,
            true => Changes::ByKeys,
        };
        Membership { changes, committed: Roster::initial(plan).voters().iter().map(key).collect(), batches_seen: 0 }
    }

    /// Whether the quorum is dynamic, or the operator or a step may ask for a change.
    pub fn may_change(&self) -> bool {
        self.changes != Changes::Never
    }

    /// Whether the voters may change, by the feature `members`.
    pub fn changes_members(&self) -> bool {
        matches!(self.changes, Changes::ByMembers | Changes::ByJoins)
    }

    /// Whether a node that does not vote may be outside the cluster.
    pub fn has_joins(&self) -> bool {
        self.changes == Changes::ByJoins
    }

    /// Whether `kraft.version` 1 is committed.
    pub fn is_dynamic(&self) -> bool {
        self.committed.iter().any(|key| key.directory.is_some())
    }
}

/// A scenario with conditions or expectations may rely on its observers, so it has joins only if it asks for them.
fn draws_joins(plan: &Plan) -> bool {
    let is_open = plan.conditions().next().is_none() && plan.expect.leader_changes.is_none();
    plan.quorum.joins.unwrap_or_else(|| is_open && Prng::new(plan.seed, Digest::of(b"joins")).chance(1, 2))
}
