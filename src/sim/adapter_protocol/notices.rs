//! The messages to a core that need no reply: the end of a background sync, the beginning and the end of some faults, and the
//! events of streams.
//!
//! Like all inputs, they wait while the node is busy or paused.

use bytes::Bytes;

use crate::sim::HostId;
use crate::sim::adapter_protocol::blob::Blob;

#[derive(Clone, Debug)]
pub(crate) enum Notice {
    Synced { id: u64 },
    SyncFailed { id: u64 },
    DiskFull { one_in: u64 },
    FailWrite,
    DiskOk,
    Reset { peer: HostId, is_killed: bool },
    StallTasks { one_in: u64, max_ms: u64 },
    ResumeTasks,
    EndPauses,
    EndNoOps,
    Resumed,
    Accepted { connection: i64, peer: HostId, port: u16, has_flow_control: bool },
    Connected { connection: i64, has_flow_control: bool },
    Window { connection: i64, end: u64 },
    Received { connection: i64, bytes: Bytes },
    Closed { connection: i64, is_reset: bool },
}

impl Notice {
    /// The type of its message, and the further fields, each behind a comma.
    pub(crate) fn message(self) -> (&'static str, String) {
        let flow_control = |is_on| if is_on { r#","flow_control":true"# } else { "" };
        match self {
            Notice::Synced { id } => ("synced", format!(r#","id":{id}"#)),
            Notice::SyncFailed { id } => ("sync_failed", format!(r#","id":{id}"#)),
            Notice::DiskFull { one_in } => ("disk_full", format!(r#","one_in":{one_in}"#)),
            Notice::Reset { peer, is_killed } => ("reset", format!(r#","src":{},"killed":{is_killed}"#, peer.0)),
            Notice::FailWrite => ("fail_write", String::new()),
            Notice::DiskOk => ("disk_ok", String::new()),
            Notice::StallTasks { one_in, max_ms } => {
                ("stall_tasks", format!(r#","one_in":{one_in},"max_ms":{max_ms}"#))
            }
            Notice::ResumeTasks => ("resume_tasks", String::new()),
            Notice::EndPauses => ("end_pauses", String::new()),
            Notice::EndNoOps => ("end_no_ops", String::new()),
            Notice::Resumed => ("resumed", String::new()),
            Notice::Accepted { connection, peer, port, has_flow_control } => {
                let more = flow_control(has_flow_control);
                ("opened", format!(r#","connection":{connection},"src":{},"port":{port}{more}"#, peer.0))
            }
            Notice::Connected { connection, has_flow_control } => {
                ("opened", format!(r#","connection":{connection}{}"#, flow_control(has_flow_control)))
            }
            Notice::Window { connection, end } => ("window", format!(r#","connection":{connection},"end":{end}"#)),
            Notice::Received { connection, bytes } => {
                ("frame", format!(r#","connection":{connection},"bytes":"{}""#, Blob(bytes).base64()))
            }
            Notice::Closed { connection, is_reset } => {
                ("closed", format!(r#","connection":{connection},"reset":{is_reset}"#))
            }
        }
    }
}
