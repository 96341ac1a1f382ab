//! The key `power_loss`: the model of the damage that a power loss does to a disk. `sim::image` has both models.

use crate::scenario::error::{ScenarioError, either};
use crate::scenario::reader::{Node, Reader};

/// The guarantees of a file system in a power loss, the weakest first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PowerLoss {
    /// Only what was synced is safe.
    #[default]
    Posix,
    /// Metadata reaches the disk in order. This is close to ext4 and XFS.
    Ordered,
}

impl PowerLoss {
    /// Reads a word of the command line or of a list of findings.
    pub fn parse(word: &str) -> Result<PowerLoss, String> {
        let found = ALL.into_iter().find(|model| model.name() == word);
        found.ok_or_else(|| format!("{word:?} is no model of a power loss: expected {}", either(&ALL.map(Self::name))))
    }

    /// Reads a word, or the range of both.
    pub(super) fn read(reader: &Reader<'_>, node: &Node<'_>) -> Result<PowerLoss, ScenarioError> {
        Ok(ALL[reader.rank(node, &ALL.map(Self::name))?])
    }

    /// The word in a scenario.
    pub fn name(self) -> &'static str {
        match self {
            PowerLoss::Posix => "posix",
            PowerLoss::Ordered => "ordered",
        }
    }
}

pub(crate) const ALL: [PowerLoss; 2] = [PowerLoss::Posix, PowerLoss::Ordered];
