//! The limits for the files of other cores. Simulated disks are in memory, also the bytes that a sparse write skips.
//!
//! Truncated bytes count until the `sync`, and a removed file until `sync_names`. A file that is removed with unsynced
//! changes counts until its node loses power.
//!
//! Measuring all disks at each write would be slow. So growth is added up, and the disks are measured only when that sum passes
//! a limit.

use crate::log::{FileName, FileOp};
use crate::scenario::script::moment::Operation;
use crate::sim::HostId;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::{ForeignNodes, Rule};
use crate::sim::disk::Disk;
use crate::sim::hosts::Hosts;

/// An amount of files.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Usage {
    files: usize,
    bytes: u64,
}

impl Usage {
    /// Frees the memory that a disk does not need, and measures the rest. It includes what a power loss could bring back.
    fn measure(disk: &mut Disk) -> Usage {
        if let Some((files, bytes)) = disk.tree.as_ref().map(|tree| tree.usage()) {
            return Usage { files, bytes };
        }
        disk.forget_files();
        let mut own = Usage { files: disk.files.count(), bytes: 0 };
        for (_, file) in disk.files.iter_mut() {
            file.cache.shrink_to_fit();
            own.bytes += file.cache.len().max(file.platter_length) as u64;
        }
        let twin = disk.journal.as_mut().map_or(own, |journal| Usage::measure(&mut journal.twin));
        Usage { files: own.files.max(twin.files), bytes: own.bytes.max(twin.bytes) }
    }

    fn plus(self, other: Usage) -> Usage {
        Usage { files: self.files + other.files, bytes: self.bytes + other.bytes }
    }
}

impl ForeignNodes<'_> {
    /// Refuses an operation after which one file, or all files of the run, would be above a limit.
    pub(crate) fn admit_file_op(&mut self, hosts: &mut Hosts, host: HostId, op: &FileOp) -> Result<(), Breach> {
        let (file, length) = match op {
            FileOp::Write { file, at, bytes } => {
                (file, at.saturating_add(bytes.iter().map(|part| part.len() as u64).sum()))
            }
            FileOp::Truncate { file, length } => (file, *length),
            _ => return Ok(()),
        };
        let disk = &hosts[host].disk;
        let before = disk.names.get(file).map(|&number| disk.files[number].cache.len() as u64);
        let growth = Usage { files: usize::from(before.is_none()), bytes: length.saturating_sub(before.unwrap_or(0)) };
        self.admit_growth(hosts, host, *file, length, growth)
    }

    /// The same for a tree of directories, where only written bytes count.
    pub(crate) fn admit_tree_op(
        &mut self,
        hosts: &mut Hosts,
        host: HostId,
        kind: Operation,
        op: &FileOp,
    ) -> Result<(), Breach> {
        let FileOp::Write { file, at, bytes } = op else { return Ok(()) };
        let bytes = bytes.iter().map(|part| part.len() as u64).sum();
        let growth = Usage { files: usize::from(kind == Operation::Create), bytes };
        self.admit_growth(hosts, host, *file, at.saturating_add(bytes), growth)
    }

    fn admit_growth(
        &mut self,
        hosts: &mut Hosts,
        host: HostId,
        file: FileName,
        length: u64,
        growth: Usage,
    ) -> Result<(), Breach> {
        if length > FILE_BYTES_MAX {
            return Err((Rule::ValidJson, format!("a file has at most {FILE_BYTES_MAX} bytes, and this one {length}")));
        }
        let mut usage = self.usage_most.plus(growth);
        if usage.files > FILES_MAX || usage.bytes > RUN_BYTES_MAX {
            let foreign = (0..hosts.len() as u32).map(HostId).filter(|&node| self.hello(node).is_some());
            usage = foreign.map(|node| Usage::measure(&mut hosts[node].disk)).fold(growth, Usage::plus);
        }
        self.usage_most = usage;
        let (limit, found) = match usage {
            Usage { files, .. } if files > FILES_MAX => (format!("a run has at most {FILES_MAX} files"), files as u64),
            Usage { bytes, .. } if bytes > RUN_BYTES_MAX => {
                (format!("all files of a run have at most {RUN_BYTES_MAX} bytes"), bytes)
            }
            _ => return Ok(()),
        };
        let name = self.name(host, file);
        Err((Rule::ValidJson, format!("{limit}, and with {name:?} there would be {found}")))
    }
}

/// The most bytes of a file, 128 MiB.
const FILE_BYTES_MAX: u64 = 128 << 20;

/// The most bytes in the files of all nodes, 768 MiB. Five nodes can each have a file of the largest size, and small ones.
const RUN_BYTES_MAX: u64 = 6 * FILE_BYTES_MAX;

/// The most files of all nodes.
const FILES_MAX: usize = 50_000;

/// The most names that a node gives to files in one run. The simulator keeps a number for each, also after the file is gone.
pub(super) const NAMES_MAX: u32 = 100_000;
