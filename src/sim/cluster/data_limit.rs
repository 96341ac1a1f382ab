//! Leaves a run undecided before its data fills the memory of the machine.
//!
//! The data is the files of kraftbed's own nodes, the messages under way, and the history. Its amount does not depend on the machine,
//! so a replay stops at the same event. The files of other cores have [their own limits](crate::sim::adapter_protocol).
//!
//! Measuring all data after each event would be slow. So it is measured whenever the run has produced a further part of the limit.

use crate::log::FileOp;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;

/// The counts between two measurements.
#[derive(Debug, Default)]
pub(super) struct DataLimit {
    /// The bytes by which files have grown.
    grown_bytes: u64,
    /// All bytes that the run had produced at the last measurement.
    produced_bytes_measured: u64,
    is_exceeded: bool,
}

impl Cluster<'_> {
    /// Whether the run has stopped at the limit.
    pub(crate) fn has_too_much_data(&self) -> bool {
        self.data_limit.is_exceeded
    }

    /// Whether the run stays within its limit with so many further bytes. Otherwise it ends.
    pub(super) fn admits_data(&mut self, further_bytes: u64) -> bool {
        let bytes_max = self.plan.data_bytes_max.unwrap_or_else(|| default_bytes_max(&self.plan));
        let produced = self.data_limit.grown_bytes + self.network.sent_bytes + self.monitor.history().bytes;
        if produced - self.data_limit.produced_bytes_measured < bytes_max / MEASUREMENTS {
            return !self.data_limit.is_exceeded;
        }
        self.data_limit.produced_bytes_measured = produced;
        let own_nodes = self.hosts.iter().filter(|host| self.foreign_nodes.hello(host.id).is_none());
        let of_files = own_nodes.map(|host| host.disk.files.bytes()).sum::<u64>() + further_bytes;
        let (of_messages, of_history) = (self.network.bytes_under_way(), self.monitor.history().bytes);
        if of_files + of_messages + of_history > bytes_max {
            self.data_limit.is_exceeded = true;
            self.monitor.run_judge_mut().give_up(format!(
                "the run exceeds its limit of {bytes_max} bytes of data, with {of_files} in files, {of_messages} in \
                 messages and {of_history} in the history; raise the limit with the scenario's key data_bytes_max"
            ));
        }
        !self.data_limit.is_exceeded
    }

    /// The same for a file operation that is about to be carried out.
    pub(super) fn admits_file_op(&mut self, host: HostId, op: &FileOp) -> bool {
        let is_own_node = self.foreign_nodes.hello(host).is_none();
        let growth = if is_own_node { self.hosts[host].disk.growth_by(op) } else { 0 };
        self.data_limit.grown_bytes += growth;
        self.admits_data(growth)
    }
}

/// The default of `data_bytes_max`, which has room for the large snapshots that the scenario asks for.
fn default_bytes_max(plan: &Plan) -> u64 {
    DATA_BYTES_MAX + u64::from(plan.node_count()) * SNAPSHOTS_OF_NODE * plan.snapshots.state_bytes
}

/// A run needs up to five times this memory.
const DATA_BYTES_MAX: u64 = 256 << 20;

/// A node keeps two snapshots, writes a third, and has removed a fourth, which a power loss could bring back.
const SNAPSHOTS_OF_NODE: u64 = 4;

/// The number of measurements while a run produces as many bytes as its limit.
const MEASUREMENTS: u64 = 16;
