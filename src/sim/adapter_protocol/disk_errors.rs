//! The feature `disk_errors`: a full disk, a failed write and a failed sync reach the core as errors.
//!
//! A write is an output, and has no answer. So the simulator tells the node in advance that writes fail, and the node reports each
//! one that did. The judge lets a process end once it has got an error, so a report without such a notice breaks a rule.

use std::fmt;

use serde::Deserialize;

use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::messages::Start;
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::hosts::{Host, State};

/// The writes that a process has been told to fail.
#[derive(Debug, Default)]
pub(crate) struct WriteFaults {
    is_full: bool,
    fails_next: bool,
    /// Whether a write or a sync has failed.
    has_failed: bool,
}

/// The `error` of the output `write_failed`.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum WriteError {
    NoSpace,
    Io,
}

impl fmt::Display for WriteError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            WriteError::NoSpace => "no space left",
            WriteError::Io => "I/O error",
        })
    }
}

impl WriteFaults {
    /// Follows a notice that the process gets.
    pub(crate) fn follow(&mut self, notice: &Notice) {
        match notice {
            Notice::DiskFull { .. } => self.is_full = true,
            Notice::FailWrite => self.fails_next = true,
            Notice::DiskOk => (self.is_full, self.fails_next) = (false, false),
            Notice::SyncFailed { .. } => self.has_failed = true,
            _ => {}
        }
    }

    /// The process starts on a full disk.
    pub(crate) fn start_full(&mut self) {
        self.is_full = true;
    }

    /// Follows the output `write_failed`, which a notice must have announced.
    pub(crate) fn on_failed(&mut self, file: &str, error: WriteError) -> Result<(), Breach> {
        let (is_told, notice) = match error {
            WriteError::NoSpace => (self.is_full, "disk_full"),
            WriteError::Io => (std::mem::take(&mut self.fails_next), "fail_write"),
        };
        if !is_told {
            return Err((Rule::ReferencesExist, format!("`write_failed` for {file:?}; expected `{notice}` before it")));
        }
        self.has_failed = true;
        Ok(())
    }

    /// Whether a later write may fail.
    pub(crate) fn are_announced(&self) -> bool {
        self.is_full || self.fails_next
    }
}

impl Host {
    /// Before a start, the cache drops what failed syncs have not written, unless a setting keeps it.
    pub(crate) fn evict_failed_pages(&mut self, start: &Start<'_>) {
        if !start.settings.contains_key(KEEP_FAILED_PAGES) {
            self.disk.tree.iter_mut().for_each(|tree| tree.evict_failed_sectors());
        }
    }

    /// Whether the node's present process has got an error from its disk.
    pub(crate) fn has_got_disk_error(&self) -> bool {
        matches!(&self.state, State::Foreign(node) if node.disk.write_faults.has_failed)
    }
}

/// The setting with which the pages of a failed sync stay in the cache when the process ends.
const KEEP_FAILED_PAGES: &str = "keep_failed_pages";
