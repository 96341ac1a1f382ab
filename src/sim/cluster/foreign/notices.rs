//! The messages to a core that need no reply: the end of a background sync, and the beginning and the end of some faults.
//!
//! Like all inputs, they wait while the node is busy or paused.

use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::foreign::messages::Fields;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Notice {
    Synced { id: u64 },
    SyncFailed { id: u64 },
    DiskFull { one_in: u64 },
    FailWrite,
    DiskOk,
    Reset { peer: HostId, is_killed: bool },
    StallTasks { one_in: u64, max_ms: u64 },
    ResumeTasks,
}

impl Cluster<'_> {
    /// Gives a node a notice, now or when it is idle. A node that is down gets none.
    pub(in crate::sim::cluster) fn notify(&mut self, host: HostId, notice: Notice) {
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.notices.push_back(notice);
        }
        self.send_notice(host);
    }

    /// Sends the next notice that waits, if the node is idle.
    pub(in crate::sim::cluster) fn send_notice(&mut self, host: HostId) {
        let is_paused = self.hosts[host].is_paused;
        let Some(node) = self.hosts[host].foreign_mut().filter(|node| !node.is_busy() && !is_paused) else { return };
        let (kind, fields) = match node.notices.pop_front().inspect(|notice| node.write_faults.follow(*notice)) {
            None => return,
            Some(Notice::Synced { id }) => ("synced", format!(r#","id":{id}"#)),
            Some(Notice::SyncFailed { id }) => {
                self.monitor.run_judge.judge.note_disk_error(host.index());
                ("sync_failed", format!(r#","id":{id}"#))
            }
            Some(Notice::DiskFull { one_in }) => ("disk_full", format!(r#","one_in":{one_in}"#)),
            Some(Notice::Reset { peer, is_killed }) => ("reset", format!(r#","src":{},"killed":{is_killed}"#, peer.0)),
            Some(Notice::FailWrite) => ("fail_write", String::new()),
            Some(Notice::DiskOk) => ("disk_ok", String::new()),
            Some(Notice::StallTasks { one_in, max_ms }) => {
                ("stall_tasks", format!(r#","one_in":{one_in},"max_ms":{max_ms}"#))
            }
            Some(Notice::ResumeTasks) => ("resume_tasks", String::new()),
        };
        self.send_to_core(host, kind, Fields::Nothing {});
        self.foreign_nodes.extend_question(fields.as_bytes());
    }
}
