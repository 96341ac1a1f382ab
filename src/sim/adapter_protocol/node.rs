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
/// - while it `is_blocked`, a sync is under way: `after_sync` and `inbox` wait for its end.
/// - while it `is_asked`, `inbox` waits for the core's answer, which comes before virtual time goes on.
/// - facts that the core does not report have a value that is never used: properties and conditions that need them are
///   left out.
#[derive(Debug)]
pub struct Foreign {
    key: ReplicaKey,
    /// Its own, if the voters may change.
    pub(crate) directory: Option<DirectoryId>,
    pub(crate) keys: Keys,
    /// Whether its keys or its log have changed since the end of its last step.
    pub(crate) has_unjudged_voters: bool,
    /// The keys that count from the next view on.
    pub(crate) next_keys: Option<Keys>,
    role: RoleKind,
    epoch: Epoch,
    leader: Option<ReplicaId>,
    /// The last value of the fact `leader`. Unlike the field above, it can be forgotten.
    told_leader: Option<ReplicaId>,
    vote: Option<ReplicaId>,
    high_watermark: Option<Offset>,
    log_end: Offset,
    /// Whether the core has told its first view, or tells none.
    pub has_facts: bool,
    /// Whether the judge knows that it has started.
    pub is_announced: bool,
    /// Whether it has not finished its first step: its file operations until then are its recovery.
    pub is_recovering: bool,
    /// When it wants a tick, by its own clock.
    pub next: Option<Instant>,
    /// Whether it waits for a sync.
    pub is_blocked: bool,
    /// Whether its core has not answered the last message yet.
    pub is_asked: bool,
    /// Outputs that happen after the sync.
    pub(crate) after_sync: VecDeque<Output>,
    pub(crate) background_syncs: BackgroundSyncs,
    pub(crate) write_faults: WriteFaults,
    /// For a whole server: the true time since which it says that it leads.
    pub(crate) leads_since: Option<Instant>,
    /// The same for each partition that it leads.
    pub(crate) partitions: BTreeMap<String, Instant>,
    pub(crate) streams: Streams,
    /// Those that wait until the node is idle.
    pub(crate) notices: VecDeque<Notice>,
    /// The end of the last snapshot that it has stored or recovered.
    pub(crate) snapshot_end: Offset,
    /// The end of the records that its state machine has.
    pub(crate) applied: Offset,
    /// The last epoch that its application was told to lead.
    pub(crate) leads_in: Option<Epoch>,
    /// Its state machine, if the simulator plays it.
    pub(crate) application: Option<Box<Application>>,
    /// The quorum-state in its files when it started.
    pub(crate) quorum_at_start: Option<QuorumState>,
    /// Whether it has written the output `recovered`.
    pub(crate) has_recovered: bool,
    /// The label of its next `send`.
    pub(crate) label: Option<Box<Label>>,
    pub(crate) steps: Steps,
    /// The sets that it counts by the feature `members`, the new one first.
    pub(crate) members: Vec<VoterSet>,
    /// The simulator's own requests: those that wait until the node is idle, and those that it has, by their numbers.
    pub(crate) unsent: VecDeque<OwnRequest>,
    pub(crate) unanswered: BTreeMap<u64, OwnRequest>,
    /// Inputs that arrived meanwhile, with their senders.
    pub inbox: VecDeque<(Input, Option<HostId>)>,
    /// How many syncs it has begun.
    pub syncs: u64,
    /// Its clients.
    pub gateway: Gateway,
    /// The records that it has told, if its core tells each once.
    pub told: Option<ToldRecords>,
    /// Its connections to other nodes, where only the core understands the messages.
    pub peers: BTreeMap<HostId, Peer>,
    /// How many of them it has opened.
    pub opened: u64,
}

/// A connection for messages that only the core understands.
#[derive(Debug)]
pub struct Peer {
    /// Its number.
    pub connection: ConnectionId,
    /// Whether it stands.
    pub is_open: bool,
    /// Messages that wait until it does.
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

impl Foreign {
    /// A process that has shown nothing yet.
    pub fn new(config: &Config, gateway: Gateway) -> Foreign {
        Foreign {
            key: ReplicaKey::of(config.raft.id),
            directory: None,
            keys: Keys { voters: config.raft.voters.clone(), kraft_version: 0, vote: None },
            has_unjudged_voters: false,
            next_keys: None,
            role: RoleKind::Unattached,
            epoch: Epoch::ZERO,
            leader: None,
            told_leader: None,
            vote: None,
            high_watermark: None,
            log_end: Offset::ZERO,
            has_facts: false,
            is_announced: false,
            is_recovering: true,
            next: None,
            is_blocked: false,
            is_asked: false,
            after_sync: VecDeque::new(),
            background_syncs: BackgroundSyncs::default(),
            write_faults: WriteFaults::default(),
            leads_since: None,
            partitions: BTreeMap::new(),
            streams: Streams::default(),
            notices: VecDeque::new(),
            snapshot_end: Offset::ZERO,
            applied: Offset::ZERO,
            leads_in: None,
            application: None,
            quorum_at_start: None,
            has_recovered: false,
            label: None,
            steps: Steps::default(),
            members: vec![config.raft.voters.clone()],
            unsent: VecDeque::new(),
            unanswered: BTreeMap::new(),
            inbox: VecDeque::new(),
            syncs: 0,
            gateway,
            told: None,
            peers: BTreeMap::new(),
            opened: 0,
        }
    }

    /// Takes the facts of a view, and returns their changes as kraftbed's own nodes note them. A leader that the node
    /// once knew stays known for its epoch, though the node may forget it: etcd's does when it asks for pre-votes.
    pub fn learn(&mut self, facts: Facts) -> Result<Vec<Note>, String> {
        let is_first = !self.has_facts;
        let parts = |view: View<'_>| ((view.role, view.epoch, view.leader), view.vote, view.high_watermark);
        let (state_before, vote_before, high_watermark_before) = parts(self.view());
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
        self.has_facts = true;
        self.has_unjudged_voters |= self.next_keys.is_some() || facts.log_end.is_some();
        if let Some(keys) = self.next_keys.take() {
            self.keys = keys;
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
        let leader = facts.leader.flatten().map(ReplicaId);
        !self.has_facts
            || facts.role.is_some_and(|role| role != self.role)
            || facts.epoch.is_some_and(|epoch| Epoch(epoch) != self.epoch)
            || (leader.is_some() && leader != self.leader)
            || facts.vote.is_some_and(|vote| vote.map(ReplicaId) != self.vote)
            || facts.high_watermark.is_some_and(|end| end.map(Offset) != self.high_watermark)
            || facts.log_end.is_some_and(|end| Offset(end) != self.log_end)
    }

    /// Its view for the judge, with Kafka's roles: a follower that knows no leader is unattached, and one that has led
    /// this epoch itself has resigned.
    pub fn view(&self) -> View<'_> {
        let role = match (self.role, self.leader) {
            (RoleKind::Follower, None) => RoleKind::Unattached,
            (RoleKind::Follower, Some(leader)) if leader == self.key.id => RoleKind::Resigned,
            (role, _) => role,
        };
        View {
            key: ReplicaKey { directory: self.directory, ..self.key },
            role,
            epoch: self.epoch,
            leader: self.leader,
            vote: self.vote.map(|id| ReplicaKey { id, directory: self.keys.vote }),
            high_watermark: self.high_watermark,
            log_start: self.gateway.log_start(),
            flushed: self.log_end,
            log_end: self.log_end,
            last_epoch: Epoch::ZERO,
            voters: &self.keys.voters,
            is_recovering: false,
            is_unsure: false,
            epoch_start: None,
        }
    }

    /// The leader, for clients. A node that does not report one sends clients to itself: it refuses requests that it
    /// cannot serve.
    pub fn leader(&self, told: &[Fact]) -> Option<(ReplicaId, Epoch)> {
        match told.contains(&Fact::Leader) && told.contains(&Fact::Epoch) {
            true if self.role == RoleKind::Leader => Some((self.key.id, self.epoch)),
            true => Some((self.leader?, self.epoch)),
            false => Some((self.key.id, Epoch::ZERO)),
        }
    }

    /// When it must be given a tick, by its own clock. Nothing happens while it waits for its disk.
    pub fn deadline(&self) -> Option<Instant> {
        self.next.filter(|_| !self.is_blocked)
    }

    /// Whether inputs must wait: for the disk, or for the core's answer to the input before.
    pub fn is_busy(&self) -> bool {
        self.is_blocked || self.is_asked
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
