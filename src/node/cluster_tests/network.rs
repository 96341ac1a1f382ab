//! The steps of the nodes in a script, and the connections between them.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fmt::Write;
use std::time::Duration;

use bytes::Bytes;
use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
use kafka_protocol::messages::{ProduceRequest, TopicName};

use crate::ids::{Endpoint, ReplicaId};
use crate::node::Input;
use crate::node::cluster_tests::Stage;
use crate::node::cluster_tests::voters::{outcome_words, update_words};
use crate::node::output::{Output, Purpose};
use crate::node::start::AtHole;
use crate::protocol::codec::encode_request;
use crate::protocol::{Api, ConnectionId};
use crate::raft::message::VoterChange;
use crate::raft::{Conflict, Note, SnapshotNote, VoterNote};
use crate::record::BatchBuilder;
use crate::time::{Instant, Now, Timestamp};

#[derive(Default)]
pub(super) struct Network {
    now: Instant,
    /// Groups of nodes that reach no other node.
    pub isolated: Vec<BTreeSet<u32>>,
    /// The connections with a request to change the voters.
    pub changes: BTreeMap<ConnectionId, Api>,
    /// A connection on which a request arrives later.
    pub kept: Option<ConnectionId>,
    /// The connection of the last UpdateRaftVoter of a script.
    pub update: Option<ConnectionId>,
    /// The number of connections to the name of all nodes.
    pub name_turns: usize,
    /// If set, that name leads to a running node only for probes, and only for so many connections.
    pub lucky_probes: Option<usize>,
    /// Whether an unused address leaves a connection unanswered.
    pub are_addresses_silent: bool,
    /// A node whose new connections never open.
    pub silent: Option<u32>,
    /// The other end of each open connection.
    ends: BTreeMap<End, End>,
    accepted: u64,
    /// The attempts to connect, by node and port.
    attempts: BTreeMap<u32, BTreeMap<u16, u64>>,
    /// One bit for each node that gets no responses.
    stalled: u32,
    /// The nodes whose requests to be added wait, each with the connections that it does not know to be open.
    held: BTreeMap<u32, Vec<ConnectionId>>,
    /// The node whose disk reports no completions.
    pub hanging: Option<u32>,
    pub inputs: VecDeque<(u32, Input)>,
}

type End = (u32, ConnectionId);

impl Network {
    pub(super) fn clock(&self) -> Now {
        Now { monotonic: self.now, wall: Timestamp((self.now.0 / 1_000_000) as i64) }
    }

    pub(super) fn isolate(&mut self, group: BTreeSet<u32>) {
        group.iter().for_each(|&id| self.disconnect(id));
        self.isolated.push(group);
    }

    pub(super) fn stop(&mut self, id: u32) {
        self.inputs.push_back((id, Input::Shutdown { deadline: self.now }));
    }

    pub(super) fn stall(&mut self, id: u32) {
        self.stalled ^= 1 << id;
    }

    pub(super) fn hold(&mut self, id: u32) {
        self.held.insert(id, Vec::new());
    }

    pub(super) fn release(&mut self, id: u32) {
        let held = self.held.remove(&id).into_iter().flatten();
        self.inputs.extend(held.map(|connection| (id, Input::Opened { connection, listener: 0 })));
    }

    /// Takes back the news that this connection is open, if the node is held.
    fn delay(&mut self, id: u32, connection: ConnectionId) {
        if let Some(held) = self.held.get_mut(&id).filter(|_| self.ends.contains_key(&(id, connection))) {
            self.inputs.pop_back();
            held.push(connection);
        }
    }

    pub(super) fn disconnect(&mut self, id: u32) {
        for end in Vec::from_iter(self.ends.keys().copied().filter(|end| end.0 == id)) {
            self.close(end);
            self.inputs.push_back((id, Input::Closed { connection: end.1 }));
        }
    }

    /// Closes the connections of a node, which hears nothing more of them.
    pub(super) fn forget(&mut self, id: u32) {
        self.disconnect(id);
        self.inputs.retain(|(to, _)| *to != id);
    }

    /// The node's attempts to connect since the last call, in words.
    pub(super) fn take_attempts(&mut self, id: u32) -> String {
        let attempts = self.attempts.remove(&id).unwrap_or_default();
        let counts = attempts.iter().map(|(port, count)| format!("{count} times to port {port}"));
        format!("connects {}", Vec::from_iter(counts).join(", "))
    }

    /// Sends one batch, on a connection of its own.
    pub(super) fn produce(&mut self, id: u32, records: usize) {
        let (mut builder, mut parts) = (BatchBuilder::new(self.clock().wall), Vec::new());
        (0..records).for_each(|_| builder.push(None, Some(&[b'x'; 100])));
        builder.build().gather(&mut parts);
        let partition = PartitionProduceData::default().with_records(Some(Bytes::from(parts.concat())));
        let topic = TopicProduceData::default().with_name(TopicName("__cluster_metadata".into()));
        let topics = vec![topic.with_partition_data(vec![partition])];
        let request = ProduceRequest::default().with_acks(-1).with_timeout_ms(1000).with_topic_data(topics);
        let frame = encode_request(Api::Produce, 9, 1, &"script".into(), &request).into_payload();
        self.request(id, frame);
    }

    /// Sends a request on a new connection.
    pub(super) fn request(&mut self, id: u32, frame: Bytes) -> ConnectionId {
        let connection = self.accept(id);
        self.inputs.push_back((id, Input::Frame { connection, frame }));
        connection
    }

    /// Opens a connection to a node.
    pub(super) fn accept(&mut self, id: u32) -> ConnectionId {
        self.accepted += 1;
        let connection = ConnectionId(self.accepted);
        self.inputs.push_back((id, Input::Opened { connection, listener: 0 }));
        connection
    }

    fn close(&mut self, end: End) {
        if let Some(other) = self.ends.remove(&end) {
            self.ends.remove(&other);
            self.inputs.push_back((other.0, Input::Closed { connection: other.1 }));
        }
    }
}

impl Stage {
    /// Passes on all inputs, and those that follow from them.
    pub(super) fn settle(&mut self) {
        while let Some((id, input)) = self.network.inputs.pop_front() {
            let mut out = Vec::new();
            let Some(host) = self.hosts.get_mut(&id) else { continue };
            let Some(node) = &mut host.node else {
                self.step_standstill(id, input);
                continue;
            };
            node.handle(self.network.clock(), input, &mut out);
            let next_start = node.take_next_start();
            self.carry_out(id, out);
            if next_start.is_some() {
                self.kill(id);
                self.network.forget(id);
                self.hosts.entry(id).and_modify(|host| host.at_hole = AtHole::StandStill { reads_from: next_start });
                drop(self.start(id));
            }
        }
    }

    pub(super) fn wait(&mut self, duration: Duration) {
        let until = self.network.now + duration;
        loop {
            self.settle();
            let deadlines = self.hosts.iter().filter_map(|(&id, host)| Some((host.deadline()?, id)));
            let Some((deadline, id)) = deadlines.min().filter(|due| due.0 <= until) else { break };
            self.network.now = self.network.now.max(deadline);
            self.network.inputs.push_back((id, Input::Tick));
        }
        self.network.now = until;
    }

    fn connect(&mut self, id: u32, connection: ConnectionId, endpoint: &Endpoint, purpose: Purpose) {
        let (to, network) = (self.resolve(endpoint, purpose), &mut self.network);
        *network.attempts.entry(id).or_default().entry(endpoint.port).or_default() += 1;
        if to.is_none() && network.are_addresses_silent || network.silent.is_some_and(|it| it == id || to == Some(it)) {
            return;
        }
        let Some(to) = to.filter(|to| network.isolated.iter().all(|it| it.contains(to) == it.contains(&id))) else {
            return network.inputs.push_back((id, Input::Closed { connection }));
        };
        let ends = [(id, connection), (to, network.accept(to))];
        network.ends.extend([(ends[0], ends[1]), (ends[1], ends[0])]);
        network.inputs.push_back((id, Input::Opened { connection, listener: 0 }));
    }

    pub(super) fn carry_out(&mut self, id: u32, out: Vec<Output>) {
        let mut lines = Vec::new();
        // Scripts show the notes about voters before those about snapshots.
        for output in &out {
            if let Output::VoterNote(note) = output {
                lines.extend(self.voter_words(ReplicaId(id), note.clone()));
            }
        }
        // A node sends its own change last.
        let asks = out
            .iter()
            .any(|it| matches!(it, Output::VoterNote(VoterNote::Joining { change: VoterChange::Add { .. } })));
        let for_addition = out.iter().rposition(|output| asks && matches!(output, Output::Connect { .. }));
        for (index, output) in out.into_iter().enumerate() {
            let (host, network) = (self.hosts.get_mut(&id).expect("a node"), &mut self.network);
            match output {
                Output::Connect { connection, endpoint, purpose } => {
                    self.connect(id, connection, &endpoint, purpose);
                    if for_addition == Some(index) {
                        self.network.delay(id, connection);
                    }
                }
                Output::Frame { connection, frame } => {
                    if let Some(&(to, connection)) = network.ends.get(&(id, connection)) {
                        let is_lost = connection.is_outbound() && network.stalled >> to & 1 == 1;
                        network
                            .inputs
                            .extend((!is_lost).then(|| (to, Input::Frame { connection, frame: frame.into_payload() })));
                    } else if let Some(api) = network.changes.remove(&connection) {
                        lines.push(outcome_words(api, &frame.into_payload()));
                    } else if network.update == Some(connection) {
                        lines.push(update_words(&frame.into_payload()));
                    }
                }
                Output::Close { connection } => network.close((id, connection)),
                Output::File(queued) => {
                    lines.extend(host.directory.carry_out(queued.op));
                    network.inputs.extend(
                        queued
                            .completes
                            .filter(|_| network.hanging != Some(id))
                            .map(|seq| (id, Input::DiskDone { seq })),
                    );
                }
                Output::RaiseRecoveryPoint(ops) => {
                    lines.extend(ops.into_iter().flat_map(|op| host.directory.carry_out(op)))
                }
                Output::Load { load, range } => {
                    network.inputs.push_back((id, Input::Loaded { load, bytes: host.directory.disk.load(range) }));
                }
                Output::Note(Note::Diverged { keep }) => lines.push(format!("has diverged, and keeps {keep}")),
                Output::Waits(wait) => lines.push(format!("says: {wait}")),
                Output::Stopped => self.kill(id),
                Output::Conflict(conflict) => lines.push(conflict_words(conflict)),
                Output::SnapshotNote(note) => lines.push(words(note)),
                _ => {}
            }
        }
        // A refused offer or address, and a wait, are repeated after each pause.
        for line in lines.into_iter().map(|line| format!("n{id} {line}")) {
            if !(line.contains("refuses") || line.contains("says:")) || !self.shown.contains(&line) {
                writeln!(self.shown, "{line}").expect("a string grows");
            }
        }
    }
}

fn conflict_words(conflict: Conflict) -> String {
    match conflict {
        Conflict::OtherLog { sender: Some(sender), .. } => format!("refuses the other log of {sender}"),
        Conflict::OtherLog { sender: None, .. } => "refuses another log".into(),
        Conflict::SecondQuorum { leader } => format!("stops, because {leader} leads the first quorum"),
        Conflict::LeaderLacksCommitted { leader, committed } => {
            format!("stops, because {leader} lacks committed records below {committed}")
        }
    }
}

fn words(note: SnapshotNote) -> String {
    match note {
        SnapshotNote::Saved { id, .. } => format!("has saved {id}"),
        SnapshotNote::Downloading { id } => format!("fetches {id}"),
        SnapshotNote::Abandoned { id, why } => format!("gives up {id}: {why}"),
        SnapshotNote::Installing { id } => format!("installs {id}"),
        SnapshotNote::Installed { id, leader_start, .. } if leader_start < id.end => {
            format!("has installed {id}, and lacks the records from {leader_start} to there")
        }
        SnapshotNote::Installed { id, .. } => format!("has installed {id}"),
        SnapshotNote::Restored { id, .. } => format!("restores its state from {id}"),
        SnapshotNote::Cleaned { start } => format!("cleans below {start}"),
        SnapshotNote::KeepsLog { id } => format!("refuses {id}, and keeps its log"),
        SnapshotNote::Repaired { base } => format!("has repaired {base}.log"),
        SnapshotNote::Damaged { from } => format!("finds damage at {from}"),
        SnapshotNote::DamagedSnapshot { id, .. } => format!("finds damage in snapshot {id}"),
        SnapshotNote::IndexesRebuilt { base } => format!("rebuilds the indexes of {base}.log"),
    }
}
