//! Protects data when a node starts with snapshots: Kafka's metadata, and the files that recovery removes.

#![expect(clippy::disallowed_methods, reason = "files for which a node has no names")]

use std::fs;
use std::path::PathBuf;

use crate::ids::Offset;
use crate::log::file::PARTITION_DIRECTORY;
use crate::log::{Cleanup, Discarded, FileRange, FoundSnapshots};
use crate::record::Batches;
use crate::server::clock::wall;
use crate::server::console::{Console, Level};
use crate::server::data::files::{DataDirectory, FileError, create_directory, failed, sync_directory};
use crate::server::data::storage::BOOTSTRAP;

/// Makes a node take no snapshot of Kafka's log. Kafka would load it in place of the records, and lose its metadata.
pub(super) fn spare_kafkas(
    found: &mut FoundSnapshots,
    directory: &DataDirectory,
    console: &Console,
) -> Result<(), FileError> {
    found.is_kafkas |= found.newest.is_none() && was_formatted_by_kafka(directory)?;
    if found.is_kafkas && found.settings.cleanup == Cleanup::Delete {
        let what = "This directory has Kafka's metadata, which a snapshot of this node would hide. So the node takes none, and does \
                    not clean its log, in spite of kraftbed.log.cleanup=delete";
        console.log(Level::Warn, SOURCE, what);
    }
    Ok(())
}

/// Kafka's tool writes the first metadata records to one of two files.
fn was_formatted_by_kafka(directory: &DataDirectory) -> Result<bool, FileError> {
    let bootstrap = directory.read(FileRange { file: BOOTSTRAP, at: 0, length: u64::MAX })?.unwrap_or_default();
    let has_records = Batches::of(&bootstrap).map_while(Result::ok).any(|batch| !batch.is_control());
    Ok(has_records || directory.root().join("bootstrap.checkpoint").exists())
}

/// Whether the files that recovery removes are kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Keeps {
    All,
    /// Only if something is damaged. Otherwise they are the leftovers of an install, or of cleaning.
    Damaged,
}

/// Links the files that recovery is going to remove into a new folder, durably, and logs them.
pub(super) fn set_aside(
    discarded: &[Discarded],
    keeps: Keeps,
    directory: &DataDirectory,
    console: &Console,
) -> Result<(), FileError> {
    let folder = stray_folder(directory);
    let is_kept = keeps == Keeps::All || discarded.iter().any(|discarded| discarded.is_damaged);
    if discarded.is_empty() || !is_kept {
        tell(discarded, Level::Info, "Removing", console);
        return Ok(());
    }
    create_directory(&folder)?;
    for Discarded { file, .. } in discarded {
        let from = directory.root().join(file.to_string());
        let to = folder.join(from.file_name().expect("invariant: it is a file"));
        // A rename would change the directory before recovery has recorded the loss. Some file systems have no links.
        let copy = |_| fs::copy(&from, &to).and_then(|_| fs::File::open(&to)?.sync_all());
        fs::hard_link(&from, &to).or_else(copy).map_err(|source| failed("set aside", &from, source))?;
    }
    sync_directory(&folder)?;
    tell(discarded, Level::Warn, "Setting aside", console);
    let folder = folder.display();
    let what = format_args!("These files are now in {folder}. The node never reads or removes that folder");
    console.log(Level::Warn, SOURCE, what);
    Ok(())
}

/// A new folder for files that the node does not use.
pub(super) fn stray_folder(directory: &DataDirectory) -> PathBuf {
    // Kafka refuses to start if a folder is not named like a partition. This is its own form for one that is no longer used.
    directory.root().join(format!("{PARTITION_DIRECTORY}.{}-stray", wall().0))
}

/// Warns a lone voter whose segments have all been replaced by a snapshot that ends at `end`.
pub(super) fn warn_of_reuse(end: Offset, console: &Console) {
    let what = format_args!(
        "The log goes on at offset {end}, after the snapshot. If the old segments had records from there on, these are lost, and new \
         records get their offsets"
    );
    console.log(Level::Warn, SOURCE, what);
}

/// Logs one line for each reason.
fn tell(discarded: &[Discarded], level: Level, verb: &str, console: &Console) {
    for alike in discarded.chunk_by(|one, other| one.reason == other.reason) {
        let Discarded { file, reason, .. } = &alike[0];
        let more = if alike.len() > 1 { format!(" and {} more", alike.len() - 1) } else { String::new() };
        console.log(level, SOURCE, format_args!("{verb} {file}{more}: {reason}"));
    }
}

/// The source that the log lines name.
pub(super) const SOURCE: &str = "LogRecovery";
