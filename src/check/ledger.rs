//! The judge's ledger: the last look at every node, its voters, the committed batches, and the votes.
//!
//! The ledger keeps properties cheap. It compares every look at a node with the one before and reports the changes, so that a
//! property that subscribes to new batches is not called when only a timer fired.
//!
//! **Invariants**
//! - `committed` is contiguous and only grows: a batch enters it when the first high watermark passes its end, with the
//!   content that lies on the disk of the node whose high watermark it is (on that of another, where a leader commits
//!   what it has not yet written itself).
//! - `committed_in` says of every batch of `committed` in which epoch that happened: from that index on, up to the next.
//! - a mirror's `log` equals the node's files as of its last look; `kept` and `removed` describe the last change.
//!
//! It judges nothing.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::check::allowances::{Allowance, Allowances};
use crate::check::core_process::CoreProcess;
use crate::check::core_step::Promises;
use crate::check::deliveries::Heard;
use crate::check::event::{Observation, ObservedEvent};
use crate::check::node_voters::{NodeVoters, WrittenVoters};
use crate::check::{BatchMark, Damage, DiskView, Evidence, Interests, MarkLog, NodeTime};
use crate::ids::{Epoch, Offset, ReplicaId, ReplicaKey};
use crate::log::SnapshotSettings;
use crate::raft::message::{Request, ResponseBody};
use crate::raft::note::{Note, SnapshotNote};
use crate::raft::view::{RoleKind, View};
use crate::time::Instant;

/// The judge's knowledge of a run.
#[derive(Debug, Default)]
pub struct Ledger {
    nodes: Vec<Mirror>,
    committed: MarkLog,
    committed_in: Vec<(usize, Epoch)>,
    fresh: usize,
    unbacked: Option<Offset>,
    /// The votes of a node in an epoch.
    pub(super) granted: BTreeMap<(Epoch, usize), Vec<Grant>>,
    /// The first leader of each epoch, among the nodes of other cores.
    pub(super) winners: BTreeMap<Epoch, ReplicaId>,
    /// For a core with tasks, the end of the log that each node has acknowledged in each epoch. The leader counts as
    /// acknowledging the same.
    pub(super) acknowledged: BTreeMap<(Epoch, usize), Offset>,
    pub(super) voter_records: Vec<Arc<WrittenVoters>>,
    /// The entries with which every node of a core with the feature `initial_state` begins. No leader has written them.
    pub(crate) initial_entries: Vec<BatchMark>,
    epoch_max: Epoch,
    epoch_max_before: Epoch,
    /// The evidence that the cores of the run provide; `None` for all of it.
    pub(crate) evidence: Option<Evidence>,
    /// The settings of snapshots that all nodes have, if the driver tells them.
    pub(crate) snapshots: Option<SnapshotSettings>,
}

/// The key of a voter, if it was seen, and that of its candidate.
type Grant = (Option<ReplicaKey>, ReplicaKey);

/// A node as of the last look at it.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Mirror {
    /// Its state; `None` while it is down.
    pub state: Option<State>,
    /// Its state at the look before, of the same incarnation.
    pub before: Option<State>,
    /// Which incarnation was seen last.
    pub incarnation: u32,
    /// The batches in its files.
    pub log: MarkLog,
    /// How many of them are durable.
    pub durable: usize,
    /// How many batches the look before and this one have in common.
    pub kept: usize,
    /// Batches that the look before saw behind those.
    pub removed: Vec<BatchMark>,
    /// How many of the removed ones had been durable.
    pub removed_durable: usize,
    /// Its durable quorum-state.
    pub election: Election,
    /// Its durable quorum-state at the look before.
    pub election_before: Election,
    /// Its own time, if the driver shows its steps.
    pub time: NodeTime,
    /// The batches that were durable here before a durable fault took them, until the node has earned its vote back, or has learned
    /// that it is new: fetches that reported them may still be under way or remembered, and rightly.
    lost: MarkLog,
    /// The first entry that another core has replaced since the last look. It may have kept those behind it.
    replaced: Option<Offset>,
    damage: Damage,
    pub(super) voters: NodeVoters,
    /// The key of its disk; `None` for a disk that no process has shown yet.
    pub(super) key: Option<ReplicaKey>,
    /// The last keys that it had when a fault took its records or its votes, each with its durable log at that time.
    pub(super) dead_keys: Vec<(ReplicaKey, MarkLog)>,
    /// The running process knows that the records below this offset are committed.
    pub(super) known_committed: Offset,
    /// If another core than kraftbed's plays it, the allowances which that core declares. Only [`Ledger::allows`] reads it.
    pub(super) other_core: Option<Allowances>,
    pub(super) promises: Promises,
    /// The steps of its running process, if that has another core.
    pub(super) core: Option<CoreProcess>,
    /// The last epoch in which it has asked for votes, or was seen as a candidate.
    pub(super) campaigned_in: Epoch,
    pub(super) heard: Vec<Heard>,
    /// Whether it is between steps 2 and 6 of an install (R16).
    is_installing: bool,
    /// With [`Allowance::EmptyEpoch`], the last epochs that it won, each with its last batch at that moment. All have the same batch.
    won: Vec<(Epoch, Option<BatchMark>)>,
}

/// The part of a quorum-state that elections are about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Election {
    /// Epoch, 0 without a file.
    pub epoch: Epoch,
    pub leader: Option<ReplicaId>,
    /// Vote, if one was given.
    pub vote: Option<ReplicaKey>,
}

/// A [`View`] without what it borrows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct State {
    /// The node's id and directory.
    pub key: ReplicaKey,
    pub role: RoleKind,
    pub epoch: Epoch,
    pub leader: Option<ReplicaId>,
    /// Vote in the epoch.
    pub vote: Option<ReplicaKey>,
    /// Whether it neither votes nor campaigns, because it recovers or is unsure.
    pub withholds_vote: bool,
    pub high_watermark: Option<Offset>,
    pub log_start: Offset,
    /// The end that the node believes durable.
    pub flushed: Offset,
    pub log_end: Offset,
    /// The epoch of its last record.
    pub last_epoch: Epoch,
}

impl Ledger {
    /// Enters an observation and says which kinds of change it is.
    pub(crate) fn record(&mut self, observation: &Observation<'_>) -> Interests {
        self.fresh = self.committed.len();
        let (node, kinds) = (observation.node, Interests::of(&observation.what));
        match observation.what {
            ObservedEvent::Step(step) => self.mirror(node).time.enter(step),
            ObservedEvent::CoreStep(step) => {
                let process = self.mirror(node).core.get_or_insert_with(|| CoreProcess::new(step));
                if process.enter(node, step) {
                    self.lose_peer(node);
                }
            }
            ObservedEvent::Stepped { view } => return self.look(observation, view),
            ObservedEvent::Started { view, .. } => {
                let mirror = self.mirror(node);
                (mirror.state, mirror.before, mirror.known_committed) = (None, None, Offset::ZERO);
                return kinds | self.look(observation, view);
            }
            ObservedEvent::Down { .. } => {
                self.lose_peer(node);
                let mirror = self.mirror(node);
                mirror.core = None;
                (mirror.state, mirror.before, mirror.is_installing) = (None, None, false);
                let changes = observation.disks.of(node).map_or(Interests::NONE, |disk| mirror.take_in(&disk));
                mirror.voters.write(Offset::ZERO, std::iter::empty());
                return kinds | changes;
            }
            ObservedEvent::Answered { request: Request::Vote(asked), response } => {
                if let (ResponseBody::Vote { granted: true }, false, Some(candidate)) =
                    (&response.body, asked.pre_vote, asked.candidate)
                {
                    let grant = (self.node(node).and_then(|mirror| mirror.key), candidate);
                    let grants = self.granted.entry((asked.epoch, node)).or_default();
                    grants.extend((!grants.contains(&grant)).then_some(grant));
                }
            }
            ObservedEvent::Asked { request: Request::Vote(asked) } if !asked.pre_vote => {
                let mirror = self.mirror(node);
                mirror.campaigned_in = mirror.campaigned_in.max(asked.epoch);
            }
            ObservedEvent::Labelled { epoch, acknowledged: Some(to) } => self.enter_acknowledgement(node, epoch, to),
            ObservedEvent::Noted(&Note::HighWatermark { to }) => {
                let mirror = self.mirror(node);
                mirror.known_committed = mirror.known_committed.max(to);
                let epoch = mirror.state.map_or(Epoch::ZERO, |state| state.epoch);
                // A leader that commits and resigns in one step ends it without a high watermark; only its note tells.
                if to > self.committed_end() {
                    self.commit(observation, to, epoch);
                    return kinds | Interests::COMMITTED;
                }
            }
            ObservedEvent::Applied { end, .. } | ObservedEvent::AppliedUpTo { end, .. } => {
                self.mirror(node).core.iter_mut().for_each(|process| process.applied = Some(end));
            }
            ObservedEvent::Delivered(delivery) => self.mirror(node).hear(delivery, observation.at),
            ObservedEvent::SnapshotNoted(note) => self.record_snapshot(node, note),
            _ => {}
        }
        kinds
    }

    fn lose_peer(&mut self, node: usize) {
        self.nodes.iter_mut().flat_map(|peer| &mut peer.core).for_each(|process| process.lose(node));
    }

    fn record_snapshot(&mut self, node: usize, note: &SnapshotNote) {
        if let SnapshotNote::Installing { .. } | SnapshotNote::Installed { .. } = note {
            self.mirror(node).is_installing = matches!(note, SnapshotNote::Installing { .. });
        }
        if let SnapshotNote::Installed { id, .. } | SnapshotNote::Restored { id, .. } = note {
            let (mirror, committed) = (of_node(&mut self.nodes, node), &self.committed);
            mirror.known_committed = mirror.known_committed.max(id.end);
            if matches!(note, SnapshotNote::Installed { .. }) && !self.evidence.is_some_and(Evidence::has_entries) {
                let is_covered =
                    |it: &WrittenVoters| it.offset < id.end && committed.at(it.batch.base) == Some(it.batch);
                mirror.voters.reread(&self.voter_records, is_covered);
            }
        }
    }

    /// Whether a node is replacing its log by a snapshot. Its files may then be ahead of the log that it votes by (R17).
    pub(crate) fn is_installing(&self, node: usize) -> bool {
        self.node(node).is_some_and(|mirror| mirror.is_installing)
    }

    /// Whether the cores of the run provide this evidence.
    pub(crate) fn is_shown(&self, these: Evidence) -> bool {
        self.evidence.is_none_or(|evidence| evidence.has(these))
    }

    /// The last look at a node; `None` if it was never seen.
    pub fn node(&self, node: usize) -> Option<&Mirror> {
        self.nodes.get(node)
    }

    /// All nodes ever seen, by dense number.
    pub fn nodes(&self) -> &[Mirror] {
        &self.nodes
    }

    /// Every batch that is committed, from the start of the log.
    pub fn committed(&self) -> &MarkLog {
        &self.committed
    }

    /// How many were committed before this observation.
    pub(crate) fn committed_before(&self) -> usize {
        self.fresh
    }

    /// Those that this observation committed.
    pub(crate) fn freshly_committed(&self) -> impl Iterator<Item = &BatchMark> {
        self.committed.iter_from(self.fresh)
    }

    /// The high watermark of this observation, if no disk at all holds what it commits.
    pub(crate) fn unbacked(&self) -> Option<Offset> {
        self.unbacked
    }

    /// The end of what is committed.
    pub fn committed_end(&self) -> Offset {
        self.committed.last().map_or(Offset::ZERO, |mark| mark.end)
    }

    /// The epoch whose leader committed the batch of that index: at least the batch's own. Only leaders of later epochs must
    /// have the batch.
    pub(crate) fn committed_in(&self, index: usize) -> Epoch {
        let above = self.committed_in.partition_point(|&(from, _)| from <= index);
        self.committed_in[above - 1].1
    }

    /// The committed batch that contains the offset.
    pub fn committed_at(&self, offset: Offset) -> Option<&BatchMark> {
        self.committed_from(offset).next().filter(|mark| mark.base <= offset)
    }

    /// The committed batches from the one that contains the offset on.
    pub(crate) fn committed_from(&self, offset: Offset) -> impl Iterator<Item = &BatchMark> {
        let is_behind = self.committed_end() <= offset;
        let below = |mark: &BatchMark| mark.end <= offset;
        self.committed.iter_from(if is_behind { self.committed.len() } else { self.committed.partition_point(below) })
    }

    /// The candidate that a node granted its vote in that epoch, as far as it said so on the wire.
    pub(crate) fn granted(&self, epoch: Epoch, voter: usize) -> Option<ReplicaKey> {
        self.granted.get(&(epoch, voter))?.first().map(|(_, candidate)| *candidate)
    }

    /// How many marks are kept for the last looks at nodes alone.
    pub(crate) fn unshared(&self) -> usize {
        self.nodes.iter().map(|mirror| mirror.log.unshared() + mirror.removed.len()).sum()
    }

    /// The largest epoch that any node was seen in before this observation.
    pub(crate) fn epoch_max_before(&self) -> Epoch {
        self.epoch_max_before
    }

    /// A node of another core has replaced or removed the entry at this offset.
    pub(crate) fn enter_replaced(&mut self, node: usize, offset: Offset) {
        let replaced = &mut self.mirror(node).replaced;
        *replaced = Some(replaced.map_or(offset, |earlier| earlier.min(offset)));
    }

    pub(super) fn mirror(&mut self, node: usize) -> &mut Mirror {
        of_node(&mut self.nodes, node)
    }

    fn look(&mut self, observation: &Observation<'_>, view: &View<'_>) -> Interests {
        let state = State::of(view);
        self.epoch_max_before = self.epoch_max;
        self.epoch_max = self.epoch_max.max(state.epoch);
        self.mirror(observation.node);
        let counts_win = state.role == RoleKind::Leader && self.allows(observation.node, Allowance::EmptyEpoch);
        let mirror = &mut self.nodes[observation.node];
        mirror.incarnation = observation.incarnation;
        mirror.before = mirror.state.replace(state);
        let mut kinds = State::changes(mirror.before.as_ref(), &state);
        if let Some(disk) = observation.disks.of(observation.node) {
            kinds = kinds | mirror.take_in(&disk);
        }
        if mirror.before.is_none() {
            mirror.voters.add_found(&self.voter_records, &mirror.log);
        }
        // The voters change only with the log. The first look at a process counts as a change.
        let may_change = kinds.overlap(Interests::CURSORS) || self.evidence.is_some_and(Evidence::has_entries);
        if may_change && mirror.voters.look(view.voters, view.log_end) {
            kinds = kinds | Interests::VOTERS;
        }
        mirror.key = Some(state.key);
        if state.role == RoleKind::Candidate {
            mirror.campaigned_in = mirror.campaigned_in.max(state.epoch);
        }
        mirror.known_committed = mirror.known_committed.max(state.high_watermark.unwrap_or_default());
        if counts_win && mirror.won.iter().all(|&(won, _)| won < state.epoch) {
            let last = mirror.log.last().copied();
            mirror.won.retain(|&(_, earlier)| earlier == last);
            mirror.won.push((state.epoch, last));
            self.winners.entry(state.epoch).or_insert(state.key.id);
        }
        if mirror.damage == Damage::None && !mirror.lost.is_empty() {
            mirror.lost.truncate(0);
            mirror.dead_keys.retain(|(key, _)| *key != state.key);
        }
        mirror.log.share(&self.committed);
        if let Some(to) = state.high_watermark
            && to > self.committed_end()
        {
            self.commit(observation, to, state.epoch);
            return kinds | Interests::COMMITTED;
        }
        kinds
    }

    /// Adds the batches below `to` to the committed ones, from the disk of the node with this high watermark. If it has not
    /// written a batch yet, the batch that most of its voters have counts: the others, and all observers, may have the tail of a
    /// leader that was cut off.
    fn commit(&mut self, observation: &Observation<'_>, to: Offset, epoch: Epoch) {
        let own = observation.disks.of(observation.node);
        while self.committed_end() < to {
            let next = self.committed_end();
            let fits = |mark: &BatchMark| mark.end <= to;
            let elsewhere = || {
                let votes = |node| self.voters(observation.node).is_some_and(|it| it.find(ReplicaId(node)).is_some());
                let held: Vec<(BatchMark, bool)> = (0..)
                    .map_while(|node| Some((observation.disks.of(node as usize)?, votes(node))))
                    .filter_map(|(disk, votes)| Some((disk.durable_at(next).filter(fits)?, votes)))
                    .collect();
                let voters = |mark: &BatchMark| held.iter().filter(|other| **other == (*mark, true)).count();
                held.iter().map(|(mark, _)| *mark).max_by_key(|mark| (voters(mark), mark.epoch))
            };
            let found = own.and_then(|disk| disk.log.at(next).filter(fits)).or_else(elsewhere);
            let Some(mark) = found else { break };
            if self.committed_in.last().is_none_or(|&(_, last)| last != epoch) {
                self.committed_in.push((self.committed.len(), epoch));
            }
            self.committed.push(mark);
        }
        self.unbacked = (self.committed_end() < to).then_some(to);
    }
}

impl Mirror {
    /// The epochs that this node has won with a log that ended at `end` as it does now. Kafka enters an epoch into its
    /// `leader-epoch-checkpoint` when it wins, and names it as its last one even if it resigns before its first record. That
    /// is as safe as an empty record of the epoch: the voters have judged this very log.
    pub(super) fn empty_epochs_at(&self, end: Offset) -> impl Iterator<Item = Epoch> {
        let is_same =
            move |last: Option<BatchMark>| last.map_or(end == Offset::ZERO, |it| it.end == end && self.holds(&it));
        self.won.iter().filter(move |&&(_, last)| is_same(last)).map(|&(epoch, _)| epoch)
    }

    /// The end of the batches that survive every power loss.
    pub(super) fn durable_end(&self) -> Offset {
        self.durable.checked_sub(1).and_then(|last| self.log.get(last)).map_or(Offset::ZERO, |mark| mark.end)
    }

    /// Whether this batch lies in the files.
    pub(crate) fn holds(&self, mark: &BatchMark) -> bool {
        self.log.at(mark.base).as_ref() == Some(mark)
    }

    /// The batches that were durable here when a durable fault took them, until the node has recovered.
    pub(crate) fn lost_log(&self) -> &MarkLog {
        &self.lost
    }

    /// Whether a durable fault took this batch from the disk, and the node has not recovered since. (If the judge has not
    /// looked at the node since the fault, its last look shows the batches before the fault.)
    pub(crate) fn lost(&self, mark: &BatchMark, disk: &DiskView<'_>) -> bool {
        let (before, count) = match is_fresh(disk.damage, self.damage) {
            true => (&self.log, self.durable),
            false => (&self.lost, self.lost.len()),
        };
        before.find(mark.base).is_some_and(|index| index < count && before[index] == *mark)
    }

    /// The batches that the last look found new.
    pub(crate) fn added(&self) -> impl Iterator<Item = &BatchMark> {
        self.log.iter_from(self.kept)
    }

    /// The time, by its own clock, since which its frames have certainly not waited for its disk (R5). A leader does not change its
    /// quorum-state; any other node may be writing it whenever its disk is busy.
    pub(crate) fn may_send_since(&self) -> Option<Instant> {
        let is_written = |state: &State| (state.epoch, state.leader) == (self.election.epoch, self.election.leader);
        match self.state.as_ref().is_some_and(|state| state.role == RoleKind::Leader && is_written(state)) {
            true => (!self.time.is_election_unconfirmed()).then_some(self.time.election_written_at),
            false => self.time.disk_idle_since,
        }
    }

    fn take_in(&mut self, disk: &DiskView<'_>) -> Interests {
        if is_fresh(disk.damage, self.damage) {
            self.lost = self.log.clone();
            self.lost.truncate(self.durable);
            self.dead_keys.splice(..0, self.key.map(|key| (key, self.lost.clone())));
            self.dead_keys.truncate(DEAD_KEYS_MAX);
            self.key.take_if(|_| disk.damage == Damage::Wiped);
        }
        self.damage = disk.damage;
        let mut kinds = Interests::NONE;
        let is_same = self.log.len() == disk.log.len() && self.log.last() == disk.log.last();
        if !is_same || self.replaced.is_some() || self.durable != disk.durable {
            self.take_in_log(disk);
            kinds = kinds | Interests::LOG;
        }
        self.election_before = self.election;
        let election = disk.quorum.map_or(Election::default(), |quorum| Election {
            epoch: quorum.epoch,
            leader: quorum.leader,
            vote: quorum.vote,
        });
        if election != self.election {
            self.election = election;
            self.time.election_written_at = self.time.now.monotonic;
            kinds = kinds | Interests::QUORUM_STATE;
        }
        kinds
    }

    fn take_in_log(&mut self, disk: &DiskView<'_>) {
        // Batches name their epoch, so logs that agree in one batch agree below it, and the search goes from the end.
        let mut kept = self.log.len().min(disk.log.len());
        if let Some(first) = self.replaced.take() {
            kept = kept.min(self.log.partition_point(|mark| mark.base < first));
        }
        while kept > 0 && self.log[kept - 1] != disk.log[kept - 1] {
            kept -= 1;
        }
        // A new list: one that once held a whole log would keep room for it.
        self.removed = self.log.iter_from(kept).copied().collect();
        self.removed_durable = self.durable.saturating_sub(kept);
        self.kept = kept;
        self.log.truncate(kept);
        self.log.extend(disk.log.iter_from(kept).copied());
        self.durable = disk.durable;
    }
}

impl State {
    fn of(view: &View<'_>) -> State {
        State {
            key: view.key,
            role: view.role,
            epoch: view.epoch,
            leader: view.leader,
            vote: view.vote,
            withholds_vote: view.is_recovering || view.is_unsure,
            high_watermark: view.high_watermark,
            log_start: view.log_start,
            flushed: view.flushed,
            log_end: view.log_end,
            last_epoch: view.last_epoch,
        }
    }

    fn changes(before: Option<&State>, now: &State) -> Interests {
        let Some(before) = before else {
            return Interests::ELECTION | Interests::HIGH_WATERMARK | Interests::CURSORS;
        };
        let election = |state: &State| (state.role, state.epoch, state.leader, state.vote, state.withholds_vote);
        let cursors = |state: &State| (state.log_start, state.flushed, state.log_end);
        let mut kinds = Interests::NONE;
        if election(before) != election(now) {
            kinds = kinds | Interests::ELECTION;
        }
        if before.high_watermark != now.high_watermark {
            kinds = kinds | Interests::HIGH_WATERMARK;
        }
        if cursors(before) != cursors(now) {
            kinds = kinds | Interests::CURSORS;
        }
        kinds
    }
}

/// The entry of a node in a list by dense number, which grows as needed.
pub(super) fn of_node<T: Default>(entries: &mut Vec<T>, node: usize) -> &mut T {
    if entries.len() <= node {
        entries.resize_with(node + 1, T::default);
    }
    &mut entries[node]
}

/// A leader replaces a dead key long before its node has lost so many more.
const DEAD_KEYS_MAX: usize = 4;

/// Whether a durable fault has come since the last look. A node that recovers from rot acknowledges records, and may lose its disk.
fn is_fresh(damage: Damage, before: Damage) -> bool {
    damage != before && (before == Damage::None || damage == Damage::Wiped)
}
