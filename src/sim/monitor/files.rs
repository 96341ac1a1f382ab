//! Shows the judge the disk of kraftbed's own node before each file operation.

use crate::check::event::ObservedEvent;
use crate::check::files::Files;
use crate::log::snapshot::Snapshot;
use crate::log::{FileName, FileOp, FileRange, SnapshotId};
use crate::sim::HostId;
use crate::sim::disk::{Disk, EntryChange};
use crate::sim::hosts::State;
use crate::sim::world::World;
use crate::time::Timestamp;

impl World<'_> {
    /// A sync depends on nothing, so it is not shown.
    pub(crate) fn show_file_operation(&mut self, host: HostId, op: &FileOp) {
        let state = &self.hosts[host];
        if !matches!(state.state, State::Foreign(_)) && !matches!(op, FileOp::Sync { .. } | FileOp::SyncDirectory(_)) {
            let what = ObservedEvent::FileOperation { op, files: &state.disk };
            self.run_judge.show(&self.hosts, self.now, Some(host), what);
        }
    }
}

impl Files for Disk {
    fn listing(&self) -> Vec<(FileName, u64)> {
        Disk::listing(self)
    }

    fn exists(&self, file: FileName) -> bool {
        self.names.contains_key(&file)
    }

    fn unsynced_name(&self, is_wanted: &dyn Fn(FileName) -> bool) -> Option<FileName> {
        let name = |change: &EntryChange| match *change {
            EntryChange::Create(file, _) | EntryChange::Rename(_, file, _) | EntryChange::Remove(file) => file,
        };
        self.pending.iter().map(name).find(|&file| is_wanted(file))
    }

    fn unsynced_bytes(&self, is_wanted: &dyn Fn(FileName) -> bool) -> Option<FileName> {
        self.names.iter().find(|&(&file, &number)| is_wanted(file) && self.files[number].is_dirty()).map(|it| *it.0)
    }

    fn written(&self, id: SnapshotId) -> Option<Timestamp> {
        let bytes = self.read(FileRange { file: FileName::Snapshot(id), at: 0, length: u64::MAX });
        Snapshot::parse(id, &bytes).ok().map(|snapshot| snapshot.written)
    }
}
