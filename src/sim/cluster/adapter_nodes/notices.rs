//! Gives a core its notices when its node is idle.
//!
//! [`crate::sim::adapter_protocol::notices`] describes the protocol.

use crate::sim::HostId;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::messages::Fields;
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::cluster::Cluster;

impl Cluster<'_> {
    /// Gives a node or a client's machine a notice, now or when it is idle. A node that is down gets none.
    pub(in crate::sim::cluster) fn notify(&mut self, host: HostId, notice: Notice) {
        if self.is_client_machine(host) {
            let (kind, fields) = notice.message();
            self.send_to_client(host, kind, Fields::Nothing {});
            return self.foreign_nodes.extend_question(fields.as_bytes());
        }
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.notices.push_back(notice);
        }
        self.send_notice(host);
    }

    /// Tells a node with the feature `backlogs` that its pause is over, before anything else.
    pub(in crate::sim::cluster) fn announce_backlog(&mut self, host: HostId) {
        if self.foreign_nodes.has_feature(host, Feature::Backlogs) {
            self.hosts[host].foreign_mut().into_iter().for_each(|node| node.notices.push_front(Notice::Resumed));
        }
    }

    /// Sends the next notice that waits, if the node is idle.
    pub(in crate::sim::cluster) fn send_notice(&mut self, host: HostId) {
        let is_paused = self.hosts[host].is_paused;
        let Some(node) = self.hosts[host].foreign_mut().filter(|node| !node.is_busy() && !is_paused) else { return };
        let Some(notice) = node.notices.pop_front() else { return };
        node.disk.write_faults.follow(&notice);
        if let Notice::SyncFailed { .. } = notice {
            self.monitor.run_judge_mut().on_disk_error(host);
        }
        let (kind, fields) = notice.message();
        self.send_to_core(host, kind, Fields::Nothing {});
        self.foreign_nodes.extend_question(fields.as_bytes());
    }
}
