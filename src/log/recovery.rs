//! Turns any state of a data directory into a valid log, with a reason for every byte that is removed (R11, R12).
//!
//! Recovery reads the small files and the newest snapshot (`snapshots`), passes over the segments below it (`skip`), reads
//! every batch of the others (`scan`, `epochs`), and looks behind any damage (`survey`, `voters`). It stops at a `hole` that a peer
//! must fill. Otherwise it decides where the log ends (`loss`). Then it either refuses with `advice`, or lists the files to keep
//! (`aside`) and repairs the directory (`repair`), one file operation at a time. It may be interrupted between any two operations
//! and start again: no repair destroys the data that the decision depends on, so the second attempt decides the same.
//!
//! The meaning of missing records depends on the *recovery point*. All records below it were durable once.
//!
//! | where | meaning | consequence |
//! |---|---|---|
//! | at or above the recovery point | the incomplete end that any power loss may leave; valid batches after it are removed, too, because sectors that were not synced survive in any order | none |
//! | below it | synced data is missing: the disk has lost it, or the files were changed by hand | kraftbed's node fetches the batch from a peer (R27); another driver gets a cut log and [`Recovered::recovering`] (R11); with a single voter, [`RecoveryError`] |
//!
//! If the recovery point is lost, any record may have been below it. A node writes the point before its first record, so a missing
//! point is lost, too. Only Kafka's directories and those of earlier releases may never have had one: there any damage counts as a loss.
//!
//! Zeros at the end of a file, with or without an end mark before them, are reserved space. They are removed without a
//! message.
//!
//! The remaining records may not be durable yet: after a kill, recovery may read them from a cache that the next power
//! loss erases. So `flushed` starts at the recovery point, and the first operation of an incarnation is
//! [`crate::log::DiskOp::Adopt`] (R12). If synced data is missing, the recovery point is not reliable: it counts the
//! missing bytes, and the records that a leader has sent since may never have been synced. Then `flushed` starts at the
//! start of the log.

pub(in crate::log) mod advice;
pub(in crate::log) mod aside;
mod epochs;
pub(in crate::log) mod hole;
mod loss;
mod recovered;
mod repair;
mod scan;
mod skip;
pub(in crate::log) mod snapshots;
mod survey;
mod voters;

pub use recovered::{Cut, Recovered};

use std::collections::VecDeque;
use std::fmt;

use bytes::Bytes;
use litemap::LiteMap;

use crate::ids::{Epoch, Offset, uuid_to_text};
use crate::log::checkpoint::{self, Marker, TextError};
use crate::log::layout::{Found, Settings};
use crate::log::recovery::advice::{Advice, Refused};
use crate::log::recovery::aside::Aside;
use crate::log::recovery::epochs::Dispute;
use crate::log::recovery::loss::Synced;
use crate::log::recovery::repair::Indexes;
use crate::log::recovery::scan::Scan;
use crate::log::recovery::skip::Skip;
use crate::log::recovery::snapshots::{FoundSnapshots, Search};
use crate::log::recovery::survey::Survey;
use crate::log::recovery::voters::VoterEvidence;
use crate::log::{
    EpochIndex, FileName, FileOp, FileRange, Layout, MetaProperties, QuorumState, SnapshotFile, SnapshotId,
    SnapshotSettings,
};
use crate::plant::Plants;
use crate::time::Timestamp;

/// Why a node cannot start.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RecoveryError {
    pub file: FileName,
    /// The position in the file, in bytes.
    pub at: u64,
    /// The content expected and the content found.
    pub reason: String,
}

impl fmt::Display for RecoveryError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} byte {}: {}", self.file, self.at, self.reason)
    }
}

/// The next step that recovery requests from its driver.
#[derive(Debug)]
#[non_exhaustive]
pub enum Demand {
    /// Read this range and call [`Recovery::supply`]. For a missing file, supply no bytes.
    Read(FileRange),
    /// Carry out this repair, and then call [`Recovery::demand`] again.
    File(FileOp),
    /// Recovery is complete: call [`Recovery::finish`].
    Finished,
}

/// The options of recovery.
#[derive(Clone, Debug)]
pub struct RecoveryOptions {
    /// The id of the topic that `partition.metadata` must contain.
    pub topic_id: [u8; 16],
    /// The most bytes of batches to keep in memory.
    pub tail_bytes_max: usize,
    /// The most idempotent producers to remember.
    pub producers_max: usize,
    /// The size at which a new segment begins, in bytes.
    pub segment_bytes: u64,
    /// The space to reserve after the end of the log, in bytes; 0 for none.
    pub preallocate_bytes: u64,
    /// Whether the configuration names no other node. Missing synced data is then an error, because no other voter can restore it.
    pub is_only_voter: bool,
}

/// The recovery of a directory, without I/O.
///
/// The driver calls [`Recovery::demand`] and carries out the answer, until it gets [`Demand::Finished`].
#[derive(Debug)]
pub struct Recovery {
    options: RecoveryOptions,
    files: LiteMap<FileName, u64>,
    phase: Phase,
    demanded: Option<FileRange>,
    supplied: Option<Bytes>,
    texts: Texts,
    /// `None` in an audit that ignores the snapshots.
    search: Option<Search>,
    scan: Scan,
    dispute: Dispute,
    survey: Survey,
    voters: VoterEvidence,
    cuts: Vec<Cut>,
    aside: Vec<Aside>,
    recovering: Option<Epoch>,
    /// Whether an operator has decided that the node goes on with its valid records.
    is_loss_accepted: bool,
    stops_at_holes: bool,
    /// The offset from whose segment on nothing is skipped.
    reads_from: Option<Offset>,
}

/// The current phase.
#[derive(Debug)]
enum Phase {
    /// Reads the small files; the next one has this index.
    Texts(usize),
    Snapshots,
    Skip(Skip),
    /// Reads the batches.
    Scan,
    Survey,
    /// Compares the index files with the batches.
    Indexes(Indexes),
    /// Repairs the directory.
    Repair(VecDeque<FileOp>),
}

/// The content of the small files.
#[derive(Debug, Default)]
struct Texts {
    meta: Option<MetaProperties>,
    quorum: Option<QuorumState>,
    synced: Synced,
    committed: Offset,
    marker: Option<Marker>,
    /// Whether the marker of R11 is unreadable. Recovery must then assume that synced data is missing.
    is_marker_lost: bool,
    checkpoint: Option<EpochIndex>,
    /// Whether `partition.metadata` contains the topic's id.
    is_topic_named: bool,
    /// The recovery point that an accepted loss overrules.
    overruled_point: Offset,
    /// The start of the log by the epoch checkpoint, if an accepted loss overrules that file.
    overruled_start: Option<Offset>,
    /// The files that cannot be read, and that the repairs set aside.
    unusable: Vec<(FileName, String)>,
}

impl Recovery {
    /// Starts with the files of the directory and their lengths.
    pub fn new(listing: &[(FileName, u64)], options: RecoveryOptions, settings: SnapshotSettings) -> Recovery {
        let mut recovery = Recovery::ignoring_snapshots(listing, options);
        recovery.scan.read_bytes = settings.verify_bytes as u64;
        Recovery { search: Some(Search::new(&recovery.files, recovery.scan.start(), settings)), ..recovery }
    }

    /// For the simulator's audits of the newest segments, which no snapshot covers. No node starts from the result.
    pub(crate) fn ignoring_snapshots(listing: &[(FileName, u64)], options: RecoveryOptions) -> Recovery {
        let files: LiteMap<FileName, u64> = listing.iter().copied().collect();
        Recovery {
            scan: Scan::new(&files, Offset::ZERO, &options),
            search: None,
            options,
            files,
            phase: Phase::Texts(0),
            demanded: None,
            supplied: None,
            texts: Texts::default(),
            dispute: Dispute::None,
            voters: VoterEvidence::default(),
            cuts: Vec::new(),
            aside: Vec::new(),
            recovering: None,
            is_loss_accepted: false,
            stops_at_holes: false,
            reads_from: None,
            survey: Survey::default(),
        }
    }

    /// The next step for the driver.
    pub fn demand(&mut self) -> Result<Demand, RecoveryError> {
        self.next_demand().map_err(|refused| refused.error)
    }

    /// As [`Recovery::demand`], with the advice of a refusal.
    pub(crate) fn next_demand(&mut self) -> Result<Demand, Refused> {
        let unanswered = self.demanded.is_some() && self.supplied.is_none();
        assert!(!unanswered, "a range that was demanded is supplied before the next demand");
        self.demanded = None;
        loop {
            let range = match &mut self.phase {
                Phase::Texts(index) => {
                    let index = *index;
                    self.on_text(index)?
                }
                Phase::Snapshots => self.on_snapshots()?,
                Phase::Skip(_) => self.on_skip(),
                Phase::Scan => self.on_scan()?,
                Phase::Survey => {
                    let range = self.survey.next(self.supplied.take(), &mut self.voters);
                    if range.is_none() {
                        self.phase = Phase::Scan;
                    }
                    range
                }
                Phase::Indexes(indexes) => match indexes.next(self.supplied.take()) {
                    Some(range) => Some(range),
                    None => {
                        self.aside = self.plan_aside();
                        self.phase = Phase::Repair(self.plan_repairs());
                        None
                    }
                },
                Phase::Repair(_) => return Ok(self.next_repair()),
            };
            if let Some(range) = range {
                self.demanded = Some(range);
                return Ok(Demand::Read(range));
            }
        }
    }

    /// Takes the bytes of the last requested range.
    pub fn supply(&mut self, mut bytes: Bytes) {
        let demanded = self.demanded.expect("bytes are supplied only after a range was demanded");
        assert!(self.supplied.is_none(), "a range is supplied once");
        bytes.truncate(usize::try_from(demanded.length).unwrap_or(usize::MAX));
        self.supplied = Some(bytes);
    }

    fn plants(&self) -> Plants {
        self.search.as_ref().map_or(Plants::NONE, |search| search.found.settings.plants)
    }

    /// The result, after [`Demand::Finished`].
    pub fn finish(self) -> (Recovered, Layout) {
        let Phase::Repair(repairs) = &self.phase else { panic!("recovery is finished only after it says so") };
        assert!(repairs.is_empty(), "recovery is finished only when every repair is done");
        // A snapshot gets its final name only when it is durable, and is never changed.
        let skipped_end = self.search.as_ref().map_or(Offset::ZERO, |search| search.found.skipped_end);
        let is_durable = |file: &FileName| match *file {
            FileName::Segment(base) | FileName::Index(base) | FileName::TimeIndex(base) => base < skipped_end,
            file => matches!(file, FileName::Snapshot(_)),
        };
        let kept = self.files.keys().copied().filter(|file| !is_durable(file)).collect();
        let (start, end) = (self.scan.start(), self.scan.end());
        let recovery_point = self.texts.synced.point().unwrap_or(Offset::ZERO);
        let settings =
            Settings { segment_bytes: self.options.segment_bytes, preallocate_bytes: self.options.preallocate_bytes };
        let snapshot = |(&file, &length): (&FileName, &u64)| match file {
            FileName::Snapshot(id) => Some((id, SnapshotFile { bytes: length, written: Timestamp(0) })),
            _ => None,
        };
        let searched = self.search.as_ref().map(|search| search.found.clone());
        let snapshots = FoundSnapshots {
            beginning: self.scan.beginning,
            committed: self.texts.committed.min(end),
            has_older_voters: self.voters.are_older,
            has_recovery_point: self.texts.synced.point().is_some(),
            ..searched.unwrap_or_else(|| FoundSnapshots::none(SnapshotSettings::default(), start))
        };
        let found = Found {
            start,
            segments: self.scan.segments,
            epochs: self.scan.epochs.clone(),
            recovery_point,
            committed: self.texts.committed.min(end),
            has_older_voters: self.voters.are_older,
            snapshots: self
                .search
                .map_or_else(|| self.files.iter().filter_map(snapshot).collect(), |search| search.found.files),
            kept,
        };
        let recovered = Recovered {
            meta: self.texts.meta.expect("invariant: no recovery finishes without meta.properties"),
            quorum: self.texts.quorum,
            start,
            flushed: if self.recovering.is_some() { start } else { recovery_point.clamp(start, end) },
            end,
            epochs: self.scan.epochs,
            producers: self.scan.producers,
            tail: self.scan.tail.into(),
            cold: self.scan.cold,
            controls: self.scan.controls,
            recovering: self.recovering,
            cuts: self.cuts,
            snapshots,
        };
        (recovered, Layout::recover(settings, found))
    }

    /// Returns the next repair, and updates the list of files.
    fn next_repair(&mut self) -> Demand {
        let Phase::Repair(repairs) = &mut self.phase else { return Demand::Finished };
        let Some(op) = repairs.pop_front() else {
            return Demand::Finished;
        };
        match &op {
            FileOp::Remove { file } => drop(self.files.remove(file)),
            FileOp::Rename { from, to } => {
                self.files.remove(from);
                self.files.insert(*to, 0);
            }
            FileOp::Write { file, .. } => drop(self.files.insert(*file, 0)),
            _ => {}
        }
        Demand::File(op)
    }

    /// Reads a small file, or moves on to the next one.
    fn on_text(&mut self, index: usize) -> Result<Option<FileRange>, Refused> {
        let Some(&file) = TEXTS.get(index) else {
            self.judge_missing_point();
            self.phase = Phase::Snapshots;
            return Ok(None);
        };
        self.phase = Phase::Texts(index + 1);
        let Some(&length) = self.files.get(&file) else {
            if file == FileName::MetaProperties {
                let reason = "expected a formatted directory, found no such file".to_string();
                return Err(self.refuse_to_guess(file, TextError { at: 0, reason }));
            }
            return Ok(None);
        };
        let Some(bytes) = self.supplied.take() else {
            self.phase = Phase::Texts(index);
            return Ok(Some(FileRange { file, at: 0, length: length.min(TEXT_BYTES_MAX) }));
        };
        self.read_text(file, &bytes)?;
        Ok(None)
    }

    fn read_text(&mut self, file: FileName, bytes: &Bytes) -> Result<(), Refused> {
        let refuse = |error: TextError| self.refuse_to_guess(file, error);
        match file {
            FileName::MetaProperties => {
                self.texts.meta = Some(checkpoint::read_meta(bytes).map_err(refuse)?);
                self.search.iter_mut().for_each(|it| it.found.own = checkpoint::read_own_properties(bytes));
            }
            // Without the file, a voter knows that it may have forgotten its vote (R11).
            FileName::QuorumState => match QuorumState::parse(bytes) {
                Ok(state) => self.texts.quorum = Some(state),
                Err(error) if self.search.is_none() => return Err(refuse(error)),
                Err(error) => self.texts.unusable.push((file, format!("byte {}: {}", error.at, error.reason))),
            },
            FileName::RecoveryPoint if self.is_loss_accepted => {
                self.texts.overruled_point = checkpoint::read_recovery_point(bytes).ok().flatten().unwrap_or_default();
            }
            // Without the recovery point it is unknown which records were durable, so recovery assumes the worst.
            FileName::RecoveryPoint => match checkpoint::read_recovery_point(bytes) {
                Ok(point) => {
                    self.texts.synced = point.map_or(Synced::Unrecorded, Synced::Below);
                    self.texts.committed = checkpoint::read_committed(bytes).min(point.unwrap_or_default());
                }
                Err(error) => {
                    self.texts.synced = Synced::Unknown;
                    self.cuts.push(unreadable(file, bytes, error, ASSUMES_LOSS));
                }
            },
            FileName::Recovering => match checkpoint::read_marker(bytes) {
                Ok(marker) => self.texts.marker = Some(marker),
                Err(error) => {
                    self.texts.is_marker_lost = !self.is_loss_accepted;
                    self.cuts.push(unreadable(file, bytes, error, ASSUMES_LOSS));
                }
            },
            // The checkpoint is rebuilt from the batches, as in Kafka. Only the comparison with the batches is lost.
            FileName::LeaderEpochCheckpoint => match checkpoint::read_epochs(bytes) {
                Ok(epochs) => self.texts.checkpoint = Some(epochs),
                Err(error) => self.cuts.push(unreadable(file, bytes, error, "the file is rebuilt from the batches")),
            },
            FileName::PartitionMetadata => self.read_topic(bytes)?,
            FileName::Snapshot(_) => self.read_bootstrap(bytes),
            _ => unreachable!("only small files are read as text"),
        }
        Ok(())
    }

    /// The ids of this node must not be guessed. Only the recovery of a node says what an operator can do.
    fn refuse_to_guess(&self, file: FileName, TextError { at, reason }: TextError) -> Refused {
        if self.search.is_none() {
            return RecoveryError { file, at, reason }.into();
        }
        let reason = format!(
            "{reason}. Put {file} back. If it is lost, and the quorum has other voters, set cluster.id in the properties: the node \
             then writes the file again. The only voter keeps its records if you delete the file, run `storage format \
             --no-initial-controllers`, and then `storage allow-vote`"
        );
        RecoveryError { file, at, reason }.advising([Advice::PutBack])
    }

    /// The node must not append to the log of another topic. (Kafka: `InconsistentTopicIdException`.) An unreadable
    /// file names no topic, and is written again.
    fn read_topic(&mut self, bytes: &[u8]) -> Result<(), Refused> {
        let file = FileName::PartitionMetadata;
        match checkpoint::read_partition_metadata(bytes) {
            Ok((topic_id, at)) if topic_id != self.options.topic_id => {
                let [ours, found] = [self.options.topic_id, topic_id].map(uuid_to_text);
                let mut reason = format!("expected topic_id: {ours}, found {found}");
                if self.search.is_some() {
                    reason += &format!(". If the log is this quorum's, delete {file}: the node writes it again");
                }
                Err(RecoveryError { file, at, reason }.advising([Advice::Delete(file)]))
            }
            Ok(_) => {
                self.texts.is_topic_named = true;
                Ok(())
            }
            Err(error) => {
                self.cuts.push(unreadable(file, bytes, error, "the file is written again"));
                Ok(())
            }
        }
    }

    fn on_snapshots(&mut self) -> Result<Option<FileRange>, Refused> {
        if let Some(search) = &mut self.search
            && let Some(range) = search.next(self.supplied.take())?
        {
            return Ok(Some(range));
        }
        self.note_voters();
        self.check_beginning()?;
        self.begin_scan(self.scan.start());
        self.phase = Phase::Skip(Skip::default());
        Ok(None)
    }

    fn on_skip(&mut self) -> Option<FileRange> {
        let own_end = self.newest_snapshot().filter(|newest| newest.state.is_some()).map(|newest| newest.id.end);
        let checkpoint = self.texts.checkpoint.as_ref().filter(|epochs| epochs.epoch_at(self.scan.start()).is_some());
        let own_end = own_end.filter(|_| self.texts.synced != Synced::Unknown);
        let own_end = own_end.map(|end| self.reads_from.map_or(end, |from| end.min(from + 1)));
        if let (Phase::Skip(skip), Some(search), Some(end), Some(epochs)) =
            (&mut self.phase, &mut self.search, own_end, checkpoint)
        {
            let range = skip.next(self.supplied.take(), self.scan.files_below(end), &self.files, epochs);
            if range.is_some() {
                return range;
            }
            self.scan.skip(std::mem::take(&mut skip.segments), epochs);
            search.found.skipped_end = self.scan.end();
        }
        self.phase = Phase::Scan;
        None
    }

    fn on_scan(&mut self) -> Result<Option<FileRange>, Refused> {
        let range = self.scan.step(self.supplied.take(), self.texts.checkpoint.as_ref())?;
        if range.is_some() || self.disputes_checkpoint() {
            return Ok(range);
        }
        self.judge_disputed_batch();
        self.judge_damage_without_point();
        self.note_voters();
        if self.begins_survey() {
            return Ok(None);
        }
        self.check_bootstrap()?;
        self.check_holes()?;
        if self.scans_again() {
            return Ok(None);
        }
        self.judge()?;
        self.fit_log_to_snapshot();
        self.judge_voters();
        if self.search.as_ref().is_some_and(|search| search.replaces_log) {
            // An interrupted install may leave any of the old segments.
            self.cuts.retain(|cut| cut.below_recovery_point || !matches!(cut.file, FileName::Segment(_)));
            self.cuts.iter_mut().for_each(|cut| cut.end = self.scan.end());
        }
        self.phase = Phase::Indexes(Indexes::new(&self.files, &self.scan.segments));
        Ok(None)
    }
}

/// The report of a small file that cannot be read, with the consequence.
fn unreadable(file: FileName, bytes: &[u8], error: TextError, consequence: &str) -> Cut {
    Cut {
        file,
        at: error.at,
        bytes: (bytes.len() as u64).saturating_sub(error.at),
        end: Offset::ZERO,
        reason: format!("{}; {consequence}", error.reason),
        below_recovery_point: false,
    }
}

const ASSUMES_LOSS: &str = "the node assumes that synced data is missing";

/// The small files, in the order in which they are read.
const TEXTS: [FileName; 7] = [
    FileName::MetaProperties,
    FileName::PartitionMetadata,
    FileName::RecoveryPoint,
    FileName::QuorumState,
    FileName::Recovering,
    FileName::LeaderEpochCheckpoint,
    FileName::Snapshot(SnapshotId::BOOTSTRAP),
];

/// The most bytes that are read of a small file. This is enough for a checkpoint with millions of epochs.
const TEXT_BYTES_MAX: u64 = 64 << 20;
