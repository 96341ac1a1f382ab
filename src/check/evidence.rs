//! The kinds of evidence that a property can need, and that a core can provide.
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
    /// The first view of a process shows the result of its recovery.
    pub(crate) const RECOVERY: Evidence = Evidence(1 << 11);
    /// The leaders and committed records that a node reports to its application.
    pub(crate) const LISTENER: Evidence = Evidence(1 << 12);
    /// The promise to vote, resign and hand over as KIP-595 says.
    pub(crate) const ELECTIONS: Evidence = Evidence(1 << 13);
    pub const ALL: Evidence = Evidence((1 << 14) - 1);

    /// The evidence without which a run has no drill.
    pub(crate) const OF_DRILLS: [Evidence; 7] = [
        Evidence::ELECTIONS,
        Evidence::WIRE,
        Evidence::ROLE,
        Evidence::EPOCH,
        Evidence::LEADER,
        Evidence::HIGH_WATERMARK,
        Evidence::LOG_END,
    ];

    /// Whether all of these are in the set.
    pub fn has(self, these: Evidence) -> bool {
        self.0 & these.0 == these.0
    }

    /// The names of the kinds of evidence that are not in the set.
    pub(crate) fn missing(self) -> impl Iterator<Item = &'static str> {
        WORDS.iter().filter(move |(evidence, _)| !self.has(*evidence)).map(|(_, words)| *words)
    }

    /// The names of the needed kinds of evidence that are not in the set.
    pub(super) fn lacks(self, needs: &[Evidence]) -> Vec<&'static str> {
        let is_missing = |(evidence, _): &&(Evidence, _)| needs.contains(evidence) && !self.has(*evidence);
        WORDS.iter().filter(is_missing).map(|(_, words)| *words).collect()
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
    (Evidence::RECOVERY, "the feature `recovery`"),
    (Evidence::LISTENER, "the feature `listener`"),
    (Evidence::ELECTIONS, "the feature `elections`"),
];
