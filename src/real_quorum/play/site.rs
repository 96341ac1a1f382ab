//! The ports and the folder of one run. Other runs, also those of other commands, take others.

use std::fs::{self, File};
use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::ops::Range;
use std::path::Path;

use tempfile::TempDir;

use crate::ids::{Endpoint, Listener};
use crate::real_quorum::members::{SystemError, system};
use crate::server::net::binding::check_free;
use crate::sort::Sort;

/// Both are given up with the value.
#[derive(Debug)]
pub(super) struct Site {
    pub first_port: u16,
    folder: TempDir,
    /// The port below the first one. While a node is down, only this listener keeps other runs away from the node's port.
    _reservation: TcpListener,
    /// Tells other runs that the folder is in use.
    _lock: File,
}

impl Site {
    /// Reserves ports for so many nodes, and makes a folder in `root`. Removes the folders that killed commands have left there.
    pub fn reserve(root: &Path, nodes: u16) -> Result<Site, SystemError> {
        let no_ports = || io::Error::new(io::ErrorKind::AddrInUse, format!("those in {PORTS:?} are in use"));
        let reserved = PORTS.step_by(BLOCK_PORTS).find_map(|port| Some((port + 1, try_reserve(port, nodes)?)));
        let (first_port, reservation) = reserved.ok_or_else(|| system("find free ports", no_ports()))?;
        let (folder, lock) = make_folder(root).map_err(|source| system(root.display().to_string(), source))?;
        Ok(Site { first_port, folder, _reservation: reservation, _lock: lock })
    }

    /// The folder of the nodes' files.
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }
}

fn try_reserve(port: u16, nodes: u16) -> Option<TcpListener> {
    let reservation = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok()?;
    let listener = |port| Listener { name: "PLAINTEXT".into(), endpoint: Endpoint::new("localhost", port) };
    (port + 1..=port + nodes).all(|port| check_free(&listener(port)).is_ok()).then_some(reservation)
}

fn make_folder(root: &Path) -> io::Result<(TempDir, File)> {
    fs::create_dir_all(root)?;
    // Without this lock, another run could find the new folder before it is locked.
    let one_at_a_time = File::open(root)?;
    let has_locks = one_at_a_time.lock().is_ok();
    let mut entries = Vec::from_iter(fs::read_dir(root)?.flatten().filter(|_| has_locks));
    entries.sort_stable_by_key(fs::DirEntry::file_name);
    for entry in entries {
        let is_of_run = entry.file_name().to_string_lossy().starts_with(PREFIX);
        if is_of_run && File::open(entry.path()).is_ok_and(|folder| folder.try_lock().is_ok()) {
            // Another user's folder stays.
            let _ = fs::remove_dir_all(entry.path());
        }
    }
    let folder = tempfile::Builder::new().prefix(PREFIX).tempdir_in(root)?;
    let lock = File::open(folder.path())?;
    if has_locks {
        lock.lock()?;
    }
    Ok((folder, lock))
}

/// Below the ports that systems give to outgoing connections, which could take the port of a node that is down.
const PORTS: Range<u16> = 24_000..28_000;

/// Room for the reservation and for the most nodes.
const BLOCK_PORTS: usize = 20;

const PREFIX: &str = ".real-nodes-";
