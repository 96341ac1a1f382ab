//! The changes that a node makes to its files while it stands still.
//!
//! | the peers | the node |
//! |---|---|
//! | have the batch | overwrites the hole, and verifies the rest of the segment |
//! | prove it uncommitted | lowers its recovery point, so that the next recovery cuts the log as after a torn write |
//! | have cleaned it, or the node lacks its beginning | begins its log where a peer does, with that peer's snapshot if it needs one |
//! | run Kafka or an earlier release, and their leader has cleaned it | gives up its log, and recovers from that leader (R11) |
//!
//! After each of these, the start decides anew, and may find the next hole.

use bytes::Bytes;

use crate::ids::{Endpoint, Epoch, Offset};
use crate::log::{
    Cleanup, Cursor, EpochStart, FileName, FileOp, FileRange, Gone, Hole, Lack, Patch, Snapshot, SnapshotId, Walked,
};
use crate::node::repair::message::{CopyRequest, CopyResponse, Holding};
use crate::node::repair::proof::{Reply, Wanted};
use crate::node::repair::wait::Wait;
use crate::node::repair::{COPY_BYTES_MAX, next_copy_bytes};
use crate::node::start::{AtHole, Machine, SECTOR_BYTES, StartSettings, read_around_errors};
use crate::plant::{Plant, Plants};
use crate::record::{HEADER_BYTES, RecordBatch};

/// The repair of one hole.
#[derive(Debug)]
pub(super) struct Mender {
    /// Its cursor, its files and its verified epochs follow the repair.
    pub hole: Hole,
    /// The operations that the driver must carry out next.
    pub operations: Vec<FileOp>,
    /// Set once the start must decide anew, after these operations.
    pub next_start: Option<AtHole>,
    cleanup: Cleanup,
    segment_bytes: u64,
    plants: Plants,
    task: Task,
    /// The size to ask for.
    bytes_max: usize,
    /// The patch that the operations write into the log.
    unwritten: Option<Patch>,
    /// The peers of this round from which the node could begin its log.
    beginnings: Vec<(Endpoint, Holding)>,
    /// Whether a leader that runs Kafka or an earlier release has cleaned the records, in this round.
    has_leader_cleaned: bool,
    /// Whether a peer has answered that it lacks the batch, in this round.
    is_lacked: bool,
    rounds: usize,
}

#[derive(Debug)]
enum Task {
    /// Fetches the batch at the cursor, or asks where the peers' logs begin.
    Ask,
    /// Fetches the newest snapshot of the peer that has this log.
    Download { peer: Box<Holding>, bytes: Vec<u8> },
    /// Fetches the part of the damaged segment that the peers retain into a temporary file, up to this place.
    Rebuild(Cursor),
}

impl Mender {
    /// Begins the repair. Some holes need no peer, and the operations then finish it at once.
    pub fn new(hole: Hole, settings: &StartSettings, machine: &mut impl Machine) -> Mender {
        let mut mender = Mender {
            hole,
            operations: Vec::new(),
            next_start: None,
            cleanup: settings.snapshots.cleanup,
            segment_bytes: settings.segment_bytes,
            plants: settings.snapshots.plants,
            task: Task::Ask,
            bytes_max: 1,
            unwritten: None,
            beginnings: Vec::new(),
            has_leader_cleaned: false,
            is_lacked: false,
            rounds: 0,
        };
        if mender.hole.has_wrong_checkpoint {
            mender.remove_checkpoint();
        } else if mender.hole.lack == Lack::Batch && mender.hole.cursor.offset >= mender.until() {
            mender.finish_segment();
        } else if mender.plants.contains(Plant::RepairCopiesSegment) {
            let bytes =
                vec![machine.read(Cursor::start_of(mender.hole.cursor.segment).range(u64::MAX)).unwrap_or_default()];
            let file = FileName::TakenSnapshot;
            mender.operations.extend([FileOp::Write { file, at: 0, bytes }, FileOp::Remove { file }]);
        }
        mender
    }

    /// The request for a peer that has last named this epoch.
    pub fn request(&self, epoch: Epoch) -> CopyRequest {
        let request = self.wanted(Bytes::new()).request(epoch);
        let Task::Download { peer, bytes } = &self.task else { return request };
        let chunk = peer.snapshot.map(|(id, _)| (id, bytes.len() as u64));
        CopyRequest { chunk, bytes_max: COPY_BYTES_MAX, ..request }
    }

    /// Handles the response of a peer, or the lack of one.
    pub fn on_response(
        &mut self,
        from: &Endpoint,
        response: Option<&CopyResponse>,
        machine: &mut impl Machine,
    ) -> Reply {
        if matches!(self.task, Task::Download { .. }) {
            return self.on_chunk(response.and_then(|response| response.holding.as_ref()));
        }
        let Some(response) = response else { return Reply::Silent };
        let own = match self.task {
            Task::Ask if self.hole.lack == Lack::Batch => self.own_bytes(self.hole.cursor, COPY_BYTES_MAX, machine),
            _ => Bytes::new(),
        };
        let (reply, batches) = self.wanted(own).judge(response);
        match (reply, &response.holding) {
            (Reply::HasOtherLog | Reply::MayHaveOtherLog | Reply::DoesNotLead | Reply::Silent, _) => {}
            (Reply::HasCleaned, None) => self.has_leader_cleaned = true,
            (Reply::HasCleaned, Some(peer)) => self.beginnings.push((from.clone(), peer.clone())),
            (_, peer) if self.hole.lack == Lack::Beginning => return self.on_whole_log(from, reply, peer.as_ref()),
            (Reply::Gives, _) => self.on_batches(batches, machine),
            // Two committed batches at one offset cannot differ, so the checkpoint is wrong then, too.
            (Reply::HasSameBytes | Reply::Contradicts, _)
                if self.hole.files.contains_key(&FileName::LeaderEpochCheckpoint) =>
            {
                self.remove_checkpoint();
            }
            (Reply::ProvesUncommitted(epoch), _) => self.on_uncommitted(epoch),
            // Nothing intact follows, so the cut destroys no copy.
            (Reply::HasUnprovenBatch, _) if self.is_at_lost_end() => self.cut_at_hole(),
            (Reply::Lacks, peer)
                if self.is_at_lost_end() && peer.as_ref().is_none_or(|it| it.last_epoch > self.hole.last_epoch) =>
            {
                self.cut_at_hole();
            }
            (Reply::Lacks, _) => self.is_lacked = true,
            (Reply::HasSameBytes | Reply::HasUnprovenBatch | Reply::Contradicts, _) => {}
        }
        reply
    }

    /// No peer has given the batch. Returns the peer whose snapshot the node fetches next, if there is one.
    pub fn on_round_over(&mut self, machine: &mut impl Machine) -> Option<Endpoint> {
        let mut beginnings = std::mem::take(&mut self.beginnings);
        let has_leader_cleaned = std::mem::take(&mut self.has_leader_cleaned);
        let is_lacked = std::mem::take(&mut self.is_lacked);
        self.rounds += 1;
        if matches!(self.task, Task::Download { .. }) {
            self.task = Task::Ask;
        }
        let may_lose_records = self.cleanup == Cleanup::Delete || self.hole.lack == Lack::Beginning;
        beginnings.retain(|(_, peer)| may_lose_records && self.may_begin_like(peer));
        if beginnings.is_empty() {
            let has_nothing = self.hole.cursor.offset == self.hole.start;
            if has_leader_cleaned && (self.cleanup == Cleanup::Delete || has_nothing) {
                self.cut_at_hole();
            } else if let Task::Rebuild(place) = self.task {
                self.rebuild_from_own(place, machine);
            } else if is_lacked && self.has_end_vanished(machine) {
                self.cut_at_hole();
            }
            return None;
        }
        // The peer that retains most comes first. Its snapshot may be damaged, so later rounds try the others.
        beginnings.sort_by_key(|(_, peer)| peer.start);
        let (endpoint, peer) = beginnings.swap_remove((self.rounds - 1) % beginnings.len());
        match self.hole.snapshot.is_some_and(|own| own.end >= peer.start) && !self.differs_from_snapshot(&peer) {
            true => self.begin_like(&peer),
            false => self.task = Task::Download { peer: Box::new(peer), bytes: Vec::new() },
        }
        Some(endpoint)
    }

    /// The operations are durable. Verifies the batches behind a patch, up to the next hole.
    pub fn on_written(&mut self, machine: &mut impl Machine) {
        let Some(patch) = self.unwritten.take() else { return };
        self.hole.cursor = patch.end();
        self.note_verified(&patch.batches);
        let (patched, until) = (self.hole.cursor, self.until());
        while self.hole.cursor.offset < until {
            let read = machine.read(self.hole.cursor.next_read(COPY_BYTES_MAX)).map_err(|_| Gone);
            let Walked::Passed(batches) = self.hole.cursor.advance(read, until, &self.hole.listed_epochs) else {
                break;
            };
            self.note_verified(&batches);
        }
        self.bytes_max = if self.hole.cursor == patched { next_copy_bytes(patched.at - patch.place.at) } else { 1 };
        if self.next_segment() == Some(patched.offset) && self.hole.conflict == Some(patched.offset) {
            // Either this batch had the wrong epoch, or the first one of the next segment has.
            (self.hole.cursor, self.hole.conflict) = (Cursor::start_of(patched.offset).after(patched.epoch), None);
        } else if self.hole.cursor.offset >= until {
            self.finish_segment();
        } else if self.hole.cursor != patched
            && self.hole.listed_epochs.entries().is_empty()
            && self.is_at_valid_batch(machine)
        {
            // Only a recovery can tell which of two batches has the wrong epoch.
            self.next_start = Some(AtHole::default());
        }
    }

    /// The records that the node waits for.
    pub fn wait(&self, asked: Vec<(Endpoint, Reply)>) -> Wait {
        let offset = self.place().offset;
        let next_intact = self.hole.witnesses.iter().map(|witness| witness.start).find(|start| *start > offset);
        match self.hole.lack {
            Lack::Beginning => Wait { offsets: Offset::ZERO..self.hole.start, accepts_snapshot: true, asked },
            Lack::Batch => {
                let end = next_intact.map_or(self.until(), |next| next.min(self.until())).max(offset + 1);
                Wait { offsets: offset..end, accepts_snapshot: false, asked }
            }
        }
    }

    /// The place of the next batch to fetch.
    fn place(&self) -> Cursor {
        match (&self.task, self.hole.lack) {
            (Task::Rebuild(cursor), _) => *cursor,
            (_, Lack::Beginning) => Cursor::start_of(Offset::ZERO),
            (_, Lack::Batch) => self.hole.cursor,
        }
    }

    fn next_segment(&self) -> Option<Offset> {
        self.hole.segments().find(|base| *base > self.hole.cursor.segment)
    }

    /// The end of the batches that the damaged segment needs. A rebuilt one also needs those above the recovery point.
    fn until(&self) -> Offset {
        let end = self.hole.durable_end;
        let end = if matches!(self.task, Task::Rebuild(_)) { end.max(self.hole.intact_end) } else { end };
        self.next_segment().map_or(end, |next| next.min(end))
    }

    fn wanted(&self, bytes: Bytes) -> Wanted<'_> {
        let (hole, place) = (&self.hole, self.place());
        let listed = |offset| hole.listed_epochs.epoch_at(offset);
        let at_hole = listed(place.offset).map(|epoch| EpochStart { epoch, start: place.offset });
        let before = place.offset.0.checked_sub(1).and_then(|before| listed(Offset(before)));
        Wanted {
            offset: place.offset,
            until: self.until(),
            bytes_max: self.bytes_max,
            epochs: &hole.listed_epochs,
            previous_epoch: before.or(Some(place.epoch).filter(|epoch| *epoch > Epoch::ZERO)),
            witness: at_hole.or(hole.witnesses.iter().copied().find(|witness| witness.start >= place.offset)),
            committed: hole.committed,
            last_epoch: hole.last_epoch,
            identity: hole.identity,
            vote_epoch: hole.quorum.as_ref().map(|state| state.epoch),
            snapshot_epoch: hole.snapshot.map(|id| id.epoch),
            bytes,
            plants: self.plants,
        }
    }

    fn own_bytes(&self, place: Cursor, length: usize, machine: &mut impl Machine) -> Bytes {
        let file_bytes = self.file_bytes(place.segment);
        read_around_errors(machine, place.range(file_bytes.saturating_sub(place.at).min(length as u64)))
            .unwrap_or_default()
    }

    /// The bytes from this place to the end of its sector.
    fn rest_of_sector(&self, place: Cursor) -> FileRange {
        let sector_end = place.at.next_multiple_of(SECTOR_BYTES).min(self.file_bytes(place.segment));
        place.range(sector_end.saturating_sub(place.at))
    }

    fn is_at_valid_batch(&self, machine: &mut impl Machine) -> bool {
        RecordBatch::parse_from(&self.own_bytes(self.hole.cursor, COPY_BYTES_MAX, machine), 0).is_ok()
    }

    fn file_bytes(&self, segment: Offset) -> u64 {
        self.hole.files.get(&FileName::Segment(segment)).copied().unwrap_or(0)
    }

    fn note_verified(&mut self, batches: &[RecordBatch]) {
        for batch in batches {
            let epochs = &mut self.hole.verified_epochs;
            if epochs.last().is_none_or(|last| last.epoch < batch.leader_epoch() && last.start < batch.base_offset()) {
                epochs.begin(batch.leader_epoch(), batch.base_offset());
            }
        }
    }

    fn on_batches(&mut self, mut batches: Vec<RecordBatch>, machine: &mut impl Machine) {
        let mut place = self.place();
        if self.begins_segment(place, &batches[0]) {
            // The batches of further missing segments are an ordinary hole.
            if matches!(self.task, Task::Rebuild(_)) {
                return self.finish_rebuilt(place.segment);
            }
            place = Cursor::start_of(place.offset).after(place.epoch);
        }
        let mut end = place;
        let fitting = batches.iter().take_while(|batch| {
            let fits = end == place || !self.begins_segment(end, batch);
            end.pass(batch);
            fits
        });
        batches.truncate(fitting.count());
        let patch = Patch { place, batches };
        if matches!(self.task, Task::Rebuild(_)) {
            return self.extend_rebuilt(&patch);
        }
        if self.hides_later_batches(&patch, machine) && !self.plants.contains(Plant::RepairHidesLostEnd) {
            self.hole.mark_lost_end(&mut self.operations);
        }
        let file = FileName::Segment(place.segment);
        let (end, file_bytes) = (patch.end(), self.file_bytes(place.segment));
        // A sector stays unreadable until all of it is written. A start reads it as zeros, so a batch that ends with zeros in it is valid.
        let start_of_sector =
            FileRange { file, at: place.at - place.at % SECTOR_BYTES, length: place.at % SECTOR_BYTES };
        for range in
            [start_of_sector, self.rest_of_sector(end)].into_iter().filter(|range| is_unreadable(*range, machine))
        {
            self.operations.push(FileOp::Write {
                file,
                at: range.at,
                bytes: vec![vec![0; range.length as usize].into()],
            });
        }
        Hole::write(&patch, file, &mut self.operations);
        self.hole.files.insert(file, file_bytes.max(end.at));
        self.unwritten = Some(patch);
    }

    /// Whether this batch was the first one of a file that is missing. An index may be left of that file.
    fn begins_segment(&self, place: Cursor, batch: &RecordBatch) -> bool {
        let is_at_end = place.at > 0 && place.at >= self.file_bytes(place.segment);
        let indexes = [FileName::Index(place.offset), FileName::TimeIndex(place.offset)];
        // A rebuilt segment takes all batches of the damaged one.
        let damaged_bytes =
            if matches!(self.task, Task::Rebuild(_)) { self.file_bytes(self.hole.cursor.segment) } else { 0 };
        let is_full = place.at + batch.size_bytes() as u64 > self.segment_bytes.max(damaged_bytes);
        let has_index = matches!(self.task, Task::Ask) && indexes.iter().any(|file| self.hole.files.contains_key(file));
        is_at_end && (is_full || has_index)
    }

    /// Whether the patch ends the durable records, and the damage may go on behind it. The node may have acknowledged later batches.
    fn hides_later_batches(&self, patch: &Patch, machine: &mut impl Machine) -> bool {
        let (end, right) = (patch.end().offset, patch.bytes());
        let has_next_batch = self.hole.witnesses.iter().any(|witness| witness.start == end);
        if end < self.hole.durable_end || has_next_batch || self.next_segment() == Some(end) {
            return false;
        }
        if is_unreadable(self.rest_of_sector(patch.end()), machine) {
            return true;
        }
        let own = self.own_bytes(patch.place, right.len(), machine);
        let is_wrong = |at: &usize| own.get(*at) != Some(&right[*at]);
        let Some(last_wrong) = (0..right.len()).rfind(is_wrong) else { return false };
        // A cut or a lost sector leaves no bytes, or zeros. Other damage may end anywhere if it has changed a single byte.
        let is_single = (last_wrong.saturating_sub(DAMAGE_RUN_BYTES)..last_wrong).all(|at| !is_wrong(&at));
        let rest = own.get(last_wrong + usize::from(!is_single)..).unwrap_or_default();
        own.len() < right.len() || rest.iter().all(|byte| *byte == 0)
    }

    /// The segment has all its batches. Bytes behind them would hide the next segment.
    fn finish_segment(&mut self) {
        let Cursor { segment, at, offset, .. } = self.hole.cursor;
        if self.next_segment() == Some(offset) && self.file_bytes(segment) > at {
            let file = FileName::Segment(segment);
            self.operations.extend([FileOp::Truncate { file, length: at }, FileOp::Sync { file }]);
        }
        self.next_start = Some(AtHole::default());
    }

    /// The cut also shortens the epoch checkpoint. After a crash, that file would name an earlier epoch for the lost batches, and a
    /// peer could seem to prove them uncommitted. So the loss is recorded first.
    fn cut_at_hole(&mut self) {
        self.hole.mark_lost_end(&mut self.operations);
        self.next_start = Some(AtHole::Cut);
    }

    /// The next recovery takes the epochs from the batches.
    fn remove_checkpoint(&mut self) {
        self.operations.push(FileOp::Remove { file: FileName::LeaderEpochCheckpoint });
        self.next_start = Some(AtHole::default());
    }

    /// Whether no intact batch follows the hole, and nothing shows its epoch or its commit.
    fn is_at_lost_end(&self) -> bool {
        self.wanted(Bytes::new()).witness.is_none() && self.place().offset >= self.hole.committed
    }

    /// Whether no byte is left behind the verified batches, and only the recovery point says that there were more. That point may
    /// be wrong itself. The node loses its vote with or without these batches (R11), so it has no reason to wait for them.
    fn has_end_vanished(&self, machine: &mut impl Machine) -> bool {
        let cursor = self.hole.cursor;
        let is_last = self.next_segment().is_none() && cursor.offset >= self.hole.intact_end.max(self.hole.committed);
        self.hole.lack == Lack::Batch && is_last && self.own_bytes(cursor, HEADER_BYTES, machine).is_empty()
    }

    fn on_uncommitted(&mut self, epoch: Epoch) {
        let offset = self.place().offset;
        // Without both files, the node cannot know how far its log has reached, nor in which epochs.
        let point = self.hole.recovery_point.filter(|_| self.hole.listed_epochs.epoch_at(offset).is_some());
        self.next_start = Some(AtHole::default());
        match point {
            Some(point) => self.hole.give_up_from(offset.min(point), epoch, &mut self.operations),
            None if matches!(self.task, Task::Rebuild(_)) => self.hole.mark_lost_end(&mut self.operations),
            None => self.cut_at_hole(),
        }
        if let Task::Rebuild(cursor) = self.task {
            self.finish_rebuilt(cursor.segment);
        } else if self.hole.is_disputed && point.is_some() {
            // Recovery takes no disputed batch for a torn write.
            let Cursor { segment, at, .. } = self.hole.cursor;
            let file = FileName::Segment(segment);
            self.operations.extend([FileOp::Truncate { file, length: at }, FileOp::Sync { file }]);
        }
    }
}

/// A new beginning of the log.
impl Mender {
    /// A peer's log begins at offset 0, and this node lacks its beginning.
    fn on_whole_log(&mut self, from: &Endpoint, reply: Reply, peer: Option<&Holding>) -> Reply {
        if peer.is_some_and(|peer| peer.end == Offset::ZERO) || peer.is_none() && reply == Reply::Lacks {
            return Reply::Lacks;
        }
        match peer.filter(|peer| self.cleanup == Cleanup::Delete && peer.snapshot.is_some()) {
            Some(peer) => self.beginnings.push((from.clone(), peer.clone())),
            None => {
                self.hole.begin_at(Offset::ZERO, &mut self.operations);
                self.next_start = Some(AtHole::default());
            }
        }
        Reply::HasUnprovenBatch
    }

    fn may_begin_like(&self, peer: &Holding) -> bool {
        let has_only_snapshot = self.hole.lack == Lack::Beginning && self.hole.snapshot.is_some();
        peer.snapshot.is_some() && (!has_only_snapshot || peer.start < self.hole.start)
    }

    /// Whether the log has another record than the last one of the peer's snapshot. All records from there on are uncommitted then.
    fn differs_from_snapshot(&self, peer: &Holding) -> bool {
        let differs = |(id, _): (SnapshotId, u64)| {
            let is_verified = id.end <= self.hole.cursor.offset;
            let epochs = if is_verified { &self.hole.verified_epochs } else { &self.hole.listed_epochs };
            let own = epochs.epoch_at(id.last_offset());
            id.end <= self.hole.durable_end.max(self.hole.intact_end) && own.is_some_and(|epoch| epoch != id.epoch)
        };
        peer.snapshot.is_some_and(differs)
    }

    fn on_chunk(&mut self, holding: Option<&Holding>) -> Reply {
        let Task::Download { peer, mut bytes } = std::mem::replace(&mut self.task, Task::Ask) else {
            unreachable!("a chunk belongs to a download");
        };
        let Some(holding) = holding else { return Reply::Silent };
        let Some((id, size)) = peer.snapshot.filter(|_| holding.snapshot == peer.snapshot && !holding.chunk.is_empty())
        else {
            return Reply::Lacks;
        };
        bytes.extend_from_slice(&holding.chunk);
        if (bytes.len() as u64) < size.min(SNAPSHOT_BYTES_MAX) {
            self.task = Task::Download { peer, bytes };
            return Reply::Gives;
        }
        let (file, bytes) = (FileName::FetchedSnapshot, Bytes::from(bytes));
        if Snapshot::parse(id, &bytes).is_err() {
            return Reply::Lacks;
        }
        // After a crash, the records that this snapshot overrules must not look like lost ones.
        match self.hole.recovery_point {
            _ if !self.differs_from_snapshot(&peer) => {}
            Some(point) => self.hole.give_up_from(point.min(id.last_offset()), peer.last_epoch, &mut self.operations),
            None => self.hole.mark_lost_end(&mut self.operations),
        }
        self.operations.extend([FileOp::Remove { file }, FileOp::Write { file, at: 0, bytes: vec![bytes] }]);
        Hole::name(file, FileName::Snapshot(id), &mut self.operations);
        self.begin_like(&peer);
        Reply::Gives
    }

    /// Lets the log begin where the peer's does. The node has a snapshot that reaches that offset.
    fn begin_like(&mut self, peer: &Holding) {
        let (hole, out) = (&self.hole, &mut Vec::new());
        let snapshot_end = peer.snapshot.map_or(peer.start, |(id, _)| id.end);
        self.next_start = Some(AtHole::default());
        if self.differs_from_snapshot(peer) {
            // A segment at the end of the snapshot would seem to continue it.
            Hole::remove(hole.segments().rev().filter(|base| *base >= snapshot_end), out);
            // The next recovery takes the rest for an unfinished install, and replaces it by the snapshot (R16).
            hole.give_up_from(Offset::ZERO, peer.last_epoch, out);
            Hole::remove(hole.segments().rev().filter(|base| hole.cursor.segment < *base && *base < snapshot_end), out);
        } else if hole.lack == Lack::Beginning {
            let start = if hole.snapshot.is_some() { peer.start } else { snapshot_end };
            if start < hole.start {
                hole.begin_at(start, out);
            }
        } else if let Some(start) = hole.segments().rfind(|base| hole.cursor.offset < *base && *base <= peer.start) {
            Hole::remove(hole.segments().filter(|base| *base < start), out);
        } else {
            let file = FileName::TakenSnapshot;
            out.extend([FileOp::Remove { file }, FileOp::Write { file, at: 0, bytes: Vec::new() }]);
            (self.task, self.next_start, self.bytes_max) =
                (Task::Rebuild(Cursor::start_of(peer.start)), None, COPY_BYTES_MAX);
        }
        self.operations.append(out);
        if matches!(self.task, Task::Rebuild(cursor) if cursor.offset >= self.until()) {
            self.finish_rebuilt(peer.start);
        }
    }

    /// The peers lack these batches, so the damaged segment may have their only copy.
    fn rebuild_from_own(&mut self, place: Cursor, machine: &mut impl Machine) {
        let mut cursor = self.hole.cursor;
        while cursor.offset <= place.offset {
            let (before, until) = (cursor, if cursor.offset < place.offset { place.offset } else { self.until() });
            let read = machine.read(cursor.next_read(COPY_BYTES_MAX)).map_err(|_| Gone);
            match cursor.advance(read, until, &self.hole.listed_epochs) {
                Walked::Passed(batches) if before.offset == place.offset && !batches.is_empty() => {
                    return self.extend_rebuilt(&Patch { place, batches });
                }
                Walked::Passed(_) => {}
                Walked::Hole => match cursor.behind_damaged(&self.own_bytes(cursor, HEADER_BYTES, machine)) {
                    Some(behind) => cursor = behind,
                    None => return,
                },
            }
        }
    }

    fn extend_rebuilt(&mut self, patch: &Patch) {
        let (file, end) = (FileName::TakenSnapshot, patch.end());
        self.operations.push(FileOp::Write { file, at: patch.place.at, bytes: vec![patch.bytes()] });
        self.task = Task::Rebuild(end);
        if end.offset >= self.until() {
            self.finish_rebuilt(end.segment);
        }
    }

    /// The damaged segment stays until the new one is whole, because it may have the last copy of a batch.
    fn finish_rebuilt(&mut self, start: Offset) {
        let (hole, out) = (&self.hole, &mut self.operations);
        if hole.intact_end < hole.durable_end && hole.segments().all(|base| base <= start) {
            hole.mark_lost_end(out);
        }
        Hole::name(FileName::TakenSnapshot, FileName::Segment(start), out);
        Hole::remove(hole.segments().filter(|base| *base < start), out);
        self.next_start = Some(AtHole::default());
    }
}

fn is_unreadable(range: FileRange, machine: &mut impl Machine) -> bool {
    range.length > 0 && machine.read(range).is_err_and(|error| error.is_damage)
}

/// Two wrong bytes within this distance belong to one stretch of damage.
const DAMAGE_RUN_BYTES: usize = 8;

/// A download is held in memory. Kafka's snapshots have the same limit.
const SNAPSHOT_BYTES_MAX: u64 = i32::MAX as u64;
