//! Shows the judge the input of each step of kraftbed's own node, with the node's clock and the state of its disk.

use std::time::Duration;

use crate::check::NodeSettings;
use crate::check::event::ObservedEvent;
use crate::check::step::{Inbound, Step, StepInput};
use crate::examiner::flood::FLOOD_CLIENT;
use crate::node::wire::peer_request::DecodedFrame;
use crate::node::{self, Input};
use crate::protocol::ConnectionId;
use crate::protocol::codec::client_id_bytes;
use crate::raft::RoleKind;
use crate::sim::HostId;
use crate::sim::hosts::Host;
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::monitor::snapshot_frames::{SnapshotFrame, answer_of};
use crate::sim::monitor::{ClusterView, Monitor, client_frames};
use crate::time::Now;

impl Host {
    /// A datagram may bring a peer's request to a node that does not serve yet. The node drops it.
    fn if_served<'a>(&self, request: StepInput<'a>) -> StepInput<'a> {
        let is_served = self.node().is_some_and(|node| node.replica().has_adopted());
        if is_served { request } else { StepInput::Other }
    }
}

impl Monitor {
    /// Shows the input that a node is about to handle.
    pub(crate) fn show_input(&mut self, cluster: &ClusterView<'_>, host: HostId, now: Now, input: &Input) {
        let state = &cluster.hosts[host];
        let (request, response);
        let shown = match snapshot_frame(cluster, host, input) {
            Some((connection, SnapshotFrame::Request(asked))) if asked.fetch().replica.is_some() => {
                request = asked.fetch();
                cluster.hosts[host].if_served(StepInput::PeerFetchSnapshot { connection, request: &request })
            }
            Some((connection, SnapshotFrame::Response { chunk, .. })) => {
                response = answer_of(&chunk);
                StepInput::PeerFetchSnapshotResponse { connection, response: &response }
            }
            _ => read_input(cluster, host, input),
        };
        let ended = if let Input::Loaded { load, .. } = input { Some(*load) } else { None };
        let step = Step {
            now,
            input: shown,
            was_paused: state.is_paused || state.work.has_just_continued(cluster.now),
            is_writing: !state.disk.is_idle(),
            is_reading: state.loads.ids().chain(ended).any(|load| !state.is_verifying(load)),
        };
        self.run_judge.show(cluster, Some(host), ObservedEvent::Step(&step));
        let shows_progress = matches!(input, Input::Tick) && self.digest.events.is_multiple_of(TICKS_BETWEEN_LOOKS);
        if let Some(leader) = state.node().filter(|node| shows_progress && node.replica().role() == RoleKind::Leader) {
            let rows = leader.replica().progress();
            self.run_judge.show(cluster, Some(host), ObservedEvent::Progress(&rows));
        }
    }
}

impl RunJudge {
    /// Shows that a process starts with this configuration.
    pub(crate) fn show_start(&mut self, cluster: &ClusterView<'_>, host: HostId, now: Now, config: &node::Config) {
        let raft = &config.raft;
        // The node treats a shorter timer as one of a millisecond.
        let timer = |setting: Duration| setting.max(Duration::from_millis(1));
        let settings = NodeSettings {
            voters: raft.voters.len(),
            is_own_bootstrap: matches!(&raft.bootstrap[..], [only] if *only == raft.listeners[0].endpoint),
            election_timeout: timer(raft.election_timeout),
            fetch_timeout: timer(raft.fetch_timeout),
            election_backoff_max: raft.election_backoff_max,
            request_timeout: timer(raft.request_timeout),
            retry_backoff: timer(raft.retry_backoff),
            load_timeout: raft.load_timeout,
            connections_max: config.connections_max,
            requests_in_flight_max: config.requests_in_flight_max,
            producers_max: raft.producers_max,
        };
        let step =
            Step { now, input: StepInput::Start(&settings), was_paused: false, is_writing: true, is_reading: false };
        self.show(cluster, Some(host), ObservedEvent::Step(&step));
    }

    /// Shows an action of a node on a connection that another host has opened.
    pub(crate) fn show_inbound(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        connection: ConnectionId,
        what: Inbound<'_>,
    ) {
        if !connection.is_outbound() {
            let what = ObservedEvent::Inbound { connection: connection.0, what };
            self.show(cluster, Some(host), what);
        }
    }
}

fn read_input<'a>(cluster: &ClusterView<'_>, host: HostId, input: &'a Input) -> StepInput<'a> {
    match *input {
        Input::Tick => StepInput::Tick,
        Input::DiskDone { .. } => StepInput::DiskDone,
        Input::Resign => StepInput::Resign,
        Input::Shutdown { deadline } => StepInput::Shutdown { deadline },
        Input::Closed { connection } => StepInput::Closed { connection: connection.0 },
        Input::PeerFrame { connection, decoded: DecodedFrame::Response(ref response), .. } => {
            StepInput::PeerResponse { connection: connection.0, response }
        }
        Input::PeerFrame { connection, decoded: DecodedFrame::Request(ref asked), .. } => {
            cluster.hosts[host].if_served(StepInput::PeerRequest { connection: connection.0, request: &asked.request })
        }
        Input::Opened { connection, .. } if !connection.is_outbound() => {
            StepInput::Accepted { connection: connection.0 }
        }
        Input::Frame { connection, ref frame } if !connection.is_outbound() => {
            let is_read = cluster.network.peer(host, connection).is_some_and(|peer| is_judged(cluster, peer, frame));
            let request = is_read.then(|| client_frames::request(frame)).flatten();
            StepInput::ClientRequest { connection: connection.0, request }
        }
        Input::Opened { .. } | Input::Frame { .. } | Input::Loaded { .. } => StepInput::Other,
    }
}

/// The connection and the frame of this input, if it is a FetchSnapshot between nodes or its response.
fn snapshot_frame(cluster: &ClusterView<'_>, host: HostId, input: &Input) -> Option<(u64, SnapshotFrame)> {
    let &Input::Frame { connection, ref frame } = input else { return None };
    let frame = SnapshotFrame::received(connection, frame)?;
    let is_client = cluster.network.peer(host, connection).is_some_and(|peer| peer.index() >= cluster.hosts.len());
    (!is_client).then_some((connection.0, frame))
}

/// Whether the judge decodes this frame: only requests of workload clients and of a flood. The examiner judges its other requests
/// itself. With `datagram` no request is judged, because frames arrive even on a held connection.
fn is_judged(cluster: &ClusterView<'_>, from: HostId, frame: &[u8]) -> bool {
    let Some(client) = from.index().checked_sub(cluster.hosts.len()).filter(|_| !cluster.plan.datagram) else {
        return false;
    };
    client < cluster.clients.len() || client_id_bytes(frame) == FLOOD_CLIENT.as_bytes()
}

/// The judge sees the progress of a leader's replicas at about one tick in this many, because the rows must be sorted.
const TICKS_BETWEEN_LOOKS: u64 = 4;
