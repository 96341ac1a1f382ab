//! Reads the nodes' segment files, batch after batch, without the node's own code for its log.

#![expect(clippy::disallowed_methods, reason = "real files are read")]

use std::fs::{self, File};
use std::io::{self, BufReader, ErrorKind, Read};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use bytes::Bytes;

use crate::check::final_state::first_difference;
use crate::ids::Offset;
use crate::log::{FileName, SnapshotId};
use crate::real_quorum::members::{SystemError, system};
use crate::record::{Batches, RecordBatch};

/// The batches of a node's log from one offset (a batch's first) to another, as its files hold them at this moment.
pub fn batches(log_directory: &Path, from: Offset, to: Offset) -> Result<Vec<RecordBatch>, SystemError> {
    let segments: Vec<(Offset, PathBuf)> =
        list(log_directory)?.into_iter().filter_map(|(file, path)| Some((base(file)?, path))).collect();
    let mut found = Vec::new();
    for (index, (base, path)) in segments.iter().enumerate() {
        let is_before = segments.get(index + 1).is_some_and(|(next, _)| *next <= from);
        if is_before || *base >= to {
            continue;
        }
        let bytes = read_from(path, from).map_err(|source| system(path.display().to_string(), source))?;
        let bytes = Bytes::from(bytes);
        // The end of the active segment may be zeros, or be written at this moment.
        let whole = Batches::of(&bytes).map_while(Result::ok);
        found.extend(whole.filter(|batch| batch.base_offset() >= from && batch.end() <= to));
    }
    Ok(found)
}

/// The files of a node that cleans its log.
pub(crate) struct Cleaned {
    /// The base of the first segment.
    pub start: Offset,
    pub batches: Vec<RecordBatch>,
    pub snapshots: Vec<(SnapshotId, Bytes)>,
}

/// Reads all snapshots, and the log up to `to`. Begins again if the node has taken a snapshot or cleaned meanwhile.
pub(crate) fn cleaned(log_directory: &Path, to: Offset) -> Result<Cleaned, SystemError> {
    let read = |files: &[(FileName, PathBuf)]| {
        let start = files.iter().find_map(|(file, _)| base(*file)).unwrap_or_default();
        let mut snapshots = Vec::new();
        for (file, path) in files {
            if let FileName::Snapshot(id) = file {
                let bytes = fs::read(path).map_err(|source| system(path.display().to_string(), source))?;
                snapshots.push((*id, bytes.into()));
            }
        }
        Ok(Cleaned { start, batches: batches(log_directory, start, to)?, snapshots })
    };
    loop {
        let files = list(log_directory)?;
        let found = read(&files);
        if list(log_directory)? == files {
            return found;
        }
    }
}

/// The end of the log in a node's files, if it lies above `from`, which is the first offset of a batch. Otherwise `from`.
pub(crate) fn end(log_directory: &Path, from: Offset) -> Result<Offset, SystemError> {
    let last = list(log_directory)?.iter().rev().find_map(|(file, _)| base(*file)).unwrap_or_default().max(from);
    Ok(batches(log_directory, last, Offset(u64::MAX))?.last().map_or(last, RecordBatch::end))
}

/// A byte of a segment.
pub(crate) struct Place {
    pub file: PathBuf,
    pub at: u64,
    /// The base offset of its batch.
    pub batch: Offset,
}

impl Place {
    /// Flips its lowest bit.
    pub fn flip(&self) -> Result<(), SystemError> {
        let flip = |file: File| {
            let mut byte = [0];
            file.read_exact_at(&mut byte, self.at)?;
            file.write_all_at(&[byte[0] ^ 1], self.at)
        };
        let opened = File::options().read(true).write(true).open(&self.file);
        opened.and_then(flip).map_err(|source| system(self.file.display().to_string(), source))
    }
}

/// The last byte of the batch that ends at `end`; `None` if there is no such batch, or a snapshot has its records.
pub(crate) fn last_uncovered_batch_below(log_directory: &Path, end: Offset) -> Result<Option<Place>, SystemError> {
    let files = list(log_directory)?;
    let is_covered = files.iter().any(|(file, _)| matches!(file, FileName::Snapshot(id) if id.end >= end));
    let segment = files.into_iter().rfind(|(file, _)| base(*file).is_some_and(|base| base < end));
    let Some((_, file)) = segment.filter(|_| !is_covered) else { return Ok(None) };
    let bytes = Bytes::from(fs::read(&file).map_err(|source| system(file.display().to_string(), source))?);
    let below = Batches::of(&bytes).map_while(Result::ok).take_while(|batch| batch.end() <= end);
    let (length, last) =
        below.fold((0, None), |(length, _), batch| (length + batch.size_bytes(), Some(batch.base_offset())));
    Ok(last.map(|batch| Place { file, at: length as u64 - 1, batch }))
}

fn base(file: FileName) -> Option<Offset> {
    if let FileName::Segment(base) = file { Some(base) } else { None }
}

/// The files of the partition, sorted.
fn list(log_directory: &Path) -> Result<Vec<(FileName, PathBuf)>, SystemError> {
    let folder = log_directory.join(PARTITION);
    let refused = |source| system(folder.display().to_string(), source);
    let mut files = Vec::new();
    for entry in fs::read_dir(&folder).map_err(refused)? {
        let entry = entry.map_err(refused)?;
        let name = entry.file_name().into_string().unwrap_or_default();
        files.extend(FileName::parse(&format!("{PARTITION}/{name}")).map(|file| (file, entry.path())));
    }
    files.sort();
    Ok(files)
}

/// A segment without the batches that begin below `from`. These may have a gibibyte, and earlier rounds have read them.
fn read_from(segment: &Path, from: Offset) -> io::Result<Vec<u8>> {
    let mut file = BufReader::new(File::open(segment)?);
    let mut bytes = vec![0; BASE_AND_LENGTH_BYTES];
    loop {
        match file.read_exact(&mut bytes) {
            Err(error) if error.kind() == ErrorKind::UnexpectedEof => return Ok(Vec::new()),
            read => read?,
        }
        let base = u64::from_be_bytes(*bytes.first_chunk().expect("invariant: twelve bytes"));
        let length = u32::from_be_bytes(*bytes.last_chunk().expect("invariant: twelve bytes"));
        if base >= from.0 {
            file.read_to_end(&mut bytes)?;
            return Ok(bytes);
        }
        file.seek_relative(length.into())?;
    }
}

/// Where two nodes' logs differ first, in words.
pub fn difference(one: &[RecordBatch], other: &[RecordBatch], to: Offset) -> Option<String> {
    if let Some((one, other)) = first_difference(one, other) {
        let words = |batch: &RecordBatch| {
            format!(
                "{}..{}@{} crc {:08x}",
                batch.base_offset(),
                batch.end(),
                batch.header.leader_epoch,
                batch.header.crc
            )
        };
        return Some(format!("{} here, {} there", words(one), words(other)));
    }
    let end = |batches: &[RecordBatch]| batches.last().map_or(Offset::ZERO, RecordBatch::end);
    let (one, other) = (end(one), end(other));
    (one != other || one != to).then(|| format!("ends at {one} here, at {other} there, and {to} is committed"))
}

/// The log's directory below a node's `log.dirs`.
const PARTITION: &str = "__cluster_metadata-0";

/// The first two fields of a batch: its base offset, and the number of bytes after them.
const BASE_AND_LENGTH_BYTES: usize = 12;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::Epoch;
    use crate::record::BatchBuilder;
    use crate::time::Timestamp;

    fn batch(text: &str, base: u64, epoch: u32) -> RecordBatch {
        let mut builder = BatchBuilder::new(Timestamp(1));
        builder.push(None, Some(text.as_bytes()));
        builder.build().stamped(Offset(base), Epoch(epoch))
    }

    #[test]
    fn logs_that_differ_are_told_where() {
        let log = [batch("a", 0, 1), batch("b", 1, 1)];
        assert_eq!(difference(&log, &log, Offset(2)), None);
        let other = [batch("a", 0, 1), batch("b", 1, 2)];
        assert!(difference(&log, &other, Offset(2)).is_some_and(|what| what.starts_with("1..2@1 crc ")));
        let shorter = difference(&log, &log[..1], Offset(2));
        assert_eq!(shorter.as_deref(), Some("ends at 2 here, at 1 there, and 2 is committed"));
        assert!(difference(&log, &log, Offset(3)).is_some(), "both lack what is committed");
    }
}
