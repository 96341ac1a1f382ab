//! Shows the judge the messages that reach a node from its peers, and the requests whose answers must follow from them.

use bytes::Bytes;
use litemap::LiteMap;

use crate::check::Evidence;
use crate::check::deliveries::{Content, Delivery};
use crate::check::event::ObservedEvent;
use crate::check::raft_message::RaftMessage;
use crate::check::step::{ClientRequest, ResponseFrame};
use crate::client::quorum_info::{self, Versions};
use crate::ids::{Offset, ReplicaId, ReplicaKey};
use crate::node::wire::peer_request::DecodedFrame;
use crate::protocol::codec::RequestStart;
use crate::protocol::{Api, ConnectionId, errors};
use crate::raft::message::{ErrorCode, FetchRequest, Fetched, Request, Response, ResponseBody};
use crate::sim::HostId;
use crate::sim::monitor::client_frames::{self, ToClient};
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::monitor::snapshot_frames::SnapshotFrame;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::sim::net::Arrival;
use crate::time::Instant;

/// The times that frames do not carry.
#[derive(Debug, Default)]
pub(crate) struct FrameTimes {
    /// When each node has sent its last Fetch. It has one under way at a time.
    pub fetches: LiteMap<HostId, Instant>,
    /// The correlation id and the arrival of a client's read of the log's end, by node and connection.
    reads: LiteMap<(HostId, ConnectionId), (i32, Instant)>,
    /// The message in Kafka's format that has reached a node with another core, and that the core has not handled. A connection
    /// carries one request at a time.
    unhandled: LiteMap<(HostId, ConnectionId), RaftMessage>,
}

impl FrameTimes {
    /// Forgets the connections of a node that went down.
    pub fn forget(&mut self, host: HostId) {
        self.reads.retain(|&(of, _), _| of != host);
        self.unhandled.retain(|&(of, _), _| of != host);
    }
}

impl Monitor {
    /// Shows a frame that reaches a node, if the judge has a use for it.
    pub(super) fn show_arrival(
        &mut self,
        cluster: &ClusterView<'_>,
        arrival: &Arrival,
        frame: &Bytes,
        decoded: Option<&DecodedFrame>,
        of_snapshot: Option<&SnapshotFrame>,
    ) {
        let Arrival { host, from, connection, .. } = *arrival;
        if host.index() >= cluster.hosts.len() {
            return;
        }
        if from.index() >= cluster.hosts.len() {
            return self.client_request_arrives(cluster, (from, host), connection, frame);
        }
        if cluster.hosts[host].node().is_none() && cluster.cores.evidence.has(Evidence::WIRE) {
            let message = decoded.filter(|_| from != host).map(|decoded| match decoded {
                DecodedFrame::Request(asked) => RaftMessage::of_request(from.index(), &asked.request),
                DecodedFrame::Response(response) => RaftMessage::of_response(from.index(), response),
            });
            self.frame_times.unhandled.remove(&(host, connection));
            self.frame_times.unhandled.extend(message.map(|message| ((host, connection), message)));
        }
        let peer = ReplicaKey::of(ReplicaId(from.0));
        let sent_at = self.frame_times.fetches.get(&from).copied().unwrap_or_default();
        let of = |sender, epoch, content| Delivery { sender, epoch: Some(epoch), sent_at, content };
        let delivery = match (decoded, of_snapshot) {
            (Some(DecodedFrame::Request(asked)), _) => match &asked.request {
                Request::Fetch(fetch) => fetch.replica.map(|key| of(key, fetch.epoch, position_of(fetch))),
                _ => None,
            },
            (Some(DecodedFrame::Response(response)), _) => {
                commit_in(response).map(|end| of(peer, response.epoch, Content::Commit(end)))
            }
            (_, Some(SnapshotFrame::Request(asked))) => {
                asked.fetch().replica.map(|key| of(key, asked.epoch, Content::Nothing))
            }
            _ => cluster.cores.labels.delivery((from, host), frame),
        };
        if let Some(delivery) = &delivery {
            self.run_judge.show(cluster, Some(host), ObservedEvent::Delivered(delivery));
        }
    }

    /// The message of the frame that a node with another core is about to handle, if a peer has sent it.
    pub(crate) fn take_unhandled(&mut self, host: HostId, connection: ConnectionId) -> Option<RaftMessage> {
        self.frame_times.unhandled.remove(&(host, connection))
    }

    /// The reads of another core are shown when the core gets them.
    fn client_request_arrives(
        &mut self,
        cluster: &ClusterView<'_>,
        (client, node): (HostId, HostId),
        connection: ConnectionId,
        frame: &Bytes,
    ) {
        let Ok(RequestStart { key, correlation, .. }) = RequestStart::parse(frame) else { return };
        let what = match Api::find(key) {
            Some(Api::DescribeQuorum) if cluster.clients.is_operator(client) => ObservedEvent::DescribeArrived,
            Some(Api::ListOffsets) if cluster.hosts[node].node().is_some() && client_frames::reads_end(frame) => {
                self.frame_times.reads.insert((node, connection), (correlation, cluster.now));
                ObservedEvent::ReadArrived
            }
            _ => return,
        };
        self.run_judge.show(cluster, Some(node), what);
    }

    /// Shows a frame that leaves for a client, if it answers one of those requests.
    pub(super) fn show_response(
        &mut self,
        cluster: &ClusterView<'_>,
        (node, client): (HostId, HostId),
        connection: ConnectionId,
        frame: &Bytes,
    ) {
        if cluster.clients.is_operator(client) {
            let quorum = quorum_info::read_quorum(Versions::WITH_DIRECTORIES, frame.clone()).ok();
            return self.run_judge.show_after_look(cluster, node, ObservedEvent::Described(quorum.as_ref()));
        }
        let reads = &mut self.frame_times.reads;
        let Some(&(correlation, arrived_at)) = reads.get(&(node, connection)) else { return };
        if !frame.starts_with(&correlation.to_be_bytes()) {
            return;
        }
        reads.remove(&(node, connection));
        if ToClient(frame).read(&ClientRequest::ListOffsets { epoch: None }).is_some_and(|it| it.error == errors::NONE)
        {
            self.run_judge.show(cluster, Some(node), ObservedEvent::ReadAnswered { arrived_at });
        }
    }
}

impl RunJudge {
    /// Shows that a response to another node's Fetch leaves, which cannot be decoded.
    pub(super) fn show_unreadable_fetch_answer(&mut self, cluster: &ClusterView<'_>, sender: HostId, follower: HostId) {
        if follower.index() < cluster.hosts.len() {
            let what = ObservedEvent::AnsweredUnreadably { follower: follower.index() };
            self.show(cluster, Some(sender), what);
        }
    }
}

fn position_of(fetch: &FetchRequest) -> Content {
    match fetch.offset {
        Some(offset) if fetch.last_epoch == Some(fetch.epoch) => Content::Match(offset),
        Some(offset) => Content::Position(offset),
        None => Content::Nothing,
    }
}

/// The end of the records that a follower may take as committed after this response.
fn commit_in(response: &Response) -> Option<Offset> {
    let (ErrorCode::None, ResponseBody::Fetch(fetch)) = (response.error, &response.body) else { return None };
    match fetch.found {
        Fetched::Records(_) => fetch.high_watermark,
        Fetched::Snapshot(id) => Some(id.end),
        Fetched::Diverging { .. } => None,
    }
}
