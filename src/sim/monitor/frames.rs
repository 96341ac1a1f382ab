//! Reads the packets that reach a host, and the frames that leave a node.
//!
//! Frames between replicas are decoded on the way, so that the judge reads them from the wire.

use std::rc::Rc;
use std::time::Duration;

use bytes::Bytes;

use crate::check::event::ObservedEvent;
use crate::check::step::{Inbound, Outbound};
use crate::ids::Endpoint;
use crate::log::FileName;
use crate::node::output::Purpose;
use crate::node::wire::peer_request::DecodedFrame;
use crate::protocol::ConnectionId;
use crate::raft::message::{ErrorCode, FetchRequest, Request};
use crate::scenario::settings::Settings;
use crate::sim::HostId;
use crate::sim::monitor::change_frames::describe_outcome;
use crate::sim::monitor::client_frames::ToClient;
use crate::sim::monitor::peer_requests::{PeerMessage, describe_answer};
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::monitor::snapshot_frames::{ChunkRequest, SnapshotFrame, answer_of};
use crate::sim::monitor::{ClusterView, Monitor};
use crate::sim::net::{Arrival, Packet};
use crate::trace::event::{Message, Rpc};
use crate::trace::{EventId, EventKind, Place};

impl Monitor {
    /// Follows a packet that reaches a node or a client.
    pub(crate) fn on_arrival(&mut self, cluster: &ClusterView<'_>, arrival: &Arrival) {
        let Arrival { host, from, connection, .. } = *arrival;
        self.digest.on_arrival(cluster.now, arrival);
        match &arrival.parcel {
            Packet::Frame { bytes, sent, decoded } => {
                self.frame_arrives(cluster, arrival, bytes, *sent, decoded.as_ref())
            }
            _ if host.index() >= cluster.hosts.len() => {}
            Packet::Syn | Packet::Window { .. } => {}
            Packet::Accepted => self.exchanges.on_connected(host, from),
            Packet::Closed => self.on_closed(cluster, host, connection),
        }
    }

    /// The same for a packet of a stream, whose bytes only its core understands.
    pub(crate) fn on_stream_arrival(&mut self, cluster: &ClusterView<'_>, arrival: &Arrival) {
        self.digest.on_arrival(cluster.now, arrival);
        if let Packet::Frame { sent, .. } | Packet::Window { sent, .. } = arrival.parcel {
            let (to, from) = (cluster.hosts.place(arrival.host), cluster.hosts.place(arrival.from));
            self.recorder.caused_by(sent);
            let message = sent.and_then(|sent| self.recorder.sent_message(sent));
            let unknown = || Message::described("");
            self.recorder
                .begin(cluster.now, to, || EventKind::Received { from, message: message.unwrap_or_else(unknown) });
        }
    }

    /// The same for a packet that reaches a node of another quorum, whose steps the judge does not see.
    pub(crate) fn on_outsider_arrival(&mut self, cluster: &ClusterView<'_>, arrival: &Arrival) {
        self.on_stream_arrival(cluster, arrival);
        if let Packet::Frame { decoded: Some(DecodedFrame::Request(asked)), .. } = &arrival.parcel {
            self.peer_requests.delivered(arrival.host, arrival.connection, Rc::clone(asked));
        }
    }

    /// A connection of a node is closed.
    pub(crate) fn on_closed(&mut self, cluster: &ClusterView<'_>, host: HostId, connection: ConnectionId) {
        self.forget_requests(host, connection);
        self.run_judge.show_outbound(cluster, host, connection, Outbound::Closed);
    }

    /// Forgets the requests that a node has not answered on a connection that it has closed.
    pub(crate) fn forget_requests(&mut self, host: HostId, connection: ConnectionId) {
        self.peer_requests.closed(host, connection);
    }

    fn frame_arrives(
        &mut self,
        cluster: &ClusterView<'_>,
        arrival: &Arrival,
        bytes: &Bytes,
        sent: Option<EventId>,
        decoded: Option<&DecodedFrame>,
    ) {
        let (to, from) = (cluster.hosts.place(arrival.host), cluster.hosts.place(arrival.from));
        self.recorder.caused_by(sent);
        let is_unread = decoded.is_none() && arrival.from.max(arrival.host).index() < cluster.hosts.len();
        let of_snapshot = is_unread.then(|| SnapshotFrame::received(arrival.connection, bytes)).flatten();
        let described = || match (decoded, &of_snapshot) {
            (Some(DecodedFrame::Request(asked)), _) => Message::Rpc(Rpc::of_request(&asked.request)),
            (_, Some(frame @ SnapshotFrame::Request(_))) => frame.describe(),
            _ if arrival.connection.is_outbound() => describe_answer(bytes),
            _ => cluster.cores.labels.message(bytes).unwrap_or_else(|| self.peer_requests.describe_request(bytes)),
        };
        let message = sent.and_then(|sent| self.recorder.sent_message(sent));
        self.recorder
            .begin(cluster.now, to, || EventKind::Received { from, message: message.unwrap_or_else(described) });
        // The clients of a whole server do not speak Kafka's protocol.
        if cluster.cores.evidence.is_of_server() && arrival.from.max(arrival.host).index() >= cluster.hosts.len() {
            return;
        }
        self.show_arrival(cluster, arrival, bytes, decoded, of_snapshot.as_ref());
        if let Some(frame) = of_snapshot {
            self.snapshot_frame_arrives(cluster, arrival, frame);
        }
        match decoded {
            Some(DecodedFrame::Request(asked)) => {
                self.peer_requests.delivered(arrival.host, arrival.connection, Rc::clone(asked));
            }
            Some(DecodedFrame::Response(response)) => {
                self.run_judge.show_outbound(cluster, arrival.host, arrival.connection, Outbound::Received { response })
            }
            None => self.change_arrives(cluster, arrival.host, arrival.connection, bytes),
        }
    }

    /// Follows a node's attempt to connect. `acceptor` is the host that has the address.
    pub(crate) fn on_connect(
        &mut self,
        cluster: &ClusterView<'_>,
        (host, acceptor): (HostId, Option<HostId>),
        connection: ConnectionId,
        to: &Endpoint,
        purpose: Purpose,
    ) {
        self.follow_connect(cluster, host, acceptor, || to.to_string());
        self.count_connection(cluster, host, || to.to_string(), Some(purpose));
        // A node cannot know where an address leads after a move, so its requests count for the intended receiver.
        let peer = match purpose {
            Purpose::Probe | Purpose::Repair => None,
            _ if !self.varies_addresses => acceptor,
            Purpose::Replica(id) => Some(HostId(id.0)),
            Purpose::Bootstrap => acceptor.or(Some(host)),
        };
        if let Some(peer) = peer {
            let is_bootstrap = matches!(purpose, Purpose::Bootstrap);
            self.run_judge.show_outbound(
                cluster,
                host,
                connection,
                Outbound::Opened { peer: peer.index(), is_bootstrap },
            );
        }
    }

    /// Follows a frame that a node sends to `peer`. Returns it as a packet, with its event and its decoded content.
    pub(crate) fn on_node_frame(
        &mut self,
        cluster: &ClusterView<'_>,
        (host, peer): (HostId, Option<HostId>),
        connection: ConnectionId,
        bytes: Bytes,
    ) -> Packet {
        let is_to_client = peer.is_some_and(|peer| peer.index() >= cluster.hosts.len());
        let of_snapshot = (!is_to_client).then(|| SnapshotFrame::sent(connection, &bytes)).flatten();
        let answers_fetch = self.peer_requests.is_answer_to_fetch(host, connection, &bytes);
        let heard = match &of_snapshot {
            Some(frame) => {
                self.show_snapshot_frame(cluster, host, connection, frame);
                PeerMessage::Nothing
            }
            None => self.peer_requests.hear(host, connection, &bytes),
        };
        self.show_message(cluster, (host, peer), connection, &heard);
        if let (true, PeerMessage::Nothing, Some(follower)) = (answers_fetch, &heard, peer) {
            self.run_judge.show_unreadable_fetch_answer(cluster, host, follower);
        }
        if connection.is_outbound() && matches!(heard, PeerMessage::Nothing) {
            self.change_leaves(cluster, host, &bytes);
        }
        let outcome = self.change_is_answered(cluster, host, connection, &bytes);
        match peer {
            Some(client) if is_to_client => {
                self.run_judge.show_inbound(cluster, host, connection, Inbound::Responded(&ToClient(&bytes)));
                self.show_response(cluster, (host, client), connection, &bytes);
            }
            Some(peer) if cluster.cores.has_any() => self.continue_exchange(cluster, host, peer, &bytes),
            _ => {}
        }
        let sent = self.recorder.is_on().then(|| {
            let message = match (&of_snapshot, outcome, &heard) {
                (Some(frame), ..) => Some(frame.describe()),
                (_, Some((api, error)), _) => Some(describe_outcome(api, error)),
                (.., PeerMessage::Nothing) => None,
                _ => Some(heard.describe(&bytes)),
            };
            self.record_frame(cluster, host, connection, &bytes, &heard, message)
        });
        Packet::Frame { bytes, sent: sent.flatten(), decoded: heard.into_decoded() }
    }

    /// The same for a frame that a client sends.
    pub(crate) fn on_client_frame(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        connection: ConnectionId,
        bytes: Bytes,
    ) -> Packet {
        // A client sends only requests, also on the connection of a spot check, whose number is not that of an outbound one.
        let sent = self.recorder.is_on().then(|| {
            let (peer, request) = (cluster.network.peer(host, connection), self.peer_requests.describe_request(&bytes));
            let message =
                self.exchanges.follow_request(cluster, (host, connection), &bytes, &PeerMessage::Nothing, request);
            let to = peer.map_or(Place::World, |peer| cluster.hosts.place(peer));
            self.recorder.record(cluster.now, cluster.hosts.place(host), || EventKind::Sent { to, message })
        });
        Packet::Frame { bytes, sent: sent.flatten(), decoded: None }
    }

    /// The same for a node of another quorum. Its responses are decoded, because the judge follows them at their receivers.
    pub(crate) fn on_outsider_frame(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        connection: ConnectionId,
        bytes: Bytes,
    ) -> Packet {
        let heard = self.peer_requests.hear(host, connection, &bytes);
        let sent = self.recorder.is_on().then(|| {
            let message = (!matches!(heard, PeerMessage::Nothing)).then(|| heard.describe(&bytes));
            self.record_frame(cluster, host, connection, &bytes, &heard, message)
        });
        let decoded = heard.into_decoded().filter(|_| !connection.is_outbound());
        Packet::Frame { bytes, sent: sent.flatten(), decoded }
    }

    fn snapshot_frame_arrives(&mut self, cluster: &ClusterView<'_>, arrival: &Arrival, frame: SnapshotFrame) {
        let Arrival { host, connection, .. } = *arrival;
        match frame {
            SnapshotFrame::Request(asked) => {
                self.upkeep.follow_download(cluster, arrival.from, asked.place());
                self.peer_requests.snapshot_delivered(host, connection, asked);
            }
            SnapshotFrame::Response { chunk, .. } => {
                if !chunk.bytes.is_empty() {
                    let arrived = chunk.position.unsigned_abs() + chunk.bytes.len() as u64;
                    self.quorum.watch.downloads.on_bytes(host.0, arrived);
                }
                self.run_judge.show_outbound(
                    cluster,
                    host,
                    connection,
                    Outbound::ReceivedFetchSnapshot { response: &answer_of(&chunk) },
                );
            }
        }
    }

    /// Records a frame of Kafka's protocol that leaves a node. `message` is set if it was decoded already.
    #[cold]
    fn record_frame(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        connection: ConnectionId,
        frame: &Bytes,
        heard: &PeerMessage,
        message: Option<Message>,
    ) -> Option<EventId> {
        let peer = cluster.network.peer(host, connection);
        let message = if connection.is_outbound() {
            let message = message.unwrap_or_else(|| self.peer_requests.describe_request(frame));
            self.exchanges.follow_request(cluster, (host, connection), frame, heard, message)
        } else {
            self.exchanges.follow_response(cluster, (host, connection), frame, heard, message)
        };
        let to = peer.map_or(Place::World, |peer| cluster.hosts.place(peer));
        self.recorder.record(cluster.now, cluster.hosts.place(host), || EventKind::Sent { to, message })
    }

    /// Shows the judge a FetchSnapshot to a node, or its response. The exceptions are those of [`Monitor::show_message`].
    fn show_snapshot_frame(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        connection: ConnectionId,
        frame: &SnapshotFrame,
    ) {
        let is_to_other = cluster.network.peer(host, connection) != Some(host);
        match frame {
            SnapshotFrame::Request(asked) => {
                let (request, pause) = (&asked.fetch(), shortest_pause(&cluster.plan.shortest_settings()));
                if is_to_other {
                    self.run_judge.show(cluster, Some(host), ObservedEvent::AskedFetchSnapshot { request });
                }
                let sent = Outbound::SentFetchSnapshot { request, version: asked.start.version, pause };
                self.run_judge.show_outbound(cluster, host, connection, sent);
                self.run_judge.show_download(cluster, host, asked);
            }
            SnapshotFrame::Response { correlation, chunk } => {
                let Some(request) = &self.peer_requests.snapshot_answered(host, connection, *correlation) else {
                    return;
                };
                let response = &answer_of(chunk);
                if is_to_other {
                    let what = ObservedEvent::AnsweredFetchSnapshot { request, response };
                    self.run_judge.show(cluster, Some(host), what);
                }
                if response.fetch_error() == ErrorCode::NotLeaderOrFollower {
                    self.nodes[host.index()].activity.end_exchange();
                }
            }
        }
    }

    /// Shows the judge a message to a replica.
    fn show_message(
        &mut self,
        cluster: &ClusterView<'_>,
        (host, peer): (HostId, Option<HostId>),
        connection: ConnectionId,
        heard: &PeerMessage,
    ) {
        let without_offset;
        let what = match heard {
            // A request of a node to itself, which Kafka sends as well, promises nothing to others.
            _ if peer == Some(host) => None,
            PeerMessage::Asked(asked) => match &asked.request {
                // Kafka's brokers do not sync what they fetch, and no leader counts their copy: the offset promises nothing.
                Request::Fetch(fetch) if cluster.is_broker(host) => {
                    without_offset = Request::Fetch(FetchRequest { offset: None, ..*fetch });
                    Some(ObservedEvent::Asked { request: &without_offset })
                }
                request => Some(ObservedEvent::Asked { request }),
            },
            // On the wire, this refusal has no epoch and no result.
            PeerMessage::Answered(_, response) if response.error == ErrorCode::InconsistentClusterId => None,
            PeerMessage::Answered(asked, response) => {
                self.watch_answer(cluster, host, &asked.request, response);
                Some(ObservedEvent::Answered { request: &asked.request, response })
            }
            PeerMessage::Nothing => None,
        };
        if let Some(what) = what {
            self.run_judge.show(cluster, Some(host), what);
        }
        if cluster.hosts[host].node().is_none()
            && let Some(peer) = peer.filter(|&peer| peer != host && peer.index() < cluster.hosts.len())
            && let Some(message) = heard.raft_message(peer)
        {
            self.run_judge.show(cluster, Some(host), ObservedEvent::Sends(&message));
        }
        if let PeerMessage::Asked(asked) = heard {
            if let Request::Fetch(_) = asked.request {
                self.frame_times.fetches.insert(host, cluster.now);
            }
            let pause = shortest_pause(&cluster.plan.shortest_settings());
            self.run_judge.show_outbound(
                cluster,
                host,
                connection,
                Outbound::Sent { request: &asked.request, version: asked.version, pause },
            );
        }
        if let PeerMessage::Answered(asked, response) = heard
            && matches!(asked.request, Request::Fetch(_))
            && response.error == ErrorCode::NotLeaderOrFollower
        {
            // Kafka fetches again without a backoff until a leader is elected. The limit of steps bounds that search.
            self.nodes[host.index()].activity.end_exchange();
        }
    }
}

impl RunJudge {
    /// Shows the judge a connection that it has not followed while it carried a probe.
    pub(crate) fn on_adopted(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        connection: ConnectionId,
        peer: HostId,
    ) {
        self.show_outbound(cluster, host, connection, Outbound::Opened { peer: peer.index(), is_bootstrap: false });
    }

    /// Shows the judge how much of a snapshot kraftbed's own node has written when it asks for more.
    fn show_download(&mut self, cluster: &ClusterView<'_>, host: HostId, asked: &ChunkRequest) {
        let state = &cluster.hosts[host];
        if state.node().is_some() {
            let file = state.disk.listing().into_iter().find(|(file, _)| *file == FileName::FetchedSnapshot);
            let (position, written_bytes) = (asked.place().1.unsigned_abs(), file.map_or(0, |(_, length)| length));
            let what = ObservedEvent::ChunkRequested { position, written_bytes };
            self.show(cluster, Some(host), what);
        }
    }

    /// Shows the judge an event on a connection, if this host is a node that has opened it.
    fn show_outbound(&mut self, cluster: &ClusterView<'_>, host: HostId, connection: ConnectionId, what: Outbound<'_>) {
        if connection.is_outbound() && host.index() < cluster.hosts.len() {
            let what = ObservedEvent::Outbound { connection: connection.0, what };
            self.show(cluster, Some(host), what);
        }
    }
}

/// Half of the shortest timer after which a node may repeat a request. No clock runs twice as fast.
fn shortest_pause(settings: &Settings) -> Duration {
    settings.retry_backoff.min(settings.election_timeout).min(settings.fetch_timeout / 2) / 2
}
