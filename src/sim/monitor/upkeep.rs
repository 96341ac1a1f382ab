//! Follows the work on snapshots and cleaning after the faults. Nodes that do such work get more time.

use litemap::LiteMap;

use crate::check::event::ObservedEvent;
use crate::log::{FileName, FileOp, SnapshotId};
use crate::scenario::script::moment::Task;
use crate::sim::HostId;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::time::Instant;

/// The work since the end of the faults.
#[derive(Debug, Default)]
pub(crate) struct Upkeep {
    /// The furthest byte of a snapshot that each node has asked for.
    downloads: LiteMap<HostId, (SnapshotId, i64)>,
    /// When one of them last grew.
    pub downloaded_at: Instant,
    /// The syncs that snapshots and cleaning have needed for single segments.
    pub segment_syncs: Vec<Instant>,
}

impl Monitor {
    /// Notes a file operation that extends the limits of a quiet cluster. A node syncs the indexes of each segment before it names a
    /// snapshot, and the directory after it removes a segment (R14). Appends and votes wait behind these syncs (R1).
    pub(crate) fn follow_segment_syncs(&mut self, cluster: &ClusterView<'_>, host: HostId, op: &FileOp) {
        let is_upkeep = match op {
            FileOp::Sync { file: FileName::Index(_) | FileName::TimeIndex(_) } => {
                cluster.hosts[host].disk.names.contains_key(&FileName::TakenSnapshot)
            }
            FileOp::Remove { file: FileName::Segment(_) } => cluster.hosts[host].task == Some(Task::Cleaning),
            _ => false,
        };
        if is_upkeep && cluster.is_healed {
            self.upkeep.segment_syncs.push(cluster.now);
            let what = ObservedEvent::SegmentSync { within: cluster.plan.settings.sync.1 };
            self.run_judge.show(cluster, Some(host), what);
        }
    }
}

impl Upkeep {
    /// Notes whether a node's download has come further than any before it. A download that begins again is no progress.
    pub(super) fn follow_download(&mut self, cluster: &ClusterView<'_>, node: HostId, place: (SnapshotId, i64)) {
        if cluster.is_healed && self.downloads.get(&node) < Some(&place) {
            self.downloads.insert(node, place);
            self.downloaded_at = cluster.now;
        }
    }
}
