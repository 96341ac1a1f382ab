//! A running process of a foreign node: the last facts that its core reported, and the inputs and outputs that wait for
//! the disk.

use std::collections::{BTreeMap, VecDeque};

use bytes::Bytes;

use crate::ids::{DirectoryId, Epoch, Offset, ReplicaId, ReplicaKey};
use crate::log::QuorumState;
use crate::node::{Config, Input};
use crate::protocol::ConnectionId;
use crate::raft::{Note, RoleKind, View, VoterSet};
use crate::sim::HostId;
use crate::sim::adapter_protocol::answer::Output;
use crate::sim::adapter_protocol::background_syncs::BackgroundSyncs;
use crate::sim::adapter_protocol::disk_errors::WriteFaults;
use crate::sim::adapter_protocol::entries::checked_epoch;
use crate::sim::adapter_protocol::gateway::Gateway;
use crate::sim::adapter_protocol::labels::Label;
use crate::sim::adapter_protocol::messages::{Fact, Facts};
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::adapter_protocol::own_requests::OwnRequest;
use crate::sim::adapter_protocol::snapshots::Application;
use crate::sim::adapter_protocol::steps::Steps;
use crate::sim::adapter_protocol::streams::Streams;
use crate::sim::adapter_protocol::voters::Keys;
use crate::time::Instant;

/// A process of a foreign node.
///
/// **Invariants**
/// - while `disk.is_blocked`, a sync is under way: `disk.after_sync` and `inbox` wait for its end.
/// - while it `is_asked`, `inbox` waits for the core's answer, which comes before virtual time goes on.
/// - facts that the core does not report have a value that is never used: properties and conditions that need them are
///   left out.
#[derive(Debug)]
pub struct Foreign {
    key: ReplicaKey,
    reported: ReportedFacts,
    pub(crate) voters: VoterState,
    pub(crate) startup: Startup,
    pub(crate) disk: DiskWork,
    pub(crate) state_machine: StateMachine,
    pub(crate) leadership: ServerLeadership,
    pub(crate) own_requests: OwnRequests,
    pub(crate) links: PeerLinks,
    /// When it wants a tick, by its own clock.
    pub next: Option<Instant>,
    /// Whether its core has not answered the last message yet.
    pub is_asked: bool,
    pub(crate) streams: Streams,
    /// The notices that wait until the node is idle.
    pub(crate) notices: VecDeque<Notice>,
    /// The label of its next `send`.
    pub(crate) label: Option<Box<Label>>,
    pub(crate) steps: Steps,
    /// Inputs that arrived meanwhile, with their senders.
    pub inbox: VecDeque<(Input, Option<HostId>)>,
    /// Its clients.
    pub gateway: Gateway,
    /// The records that it has told, if its core tells each once.
    pub told: Option<ToldRecords>,
}

/// The last facts that a core has reported in its views.
#[derive(Debug)]
struct ReportedFacts {
    role: RoleKind,
    epoch: Epoch,
    leader: Option<ReplicaId>,
    /// The last value of the fact `leader`. Unlike the field above, it can be forgotten.
    told_leader: Option<ReplicaId>,
    vote: Option<ReplicaId>,
    high_watermark: Option<Offset>,
    log_end: Offset,
}

/// The voters as a process knows them, and its own directory id.
#[derive(Debug)]
pub(crate) struct VoterState {
    /// Its own directory id, if the voters may change.
    pub directory: Option<DirectoryId>,
    pub keys: Keys,
    /// Whether its keys or its log have changed since the end of its last step.
    pub has_unjudged_voters: bool,
    /// The keys that count from the next view on.
    pub next_keys: Option<Keys>,
    /// The sets that it counts by the feature `members`, the new one first.
    pub members: Vec<VoterSet>,
}

/// How far the start of a process has come.
#[derive(Debug, Default)]
pub(crate) struct Startup {
    /// Whether the core has told its first view, or tells none.
    pub has_facts: bool,
    /// Whether the judge knows that it has started.
    pub is_announced: bool,
    /// Whether it has not finished its first step: its file operations until then are its recovery.
    pub is_recovering: bool,
    /// The quorum-state in its files when it started.
    pub quorum_at_start: Option<QuorumState>,
    /// Whether it has written the output `recovered`.
    pub has_recovered: bool,
}

/// The syncs of a process, and the errors of its writes.
#[derive(Debug, Default)]
pub(crate) struct DiskWork {
    /// Whether it waits for a sync.
    pub is_blocked: bool,
    /// Outputs that happen after the sync.
    pub after_sync: VecDeque<Output>,
    pub background_syncs: BackgroundSyncs,
    pub write_faults: WriteFaults,
    /// How many syncs it has begun.
    pub syncs: u64,
}

/// The state machine of a process, and its snapshots.
#[derive(Debug, Default)]
pub(crate) struct StateMachine {
    /// The end of the last snapshot that it has stored or recovered.
    pub snapshot_end: Offset,
    /// The end of the records that its state machine has.
    pub applied: Offset,
    /// The last epoch that its application was told to lead.
    pub leads_in: Option<Epoch>,
    /// The state machine itself, if the simulator plays it.
    pub application: Option<Box<Application>>,
}

/// The leadership that a whole server claims.
#[derive(Debug, Default)]
pub(crate) struct ServerLeadership {
    /// The true time since which it says that it leads.
    pub leads_since: Option<Instant>,
    /// The same for each partition that it leads.
    pub partitions: BTreeMap<String, Instant>,
}

/// The simulator's own requests to a process.
#[derive(Debug, Default)]
pub(crate) struct OwnRequests {
    /// Those that wait until the node is idle.
    pub unsent: VecDeque<OwnRequest>,
    /// Those that the node has, by their numbers.
    pub unanswered: BTreeMap<u64, OwnRequest>,
}

/// The connections of a process to other nodes, where only the core understands the messages.
#[derive(Debug, Default)]
pub(crate) struct PeerLinks {
    pub peers: BTreeMap<HostId, Peer>,
    /// How many of them it has opened.
    pub opened: u64,
}

/// A connection for messages that only the core understands.
#[derive(Debug)]
pub struct Peer {
    /// Its number.
    pub connection: ConnectionId,
    /// When the process began to connect, until the connection stands.
    pub connecting_since: Option<Instant>,
    /// Messages that wait for the connection.
    pub waiting: Vec<Bytes>,
}

/// The committed records that a process has told, and the reads that records will answer.
#[derive(Debug, Default)]
pub struct ToldRecords {
    records: Vec<(Offset, Bytes)>,
    /// By operation: the first offset that the client wants, and how many records.
    reads: BTreeMap<u64, (Offset, u64)>,
}

impl ToldRecords {
    /// A client asks for records.
    pub fn asked(&mut self, operation: u64, from: Offset, limit: u64) {
        self.reads.insert(operation, (from, limit));
    }

    /// Takes the new records, and returns those that the client wants.
    pub fn answer(&mut self, operation: u64, new: Vec<(Offset, Bytes)>) -> Result<Vec<(Offset, Bytes)>, String> {
        for (at, value) in new {
            if let Some((last, _)) = self.records.last().filter(|(last, _)| *last >= at) {
                return Err(format!("the record at offset {at} is not new, the node has told those up to {last}"));
            }
            self.records.push((at, value));
        }
        let Some((from, limit)) = self.reads.remove(&operation) else { return Ok(Vec::new()) };
        let first = self.records.partition_point(|(at, _)| *at < from);
        Ok(self.records[first..].iter().take(limit as usize).cloned().collect())
    }
}

impl ReportedFacts {
    /// Takes the facts of a view. A leader that the node once knew stays known for its epoch, though the node may forget it:
    /// etcd's does when it asks for pre-votes.
    fn update(&mut self, facts: &Facts) -> Result<(), String> {
        let (epoch_before, leader_before) = (self.epoch, self.leader);
        self.epoch = facts.epoch.map_or(Ok(self.epoch), checked_epoch).map_err(|(_, what)| what)?;
        self.role = facts.role.unwrap_or(self.role);
        self.told_leader = facts.leader.map_or(self.told_leader, |leader| leader.map(ReplicaId));
        self.leader = self.told_leader;
        if self.epoch == epoch_before {
            self.leader = self.leader.or(leader_before);
        }
        self.vote = facts.vote.map_or(self.vote, |vote| vote.map(ReplicaId));
        self.high_watermark = facts.high_watermark.map_or(self.high_watermark, |to| to.map(Offset));
        self.log_end = facts.log_end.map_or(self.log_end, Offset);
        Ok(())
    }

    /// Whether a view has a new fact. A forgotten leader is none.
    fn differs_from(&self, facts: &Facts) -> bool {
        let leader = facts.leader.flatten().map(ReplicaId);
        facts.role.is_some_and(|role| role != self.role)
            || facts.epoch.is_some_and(|epoch| Epoch(epoch) != self.epoch)
            || (leader.is_some() && leader != self.leader)
            || facts.vote.is_some_and(|vote| vote.map(ReplicaId) != self.vote)
            || facts.high_watermark.is_some_and(|end| end.map(Offset) != self.high_watermark)
            || facts.log_end.is_some_and(|end| Offset(end) != self.log_end)
    }
}

impl Foreign {
    /// A process that has shown nothing yet.
    pub fn new(config: &Config, gateway: Gateway) -> Foreign {
        let voters = &config.raft.voters;
        Foreign {
            key: ReplicaKey::of(config.raft.id),
            reported: ReportedFacts {
                role: RoleKind::Unattached,
                epoch: Epoch::ZERO,
                leader: None,
                told_leader: None,
                vote: None,
                high_watermark: None,
                log_end: Offset::ZERO,
            },
            voters: VoterState {
                directory: None,
                keys: Keys { voters: voters.clone(), kraft_version: 0, vote: None },
                has_unjudged_voters: false,
                next_keys: None,
                members: vec![voters.clone()],
            },
            startup: Startup { is_recovering: true, ..Startup::default() },
            disk: DiskWork::default(),
            state_machine: StateMachine::default(),
            leadership: ServerLeadership::default(),
            own_requests: OwnRequests::default(),
            links: PeerLinks::default(),
            next: None,
            is_asked: false,
            streams: Streams::default(),
            notices: VecDeque::new(),
            label: None,
            steps: Steps::default(),
            inbox: VecDeque::new(),
            gateway,
            told: None,
        }
    }

    /// Takes the facts of a view, and returns their changes as kraftbed's own nodes note them.
    pub fn learn(&mut self, facts: Facts) -> Result<Vec<Note>, String> {
        let is_first = !self.startup.has_facts;
        let parts = |view: View<'_>| ((view.role, view.epoch, view.leader), view.vote, view.high_watermark);
        let (state_before, vote_before, high_watermark_before) = parts(self.view());
        self.reported.update(&facts)?;
        self.startup.has_facts = true;
        self.voters.has_unjudged_voters |= self.voters.next_keys.is_some() || facts.log_end.is_some();
        if let Some(keys) = self.voters.next_keys.take() {
            self.voters.keys = keys;
        }
        let (state, vote, high_watermark) = parts(self.view());
        let (role, epoch, leader) = state;
        let changes = [
            (is_first || state != state_before).then_some(Note::Became { role, epoch, leader }),
            vote.filter(|_| vote != vote_before).map(|candidate| Note::Voted { epoch, candidate }),
            high_watermark.filter(|_| high_watermark != high_watermark_before).map(|to| Note::HighWatermark { to }),
        ];
        Ok(changes.into_iter().flatten().collect())
    }

    /// Whether an output does something, or tells something new. A core may tell all its facts in every view.
    pub(crate) fn is_news(&self, output: &Output) -> bool {
        let Output::View(facts) = output else { return !output.is_for_trace() };
        !self.startup.has_facts || self.reported.differs_from(facts)
    }

    /// Its view for the judge, with Kafka's roles: a follower that knows no leader is unattached, and one that has led
    /// this epoch itself has resigned.
    pub fn view(&self) -> View<'_> {
        let role = match (self.reported.role, self.reported.leader) {
            (RoleKind::Follower, None) => RoleKind::Unattached,
            (RoleKind::Follower, Some(leader)) if leader == self.key.id => RoleKind::Resigned,
            (role, _) => role,
        };
        View {
            key: ReplicaKey { directory: self.voters.directory, ..self.key },
            role,
            epoch: self.reported.epoch,
            leader: self.reported.leader,
            vote: self.reported.vote.map(|id| ReplicaKey { id, directory: self.voters.keys.vote }),
            high_watermark: self.reported.high_watermark,
            log_start: self.gateway.log_start(),
            flushed: self.reported.log_end,
            log_end: self.reported.log_end,
            last_epoch: Epoch::ZERO,
            voters: &self.voters.keys.voters,
            is_recovering: false,
            is_unsure: false,
            epoch_start: None,
        }
    }

    /// The leader, for clients. A node that does not report one sends clients to itself: it refuses requests that it
    /// cannot serve.
    pub fn leader(&self, told: &[Fact]) -> Option<(ReplicaId, Epoch)> {
        match told.contains(&Fact::Leader) && told.contains(&Fact::Epoch) {
            true if self.reported.role == RoleKind::Leader => Some((self.key.id, self.reported.epoch)),
            true => Some((self.reported.leader?, self.reported.epoch)),
            false => Some((self.key.id, Epoch::ZERO)),
        }
    }

    /// When it must be given a tick, by its own clock. Nothing happens while it waits for its disk.
    pub fn deadline(&self) -> Option<Instant> {
        self.next.filter(|_| !self.disk.is_blocked)
    }

    /// Whether inputs must wait: for the disk, or for the core's answer to the input before.
    pub fn is_busy(&self) -> bool {
        self.disk.is_blocked || self.is_asked
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_client_gets_records_that_were_told_to_another() {
        let records = |offsets: &[u64]| -> Vec<(Offset, Bytes)> {
            offsets.iter().map(|at| (Offset(*at), Bytes::from(at.to_string()))).collect()
        };
        let mut told = ToldRecords::default();
        told.asked(1, Offset(3), 10);
        told.asked(2, Offset(0), 2);
        told.asked(3, Offset(0), 0);
        assert_eq!(told.answer(1, records(&[1, 2, 4])), Ok(records(&[4])));
        assert_eq!(told.answer(2, records(&[5])), Ok(records(&[1, 2])));
        assert_eq!(told.answer(3, records(&[])), Ok(records(&[])));
        told.asked(4, Offset(4), 10);
        let refused = told.answer(4, records(&[6, 5])).expect_err("5 was told before");
        assert_eq!(refused, "the record at offset 5 is not new, the node has told those up to 6");
    }
}
