//! The critical moments of a node, at which dense runs aim faults, hold frames back and make spot checks.
//!
//! A moment is read from the difference between two views of a node, so it is found in every core that tells these facts.

use std::time::Duration;

use crate::ids::{Epoch, Offset};
use crate::raft::{RoleKind, View};
use crate::scenario::dense_keys::DenseKeys;
use crate::scenario::drawn::Plan;
use crate::scenario::regions::Members;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;

/// A change of a node after which a fault does the most harm. If a step makes several, the first of this list counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CriticalMoment {
    Started,
    Truncated,
    VotersChanged,
    Elected,
    Voted,
    /// Any other change of role or epoch. No fault aims at it.
    RoleChanged,
}

impl CriticalMoment {
    /// The moments for which a fault may wait.
    pub const AIMS: [CriticalMoment; 5] = [
        CriticalMoment::Started,
        CriticalMoment::Truncated,
        CriticalMoment::VotersChanged,
        CriticalMoment::Elected,
        CriticalMoment::Voted,
    ];

    fn between(before: Option<LastView>, now: LastView) -> Option<CriticalMoment> {
        let Some(before) = before.filter(|before| before.incarnation == now.incarnation) else {
            return Some(CriticalMoment::Started);
        };
        Some(match () {
            () if now.log_end < before.log_end => CriticalMoment::Truncated,
            () if now.voters != before.voters => CriticalMoment::VotersChanged,
            () if now.role == RoleKind::Leader && before.role != now.role => CriticalMoment::Elected,
            () if now.has_voted && (!before.has_voted || before.epoch != now.epoch) => CriticalMoment::Voted,
            () if (now.role, now.epoch) != (before.role, before.epoch) => CriticalMoment::RoleChanged,
            () => return None,
        })
    }
}

/// The part of a node's last view from which moments are read.
#[derive(Clone, Copy, Debug)]
struct LastView {
    incarnation: u32,
    role: RoleKind,
    epoch: Epoch,
    has_voted: bool,
    log_end: Offset,
    voters: usize,
}

/// The last view of each node. Only dense runs have any.
#[derive(Debug)]
pub(crate) struct Moments(Vec<Option<LastView>>);

impl Moments {
    /// No node has been seen.
    pub fn new(cluster: &Cluster<'_>) -> Moments {
        Moments(vec![None; cluster.hosts().len()])
    }

    /// The critical moment in the last step of a node, if the run has a use for it.
    pub fn after_step(&mut self, cluster: &Cluster<'_>, host: HostId) -> Option<CriticalMoment> {
        let DenseKeys { aimed, held, spot_checks, .. } = cluster.plan().dense;
        if aimed.or(held).or(spot_checks).is_none() || cluster.is_healed() {
            return None;
        }
        let state = &cluster.hosts()[host];
        let View { role, epoch, vote, log_end, voters, .. } = state.view()?;
        let (incarnation, has_voted, voters) = (state.incarnation, vote.is_some(), voters.len());
        let now = LastView { incarnation, role, epoch, has_voted, log_end, voters };
        CriticalMoment::between(self.0[host.index()].replace(now), now)
    }
}

/// The time in which a node writes a change to its disk, tells another node of it, and gets the answer.
pub(crate) fn reaction_time(plan: &Plan) -> Duration {
    (plan.settings.latency.1 + plan.longest_distance(Members::Nodes) + plan.settings.sync.1) * 2
}
