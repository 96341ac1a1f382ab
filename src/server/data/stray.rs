//! The stray folder: the files that recovery removes or cuts stay there.

#![expect(clippy::disallowed_methods, reason = "files for which a node has no names")]

use std::fs::{self, File};
use std::io::{self, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};

use crate::log::file::PARTITION_DIRECTORY;
use crate::log::{Aside, FileName, FileOp, Kept};
use crate::server::clock::wall;
use crate::server::console::{Console, Level};
use crate::server::data::files::{DataDirectory, FileError, create_directory, failed, sync_directory};

/// Sets these files aside in a new folder, durably, and then carries out the repairs.
pub(super) fn repair(
    aside: &[Aside],
    repairs: &[FileOp],
    directory: &mut DataDirectory,
    console: &Console,
) -> Result<(), FileError> {
    let folder = new_folder(directory.root());
    let linked: Vec<FileName> = aside.iter().filter(|it| it.kept == Kept::Whole).map(|it| it.file).collect();
    link(&linked, directory.root(), &folder)?;
    for alike in aside.chunk_by(|one, other| (one.kept, &one.reason) == (other.kept, &other.reason)) {
        let Aside { file, kept, reason } = &alike[0];
        let more = if alike.len() > 1 { format!(" and {} more", alike.len() - 1) } else { String::new() };
        match *kept {
            Kept::Whole => console.log(Level::Warn, SOURCE, format_args!("Setting aside {file}{more}: {reason}")),
            Kept::Nothing => console.log(Level::Info, SOURCE, format_args!("Removing {file}{more}: {reason}")),
            Kept::Tail { at } => keep_tail(*file, at, directory.root(), &folder, console),
        }
    }
    if !linked.is_empty() {
        let folder = folder.display();
        let what = format_args!("These files are now in {folder}. The node never reads or removes that folder");
        console.log(Level::Warn, SOURCE, what);
    }
    directory.perform_all(repairs)
}

/// Sets the whole log aside, with its quorum-state. Returns the folder that has it.
pub(super) fn whole_log(directory: &DataDirectory) -> Result<PathBuf, FileError> {
    let (partition, folder) = (directory.root().join(PARTITION_DIRECTORY), new_folder(directory.root()));
    fs::rename(&partition, &folder).map_err(|source| failed("set aside", &partition, source))?;
    create_directory(&partition)?;
    sync_directory(directory.root())?;
    Ok(folder)
}

/// Kafka refuses to start if a folder is not named like a partition. This is its own form for one that is no longer used.
fn new_folder(root: &Path) -> PathBuf {
    root.join(format!("{PARTITION_DIRECTORY}.{}-stray", wall().0))
}

/// A rename would change the directory before recovery has recorded the loss. Some file systems have no links.
fn link(files: &[FileName], root: &Path, folder: &Path) -> Result<(), FileError> {
    if files.is_empty() {
        return Ok(());
    }
    create_directory(folder)?;
    for &file in files {
        let (from, to) = (root.join(file.to_string()), place(file, folder, ""));
        let copy = |_| copy_from(&from, 0, &to);
        fs::hard_link(&from, &to).or_else(copy).map_err(|source| failed("set aside", &from, source))?;
    }
    sync_directory(folder)
}

fn keep_tail(file: FileName, at: u64, root: &Path, folder: &Path, console: &Console) {
    let (from, to) = (root.join(file.to_string()), place(file, folder, &format!(".from-byte-{at}")));
    let copied = create_directory(folder)
        .and_then(|()| copy_from(&from, at, &to).map_err(|source| failed("write", &to, source)))
        .and_then(|()| drop_reserved_space(&to).map_err(|source| failed("write", &to, source)))
        .and_then(|()| sync_directory(folder));
    let what = match copied {
        Ok(()) => format!("The bytes of {file} from byte {at} on are kept in {}", to.display()),
        Err(error) => {
            let _ = (fs::remove_file(&to), fs::remove_dir(folder));
            format!("The bytes of {file} from byte {at} on cannot be kept: {error}")
        }
    };
    console.log(Level::Warn, SOURCE, what);
}

fn copy_from(from: &Path, at: u64, to: &Path) -> io::Result<()> {
    let (mut source, mut copy) = (File::open(from)?, File::create(to)?);
    source.seek(SeekFrom::Start(at))?;
    io::copy(&mut source, &mut copy)?;
    copy.sync_all()
}

/// Shortens a copy that ends with zeros. The last batch may end with zeros too, so one block of them stays.
fn drop_reserved_space(copy: &Path) -> io::Result<()> {
    let mut file = File::options().read(true).write(true).open(copy)?;
    let (mut length, mut last_two) = (file.metadata()?.len(), vec![0; 2 * BLOCK_BYTES as usize]);
    while let Some(at) = length.checked_sub(2 * BLOCK_BYTES) {
        file.seek(SeekFrom::Start(at))?;
        file.read_exact(&mut last_two)?;
        if last_two.iter().any(|byte| *byte != 0) {
            break;
        }
        length -= BLOCK_BYTES;
    }
    file.set_len(length)
}

fn place(file: FileName, folder: &Path, suffix: &str) -> PathBuf {
    let path = file.to_string();
    folder.join(format!("{}{suffix}", path.rsplit('/').next().unwrap_or(&path)))
}

const BLOCK_BYTES: u64 = 64 << 10;

/// The source that the log lines name.
const SOURCE: &str = "LogRecovery";
