//! A leader with another core sends a snapshot only to a follower that needs one.
//!
//! A follower needs none if it has acknowledged an entry that the leader has not cleaned, and has refused nothing since. A core may tell
//! its cleaning after the snapshot has left, so the snapshot is judged at the next step.

use std::time::Duration;

use crate::check::allowances::Allowance;
use crate::check::core_process::CoreNode;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::duties::Kind;
use crate::check::of_node;
use crate::check::raft_message::{MessageKind, RaftMessage};
use crate::ids::{Epoch, Offset};
use crate::raft::view::RoleKind;

/// The followers of one leader in its epoch.
#[derive(Debug, Default)]
pub(super) struct Needs {
    epoch: Epoch,
    /// By dense number: the end that the follower has acknowledged, and the running time at which the leader learned of it.
    matched: Vec<(Offset, Duration)>,
    /// The receiver of the last step's snapshot, with that end.
    sent: Option<(usize, Offset)>,
}

impl Needs {
    /// Follows a step or a message of the node, and counts the snapshots that it has judged.
    pub fn observe(&mut self, seen: &Seen<'_>, judged: &mut u64) -> Option<Kind> {
        let core = seen.core_node().filter(|core| core.state.role == RoleKind::Leader)?;
        if self.epoch != core.state.epoch {
            *self = Needs { epoch: core.state.epoch, ..Needs::default() };
        }
        if let ObservedEvent::Sends(message) = seen.observation.what {
            message.snapshot_end()?;
            *judged += 1;
            let (matched, since) = *of_node(&mut self.matched, message.peer);
            // A library may have decided on the snapshot just before the acknowledgement.
            let is_known = message.kind == MessageKind::FetchResponse || core.ran_since(since) > core.step.prompt();
            self.sent = is_known.then_some((message.peer, matched));
            return None;
        }
        let sent = self.sent.take().filter(|_| !seen.allows(Allowance::EarlySnapshot));
        core.step.message.iter().for_each(|message| self.on_message(&core, message));
        let start_offset = core.state.log_start;
        let (follower_node, matched_offset) = sent.filter(|&(peer, end)| end > start_offset && core.relies_on(peer))?;
        Some(Kind::NeedlessSnapshot { epoch: self.epoch, follower_node, matched_offset, start_offset })
    }

    fn on_message(&mut self, core: &CoreNode<'_>, message: &RaftMessage) {
        let known = of_node(&mut self.matched, message.peer);
        if message.kind == MessageKind::Fetch || message.ok == Some(false) || !core.relies_on(message.peer) {
            *known = Default::default();
        }
        if let Some(end) = message.acknowledged(self.epoch).filter(|&end| end > known.0) {
            *known = (end, core.step.running);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Violation;
    use crate::check::fixture::Stage;
    use crate::check::fixture::library::{accepts, heartbeat, library};
    use crate::check::snapshots::retained_records_survive::RetainedRecordsSurvive;

    /// The leader has cleaned its log below this offset, and sends a snapshot to a follower that has two entries.
    fn sends_snapshot(stage: &mut Stage, start: u64) -> Result<(), Violation> {
        stage.gets(0, 1000, accepts(1, 2))?;
        stage.runs_until(0, 1100)?;
        stage.sends(0, RaftMessage { end: Some(Offset(3)), ..heartbeat(1) })?;
        stage.node(0).log_start = Offset(start);
        stage.step(0)?;
        stage.runs_until(0, 1101)
    }

    #[test]
    fn a_snapshot_replaces_only_cleaned_entries() {
        let stage = || library(RetainedRecordsSurvive::default());
        sends_snapshot(&mut stage(), 2).unwrap();
        assert!(sends_snapshot(&mut stage(), 1).unwrap_err().message.ends_with("it has the entries from 1 on"));
    }
}
