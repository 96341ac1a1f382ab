//! One node's data directory on a real file system: locked, listed, read, and changed one [`FileOp`] at a time.
//!
//! Nothing here decides anything: which file, which bytes and which sync were chosen by `log::layout` and
//! `log::recovery`. A [`DataDirectory`] is owned by one thread at a time and moves between the node's thread and the
//! disk thread (`server::disk`), so there is no lock.
//!
//! **Invariants**
//! - one process at a time: `.lock` is held as long as the value lives;
//! - a handle in the cache is the file that its name means (renames, removals drop it);
//! - the first error ends it: after a failed sync the kernel may have dropped the dirty pages, so nothing is retried (R9).
#![expect(clippy::disallowed_methods, reason = "real files are opened here and nowhere else in the server")]

use std::fmt;
use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::{self, IoSlice, Read, Seek, SeekFrom, Write};
use std::os::unix::fs::{DirBuilderExt, FileExt, MetadataExt};
use std::panic::AssertUnwindSafe;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::thread::{self, JoinHandle};
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use rustix::fs::{FallocateFlags, FlockOperation, fallocate, fcntl_lock};
use rustix::io::{Errno, pwritev, retry_on_intr};

use crate::log::file::{Directory, PARTITION_DIRECTORY};
use crate::log::{FileName, FileOp, FileRange};
use crate::server::clock::Clock;
use crate::server::data::lock::HeldLock;
use crate::server::data::zeros::{self, Unwritten};
use crate::sort::Sort;

/// A directory of `log.dirs`, open and locked.
#[derive(Debug)]
pub struct DataDirectory {
    root: PathBuf,
    open: Vec<OpenFile>,
    clock: Clock,
    /// The durations of syncs since the last [`take`](Self::take_sync_times).
    sync_times: Vec<Duration>,
    /// The thread that closes the segment which was removed last.
    closer: AssertUnwindSafe<Option<JoinHandle<()>>>,
    lock: Arc<HeldLock>,
}

/// Whether another directory than this one holds a log. An empty folder is none: a start that was refused leaves one.
pub fn has_log_besides(own: &DataDirectory, other: &Path) -> bool {
    let is_own = fs::canonicalize(other).is_ok_and(|other| fs::canonicalize(&own.root).is_ok_and(|own| own == other));
    !is_own && fs::read_dir(other.join(PARTITION_DIRECTORY)).is_ok_and(|mut entries| entries.next().is_some())
}

/// Creates a directory of `log.dirs` that is not for the log, and writes its `meta.properties` durably. It gets no
/// folder for the partition, which Kafka allows only in the metadata directory.
pub(in crate::server) fn format_without_log(root: &Path, meta: &str) -> Result<(), FileError> {
    create_directory(root)?;
    let file = root.join(FileName::MetaProperties.to_string());
    let temporary = file.with_extension("properties.tmp");
    let written =
        File::create(&temporary).and_then(|mut new| new.write_all(meta.as_bytes()).and_then(|()| new.sync_all()));
    written.map_err(|source| failed("write", &temporary, source))?;
    fs::rename(&temporary, &file).map_err(|source| failed("rename", &temporary, source))?;
    sync_directory(root)
}

/// A failed file operation, with its path and error.
#[derive(Debug)]
pub struct FileError {
    /// The operation, a verb: `sync`, `write`.
    pub operation: &'static str,
    /// The file or directory.
    pub path: PathBuf,
    /// The operating system's error.
    pub source: io::Error,
}

/// A cached handle.
#[derive(Debug)]
struct OpenFile {
    name: FileName,
    file: File,
    unwritten: Unwritten,
    /// The position of the last write.
    written_at: Option<u64>,
}

impl DataDirectory {
    /// Creates the directory if it is not there, and locks it against a second process.
    pub fn open(root: &Path) -> Result<DataDirectory, FileError> {
        create_directory(root)?;
        let lock_path = root.join(LOCK_FILE);
        let lock = OpenOptions::new()
            .write(true)
            .create(true)
            .truncate(false)
            .open(&lock_path)
            .map_err(|source| failed("open", &lock_path, source))?;
        match lock_out(&lock) {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => {
                let held = io::Error::new(io::ErrorKind::ResourceBusy, "another process is using this log directory");
                return Err(failed("lock", &lock_path, held));
            }
            Err(TryLockError::Error(source)) => return Err(failed("lock", &lock_path, source)),
        }
        create_directory(&root.join(PARTITION_DIRECTORY))?;
        Ok(DataDirectory::locked(root, Arc::new(HeldLock(lock))))
    }

    /// The same directory under the same lock. Two threads must not work on the same file.
    pub(in crate::server) fn twin(&self) -> DataDirectory {
        DataDirectory::locked(&self.root, Arc::clone(&self.lock))
    }

    fn locked(root: &Path, lock: Arc<HeldLock>) -> DataDirectory {
        let (open, sync_times, closer) = (Vec::new(), Vec::new(), AssertUnwindSafe(None));
        DataDirectory { root: root.to_path_buf(), open, clock: Clock::start(), sync_times, closer, lock }
    }

    /// The directory's path.
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// Kafka's files in it and their lengths, in the order of their names; files that are not ours are passed over.
    pub fn list(&self) -> Result<Vec<(FileName, u64)>, FileError> {
        list_files(&self.root)
    }

    /// Reads a range; fewer bytes come back at the end of the file, `None` when there is no such file.
    pub fn read(&self, range: FileRange) -> Result<Option<Bytes>, FileError> {
        read_range(&self.root, range)
    }

    /// Carries out one operation. Durable afterwards is only what a sync made so.
    pub fn perform(&mut self, operation: &FileOp) -> Result<(), FileError> {
        match operation {
            FileOp::Write { file, at, bytes } => self.write(*file, *at, bytes),
            FileOp::Preallocate { file, length } => self.preallocate(*file, *length),
            FileOp::Truncate { file, length } => self.set_length("truncate", *file, *length),
            FileOp::Sync { file } => self.sync(*file),
            FileOp::SyncDirectory(directory) => {
                let path = match directory {
                    Directory::Root => self.root.clone(),
                    Directory::Partition => self.root.join(PARTITION_DIRECTORY),
                };
                sync_directory(&path)
            }
            FileOp::Rename { from, to } => {
                self.forget(*from);
                self.forget(*to);
                let path = self.path(*from);
                fs::rename(&path, self.path(*to)).map_err(|source| failed("rename", &path, source))
            }
            FileOp::Remove { file } => self.remove(*file),
        }
    }

    /// Carries out these operations in order.
    pub(in crate::server) fn perform_all(&mut self, operations: &[FileOp]) -> Result<(), FileError> {
        operations.iter().try_for_each(|operation| self.perform(operation))
    }

    /// How long each sync took since the last call.
    pub fn take_sync_times(&mut self) -> impl Iterator<Item = Duration> {
        self.sync_times.drain(..)
    }

    /// The kernel frees a file's pages and blocks when its last handle is closed, which takes 4 ms for 20 MiB. For a segment, another
    /// thread does that, so that appends need not wait.
    fn remove(&mut self, name: FileName) -> Result<(), FileError> {
        self.forget(name);
        let path = self.path(name);
        let held = matches!(name, FileName::Segment(_)).then(|| File::open(&path).ok()).flatten();
        match fs::remove_file(&path) {
            Err(source) if source.kind() != io::ErrorKind::NotFound => return Err(failed("remove", &path, source)),
            _ => {}
        }
        if let Some(held) = held {
            let _ = self.closer.take().map(JoinHandle::join);
            // Without a thread, the handle is closed here.
            *self.closer = thread::Builder::new().name("kraftbed-close".into()).spawn(move || drop(held)).ok();
        }
        Ok(())
    }

    /// The first part comes last. In a segment it is a batch's header, so other programs that read the file meanwhile find the
    /// end mark there, or a whole batch.
    fn write(&mut self, name: FileName, at: u64, bytes: &[Bytes]) -> Result<(), FileError> {
        // A write that is no append repairs the file. The file may have been removed or replaced since it was opened.
        self.open.retain(|open| open.name != name || open.written_at < Some(at));
        let OpenFile { file, unwritten, written_at, .. } = self.handle(name)?;
        *written_at = Some(at);
        let written = match bytes.split_first() {
            Some((head, rest)) if !rest.is_empty() => {
                write_gathered(file, at + head.len() as u64, rest).and_then(|()| file.write_all_at(head, at))
            }
            _ => write_gathered(file, at, bytes),
        };
        unwritten.on_write(at..at + bytes.iter().map(|part| part.len() as u64).sum::<u64>());
        written.map_err(|source| failed("write", &self.path(name), source))
    }

    fn sync(&mut self, name: FileName) -> Result<(), FileError> {
        let begun = self.clock.monotonic();
        let OpenFile { file, unwritten, .. } = self.handle(name)?;
        let filled = zeros::write(file, unwritten.take_zeros());
        // fdatasync: it writes the length too when a reader needs it, and spares the journal the times.
        // On macOS only F_FULLFSYNC empties the disk's cache. `sync_data` and `sync_all` use it; rustix's `fsync` does not.
        let synced = filled.and_then(|()| file.sync_data()).inspect_err(|_| drop_cache(file));
        synced.map_err(|source| failed("sync", &self.path(name), source))?;
        self.sync_times.push(self.clock.monotonic().since(begun));
        Ok(())
    }

    /// Reserves blocks up to `length`. A write into them changes neither the file's length nor the disk's map of free
    /// blocks, which makes its sync cheaper by a third.
    fn preallocate(&mut self, name: FileName, length: u64) -> Result<(), FileError> {
        let path = self.path(name);
        let reserve = |OpenFile { file, unwritten, .. }: &mut OpenFile| {
            let from = file.metadata()?.len();
            match length.checked_sub(from) {
                None | Some(0) => Ok(()),
                Some(more) => match retry_on_intr(|| fallocate(&*file, FallocateFlags::empty(), from, more)) {
                    // Where a file system cannot reserve, zeros that take no space are as good for who reads them.
                    Err(Errno::OPNOTSUPP | Errno::NOSYS) => file.set_len(length),
                    // The disk has less free space, which may be enough for many records. ext4 reserves all of it before it
                    // fails, so the space is given back to other files.
                    Err(Errno::NOSPC | Errno::DQUOT) => file.set_len(from).and_then(|()| file.set_len(length)),
                    reserved => reserved.map(|()| unwritten.add(from..length)).map_err(io::Error::from),
                },
            }
        };
        reserve(self.handle(name)?).map_err(|source| failed("preallocate", &path, source))
    }

    fn set_length(&mut self, verb: &'static str, name: FileName, length: u64) -> Result<(), FileError> {
        let path = self.path(name);
        let open = self.handle(name)?;
        open.unwritten = Unwritten::default();
        open.file.set_len(length).map_err(|source| failed(verb, &path, source))
    }

    /// The file's handle, opened (and created) when it is not cached; the least recently used one makes room.
    fn handle(&mut self, name: FileName) -> Result<&mut OpenFile, FileError> {
        if let Some(found) = self.open.iter().position(|open| open.name == name) {
            self.open[found..].rotate_left(1);
        } else {
            let path = self.path(name);
            let file = OpenOptions::new()
                .write(true)
                .create(true)
                .truncate(false)
                .open(&path)
                .map_err(|source| failed("open", &path, source))?;
            if self.open.len() == OPEN_FILES_MAX {
                self.open.remove(0);
            }
            self.open.push(OpenFile { name, file, unwritten: Unwritten::default(), written_at: None });
        }
        Ok(self.open.last_mut().expect("invariant: the file asked for is the last one"))
    }

    fn forget(&mut self, name: FileName) {
        self.open.retain(|open| open.name != name);
    }

    fn path(&self, name: FileName) -> PathBuf {
        self.root.join(name.to_string())
    }
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot {} {}: {}", self.operation, self.path.display(), self.source)
    }
}

impl std::error::Error for FileError {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        Some(&self.source)
    }
}

/// Reads a range of a file below `root` through a handle of its own, so that reading never waits for who writes.
pub fn read_range(root: &Path, range: FileRange) -> Result<Option<Bytes>, FileError> {
    let path = root.join(range.file.to_string());
    let mut file = match File::open(&path) {
        Err(source) if source.kind() == io::ErrorKind::NotFound => return Ok(None),
        opened => opened.map_err(|source| failed("open", &path, source))?,
    };
    let length = file.metadata().map_err(|source| failed("stat", &path, source))?.len();
    // The length comes from the caller, so what is allocated is bounded by what is there.
    let wanted = length.saturating_sub(range.at).min(range.length);
    let wanted = usize::try_from(wanted).expect("invariant: a range to read fits into memory");
    let mut bytes = BytesMut::zeroed(wanted);
    let filled = file
        .seek(SeekFrom::Start(range.at))
        .and_then(|_| fill(&mut file, &mut bytes))
        .map_err(|source| failed("read", &path, source))?;
    bytes.truncate(filled);
    Ok(Some(bytes.freeze()))
}

/// As [`DataDirectory::list`], without the lock.
pub(crate) fn list_files(root: &Path) -> Result<Vec<(FileName, u64)>, FileError> {
    let mut listing = Vec::new();
    for below in ["", PARTITION_DIRECTORY] {
        let directory = root.join(below);
        let entries = fs::read_dir(&directory).map_err(|source| failed("list", &directory, source))?;
        for entry in entries {
            let entry = entry.map_err(|source| failed("list", &directory, source))?;
            let relative = Path::new(below).join(entry.file_name());
            let Some(name) = relative.to_str().and_then(FileName::parse) else { continue };
            // The length of the file itself, also behind a symbolic link.
            let length = fs::metadata(entry.path()).map_err(|source| failed("stat", &entry.path(), source))?.len();
            listing.push((name, length));
        }
    }
    listing.sort_stable();
    Ok(listing)
}

/// Reads until the buffer is full or the file ends, and says how much came.
fn fill(file: &mut File, buffer: &mut [u8]) -> io::Result<usize> {
    let mut filled = 0;
    while filled < buffer.len() {
        match file.read(&mut buffer[filled..]) {
            Ok(0) => break,
            Ok(count) => filled += count,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
    Ok(filled)
}

/// Writes all parts at `at`; the parts go to the kernel as they are.
fn write_gathered(file: &File, mut at: u64, parts: &[Bytes]) -> io::Result<()> {
    let mut slices: Vec<IoSlice<'_>> =
        parts.iter().filter(|part| !part.is_empty()).map(|part| IoSlice::new(part)).collect();
    let mut rest = &mut slices[..];
    while !rest.is_empty() {
        let count = retry_on_intr(|| pwritev(file, rest, at))?;
        if count == 0 {
            return Err(io::ErrorKind::WriteZero.into());
        }
        at += count as u64;
        IoSlice::advance_slices(&mut rest, count);
    }
    Ok(())
}

/// Locks a file against other nodes, and against Kafka. Java takes locks of another kind (`fcntl`), which do not see those of
/// `File::try_lock` (`flock`).
fn lock_out(lock: &File) -> Result<(), TryLockError> {
    if let Err(Errno::AGAIN | Errno::ACCESS) = fcntl_lock(lock, FlockOperation::NonBlockingLockExclusive) {
        return Err(TryLockError::WouldBlock);
    }
    // On NFS both kinds are one, and a process with the first would not get the second. So the first is given back, and taken
    // again where that is possible.
    let _ = fcntl_lock(lock, FlockOperation::NonBlockingUnlock);
    lock.try_lock()?;
    let _ = fcntl_lock(lock, FlockOperation::NonBlockingLockExclusive);
    Ok(())
}

/// Lets readers see what the disk has. After a failed sync, the kernel may keep the lost pages and count them as written.
/// The next process would read them, and its own sync would succeed, although the next power loss takes them.
#[cfg(not(target_vendor = "apple"))]
fn drop_cache(file: &File) {
    // The node stops in any case, and reports the failed sync.
    let _ = rustix::fs::fadvise(file, 0, None, rustix::fs::Advice::DontNeed);
}

/// macOS has no `fadvise`, so the pages stay in the cache.
#[cfg(target_vendor = "apple")]
fn drop_cache(_: &File) {}

/// Creates a directory, and those above it that are missing. Each is durable before the next one is created.
pub(super) fn create_directory(path: &Path) -> Result<(), FileError> {
    if path.is_dir() {
        return Ok(());
    }
    let above = path.parent().filter(|above| !above.as_os_str().is_empty()).unwrap_or(Path::new("."));
    create_directory(above)?;
    // In a folder in which all users may write, such as /tmp, they must not read the records.
    let is_shared = fs::metadata(above).is_ok_and(|above| above.mode() & 0o002 != 0);
    match fs::DirBuilder::new().mode(if is_shared { 0o700 } else { 0o777 }).create(path) {
        Err(source) if !path.is_dir() => Err(failed("create directory", path, source)),
        _ => sync_directory(above),
    }
}

pub(super) fn sync_directory(path: &Path) -> Result<(), FileError> {
    File::open(path).and_then(|opened| opened.sync_all()).map_err(|source| failed("sync", path, source))
}

pub(super) fn failed(operation: &'static str, path: &Path, source: io::Error) -> FileError {
    FileError { operation, path: path.to_path_buf(), source }
}

/// Held by the process that uses a directory. (Kafka: `LogManager.LockFileName`.)
const LOCK_FILE: &str = ".lock";

/// Handles kept open at once; a node writes to about five files.
const OPEN_FILES_MAX: usize = 8;
