//! Reads the requests that change the voters, and their responses, whether an operator or a node has sent them.

use bytes::Bytes;

use crate::check::event::ObservedEvent;
use crate::ids::Epoch;
use crate::node::wire::names::Names;
use crate::node::wire::voter_changes;
use crate::protocol::codec::RequestStart;
use crate::protocol::{Api, ConnectionId};
use crate::raft::RoleKind;
use crate::raft::message::VoterChange;
use crate::sim::HostId;
use crate::sim::monitor::contents::error_name;
use crate::sim::monitor::peer_requests::{PeerMessage, PeerRequests};
use crate::sim::monitor::{ClusterView, Monitor};
use crate::time::Instant;
use crate::trace::event::{Message, Rpc};

/// A request that has reached a node, which has not answered it.
#[derive(Debug)]
pub(crate) struct ArrivedChange {
    /// The node, and the number of its starts.
    process: (HostId, u32),
    connection: ConnectionId,
    api: Api,
    start: RequestStart,
    change: VoterChange,
    at: Instant,
    /// The number of voter records that the judge knew then.
    records: usize,
    /// The epoch that the node led then, as long as no other such request has been open there.
    alone_in: Option<Epoch>,
}

impl Monitor {
    /// The requests on the network and in the nodes that may still append a voter record.
    pub(crate) fn open_changes(&self, cluster: &ClusterView<'_>) -> Vec<VoterChange> {
        let names = &self.peer_requests.names;
        let under_way = cluster.network.requests_under_way().filter_map(|frame| Some(read(frame, names)?.2));
        let arrived = self.arrived_changes.iter().filter(|arrived| is_open(cluster, arrived));
        under_way.chain(arrived.map(|arrived| arrived.change.clone())).collect()
    }

    /// Notes a frame that reaches a node, if it asks for a change.
    pub(super) fn change_arrives(
        &mut self,
        cluster: &ClusterView<'_>,
        node: HostId,
        connection: ConnectionId,
        frame: &Bytes,
    ) {
        let is_request = !connection.is_outbound();
        let Some((api, start, change)) = read(frame, &self.peer_requests.names).filter(|_| is_request) else {
            return;
        };
        let mut open = std::mem::take(&mut self.arrived_changes);
        open.retain(|arrived| is_open(cluster, arrived));
        let host = &cluster.hosts[node];
        let mut alone_in = host.view().filter(|view| view.role == RoleKind::Leader).map(|view| view.epoch);
        for other in open.iter_mut().filter(|other| other.process.0 == node) {
            (other.alone_in, alone_in) = (None, None);
        }
        let (process, records) = ((node, host.starts), self.run_judge.ledger().voter_records().len());
        self.run_judge.show(cluster, Some(node), ObservedEvent::ChangeArrived { change: &change });
        open.push(ArrivedChange { process, connection, api, start, change, at: cluster.now, records, alone_in });
        self.arrived_changes = open;
    }

    /// Shows the judge a request that leaves a node, if the node asks to be added although auto join is off.
    pub(super) fn change_leaves(&mut self, cluster: &ClusterView<'_>, node: HostId, frame: &Bytes) {
        if !cluster.plan.quorum.auto_join
            && let Some((.., VoterChange::Add { key, waits_for_commit: false, .. })) =
                read(frame, &self.peer_requests.names)
            && key.id.0 == node.0
        {
            self.run_judge.show(cluster, Some(node), ObservedEvent::AsksToJoin);
        }
    }

    /// Shows the judge a frame that leaves a node, if it answers such a request. Returns its API and its error.
    pub(super) fn change_is_answered(
        &mut self,
        cluster: &ClusterView<'_>,
        node: HostId,
        connection: ConnectionId,
        frame: &Bytes,
    ) -> Option<(Api, i16)> {
        let is_answered = |arrived: &ArrivedChange| {
            (arrived.process, arrived.connection) == ((node, cluster.hosts[node].starts), connection)
                && frame.starts_with(&arrived.start.correlation.to_be_bytes())
        };
        let place = self.arrived_changes.iter().position(is_answered)?;
        let ArrivedChange { api, start, change, records, alone_in, .. } = self.arrived_changes.remove(place);
        let error = voter_changes::read_response(api, start.version, frame.slice(4..)).ok()?.error;
        let what = ObservedEvent::ChangeAnswered { change: &change, error, records_at_arrival: records, alone_in };
        self.run_judge.show(cluster, Some(node), what);
        Some((api, error))
    }
}

/// A node still works on a request for a while after its connection is lost.
fn is_open(cluster: &ClusterView<'_>, arrived: &ArrivedChange) -> bool {
    let (node, starts) = arrived.process;
    let host = &cluster.hosts[node];
    let is_recent = cluster.now.since(arrived.at) < cluster.plan.settings.request_timeout * 3;
    host.is_up()
        && host.starts == starts
        && (is_recent || host.is_paused || cluster.network.peer(node, arrived.connection).is_some())
}

impl PeerRequests {
    /// For the trace: `AddRaftVoter n3`, or else as [`PeerMessage::describe`].
    pub(crate) fn describe_request(&self, frame: &Bytes) -> Message {
        match read(frame, &self.names) {
            Some((api, _, VoterChange::Add { key, .. } | VoterChange::Remove { key })) => {
                Message::Rpc(Rpc::VoterChange { api: api.to_string(), voter: key.id.0 })
            }
            Some((api, _, VoterChange::Upgrade { level, .. })) => {
                Message::Rpc(Rpc::Upgrade { api: api.to_string(), kraft_version: level })
            }
            _ => PeerMessage::Nothing.describe(frame),
        }
    }
}

/// For the trace: `AddRaftVoter done`, or `AddRaftVoter DuplicateVoter`.
pub(crate) fn describe_outcome(api: Api, error: i16) -> Message {
    Message::Rpc(Rpc::ChangeOutcome { api: api.to_string(), error: error_name(error) })
}

fn read(frame: &Bytes, names: &Names) -> Option<(Api, RequestStart, VoterChange)> {
    let start = RequestStart::parse(frame).ok()?;
    let api = Api::find(start.key).filter(|api| api.changes_voters())?;
    Some((api, start, voter_changes::read_request(api, start.version, frame, names).ok()?.ok()?))
}
