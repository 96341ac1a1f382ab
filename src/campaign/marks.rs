//! The marks that a sweep with all faults must reach, and the marks that are too rare to demand.
//!
//! Both tables come from sweeps of `standard` and of all scenarios: a mark is demanded if a thousand runs of `standard` reach it
//! fifty times or more. [`crate::sim::monitor::coverage`] counts the marks of a run.

use crate::check::counter::Counter;

/// Marks that every sweep with all faults must reach, by group.
pub(crate) const DEMANDED: &[(Counter, &[&str])] = &[
    // Changes of roles.
    (
        Counter::Changed,
        &[
            "candidate_to_follower",
            "candidate_to_leader",
            "candidate_to_prospective",
            "candidate_to_unattached",
            "follower_to_prospective",
            "follower_to_unattached",
            "leader_to_follower",
            "leader_to_resigned",
            "leader_to_unattached",
            "prospective_to_candidate",
            "prospective_to_follower",
            "prospective_to_unattached",
            "resigned_to_follower",
            "resigned_to_prospective",
            "resigned_to_unattached",
            "unattached_to_follower",
            "unattached_to_prospective",
        ],
    ),
    // Error codes that nodes answer with, by API.
    (
        Counter::Answered,
        &[
            "ApiVersions_UnsupportedVersion",
            "BeginQuorumEpoch_BrokerNotAvailable",
            "BeginQuorumEpoch_FencedLeaderEpoch",
            "BeginQuorumEpoch_InconsistentClusterId",
            "BeginQuorumEpoch_InvalidRequest",
            "BeginQuorumEpoch_InvalidVoterKey",
            "DescribeCluster_UnsupportedEndpointType",
            "DescribeQuorum_NotLeaderOrFollower",
            "DescribeQuorum_UnknownTopicOrPartition",
            "EndQuorumEpoch_BrokerNotAvailable",
            "EndQuorumEpoch_FencedLeaderEpoch",
            "EndQuorumEpoch_InconsistentClusterId",
            "EndQuorumEpoch_InvalidRequest",
            "Fetch_BrokerNotAvailable",
            "Fetch_FencedLeaderEpoch",
            "Fetch_FetchSessionIdNotFound",
            "Fetch_InconsistentClusterId",
            "Fetch_InvalidRequest",
            "Fetch_NotLeaderOrFollower",
            "Fetch_OffsetOutOfRange",
            "Fetch_UnknownLeaderEpoch",
            "Fetch_UnknownServerError",
            "Fetch_UnknownTopicId",
            "Fetch_UnknownTopicOrPartition",
            "Fetch_UnsupportedCompressionType",
            "FindCoordinator_ClusterAuthorizationFailed",
            "FindCoordinator_GroupAuthorizationFailed",
            "InitProducerId_InvalidRequest",
            "ListOffsets_FencedLeaderEpoch",
            "ListOffsets_NotLeaderOrFollower",
            "ListOffsets_OffsetNotAvailable",
            "ListOffsets_UnknownLeaderEpoch",
            "ListOffsets_UnknownTopicOrPartition",
            "ListOffsets_UnsupportedVersion",
            "Metadata_UnknownTopicOrPartition",
            "OffsetForLeaderEpoch_FencedLeaderEpoch",
            "OffsetForLeaderEpoch_NotLeaderOrFollower",
            "Produce_CorruptMessage",
            "Produce_DuplicateSequenceNumber",
            "Produce_InvalidProducerEpoch",
            "Produce_InvalidRecord",
            "Produce_InvalidRequiredAcks",
            "Produce_InvalidTimestamp",
            "Produce_MessageTooLarge",
            "Produce_NotLeaderOrFollower",
            "Produce_OutOfOrderSequenceNumber",
            "Produce_RequestTimedOut",
            "Produce_UnknownTopicId",
            "Produce_UnknownTopicOrPartition",
            "Produce_UnsupportedCompressionType",
            "UpdateRaftVoter_FencedLeaderEpoch",
            "UpdateRaftVoter_InconsistentClusterId",
            "UpdateRaftVoter_InvalidRequest",
            "UpdateRaftVoter_NotLeaderOrFollower",
            "UpdateRaftVoter_UnknownLeaderEpoch",
            "UpdateRaftVoter_VoterNotFound",
            "Vote_BrokerNotAvailable",
            "Vote_FencedLeaderEpoch",
            "Vote_InconsistentClusterId",
            "Vote_InvalidRequest",
            "Vote_InvalidVoterKey",
        ],
    ),
    // Shapes of truncations.
    (Counter::Truncated, &["all_of_segment", "synced_records", "unsynced_records", "whole_segment"]),
    // Files that recovery cuts.
    (Counter::RecoveryCut, &["recovery_point", "segment", "segment_below_recovery_point"]),
    // Repairs of damaged logs.
    (Counter::Repair, &["cut_uncommitted", "lost_vote", "stood_still", "stood_still_together", "while_running"]),
    // Limits of a node.
    (Counter::Limit, &["requests in flight", "unflushed bytes"]),
];

/// Marks that such a sweep must also reach if its nodes take small snapshots and clean their logs.
pub(crate) const DEMANDED_WITH_CLEANING: &[(Counter, &[&str])] = &[
    (Counter::Snapshot, &["abandoned", "downloading", "installed", "log_cleaned", "restored", "saved"]),
    // Tasks in which a process ends.
    (Counter::StoppedIn, &["cleaning", "download", "install", "snapshot"]),
];

/// Marks that such a sweep must also reach if an operator changes voters.
pub(crate) const DEMANDED_WITH_OPERATOR: &[(Counter, &[&str])] =
    &[(Counter::Voters, &["added", "leader_removed", "new_key", "removed"])];

/// Marks that sweeps reach seldom or never, each with the reason.
pub const RARE: &[(&str, &str)] = &[
    ("note:new_voter", "a voter must lose its disk before the first election"),
    ("note:vote_withheld", "a voter must wait ten seconds for the answers of all others"),
    ("changed:resigned_to_leader", "only a single voter wins the next election at once"),
    ("recovery_cut:small_file", "no fault damages the small files that recovery can rebuild"),
];
