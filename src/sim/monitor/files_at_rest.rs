//! Shows the judge the files of idle nodes.

use crate::check::event::ObservedEvent;
use crate::check::{FilesAtRest, IdleReason};
use crate::ids::{Offset, uuid_to_text};
use crate::log::{FileName, FileRange};
use crate::sim::HostId;
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::monitor::{ClusterView, Monitor};

impl Monitor {
    /// Shows the judge a node's files. The larger they are, the more of these chances pass, so that the cost of each is bounded.
    pub(crate) fn maybe_show_files_of(&mut self, cluster: &ClusterView<'_>, host: HostId, rest: IdleReason) {
        let bytes: u64 = cluster.hosts[host].disk.listing().iter().map(|(_, length)| length).sum();
        let allowed = &mut self.nodes[host.index()].look_bytes;
        *allowed += LOOK_BYTES;
        if *allowed >= bytes {
            *allowed = 0;
            self.run_judge.show_files_of(cluster, host, rest);
        }
    }

    /// The same after one start in a few, because the judge must read all files.
    pub(crate) fn maybe_show_recovered_files(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        if self.audits.chance(1, STARTS_BETWEEN_LOOKS) {
            self.maybe_show_files_of(cluster, host, IdleReason::Calm);
        }
    }
}

impl RunJudge {
    /// Shows the judge every node's files, except those of nodes with a file operation under way.
    pub(crate) fn show_files(&mut self, cluster: &ClusterView<'_>) {
        for host in cluster.roster.nodes() {
            self.show_files_from(cluster, host, IdleReason::Calm, Offset::ZERO);
        }
    }

    /// Shows the files of a node that is up and has no file operation under way. Of a log that is kept, the segments before the
    /// one in which the oldest snapshot ends are left to the end of the run, so that the cost does not grow with the log.
    fn show_files_of(&mut self, cluster: &ClusterView<'_>, host: HostId, rest: IdleReason) {
        let marks = &cluster.hosts[host].marks;
        let oldest = marks.valid_snapshots().into_iter().next().filter(|_| marks.keeps_log && marks.cleaned() == 0);
        let last = oldest.and_then(|id| marks.view().log.find_end(id.end));
        self.show_files_from(cluster, host, rest, last.map_or(Offset::ZERO, |last| marks.place(last).0));
    }

    fn show_files_from(&mut self, cluster: &ClusterView<'_>, host: HostId, rest: IdleReason, from: Offset) {
        let state = &cluster.hosts[host];
        let (Some(node), true) = (state.node(), state.is_disk_idle()) else { return };
        let whole = |(file, length)| (file, state.disk.read(FileRange { file, at: 0, length }));
        let is_shown = |(file, _): &(FileName, u64)| !matches!(*file, FileName::Segment(base) | FileName::Index(base) | FileName::TimeIndex(base) if base < from);
        let files: Vec<_> = state.disk.listing().into_iter().filter(is_shown).map(whole).collect();
        let config = node.config();
        let files_at_rest = FilesAtRest {
            files: &files,
            rest,
            segment_bytes: cluster.hosts[host].settings.segment_bytes,
            preallocate_bytes: cluster.hosts[host].settings.preallocate_bytes,
            recovery_point_bytes: cluster.hosts[host].settings.recovery_point_bytes as u64,
            owed: &[
                (FileName::PartitionMetadata, format!("topic_id: {}", uuid_to_text(config.topic_id))),
                (FileName::MetaProperties, format!("node.id={}", host.0)),
                (FileName::MetaProperties, format!("cluster.id={}", config.cluster_id)),
            ],
        };
        self.show(cluster, Some(host), ObservedEvent::Shelved(&files_at_rest));
    }
}

/// The judge sees a node's files after one start in this many.
const STARTS_BETWEEN_LOOKS: u64 = 2;

/// Files up to this size are shown at every chance.
const LOOK_BYTES: u64 = 256 << 10;
