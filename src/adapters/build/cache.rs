//! The user's cache folder, and the built cores in it.
//!
//! kraftbed runs the programs that lie there, so it uses no folder that another user owns or can write. In that
//! case, and without a home, builds go to a private folder `kraftbed-UID` in the temporary folder.
//!
//! The folder of a core is called `NAME-RECIPE-CONTENT`. `RECIPE` is a hash of its sources and of the settings of its
//! build, and `CONTENT` a hash of all its files. So a folder shows by itself whether it is whole, and a build with other
//! libraries never replaces a folder that a running sweep uses. Its files are read again only if their sizes or times
//! differ from those at the last check.
#![expect(clippy::disallowed_methods, reason = "the cache is a folder")]

use std::fs::{self, DirBuilder, Metadata};
use std::io::{self, ErrorKind};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::{DirBuilderExt, MetadataExt};
use std::path::{Path, PathBuf};

use rustix::process::geteuid;
use sha2::{Digest, Sha256};

use crate::sort::Sort;

/// kraftbed's folder below `XDG_CACHE_HOME` or `~/.cache`, or else one in the temporary folder. `tell` is called with
/// the reason for each folder that exists and is not used.
pub(crate) fn root(tell: &dyn Fn(&str)) -> Result<PathBuf, String> {
    let variable = |name| std::env::var_os(name).filter(|folder| !folder.is_empty()).map(PathBuf::from);
    let own = variable("XDG_CACHE_HOME").or_else(|| Some(variable("HOME")?.join(".cache")));
    // In a container, the user's home may be missing, or belong to another user.
    if let Some(folder) = own.map(|cache| cache.join("kraftbed")) {
        match open(&folder, fs::metadata) {
            Ok(folder) => return Ok(folder),
            Err(why) if folder.exists() => tell(&format!("{why}, so it is not used as the cache")),
            Err(_) => {}
        }
    }
    // Any user can put a link here, and change it later.
    let temporary = std::env::temp_dir().join(format!("kraftbed-{}", geteuid().as_raw()));
    open(&temporary, fs::symlink_metadata).map_err(|why| format!("{why}; set XDG_CACHE_HOME to a folder of your own"))
}

/// Creates a folder if it is missing, and checks that only this user can change it.
fn open(folder: &Path, metadata: fn(PathBuf) -> io::Result<Metadata>) -> Result<PathBuf, String> {
    let made = DirBuilder::new().recursive(true).mode(PRIVATE).create(folder);
    let found = made.and_then(|()| metadata(folder.to_owned()));
    let why = match found.and_then(|found| Ok((found, std::path::absolute(folder)?))) {
        Err(error) => format!("cannot be made: {error}"),
        Ok((found, _)) if found.uid() != geteuid().as_raw() => "belongs to another user".to_owned(),
        Ok((found, _)) if found.mode() & 0o022 != 0 => "can be written by other users".to_owned(),
        Ok((_, absolute)) => return Ok(absolute),
    };
    Err(format!("{} {why}", folder.display()))
}

/// The whole folders of this name and recipe.
pub(in crate::adapters) fn whole_folders(root: &Path, recipe: &str) -> impl Iterator<Item = PathBuf> {
    let entries = fs::read_dir(root).into_iter().flatten().flatten();
    let is_meant = |entry: &fs::DirEntry| entry.file_name().as_bytes().starts_with(format!("{recipe}-").as_bytes());
    let mut folders: Vec<PathBuf> = entries.filter(is_meant).map(|entry| entry.path()).collect();
    folders.sort_stable();
    folders.into_iter().filter(|folder| is_whole(folder))
}

/// Calls `build` with a new folder, and gives the folder its name when the build has succeeded.
pub(in crate::adapters) fn add(
    root: &Path,
    recipe: &str,
    build: impl Fn(&Path) -> Result<(), String>,
) -> Result<PathBuf, String> {
    let place = new_folder(root, recipe).map_err(|error| format!("{}: {error}", root.display()))?;
    let named = || {
        let (folder, stamp) = (root.join(format!("{recipe}-{}", content_hash(&place)?)), stamp_of(&place)?);
        if is_whole(&folder) {
            return Ok(folder);
        }
        let _ = fs::remove_dir_all(&folder);
        // Another process may have been faster.
        fs::rename(&place, &folder).or_else(|error| if is_whole(&folder) { Ok(()) } else { Err(error) })?;
        note_check(&folder, &stamp);
        io::Result::Ok(folder)
    };
    let added = build(&place).and_then(|()| named().map_err(|error| format!("{}: {error}", place.display())));
    let _ = fs::remove_dir_all(&place);
    added
}

/// Creates a private folder if it is missing. Another process that calls this waits until the result is dropped.
pub(in crate::adapters) fn lock(folder: &Path) -> io::Result<fs::File> {
    DirBuilder::new().recursive(true).mode(PRIVATE).create(folder)?;
    fs::File::open(folder).and_then(|lock| lock.lock().map(|()| lock))
}

/// The beginning of the SHA-256 of these parts, in hexadecimal digits.
pub(in crate::adapters) fn hash<Part: AsRef<[u8]>>(parts: impl IntoIterator<Item = Part>) -> String {
    let mut all = Sha256::new();
    parts.into_iter().for_each(|part| all.update(Sha256::digest(part)));
    all.finalize()[..6].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// The SHA-256 of these bytes, as `sha256sum` prints it.
pub(in crate::adapters) fn sha256(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}

/// A hash that changes when one of these files or folders is written. No file is read for it.
pub(in crate::adapters) fn stamp(paths: &[impl AsRef<Path>]) -> io::Result<String> {
    let of = |path: &Path| Ok(format!("{} {}", path.display(), stamp_of(path)?));
    paths.iter().map(|path| of(path.as_ref())).collect::<io::Result<Vec<_>>>().map(hash)
}

/// Whether a folder is this user's alone, and has the files that it was built with.
pub(in crate::adapters) fn is_whole(folder: &Path) -> bool {
    let is_private = |found: Metadata| found.uid() == geteuid().as_raw() && found.mode() & 0o777 == PRIVATE;
    let is_its_name = |hash: String| folder.as_os_str().as_bytes().ends_with(format!("-{hash}").as_bytes());
    let is_unchanged = |stamp: String| {
        fs::read_to_string(last_check(folder)).is_ok_and(|checked| checked == stamp)
            || content_hash(folder).is_ok_and(is_its_name).then(|| note_check(folder, &stamp)).is_some()
    };
    fs::symlink_metadata(folder).is_ok_and(is_private) && stamp_of(folder).is_ok_and(is_unchanged)
}

/// If the stamp cannot be written, the next check reads the files again.
fn note_check(folder: &Path, stamp: &str) {
    let _ = fs::write(last_check(folder), stamp);
}

/// The hidden file beside a folder that has its stamp at the last check.
fn last_check(folder: &Path) -> PathBuf {
    folder.with_file_name(format!(".{}", folder.file_name().unwrap_or_default().display()))
}

fn stamp_of(path: &Path) -> io::Result<String> {
    let found = fs::metadata(path)?;
    if found.is_dir() {
        return hash_of_entries(path, |entry| stamp_of(&entry.path()));
    }
    let times = [found.mtime(), found.mtime_nsec(), found.ctime(), found.ctime_nsec()];
    Ok(format!("{} {} {times:?}", found.ino(), found.len()))
}

fn content_hash(folder: &Path) -> io::Result<String> {
    hash_of_entries(folder, |entry| match entry.file_type()?.is_dir() {
        true => content_hash(&entry.path()),
        false => Ok(hash([fs::read(entry.path())?])),
    })
}

fn hash_of_entries(folder: &Path, of: fn(&fs::DirEntry) -> io::Result<String>) -> io::Result<String> {
    let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_stable_by_key(fs::DirEntry::file_name);
    let mut parts = Vec::new();
    for entry in entries {
        parts.extend([entry.file_name(), of(&entry)?.into()]);
    }
    Ok(hash(parts.iter().map(|part| part.as_bytes())))
}

/// Two containers can share the cache and have equal process ids, so each build takes a folder that is not there yet.
fn new_folder(root: &Path, recipe: &str) -> io::Result<PathBuf> {
    let make = |number: u64| {
        let place = root.join(format!("{recipe}.building-{number}"));
        match DirBuilder::new().mode(PRIVATE).create(&place) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => None,
            made => Some(made.map(|()| place)),
        }
    };
    (0..).find_map(make).expect("invariant: fewer than 2⁶⁴ builds")
}

/// The mode of a folder that only its owner can enter.
const PRIVATE: u32 = 0o700;
