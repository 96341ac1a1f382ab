//! A node whose start has found a hole. It asks its peers for the missing batches, and gives its verified ones to damaged peers.
//!
//! It closes the connection of any other request, so peers and clients treat it as a node that is down. It reads its files through
//! the [`Machine`] of the start, and its driver carries out one list of operations at a time.

use std::collections::BTreeSet;

use bytes::Bytes;
use kafka_protocol::messages::{ApiVersionsRequest, FetchRequest};

use crate::log::{Cleanup, Cursor, FileName, FileOp, FileRange, Gone, Hole, Snapshot};
use crate::node::Input;
use crate::node::output::Output;
use crate::node::peer::peers::{Body, Lane, PeerResponse, Peers};
use crate::node::repair::mender::Mender;
use crate::node::repair::message::{CopyRequest, Holding};
use crate::node::repair::proof::Reply;
use crate::node::repair::serving::{Found, Lookup};
use crate::node::repair::sources::{Sources, Turn};
use crate::node::repair::wait::{REMINDER_PERIOD, Wait};
use crate::node::serve::api;
use crate::node::start::{AtHole, Machine, StartSettings};
use crate::node::wire::names::Names;
use crate::node::wire::{copy, translate};
use crate::plant::Plant;
use crate::protocol::codec::{self, RequestStart};
use crate::protocol::{Api, ConnectionId, Frame, Software, schema};
use crate::raft::{Destination, ErrorCode, Request};
use crate::time::Instant;

/// The process between two decisions of its start.
#[derive(Debug)]
pub(crate) struct Standstill {
    settings: StartSettings,
    names: Names,
    mender: Mender,
    peers: Peers,
    sources: Sources,
    inbound: BTreeSet<ConnectionId>,
    /// Whether the driver carries out operations.
    is_writing: bool,
    /// The place at which the last search for a peer has arrived.
    served: Option<Cursor>,
    /// When the wait is reported next; `None` unless a round has failed since the last progress.
    reminder: Option<Instant>,
}

impl Standstill {
    /// Begins the repair of this hole. `correlation` is random. The driver then calls [`Standstill::handle`] with a tick.
    pub fn new(mut settings: StartSettings, hole: Hole, correlation: i32, machine: &mut impl Machine) -> Standstill {
        settings.config.cluster_id = hole.meta.cluster_id.clone();
        let mut sources = Sources::new(&settings.config);
        hole.voters.iter().rev().for_each(|voter| sources.learn(voter));
        Standstill {
            names: Names::of(&settings.config),
            mender: Mender::new(hole, &settings, machine),
            settings,
            peers: Peers::new(correlation),
            sources,
            inbound: BTreeSet::new(),
            is_writing: false,
            served: None,
            reminder: None,
        }
    }

    /// Goes on with the next hole that the start has found. The connections stay open.
    pub fn resume(&mut self, hole: Hole, machine: &mut impl Machine) {
        hole.voters.iter().rev().for_each(|voter| self.sources.learn(voter));
        self.mender = Mender::new(hole, &self.settings, machine);
        self.sources.begin_round();
        (self.served, self.reminder) = (None, None);
    }

    /// Handles a tick, or an event of a connection.
    pub fn handle(&mut self, now: Instant, input: Input, machine: &mut impl Machine, out: &mut Vec<Output>) {
        let outcome = match input {
            Input::Opened { connection, .. } if connection.is_outbound() => {
                self.peers.on_connected(connection, &self.names, out);
                None
            }
            Input::Opened { connection, .. } => {
                self.on_opened(connection, out);
                None
            }
            Input::Frame { connection, frame } | Input::PeerFrame { connection, frame, .. } => {
                match connection.is_outbound() {
                    true => self.peers.receive(connection, frame, None, &self.names, out),
                    false => {
                        self.on_request(connection, &frame, machine, out);
                        None
                    }
                }
            }
            Input::Closed { connection } => {
                self.inbound.remove(&connection);
                self.peers.on_lost(connection)
            }
            _ => None,
        };
        self.on_outcome(outcome, machine, out);
        self.poll(now, machine, out);
    }

    /// The operations that the driver must carry out, before it calls [`Standstill::on_written`]. There are none while it does so.
    pub fn take_operations(&mut self) -> Vec<FileOp> {
        let operations = if self.is_writing { Vec::new() } else { std::mem::take(&mut self.mender.operations) };
        self.is_writing |= !operations.is_empty();
        operations
    }

    /// The operations are complete.
    pub fn on_written(&mut self, now: Instant, machine: &mut impl Machine, out: &mut Vec<Output>) {
        self.is_writing = false;
        self.mender.on_written(machine);
        self.poll(now, machine, out);
    }

    /// The way in which the start must decide anew, once it must.
    pub fn next_start(&self) -> Option<AtHole> {
        self.mender.next_start.filter(|_| !self.is_writing && self.mender.operations.is_empty())
    }

    /// The latest time at which the driver must send a tick.
    pub fn deadline(&self) -> Option<Instant> {
        self.sources.deadline().filter(|_| self.is_asking())
    }

    /// The records that the node waits for, and the replies so far.
    pub fn wait(&self) -> Wait {
        self.mender.wait(self.sources.replies())
    }

    fn is_asking(&self) -> bool {
        !self.is_writing && self.mender.operations.is_empty() && self.mender.next_start.is_none()
    }

    fn poll(&mut self, now: Instant, machine: &mut impl Machine, out: &mut Vec<Output>) {
        while self.is_asking() {
            match self.sources.next_turn(now) {
                Turn::Wait => return,
                Turn::Ask(endpoint, epoch) => {
                    let (to, body) = (Destination { replica: None, endpoint }, Body::Copy(self.mender.request(epoch)));
                    let outcome = self.peers.request(to, body, &self.names, out);
                    self.on_outcome(outcome, machine, out);
                }
                Turn::RoundIsOver => match self.mender.on_round_over(machine) {
                    Some(peer) => self.sources.begin_after_pause(&peer),
                    None => self.remind(now, out),
                },
            }
        }
    }

    fn remind(&mut self, now: Instant, out: &mut Vec<Output>) {
        let due = self.reminder.get_or_insert(now + FIRST_REMINDER);
        if *due <= now {
            *due = now + REMINDER_PERIOD;
            out.push(Output::Waits(Box::new(self.wait())));
        }
    }

    fn on_outcome(&mut self, outcome: Option<PeerResponse>, machine: &mut impl Machine, out: &mut Vec<Output>) {
        let Some(PeerResponse::Copy(response)) = outcome else { return };
        let response = response.as_ref().as_ref().ok();
        let Some(from) = self.sources.on_response(response).filter(|_| self.is_asking()) else { return };
        let reply = self.mender.on_response(&from, response, machine);
        self.sources.record(&from, reply);
        match reply {
            Reply::Gives => self.reminder = None,
            // A name may lead to another node the next time.
            _ => self.peers.leave(Lane::Repair, out),
        }
    }

    fn on_opened(&mut self, connection: ConnectionId, out: &mut Vec<Output>) {
        self.inbound.insert(connection);
        if self.inbound.len() > self.settings.config.connections_max {
            out.extend(self.inbound.pop_first().map(|connection| Output::Close { connection }));
        }
    }

    fn on_request(
        &mut self,
        connection: ConnectionId,
        frame: &Bytes,
        machine: &mut impl Machine,
        out: &mut Vec<Output>,
    ) {
        if !self.inbound.contains(&connection) {
            return;
        }
        match self.response_to(frame, machine) {
            Some(frame) => out.push(Output::Frame { connection, frame }),
            None => {
                self.inbound.remove(&connection);
                out.push(Output::Close { connection });
            }
        }
    }

    fn response_to(&mut self, frame: &Bytes, machine: &mut impl Machine) -> Option<Frame> {
        let RequestStart { key, version, correlation } = RequestStart::parse(frame).ok()?;
        let api = Api::find(key)?;
        if !api.offer().serves(version) {
            return (api == Api::ApiVersions).then(|| api::unknown_api_versions(correlation));
        }
        match api {
            Api::ApiVersions => {
                let asked: ApiVersionsRequest =
                    codec::decode_request(api, &schema::API_VERSIONS_REQUEST, version, frame).ok()?;
                copy::read_address(&asked).inspect(|address| self.sources.on_call(address));
                Some(codec::encode_response(api, version, correlation, &Software::sign(api::all_versions())))
            }
            // A leader that runs Kafka or an earlier release tells its address only here.
            Api::BeginQuorumEpoch => {
                if let Ok(Request::BeginQuorumEpoch(begin)) =
                    translate::request(api, version, frame, &self.names).ok()?
                {
                    self.sources.on_call(&begin.endpoints.first()?.endpoint);
                }
                None
            }
            Api::Fetch if !self.settings.config.raft.plants.contains(Plant::OnlyLeadersServeRepairs) => {
                let asked: FetchRequest = codec::decode_request(api, &schema::FETCH_REQUEST, version, frame).ok()?;
                let Ok(request) = copy::read_request(&asked, version, &self.names)? else {
                    return Some(translate::refuse(api, version, correlation, ErrorCode::InconsistentClusterId));
                };
                let found = self.look_up(request, machine);
                Some(copy::write_response(
                    &self.holding(&request, found.chunk),
                    &found.batches,
                    (version, correlation),
                    &self.names,
                ))
            }
            _ => None,
        }
    }

    /// Reads the wanted batches or the chunk. If they are damaged, the start decides anew, and then finds that damage first.
    fn look_up(&mut self, request: CopyRequest, machine: &mut impl Machine) -> Found {
        let hole = &self.mender.hole;
        let segment = hole.segments().rfind(|base| *base <= request.offset);
        let lookup = match request.chunk {
            Some(_) => Lookup::of_chunk(request, hole.snapshot),
            None => segment.map(|base| Lookup::of_batches(request, Cursor::start_of(base), self.served)),
        };
        let Some(mut lookup) = lookup.filter(|_| self.mender.next_start.is_none()) else { return Found::default() };
        let found = loop {
            let read = machine.read(lookup.next_read()).map_err(|_| Gone);
            if let Some(found) = lookup.on_read(read, (&hole.verified_epochs, hole.cursor.offset), &mut self.served) {
                break found;
            }
        };
        let is_damaged = |id| {
            let whole = FileRange { file: FileName::Snapshot(id), at: 0, length: u64::MAX };
            Snapshot::parse(id, &machine.read(whole).unwrap_or_default()).is_err()
        };
        let has_damaged_snapshot = request.chunk.filter(|(_, at)| *at == 0).map(|(id, _)| id).is_some_and(is_damaged);
        if found.hole.is_some() || has_damaged_snapshot {
            self.mender.next_start = Some(AtHole::StandStill { reads_from: found.hole });
        }
        found
    }

    fn holding(&self, request: &CopyRequest, chunk: Bytes) -> Holding {
        let hole = &self.mender.hole;
        let epochs = &hole.verified_epochs;
        // A node without any segment has only its snapshot to give, like one that has cleaned its whole log.
        let is_cleaned = hole.segments().next().is_none() && self.settings.snapshots.cleanup == Cleanup::Delete;
        let (start, end) = match hole.snapshot.filter(|_| is_cleaned) {
            Some(snapshot) => (snapshot.end, snapshot.end),
            None => (hole.start, hole.cursor.offset),
        };
        let size_of = |id| Some((id, *hole.files.get(&FileName::Snapshot(id))?));
        Holding {
            identity: hole.identity,
            has_leader: false,
            start,
            end,
            committed: hole.committed.min(end),
            last_epoch: epochs.last().map(|last| last.epoch).unwrap_or_default(),
            witness_epoch: epochs.epoch_at(request.witness).filter(|_| request.witness < end),
            snapshot: hole.snapshot.and_then(size_of),
            chunk,
            voters: hole.voters.clone(),
        }
    }
}

/// Peers that were restarted together need about this long to listen.
const FIRST_REMINDER: std::time::Duration = std::time::Duration::from_secs(1);
