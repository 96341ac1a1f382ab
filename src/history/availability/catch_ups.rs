//! The times in which a node fetched what it had missed, and its downloads of snapshots. `trace::quorum` finds them.

use std::fmt;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::history::availability::Nanoseconds;
use crate::text::plain::{counted, rounded};
use crate::time::Instant;

/// The time from the return of a node that lacks committed records until it has caught up, in nanoseconds of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CatchUp {
    /// The number of the node.
    pub node: u32,
    /// The beginning.
    #[serde(with = "Nanoseconds")]
    pub from: Instant,
    /// The end.
    #[serde(with = "Nanoseconds")]
    pub to: Instant,
    /// The way in which the node returned.
    pub after: Return,
    /// The distance from the end of its log to the end of the committed records, at the beginning; null if the core does not show it.
    pub offsets_behind: Option<u64>,
    /// False if the node went down, or the run stalled or ended first.
    pub complete: bool,
}

/// The event after which a node can fetch from the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Return {
    Start,
    /// A start with an empty log: the node is new, or was wiped.
    EmptyStart,
    Pause,
    /// The node's link to the leader was cut, and is healed.
    Cut,
    /// The node has become a voter, or a member of the cluster.
    Joining,
}

/// The transfer of a snapshot, until the node has installed it, in nanoseconds of the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Download {
    /// The number of the node that gets the snapshot.
    pub node: u32,
    /// The number of the node that sends it; null if the core does not show it.
    pub source: Option<u32>,
    /// The beginning.
    #[serde(with = "Nanoseconds")]
    pub from: Instant,
    /// The end.
    #[serde(with = "Nanoseconds")]
    pub to: Instant,
    /// The bytes that have arrived; null if the core does not show them.
    pub bytes: Option<u64>,
    /// The way in which it ended.
    pub ending: DownloadEnding,
    /// Only if the node has said why it abandoned the download: the reason, in words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub why: Option<String>,
}

/// The end of a download.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DownloadEnding {
    Installed,
    Abandoned,
    /// The node went down, or the run stalled or ended.
    Interrupted,
}

impl CatchUp {
    /// Its length.
    pub fn length(&self) -> Duration {
        self.to.since(self.from)
    }
}

impl Download {
    /// Its length.
    pub fn length(&self) -> Duration {
        self.to.since(self.from)
    }
}

impl fmt::Display for CatchUp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (node, length) = (self.node, rounded(self.length()));
        let after = match self.after {
            Return::Start => "its start",
            Return::EmptyStart => "its start with an empty log",
            Return::Pause => "its pause",
            Return::Cut => "its link to the leader is healed",
            Return::Joining => "it joins",
        };
        match self.complete {
            true => write!(f, "n{node} catches up in {length:?} after {after}")?,
            false => write!(f, "n{node} has not caught up {length:?} after {after}")?,
        }
        match self.offsets_behind {
            Some(offsets @ 1..) => write!(f, ", from {} behind", counted(offsets, "offset")),
            _ => Ok(()),
        }
    }
}

impl fmt::Display for Download {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (node, length) = (self.node, rounded(self.length()));
        let source = self.source.map(|source| format!(" from n{source}")).unwrap_or_default();
        let bytes = |before: &str| self.bytes.map(|bytes| format!("{before}{}", size_words(bytes))).unwrap_or_default();
        let why = self.why.as_ref().map(|why| format!(": {why}")).unwrap_or_default();
        let (size, so_far) = (bytes(" of "), bytes(" and "));
        match self.ending {
            // The core has not shown the beginning.
            DownloadEnding::Installed if length.is_zero() => write!(f, "n{node} installs a snapshot{size}{source}"),
            DownloadEnding::Installed => write!(f, "n{node} downloads a snapshot{size}{source} in {length:?}"),
            DownloadEnding::Abandoned => write!(f, "n{node} abandons a download{source} after {length:?}{so_far}{why}"),
            DownloadEnding::Interrupted => {
                write!(f, "a download of n{node}{source} breaks off after {length:?}{so_far}")
            }
        }
    }
}

/// `1768 bytes`, `52.4 kB` or `12.0 MB`.
fn size_words(bytes: u64) -> String {
    let (unit, name) = match bytes {
        0..10_000 => return counted(bytes, "byte"),
        10_000..1_000_000 => (1_000, "kB"),
        _ => (1_000_000, "MB"),
    };
    format!("{}.{} {name}", bytes / unit, bytes % unit * 10 / unit)
}
