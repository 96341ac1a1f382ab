//! A node finds damage in a segment that its recovery has skipped.
//!
//! It reads these segments piece by piece, with a pause before each read. When it finds damage, it removes the segment or its
//! `.timeindex`, so that no later recovery skips it. So as long as the damage is there, the node is never idle for more than that pause.

use std::time::Duration;

use crate::check::NodeTime;
use crate::check::kinds::storage::Kind;
use crate::check::step::Step;
use crate::log::FileName;
use crate::time::Instant;

/// The damage that a running process has not found yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Unfound {
    file: FileName,
    /// When the process last read, or first had an idle disk.
    read_at: Option<Instant>,
}

impl Unfound {
    /// Damage in this segment.
    pub fn new(file: FileName) -> Unfound {
        Unfound { file, read_at: None }
    }

    /// The violation, if the node has not read for longer than the pause.
    pub fn on_step(&mut self, time: &NodeTime, step: &Step<'_>, pause: Duration) -> Option<Kind> {
        if step.is_reading || self.read_at.is_none() && !step.is_writing {
            self.read_at = Some(step.now.monotonic);
        }
        let late = time.late_by((self.read_at? + pause).max(time.disk_idle_since?))?;
        Some(Kind::DamageUnnoticed { file: self.file, late })
    }
}
