//! The folder with the data of a running `bench`. The data can fill a disk, so a later `bench` removes that of a killed one.
#![expect(clippy::disallowed_methods, reason = "real folders are named after the process")]

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use crate::campaign::store::files::{self, WriteError};

/// `data-PID`. It has the locked file [`RUNNING`] until the command ends in order.
pub(super) struct DataFolder {
    pub path: PathBuf,
    /// The link among the results, if the folder is elsewhere. A later command finds the folder by it.
    link: Option<PathBuf>,
    _running: File,
}

impl DataFolder {
    /// Makes a new folder in `place`, or else among the results. Removes the folders of killed commands in both.
    pub fn new(results: &Path, place: Option<&Path>) -> Result<DataFolder, WriteError> {
        let own_results = Claimed::new(results)?;
        let elsewhere = place.filter(|place| !fs::canonicalize(place).is_ok_and(|place| place == own_results.folder));
        let own_place = elsewhere.map(Claimed::new).transpose()?;
        let path = own_place.as_ref().unwrap_or(&own_results).free_name();
        let is_dead_link = |entry: &PathBuf| has_name(entry) && !entry.exists();
        files::entries(&own_results.folder)
            .into_iter()
            .filter(is_dead_link)
            .for_each(|link| drop(files::remove(&link)));
        let running = make_running(&path).map_err(|error| WriteError::new(&path, error))?;
        // Some file systems have no links. There, only a later command with the same place removes the folder.
        let link = own_place.map(|_| own_results.free_name()).filter(|link| symlink(&path, link).is_ok());
        Ok(DataFolder { path, link, _running: running })
    }

    /// If the folder cannot be removed, a later command tries again.
    pub fn remove(self) {
        let _ = files::remove(&self.path).map(|()| self.link.as_deref().map(files::remove));
    }

    /// Removes the data of all nodes, such as `3-nodes/node-1`. Their logs stay, also after later commands. Returns the folder, if it
    /// has any.
    pub fn keep_logs(self) -> Option<PathBuf> {
        let of_quorums = files::entries(&self.path).into_iter().flat_map(|quorum| files::entries(&quorum));
        for path in of_quorums.filter(|path| path.is_dir()).chain([self.path.join(RUNNING)]).chain(self.link) {
            let _ = files::remove(&path);
        }
        fs::remove_dir(&self.path).is_err().then_some(self.path)
    }
}

/// A folder for data folders, locked. Without the lock, another command could find a new [`RUNNING`] before that file is locked.
struct Claimed {
    folder: PathBuf,
    /// Some file systems have no locks.
    _lock: io::Result<File>,
}

impl Claimed {
    /// Makes the folder, and removes the data of killed commands in it.
    fn new(folder: &Path) -> Result<Claimed, WriteError> {
        files::make_folder(folder)?;
        let folder = fs::canonicalize(folder).map_err(|error| WriteError::new(folder, error))?;
        let lock = File::open(&folder).inspect(|folder| drop(folder.lock()));
        for entry in files::entries(&folder).into_iter().filter(|entry| has_name(entry)) {
            let data = fs::read_link(&entry).unwrap_or_else(|_| entry.clone());
            let is_abandoned = File::open(data.join(RUNNING)).is_ok_and(|running| running.try_lock().is_ok());
            // The folder of another user stays.
            if has_name(&data) && is_abandoned {
                let _ = files::remove(&data).and_then(|()| files::remove(&entry));
            }
        }
        Ok(Claimed { folder, _lock: lock })
    }

    /// In a container, process ids repeat.
    fn free_name(&self) -> PathBuf {
        let mut paths = files::numbered(&format!("{PREFIX}{}", std::process::id())).map(|name| self.folder.join(name));
        paths.find(|path| fs::symlink_metadata(path).is_err()).expect("invariant: the names do not end")
    }
}

fn has_name(path: &Path) -> bool {
    path.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(PREFIX.as_bytes()))
}

fn make_running(folder: &Path) -> io::Result<File> {
    fs::create_dir(folder)?;
    File::create_new(folder.join(RUNNING)).inspect(|running| drop(running.lock()))
}

const PREFIX: &str = "data-";

const RUNNING: &str = "kraftbed-bench-is-running";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_folder_of_a_killed_command_is_removed() {
        let root = tempfile::TempDir::new().expect("a folder");
        let begin = || {
            let folder = DataFolder::new(root.path(), None).expect("a folder");
            let put = |name| files::put(&folder.path.join(name), b"text").expect("a file");
            ["1-nodes/node-1/data", "1-nodes/node-1.log"].into_iter().for_each(put);
            folder
        };
        let (running, killed, failed) = (begin(), begin(), begin());
        let logs = failed.keep_logs().expect("it has logs");
        // A child of another test may hold a copy of the descriptor, so closing it would not be enough.
        killed._running.unlock().expect("a lock");
        let of_user = root.path().join("data-1999");
        files::put(&of_user.join("notes"), b"text").expect("a file");
        DataFolder::new(root.path(), None).expect("a folder").remove();
        assert_eq!(files::entries(&logs.join("1-nodes")), [logs.join("1-nodes/node-1.log")]);
        assert_eq!([&running.path, &killed.path, &of_user].map(|path| path.exists()), [true, false, true]);
    }

    #[test]
    fn the_folder_of_a_killed_command_is_removed_from_another_disk() {
        let root = tempfile::TempDir::new().expect("a folder");
        let (results, disk) = (root.path().join("results"), root.path().join("disk"));
        files::put(&disk.join("notes"), b"text").expect("a file");
        let killed = DataFolder::new(&results, Some(&disk)).expect("a folder");
        assert_eq!(files::entries(&disk).len(), 2);
        killed._running.unlock().expect("a lock");
        DataFolder::new(&results, Some(&results)).expect("a folder").remove();
        DataFolder::new(&results, Some(&root.path().join("third"))).expect("a folder").remove();
        assert_eq!((files::entries(&results), files::entries(&disk)), (vec![], vec![disk.join("notes")]));
    }
}
