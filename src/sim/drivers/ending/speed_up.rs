//! The point from which links and disks are fast, in a run with regions or with a limited bandwidth.
//!
//! Distance and bandwidth are no faults, so nodes catch up and clients finish at the speed of the scenario. But a correct core need
//! not work over links that are too slow for its timeouts, and the examiner's floods and limits need a fast network. So all limits
//! of bandwidth end, and distances shrink to [`distance_max`], when the nodes first agree, or when the cluster has stalled. The
//! limits of liveness count from then.

use crate::interpreter::routes::STALLED;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::ending::Ending;
use crate::sim::limits::distance_max;
use crate::text::plain::rounded;
use crate::time::Instant;
use crate::trace::event::Act;

impl Ending {
    /// Speeds up a cluster that has stalled after the faults. The clients last made progress at `answered`.
    pub(crate) fn speed_up_if_stalled(&mut self, cluster: &mut Cluster<'_>, answered: Instant) {
        let Some(healed_at) = cluster.faults().healed_at.filter(|_| self.is_slow) else { return };
        // In an outage the clients go on, so a node behind a thin link may never catch up. A repair shows no progress.
        let progressed = match self.outage.is_some() || cluster.hosts().has_hidden_damage() {
            true => healed_at,
            false => healed_at.max(answered).max(self.settle.copied_at(cluster)),
        };
        if cluster.now().since(progressed) > self.settle.round * STALLED_AFTER_ROUNDS {
            cluster.add_last_phase(&Act::remark([], STALLED));
            let now = cluster.now();
            cluster.monitor_mut().on_stalled(now);
            self.speed_up(cluster);
        }
    }

    /// Does nothing if links and disks are fast.
    pub(super) fn speed_up(&mut self, cluster: &mut Cluster<'_>) {
        if !std::mem::take(&mut self.is_slow) {
            return;
        }
        let distance = distance_max(cluster.plan());
        cluster.note(|| {
            let distance = rounded(distance);
            Act::remark(
                [],
                format!("for the last checks, bandwidth is unlimited, and distances are at most {distance:?}"),
            )
        });
        cluster.speed_up(distance);
        self.settle.begin(cluster);
    }
}

/// Well below every limit of liveness, and longer than an election with a split vote.
const STALLED_AFTER_ROUNDS: u32 = 2;
