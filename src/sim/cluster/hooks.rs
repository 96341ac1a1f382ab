//! The calls from the cluster to its drivers.
//!
//! Each is made at once, in the middle of the event that causes it, and may act on the cluster. A queue between them would change
//! the order of the random draws.

use std::time::Duration;

use bytes::Bytes;

use crate::ids::{Epoch, Offset};
use crate::log::FileOp;
use crate::raft::RoleKind;
use crate::scenario::drawn::Plan;
use crate::scenario::script::moment::Operation;
use crate::sim::HostId;
use crate::sim::adapter_protocol::gateway::Done;
use crate::sim::adapter_protocol::own_requests::OwnRequest;
use crate::sim::adapter_protocol::server_calls::Reply;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::adapter_nodes::client_machines::WorkloadRequest;
use crate::sim::cluster::adapter_nodes::server_calls::Caller;
use crate::sim::net::Arrival;

/// All that the cluster tells its drivers, or asks them.
pub(crate) trait Hooks {
    /// Something has arrived for a driver that has sent a request.
    fn on_answer(&mut self, cluster: &mut Cluster<'_>, answer: Answer<'_>);

    /// Something has happened on a node.
    fn on_node_event(&mut self, cluster: &mut Cluster<'_>, host: HostId, event: NodeEvent<'_>);

    /// A node is about to carry out a file operation. Returns whether a fault has ended its process instead. On a tree of
    /// directories, `op` is only the nearest operation, and `kind` says what it is.
    fn stops_before(&mut self, cluster: &mut Cluster<'_>, host: HostId, op: &FileOp, kind: Option<Operation>) -> bool;

    /// Whether the fault budget lets this node lose its vote, or the end of its log.
    fn may_lose_vote(&self, cluster: &Cluster<'_>, host: HostId) -> bool;

    /// The time until a node that has gone down starts again.
    fn draw_restart(&mut self, plan: &Plan, host: HostId) -> Duration;
}

/// The answer to a driver's request.
#[derive(Debug)]
pub(crate) enum Answer<'a> {
    /// A packet reaches a host without a node.
    Packet(Arrival),
    /// A core has ended a request of the simulator's own. `done` is `None` for the success of a change of members.
    OfCore { from: HostId, request: OwnRequest, done: Option<&'a Done> },
    /// A call to a whole server has ended.
    OfServer { from: HostId, caller: Caller, reply: Reply },
    /// A client has ended a part of the workload that its core brings.
    OfWorkload { client: usize, request: WorkloadRequest, reply: Reply },
}

/// A change of a node that some driver waits for.
#[derive(Clone, Copy, Debug)]
pub(crate) enum NodeEvent<'a> {
    /// The node shows this state. Its outputs may not be carried out yet.
    Reached { epoch: Epoch, high_watermark: Option<Offset>, log_end: Offset },
    /// The node has taken a step. `new_role` is its role if that has changed.
    Stepped { new_role: Option<RoleKind> },
    /// A sync has begun, and will take this long.
    SyncBegins { takes: Duration },
    /// A frame leaves for this host without a node.
    Responds { to: HostId, frame: &'a Bytes },
    /// Its process has ended.
    Down,
    /// A node with another core has become leader.
    Elected,
    /// A node with another core has acknowledged a client's append at this offset.
    Acknowledged { at: Offset },
    /// A node with another core has installed a snapshot.
    InstalledSnapshot,
    /// A whole server has begun a watch.
    Watching,
    /// The watch of a whole server has seen a write of this key.
    Watched { key: u32 },
}
