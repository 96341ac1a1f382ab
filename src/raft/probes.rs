//! Probes: requests that ask which replica answers at an address (R25).
//!
//! A probe is a BeginQuorumEpoch or a pre-vote, on a connection that carries only probes. Both name the cluster, and the node id and the
//! directory id of their receiver, and any other node refuses them (KIP-853). So an answer without an error proves all three.
//! The answer to ApiVersions alone proves none of them.

use crate::ids::{Endpoint, ReplicaKey};
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::message::ProbeAnswer;
use crate::raft::step::Effect;
use crate::raft::{CallId, Destination, ErrorCode, Request};

/// The probes for one decision.
#[derive(Debug, Default)]
pub(super) struct Probes(Vec<Probe>);

#[derive(Debug)]
pub(super) struct Probe {
    pub key: ReplicaKey,
    pub endpoint: Endpoint,
    call: CallId,
    found: Found,
}

/// The process that answers at an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Found {
    /// The wanted replica, with the range of `kraft.version` that it supports.
    Replica((i16, i16)),
    /// Another process with the node id of the sender.
    SameId,
    OtherReplica,
    OtherCluster,
    /// There is no answer, or none that identifies its sender.
    Nothing,
}

impl Probes {
    /// Sends a probe.
    pub fn send(&mut self, ctx: &mut Context, key: ReplicaKey, endpoint: Endpoint, body: Request) -> CallId {
        let call = ctx.calls.start_probe(ctx.request_deadline());
        ctx.emit(Effect::Probe { to: Destination { replica: Some(key), endpoint: endpoint.clone() }, call, body });
        self.0.push(Probe { key, endpoint, call, found: Found::Nothing });
        call
    }

    /// The result of a leader's probe, which the first call sends; `None` until it is answered or has timed out.
    pub fn ask(&mut self, ctx: &mut Context, key: ReplicaKey, endpoint: &Endpoint) -> Option<Found> {
        // A loopback address leads this leader to itself, and voters on other machines to themselves. A voter with this very
        // address is on another machine, too, or else it has moved and will be recorded first.
        let is_remote =
            |voter: ReplicaKey| ctx.voters().endpoint(voter.id).is_some_and(|at| !at.is_loopback() || at == endpoint);
        if key == ctx.key
            && endpoint.is_loopback()
            && !ctx.is_only_voter()
            && ctx.remote_voters().all(|it| is_remote(it.key))
        {
            return Some(Found::OtherReplica);
        }
        let Some(probe) = self.0.iter().find(|probe| probe.key == key && probe.endpoint == *endpoint) else {
            self.send(ctx, key, endpoint.clone(), ctx.announcement(key));
            return None;
        };
        (!ctx.calls.is_outstanding(probe.call)).then_some(probe.found)
    }

    /// Stores the result of a probe. Returns the probe if it is one of these.
    pub fn on_answer(&mut self, call: CallId, found: Found) -> Option<&Probe> {
        let probe = self.0.iter_mut().find(|probe| probe.call == call)?;
        probe.found = found;
        Some(probe)
    }

    /// The number of unanswered probes of this address.
    pub fn awaited_at(&self, ctx: &Context, endpoint: &Endpoint) -> usize {
        self.0.iter().filter(|probe| probe.endpoint == *endpoint && ctx.calls.is_outstanding(probe.call)).count()
    }

    /// Whether this replica has answered a probe.
    pub fn has_found(&self, key: ReplicaKey) -> bool {
        self.0.iter().any(|probe| probe.key == key && probe.found.is_replica())
    }
}

impl Found {
    /// What the answer to a probe shows.
    pub fn of(ctx: &Context, answer: &ProbeAnswer) -> Found {
        match answer.response.error {
            _ if ctx.plants().contains(Plant::AnyAnswerProvesAddress) => Found::Replica(answer.kraft_versions),
            ErrorCode::None => Found::Replica(answer.kraft_versions),
            ErrorCode::InvalidRequest => Found::SameId,
            ErrorCode::InvalidVoterKey => Found::OtherReplica,
            ErrorCode::InconsistentClusterId => Found::OtherCluster,
            _ => Found::Nothing,
        }
    }

    /// Whether the wanted replica has answered.
    pub fn is_replica(self) -> bool {
        matches!(self, Found::Replica(_))
    }

    /// The replica's range of `kraft.version`, or the reason why the address is not proved to be its own.
    pub fn proof(self, key: ReplicaKey, at: &Endpoint) -> Result<(i16, i16), String> {
        match self {
            Found::Replica(kraft_versions) => Ok(kraft_versions),
            Found::SameId | Found::OtherReplica => Err(format!("{at} leads to another node than {}", key.in_words())),
            Found::OtherCluster => Err(format!("{at} leads to a node of another cluster")),
            Found::Nothing => Err(format!("node {} does not answer at {at}", key.id)),
        }
    }
}
