//! The start of a node: every decision between finding a directory and serving. Both drivers call it, and it changes no file.
//!
//! 1. [`prepare`] returns the operations that format an empty directory. The driver carries them out.
//! 2. [`decide`] reads the directory. It returns a [`Refusal`] with advice, or a [`Decision`].
//! 3. After a refusal with a hole, the driver runs a [standstill](crate::node::repair), and then calls [`decide`] again.
//! 4. The driver sets the files of the decision aside, carries out its [`Repairs`], and calls [`decision::Ready::into_node`].
//!
//! **The rule for damage.** A node never destroys an intact record because another byte is damaged or a file is missing. The node
//! rebuilds indexes and epochs from the log, and fetches damaged batches from any peer. Otherwise the node changes no file, and gives
//! the operator advice.
//!
//! | file | job |
//! |---|---|
//! | `format` | recognises an unused directory, formats it, and checks the owner of any other |
//! | `recover` | drives [`crate::log::recovery`], and records a loss |
//! | `meta` | writes a lost `meta.properties` again |
//! | `reading` | reads a file around its unreadable sectors |
//! | `cleaning` | removes the files that exceed the retention, before anything is written |
//! | `identity` | stores the id of the log, if the directory lacks it |
//! | `voters` | compares the voters in the directory with the configured ones |
//! | `decision` | joins these steps, and fixes the timeouts and limits of the process |
//! | `refusal` | the reasons why a node does not start |

mod cleaning;
pub(crate) mod decision;
mod format;
mod identity;
mod meta;
mod reading;
pub(crate) mod recover;
pub(crate) mod refusal;
mod voters;

use bytes::Bytes;

use crate::ids::{DirectoryId, Endpoint, Offset};
use crate::log::{FileRange, SnapshotSettings};
use crate::node::Config;
use crate::node::node::kafka::KafkaWrites;
use crate::node::settings::VoterSource;
use crate::raft::VoterSettings;

pub(crate) use decision::{ALLOWED_FILE, Decision, OLDER_VOTERS_FILE, decide, longest_fetch_timeout};
pub(crate) use format::{check_owner, meta_of, owner, prepare, trace_of_use};
pub(crate) use reading::{SECTOR_BYTES, read_around_errors};
pub(crate) use recover::{Repaired, Repairs, SKIPPED_EPOCHS, after_unknown_epochs, recorded_voters, recover};
pub(crate) use refusal::Refusal;

pub(crate) use voters::keep_only_voter;

/// The questions that a start asks of its machine.
pub trait Machine {
    /// Reads a range of a file. A missing file has no bytes.
    fn read(&mut self, range: FileRange) -> Result<Bytes, ReadError>;

    /// Whether the log directory has this file, which is none of a node's own.
    fn has_file(&self, name: &str) -> bool;

    /// Whether the host of this endpoint has an address.
    fn resolves(&self, endpoint: &Endpoint) -> bool;
}

/// Why a read has failed.
#[derive(Clone, Debug)]
pub struct ReadError {
    /// The operating system's error, in words.
    pub words: String,
    /// Whether the disk cannot return some of the bytes. Any other error, such as a missing permission, is no damage.
    pub is_damage: bool,
}

/// The reaction of a start to a hole in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AtHole {
    /// The node fetches the batch from a peer. `reads_from` is the offset of a hole that the start would otherwise skip.
    StandStill { reads_from: Option<Offset> },
    /// A peer has shown that the rest of the log is of no use. The node cuts it off, and recovers from a leader (R11).
    Cut,
    /// An operator has decided that the node goes on with its valid records.
    AcceptLoss,
}

impl Default for AtHole {
    fn default() -> AtHole {
        AtHole::StandStill { reads_from: None }
    }
}

/// The settings with which a node starts.
#[derive(Clone, Debug)]
pub struct StartSettings {
    pub config: Config,
    pub snapshots: SnapshotSettings,
    pub voters: VoterSettings,
    pub source: VoterSource,
    pub kafka_writes: KafkaWrites,
    /// The log directory, for messages.
    pub root: String,
    pub segment_bytes: u64,
    /// The space to reserve after the end of the log.
    pub preallocate_bytes: u64,
    /// Whether the user has set `cluster.id`. If not, the id in the directory counts.
    pub names_cluster: bool,
    /// The directory id that the user has chosen.
    pub directory_id: Option<DirectoryId>,
    /// Whether the node draws a fetch timeout of its own.
    pub is_staggered: bool,
    pub at_hole: AtHole,
}

/// A line for the operator's log.
#[derive(Clone, Debug)]
pub struct Line {
    pub severity: Severity,
    /// Kafka's name for the part that logs such a line.
    pub source: &'static str,
    pub text: String,
}

/// The level of a line in the operator's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Severity {
    Info,
    Warn,
    Error,
}

impl Severity {
    fn line(self, source: &'static str, text: impl Into<String>) -> Line {
        Line { severity: self, source, text: text.into() }
    }
}
