//! The folder of a local quorum: reads the files of earlier starts, and writes files that only their user can read.
//!
//! ```text
//!  DIR/quorum.properties   the number of nodes, and the path that the folder had
//!  DIR/node-1.properties   all other settings; the user may edit them
//!  DIR/node-1.log          the node's output
//!  DIR/node-1/             its data, unless the properties name another place
//! ```
//!
//! `quorum.properties` is written once the nodes' directories are formatted. A folder of an earlier release lacks it.
//!
//! **Invariants**
//! - One command at a time uses a folder.
//! - A file that kraftbed did not write is never replaced, and never appended to.

#![expect(clippy::disallowed_methods, reason = "real files")]

use std::fs::{self, DirBuilder, File, Permissions, TryLockError};
use std::io::{self, ErrorKind, Write};
use std::os::unix::fs::{DirBuilderExt, MetadataExt, PermissionsExt};
use std::path::{Path, PathBuf};

use rustix::process::geteuid;
use tempfile::NamedTempFile;

use crate::node::Properties;
use crate::node::settings::properties::latin_1;
use crate::real_quorum::members::{HEADER, Plan, property_line, system};
use crate::real_quorum::quorum::QuorumError;
use crate::real_quorum::quorum::node_file::NodeFile;
use crate::server::data::lock::HeldLock;
use crate::sort::Sort;

/// A folder that exists, and that this process has locked.
#[derive(Debug)]
pub(super) struct Folder {
    /// Names the files. Only its directory counts.
    names: Plan,
    is_new: bool,
    _lock: HeldLock,
}

/// The quorum that an earlier start has left in a folder.
#[derive(Debug)]
pub(super) struct Earlier {
    /// One for each node; at least one.
    pub files: Vec<NodeFile>,
    /// The path of the folder at that start.
    pub directory: PathBuf,
    /// Whether the nodes are known to have had data.
    pub has_begun: bool,
}

impl Folder {
    /// Creates the folder if it is missing.
    pub fn open(directory: &Path) -> Result<Folder, QuorumError> {
        let is_new = !directory.exists();
        let created = DirBuilder::new().recursive(true).mode(PRIVATE_FOLDER).create(directory);
        let opened = created.and_then(|()| File::open(directory)).map_err(at(directory))?;
        // Some file systems have no locks. The nodes still lock their data.
        if let Err(TryLockError::WouldBlock) = opened.try_lock() {
            return Err(QuorumError::Running { directory: directory.to_owned() });
        }
        Ok(Folder { names: Plan::in_folder(directory), is_new, _lock: HeldLock(opened) })
    }

    /// Its absolute path.
    pub fn directory(&self) -> &Path {
        &self.names.directory
    }

    /// `None` if no quorum was started here.
    pub fn earlier(&self) -> Result<Option<Earlier>, QuorumError> {
        let (nodes, directory, has_begun) = match self.read_own(&self.record_file())? {
            Some(record) => {
                let (nodes, directory) = self.parse_record(&record)?;
                (nodes, directory, true)
            }
            None => {
                let Some(first) = self.read_own(&self.names.properties_file(1))? else { return Ok(None) };
                let (nodes, directory) = as_generated(&first);
                (nodes, directory.unwrap_or_else(|| self.directory().to_owned()), false)
            }
        };
        let file = |node| {
            let path = self.names.properties_file(node);
            let bytes = fs::read(&path).map_err(|source| QuorumError::Missing { file: path.clone(), source })?;
            NodeFile::parse(node, path, bytes)
        };
        let files = (1..=nodes).map(file).collect::<Result<_, _>>()?;
        Ok(Some(Earlier { files, directory, has_begun }))
    }

    /// The file of a node that joins, if the node has run here before. Otherwise none of its names may be taken.
    pub fn left_by(&self, node: u16) -> Result<Option<NodeFile>, QuorumError> {
        let path = self.names.properties_file(node);
        if let Some(bytes) = self.read_own(&path)? {
            return NodeFile::parse(node, path, bytes).map(Some);
        }
        let (log, data) = (self.names.said_file(node), self.names.log_directory(node));
        let is_free = |path: &PathBuf| {
            let is_empty_folder = names_in(path).is_ok_and(|names| names.is_empty());
            is_empty_folder || path.symlink_metadata().is_err()
        };
        match [path, log, data].into_iter().find(|path| !is_free(path)) {
            Some(file) => Err(QuorumError::Foreign { file }),
            None => Ok(None),
        }
    }

    /// Writes the files that have changed, and closes the quorum's files to other users.
    pub fn write(&self, files: &[NodeFile]) -> Result<(), QuorumError> {
        // Node 1 comes last, because its file marks the folder as that of a quorum.
        for file in files.iter().rev() {
            replace(&file.path, file.bytes()).map_err(at(&file.path))?;
            let log = self.names.said_file(file.node);
            File::options().append(true).create(true).open(&log).map_err(at(&log))?;
            let data = self.names.log_directory(file.node);
            if Path::new(&file.settings()?.log_dir) == data {
                fs::create_dir_all(&data).map_err(at(&data))?;
            }
            for path in [&file.path, &log, &data] {
                make_private(path).map_err(at(path))?;
            }
        }
        // A folder that also holds other things, such as the home directory, stays as its user has set it.
        let names = names_in(self.directory()).map_err(at(self.directory()))?;
        if names.iter().all(|name| name == RECORD || name.starts_with("node-")) {
            make_private(self.directory()).map_err(at(self.directory()))?;
        }
        Ok(())
    }

    /// Records that a quorum of so many nodes has its data.
    pub fn write_record(&self, nodes: u16) -> Result<(), QuorumError> {
        let directory = property_line("directory", &self.directory().to_string_lossy());
        let text = format!("{HEADER}\n# The settings are in the files of the nodes.\nnodes={nodes}\n{directory}");
        replace(&self.record_file(), text.as_bytes()).map_err(at(&self.record_file()))
    }

    fn parse_record(&self, bytes: &[u8]) -> Result<(u16, PathBuf), QuorumError> {
        let wrong = |why: String| QuorumError::Properties { file: self.record_file(), why };
        let record = Properties::parse(bytes).map_err(|error| wrong(error.to_string()))?;
        let value = |key: &str| record.find(key).map(|it| &it.value).ok_or_else(|| wrong(format!("{key} is missing")));
        let text = value("nodes")?;
        let nodes = text.trim().parse().ok().filter(|&nodes| nodes > 0);
        let nodes = nodes.ok_or_else(|| wrong(format!("nodes: expected a number of 1 or more, found {text:?}")))?;
        Ok((nodes, value("directory")?.into()))
    }

    /// `None` if the file does not exist. It is an error if kraftbed did not write it.
    fn read_own(&self, file: &Path) -> Result<Option<Vec<u8>>, QuorumError> {
        let bytes = match fs::read(file) {
            Err(error) if error.kind() == ErrorKind::NotFound && !file.is_symlink() => return Ok(None),
            read => read.map_err(at(file))?,
        };
        match String::from_utf8_lossy(&bytes).lines().any(|line| line == HEADER) {
            true => Ok(Some(bytes)),
            false => Err(QuorumError::Foreign { file: file.to_owned() }),
        }
    }

    fn record_file(&self) -> PathBuf {
        self.directory().join(RECORD)
    }
}

impl Drop for Folder {
    /// A start that was refused leaves no empty folder.
    fn drop(&mut self) {
        if self.is_new {
            // This fails as soon as the folder has a file.
            let _ = fs::remove_dir(self.directory());
        }
    }
}

/// The number of nodes and the folder's path, from the properties of node 1. The generated lines precede the overrides.
fn as_generated(bytes: &[u8]) -> (u16, Option<PathBuf>) {
    let bytes = latin_1(bytes).unwrap_or_default();
    let lines = bytes.split(|&byte| byte == b'\n').filter_map(|line| Properties::parse(line).ok());
    let properties = Vec::from_iter(lines.filter_map(|line| line.iter().next().cloned()));
    let first = |keys: [&str; 2]| properties.iter().find(|property| keys.contains(&&*property.key));
    let list = first(["controller.quorum.voters", "controller.quorum.bootstrap.servers"]);
    let nodes = list.map_or(1, |list| list.value.split(',').count());
    let data = first(["log.dirs", "metadata.log.dir"]).map(|data| Path::new(&data.value));
    let directory = data.filter(|data| data.ends_with("node-1")).and_then(Path::parent);
    (u16::try_from(nodes).unwrap_or(u16::MAX), directory.map(Path::to_owned))
}

/// The names of a folder's entries, sorted.
fn names_in(folder: &Path) -> io::Result<Vec<String>> {
    let names = fs::read_dir(folder)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()));
    let mut names = names.collect::<io::Result<Vec<_>>>()?;
    names.sort_stable_by_key(String::clone);
    Ok(names)
}

/// Gives a file this content. After a crash it has the old content or the new one.
fn replace(file: &Path, bytes: &[u8]) -> io::Result<()> {
    if fs::read(file).is_ok_and(|old| old == bytes) {
        return Ok(());
    }
    let file = fs::canonicalize(file).unwrap_or_else(|_| file.to_owned());
    let folder = file.parent().expect("invariant: the file is in a folder");
    let mut new = NamedTempFile::new_in(folder)?;
    new.write_all(bytes)?;
    new.as_file().sync_all()?;
    new.persist(&file)?;
    File::open(folder)?.sync_all()
}

/// Takes all rights from other users. A link, a missing file and a file of another user stay as they are.
fn make_private(path: &Path) -> io::Result<()> {
    let Ok(found) = path.symlink_metadata() else { return Ok(()) };
    if found.is_symlink() || found.uid() != geteuid().as_raw() || found.mode() & RIGHTS_OF_OTHERS == 0 {
        return Ok(());
    }
    match fs::set_permissions(path, Permissions::from_mode(found.mode() & !RIGHTS_OF_OTHERS)) {
        // The owner is refused only by a file system without rights, such as FAT.
        Err(error) if error.kind() == ErrorKind::PermissionDenied => Ok(()),
        outcome => outcome,
    }
}

fn at(path: &Path) -> impl FnOnce(io::Error) -> QuorumError + use<> {
    let shown = path.display().to_string();
    move |source| system(shown, source).into()
}

const RECORD: &str = "quorum.properties";

const PRIVATE_FOLDER: u32 = 0o700;

/// The bits of the group and of all other users.
const RIGHTS_OF_OTHERS: u32 = 0o077;
