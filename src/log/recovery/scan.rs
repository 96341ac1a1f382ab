//! Reads every batch of every segment that was not skipped, and finds the end of the valid log.
//!
//! A batch is valid if it can be parsed, its checksum is right, it begins where the one before ends, its epoch does not
//! decrease, and `leader-epoch-checkpoint` has the same epoch for its offset. The last three checks are needed because
//! the checksum does not cover the base offset and the epoch. The log ends at the first invalid batch, whatever
//! follows.
//!
//! At most one chunk or one batch is requested at a time, and never more than the file contains, so a wrong length
//! field cannot make recovery allocate much memory.

use std::collections::VecDeque;

use bytes::Bytes;
use litemap::LiteMap;

use crate::ids::Offset;
use crate::log::layout::END_MARK;
use crate::log::recovery::epochs::EpochRuns;
use crate::log::recovery::{Cut, RecoveryError, RecoveryOptions};
use crate::log::segment::Segment;
use crate::log::snapshot::Snapshot;
use crate::log::{Beginning, Cursor, EpochIndex, FileName, FileRange, ProducerTable, SnapshotId};
use crate::record::{ControlRecord, HEADER_BYTES, RecordBatch};

/// Reads the segments up to the end of the valid log, and collects the content of the batches.
#[derive(Debug)]
pub(super) struct Scan {
    /// The segment files in ascending order: base offset and length.
    files: Vec<(Offset, u64)>,
    /// The index of the current file, and the position in it.
    current: usize,
    at: u64,
    /// The bytes of one read, unless a batch is larger.
    pub read_bytes: u64,
    /// The last supplied bytes.
    window: Window,
    /// Bytes that are no batch. They are harmless if they are reserved space.
    suspect: Option<Suspect>,
    stop: Option<Stop>,
    /// Whether the batch at which the log ends is valid except for its epoch.
    has_epoch_conflict: bool,
    tail_bytes: usize,
    tail_bytes_max: usize,
    producers_max: usize,
    /// The snapshot has the producers of the records below this offset.
    producers_from: Offset,
    /// The snapshot has the voters of the records below this offset.
    controls_from: Offset,

    pub segments: Vec<Segment>,
    pub epochs: EpochIndex,
    pub runs: EpochRuns,
    pub producers: ProducerTable,
    pub tail: VecDeque<RecordBatch>,
    pub cold: Vec<Offset>,
    pub controls: Vec<(Offset, ControlRecord)>,
    pub beginning: Beginning,
}

/// A part of the current file.
#[derive(Debug, Default)]
struct Window {
    at: u64,
    /// The number of requested bytes.
    length: u64,
    bytes: Bytes,
}

/// Why there is no batch at the current position, and up to which byte only zeros follow.
#[derive(Debug)]
struct Suspect {
    reason: String,
    zero_until: u64,
}

/// Where and why the valid log ends before the end of its files.
#[derive(Debug)]
struct Stop {
    file: usize,
    at: u64,
    reason: String,
}

/// The next step after a check of the current position.
enum Next {
    Read(FileRange),
    Again,
    Stop(String),
}

impl Scan {
    /// Begins with the first segment from `start` on.
    pub fn new(files: &LiteMap<FileName, u64>, start: Offset, options: &RecoveryOptions) -> Scan {
        let segment = |(file, length): (&FileName, &u64)| match file {
            FileName::Segment(base) if *base >= start => Some((*base, *length)),
            _ => None,
        };
        Scan {
            files: files.iter().filter_map(segment).collect(),
            current: 0,
            at: 0,
            read_bytes: CHUNK_BYTES,
            window: Window::default(),
            suspect: None,
            stop: None,
            has_epoch_conflict: false,
            tail_bytes: 0,
            tail_bytes_max: options.tail_bytes_max,
            producers_max: options.producers_max,
            producers_from: Offset::ZERO,
            controls_from: Offset::ZERO,
            segments: Vec::new(),
            epochs: EpochIndex::default(),
            runs: EpochRuns::default(),
            producers: ProducerTable::new(options.producers_max),
            tail: VecDeque::new(),
            cold: Vec::new(),
            controls: Vec::new(),
            beginning: Beginning::default(),
        }
    }

    /// The result for a log that has only an empty segment at the end of the snapshot, or at 0.
    pub fn empty(snapshot: Option<&Snapshot>, options: &RecoveryOptions) -> Scan {
        let start = snapshot.map_or(Offset::ZERO, |snapshot| snapshot.id.end);
        let mut scan = Scan::new(&[(FileName::Segment(start), 0)].into_iter().collect(), start, options);
        scan.follow(snapshot, None);
        scan.segments.push(Segment::new(start));
        scan
    }

    /// Takes over the state of a snapshot, and the epoch of the record before the start.
    pub fn follow(&mut self, snapshot: Option<&Snapshot>, checkpoint: Option<&EpochIndex>) {
        let start = self.start();
        self.epochs = checkpoint.cloned().unwrap_or_default();
        self.epochs.truncate_from(start);
        self.epochs.forget_below(start);
        if let Some(snapshot) = snapshot {
            (self.controls, self.controls_from) = (snapshot.placed_controls().collect(), snapshot.id.end);
            self.beginning.writer = Some(snapshot.writer());
            if start == snapshot.id.end {
                self.epochs = EpochIndex::after(snapshot.id);
            }
        }
        if let Some(Snapshot { id, state: Some(state), .. }) = snapshot {
            (self.producers, self.producers_from) = (state.producers.clone().limit(self.producers_max), id.end);
        }
    }

    /// Goes on after these first segments, whose epochs the checkpoint has.
    pub fn skip(&mut self, segments: Vec<Segment>, checkpoint: &EpochIndex) {
        let Some(last) = segments.last() else { return };
        self.epochs = checkpoint.clone();
        self.epochs.truncate_from(last.end());
        self.epochs.forget_below(self.start());
        (self.current, self.segments) = (segments.len(), segments);
    }

    /// The base offset and the length of the segment files that begin below this offset.
    pub fn files_below(&self, end: Offset) -> &[(Offset, u64)] {
        &self.files[..self.files.partition_point(|(base, _)| *base < end)]
    }

    /// Whether the valid log begins at the end of this snapshot, or has its last record (R16).
    pub fn continues(&self, id: SnapshotId) -> bool {
        (self.start()..=self.end()).contains(&id.end) && self.epochs.epoch_at(id.last_offset()) == Some(id.epoch)
    }

    /// The base offset of the first segment after a damaged or missing part, and a description of the damage.
    pub fn next_after_damage(&self) -> Option<(Offset, String)> {
        let stop = self.stop.as_ref()?;
        let why = format!("{} byte {}: {}", FileName::Segment(self.files[stop.file].0), stop.at, stop.reason);
        Some((self.files.get(self.segments.len()).map_or(Offset(u64::MAX), |(base, _)| *base), why))
    }

    /// The reason why the log ends, if that is the epoch of a batch.
    pub fn epoch_conflict(&self) -> Option<&str> {
        self.stop.as_ref().filter(|_| self.has_epoch_conflict).map(|stop| &*stop.reason)
    }

    /// The offset of the first record. A log that does not begin at 0 follows a snapshot.
    pub fn start(&self) -> Offset {
        self.files.first().map_or(Offset::ZERO, |(base, _)| *base)
    }

    /// The offset after the last valid record so far.
    pub fn end(&self) -> Offset {
        self.segments.last().map_or(self.start(), Segment::end)
    }

    /// The place after the last valid batch.
    pub fn cursor(&self) -> Cursor {
        let after = |segment: &Segment| Cursor::new(segment.base(), segment.bytes(), segment.end());
        self.segments.last().map_or(Cursor::start_of(self.start()), after)
    }

    /// The place of the last valid batch.
    pub fn cursor_of_last(&self) -> Option<Cursor> {
        let segment = self.segments.iter().rfind(|segment| segment.bytes() > 0)?;
        Some(segment.cursor_before(Offset(segment.end().0 - 1)))
    }

    /// The base offset of the last segment file.
    pub fn last_base(&self) -> Offset {
        self.files.last().map_or(Offset::ZERO, |(base, _)| *base)
    }

    /// Continues as far as the supplied bytes allow. Returns `None` when the end of the log is known.
    pub fn step(
        &mut self,
        supplied: Option<Bytes>,
        checkpoint: Option<&EpochIndex>,
    ) -> Result<Option<FileRange>, RecoveryError> {
        if let Some(bytes) = supplied {
            self.accept(bytes);
        }
        while self.stop.is_none() && self.current < self.files.len() {
            let next = match self.suspect.take() {
                Some(suspect) => self.look_for_zeros(suspect),
                None => self.look_for_batch(checkpoint)?,
            };
            match next {
                Next::Again => {}
                Next::Read(range) => {
                    self.window = Window { at: range.at, length: range.length, bytes: Bytes::new() };
                    return Ok(Some(range));
                }
                Next::Stop(reason) => self.stop = Some(Stop { file: self.current, at: self.at, reason }),
            }
        }
        Ok(None)
    }

    /// The parts of the segment files that are removed, up to the ends of the files. There are none if only reserved space
    /// is removed. The caller decides what they mean.
    pub fn cuts(&self, lengths: &LiteMap<FileName, u64>) -> Vec<Cut> {
        let Some(stop) = &self.stop else {
            return vec![];
        };
        let name = |index: usize| FileName::Segment(self.files[index].0);
        let length = |index: usize| lengths.get(&name(index)).copied().unwrap_or(0);
        let cut = |index: usize, at: u64, reason: String| Cut {
            file: name(index),
            at,
            bytes: length(index).saturating_sub(at),
            end: self.end(),
            reason,
            below_recovery_point: false,
        };
        let first = cut(stop.file, stop.at, stop.reason.clone());
        let behind = (stop.file + 1..self.files.len())
            .map(|index| cut(index, 0, format!("lies after the removed bytes in {}", name(stop.file))));
        std::iter::once(first).chain(behind).collect()
    }

    /// Takes the requested bytes. If there are fewer, the file is shorter than its listed length.
    fn accept(&mut self, bytes: Bytes) {
        if (bytes.len() as u64) < self.window.length {
            self.files[self.current].1 = self.window.at + bytes.len() as u64;
        }
        self.window.bytes = bytes;
    }

    /// Checks the batch at the current position, or requests its bytes.
    fn look_for_batch(&mut self, checkpoint: Option<&EpochIndex>) -> Result<Next, RecoveryError> {
        let (base, length) = self.files[self.current];
        if self.segments.len() == self.current {
            if base != self.end() {
                return Ok(Next::Stop(format!(
                    "a segment that begins at {base} follows a log that ends at {}",
                    self.end()
                )));
            }
            self.segments.push(Segment::new(base));
        }
        let remaining = length.saturating_sub(self.at);
        if remaining == 0 {
            return Ok(self.next_file());
        }
        if remaining < HEADER_BYTES as u64 {
            return Ok(
                self.suspect(format!("expected a batch header of {HEADER_BYTES} bytes, found {remaining} bytes"))
            );
        }
        let bytes = self.window.from(self.at);
        let Some(claimed) = bytes.get(8..12).filter(|_| bytes.len() >= HEADER_BYTES) else {
            return Ok(Next::Read(self.range(self.at, remaining.min(self.read_bytes))));
        };
        let claimed = u32::from_be_bytes(claimed.try_into().expect("invariant: four bytes"));
        let size = u64::from(claimed) + 12;
        if size < HEADER_BYTES as u64 || size > remaining {
            return Ok(self.suspect(format!("batch length: expected 49 to {}, found {claimed}", remaining - 12)));
        }
        if (bytes.len() as u64) < size {
            return Ok(Next::Read(self.range(self.at, remaining.min(self.read_bytes).max(size))));
        }
        let batch = match RecordBatch::parse_from(&self.window.bytes, self.window.bytes.len() - bytes.len()) {
            Ok(batch) => batch,
            Err(error) => {
                return Ok(self.suspect(format!("{}: expected {}, found {}", error.what, error.expected, error.found)));
            }
        };
        if let Some(reason) = self.wrong_place(&batch) {
            return Ok(Next::Stop(reason));
        }
        if let Some(reason) = self.wrong_epoch(&batch, checkpoint) {
            self.has_epoch_conflict = true;
            return Ok(Next::Stop(reason));
        }
        self.keep(batch)?;
        Ok(Next::Again)
    }

    /// Why a batch with a valid checksum does not belong here (R11).
    fn wrong_place(&self, batch: &RecordBatch) -> Option<String> {
        if batch.base_offset() != self.end() {
            return Some(format!("offset: expected {}, found {}", self.end(), batch.base_offset()));
        }
        let segment = self.segments.last().expect("invariant: a batch is read in a segment");
        (!segment.can_hold(batch))
            .then(|| "offset or position: expected 31 bits within a segment, found more".to_string())
    }

    fn wrong_epoch(&self, batch: &RecordBatch, checkpoint: Option<&EpochIndex>) -> Option<String> {
        let (base, epoch) = (batch.base_offset(), batch.leader_epoch());
        if let Some(last) = self.epochs.last().filter(|last| epoch < last.epoch) {
            return Some(format!("epoch: expected {} or above, found {epoch}", last.epoch));
        }
        // Before its first entry the checkpoint contains nothing, because Kafka shortens it when it takes a snapshot.
        let named = checkpoint.and_then(|epochs| epochs.epoch_at(base)).filter(|&named| named != epoch)?;
        Some(format!("epoch at {base}: leader-epoch-checkpoint says {named}, the batch {epoch}"))
    }

    fn keep(&mut self, batch: RecordBatch) -> Result<(), RecoveryError> {
        if batch.is_control() {
            let controls = ControlRecord::parse_batch(&batch).map_err(|error| RecoveryError {
                file: FileName::Segment(self.files[self.current].0),
                at: self.at + error.at as u64,
                reason: format!("{}: expected {}, found {}", error.what, error.expected, error.found),
            })?;
            let offsets = (batch.base_offset().0..).map(Offset);
            self.runs.add(&batch, &controls);
            self.controls.extend(offsets.zip(controls).filter(|(offset, _)| *offset >= self.controls_from));
        } else {
            self.runs.add(&batch, &[]);
        }
        self.beginning.add(&batch);
        self.epochs.begin(batch.leader_epoch(), batch.base_offset());
        if batch.base_offset() >= self.producers_from {
            self.producers.record(&batch);
        }
        self.segments.last_mut().expect("invariant: a batch is read in a segment").push(&batch);
        self.at += batch.size_bytes() as u64;
        self.tail_bytes += batch.size_bytes();
        self.tail.push_back(batch);
        while self.tail_bytes > self.tail_bytes_max {
            let oldest = self.tail.pop_front().expect("invariant: bytes in the tail are some batch's");
            self.tail_bytes -= oldest.size_bytes();
            self.cold.push(oldest.base_offset());
        }
        Ok(())
    }

    fn suspect(&mut self, reason: String) -> Next {
        self.suspect = Some(Suspect { reason, zero_until: self.at });
        Next::Again
    }

    /// An optional end mark and zeros up to the end of the file are reserved space, and do not end the log.
    fn look_for_zeros(&mut self, mut suspect: Suspect) -> Next {
        let (_, length) = self.files[self.current];
        while suspect.zero_until < length {
            let (bytes, rest) = (self.window.from(suspect.zero_until), length - suspect.zero_until);
            let is_first = suspect.zero_until == self.at;
            let wanted = if is_first { rest.min(END_MARK.len() as u64) } else { 1 };
            if (bytes.len() as u64) < wanted {
                let range = self.range(suspect.zero_until, rest.min(self.read_bytes));
                self.suspect = Some(suspect);
                return Next::Read(range);
            }
            let marked = if is_first && bytes.starts_with(&END_MARK) { END_MARK.len() } else { 0 };
            if bytes[marked..].iter().any(|&byte| byte != 0) {
                return Next::Stop(suspect.reason);
            }
            suspect.zero_until += bytes.len() as u64;
        }
        self.next_file()
    }

    fn next_file(&mut self) -> Next {
        self.current += 1;
        self.at = 0;
        self.window = Window::default();
        Next::Again
    }

    fn range(&self, at: u64, length: u64) -> FileRange {
        FileRange { file: FileName::Segment(self.files[self.current].0), at, length }
    }
}

impl Window {
    /// The bytes from a position of the file on; empty if there are none.
    fn from(&self, at: u64) -> &[u8] {
        let skip = at.checked_sub(self.at).and_then(|skip| usize::try_from(skip).ok());
        skip.and_then(|skip| self.bytes.get(skip..)).unwrap_or_default()
    }
}

/// How many bytes of a segment are read at once.
const CHUNK_BYTES: u64 = 1 << 20;
