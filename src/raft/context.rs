//! The state that all roles share: the log, the election state, the calls and the gate, with the methods that emit
//! effects.
//!
//! A role's handler gets the context, changes the role's own state, and emits effects through these methods. The
//! context makes no decisions of the protocol: those are in the roles, and the order of the effects is decided in
//! `gate`.
//!
//! **Invariants**
//! - The election state reaches the disk before any log operation that follows from it, because `persist` runs first.
//! - The high watermark never decreases, except to "unknown" when a leadership begins, or ends with a resignation.

use std::time::Duration;

use crate::ids::{Endpoint, Epoch, Offset, ReplicaId, ReplicaKey};
use crate::log::{DiskOp, DiskSeq, LoadId, Log, QuorumState, SnapshotOp, Stored};
use crate::plant::{Plant, Plants};
use crate::prng::Prng;
use crate::raft::apply::Applier;
use crate::raft::calls::{Calls, Peer, SentRequest};
use crate::raft::gate::Gate;
use crate::raft::identity::{self, state::Identity};
use crate::raft::membership::state::Membership;
use crate::raft::message::{
    BeginQuorumEpochRequest, FetchResponse, FetchSnapshotResponse, ResponseBody, SnapshotChunk, VoteRequest,
};
use crate::raft::recovering::state::VoteRecovery;
use crate::raft::recovery_point::RecoveryPoint;
use crate::raft::routes::Routes;
use crate::raft::shutdown::stage::ShutdownStage;
use crate::raft::snapshots::state::Snapshots;
use crate::raft::step::Effect;
use crate::raft::verification::{self, state::Verification};
use crate::raft::{
    CallId, Config, Destination, ErrorCode, Note, Refusal, Request, Response, SnapshotNote, Ticket, TicketResponse,
    Voter, VoterHistory, VoterNote, VoterSet,
};
use crate::record::{ControlRecord, RecordBatch};
use crate::time::{Instant, Now};

/// The election state of the current epoch. Epoch, leader and vote are durable; the endpoint is not. (Kafka:
/// `ElectionState`.)
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Election {
    pub epoch: Epoch,
    pub leader: Option<ReplicaId>,
    pub leader_endpoint: Option<Endpoint>,
    pub vote: Option<ReplicaKey>,
}

/// Whether a peer answered the last request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reachable {
    Yes,
    No,
}

/// The state that all roles share.
#[derive(Debug)]
pub(super) struct Context {
    pub config: Config,
    pub key: ReplicaKey,
    pub now: Now,
    pub out: Vec<Effect>,
    pub prng: Prng,
    pub log: Log,
    pub voters: VoterHistory,
    pub membership: Membership,
    pub identity: Identity,
    /// The state in memory. [`Context::persist`] writes it to the disk.
    pub election: Election,
    /// The state that was written to the disk last.
    pub written: Election,
    pub gate: Gate,
    pub calls: Calls,
    pub routes: Routes,
    pub high_watermark: Option<Offset>,
    /// The greatest high watermark of this incarnation. All records below it stay committed for ever.
    pub committed: Offset,
    pub applier: Applier,
    pub snapshots: Snapshots,
    pub verification: Verification,
    pub vote_recovery: VoteRecovery,
    pub shutdown: ShutdownStage,
    /// Voters that did not answer the last request, with the number of unanswered requests in a row. Whether one of
    /// them could lead is unknown.
    pub unanswered: Vec<(ReplicaId, u32)>,
    pub recovery_point: RecoveryPoint,
    /// Whether the next fetch is a retry, because the last one failed, timed out, or was forgotten with its role.
    pub fetch_is_retry: bool,
    /// The receiver of the last fetch, if that has timed out, or was an observer's failed try beside its leader. It decides where the
    /// next one goes.
    pub fetch_failed_at: Option<Peer>,
    pub disk_seq: u64,
    /// The last completed disk operation.
    pub disk_done: DiskSeq,
    /// The last disk operation that must be durable before frames may leave (R5, R12).
    pub frames_wait_for: DiskSeq,
    /// When that operation was emitted.
    pub frames_wait_since: Instant,
    pub load_seq: u64,
}

impl Context {
    /// The planted bugs that this node has.
    pub fn plants(&self) -> Plants {
        self.config.plants
    }

    /// The time for timers and deadlines.
    pub fn instant(&self) -> Instant {
        self.now.monotonic
    }

    /// The newest voter set in the log, committed or not.
    pub fn voters(&self) -> &VoterSet {
        let follows = || self.election.leader.is_some_and(|leader| leader != self.key.id);
        match self.plants().contains(Plant::VotersCountWhenCommitted) && follows() {
            true => self.voters.at(self.committed),
            false => self.voters.last(),
        }
    }

    /// Whether this replica votes. Replicas outside the voter set are observers. (Kafka: `QuorumState.isVoter`.)
    pub fn is_voter(&self) -> bool {
        self.voters().contains(self.key)
    }

    /// Whether this replica alone is a majority.
    pub fn is_only_voter(&self) -> bool {
        self.voters().len() == 1 && self.is_voter()
    }

    /// Whether this replica is a voter, or was one before a change that it does not know to be committed (R21).
    pub fn is_electable(&self) -> bool {
        self.is_voter()
            || !self.plants().contains(Plant::RemovedVoterNeverCampaigns)
                && self.voters.is_electable(self.key, self.committed)
    }

    /// Whether a leader may count this replica as a voter, now or later, whatever its own log says.
    pub fn may_become_voter(&self) -> bool {
        let is_dynamic = self.voters.kraft_version() > 0 || self.voters().is_empty();
        self.is_voter() || is_dynamic && self.config.membership.can_vote
    }

    /// Whether this replica may ask for votes and win. It must be electable, remember its votes, and not be shutting
    /// down: a leader that stops at once is of no use, and a lone voter has no followers. (Java continues an election
    /// that is under way and resigns if it wins, which wastes an epoch.) During an install it has no log to lead with (R17).
    /// With the older voters of a cut log, it would count a wrong majority.
    pub fn may_campaign(&self) -> bool {
        let is_busy = self.shutdown.is_requested() || self.snapshots.is_installing();
        let has_older_voters = self.config.membership.has_older_voters;
        !self.vote_recovery.withholds_vote() && !is_busy && !has_older_voters && self.is_electable()
    }

    /// Records whether a peer answered the last request.
    pub fn note_reachable(&mut self, peer: Peer, is: Reachable) {
        let Peer::Replica(id) = peer else { return };
        match is {
            Reachable::Yes => self.unanswered.retain(|(known, _)| *known != id),
            Reachable::No => match self.unanswered.iter_mut().find(|(known, _)| *known == id) {
                Some((_, in_a_row)) => *in_a_row = in_a_row.saturating_add(1),
                None => self.unanswered.push((id, 1)),
            },
        }
    }

    /// The other voters.
    pub fn remote_voters(&self) -> impl Iterator<Item = &Voter> {
        let me = self.key.id;
        self.voters().iter().filter(move |voter| voter.key.id != me)
    }

    /// The shortest election timeout. The longest is twice as long.
    pub fn election_timeout(&self) -> Duration {
        self.config.election_timeout.max(TIMER_MIN)
    }

    /// How long a follower waits for an answer of its leader before it campaigns.
    pub fn fetch_timeout(&self) -> Duration {
        self.config.fetch_timeout.max(TIMER_MIN)
    }

    /// Draws an election timeout between the shortest and the longest. (Kafka: `QuorumState.randomElectionTimeoutMs`.)
    pub fn random_election_deadline(&mut self) -> Instant {
        let base = self.election_timeout();
        let spread = u64::try_from(base.as_nanos()).unwrap_or(u64::MAX);
        self.instant() + base + Duration::from_nanos(self.prng.below(spread))
    }

    /// Adds an effect to those of this step.
    pub fn emit(&mut self, effect: Effect) {
        self.out.push(effect);
    }

    /// As [`Context::note`], about a snapshot.
    pub fn note_snapshot(&mut self, note: SnapshotNote) {
        self.emit(Effect::SnapshotNote(note));
    }

    /// As [`Context::note`], about the voters.
    pub fn note_voters(&mut self, note: VoterNote) {
        self.emit(Effect::VoterNote(note));
    }

    /// Tells the trace what was decided.
    pub fn note(&mut self, note: Note) {
        self.emit(Effect::Note(note));
    }

    /// Notes that a peer or the disk said something impossible.
    pub fn contradiction(&mut self, what: &'static str) {
        self.note(Note::Contradiction { what });
    }

    /// Emits a disk operation.
    pub fn disk(&mut self, op: DiskOp) -> DiskSeq {
        self.disk_seq += 1;
        let seq = DiskSeq(self.disk_seq);
        if matches!(op, DiskOp::Adopt | DiskOp::QuorumState(_) | DiskOp::Recovering(_)) {
            self.frames_wait_for = seq;
            self.frames_wait_since = self.instant();
        }
        if matches!(op, DiskOp::Adopt | DiskOp::Truncate { .. } | DiskOp::Recovering(_) | DiskOp::RecoveryPoint(_)) {
            self.recovery_point.changed_by = seq;
        }
        self.emit(Effect::Disk { seq, op });
        seq
    }

    /// Emits a disk operation on snapshots.
    pub fn snapshot_disk(&mut self, op: SnapshotOp) -> DiskSeq {
        self.persist();
        self.disk_seq += 1;
        let seq = DiskSeq(self.disk_seq);
        self.emit(Effect::SnapshotDisk { seq, op });
        seq
    }

    /// Writes the election state to the disk if it has changed, and closes the gate until it is durable (R5).
    pub fn persist(&mut self) {
        let (now, before) = (&self.election, &self.written);
        if (now.epoch, now.leader, now.vote) == (before.epoch, before.leader, before.vote) {
            return;
        }
        let leads = now.leader == Some(self.key.id);
        if self.plants().is_empty() {
            assert!(now.epoch >= before.epoch, "epochs never decrease");
        }
        if self.plants().is_empty() && now.epoch == before.epoch {
            let is_other = now.leader.is_some() && before.leader.is_some() && now.leader != before.leader;
            assert!(!is_other, "one leader per epoch");
            assert!(leads || before.vote.is_none() || now.vote == before.vote, "a vote stands until its epoch ends");
        }
        self.write_election();
    }

    /// Writes the election state to the disk even if it has not changed, and closes the gate until it is durable.
    pub fn write_election(&mut self) {
        let (now, before) = (&self.election, &self.written);
        let leads = now.leader == Some(self.key.id);
        let votes = now.vote.is_some_and(|vote| vote.id != self.key.id) && now.vote != before.vote;
        let speaks_early = (leads && self.plants().contains(Plant::LeaderSpeaksBeforeDurable))
            || (votes && self.plants().contains(Plant::VoteAnsweredBeforeSync));
        let state = QuorumState {
            epoch: now.epoch,
            leader: now.leader,
            vote: now.vote.filter(|_| !self.plants().contains(Plant::VoteNotWritten)),
            // Dynamic voters are identified by their directories, which only version 1 of the file contains.
            version: u8::from(self.voters.kraft_version() > 0),
            voters: self.voters().iter().map(|voter| voter.key.id).collect(),
        };
        self.written = self.election.clone();
        let seq = self.disk(DiskOp::QuorumState(state));
        if !speaks_early {
            self.gate.close_until(seq);
        }
    }

    /// Appends whole batches to the log, and writes them to the disk.
    pub fn append(&mut self, batches: Vec<RecordBatch>) {
        self.persist();
        let mut first_of_epoch = Vec::new();
        for batch in &batches {
            identity::on_append(self, batch);
            if batch.is_control() {
                let controls = ControlRecord::parse_batch(batch).unwrap_or_default();
                if controls.iter().any(|control| matches!(control, ControlRecord::Voters(_))) {
                    self.recovery_point.urgent_below = batch.end();
                }
                self.learn_voters((batch.base_offset().0..).map(Offset).zip(controls));
            }
            self.recovery_point.bytes_above += batch.size_bytes();
            first_of_epoch.extend(self.log.append(batch.clone()));
        }
        let seq = self.disk(DiskOp::Append { batches, first_of_epoch });
        self.log.submitted(seq);
    }

    /// Takes over the voters and the `kraft.version` of these control records (R18).
    pub fn learn_voters(&mut self, controls: impl Iterator<Item = (Offset, ControlRecord)>) {
        for (offset, control) in controls {
            self.voters.learn(offset, &control);
            self.keep_leader_endpoint();
        }
        self.membership.has_news = true;
    }

    /// Truncates the log to `keep`, which must not be below a committed record. The layout lowers the recovery point if
    /// needed (R11).
    pub fn truncate(&mut self, keep: Offset) {
        assert!(keep >= self.committed || !self.plants().is_empty(), "a committed record was about to be truncated");
        self.persist();
        let end = self.log.truncate(keep);
        if !self.plants().contains(Plant::TruncationKeepsVoters) {
            self.voters.truncate(end);
            self.membership.has_news = true;
        }
        self.recovery_point.lower(end);
        identity::on_truncation(self, end);
        verification::forget_from(self, end);
        self.disk(DiskOp::Truncate { end, epochs: self.log.epochs().entries().to_vec() });
        // The bytes of a load may be older than the truncation, so they are requested again.
        if self.applier.forget_load() {
            self.apply();
        }
    }

    /// Raises the high watermark to `to`, and applies the records that are committed now.
    pub fn raise_high_watermark(&mut self, to: Offset) {
        assert!(self.high_watermark.is_none_or(|known| known < to), "the high watermark never decreases");
        assert!(to <= self.log.end(), "the high watermark stays within the log");
        self.high_watermark = Some(to);
        self.committed = self.committed.max(to);
        self.log.stable(to);
        if to > Offset::ZERO {
            identity::on_commit(self);
        }
        // Only leaders of this epoch and of later ones must have these records. A replica that loses its quorum-state starts in the
        // epoch of its last record, so that record must be of this epoch.
        let last_epoch = to.0.checked_sub(1).and_then(|last| self.log.epochs().epoch_at(Offset(last)));
        if last_epoch == Some(self.election.epoch) {
            self.recovery_point.committed = self.recovery_point.committed.max(to);
        }
        self.routes.on_commit();
        self.note(Note::HighWatermark { to });
        self.apply();
    }

    /// The end of the records that this replica knows to be committed, also from before its start.
    pub fn known_committed(&self) -> Offset {
        self.committed.max(self.recovery_point.committed)
    }

    /// Passes committed batches to the machine, in order. Batches that are no longer in memory are read from the disk.
    pub fn apply(&mut self) {
        let bytes_max = self.config.fetch_bytes_max;
        if let Some(from) = self.applier.advance(&self.log, self.committed, bytes_max, &mut self.out) {
            let load = self.load(from, bytes_max);
            self.applier.await_load(load);
        }
    }

    /// Reads batches from the disk.
    pub fn load(&mut self, from: Offset, bytes_max: usize) -> LoadId {
        self.load_stored(Stored::Log { from, bytes_max: bytes_max.min(self.config.load_bytes_max) })
    }

    /// Reads any stored bytes from the disk.
    pub fn load_stored(&mut self, what: Stored) -> LoadId {
        let load = self.next_load();
        self.emit(Effect::Load { load, what });
        load
    }

    /// The id of a new read.
    pub fn next_load(&mut self) -> LoadId {
        self.load_seq += 1;
        LoadId(self.load_seq)
    }

    /// Sends a request to a peer that has no unanswered one.
    pub fn send(&mut self, peer: Peer, to: Destination, asked: SentRequest, body: Request) {
        let call = self.start_call(peer, asked);
        self.emit(Effect::Send { to, call, body });
    }

    /// Registers a request with its timeout.
    pub fn start_call(&mut self, peer: Peer, asked: SentRequest) -> CallId {
        self.calls.start(peer, asked, self.request_deadline())
    }

    /// When a request that is sent now times out.
    pub fn request_deadline(&self) -> Instant {
        self.instant() + self.config.request_timeout.max(TIMER_MIN)
    }

    /// Sends a request to a voter, unless one is unanswered or the voter is being left alone.
    pub fn send_to_voter(&mut self, id: ReplicaId, asked: SentRequest, body: Request) {
        let peer = Peer::Replica(id);
        if let Some(to) = self.destination(peer).filter(|_| self.calls.is_ready(peer)) {
            self.send(peer, to, asked, body);
        }
    }

    /// The receiver of a request to a voter or a bootstrap server.
    pub fn destination(&self, peer: Peer) -> Option<Destination> {
        match peer {
            Peer::Replica(id) => {
                let recorded = self.voters().find(id)?.destination()?;
                Some(Destination { endpoint: self.routes.found(id).cloned().unwrap_or(recorded.endpoint), ..recorded })
            }
            Peer::Probe(_) => None,
            Peer::Bootstrap(index) => {
                Some(Destination { replica: None, endpoint: self.configured_servers().nth(index)?.clone() })
            }
        }
    }

    /// The bootstrap servers, except this replica and the voters. An address that the settings repeat has one server, and so one backoff.
    pub fn bootstrap_servers(&self) -> impl Iterator<Item = Peer> {
        let is_known = |endpoint: &Endpoint| {
            let mut known =
                self.config.listeners.iter().chain(self.remote_voters().flat_map(|it| it.endpoints.first()));
            known.any(|listener| listener.endpoint == *endpoint)
        };
        let is_first = |(index, endpoint): &(usize, &Endpoint)| {
            self.configured_servers().take(*index).all(|earlier| earlier != *endpoint)
        };
        let servers = self.configured_servers().enumerate().filter(is_first);
        servers.filter(move |(_, endpoint)| !is_known(endpoint)).map(|(index, _)| Peer::Bootstrap(index))
    }

    /// The bootstrap servers, and then the other nodes of the static list: after an upgrade, the log may name none of them.
    pub fn configured_servers(&self) -> impl Iterator<Item = &Endpoint> {
        let listed = self.config.voters.iter().filter(|voter| voter.key.id != self.key.id);
        self.config.bootstrap.iter().chain(listed.filter_map(|voter| Some(&voter.endpoints.first()?.endpoint)))
    }

    /// A pre-vote of this replica, for any receiver.
    pub fn vote_request(&self) -> VoteRequest {
        VoteRequest {
            epoch: self.election.epoch,
            candidate: Some(self.key),
            voter: None,
            last_epoch: Some(self.log.last_epoch()),
            // The end in memory is safe here. A candidate's own vote is written to the disk after all these records
            // (R1), and its request waits for that vote (R5). So a candidate that crashes and restarts with a shorter
            // log has asked no voter yet.
            last_offset: Some(self.log.end()),
            pre_vote: true,
        }
    }

    /// The BeginQuorumEpoch of this leader for a replica.
    pub fn announcement(&self, to: ReplicaKey) -> Request {
        let (epoch, endpoints) = (self.election.epoch, self.config.listeners.clone());
        Request::BeginQuorumEpoch(BeginQuorumEpochRequest {
            epoch,
            leader: Some(self.key.id),
            voter: Some(to),
            endpoints,
        })
    }

    /// Sends this peer nothing before `retry_backoff` has passed.
    pub fn back_off(&mut self, peer: Peer) {
        let until = self.instant() + self.config.retry_backoff.max(TIMER_MIN);
        self.calls.back_off(peer, until);
    }

    /// Answers a request of a client or peer. Each ticket is answered once.
    pub fn answer(&mut self, ticket: Ticket, body: TicketResponse) {
        self.emit(Effect::Answer { ticket, body });
    }

    /// Answers that the request is not carried out.
    pub fn refuse(&mut self, ticket: Ticket, refusal: Refusal) {
        self.answer(ticket, TicketResponse::Refused(refusal));
    }

    /// Refuses a request because this replica does not lead, and names the leader if it is another replica.
    pub fn refuse_not_leader(&mut self, ticket: Ticket) {
        let refusal = match self.shutdown.is_requested() {
            true => Refusal::ShuttingDown,
            false => Refusal::NotLeader(self.election.leader.filter(|leader| *leader != self.key.id)),
        };
        self.refuse(ticket, refusal);
    }

    /// Answers a peer with the epoch and the leader in memory. They are on disk by the time the answer leaves (R5).
    pub fn respond(&mut self, ticket: Ticket, error: ErrorCode, body: ResponseBody) {
        let response = Response {
            error,
            epoch: self.election.epoch,
            leader: self.election.leader,
            endpoint: self.leader_endpoint().cloned(),
            body,
        };
        self.answer(ticket, TicketResponse::Response(response));
    }

    /// As [`Context::respond`], for a FetchSnapshot.
    pub fn respond_chunk(&mut self, ticket: Ticket, error: ErrorCode, chunk: SnapshotChunk) {
        let (Election { epoch, leader, .. }, endpoint) = (&self.election, self.leader_endpoint().cloned());
        let log = self.identity.final_id();
        let body = FetchSnapshotResponse { error, epoch: *epoch, leader: *leader, endpoint, chunk, log };
        self.emit(Effect::AnswerFetchSnapshot { ticket, body });
    }

    /// Answers a fetch with this error and without records.
    pub fn respond_fetch_error(&mut self, ticket: Ticket, error: ErrorCode) {
        let body = FetchResponse::without_result(self.log.start());
        self.respond(ticket, error, ResponseBody::Fetch(body));
    }

    /// A restarted follower has its leader's endpoint from the voters. It must go on fetching when that leader removes itself.
    pub fn keep_leader_endpoint(&mut self) {
        if self.voters.kraft_version() > 0 && self.election.leader != Some(self.key.id) {
            self.election.leader_endpoint = self.leader_endpoint().cloned();
        }
    }

    /// The known leader's endpoint: from the leader itself, from another node, or from the configuration.
    pub fn leader_endpoint(&self) -> Option<&Endpoint> {
        let leader = self.election.leader?;
        self.election.leader_endpoint.as_ref().or_else(|| match leader == self.key.id {
            true => self.config.listeners.first().map(|listener| &listener.endpoint),
            false => self.voters().endpoint(leader),
        })
    }
}

impl Voter {
    /// The receiver of a request to this voter; `None` if it has no listener.
    pub(super) fn destination(&self) -> Option<Destination> {
        Some(Destination { replica: Some(self.key), endpoint: self.endpoints.first()?.endpoint.clone() })
    }
}

/// The shortest timer. Kafka's settings allow 0, which would be a busy loop.
pub(super) const TIMER_MIN: Duration = Duration::from_millis(1);

/// The epoch after this one; `None` at the limit of Kafka's 31 bits, which only a forged message can reach.
pub(super) fn next_epoch(epoch: Epoch) -> Option<Epoch> {
    (epoch.0 < i32::MAX as u32).then(|| epoch.next())
}
