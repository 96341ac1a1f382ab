//! Keeps a copy of the bytes that recovery cuts off the log.
//!
//! Recovery takes damage above the recovery point for an unfinished write. If that was wrong, the copy is all that this
//! node has of the records behind the damage.

use std::fs::{self, File};
use std::io::Write;
use std::path::Path;

use crate::log::recovery::Cut;
use crate::log::{FileName, FileRange};
use crate::server::console::{Console, Level};
use crate::server::data::files::{DataDirectory, FileError, create_directory, failed, sync_directory};
use crate::server::data::snapshots::{SOURCE, stray_folder};

/// Copies the cut parts of segments into a new folder, durably, and logs that. A node whose disk is full starts without the copy.
pub(super) fn set_aside(cuts: &[Cut], directory: &DataDirectory, console: &Console) {
    let (folder, mut room) = (stray_folder(directory), KEPT_BYTES_MAX);
    for cut in cuts.iter().filter(|cut| matches!(cut.file, FileName::Segment(_)) && cut.bytes > 0) {
        let Cut { file, at, .. } = *cut;
        let name = file.to_string();
        let copy = folder.join(format!("{}.from-byte-{at}", name.rsplit('/').next().unwrap_or(&name)));
        let length = cut.bytes.min(room);
        room -= length;
        let rest = match cut.bytes - length {
            0 => String::new(),
            rest => format!(". The last {rest} bytes are not kept, because the limit is {} MiB", KEPT_BYTES_MAX >> 20),
        };
        let what = match write_copy(directory, FileRange { file, at, length }, &copy) {
            Ok(()) => format!("The bytes of {file} from byte {at} on are kept in {}{rest}", copy.display()),
            Err(error) => {
                let _ = (fs::remove_file(&copy), fs::remove_dir(&folder));
                format!("The bytes of {file} from byte {at} on cannot be kept: {error}")
            }
        };
        console.log(Level::Warn, SOURCE, what);
    }
}

/// Leaves out the zeros of the reserved space.
fn write_copy(directory: &DataDirectory, range: FileRange, copy: &Path) -> Result<(), FileError> {
    let bytes = directory.read(range)?.unwrap_or_default();
    let length = bytes.iter().rposition(|byte| *byte != 0).map_or(0, |last| last + ZEROS_KEPT).min(bytes.len());
    let folder = copy.parent().expect("invariant: the copy is in a folder");
    create_directory(folder)?;
    let written = File::create(copy).and_then(|mut new| new.write_all(&bytes[..length]).and_then(|()| new.sync_all()));
    written.map_err(|source| failed("write", copy, source))?;
    sync_directory(folder)
}

/// The most bytes that one start keeps, 256 MiB.
const KEPT_BYTES_MAX: u64 = 256 << 20;

/// The last batch may end with zeros, so this many of them stay in a copy.
const ZEROS_KEPT: usize = 64 << 10;
