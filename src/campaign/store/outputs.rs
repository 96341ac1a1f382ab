//! Writes files to places that a user can choose, and decides whether such a file may be replaced.
//!
//! A command may write where there is no file, an empty file, a device, a pipe, or a file that kraftbed has written for the same
//! [`Purpose`]. The command calls [`check`] before its work. [`write()`] checks again, because the work can take hours.
#![expect(clippy::disallowed_methods, reason = "results are files")]

use std::fs::{self, File, Metadata};
use std::io::{self, Read, Write};
use std::os::fd::{AsFd, BorrowedFd};
use std::os::unix::fs::{FileTypeExt, MetadataExt};
use std::path::{Path, PathBuf};

use crate::campaign::store::files::{self, HISTORY, SCENARIO, VERDICT, WriteError};
use crate::campaign::store::purpose::{MARK_BYTES_MAX, Purpose};

/// The thing at a path.
enum Found {
    /// No file, or an empty one. If the path cannot be reached, writing will say why.
    Nothing,
    /// A terminal, a pipe, or a device such as `/dev/null`.
    Device,
    /// This process's standard output or standard error. Opening its path again would empty the file behind it.
    Stream(File),
    Folder,
    /// With its first bytes, if they can be read.
    File(String),
}

/// Refuses a path at which a file for this purpose would destroy another file.
pub(crate) fn check(path: &Path, purpose: Purpose) -> Result<(), WriteError> {
    let expected = format!("no file, an empty one, or kraftbed's earlier {}", purpose.words());
    match find(path) {
        Found::Nothing | Found::Device | Found::Stream(_) => Ok(()),
        Found::Folder => Err(refusal(path, "a folder", &expected)),
        Found::File(_) if is_record_of_run(path) => Err(refusal(path, "a file of a run's result", &expected)),
        Found::File(beginning) if purpose.fits(&beginning) => Ok(()),
        Found::File(_) => Err(refusal(path, "another file", &expected)),
    }
}

/// The same for a file and its companions: files or folders that are written together with it, and have no mark. A companion
/// counts as kraftbed's only beside an earlier file for this purpose.
pub(crate) fn check_with_companions(path: &Path, purpose: Purpose, companions: &[PathBuf]) -> Result<(), WriteError> {
    check(path, purpose)?;
    if is_earlier(path, purpose) { Ok(()) } else { companions.iter().try_for_each(|it| check_unused(it)) }
}

/// Refuses a path at which there is any content.
pub(crate) fn check_unused(path: &Path) -> Result<(), WriteError> {
    let expected = "a name that is free";
    match find(path) {
        Found::File(_) => Err(refusal(path, "another file", expected)),
        Found::Folder if !files::entries(path).is_empty() => Err(refusal(path, "a folder with other files", expected)),
        _ => Ok(()),
    }
}

/// Refuses a file in the place of a folder.
pub(crate) fn check_folder(path: &Path) -> Result<(), WriteError> {
    if path.exists() && !path.is_dir() {
        Err(refusal(path, "a file", "a folder, or a name that is free"))
    } else {
        Ok(())
    }
}

/// Whether kraftbed has written this file for this purpose.
pub(crate) fn is_earlier(path: &Path, purpose: Purpose) -> bool {
    matches!(find(path), Found::File(beginning) if purpose.fits(&beginning))
}

/// Whether the bytes for this path go to another program or a device, so that no file can lie beside them.
pub(crate) fn is_stream(path: &Path) -> bool {
    matches!(find(path), Found::Device | Found::Stream(_))
}

/// Writes a file, and the folders above it, unless [`check`] refuses the path.
pub(crate) fn write(path: &Path, purpose: Purpose, bytes: &[u8]) -> Result<(), WriteError> {
    check(path, purpose)?;
    match find(path) {
        Found::Stream(mut stream) => stream.write_all(bytes).map_err(|error| WriteError::new(path, error)),
        _ => files::put(path, bytes),
    }
}

/// Checks the path, and puts a placeholder into an earlier file, so that it cannot pass for the result of a command that is killed.
pub(crate) fn reserve(path: &Path, purpose: Purpose, placeholder: &[u8]) -> Result<(), WriteError> {
    check(path, purpose)?;
    if is_earlier(path, purpose) {
        // If the file cannot be written, the command says so when it has its result.
        let _ = files::put(path, placeholder);
    }
    Ok(())
}

fn find(path: &Path) -> Found {
    let Ok(facts) = fs::metadata(path) else { return Found::Nothing };
    let kind = facts.file_type();
    if let Some(stream) = [io::stdout().as_fd(), io::stderr().as_fd()].into_iter().find_map(|it| stream_to(it, &facts))
    {
        Found::Stream(stream)
    } else if kind.is_dir() {
        Found::Folder
    } else if kind.is_char_device() || kind.is_fifo() || kind.is_socket() {
        Found::Device
    } else if kind.is_file() && facts.len() == 0 {
        Found::Nothing
    } else {
        Found::File(beginning_of(path).unwrap_or_default())
    }
}

/// A copy of this descriptor, if it leads to that file.
fn stream_to(descriptor: BorrowedFd<'_>, file: &Metadata) -> Option<File> {
    let stream = File::from(descriptor.try_clone_to_owned().ok()?);
    let facts = stream.metadata().ok()?;
    ((facts.dev(), facts.ino()) == (file.dev(), file.ino())).then_some(stream)
}

fn beginning_of(path: &Path) -> io::Result<String> {
    let mut bytes = Vec::new();
    File::open(path)?.take(MARK_BYTES_MAX).read_to_end(&mut bytes)?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// A result's scenario can have the mark of a smaller scenario, and its history has that of a producer's history.
fn is_record_of_run(path: &Path) -> bool {
    let Ok(path) = path.canonicalize() else { return false };
    [SCENARIO, HISTORY].iter().any(|name| path.ends_with(name)) && path.with_file_name(VERDICT).is_file()
}

fn refusal(path: &Path, found: &str, expected: &str) -> WriteError {
    WriteError::new(
        path,
        io::Error::other(format!("found {found}; expected {expected}. Move it, or choose another path")),
    )
}
