//! The files with which a node and `storage allow-vote` tell each other about a loss. They lie in `log.dirs`, until the node has a
//! leader's records.

#![expect(clippy::disallowed_methods, reason = "marks in a real directory")]

use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::ids::Epoch;
use crate::node::Node;
use crate::node::start::{ALLOWED_FILE, OLDER_VOTERS_FILE};
use crate::raft::note::Note;

/// The marks of one log directory.
#[derive(Debug)]
pub(in crate::server) struct Marks {
    root: PathBuf,
    present: Vec<Mark>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::server) enum Mark {
    /// The node was allowed to vote, and waits longer before it campaigns.
    Allowed,
    /// The node was allowed to vote, and does not campaign.
    OlderVoters,
    /// The node has met a leader with which it cannot go on.
    Conflict,
}

impl Marks {
    /// Finds the marks of this directory.
    pub fn of(root: &Path) -> Marks {
        let all = [Mark::Allowed, Mark::OlderVoters, Mark::Conflict];
        let present = all.into_iter().filter(|mark| root.join(mark.file()).exists()).collect();
        Marks { root: root.to_owned(), present }
    }

    /// Whether the directory has this mark.
    pub fn has(&self, mark: Mark) -> bool {
        self.present.contains(&mark)
    }

    /// Writes a mark. The caller syncs the directory if the mark must survive a power loss.
    pub fn set(&mut self, mark: Mark) -> io::Result<()> {
        if !self.has(mark) {
            self.present.push(mark);
            fs::write(
                self.root.join(mark.file()),
                format!("{} It removes this file when it has a leader's records.\n", mark.text()),
            )?;
        }
        Ok(())
    }

    /// Removes a mark, if the directory has it.
    pub fn remove(&mut self, mark: Mark) -> io::Result<()> {
        if self.has(mark) {
            self.present.retain(|present| *present != mark);
            fs::remove_file(self.root.join(mark.file()))?;
        }
        Ok(())
    }

    /// Removes all marks once the node's log has a durable record of its leader's epoch, and with it all earlier ones.
    pub fn on_note(&mut self, note: &Note, node: &Node) {
        if self.present.is_empty() || !matches!(note, Note::HighWatermark { .. }) {
            return;
        }
        let view = node.replica().view();
        let (_, older_end) = node.replica().end_of_epoch(Epoch(view.epoch.0.saturating_sub(1)));
        if view.leader.is_some() && view.last_epoch == view.epoch && view.high_watermark > Some(older_end) {
            // A mark that cannot be removed only makes the node more careful after its next start.
            self.present.clone().into_iter().for_each(|mark| drop(self.remove(mark)));
        }
    }
}

impl Mark {
    fn file(self) -> &'static str {
        match self {
            Mark::Allowed => ALLOWED_FILE,
            Mark::OlderVoters => OLDER_VOTERS_FILE,
            Mark::Conflict => "log-conflict",
        }
    }

    fn text(self) -> &'static str {
        match self {
            Mark::Allowed => "This node was allowed to vote by `storage allow-vote`.",
            Mark::OlderVoters => "This node does not campaign, because its log was cut before a change of voters.",
            Mark::Conflict => {
                "This node has met a leader that lacks its records. `storage allow-vote` sets its log aside."
            }
        }
    }
}
