//! The evidence that each property needs, and the properties that remain where a core does not provide it.
//!
//! kraftbed's own node shows everything. Another core shows what it chooses to, and a property never gets a guess in place of
//! missing evidence: such a property is left out, and the result lists it.

use std::ops::{BitAnd, BitOr};

/// A set of things that a judge can be shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Evidence(u32);

impl Evidence {
    /// Nothing but what every process shows.
    pub const NONE: Evidence = Evidence(0);
    /// A node's role.
    pub const ROLE: Evidence = Evidence(1);
    pub const EPOCH: Evidence = Evidence(1 << 1);
    /// The leader that it knows.
    pub const LEADER: Evidence = Evidence(1 << 2);
    pub const VOTE: Evidence = Evidence(1 << 3);
    pub const HIGH_WATERMARK: Evidence = Evidence(1 << 4);
    pub const LOG_END: Evidence = Evidence(1 << 5);
    /// The view that a node has of the leader and the log. Its vote is not needed to see whether the nodes agree.
    pub const VIEW: Evidence = Evidence(((1 << 6) - 1) & !Evidence::VOTE.0);
    /// Its log and its votes, read from its files.
    pub const FILES: Evidence = Evidence(1 << 6);
    /// The messages between nodes.
    pub const WIRE: Evidence = Evidence(1 << 7);
    /// The operations of clients and their answers.
    pub const CLIENTS: Evidence = Evidence(1 << 8);
    /// The same, where reads are linearizable.
    pub const READS: Evidence = Evidence(1 << 9);
    /// Facts that only kraftbed's own node shows, or promises.
    pub const OURS: Evidence = Evidence(1 << 10);
    pub const ALL: Evidence = Evidence((1 << 11) - 1);

    /// Whether all of these are in the set.
    pub fn has(self, these: Evidence) -> bool {
        self.0 & these.0 == these.0
    }
}

impl BitOr for Evidence {
    type Output = Evidence;
    fn bitor(self, other: Evidence) -> Evidence {
        Evidence(self.0 | other.0)
    }
}

impl BitAnd for Evidence {
    type Output = Evidence;
    fn bitand(self, other: Evidence) -> Evidence {
        Evidence(self.0 & other.0)
    }
}

/// The properties that cannot be judged by this evidence alone.
pub fn unjudged(shown: Evidence) -> impl Iterator<Item = &'static str> {
    NEEDS.iter().filter(move |(_, needs)| !needs.iter().all(|&needed| shown.has(needed))).map(|(name, _)| *name)
}

/// The missing evidence that a property needs, in words.
pub fn missing(property: &str, shown: Evidence) -> Vec<&'static str> {
    let needs = NEEDS.iter().find(|(name, _)| *name == property).map_or(&[][..], |(_, needs)| needs);
    let is_missing = |(evidence, _): &&(Evidence, _)| needs.contains(evidence) && !shown.has(*evidence);
    WORDS.iter().filter(is_missing).map(|(_, words)| *words).collect()
}

/// The name of each kind of evidence.
const WORDS: &[(Evidence, &str)] = &[
    (Evidence::ROLE, "the fact `role`"),
    (Evidence::EPOCH, "the fact `epoch`"),
    (Evidence::LEADER, "the fact `leader`"),
    (Evidence::VOTE, "the fact `vote`"),
    (Evidence::HIGH_WATERMARK, "the fact `high_watermark`"),
    (Evidence::LOG_END, "the fact `log_end`"),
    (Evidence::FILES, "files in Kafka's format"),
    (Evidence::WIRE, "messages in Kafka's format"),
    (Evidence::CLIENTS, "the operations `append` and `read`"),
    (Evidence::READS, "linearizable reads"),
    (Evidence::OURS, "kraftbed's own core"),
];

/// The evidence that each property needs, in the order of the judge.
const NEEDS: &[(&str, &[Evidence])] = {
    use Evidence as E;
    const ELECTIONS: &[Evidence] = &[E::ROLE, E::EPOCH, E::LEADER];
    const VOTES: &[Evidence] = &[E::ROLE, E::EPOCH, E::LEADER, E::VOTE];
    const COMMITS: &[Evidence] = &[E::ROLE, E::EPOCH, E::HIGH_WATERMARK, E::FILES];
    const OURS: &[Evidence] = &[E::OURS];
    &[
        ("never_panics", &[]),
        ("one_leader_per_epoch", ELECTIONS),
        ("vote_uniqueness", &[E::WIRE]),
        ("votes_are_earned_back", OURS),
        ("leaders_are_elected", &[E::ROLE, E::EPOCH, E::LEADER, E::WIRE, E::FILES]),
        ("epochs_and_votes_move_forward", VOTES),
        ("roles_are_valid", VOTES),
        ("log_is_contiguous", &[E::FILES]),
        ("offset_and_epoch_identify_content", &[E::FILES]),
        ("committed_stays", COMMITS),
        ("committed_is_durable_on_majority", COMMITS),
        ("leader_commits_own_epoch", COMMITS),
        ("high_watermark_moves_forward", &[E::ROLE, E::HIGH_WATERMARK, E::LOG_END]),
        ("said_only_durable", &[E::WIRE, E::FILES]),
        ("votes_are_fair", OURS),
        ("requests_keep_rules", OURS),
        ("flushed_is_durable", OURS),
        ("completed_is_durable", OURS),
        ("files_are_in_order", OURS),
        ("recovery_keeps_durable", OURS),
        ("restarts_keep_roles", OURS),
        ("leaders_are_heeded", &[E::ROLE, E::EPOCH, E::LEADER, E::WIRE]),
        ("leadership_announced_once", OURS),
        ("leader_change_is_true", OURS),
        ("machines_agree", &[E::CLIENTS]),
        ("consumers_see_committed", OURS),
        ("acked_writes_survive", &[E::HIGH_WATERMARK, E::FILES, E::CLIENTS]),
        // Without high watermarks, the judge does not know what is committed.
        ("tail_reads_linearizable", &[E::READS, E::HIGH_WATERMARK, E::FILES]),
        ("log_linearizable", &[E::CLIENTS]),
        ("producers_in_order", &[E::CLIENTS]),
        ("kv_linearizable", OURS),
        ("honest_clients_are_served", &[E::CLIENTS]),
        ("clients_are_answered", OURS),
        ("leaders_count_fetches", OURS),
        ("timers_are_kept", OURS),
        ("requests_are_timely", OURS),
        ("leader_emerges", ELECTIONS),
        ("leader_is_stable", ELECTIONS),
        ("cut_off_follower_disturbs_nobody", OURS),
        ("cut_off_leader_steps_down", OURS),
        ("handover_is_prompt", OURS),
        ("successors_are_ranked", &[E::WIRE]),
        ("answers_are_right", OURS),
        // A node that also shows its files must have a durable log.
        ("nodes_catch_up", &[E::ROLE, E::EPOCH, E::LEADER, E::HIGH_WATERMARK, E::LOG_END]),
        ("operations_finish", &[E::CLIENTS]),
        ("memory_is_bounded", OURS),
        ("no_busy_loop", &[]),
        ("canary", &[]),
    ]
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check;

    #[test]
    fn every_property_says_what_it_needs() {
        let needs: Vec<&str> = NEEDS.iter().map(|(name, _)| *name).collect();
        let all: Vec<&str> = check::all().into_iter().map(|(name, _)| name).collect();
        assert_eq!(needs, all);
    }

    #[test]
    fn what_is_not_shown_is_not_judged() {
        assert_eq!(unjudged(Evidence::ALL).next(), None);
        let left: Vec<&str> = unjudged(Evidence::ROLE | Evidence::EPOCH | Evidence::LEADER).collect();
        assert!(!left.contains(&"one_leader_per_epoch") && !left.contains(&"never_panics"));
        assert!(left.contains(&"roles_are_valid"), "it looks at votes");
        for property in left {
            assert!(!missing(property, Evidence::ROLE | Evidence::EPOCH | Evidence::LEADER).is_empty(), "{property}");
        }
        assert_eq!(
            missing("roles_are_valid", Evidence::ROLE | Evidence::EPOCH | Evidence::LEADER),
            ["the fact `vote`"]
        );
        assert_eq!(
            missing("tail_reads_linearizable", Evidence::CLIENTS | Evidence::READS | Evidence::FILES),
            ["the fact `high_watermark`"]
        );
    }
}
