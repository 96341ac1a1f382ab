//! Faults that wait until a node has a certain role, or comes to a critical moment.
//!
//! Nodes are leaders or followers nearly all the time, so a fault at a random time hardly ever hits a candidate or a leader
//! that resigns. So the nemesis lets some faults wait for a role. The less often this kind of fault has hit a role in an
//! earlier sweep ([`crate::sim::drivers::nemesis::hits`]), the more often it waits for that role.
//!
//! With `aimed`, faults also wait for a `CriticalMoment`. Each kind of moment keeps its own fault, so a rare moment nearly always
//! has one.

use std::time::Duration;

use crate::raft::RoleKind;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::decide::Stream;
use crate::sim::drivers::nemesis::hits::HITS;
use crate::sim::drivers::nemesis::moments::{CriticalMoment, reaction_time};
use crate::sim::drivers::nemesis::nemesis::{Delayed, Nemesis};

/// A fault that hits the next node that gets a role, or comes to a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WaitingFault {
    /// The turn of the nemesis in which it was drawn.
    turn: u64,
    kind: Fault,
    /// `None` if it waits for a moment.
    role: Option<RoleKind>,
}

impl WaitingFault {
    /// Decides whether the fault of this turn waits, and for which role: one decision, 0 for a fault that hits at once.
    pub(crate) fn for_role(turn: u64, kind: Fault, stream: &mut Stream) -> Option<WaitingFault> {
        let (_, hits) = HITS.iter().find(|(known, _)| *known == kind)?;
        let weights = hits.map(|hits| HITS_MAX / (hits + 1) + 1);
        let total: u64 = weights.iter().sum();
        stream.turn_to(|| format!("role {turn}"));
        let choice = stream.decide(0, |prng| {
            if !prng.chance(1, 3) {
                return 0;
            }
            let mut left = prng.below(total);
            let is_before = |weight: &&u64| {
                let is_before = left >= **weight;
                left = left.saturating_sub(**weight);
                is_before
            };
            weights.iter().take_while(is_before).count() as u64 + 1
        });
        stream.turn_to(|| format!("fault {turn}"));
        let role = *RoleKind::ALL.get(choice.checked_sub(1)? as usize)?;
        Some(WaitingFault { turn, kind, role: Some(role) })
    }
}

impl Nemesis {
    /// Decides whether the fault of this turn waits for a moment: one decision, 0 if it does not. Returns whether it does.
    pub(super) fn try_aim(&mut self, plan: &Plan, turn: u64, kind: Fault) -> bool {
        let hits_one_node = kind == Fault::Wipe || HITS.iter().any(|(known, _)| *known == kind);
        let Some(odds) = plan.dense.aimed.filter(|_| hits_one_node) else { return false };
        let stream = &mut self.stream;
        stream.turn_to(|| format!("role {turn}"));
        let aim = stream.maybe(odds, 1, CriticalMoment::AIMS.len() as u64);
        stream.turn_to(|| format!("fault {turn}"));
        let Some(aim) = aim else { return false };
        // The earlier fault for this moment keeps its place, and this one hits at once.
        let waiting = self.aimed.entry(CriticalMoment::AIMS[aim as usize - 1]);
        waiting.or_insert(WaitingFault { turn, kind, role: None }).turn == turn
    }

    /// Lets the fault that waits for this moment hit the node: at once, before any other node hears of it, or a few round trips later.
    pub(crate) fn hit_at_moment(&mut self, cluster: &mut Cluster<'_>, host: HostId, moment: CriticalMoment) {
        if let Some(fault) = self.aimed.remove(&moment) {
            let most = reaction_time(cluster.plan()) * [0, 1, 0, 4][fault.turn as usize % 4];
            self.hit_within(cluster, host, fault, most);
        }
    }

    /// Lets the waiting fault hit this node soon, if it waits for this role.
    pub(crate) fn hit_in_role(&mut self, cluster: &mut Cluster<'_>, host: HostId, role: RoleKind) {
        let Some(fault) = self.waiting.take_if(|waiting| waiting.role == Some(role)) else { return };
        let most = cluster.plan().settings.latency.1.max(SOON_MIN);
        self.hit_within(cluster, host, fault, most);
    }

    /// Continues with the draws of the turn in which this fault was drawn, and returns its kind.
    pub(crate) fn return_to_turn_of(&mut self, fault: WaitingFault) -> Fault {
        self.stream.turn_to(|| format!("fault {}", fault.turn));
        fault.kind
    }

    fn hit_within(&mut self, cluster: &mut Cluster<'_>, host: HostId, fault: WaitingFault, most: Duration) {
        self.stream.turn_to(|| format!("role {}", fault.turn));
        let after = Duration::from_nanos(self.stream.between(0, most.as_nanos() as u64));
        self.return_to_last_turn();
        let victim = (host, Some(cluster.hosts()[host].incarnation));
        self.delay(cluster, after, victim, Delayed::Waited(fault));
    }
}

/// Above this number of hits all roles count as equally frequent.
const HITS_MAX: u64 = 100_000;

/// The shortest time within which a fault hits a node that has got the role.
const SOON_MIN: Duration = Duration::from_millis(1);
