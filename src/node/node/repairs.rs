//! The repairs of a running node, and its responses to damaged peers (R27).
//!
//! The replica finds a damaged segment. The node then walks from the hole to the end of that segment, and fetches each batch that it
//! cannot read. The replica writes these batches, and verifies the segment again. Damaged segments take turns, so that a batch
//! without a copy delays no other segment.

use std::collections::VecDeque;

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::{Cleanup, Cursor, EpochStart, Gone, LoadId, Log, Patch, Slice, Walked};
use crate::node::node::Node;
use crate::node::node::loads::Reading;
use crate::node::output::Output;
use crate::node::peer::peers::{Body, Lane};
use crate::node::repair::message::{CopyRequest, CopyResponse, Holding};
use crate::node::repair::next_copy_bytes;
use crate::node::repair::proof::{Reply, Wanted};
use crate::node::repair::serving::{Found, Lookup};
use crate::node::repair::sources::{Sources, Turn};
use crate::node::repair::wait::{REMINDER_PERIOD, Wait};
use crate::node::serve::errors;
use crate::node::serve::exchange::Caller;
use crate::node::wire::copy;
use crate::plant::Plant;
use crate::raft::step::Input;
use crate::raft::{Destination, RepairStep, RoleKind};
use crate::record::RecordBatch;
use crate::time::{Instant, Now};

/// The state of a node's repairs. The default is a node without damage.
#[derive(Debug, Default)]
pub(super) struct Repairs {
    /// The damaged segments, the present one first.
    segments: VecDeque<Damaged>,
    /// Only while there are some.
    sources: Option<Box<Sources>>,
    /// The segment that was repaired last. If it is damaged again, the disk may not keep what the node writes.
    last_repaired: Option<Offset>,
    /// When the wait is reported next.
    reminder: Instant,
    has_handed_over: bool,
    /// The offset from which the next start must read, if the node needs one.
    next_start: Option<Offset>,
    /// The number of lookups for peers that are under way, and the place at which the last one has arrived.
    lookups: usize,
    served: Option<Cursor>,
}

/// A segment with a hole.
#[derive(Debug)]
struct Damaged {
    cursor: Cursor,
    until: Offset,
    stage: Stage,
    /// The size to ask for.
    bytes_max: usize,
    /// Whether a whole round has failed since the last progress.
    is_waiting: bool,
    /// Whether a peer has cleaned the batch, in this round.
    is_cleaned: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// The node reads at the cursor from this time on.
    Due(Instant),
    Reading(LoadId),
    /// The cursor is at a hole.
    Asking,
}

impl Repairs {
    /// When the next read or request is due.
    pub fn deadline(&self) -> Option<Instant> {
        match self.segments.front()?.stage {
            Stage::Due(at) => Some(at),
            Stage::Reading(_) => None,
            Stage::Asking => self.sources.as_ref()?.deadline(),
        }
    }

    /// The verification has found a hole at this place. The segment is durable up to `until`.
    pub fn begin(&mut self, now: Instant, cursor: Cursor, until: Offset) {
        if self.segments.iter().all(|known| known.cursor.segment != cursor.segment) {
            let is_repeated = self.last_repaired == Some(cursor.segment);
            let stage = Stage::Due(if is_repeated { now + REPEATED_AFTER } else { now });
            self.segments.push_back(Damaged {
                cursor,
                until,
                stage,
                bytes_max: 1,
                is_waiting: false,
                is_cleaned: false,
            });
        }
    }

    /// The log is truncated, or replaced. The replica verifies its damaged segments again.
    pub fn forget(&mut self) {
        self.segments.clear();
        (self.served, self.last_repaired) = (None, None);
    }
}

impl Node {
    /// The records that the node waits for, if a whole round of its peers has not given them.
    pub fn repair_wait(&self) -> Option<Wait> {
        let damaged = self.repairs.segments.iter().filter(|it| it.is_waiting).min_by_key(|it| it.cursor.offset)?;
        let asked = self.repairs.sources.as_ref()?.replies();
        Some(Wait { offsets: damaged.cursor.offset..damaged.until, accepts_snapshot: false, asked })
    }

    /// Set once if the node must stop and start again, because only a start can give up damaged files. That start must read the
    /// log from this offset on.
    pub(crate) fn take_next_start(&mut self) -> Option<Offset> {
        self.repairs.next_start.take()
    }

    /// Takes the next steps of the present repair.
    pub(super) fn poll_repairs(&mut self, now: Now, out: &mut Vec<Output>) {
        if self.replica.has_damaged_snapshot_of_kafka() {
            self.replace_snapshot_of_kafka(now, out);
        }
        if self.repairs.segments.is_empty() && self.repairs.sources.is_none() {
            return;
        }
        while self.take_repair_step(now, out) {
            self.run_replica(now, out);
        }
    }

    /// Returns whether another step may follow at once.
    fn take_repair_step(&mut self, now: Now, out: &mut Vec<Output>) -> bool {
        let start = self.replica.stable_log().map_or(Offset(u64::MAX), Log::start);
        let present = self.repairs.segments.front().map(|damaged| damaged.cursor.segment);
        self.repairs.segments.retain(|damaged| damaged.cursor.segment >= start);
        if present.is_none_or(|segment| segment < start) {
            self.repairs.sources = None;
            self.peers.leave(Lane::Repair, out);
        }
        let Some(damaged) = self.repairs.segments.front_mut() else { return false };
        match damaged.stage {
            Stage::Due(_) if damaged.cursor.offset >= damaged.until => {
                let segment = damaged.cursor.segment;
                self.repairs.segments.pop_front();
                (self.repairs.last_repaired, self.repairs.has_handed_over) = (Some(segment), false);
                self.tell_replica(RepairStep::Finished { segment });
                true
            }
            Stage::Due(at) if at <= now.monotonic => {
                let load = self.replica.next_load();
                damaged.stage = Stage::Reading(load);
                let range = damaged.cursor.next_read(self.replica.snapshot_settings().verify_bytes);
                self.loads.begin(load, Reading::Repair, range, out);
                false
            }
            Stage::Due(_) | Stage::Reading(_) => false,
            Stage::Asking => self.ask_next_source(now, out),
        }
    }

    /// Handles the bytes at the cursor of the present repair.
    pub(super) fn on_repair_read(&mut self, now: Now, load: LoadId, read: Result<Bytes, Gone>) {
        let present = self.repairs.segments.front_mut().filter(|damaged| damaged.stage == Stage::Reading(load));
        let (Some(damaged), Some(log)) = (present, self.replica.stable_log()) else { return };
        match damaged.cursor.advance(read, damaged.until, log.epochs()) {
            Walked::Passed(batches) => {
                damaged.stage = Stage::Due(now.monotonic);
                if !batches.is_empty() {
                    (damaged.bytes_max, damaged.is_waiting) = (1, false);
                }
            }
            Walked::Hole => match log.read(damaged.cursor.offset, damaged.until, damaged.bytes_max) {
                Slice::Batches(in_memory) if !in_memory.is_empty() => self.fill_hole(now, in_memory),
                _ => damaged.stage = Stage::Asking,
            },
        }
    }

    fn ask_next_source(&mut self, now: Now, out: &mut Vec<Output>) -> bool {
        let sources = self.repairs.sources.get_or_insert_with(|| Box::new(Sources::new(&self.config)));
        let voters = self.replica.voter_history().endpoints_besides(self.config.raft.id);
        voters.chain(self.replica.published().leader_endpoint).for_each(|endpoint| sources.learn(endpoint));
        match sources.next_turn(now.monotonic) {
            Turn::Wait => return false,
            Turn::Ask(endpoint, epoch) => {
                let wanted = self.wanted().expect("invariant: a repair has a hole while it asks");
                let request = wanted.request(epoch.max(self.replica.published().epoch));
                self.send(now, Destination { replica: None, endpoint }, Body::Copy(request), out);
            }
            Turn::RoundIsOver => self.on_round_over(now, out),
        }
        true
    }

    fn on_round_over(&mut self, now: Now, out: &mut Vec<Output>) {
        let Some(mut damaged) = self.repairs.segments.pop_front() else { return };
        if std::mem::take(&mut damaged.is_cleaned) && self.replica.snapshot_settings().cleanup == Cleanup::Delete {
            self.repairs.next_start = Some(damaged.cursor.offset);
        }
        // The next turn reads the hole again, because an operator may have put the file back.
        (damaged.stage, damaged.is_waiting) = (Stage::Due(now.monotonic), true);
        self.repairs.segments.push_back(damaged);
        let Some(wait) = self.repair_wait() else { return };
        if wait.asked.iter().any(|(_, reply)| *reply == Reply::DoesNotLead) {
            self.hand_over_once();
        }
        if self.repairs.reminder <= now.monotonic {
            self.repairs.reminder = now.monotonic + REMINDER_PERIOD;
            out.push(Output::Waits(Box::new(wait)));
        }
    }

    /// Handles the response of a peer, or the lack of one.
    pub(super) fn on_copy(&mut self, now: Now, response: Option<&CopyResponse>, out: &mut Vec<Output>) {
        let Some(from) = self.repairs.sources.as_mut().and_then(|sources| sources.on_response(response)) else {
            return;
        };
        let judged = self.wanted().zip(response).map(|(wanted, response)| wanted.judge(response));
        let (reply, batches) = judged.unwrap_or((Reply::Silent, Vec::new()));
        self.repairs.sources.iter_mut().for_each(|sources| sources.record(&from, reply));
        if reply == Reply::Gives {
            return self.fill_hole(now, batches);
        }
        // The leader's ordinary response removes a batch that is uncommitted.
        self.repairs.segments.iter_mut().take(1).for_each(|damaged| damaged.is_cleaned |= reply == Reply::HasCleaned);
        self.peers.leave(Lane::Repair, out);
    }

    fn wanted(&self) -> Option<Wanted<'_>> {
        let damaged = self.repairs.segments.front().filter(|damaged| damaged.stage == Stage::Asking)?;
        let (log, offset) = (self.replica.stable_log()?, damaged.cursor.offset);
        Some(Wanted {
            offset,
            until: damaged.until,
            bytes_max: damaged.bytes_max,
            epochs: log.epochs(),
            previous_epoch: offset.0.checked_sub(1).and_then(|before| log.epochs().epoch_at(Offset(before))),
            witness: log.epochs().epoch_at(offset).map(|epoch| EpochStart { epoch, start: offset }),
            committed: self.replica.known_committed(),
            last_epoch: log.last_epoch(),
            identity: self.replica.log_identity(),
            vote_epoch: Some(self.replica.view().epoch),
            snapshot_epoch: None,
            bytes: Bytes::new(),
            plants: self.config.raft.plants,
        })
    }

    fn fill_hole(&mut self, now: Now, batches: Vec<RecordBatch>) {
        let damaged = self.repairs.segments.front_mut().expect("invariant: batches are fetched for a hole");
        let patch = Patch { place: damaged.cursor, batches };
        damaged.cursor = patch.end();
        damaged.bytes_max = next_copy_bytes(damaged.cursor.at - patch.place.at);
        (damaged.stage, damaged.is_waiting, damaged.is_cleaned) = (Stage::Due(now.monotonic), false, false);
        self.tell_replica(RepairStep::Write(patch));
    }

    fn hand_over_once(&mut self) {
        if self.replica.role() == RoleKind::Leader && !std::mem::replace(&mut self.repairs.has_handed_over, true) {
            self.tell_replica(RepairStep::HandOver);
        }
    }

    /// Only a start fetches a snapshot whose records the node has. It needs a leader for that, which runs Kafka.
    fn replace_snapshot_of_kafka(&mut self, now: Now, out: &mut Vec<Output>) {
        self.hand_over_once();
        self.run_replica(now, out);
        if self.replica.role() == RoleKind::Follower && self.replica.has_active_leader() {
            self.repairs.next_start = self.replica.stable_log().map(Log::end);
        }
    }

    fn tell_replica(&mut self, step: RepairStep) {
        self.inbox.push_back(Input::Repair(Box::new(step)));
    }
}

/// The responses to damaged peers.
impl Node {
    pub(super) fn on_copy_request(&mut self, caller: Caller, request: CopyRequest, out: &mut Vec<Output>) {
        let is_in_log =
            self.replica.stable_log().is_some_and(|log| (log.start()..log.flushed()).contains(&request.offset));
        let before = self.layout.cursor_before(request.offset).filter(|_| is_in_log);
        let lookup = match request.chunk {
            Some(_) => Lookup::of_chunk(request, self.replica.snapshots().last().map(|(id, _)| id)),
            None => before.map(|before| Lookup::of_batches(request, before, self.repairs.served)),
        };
        let refuses =
            self.config.raft.plants.contains(Plant::OnlyLeadersServeRepairs) && self.replica.role() != RoleKind::Leader;
        let Some(lookup) = lookup.filter(|_| self.repairs.lookups < LOOKUPS_MAX && !refuses) else {
            return self.answer_copy(caller, &request, Found::default(), out);
        };
        if matches!(request.chunk, Some((_, 0))) {
            self.tell_replica(RepairStep::SnapshotRequested);
        }
        self.repairs.lookups += 1;
        self.read_for_peer(caller, Box::new(lookup), out);
    }

    pub(super) fn on_lookup_read(
        &mut self,
        caller: Caller,
        mut lookup: Box<Lookup>,
        read: Result<Bytes, Gone>,
        out: &mut Vec<Output>,
    ) {
        let found = match self.replica.stable_log() {
            Some(log) => lookup.on_read(read, (log.epochs(), log.flushed()), &mut self.repairs.served),
            None => Some(Found::default()),
        };
        let Some(found) = found else { return self.read_for_peer(caller, lookup, out) };
        self.repairs.lookups -= 1;
        if let Some(from) = found.hole {
            self.repairs.served = None;
            self.tell_replica(RepairStep::Unreadable { from });
        }
        self.answer_copy(caller, &lookup.request, found, out);
    }

    fn read_for_peer(&mut self, caller: Caller, lookup: Box<Lookup>, out: &mut Vec<Output>) {
        let range = lookup.next_read();
        self.loads.begin(self.replica.next_load(), Reading::Lookup(caller, lookup), range, out);
    }

    fn answer_copy(&mut self, caller: Caller, request: &CopyRequest, found: Found, out: &mut Vec<Output>) {
        let Some(log) = self.replica.stable_log() else { return self.inbound.close(caller.connection, out) };
        let voters = self.replica.voters();
        let holding = Holding {
            identity: self.replica.log_identity(),
            has_leader: self.replica.has_active_leader(),
            start: log.start(),
            end: log.end(),
            committed: self.replica.known_committed().min(log.end()),
            last_epoch: log.last_epoch(),
            witness_epoch: log.epochs().epoch_at(request.witness).filter(|_| request.witness < log.end()),
            snapshot: self.replica.snapshots().last(),
            chunk: found.chunk,
            voters: voters.keys().filter_map(|key| voters.endpoint(key.id).cloned()).collect(),
        };
        let frame = copy::write_response(&holding, &found.batches, (caller.version, caller.correlation), &self.names);
        self.respond(caller, frame, errors::NONE, out);
    }
}

/// The most requests of damaged peers for which the node reads at once. Further peers ask again in their next round.
const LOOKUPS_MAX: usize = 8;

/// The pause before a segment is repaired for the second time in a row.
const REPEATED_AFTER: std::time::Duration = std::time::Duration::from_secs(1);
