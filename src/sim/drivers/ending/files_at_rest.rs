//! Shows the judge the files of idle nodes.

use crate::check::event::ObservedEvent;
use crate::check::{FilesAtRest, IdleReason};
use crate::ids::{Offset, uuid_to_text};
use crate::log::{FileName, FileRange};
use crate::sim::HostId;
use crate::sim::world::World;

impl World<'_> {
    /// Shows the judge every node's files, except those of nodes with a file operation under way.
    pub(crate) fn show_files(&mut self) {
        for host in self.roster.nodes() {
            self.show_files_from(host, IdleReason::Calm, Offset::ZERO);
        }
    }

    /// Shows the files of a node that is up and has no file operation under way. Of a log that is kept, the segments before the
    /// one in which the oldest snapshot ends are left to the end of the run, so that the cost does not grow with the log.
    pub(crate) fn show_files_of(&mut self, host: HostId, rest: IdleReason) {
        let marks = &self.hosts[host].marks;
        let oldest = marks.valid_snapshots().into_iter().next().filter(|_| marks.keeps_log && marks.cleaned() == 0);
        let last = oldest.and_then(|id| marks.view().log.find_end(id.end));
        self.show_files_from(host, rest, last.map_or(Offset::ZERO, |last| marks.place(last).0));
    }

    fn show_files_from(&mut self, host: HostId, rest: IdleReason, from: Offset) {
        let state = &self.hosts[host];
        let (Some(node), true) = (state.node(), state.disk.is_idle()) else { return };
        let whole = |(file, length)| (file, state.disk.read(FileRange { file, at: 0, length }));
        let is_shown = |(file, _): &(FileName, u64)| !matches!(*file, FileName::Segment(base) | FileName::Index(base) | FileName::TimeIndex(base) if base < from);
        let files: Vec<_> = state.disk.listing().into_iter().filter(is_shown).map(whole).collect();
        let config = node.config();
        let files_at_rest = FilesAtRest {
            files: &files,
            rest,
            segment_bytes: self.hosts[host].settings.segment_bytes,
            preallocate_bytes: self.hosts[host].settings.preallocate_bytes,
            recovery_point_bytes: self.hosts[host].settings.recovery_point_bytes as u64,
            owed: &[
                (FileName::PartitionMetadata, format!("topic_id: {}", uuid_to_text(config.topic_id))),
                (FileName::MetaProperties, format!("node.id={}", host.0)),
                (FileName::MetaProperties, format!("cluster.id={}", config.cluster_id)),
            ],
        };
        self.run_judge.show(&self.hosts, self.now, Some(host), ObservedEvent::Shelved(&files_at_rest));
    }
}
