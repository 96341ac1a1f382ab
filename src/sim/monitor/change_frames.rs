//! Reads the requests that change the voters, and their responses, whether an operator or a node has sent them.

use bytes::Bytes;

use crate::check::event::ObservedEvent;
use crate::ids::Epoch;
use crate::node::wire::names::Names;
use crate::node::wire::voter_changes;
use crate::protocol::codec::RequestStart;
use crate::protocol::maintenance::MaintenanceApi;
use crate::protocol::{ConnectionId, errors};
use crate::raft::RoleKind;
use crate::raft::message::VoterChange;
use crate::sim::HostId;
use crate::sim::drivers::operator::Operator;
use crate::sim::monitor::peer_requests::{PeerMessage, PeerRequests};
use crate::sim::world::World;
use crate::time::Instant;

/// A request that has reached a node, which has not answered it.
#[derive(Debug)]
pub(crate) struct ArrivedChange {
    /// The node, and the number of its starts.
    process: (HostId, u32),
    connection: ConnectionId,
    api: MaintenanceApi,
    start: RequestStart,
    change: VoterChange,
    at: Instant,
    /// The number of voter records that the judge knew then.
    records: usize,
    /// The epoch that the node led then, as long as no other such request has been open there.
    alone_in: Option<Epoch>,
}

impl World<'_> {
    /// The requests that may still append a voter record.
    pub(crate) fn open_changes(&self) -> Vec<VoterChange> {
        let names = &self.observers.peer_requests.names;
        let under_way = self.network.requests_under_way().filter_map(|frame| Some(read(frame, names)?.2));
        let arrived = self.observers.arrived_changes.iter().filter(|arrived| self.is_open(arrived));
        under_way
            .chain(arrived.map(|arrived| arrived.change.clone()))
            .chain(self.operator.as_ref().and_then(Operator::asked_change))
            .collect()
    }

    /// A node still works on a request for a while after its connection is lost.
    fn is_open(&self, arrived: &ArrivedChange) -> bool {
        let (node, starts) = arrived.process;
        let host = &self.hosts[node];
        let is_recent = self.now.since(arrived.at) < self.plan.settings.request_timeout * 3;
        host.is_up()
            && host.starts == starts
            && (is_recent || host.is_paused || self.network.peer(node, arrived.connection).is_some())
    }

    /// Notes a frame that reaches a node, if it asks for a change.
    pub(crate) fn change_arrives(&mut self, node: HostId, connection: ConnectionId, frame: &Bytes) {
        let is_request = !connection.is_outbound();
        let Some((api, start, change)) = read(frame, &self.observers.peer_requests.names).filter(|_| is_request) else {
            return;
        };
        let mut open = std::mem::take(&mut self.observers.arrived_changes);
        open.retain(|arrived| self.is_open(arrived));
        let host = &self.hosts[node];
        let mut alone_in = host.view().filter(|view| view.role == RoleKind::Leader).map(|view| view.epoch);
        for other in open.iter_mut().filter(|other| other.process.0 == node) {
            (other.alone_in, alone_in) = (None, None);
        }
        let (process, records) = ((node, host.starts), self.run_judge.judge().ledger().voter_records().len());
        self.run_judge.show(&self.hosts, self.now, Some(node), ObservedEvent::ChangeArrived { change: &change });
        open.push(ArrivedChange { process, connection, api, start, change, at: self.now, records, alone_in });
        self.observers.arrived_changes = open;
    }

    /// Shows the judge a request that leaves a node, if the node asks to be added although auto join is off.
    pub(crate) fn change_leaves(&mut self, node: HostId, frame: &Bytes) {
        if !self.plan.quorum.auto_join
            && let Some((.., VoterChange::Add { key, waits_for_commit: false, .. })) =
                read(frame, &self.observers.peer_requests.names)
            && key.id.0 == node.0
        {
            self.run_judge.show(&self.hosts, self.now, Some(node), ObservedEvent::AsksToJoin);
        }
    }

    /// Shows the judge a frame that leaves a node, if it answers such a request. Returns its API and its error.
    pub(crate) fn change_is_answered(
        &mut self,
        node: HostId,
        connection: ConnectionId,
        frame: &Bytes,
    ) -> Option<(MaintenanceApi, i16)> {
        let is_answered = |arrived: &ArrivedChange| {
            (arrived.process, arrived.connection) == ((node, self.hosts[node].starts), connection)
                && frame.starts_with(&arrived.start.correlation.to_be_bytes())
        };
        let place = self.observers.arrived_changes.iter().position(is_answered)?;
        let ArrivedChange { api, start, change, records, alone_in, .. } = self.observers.arrived_changes.remove(place);
        let error = voter_changes::read_response(api, start.version, frame.slice(4..)).ok()?.error;
        let what = ObservedEvent::ChangeAnswered { change: &change, error, records_at_arrival: records, alone_in };
        self.run_judge.show(&self.hosts, self.now, Some(node), what);
        Some((api, error))
    }
}

impl PeerRequests {
    /// For the trace: `AddRaftVoter n3`, or else as [`PeerMessage::describe`].
    pub(crate) fn describe_request(&self, frame: &Bytes) -> String {
        match read(frame, &self.names) {
            Some((api, _, VoterChange::Add { key, .. } | VoterChange::Remove { key })) => format!("{api} n{}", key.id),
            Some((api, _, VoterChange::Upgrade { level, .. })) => format!("{api} kraft.version={level}"),
            _ => PeerMessage::Nothing.describe(frame),
        }
    }
}

/// For the trace: `AddRaftVoter done`, or `AddRaftVoter DuplicateVoter`.
pub(crate) fn describe_outcome(api: MaintenanceApi, error: i16) -> String {
    format!("{api} {}", if error == errors::NONE { "done".to_owned() } else { errors::name(error) })
}

fn read(frame: &Bytes, names: &Names) -> Option<(MaintenanceApi, RequestStart, VoterChange)> {
    let start = RequestStart::parse(frame).ok()?;
    let api = MaintenanceApi::find(start.key).filter(|api| *api != MaintenanceApi::FetchSnapshot)?;
    Some((api, start, voter_changes::read_request(api, start.version, frame, names).ok()?.ok()?))
}
