//! The folder with the data of a running `bench`. The data can fill a disk, so a later `bench` removes that of a killed one.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use crate::campaign::store::files::{self, WriteError};

/// `data-PID`. It has the locked file [`RUNNING`] until the command ends in order.
pub(super) struct DataFolder {
    pub path: PathBuf,
    _running: File,
}

impl DataFolder {
    /// Makes a new folder in `root`, and removes the folders of killed commands there.
    #[expect(clippy::disallowed_methods, reason = "the folder is named after the process")]
    pub fn new(root: &Path) -> Result<DataFolder, WriteError> {
        let root = &std::path::absolute(root).map_err(|error| WriteError::new(root, error))?;
        files::make_folder(root)?;
        // Without this lock, another command could find the new file before it is locked. Some file systems have no locks.
        let _one_at_a_time = File::open(root).inspect(|root| drop(root.lock()));
        let is_abandoned = |folder: &PathBuf| {
            let has_name =
                folder.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(PREFIX.as_bytes()));
            has_name && File::open(folder.join(RUNNING)).is_ok_and(|running| running.try_lock().is_ok())
        };
        // The folder of another user stays.
        files::entries(root).into_iter().filter(is_abandoned).for_each(|folder| drop(files::remove(&folder)));
        // In a container, process ids repeat.
        let mut paths = files::numbered(&format!("{PREFIX}{}", std::process::id())).map(|name| root.join(name));
        let path = paths.find(|path| !path.exists()).expect("invariant: the names do not end");
        let running = make_running(&path).map_err(|error| WriteError::new(&path, error))?;
        Ok(DataFolder { path, _running: running })
    }

    /// If the folder cannot be removed, a later command tries again.
    pub fn remove(self) {
        let _ = files::remove(&self.path);
    }

    /// Removes the data of all nodes, such as `3-nodes/node-1`. Their logs stay, also after later commands. Returns the folder, if it
    /// has any.
    pub fn keep_logs(self) -> Option<PathBuf> {
        let of_quorums = files::entries(&self.path).into_iter().flat_map(|quorum| files::entries(&quorum));
        for path in of_quorums.filter(|path| path.is_dir()).chain([self.path.join(RUNNING)]) {
            let _ = files::remove(&path);
        }
        fs::remove_dir(&self.path).is_err().then_some(self.path)
    }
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
            let folder = DataFolder::new(root.path()).expect("a folder");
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
        DataFolder::new(root.path()).expect("a folder").remove();
        assert_eq!(files::entries(&logs.join("1-nodes")), [logs.join("1-nodes/node-1.log")]);
        assert_eq!([&running.path, &killed.path, &of_user].map(|path| path.exists()), [true, false, true]);
    }
}
