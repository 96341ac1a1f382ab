//! Shows the judge the files of idle nodes.

use crate::check::{FilesAtRest, IdleReason, ObservedEvent};
use crate::ids::uuid_to_text;
use crate::log::{FileName, FileRange};
use crate::sim::HostId;
use crate::sim::world::World;

impl World<'_> {
    /// Shows the judge every node's files, except those of nodes with a file operation under way.
    pub(crate) fn show_files(&mut self) {
        for host in self.roster.nodes() {
            self.show_files_of(host, IdleReason::Calm);
        }
    }

    /// Shows the files of a node that is up and has no file operation under way.
    pub(crate) fn show_files_of(&mut self, host: HostId, rest: IdleReason) {
        let state = &self.hosts[host.index()];
        let (Some(node), true) = (state.node(), state.disk.is_idle()) else { return };
        let whole = |(file, length)| (file, state.disk.read(FileRange { file, at: 0, length }));
        let files: Vec<_> = state.disk.listing().into_iter().map(whole).collect();
        let config = node.config();
        let files_at_rest = FilesAtRest {
            files: &files,
            rest,
            segment_bytes: self.plan.settings.segment_bytes,
            preallocate_bytes: self.plan.settings.preallocate_bytes,
            recovery_point_bytes: self.plan.settings.recovery_point_bytes as u64,
            owed: &[
                (FileName::PartitionMetadata, format!("topic_id: {}", uuid_to_text(config.topic_id))),
                (FileName::MetaProperties, format!("node.id={}", host.0)),
                (FileName::MetaProperties, format!("cluster.id={}", config.cluster_id)),
            ],
        };
        self.run_judge.see(&self.hosts, self.now, Some(host), ObservedEvent::Shelved(&files_at_rest));
    }
}
