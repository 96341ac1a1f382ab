//! At rest a node's files say one thing, in Kafka's own layout, and nothing is left over.
//!
//! Judged in a calm, after a truncation, after some starts and after a clean stop, when no file operation is on its way, from the
//! bytes of all files:
//! - segments are named after their first offset, follow one another without a gap, and only the last one has anything
//!   behind its batches: reserved space that Kafka's reader takes for the end of the log, no more than may be reserved ahead,
//!   and none after a clean stop;
//! - no segment is larger than `segment.bytes` unless one batch alone is, and segments roll only when they must (a cut may
//!   leave a segment that its successor no longer fits behind, so one more may be early for each cut and each start, and
//!   each snapshot may end one);
//! - `leader-epoch-checkpoint` lists exactly the epochs of the batches, from the record before the start on;
//! - the recovery point lies in the log, after a clean stop at its end, and the running process has appended at most
//!   `recovery_point_bytes` after it; the records that the same file calls committed end no later;
//! - index files belong to segments, a sealed segment has those that Kafka would have written (a cut may forget the time of
//!   one), and each entry is true;
//! - `quorum-state` is of version 0, Kafka's format for a static voter set;
//! - `partition.metadata` and `meta.properties` name the topic and the node; no temporary file is there, except
//!   that of a download under way.
//!
//! A damaged disk is judged once its node has made up for the damage.
//!
//! Source: Kafka's `LogManager`, `LogSegment.append`, `OffsetIndex`, `TimeIndex`, `LeaderEpochCheckpointFile`.

mod indexes;

use std::borrow::Cow;
use std::fmt::Write;

use bytes::Bytes;
use litemap::LiteMap;

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::storage::Kind;
use crate::check::storage::files_are_in_order::indexes::{
    offset_index_is_true, time_index_is_true, time_indexes_are_there,
};
use crate::check::{BuiltIn, Damage, Description, Evidence, FilesAtRest, IdleReason, Interests, MarkLog, Violation};
use crate::ids::{Epoch, Offset};
use crate::log::FileName;
use crate::raft::note::{Note, SnapshotNote};
use crate::record::BatchHeader;
use crate::time::Timestamp;

#[derive(Debug, Default)]
pub struct FilesAreInOrder {
    looked: u64,
    /// How often each node has cut its log, or may have: when it diverged, and at every start.
    cuts: LiteMap<usize, usize>,
    /// For each node, the offset from which the running process has appended all records.
    appended_from: LiteMap<usize, Offset>,
    /// For each node, whether it fetches a snapshot.
    downloads: LiteMap<usize, bool>,
}

/// A segment as its file has it.
struct Segment {
    base: Offset,
    batches: Vec<StoredBatch>,
    /// Bytes of the batches.
    bytes: u64,
}

/// A batch of a segment, with only the fields against which the indexes and checkpoints are checked.
struct StoredBatch {
    base: Offset,
    end: Offset,
    epoch: Epoch,
    /// The time of its newest record.
    time: Timestamp,
    /// The place of its first byte in the file.
    position: u64,
    bytes: u64,
}

impl Segment {
    fn end(&self) -> Offset {
        self.batches.last().map_or(self.base, |batch| batch.end)
    }

    /// The batch whose last record has this offset, relative to the segment.
    fn batch_that_ends_with(&self, last: u32) -> Option<&StoredBatch> {
        let found = self.batches.binary_search_by_key(&(u64::from(last) + 1), |batch| batch.end - self.base);
        found.ok().map(|index| &self.batches[index])
    }
}

impl BuiltIn for FilesAreInOrder {
    const DESCRIPTION: Description = Description {
        name: "files_are_in_order",
        statement: "When a node is idle or stopped, its files have Kafka's format, agree with one another, and no \
                    temporary file is left (LogManager, LogSegment).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some(
            "it demands the segment sizes and the recovery point of kraftbed's own log, and no task that is \
             left for later",
        ),
        not_for_libraries: Some("a library's files have a layout of their own"),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::SHELVED
            | Interests::NOTED
            | Interests::STARTED
            | Interests::SNAPSHOT_NAMED
            | Interests::SNAPSHOT_NOTED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let cuts = self.cuts.entry(node).or_default();
        let appended_from = self.appended_from.entry(node).or_default();
        let is_downloading = self.downloads.entry(node).or_default();
        match seen.observation.what {
            ObservedEvent::SnapshotNamed { .. } => *cuts += 1,
            ObservedEvent::SnapshotNoted(SnapshotNote::Downloading { .. }) => *is_downloading = true,
            ObservedEvent::SnapshotNoted(SnapshotNote::Abandoned { .. } | SnapshotNote::Installing { .. }) => {
                *is_downloading = false
            }
            _ => {}
        }
        let disk = match seen.observation.what {
            ObservedEvent::Started { recovered, .. } => {
                (*cuts, *appended_from, *is_downloading) = (*cuts + 1, recovered.end, false);
                return Ok(());
            }
            ObservedEvent::Noted(&Note::Diverged { keep }) => {
                (*cuts, *appended_from) = (*cuts + 1, keep.min(*appended_from));
                return Ok(());
            }
            ObservedEvent::Shelved(disk) => disk,
            _ => return Ok(()),
        };
        let view = seen.observation.disks.of(node);
        let damage = view.map(|disk| disk.damage);
        // A node that votes again must have removed its marker.
        let has_recovered = damage == Some(Damage::Marked) && seen.state().is_some_and(|state| !state.withholds_vote);
        if damage != Some(Damage::None) && !has_recovered {
            return Ok(());
        }
        self.looked += 1;
        let start = seen.state().map_or(Offset::ZERO, |state| state.log_start);
        segments(disk)
            .and_then(|segments| {
                look(disk, &segments, *cuts, *appended_from, *is_downloading)?;
                let is_static = seen.ledger.node(node).is_none_or(|mirror| mirror.kraft_version() == 0);
                if is_static && seen.ledger.voter_records().is_empty() {
                    quorum_state_is_static(disk)?;
                }
                start_and_epochs_fit(disk, &segments, start, view.map_or(MarkLog::EMPTY, |disk| disk.log))
            })
            .or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.looked
    }
}

fn look(
    disk: &FilesAtRest<'_>,
    segments: &[Segment],
    cuts: usize,
    appended_from: Offset,
    is_downloading: bool,
) -> Result<(), Kind> {
    segments.iter().try_for_each(|segment| tail_is_reserved(disk, segment))?;
    names_are_known(disk, segments, is_downloading)?;
    segments_roll_when_they_must(disk, segments, cuts)?;
    let point = recovery_point_in_the_log(disk, segments)?;
    recovery_point_follows(disk, segments, point, appended_from)?;
    let finished = if is_closed(disk) { segments.len() } else { segments.len().saturating_sub(1) };
    for (index, segment) in segments.iter().enumerate() {
        let rest = if index < finished { IdleReason::Closed } else { IdleReason::Calm };
        offset_index_is_true(disk, segment, rest)?;
        time_index_is_true(disk, segment)?;
    }
    time_indexes_are_there(disk, &segments[..finished], cuts)?;
    for (file, line) in disk.owed {
        let file = *file;
        let text = text(disk, file).ok_or(Kind::FileMissing { file })?;
        if !text.lines().any(|found| found == line) {
            return Err(Kind::LineMissing { file, line: line.clone(), text: text.into() });
        }
    }
    Ok(())
}

/// The segments, in the order of their offsets, each whole and one after another.
fn segments(disk: &FilesAtRest<'_>) -> Result<Vec<Segment>, Kind> {
    let mut segments: Vec<Segment> = Vec::new();
    let files = disk.files.iter().filter_map(|(file, bytes)| match file {
        FileName::Segment(base) => Some((*base, *file, bytes)),
        _ => None,
    });
    for (base, file, bytes) in files {
        let mut segment = Segment { base, batches: Vec::with_capacity(16), bytes: 0 };
        for header in BatchHeader::of_valid_batches(bytes) {
            if header.base_offset != segment.end() {
                let (offset, end_offset) = (header.base_offset, segment.end());
                return Err(Kind::SegmentGapInside { file, offset, end_offset });
            }
            let (base, end, bytes) = (header.base_offset, header.end(), header.batch_bytes() as u64);
            let (epoch, time) = (header.leader_epoch, header.max_timestamp);
            segment.batches.push(StoredBatch { base, end, epoch, time, position: segment.bytes, bytes });
            segment.bytes += bytes;
        }
        match segments.last() {
            Some(before) if before.end() != base => {
                return Err(Kind::SegmentGapBefore { file, end_offset: before.end() });
            }
            Some(_) | None => segments.push(segment),
        }
    }
    let sealed = segments.split_last().map(|(_, sealed)| sealed).unwrap_or_default();
    match sealed.iter().find(|segment| segment.batches.is_empty()) {
        Some(empty) => Err(Kind::SegmentEmpty { file: FileName::Segment(empty.base) }),
        None => Ok(segments),
    }
}

/// Behind the batches of the last segment there may be reserved space; nothing else anywhere.
///
/// It consists of zeros but for its first twelve bytes, which Kafka's reader takes for the front of a batch: it ends quietly
/// where that batch would be longer than the file. (Kafka: `FileLogInputStream.nextBatch`.)
fn tail_is_reserved(disk: &FilesAtRest<'_>, segment: &Segment) -> Result<(), Kind> {
    let file = FileName::Segment(segment.base);
    let tail = bytes(disk, file).map(|bytes| &bytes[segment.bytes as usize..]).unwrap_or_default();
    let last_segment = disk.files.iter().rev().find(|(name, _)| matches!(name, FileName::Segment(_)));
    let is_active = last_segment.is_some_and(|(name, _)| *name == file) && !is_closed(disk);
    let reserved = if is_active { disk.preallocate_bytes } else { 0 };
    match () {
        () if tail.len() as u64 > reserved => {
            Err(Kind::SegmentTailLong { file, bytes: tail.len(), allowed_bytes: reserved })
        }
        () if !are_zeros(tail.get(12..).unwrap_or_default()) => Err(Kind::SegmentTailNotZero { file }),
        () if tail.len() > 17 && claimed_length(tail) <= tail.len() as u64 => Err(Kind::SegmentTailFailsTools { file }),
        () => Ok(()),
    }
}

/// Without an early exit, the loop takes many bytes at a time.
fn are_zeros(bytes: &[u8]) -> bool {
    bytes.iter().fold(0, |all, byte| all | byte) == 0
}

/// How long the batch at the front of these bytes says it is, at least 18 of them.
fn claimed_length(bytes: &[u8]) -> u64 {
    let length = i32::from_be_bytes(bytes[8..12].try_into().expect("invariant: four bytes"));
    12 + u64::try_from(length).unwrap_or(0)
}

/// No file but those that a log at rest has.
fn names_are_known(disk: &FilesAtRest<'_>, segments: &[Segment], is_downloading: bool) -> Result<(), Kind> {
    let has_segment = |base: Offset| segments.iter().any(|segment| segment.base == base);
    for (file, _) in disk.files {
        let is_known = match *file {
            FileName::Index(base) | FileName::TimeIndex(base) => has_segment(base),
            FileName::FetchedSnapshot => is_downloading,
            FileName::Temporary(_) | FileName::Recovering | FileName::TakenSnapshot => false,
            _ => true,
        };
        if !is_known {
            return Err(Kind::FileLeftOver { file: *file });
        }
    }
    Ok(())
}

fn segments_roll_when_they_must(disk: &FilesAtRest<'_>, segments: &[Segment], cuts: usize) -> Result<(), Kind> {
    let large = |segment: &&Segment| segment.batches.len() > 1 && segment.bytes > disk.segment_bytes;
    if let Some(large) = segments.iter().find(large) {
        let (file, bytes, allowed_bytes) = (FileName::Segment(large.base), large.bytes, disk.segment_bytes);
        return Err(Kind::SegmentTooLarge { file, bytes, allowed_bytes });
    }
    let would_fit = |pair: &&[Segment]| {
        let first = pair[1].batches.first().map_or(u64::MAX, |batch| batch.bytes);
        pair[0].bytes.saturating_add(first) <= disk.segment_bytes
    };
    let early: Vec<&[Segment]> = segments.windows(2).filter(would_fit).collect();
    match early.first().filter(|_| early.len() > cuts) {
        None => Ok(()),
        Some(pair) => {
            let (segments, file, bytes) = (early.len(), FileName::Segment(pair[0].base), pair[0].bytes);
            Err(Kind::SegmentsRolledEarly { segments, file, bytes })
        }
    }
}

/// The log starts with the first segment, and `leader-epoch-checkpoint` is as the batches have it. It begins with the epoch of
/// the record before the start, unless a fault has removed that file. `log` has the batches before the segments that are shown.
fn start_and_epochs_fit(
    disk: &FilesAtRest<'_>,
    segments: &[Segment],
    start: Offset,
    log: &MarkLog,
) -> Result<(), Kind> {
    let shown = segments.first().map_or(start, |first| first.base);
    if start > Offset::ZERO && shown != start {
        return Err(Kind::StartNotInFiles { start_offset: start, first_offset: shown });
    }
    let listed = |from: Offset| {
        let (mut starts, mut index) = (Vec::new(), log.partition_point(|mark| mark.end <= from));
        while let Some(first) = log.get(index).filter(|first| first.base < shown) {
            starts.push((first.epoch, first.base.max(from)));
            index = log.partition_point(|mark| mark.epoch <= first.epoch).max(index + 1);
        }
        let epochs = segments.iter().flat_map(|segment| segment.batches.chunk_by(|one, next| one.epoch == next.epoch));
        starts.extend(epochs.map(|batches| (batches[0].epoch, batches[0].base)));
        starts.dedup_by_key(|(epoch, _)| *epoch);
        starts.iter().fold(format!("0\n{}\n", starts.len()), |mut text, (epoch, start)| {
            writeln!(text, "{epoch} {start}").expect("invariant: a string takes any text");
            text
        })
    };
    let owed = listed(Offset(start.0.saturating_sub(1)));
    match text(disk, FileName::LeaderEpochCheckpoint) {
        None if owed == "0\n0\n" => Ok(()),
        Some(found) if found == owed || found == listed(start) => Ok(()),
        found => Err(Kind::EpochsListedWrongly { found: found.unwrap_or_default().into(), owed }),
    }
}

/// With voters from the configuration, Kafka writes version 0 of `quorum-state`, and releases before KIP-853 read no other.
fn quorum_state_is_static(disk: &FilesAtRest<'_>) -> Result<(), Kind> {
    let is_static = |text: &str| text.contains(r#""currentVoters":["#) && text.contains(r#""data_version":0"#);
    match text(disk, FileName::QuorumState).filter(|text| !is_static(text)) {
        Some(text) => Err(Kind::QuorumStateNotStatic { text: text.into() }),
        None => Ok(()),
    }
}

/// The recovery point; 0 if there is none.
fn recovery_point_in_the_log(disk: &FilesAtRest<'_>, segments: &[Segment]) -> Result<Offset, Kind> {
    let end = segments.last().map_or(Offset::ZERO, Segment::end);
    let Some(text) = text(disk, FileName::RecoveryPoint) else {
        return match is_closed(disk) && end > Offset::ZERO {
            true => Err(Kind::RecoveryPointMissing {}),
            false => Ok(Offset::ZERO),
        };
    };
    let Some(point) = recovery_point_in(&text) else {
        return Err(Kind::RecoveryPointUnreadable { text: text.into() });
    };
    match () {
        () if point > end => Err(Kind::RecoveryPointPastLog { offset: point, end_offset: end }),
        () if is_closed(disk) && point < end => Err(Kind::RecoveryPointBelowEnd { offset: point, end_offset: end }),
        () => Ok(point),
    }
}

/// The point in the text of its file; `None` unless a node may write that text.
fn recovery_point_in(text: &str) -> Option<Offset> {
    let offset = |line: &str, name: &str| line.strip_prefix(name)?.parse().ok().map(Offset);
    let point_of = |line| offset(line, "__cluster_metadata 0 ");
    match text.split('\n').collect::<Vec<_>>()[..] {
        ["0", "1", point, ""] => point_of(point),
        ["0", "2", point, committed, ""] => {
            let committed = offset(committed, "kraftbed.committed 0 ")?;
            point_of(point).filter(|point| committed <= *point)
        }
        _ => None,
    }
}

/// Recovery notices a loss of synced records only below the recovery point (R11). Each process counts its own appends.
fn recovery_point_follows(
    disk: &FilesAtRest<'_>,
    segments: &[Segment],
    point: Offset,
    appended_from: Offset,
) -> Result<(), Kind> {
    let batches = segments.iter().flat_map(|segment| &segment.batches);
    let after = batches.filter(|batch| batch.base >= point.max(appended_from));
    let (bytes, allowed_bytes) = (after.map(|batch| batch.bytes).sum(), disk.recovery_point_bytes);
    if bytes > allowed_bytes { Err(Kind::RecoveryPointLags { offset: point, bytes, allowed_bytes }) } else { Ok(()) }
}

fn is_closed(disk: &FilesAtRest<'_>) -> bool {
    disk.rest == IdleReason::Closed
}

fn bytes<'a>(disk: &FilesAtRest<'a>, file: FileName) -> Option<&'a Bytes> {
    disk.files.iter().find(|(name, _)| *name == file).map(|(_, bytes)| bytes)
}

fn text<'a>(disk: &FilesAtRest<'a>, file: FileName) -> Option<Cow<'a, str>> {
    bytes(disk, file).map(|bytes| String::from_utf8_lossy(bytes))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::ids::Epoch;
    use crate::record::BatchBuilder;
    use crate::time::Timestamp;

    const CHECKPOINT: FileName = FileName::LeaderEpochCheckpoint;
    const POINT: FileName = FileName::RecoveryPoint;

    fn batch(base: u64, epoch: u32) -> Vec<u8> {
        let mut builder = BatchBuilder::new(Timestamp(1_000 + base as i64));
        builder.push(None, Some(&[7; 60]));
        let batch = builder.build().stamped(Offset(base), Epoch(epoch));
        [&batch.encode_header()[..], &batch.body].concat()
    }

    /// Space that Kafka's reader does not look into.
    fn reserved(bytes: usize) -> Vec<u8> {
        [&[0; 8][..], &i32::MAX.to_be_bytes(), &vec![0; bytes - 12]].concat()
    }

    fn log(base: u64) -> FileName {
        FileName::Segment(Offset(base))
    }

    fn times(base: u64, offset: u64) -> (FileName, Vec<u8>) {
        let time = 1_000 + (base + offset) as i64;
        let entry = [time.to_be_bytes().as_slice(), (offset as u32).to_be_bytes().as_slice()].concat();
        (FileName::TimeIndex(Offset(base)), entry)
    }

    /// Two segments of two batches and one.
    fn tidy() -> Vec<(FileName, Vec<u8>)> {
        vec![
            (POINT, b"0\n1\n__cluster_metadata 0 3\n".to_vec()),
            (CHECKPOINT, b"0\n2\n1 0\n4 2\n".to_vec()),
            (FileName::PartitionMetadata, b"version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAQ".to_vec()),
            (log(0), [batch(0, 1), batch(1, 1)].concat()),
            (log(2), [batch(2, 4), reserved(40)].concat()),
            times(0, 1),
        ]
    }

    fn judged(files: &[(FileName, Vec<u8>)], rest: IdleReason) -> Result<(), Violation> {
        judged_with(files, rest, 300)
    }

    fn judged_with(files: &[(FileName, Vec<u8>)], rest: IdleReason, segment_bytes: u64) -> Result<(), Violation> {
        let mut files: Vec<_> = files.iter().map(|(file, bytes)| (*file, Bytes::copy_from_slice(bytes))).collect();
        files.sort_by_key(|(file, _)| *file);
        let owed = [(FileName::PartitionMetadata, "topic_id: AAAAAAAAAAAAAAAAAAAAAQ".to_owned())];
        let disk = FilesAtRest {
            files: &files,
            rest,
            segment_bytes,
            preallocate_bytes: 64,
            // The limit matters only to the tests that write a recovery point.
            recovery_point_bytes: if files.iter().any(|(file, _)| *file == POINT) { 300 } else { u64::MAX },
            owed: &owed,
        };
        let mut stage = Stage::of(FilesAreInOrder::default(), 1);
        stage.start(0).unwrap();
        stage.see(0, ObservedEvent::Shelved(&disk))
    }

    /// The violation that follows when one of the correct files has this content instead.
    fn spoiled(file: FileName, bytes: &[u8]) -> String {
        let mut files = tidy();
        files.retain(|(name, _)| *name != file);
        files.push((file, bytes.to_vec()));
        judged(&files, IdleReason::Calm).unwrap_err().message
    }

    #[test]
    fn a_recovery_point_that_stays_behind() {
        let message = spoiled(POINT, b"0\n1\n__cluster_metadata 0 0\n");
        assert_eq!(message, "node 0 has flushed 387 bytes beyond its recovery point 0, the limit is 300");
    }

    #[test]
    fn a_quorum_state_of_dynamic_voters() {
        let message = spoiled(FileName::QuorumState, br#"{"leaderId":1,"leaderEpoch":4,"data_version":1}"#);
        assert!(message.starts_with("node 0: quorum-state is not of version 0"), "{message}");
    }

    #[test]
    fn tidy_files_are_fine() {
        judged(&tidy(), IdleReason::Calm).unwrap();
        judged(&tidy()[2..3], IdleReason::Calm).unwrap();
    }

    #[test]
    fn whatever_is_left_over_is_found() {
        let temporary = FileName::Temporary(crate::log::file::Replaced::QuorumState);
        assert!(spoiled(temporary, b"").ends_with("is left over"));
        assert!(spoiled(times(1, 0).0, &times(1, 0).1).ends_with("is left over"));
        assert!(spoiled(log(9), &batch(9, 4)).contains("follows a segment that ends at 3"));
        assert!(spoiled(log(2), &[batch(2, 4), vec![1; 40]].concat()).contains("other bytes than zeros"));
        assert!(spoiled(log(2), &[batch(2, 4), vec![0; 18]].concat()).contains("Kafka's tools fail"));
        assert!(spoiled(log(2), &[batch(2, 4), vec![0; 65]].concat()).contains("the limit is 64"));
        assert!(spoiled(log(0), &[batch(0, 1), batch(1, 1), vec![0]].concat()).contains("the limit is 0"));
    }

    #[test]
    fn checkpoints_agree_with_the_batches() {
        assert!(spoiled(CHECKPOINT, b"0\n1\n1 0\n").contains("entry 2 is missing, expected \"4 2\""));
        assert!(spoiled(CHECKPOINT, b"0\n3\n1 0\n4 2\n5 3\n").contains("entry 3 is \"5 3\""));
        assert!(spoiled(POINT, b"0\n1\n__cluster_metadata 0 4\n").contains("the log ends at 3"));
        assert!(spoiled(POINT, b"0\n0\n").starts_with("node 0: recovery-point-offset-checkpoint is"));
    }

    #[test]
    fn indexes_are_true_and_complete() {
        assert!(spoiled(times(0, 1).0, &times(0, 2).1).contains("a batch of time 1002"));
        assert!(spoiled(FileName::Index(Offset(0)), &[0, 0, 0, 1, 0, 0, 0, 9]).ends_with("expected none"));
        assert!(spoiled(FileName::Index(Offset(2)), &[0, 0, 0, 1, 0, 0, 0, 9]).contains("at byte 9"));
        let each = |base: u64| (log(base), batch(base, 1));
        let mut files: Vec<_> = (0..5).map(each).collect();
        files.push((CHECKPOINT, b"0\n1\n1 0\n".to_vec()));
        assert!(
            judged_with(&files, IdleReason::Calm, 130).unwrap_err().message.contains("timeindex is missing, one of 4")
        );
    }

    #[test]
    fn a_sealed_segment_of_many_batches_is_indexed() {
        let batches: Vec<Vec<u8>> = (0..40).map(|base| batch(base, 1)).collect();
        let size = batches[0].len();
        let first = 4096 / size + 1;
        let entry = |index: usize| [(index as u32).to_be_bytes(), ((index * size) as u32).to_be_bytes()].concat();
        let index = FileName::Index(Offset(0));
        let files = |index_bytes: Option<Vec<u8>>| {
            let mut files = vec![
                tidy()[2].clone(),
                (CHECKPOINT, b"0\n1\n1 0\n".to_vec()),
                (log(0), batches.concat()),
                (log(40), batch(40, 1)),
                times(0, 39),
            ];
            files.extend(index_bytes.map(|bytes| (index, bytes)));
            judged_with(&files, IdleReason::Calm, 40 * size as u64)
        };
        files(Some(entry(first))).unwrap();
        assert!(files(None).unwrap_err().message.ends_with("index is missing"));
        assert!(files(Some(entry(first - 1))).unwrap_err().message.contains("position of entry 1 is "));
        let open = |bytes: Vec<u8>| {
            let files =
                [tidy()[2].clone(), (CHECKPOINT, b"0\n1\n1 0\n".to_vec()), (log(0), batches.concat()), (index, bytes)];
            judged_with(&files, IdleReason::Calm, 40 * size as u64)
        };
        open(entry(7)).unwrap();
        assert!(open([entry(7), entry(7)].concat()).unwrap_err().message.contains("does not ascend"));
    }

    #[test]
    fn what_files_owe_is_in_them() {
        let text = spoiled(FileName::PartitionMetadata, b"version: 0\ntopic_id: somebody else");
        assert!(text.contains("has no line \"topic_id: AAAAAAAAAAAAAAAAAAAAAQ\""), "{text}");
        let files: Vec<_> = tidy().into_iter().filter(|(file, _)| *file != FileName::PartitionMetadata).collect();
        assert!(judged(&files, IdleReason::Calm).unwrap_err().message.ends_with("partition.metadata is missing"));
        assert!(spoiled(times(0, 1).0, &[times(0, 1).1, times(0, 0).1].concat()).contains("does not ascend"));
        let mut files = tidy();
        files.insert(0, (log(0), Vec::new()));
        files.retain(|(file, bytes)| *file != log(0) || bytes.is_empty());
        assert!(judged(&files, IdleReason::Calm).unwrap_err().message.contains("follows a segment that ends at 0"));
    }

    #[test]
    fn a_clean_stop_leaves_nothing_open() {
        assert!(judged(&tidy(), IdleReason::Closed).unwrap_err().message.contains("the limit is 0"));
        let mut files = tidy();
        files.retain(|(file, _)| *file != log(2));
        files.push((log(2), batch(2, 4)));
        judged(&files, IdleReason::Closed).unwrap();
        files.retain(|(file, _)| *file != POINT);
        files.push((POINT, b"0\n1\n__cluster_metadata 0 2\n".to_vec()));
        assert!(judged(&files, IdleReason::Closed).unwrap_err().message.contains("of a clean stop is 2"));
    }

    #[test]
    fn segments_roll_when_they_are_full_and_not_before() {
        let three = [batch(0, 1), batch(1, 1), batch(2, 1)].concat();
        let files = [(log(0), three), (CHECKPOINT, b"0\n1\n1 0\n".to_vec())];
        assert!(judged(&files, IdleReason::Calm).unwrap_err().message.contains("the limit is 300"));
        let each = |base: u64| [(log(base), batch(base, 1)), times(base, 0)];
        let mut files: Vec<_> = (0..3).flat_map(each).collect();
        files.extend([tidy()[2].clone(), (CHECKPOINT, b"0\n1\n1 0\n".to_vec())]);
        assert!(
            judged(&files, IdleReason::Calm)
                .unwrap_err()
                .message
                .contains("2 segments were left before they were full")
        );
        files.retain(|(file, _)| !matches!(file, FileName::Segment(Offset(2)) | FileName::TimeIndex(Offset(2))));
        judged(&files, IdleReason::Calm).unwrap();
    }
}
