//! A stage for the judge's own tests: nodes that are told what they look like, and observations made from them.

mod excuses;
pub(crate) mod library;
pub(crate) mod servers;

use std::time::Duration;

use crate::check::built_in::boxed;
use crate::check::core_step::{CoreStep, Promises};
use crate::check::deliveries::{Content, Delivery};
use crate::check::event::{Observation, ObservedEvent};
use crate::check::step::{ClientRequest, ResponseFrame, Step, StepInput};
use crate::check::{
    BatchMark, BuiltIn, ClientResponse, Damage, DiskView, Drill, DurabilityGap, End, Evidence, Judge, MarkLog,
    NodeSettings, Settle, Violation, WrittenVoters,
};
use crate::history::{ClientId, Invocation, Operation, Outcome};
use crate::ids::{Endpoint, Epoch, Listener, Offset, ReplicaId, ReplicaKey};
use crate::log::QuorumState;
use crate::raft::message::{
    BeginQuorumEpochRequest, EndQuorumEpochRequest, ErrorCode, FetchRequest, Request, Response, ResponseBody,
    SaidHighWatermark, VoteRequest,
};
use crate::raft::note::Note;
use crate::raft::view::{RoleKind, View};
use crate::raft::voters::{Voter, VoterSet};
use crate::record::{BatchBuilder, RecordBatch};
use crate::time::{Instant, Now, Timestamp};

/// Some nodes, all of them voters, and a judge of one property.
#[derive(Debug)]
pub struct Stage {
    pub(super) judge: Judge,
    name: &'static str,
    nodes: Vec<Actor>,
    voters: VoterSet,
    /// The kind of the last violation.
    last_kind: Option<String>,
    pub at: Instant,
}

/// A node as a test wants it to look.
#[derive(Clone, Debug)]
pub struct Actor {
    pub(crate) key: ReplicaKey,
    pub role: RoleKind,
    pub epoch: Epoch,
    pub leader: Option<ReplicaId>,
    pub vote: Option<ReplicaKey>,
    pub high_watermark: Option<Offset>,
    /// The end that the node believes durable, where it differs from the durable end.
    pub flushed: Option<Offset>,
    /// The end of the log in its view, where it differs from that of its files.
    pub log_end: Option<Offset>,
    pub is_recovering: bool,
    pub log_start: Offset,
    incarnation: u32,
    log: MarkLog,
    durable: usize,
    quorum: Option<QuorumState>,
    /// The change that a power loss can still undo, although its disk operation completed.
    pub lapse: Option<DurabilityGap>,
    /// The damage that a durable fault did to the disk.
    pub damage: Damage,
}

/// A batch from `base` up to `end` of an epoch, with a checksum that follows from place and epoch.
pub fn mark(base: u64, end: u64, epoch: u32) -> BatchMark {
    BatchMark { base: Offset(base), end: Offset(end), epoch: Epoch(epoch), crc: epoch << 16 | base as u32 }
}

/// The key of a node.
pub fn key(node: u32) -> ReplicaKey {
    ReplicaKey::of(ReplicaId(node))
}

/// The key of a node in a dynamic quorum.
pub(crate) fn keyed(node: u32) -> ReplicaKey {
    ReplicaKey { directory: Some(crate::ids::DirectoryId([node as u8 + 1; 16])), ..key(node) }
}

/// These nodes as the voters of a dynamic quorum.
pub(crate) fn keyed_set(voters: &[u32]) -> VoterSet {
    let voter = |&id: &u32| Voter { key: keyed(id), endpoints: vec![listener(&format!("n{id}"))] };
    VoterSet::new(voters.iter().map(voter).collect())
}

/// A listener for peers at this host.
pub(crate) fn listener(host: &str) -> Listener {
    Listener { name: "CONTROLLER".into(), endpoint: Endpoint::new(host, 9092) }
}

/// A leader makes itself known.
pub fn begin(leader: u32, epoch: u32) -> Request {
    let leader = Some(ReplicaId(leader));
    Request::BeginQuorumEpoch(BeginQuorumEpochRequest { epoch: Epoch(epoch), leader, voter: None, endpoints: vec![] })
}

/// Node 0, which led that epoch, names its successors.
pub fn end(epoch: u32, successors: &[u32]) -> Request {
    let successors = successors.iter().copied().map(key).collect();
    let leader = Some(ReplicaId(0));
    Request::EndQuorumEpoch(EndQuorumEpochRequest { epoch: Epoch(epoch), leader, successors, endpoints: vec![] })
}

/// A candidate asks for a vote; its log ends at `offset` with a record of `last_epoch`.
pub fn vote(candidate: u32, epoch: u32, (offset, last_epoch): (u64, u32)) -> Request {
    Request::Vote(VoteRequest {
        epoch: Epoch(epoch),
        candidate: Some(key(candidate)),
        voter: None,
        last_epoch: Some(Epoch(last_epoch)),
        last_offset: Some(Offset(offset)),
        pre_vote: false,
    })
}

/// A replica fetches in epoch 2, after a record of that epoch.
pub fn fetch(replica: u32, offset: u64) -> Request {
    Request::Fetch(FetchRequest {
        replica: Some(key(replica)),
        epoch: Epoch(2),
        offset: Some(Offset(offset)),
        last_epoch: Some(Epoch(2)),
        high_watermark: SaidHighWatermark::Unsaid,
        max_wait: Duration::ZERO,
        max_bytes: 1,
    })
}

/// A step at this millisecond of both clocks of a node, which is not paused and does not wait for its disk.
pub fn step(millis: u64, input: StepInput<'_>) -> Step<'_> {
    let now = Now { monotonic: Instant::ZERO + Duration::from_millis(millis), wall: Timestamp(millis as i64) };
    Step { now, input, was_paused: false, is_writing: false, is_reading: false }
}

/// Three voters with Kafka's timeouts, and low limits.
pub const SETTINGS: NodeSettings = NodeSettings {
    voters: 3,
    is_own_bootstrap: false,
    election_timeout: Duration::from_millis(1000),
    fetch_timeout: Duration::from_millis(2000),
    election_backoff_max: Duration::from_millis(1000),
    request_timeout: Duration::from_millis(2000),
    retry_backoff: Duration::from_millis(20),
    load_timeout: Duration::from_millis(500),
    connections_max: 2,
    requests_in_flight_max: 2,
    producers_max: 100,
};

/// A batch of an epoch with these values, one record each.
pub fn batch(base: u64, epoch: u32, values: &[u64]) -> RecordBatch {
    let mut builder = BatchBuilder::new(Timestamp(0));
    for value in values {
        builder.push(None, Some(&value.to_be_bytes()));
    }
    builder.build().stamped(Offset(base), Epoch(epoch))
}

/// A client's append, and how it ended.
pub fn append(values: &[u64], outcome: Outcome) -> Operation {
    Operation { ask: Invocation::Append { values: values.to_vec() }, ..tail(outcome) }
}

/// A client's question where the log ends, and how it ended.
pub fn tail(outcome: Outcome) -> Operation {
    Operation { client: ClientId(0), ask: Invocation::Tail, invoked: Instant::ZERO, returned: None, outcome }
}

/// An answer without error.
pub fn answer(epoch: u32, leader: Option<u32>, body: ResponseBody) -> Response {
    Response { error: ErrorCode::None, epoch: Epoch(epoch), leader: leader.map(ReplicaId), endpoint: None, body }
}

/// The end of a run that settled at once, and in which a leader may take a second to be elected.
pub fn settled() -> End<'static> {
    let settle = Settle { began: Instant::ZERO, leader_within: Duration::from_secs(1) };
    End { settle: Some(settle), ..End::default() }
}

impl ResponseFrame for ClientResponse {
    fn read(&self, _request: &ClientRequest) -> Option<ClientResponse> {
        Some(*self)
    }
}

/// The refusal of a Fetch below this start.
#[derive(Debug)]
pub(crate) struct BelowStart(pub u64);

impl ResponseFrame for BelowStart {
    fn read(&self, _request: &ClientRequest) -> Option<ClientResponse> {
        Some(ClientResponse { error: ErrorCode::OffsetOutOfRange.code(), leader: None, high_watermark: None })
    }

    fn refused_below(&self) -> Option<Offset> {
        Some(Offset(self.0))
    }
}

impl Stage {
    /// Three voters with the same committed log. Node 0 leads epoch 2, and the others follow it.
    pub fn led(property: impl BuiltIn) -> Stage {
        let mut stage = Stage::of(property, 3);
        for node in 0..3 {
            stage.node(node).write(&[mark(0, 3, 2)]).sync().high_watermark(3);
        }
        stage.leads(0, 2).unwrap();
        stage.follows(1, 0, 2).unwrap();
        stage.follows(2, 0, 2).unwrap();
        stage
    }

    /// As [`Stage::led`], but the voters are those of a bootstrap checkpoint, and the judge reads the logs.
    pub(crate) fn dynamic(property: impl BuiltIn) -> Stage {
        let mut stage = Stage::of(property, 3);
        stage.shows_voters(&[0, 1, 2]);
        for node in 0..3 {
            stage.judge.ledger_mut().enter_initial_voters(node, stage.voters.clone(), 1);
            stage.node(node).key = keyed(node as u32);
            stage.node(node).write(&[mark(0, 3, 2)]).sync().high_watermark(3);
        }
        stage.leads(0, 2).unwrap();
        (1..3).for_each(|node| stage.follows(node, 0, 2).unwrap());
        stage
    }

    /// The views of all nodes have these voters from here on.
    pub(crate) fn shows_voters(&mut self, voters: &[u32]) {
        self.voters = keyed_set(voters);
    }

    /// The node writes and syncs a voter record of epoch 2.
    pub(crate) fn writes_voters(&mut self, node: usize, offset: u64, voters: &[u32]) -> Result<(), Violation> {
        let (batch, voters) = (mark(offset, offset + 1, 2), keyed_set(voters));
        let record = WrittenVoters {
            offset: batch.base,
            epoch: batch.epoch,
            batch,
            voters,
            joint: None,
            kraft_version: 1,
            begins_epoch: false,
        };
        self.writes_record(node, record)
    }

    /// The same for any voter record.
    pub(crate) fn writes_record(&mut self, node: usize, record: WrittenVoters) -> Result<(), Violation> {
        let batch = record.batch;
        self.judge.ledger_mut().enter_write(node, batch.base, vec![record]);
        self.node(node).write(&[batch]).sync();
        self.step(node)
    }

    /// A stage of so many voters.
    pub fn of<P: BuiltIn>(property: P, voters: u32) -> Stage {
        let member = |id| Voter { key: key(id), endpoints: vec![] };
        Stage {
            judge: Judge::of_properties(vec![boxed(property)]),
            name: P::DESCRIPTION.name,
            nodes: (0..voters).map(Actor::new).collect(),
            voters: VoterSet::new((0..voters).map(member).collect()),
            last_kind: None,
            at: Instant::ZERO,
        }
    }

    /// Adds a node that is not a voter, and gives its number.
    pub fn observer(&mut self) -> usize {
        self.nodes.push(Actor::new(self.nodes.len() as u32));
        self.nodes.len() - 1
    }

    /// The node, to be changed.
    pub fn node(&mut self, node: usize) -> &mut Actor {
        &mut self.nodes[node]
    }

    /// Another core than kraftbed's plays this node.
    pub fn has_other_core(&mut self, node: usize) {
        self.judge.note_foreign(node, Default::default(), Default::default());
    }

    /// The same, for a core that makes these promises.
    pub(crate) fn has_promised(&mut self, node: usize, promises: Promises) {
        self.judge.note_foreign(node, Default::default(), promises);
    }

    /// The same, for a core that does not come with kraftbed.
    pub(crate) fn users_core_promises(&mut self, node: usize, promises: Promises) {
        self.judge.note_foreign(node, crate::check::Allowances { is_warned: true, ..Default::default() }, promises);
    }

    /// A message that was just sent reaches the node.
    pub(crate) fn deliver(&mut self, node: usize, sender: u32, epoch: u32, content: Content) -> Result<(), Violation> {
        let delivery = Delivery { sender: key(sender), epoch: Some(Epoch(epoch)), sent_at: self.at, content };
        self.see(node, ObservedEvent::Delivered(&delivery))
    }

    /// A node with another core has run for so many milliseconds, and is about to handle a tick.
    pub(crate) fn core_ticks(&mut self, node: usize, millis: u64) -> Result<(), Violation> {
        let step = CoreStep { running: Duration::from_millis(millis), ..CoreStep::default() };
        self.see(node, ObservedEvent::CoreStep(&step))
    }

    /// The cores of the run provide only this evidence.
    pub(crate) fn shows_only(&mut self, evidence: Evidence) {
        self.judge.ledger_mut().evidence = Some(evidence);
    }

    /// How often the property was put to the test.
    pub fn exercised(&self) -> u64 {
        self.judge.exercised()[self.name]
    }

    /// The node becomes leader of the epoch.
    pub fn leads(&mut self, node: usize, epoch: u32) -> Result<(), Violation> {
        let actor = &mut self.nodes[node];
        (actor.role, actor.epoch, actor.leader) = (RoleKind::Leader, Epoch(epoch), Some(actor.key.id));
        self.step(node)
    }

    /// The node follows.
    pub fn follows(&mut self, node: usize, leader: u32, epoch: u32) -> Result<(), Violation> {
        let actor = &mut self.nodes[node];
        (actor.role, actor.epoch, actor.leader) = (RoleKind::Follower, Epoch(epoch), Some(ReplicaId(leader)));
        self.step(node)
    }

    /// The node has this role in this epoch, and knows no leader.
    pub fn is(&mut self, node: usize, role: RoleKind, epoch: u32) -> Result<(), Violation> {
        let actor = &mut self.nodes[node];
        (actor.role, actor.epoch, actor.leader) = (role, Epoch(epoch), None);
        self.step(node)
    }

    /// The judge looks at the node after a step.
    pub fn step(&mut self, node: usize) -> Result<(), Violation> {
        let actor = self.nodes[node].clone();
        let voters = self.voters.clone();
        self.see(node, ObservedEvent::Stepped { view: &actor.view(&voters) })
    }

    /// The node starts; recovery found what its files hold.
    pub fn start(&mut self, node: usize) -> Result<(), Violation> {
        let recovered = self.nodes[node].recovered();
        self.start_with(node, &recovered)
    }

    /// The node starts with this.
    pub fn start_with(&mut self, node: usize, recovered: &crate::log::Recovered) -> Result<(), Violation> {
        if self.nodes[node].damage == Damage::Wiped {
            self.nodes[node].damage = Damage::None;
        }
        let actor = self.nodes[node].clone();
        let voters = self.voters.clone();
        self.see(node, ObservedEvent::Started { view: &actor.view(&voters), recovered })
    }

    /// The node goes down, and starts next time as another incarnation.
    pub fn down(&mut self, node: usize) -> Result<(), Violation> {
        let seen = self.see(node, ObservedEvent::Down { power: true });
        self.nodes[node].incarnation += 1;
        seen
    }

    /// A request leaves the node.
    pub fn ask(&mut self, node: usize, request: &Request) -> Result<(), Violation> {
        self.see(node, ObservedEvent::Asked { request })
    }

    /// An answer leaves the node.
    pub fn answer(&mut self, node: usize, request: &Request, response: &Response) -> Result<(), Violation> {
        self.see(node, ObservedEvent::Answered { request, response })
    }

    /// The node takes note of something.
    pub fn note(&mut self, node: usize, note: Note) -> Result<(), Violation> {
        self.see(node, ObservedEvent::Noted(&note))
    }

    /// The node's process starts at time 0 of its own clock, with [`SETTINGS`], and takes this role in epoch 2.
    pub fn begins_as(&mut self, node: usize, role: RoleKind) -> Result<(), Violation> {
        self.handle(node, 0, StepInput::Start(&SETTINGS))?;
        self.becomes(node, role, 2)
    }

    /// The node is about to handle an input at this millisecond of its own clock. Its disk is idle.
    pub fn handle(&mut self, node: usize, millis: u64, input: StepInput<'_>) -> Result<(), Violation> {
        self.see(node, ObservedEvent::Step(&step(millis, input)))
    }

    /// The node changes its role in the current step. A follower follows node 0.
    pub fn becomes(&mut self, node: usize, role: RoleKind, epoch: u32) -> Result<(), Violation> {
        match role {
            RoleKind::Leader => self.leads(node, epoch)?,
            RoleKind::Follower => self.follows(node, 0, epoch)?,
            _ => self.is(node, role, epoch)?,
        }
        self.note(node, Note::Became { role, epoch: Epoch(epoch), leader: self.nodes[node].leader })
    }

    /// A drill begins or ends.
    pub fn drill(&mut self, drill: Drill) -> Result<(), Violation> {
        self.see(Observation::NO_NODE, ObservedEvent::Drilled(drill))
    }

    /// Something happens on a node.
    pub fn see(&mut self, node: usize, what: ObservedEvent<'_>) -> Result<(), Violation> {
        self.at += Duration::from_millis(1);
        let disks: Vec<DiskView<'_>> = self.nodes.iter().map(Actor::disk).collect();
        let incarnation = self.nodes.get(node).map_or(0, |actor| actor.incarnation);
        let observation = Observation { at: self.at, node, incarnation, disks: &disks, what };
        self.judge.observe(&observation).map_or(Ok(()), |found| Err(self.note_kind(found)))
    }

    /// The run ends with all nodes up.
    pub fn finish(&mut self, end: End<'_>) -> Result<(), Violation> {
        let disks: Vec<DiskView<'_>> = self.nodes.iter().map(Actor::disk).collect();
        let views: Vec<_> = self.nodes.iter().map(|actor| Some(actor.view(&self.voters))).collect();
        let end = End { at: self.at, views: &views, disks: &disks, ..end };
        self.judge.finish(&end).map_or(Ok(()), |found| Err(self.note_kind(found)))
    }

    fn note_kind(&mut self, found: Violation) -> Violation {
        self.last_kind = found.details.as_ref().map(|details| details.kind.clone());
        found
    }
}

impl Actor {
    fn new(id: u32) -> Actor {
        Actor {
            key: key(id),
            role: RoleKind::Unattached,
            epoch: Epoch::ZERO,
            leader: None,
            vote: None,
            high_watermark: None,
            flushed: None,
            log_end: None,
            is_recovering: false,
            log_start: Offset::ZERO,
            incarnation: 0,
            log: MarkLog::default(),
            durable: 0,
            quorum: None,
            lapse: None,
            damage: Damage::None,
        }
    }

    /// Batches enter the files.
    pub fn write(&mut self, marks: &[BatchMark]) -> &mut Actor {
        self.log.extend(marks.iter().copied());
        self
    }

    /// The files keep so many batches.
    pub fn truncate(&mut self, batches: usize) -> &mut Actor {
        self.log.truncate(batches);
        self.durable = self.durable.min(batches);
        self
    }

    /// All batches become durable.
    pub fn sync(&mut self) -> &mut Actor {
        self.durable = self.log.len();
        self
    }

    /// The disk is replaced by an empty one.
    pub fn wipe(&mut self) -> &mut Actor {
        (self.damage, self.quorum) = (Damage::Wiped, None);
        self.truncate(0)
    }

    /// The node believes that this is committed.
    pub fn high_watermark(&mut self, to: u64) -> &mut Actor {
        self.high_watermark = Some(Offset(to));
        self
    }

    /// The quorum-state on the platter.
    pub fn persist(&mut self, epoch: u32, leader: Option<u32>, vote: Option<u32>) -> &mut Actor {
        let (leader, vote) = (leader.map(ReplicaId), vote.map(key));
        self.quorum = Some(QuorumState { epoch: Epoch(epoch), leader, vote, version: 1, voters: vec![] });
        self
    }

    /// The disk as the judge sees it.
    pub fn disk(&self) -> DiskView<'_> {
        DiskView {
            log: &self.log,
            durable: self.durable,
            quorum: self.quorum.as_ref(),
            lapse: self.lapse,
            damage: self.damage,
        }
    }

    /// The result of a correct recovery of the disk.
    pub fn recovered(&self) -> crate::log::Recovered {
        let durable = self.disk().durable_end();
        let directory_id = crate::ids::DirectoryId([1; 16]);
        let meta = crate::log::MetaProperties { cluster_id: "stage".into(), node_id: self.key.id, directory_id };
        let empty = crate::log::Recovered::empty(meta, Default::default());
        crate::log::Recovered { quorum: self.quorum.clone(), flushed: durable, end: durable, ..empty }
    }

    fn view<'a>(&self, voters: &'a VoterSet) -> View<'a> {
        let end = self.log.last().map_or(Offset::ZERO, |mark| mark.end);
        View {
            key: self.key,
            role: self.role,
            epoch: self.epoch,
            leader: self.leader,
            vote: self.vote,
            high_watermark: self.high_watermark,
            log_start: self.log_start,
            flushed: self.flushed.unwrap_or(self.disk().durable_end()),
            log_end: self.log_end.unwrap_or(end),
            last_epoch: self.log.last().map_or(Epoch::ZERO, |mark| mark.epoch),
            voters,
            is_recovering: self.is_recovering,
            is_unsure: false,
            epoch_start: None,
        }
    }
}
