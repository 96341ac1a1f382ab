//! The start and the end of a process, and the violation that ends a run.

use std::fmt;

use crate::ids::Offset;

/// The data with which a process starts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Start {
    /// kraftbed's own node has recovered its log.
    Log { end: Offset },
    /// Another core gets its files, and reports the end of its log later. `core` is set if the run has several cores.
    Files { count: usize, core: Option<String>, is_upgraded: bool },
    /// Only words are known.
    Described { words: String },
}

/// Why a node went down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DownCause {
    PowerLost,
    ProcessEnded,
}

/// A violated property, and the background that its story needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub property: &'static str,
    pub message: String,
    pub is_about_snapshots: bool,
    pub is_about_voters: bool,
}

impl Violation {
    /// A violation whose story needs no background.
    pub fn new(property: &'static str, message: String) -> Violation {
        Violation { property, message, is_about_snapshots: false, is_about_voters: false }
    }
}

impl fmt::Display for Start {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Start::Log { end } => write!(f, "log ends at {end}"),
            Start::Files { count, core: None, .. } => write!(f, "{count} files"),
            Start::Files { count, core: Some(core), is_upgraded: true } => {
                write!(f, "upgraded to {core}, {count} files")
            }
            Start::Files { count, core: Some(core), is_upgraded: false } => write!(f, "as {core}, {count} files"),
            Start::Described { words } => f.write_str(words),
        }
    }
}

impl fmt::Display for DownCause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            DownCause::PowerLost => "power lost",
            DownCause::ProcessEnded => "process ended",
        })
    }
}
