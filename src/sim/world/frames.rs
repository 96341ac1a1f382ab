//! The packets that reach a host, and the frames that leave a node.
//!
//! Frames between replicas are decoded on the way, so that the judge reads them from the wire.

use std::rc::Rc;
use std::time::Duration;

use bytes::Bytes;

use crate::check::event::ObservedEvent;
use crate::check::step::{Inbound, Outbound};
use crate::ids::Endpoint;
use crate::log::FileName;
use crate::node::Input;
use crate::node::output::Purpose;
use crate::node::wire::peer_request::DecodedFrame;
use crate::protocol::{ConnectionId, Frame, old_voters};
use crate::raft::message::{ErrorCode, FetchRequest, Request};
use crate::scenario::drawn::Settings;
use crate::sim::HostId;
use crate::sim::context::context;
use crate::sim::monitor::change_frames::describe_outcome;
use crate::sim::monitor::client_frames::ToClient;
use crate::sim::monitor::peer_requests::{PeerMessage, describe_answer};
use crate::sim::monitor::run_digest::EventClass;
use crate::sim::monitor::snapshot_frames::{ChunkRequest, SnapshotFrame, answer_of};
use crate::sim::net::{Arrival, Packet};
use crate::sim::world::World;
use crate::trace::{EventId, EventKind, Place, phrase};

impl World<'_> {
    /// Passes a packet to its node or client.
    pub(crate) fn deliver(&mut self, arrival: Arrival) {
        let checksum = match &arrival.parcel {
            Packet::Frame { bytes, .. } => u64::from(crc32c::crc32c(bytes)),
            _ => 0,
        };
        self.digest.mark(self.now, u64::from(arrival.host.0), EventClass::Packet, checksum);
        let (to, from) = (self.hosts.place(arrival.host), self.hosts.place(arrival.from));
        if let Packet::Frame { bytes, sent, decoded } = &arrival.parcel {
            self.recorder.caused_by(*sent);
            let is_unread = decoded.is_none() && arrival.from.max(arrival.host).index() < self.hosts.len();
            let of_snapshot = is_unread.then(|| SnapshotFrame::received(arrival.connection, bytes)).flatten();
            let described = || match (decoded, &of_snapshot) {
                (Some(DecodedFrame::Request(asked)), _) => phrase::request(&asked.request),
                (_, Some(frame @ SnapshotFrame::Request(_))) => frame.describe(),
                _ if arrival.connection.is_outbound() => describe_answer(bytes),
                _ => self
                    .foreign_nodes
                    .labels
                    .text(bytes)
                    .unwrap_or_else(|| self.observers.peer_requests.describe_request(bytes)),
            };
            let what = sent.and_then(|sent| self.recorder.sent_text(sent));
            self.recorder.begin(self.now, to, || EventKind::Received { from, what: what.unwrap_or_else(described) });
            self.show_arrival(&arrival, bytes, decoded.as_ref(), of_snapshot.as_ref());
            if let Some(frame) = of_snapshot {
                self.snapshot_frame_arrives(&arrival, frame);
            }
            match decoded {
                Some(DecodedFrame::Request(asked)) => {
                    self.observers.peer_requests.delivered(arrival.host, arrival.connection, Rc::clone(asked));
                }
                Some(DecodedFrame::Response(response)) => {
                    self.show_outbound(arrival.host, arrival.connection, Outbound::Received { response })
                }
                None => {
                    self.change_arrives(arrival.host, arrival.connection, bytes);
                    if let Some(versions) = self.old_versions(&arrival, bytes) {
                        return self.node_sends(arrival.host, arrival.connection, versions);
                    }
                }
            }
        }
        if arrival.host.index() >= self.hosts.len() {
            return self.deliver_to_client(arrival);
        }
        let connection = arrival.connection;
        let input = match arrival.parcel {
            Packet::Syn => Input::Opened { connection, listener: self.hosts.listener_for(&self.plan, arrival.from) },
            Packet::Accepted => {
                self.observers.exchanges.on_connected(arrival.host, arrival.from);
                Input::Opened { connection, listener: 0 }
            }
            Packet::Frame { bytes, decoded: Some(decoded), .. } if self.hosts[arrival.host].node().is_some() => {
                Input::PeerFrame { connection, frame: bytes, decoded }
            }
            Packet::Frame { bytes, .. } => Input::Frame { connection, frame: bytes },
            Packet::Closed => {
                self.observers.peer_requests.closed(arrival.host, connection);
                self.show_outbound(arrival.host, connection, Outbound::Closed);
                Input::Closed { connection }
            }
        };
        self.node_step(arrival.host, input);
    }

    fn snapshot_frame_arrives(&mut self, arrival: &Arrival, frame: SnapshotFrame) {
        let Arrival { host, connection, .. } = *arrival;
        match frame {
            SnapshotFrame::Request(asked) => {
                self.ending.settle.follow_download(arrival.from, asked.place(), self.now);
                self.observers.peer_requests.snapshot_delivered(host, connection, asked);
            }
            SnapshotFrame::Response { chunk, .. } => {
                self.show_outbound(host, connection, Outbound::ReceivedFetchSnapshot { response: &answer_of(&chunk) });
            }
        }
    }

    /// Shows the judge a node's attempt to connect, and begins it.
    pub(super) fn node_connects(&mut self, host: HostId, connection: ConnectionId, to: &Endpoint, purpose: Purpose) {
        let acceptor = self.hosts.acceptor_for_node(&self.plan, host, to);
        self.hosts[host].work.connects();
        self.follow_connect(host, acceptor.host(), || to.to_string());
        // A node cannot know where an address leads after a move, so its requests count for the intended receiver.
        let peer = match purpose {
            Purpose::Probe => None,
            _ if !self.plan.varies_addresses() => acceptor.host(),
            Purpose::Replica(id) => Some(HostId(id.0)),
            Purpose::Bootstrap => acceptor.host().or(Some(host)),
        };
        if let Some(peer) = peer {
            let is_bootstrap = matches!(purpose, Purpose::Bootstrap);
            self.show_outbound(host, connection, Outbound::Opened { peer: peer.index(), is_bootstrap });
        }
        self.network.connect(context!(self), host, connection, acceptor);
    }

    /// Shows the judge a connection that it has not followed while it carried a probe.
    pub(super) fn node_adopts(&mut self, host: HostId, connection: ConnectionId, peer: HostId) {
        self.show_outbound(host, connection, Outbound::Opened { peer: peer.index(), is_bootstrap: false });
    }

    /// Shows a frame to the judge, and puts it on the network.
    pub(crate) fn node_sends(&mut self, host: HostId, connection: ConnectionId, frame: Frame) {
        let bytes = frame.into_payload();
        let peer = self.network.peer(host, connection);
        let is_to_client = peer.is_some_and(|peer| peer.index() >= self.hosts.len());
        let of_snapshot = (!is_to_client).then(|| SnapshotFrame::sent(connection, &bytes)).flatten();
        let answers_fetch = self.observers.peer_requests.is_answer_to_fetch(host, connection, &bytes);
        let heard = match &of_snapshot {
            Some(frame) => {
                self.show_snapshot_frame(host, connection, frame);
                PeerMessage::Nothing
            }
            None => self.observers.peer_requests.hear(host, connection, &bytes),
        };
        self.show_message(host, connection, &heard);
        if let (true, PeerMessage::Nothing, Some(follower)) = (answers_fetch, &heard, peer) {
            self.show_unreadable_fetch_answer(host, follower);
        }
        if connection.is_outbound() && matches!(heard, PeerMessage::Nothing) {
            self.change_leaves(host, &bytes);
        }
        let outcome = self.change_is_answered(host, connection, &bytes);
        match peer {
            Some(client) if is_to_client => {
                self.show_inbound(host, connection, Inbound::Responded(&ToClient(&bytes)));
                self.show_response((host, client), connection, &bytes);
                self.judge_spot_check(host, client, &bytes);
            }
            Some(peer) if self.foreign_nodes.has_any() => self.continue_exchange(host, peer, &bytes),
            _ => {}
        }
        let sent = self.recorder.is_on().then(|| {
            let text = match (&of_snapshot, outcome, &heard) {
                (Some(frame), ..) => Some(frame.describe()),
                (_, Some((api, error)), _) => Some(describe_outcome(api, error)),
                (.., PeerMessage::Nothing) => None,
                _ => Some(heard.describe(&bytes)),
            };
            self.record_frame(host, connection, &bytes, &heard, text)
        });
        let (sent, decoded) = (sent.flatten(), heard.into_decoded());
        self.network.send(context!(self), host, connection, Packet::Frame { bytes, sent, decoded });
    }

    /// Records a frame of Kafka's protocol that leaves a node or a client. `text` is its content, if that was decoded.
    #[cold]
    pub(crate) fn record_frame(
        &mut self,
        host: HostId,
        connection: ConnectionId,
        frame: &Bytes,
        heard: &PeerMessage,
        text: Option<String>,
    ) -> Option<EventId> {
        let peer = self.network.peer(host, connection);
        let what = if connection.is_outbound() {
            let text = text.unwrap_or_else(|| self.observers.peer_requests.describe_request(frame));
            self.follow_request((host, peer), frame, heard, text)
        } else {
            self.follow_response((host, peer), frame, heard, text)
        };
        let to = peer.map_or(Place::World, |peer| self.hosts.place(peer));
        self.recorder.record(self.now, self.hosts.place(host), || EventKind::Sent { to, what })
    }

    /// Shows the judge a FetchSnapshot to a node, or its response. The exceptions are those of [`World::show_message`].
    fn show_snapshot_frame(&mut self, host: HostId, connection: ConnectionId, frame: &SnapshotFrame) {
        let is_to_other = self.network.peer(host, connection) != Some(host);
        match frame {
            SnapshotFrame::Request(asked) => {
                let (request, pause) = (&asked.fetch(), shortest_pause(&self.plan.settings));
                if is_to_other {
                    self.run_judge.show(
                        &self.hosts,
                        self.now,
                        Some(host),
                        ObservedEvent::AskedFetchSnapshot { request },
                    );
                }
                let sent = Outbound::SentFetchSnapshot { request, version: asked.start.version, pause };
                self.show_outbound(host, connection, sent);
                self.show_download(host, asked);
            }
            SnapshotFrame::Response { correlation, chunk } => {
                let Some(request) = &self.observers.peer_requests.snapshot_answered(host, connection, *correlation)
                else {
                    return;
                };
                let response = &answer_of(chunk);
                if is_to_other {
                    let what = ObservedEvent::AnsweredFetchSnapshot { request, response };
                    self.run_judge.show(&self.hosts, self.now, Some(host), what);
                }
                if response.fetch_error() == ErrorCode::NotLeaderOrFollower {
                    self.hosts[host].activity.end_exchange();
                }
            }
        }
    }

    /// Shows the judge how much of a snapshot kraftbed's own node has written when it asks for more.
    fn show_download(&mut self, host: HostId, asked: &ChunkRequest) {
        let state = &self.hosts[host];
        if state.node().is_some() {
            let file = state.disk.listing().into_iter().find(|(file, _)| *file == FileName::FETCHED_SNAPSHOT);
            let (position, written_bytes) = (asked.place().1.unsigned_abs(), file.map_or(0, |(_, length)| length));
            let what = ObservedEvent::ChunkRequested { position, written_bytes };
            self.run_judge.show(&self.hosts, self.now, Some(host), what);
        }
    }

    /// Shows the judge a message to a replica.
    fn show_message(&mut self, host: HostId, connection: ConnectionId, heard: &PeerMessage) {
        let without_offset;
        let what = match heard {
            // A request of a node to itself, which Kafka sends as well, promises nothing to others.
            _ if self.network.peer(host, connection) == Some(host) => None,
            PeerMessage::Asked(asked) => match &asked.request {
                // Kafka's brokers do not sync what they fetch, and no leader counts their copy: the offset promises nothing.
                Request::Fetch(fetch) if self.is_broker(host) => {
                    without_offset = Request::Fetch(FetchRequest { offset: None, ..*fetch });
                    Some(ObservedEvent::Asked { request: &without_offset })
                }
                request => Some(ObservedEvent::Asked { request }),
            },
            PeerMessage::Answered(asked, response) => {
                Some(ObservedEvent::Answered { request: &asked.request, response })
            }
            PeerMessage::Nothing => None,
        };
        if let Some(what) = what {
            self.run_judge.show(&self.hosts, self.now, Some(host), what);
        }
        if let PeerMessage::Asked(asked) = heard {
            if let Request::Fetch(_) = asked.request {
                self.observers.frame_times.fetches.insert(host, self.now);
            }
            let pause = shortest_pause(&self.plan.settings);
            self.show_outbound(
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
            self.hosts[host].activity.end_exchange();
        }
    }

    /// The response of an old voter, if this frame is another node's ApiVersions request to it. The node does not get such a
    /// request, because it would offer all its versions.
    fn old_versions(&self, arrival: &Arrival, frame: &Bytes) -> Option<Frame> {
        let (settings, to) = (&self.plan.settings, arrival.host);
        let mut old = self.roster.voters().iter().take(settings.old_voters);
        let is_old = old.any(|&voter| voter == to) && self.hosts[to].node().is_some();
        let is_from_node = arrival.from.index() < self.hosts.len() && !arrival.connection.is_outbound();
        (is_old && is_from_node).then(|| old_voters::api_versions(frame, settings.old_fetch_version as i16))?
    }

    /// Shows the judge an event on a connection, if this host is a node that has opened it.
    pub(crate) fn show_outbound(&mut self, host: HostId, connection: ConnectionId, what: Outbound<'_>) {
        if connection.is_outbound() && host.index() < self.hosts.len() {
            let what = ObservedEvent::Outbound { connection: connection.0, what };
            self.run_judge.show(&self.hosts, self.now, Some(host), what);
        }
    }
}

/// Half of the shortest timer after which a node may repeat a request. No clock runs twice as fast.
fn shortest_pause(settings: &Settings) -> Duration {
    settings.retry_backoff.min(settings.election_timeout).min(settings.fetch_timeout / 2) / 2
}

#[cfg(test)]
mod tests {
    use crate::outcome::Verdict;
    use crate::raft::{Note, RoleKind};
    use crate::scenario::Scenario;
    use crate::sim::monitor::recorder::Trace;
    use crate::sim::runner::{RunOptions, run};
    use crate::trace::EventKind;

    #[test]
    fn old_voters_elect_a_leader_without_a_pre_vote() {
        for version in 13..=17 {
            let text = format!(
                r#"{{ "about": "Old.", "version": 1, "voters": 3, "duration": "5s",
                    "settings": {{ "old_voters": 3, "old_fetch_version": {version} }},
                    "workload": [{{ "clients": 1, "kind": "append", "rate": "10/s" }}] }}"#
            );
            let plan = Scenario::parse("old.json", &text, &[]).expect("a scenario").plan(1, "old");
            let outcome = run(&plan, RunOptions { trace: Trace::Recorded, ..RunOptions::default() }).outcome;
            assert_eq!(outcome.verdict, Verdict::Passed, "Fetch {version}");
            let has = |is_it: fn(&EventKind) -> bool| outcome.trace.iter().any(|event| is_it(&event.kind));
            assert!(has(|kind| matches!(kind, EventKind::Note(Note::Became { role: RoleKind::Leader, .. }))));
            assert!(!has(|kind| matches!(kind, EventKind::Sent { what, .. } if what.starts_with("PreVote"))));
        }
    }
}
