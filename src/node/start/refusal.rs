//! The reasons why a node does not start, and what the operator can do about each.

use std::fmt;
use std::path::PathBuf;

use crate::ids::{DirectoryId, ReplicaId};
use crate::log::{ALLOW_VOTE, Advice, Cut, FileName, FileRange, Hole, RecoveryError, Refused};

/// Why a node does not start. It has changed no file.
#[derive(Clone, Debug)]
pub enum Refusal {
    OtherNode {
        found: ReplicaId,
        configured: ReplicaId,
    },
    OtherCluster {
        found: String,
        configured: String,
    },
    OtherDirectory {
        found: DirectoryId,
        configured: DirectoryId,
    },
    /// Several voters were added or removed since this voter last wrote its quorum-state, which is this file. `is_alone`: it is
    /// the only voter that is left.
    OtherVoters {
        found: String,
        configured: String,
        file: PathBuf,
        is_alone: bool,
    },
    Recovery(Refused),
}

impl Refusal {
    /// A read of this range has failed for another reason than damage.
    pub(super) fn unreadable(FileRange { file, at, .. }: FileRange, error: &str) -> Refusal {
        let error = RecoveryError { file, at, reason: format!("{error}. Check that this user may read the file") };
        Refusal::Recovery(Refused { error, advice: vec![Advice::PutBack], hole: None })
    }

    /// The only voter would cut a log that Kafka uses too. Kafka does not raise the recovery point, so the point proves nothing.
    pub(super) fn kafkas_log(Cut { file, at, end, reason, .. }: &Cut) -> Refusal {
        let reason = format!(
            "{reason}. Kafka has written this log, so the only voter does not cut it. If you have a copy of the file, put it back. \
             After {ALLOW_VOTE}, the node goes on with the records below offset {end}, and sets aside all others"
        );
        let advice = vec![Advice::PutBack, Advice::AllowVote];
        Refusal::Recovery(Refused { error: RecoveryError { file: *file, at: *at, reason }, advice, hole: None })
    }

    /// The hole that a peer must fill, if the node needs no operator.
    pub(crate) fn hole(&self) -> Option<&Hole> {
        if let Refusal::Recovery(refused) = self { refused.hole.as_deref() } else { None }
    }

    /// The ways to go on that the text names, the least harmful first.
    pub fn advice(&self) -> Vec<Advice> {
        match self {
            Refusal::OtherNode { .. } | Refusal::OtherCluster { .. } | Refusal::OtherDirectory { .. } => {
                vec![Advice::PutBack]
            }
            Refusal::OtherVoters { .. } => vec![Advice::Delete(FileName::QuorumState)],
            Refusal::Recovery(refused) => refused.advice.clone(),
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::OtherNode { found, configured } => {
                write!(
                    f,
                    "the log directory belongs to node {found}, but this node is configured as {configured}. {OTHER_OWNER}"
                )
            }
            Refusal::OtherCluster { found, configured } => {
                write!(f, "the log directory belongs to cluster {found}, but cluster.id is {configured}. {OTHER_OWNER}")
            }
            Refusal::OtherDirectory { found, configured } => {
                write!(f, "the log directory has id {found}, but --replica-directory-id is {configured}. {OTHER_OWNER}")
            }
            Refusal::OtherVoters { found, configured, file, is_alone } => {
                // Voters without a quorum-state ask each other before they vote. If the others are new, all of them find that
                // there was no election, and elect a leader without records.
                let way_out = match is_alone {
                    true => "To go on with the records that this node has",
                    false => "If the other voters already have a leader, and only then",
                };
                write!(
                    f,
                    "the voters were {found} when this node last wrote its quorum-state, and are {configured} now. \
                     Acknowledged records can be lost if more than one voter is added or removed at a time: change one, start \
                     all nodes, and wait for a leader before the next change. {way_out}, delete {}",
                    file.display()
                )
            }
            Refusal::Recovery(Refused { error, hole: Some(_), .. }) => write!(f, "the log is damaged: {error}"),
            Refusal::Recovery(refused) => write!(f, "cannot recover the log directory: {}", refused.error),
        }
    }
}

const OTHER_OWNER: &str =
    "If the directory and the configuration are the right ones, meta.properties is damaged: put it back";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_lone_voter_goes_on_without_a_leader() {
        let told = |configured: &str, is_alone| {
            let (found, configured, file) = ("1, 2, 3".to_owned(), configured.to_owned(), PathBuf::from("state"));
            Refusal::OtherVoters { found, configured, file, is_alone }.to_string()
        };
        assert!(told("1", true).ends_with(" To go on with the records that this node has, delete state"));
        let several = told("1, 2, 4", false);
        assert!(several.ends_with(" already have a leader, and only then, delete state"), "{several}");
    }
}
