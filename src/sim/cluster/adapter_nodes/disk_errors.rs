//! Lets the writes and syncs of another core fail.
//!
//! [`crate::sim::adapter_protocol::disk_errors`] describes the protocol.

use crate::log::{DiskSeq, FileOp};
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::adapter_protocol::disk_errors::WriteError;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::hosts::config::crash_model;
use crate::trace::event;

impl Cluster<'_> {
    /// Tells a running node that the fault `disk_full` begins.
    pub(in crate::sim::cluster) fn fill_disk(&mut self, host: HostId) {
        if let Some(one_in) = self.full_one_in(host) {
            self.notify(host, Notice::DiskFull { one_in });
        }
    }

    /// Adds the field `disk_full` to the message `start`, while that fault lasts.
    pub(super) fn start_with_full_disk(&mut self, host: HostId) {
        if let Some((one_in, node)) = self.full_one_in(host).zip(self.hosts[host].foreign_mut()) {
            node.disk.write_faults.start_full();
            self.foreign_nodes.extend_question(format!(r#","disk_full":{one_in}"#).as_bytes());
        }
    }

    /// Tells a node that its writes succeed again.
    pub(in crate::sim::cluster) fn end_write_faults(&mut self, host: HostId) {
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        node.notices.retain(|notice| !matches!(notice, Notice::DiskFull { .. } | Notice::FailWrite));
        if node.disk.write_faults.are_announced() {
            self.notify(host, Notice::DiskOk);
        }
    }

    pub(super) fn on_write_failed(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        file: &str,
        error: WriteError,
    ) -> Result<(), Breach> {
        let node = self.hosts[host].foreign_mut().expect("invariant: only a process has outputs");
        node.disk.write_faults.on_failed(file, error)?;
        if let WriteError::NoSpace = error {
            self.faults.impaired.note_hit(Fault::DiskFull, host);
        }
        self.inject(hooks, Source::Machine, Effect::WriteError { host, file: file.to_owned(), error });
        Ok(())
    }

    /// Handles the output `crashed`. The text of an excused crash is in no violation, so the trace gets it.
    pub(super) fn on_crashed(&mut self, hooks: &mut impl Hooks, host: HostId, text: &str) {
        if self.hosts[host].has_got_disk_error() {
            self.record_state(host, || event::State::EndsAfterDiskError { error: text.to_owned() });
        }
        self.node_panicked(hooks, host, text);
    }

    /// Lets a sync fail if a fault hits it. A blocking sync has no answer, so its failure is a power loss, as without the feature.
    pub(super) fn tree_sync_fails(&mut self, hooks: &mut impl Hooks, host: HostId, op: &FileOp, seq: DiskSeq) -> bool {
        let is_scripted = self.impairment_hits(Fault::FailedSync, host).is_some();
        if !is_scripted && !self.sync_fails(host, op) {
            return false;
        }
        let has_errors = self.foreign_nodes.has_feature(host, Feature::DiskErrors);
        let state = &mut self.hosts[host];
        if has_errors && !is_scripted && state.stream.chance(1, FAILURES_PER_FAILED_WRITE) {
            // The notice leaves with the end of this sync.
            state.foreign_mut().into_iter().for_each(|node| node.notices.push_back(Notice::FailWrite));
            return false;
        }
        let Some(id) =
            state.foreign_mut().and_then(|node| node.disk.background_syncs.finish(seq)).filter(|_| has_errors)
        else {
            self.inject(hooks, Source::Machine, Effect::FailSync { host });
            return true;
        };
        state.disk.complete(seq);
        if let Some(tree) = &mut state.disk.tree
            && let Some(file) = tree.fail_sync(crash_model(&self.plan), &mut state.stream)
        {
            state.marks.shown.iter_mut().for_each(|shown| shown.fail_sync(file, tree));
        }
        let file =
            if let FileOp::Sync { file } = op { self.foreign_nodes.path(host, *file) } else { "names".to_owned() };
        self.inject(hooks, Source::Machine, Effect::SyncError { host, id, file });
        self.kick_disk(hooks, host);
        true
    }

    fn full_one_in(&self, host: HostId) -> Option<u64> {
        let (hit, all) = self.faults.impaired.of(Fault::DiskFull, host)?.odds;
        all.checked_div(hit).filter(|_| self.foreign_nodes.has_feature(host, Feature::DiskErrors))
    }
}

/// One in so many hits of the random fault `failed_sync` lets the next write fail instead.
const FAILURES_PER_FAILED_WRITE: u64 = 3;
