//! Protects data when a node starts with snapshots: Kafka's metadata.

use crate::ids::Offset;
use crate::log::{Cleanup, FileRange, FoundSnapshots};
use crate::record::Batches;
use crate::server::console::{Console, Level};
use crate::server::data::files::{DataDirectory, FileError};
use crate::server::data::storage::BOOTSTRAP;
use crate::server::data::stray::SOURCE;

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

/// Warns a lone voter whose segments have all been replaced by a snapshot that ends at `end`.
pub(super) fn warn_of_reuse(end: Offset, console: &Console) {
    let what = format_args!(
        "The log goes on at offset {end}, after the snapshot. If the old segments had records from there on, these are lost, and new \
         records get their offsets"
    );
    console.log(Level::Warn, SOURCE, what);
}
