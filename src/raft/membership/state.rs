//! The state of a replica's own membership. Only `membership.rs` changes it, except that a change of the log sets `has_news`.

use crate::ids::{DirectoryId, Endpoint, ReplicaKey};
use crate::log::{MetaProperties, Recovered};
use crate::time::Instant;

/// How a node takes part in changes of voters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct VoterSettings {
    /// False for a broker, which never votes.
    pub can_vote: bool,
    /// Whether an observer asks to become a voter. (`controller.quorum.auto.join.enable`.)
    pub auto_join: bool,
    /// Whether the user has chosen the directory id, so that the node takes no other one. (`--replica-directory-id`.)
    pub is_key_pinned: bool,
    /// Whether the listener for peers has no host, so that the configuration has the name of the machine in its place.
    pub is_host_guessed: bool,
    /// Whether the node may vote after a loss that has removed a change of voters. It does not campaign until it has a leader's records.
    pub has_older_voters: bool,
    /// Whether the properties name no voter and no bootstrap server, so that an empty directory would begin a quorum.
    pub names_no_quorum: bool,
}

#[derive(Debug)]
pub(in crate::raft) struct Membership {
    /// Whether the voters may have changed in this step.
    pub has_news: bool,
    /// Whether the voters have this replica with other listeners or versions than its own.
    pub is_outdated: bool,
    /// Since when peers answer that they do not know this replica's epoch.
    pub ahead_since: Option<Instant>,
    /// Whether this process has resigned once, so that another leader checks its address.
    pub has_handed_over: bool,
    /// The recorded address in the last note that it differs.
    pub(super) noted_address: Option<Endpoint>,
    pub(super) meta: MetaProperties,
    /// The directory ids that this replica has given up, the last one first.
    pub(super) former: Vec<DirectoryId>,
    pub(super) is_replacing: bool,
    /// The keys in the last note; `None` at `kraft.version` 0.
    pub(super) noted: Option<Vec<ReplicaKey>>,
}

impl Default for VoterSettings {
    fn default() -> VoterSettings {
        VoterSettings {
            can_vote: true,
            auto_join: false,
            is_key_pinned: false,
            is_host_guessed: false,
            has_older_voters: false,
            names_no_quorum: false,
        }
    }
}

impl Membership {
    /// The state at the start of a replica.
    pub fn new(recovered: &Recovered) -> Membership {
        Membership {
            has_news: true,
            is_outdated: false,
            ahead_since: None,
            has_handed_over: false,
            noted_address: None,
            meta: recovered.meta.clone(),
            former: recovered.snapshots.own.former_directories.clone(),
            is_replacing: false,
            noted: None,
        }
    }
}
