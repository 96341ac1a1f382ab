//! The feature `directories`: the file outputs of a core have paths, and act on a [`Tree`](crate::sim::disk::tree::Tree).
//!
//! The faults and the queue of syncs are those of every disk. They see each output as the [`FileOp`] that comes nearest.

use crate::log::file::Directory;
use crate::log::{DiskSeq, FileOp};
use crate::node::Input;
use crate::scenario::script::moment::Operation;
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::answer::Output;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::cluster::adapter_nodes::host::Next;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::disk::tree::SyncCall;
use crate::trace::event::DiskOperation;

impl Cluster<'_> {
    pub(super) fn tree_output(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        output: &Output,
    ) -> Result<Next, Breach> {
        if let Output::MakeDirectory { file, durable: true } = output {
            self.foreign_nodes.file_named(host, file)?;
            self.hosts[host]
                .tree(&self.plan)
                .add_durable_directory(file)
                .map_err(|what| (Rule::ReferencesExist, what))?;
            return Ok(Next::Output);
        }
        let admitted = self.nearest_op(host, output).and_then(|(kind, op)| {
            self.foreign_nodes.admit_tree_op(&mut self.hosts, host, kind, &op)?;
            Ok((kind, op))
        });
        // Only the limits of `file_limits` have this rule here. Real storage may pass them without any mistake.
        if let Err((Rule::ValidJson, limit)) = &admitted {
            self.monitor
                .run_judge_mut()
                .give_up(format!("the files of node {} pass a limit of the simulator: {limit}", host.0));
            return Ok(Next::Nothing);
        }
        let (kind, op) = admitted?;
        if self.dies_in_recovery(hooks, host)
            || (kind != Operation::Sync && hooks.stops_before(self, host, &op, Some(kind)))
        {
            return Ok(Next::Nothing);
        }
        if let Output::Write { bytes, .. } = output {
            self.book_disk(host, bytes.0.len() as u64);
        }
        let tree = self.hosts[host].tree(&self.plan);
        let done = match output {
            Output::Write { file, at, bytes } => tree.write(file, *at, &bytes.0),
            Output::Truncate { file, length } => tree.resize(file, *length),
            Output::MakeDirectory { file, .. } => tree.make_directory(file),
            Output::Link { file, to } => tree.link(file, to),
            Output::Rename { file, to } => tree.rename(file, to),
            Output::Remove { file } => tree.remove(file),
            Output::Sync { file, metadata } | Output::BeginSync { file: Some(file), metadata, .. } => {
                tree.begin_sync(Some(file), if *metadata { SyncCall::Fsync } else { SyncCall::Fdatasync })
            }
            _ => tree.begin_sync(None, SyncCall::Fsync),
        };
        done.map_err(|what| (Rule::ReferencesExist, what))?;
        if kind == Operation::Sync {
            return Ok(self.queue_sync(hooks, host, &op, output.background_id()));
        }
        let what = || match output {
            Output::MakeDirectory { file, .. } => DiskOperation::MakeDirectory { directory: file.clone() },
            Output::Link { file, to } => DiskOperation::Link { from: file.clone(), to: to.clone() },
            _ => DiskOperation::of(&op, |file| self.foreign_nodes.path(host, file)),
        };
        self.monitor.record_tree_op(view_of!(self), host, what);
        Ok(Next::Output)
    }

    /// The time of a sync is over.
    pub(in crate::sim::cluster) fn tree_sync_done(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        op: &FileOp,
        seq: DiskSeq,
    ) {
        if self.stops_before(hooks, host, op) || self.tree_sync_fails(hooks, host, op, seq) {
            return;
        }
        self.monitor.caused_by(self.hosts[host].disk.cause());
        self.hosts[host].tree(&self.plan).finish_sync();
        self.monitor.record_file_op(view_of!(self), host, op, false);
        self.follow_entries(host, op);
        self.monitor.record_log(view_of!(self), host);
        self.hosts[host].disk.complete(seq);
        self.node_step(hooks, host, Input::DiskDone { seq });
    }

    fn nearest_op(&mut self, host: HostId, output: &Output) -> Result<(Operation, FileOp), Breach> {
        let is_new =
            matches!(output, Output::Write { file, .. } if self.hosts[host].tree(&self.plan).find(file).is_err());
        let mut named = |path: &str| self.foreign_nodes.file_named(host, path);
        Ok(match output {
            Output::Write { file, at, bytes } => (
                if is_new { Operation::Create } else { Operation::Write },
                FileOp::Write { file: named(file)?, at: *at, bytes: vec![bytes.0.clone()] },
            ),
            Output::MakeDirectory { file, .. } | Output::Link { to: file, .. } => {
                (Operation::Create, FileOp::Write { file: named(file)?, at: 0, bytes: Vec::new() })
            }
            Output::Truncate { file, length } => {
                (Operation::Truncate, FileOp::Truncate { file: named(file)?, length: *length })
            }
            Output::Rename { file, to } => (Operation::Rename, FileOp::Rename { from: named(file)?, to: named(to)? }),
            Output::Remove { file } => (Operation::Remove, FileOp::Remove { file: named(file)? }),
            Output::Sync { file, .. } | Output::BeginSync { file: Some(file), .. } => {
                (Operation::Sync, FileOp::Sync { file: named(file)? })
            }
            _ => (Operation::Sync, FileOp::SyncDirectory(Directory::Partition)),
        })
    }
}
