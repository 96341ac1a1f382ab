//! The parts of an outage, each with the activity of the quorum in that stretch. `trace::quorum` finds them, and results store them.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::history::availability::Nanoseconds;
use crate::time::Instant;

/// A stretch of an outage, in nanoseconds of the run. The parts of an outage cover it without a gap or an overlap.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    /// The beginning.
    #[serde(with = "Nanoseconds")]
    pub from: Instant,
    /// The end.
    #[serde(with = "Nanoseconds")]
    pub to: Instant,
    #[serde(flatten)]
    pub kind: PartKind,
}

/// The kind of the part. Each kind has further keys, in which nodes are numbers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum PartKind {
    /// No running voter is connected to a majority of running voters.
    NoMajority,
    /// No node leads or campaigns. Afterwards `noticed_by` campaigns, unless it is null.
    Unnoticed { lost: Option<LostLeader>, noticed_by: Option<u32> },
    /// A round of `candidate`, and the wait for the next round. With `pre_vote`, the round has not come to a vote.
    FailedRound { candidate: u32, pre_vote: bool, failure: RoundFailure, refusals: Vec<Refusal> },
    /// After a failed round, its candidate follows the lost `leader` again.
    WaitingAgain { leader: u32 },
    /// The round that elects `leader`.
    Election { leader: u32 },
    /// The new `leader` has committed nothing yet. With `commits`, its first commit ends the part.
    FirstCommit { leader: u32, commits: bool },
    /// The new `leader` has committed, and no write of a client has succeeded yet.
    FindingLeader { leader: u32 },
    /// The `leader` waits for a sync of its disk.
    SlowDisk { leader: u32 },
    /// The `leader` has records that it does not commit.
    Uncommitted { leader: u32 },
    /// Each client is cut off from the `leader`.
    ClientsCutOff { leader: u32 },
    /// The `leader` has a majority, and its events show no delay.
    LeaderReady { leader: u32 },
}

/// The last leader that had a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostLeader {
    /// The number of the node.
    pub node: u32,
    /// The way in which it lost its majority.
    pub loss: LeaderLoss,
}

/// The way in which a leader lost its majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LeaderLoss {
    Down,
    Paused,
    CutOff,
    SteppedDown,
}

/// The reason why a round has not elected its candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RoundFailure {
    /// Another node was a candidate in the same epoch, and no node won it.
    SplitVote,
    /// At least one voter refused.
    Refused,
    /// No voter refused, and a round that began meanwhile has won.
    Overtaken,
    /// No voter refused, and too few granted votes arrived in time.
    TooFewAnswers,
    /// The candidate went down, or the run ended.
    Interrupted,
    /// The nodes do not show their votes.
    Unknown,
}

/// Each vote or pre-vote that was not granted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refusal {
    /// The node that refused.
    pub voter: u32,
    /// The first reason in the voter's state at that time; null if the state shows none.
    pub reason: Option<RefusalReason>,
}

/// The state of a voter that keeps it from granting a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RefusalReason {
    LaterEpoch,
    /// It has lost data, and has not recovered.
    LostData,
    /// Its log ends in a later epoch than the candidate's, or is longer.
    LongerLog,
    Leads,
    VotedForOther,
    FollowsLeader,
}

/// The kinds of parts that a sweep adds up, and that a page draws in one colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    NoMajority,
    Noticing,
    FailedRounds,
    Election,
    FirstCommit,
    FindingLeader,
    /// A node leads, and a majority follows it.
    WithLeader,
}

impl Part {
    /// Its length.
    pub fn length(&self) -> Duration {
        self.to.since(self.from)
    }
}

impl PartKind {
    /// The phase to which it belongs.
    pub fn phase(&self) -> Phase {
        match self {
            PartKind::NoMajority => Phase::NoMajority,
            PartKind::Unnoticed { .. } => Phase::Noticing,
            PartKind::FailedRound { .. } | PartKind::WaitingAgain { .. } => Phase::FailedRounds,
            PartKind::Election { .. } => Phase::Election,
            PartKind::FirstCommit { .. } => Phase::FirstCommit,
            PartKind::FindingLeader { .. } => Phase::FindingLeader,
            PartKind::SlowDisk { .. }
            | PartKind::Uncommitted { .. }
            | PartKind::ClientsCutOff { .. }
            | PartKind::LeaderReady { .. } => Phase::WithLeader,
        }
    }
}

impl Phase {
    /// Its name for people, which can follow a duration.
    pub fn name(self) -> &'static str {
        match self {
            Phase::NoMajority => "without a connected majority",
            Phase::Noticing => "until a node notices",
            Phase::FailedRounds => "in failed rounds",
            Phase::Election => "in the winning round",
            Phase::FirstCommit => "until the first commit",
            Phase::FindingLeader => "until clients find the leader",
            Phase::WithLeader => "with a leader",
        }
    }
}
