//! The messages to a core that need no reply: the end of a background sync, and the beginning and the end of task stalls.
//!
//! Like all inputs, they wait while the node is busy or paused.

use crate::sim::HostId;
use crate::sim::foreign::messages::Fields;
use crate::sim::world::World;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Notice {
    Synced { id: u64 },
    StallTasks { one_in: u64, max_ms: u64 },
    ResumeTasks,
}

impl World<'_> {
    /// Gives a node a notice, now or when it is idle. A node that is down gets none.
    pub(super) fn notify(&mut self, host: HostId, notice: Notice) {
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.notices.push_back(notice);
        }
        self.send_notice(host);
    }

    /// Sends the next notice that waits, if the node is idle.
    pub(crate) fn send_notice(&mut self, host: HostId) {
        let is_paused = self.hosts[host].is_paused;
        let Some(node) = self.hosts[host].foreign_mut().filter(|node| !node.is_busy() && !is_paused) else { return };
        let (kind, fields) = match node.notices.pop_front() {
            None => return,
            Some(Notice::Synced { id }) => ("synced", format!(r#","id":{id}"#)),
            Some(Notice::StallTasks { one_in, max_ms }) => {
                ("stall_tasks", format!(r#","one_in":{one_in},"max_ms":{max_ms}"#))
            }
            Some(Notice::ResumeTasks) => ("resume_tasks", String::new()),
        };
        self.send_to_core(host, kind, Fields::Nothing {});
        self.foreign_nodes.extend_question(fields.as_bytes());
    }
}
