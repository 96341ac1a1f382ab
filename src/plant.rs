//! The planted bugs: mistakes of real implementations that can be switched on by name.
//!
//! They prove that the checks find such mistakes. The code asks `contains(Plant::…)` next to the rule that the plant breaks.
//! Each plant has a scenario in `scenarios/planted/`. A real node refuses to start with a plant.
//!
//! A new plant is one row at the end of the table.

use std::fmt;

/// Makes the plants from a table: name in Rust, name in scenarios, and one line for `kraftbed list plants`.
macro_rules! plants {
    ($($plant:ident $name:literal: $about:literal,)*) => {
        /// One planted bug. Some are harmless variants, which must never fail.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        #[non_exhaustive]
        pub enum Plant {
            $(#[doc = $about] $plant,)*
        }

        impl Plant {
            /// All of them, in the order of the table.
            pub const ALL: &[Plant] = &[$(Plant::$plant),*];

            /// The name used in scenarios and on the command line.
            pub fn name(self) -> &'static str {
                [$($name),*][self as usize]
            }

            /// One line for `kraftbed list plants`.
            pub fn about(self) -> &'static str {
                [$($about),*][self as usize]
            }
        }
    };
}

plants! {
    CompletionVouchesForAll "completion_vouches_for_all": "a disk completion also counts for operations that are still under way",
    RetryFetchesUnflushed "retry_fetches_unflushed": "a replica retries a fetch while it has unflushed records",
    DivergingRaisesHighWatermark "diverging_raises_high_watermark": "a follower applies the high watermark of a diverging answer",
    SupersededAnswerObeyed "superseded_answer_obeyed": "a replica acts on the answer to a request that a newer one has replaced",
    VoteAnsweredBeforeSync "vote_answered_before_sync": "a vote is answered before it is on disk",
    LeaderSpeaksBeforeDurable "leader_speaks_before_durable": "a leader sends messages before its leadership is on disk",
    RecoveredCountsUnsynced "recovered_counts_unsynced": "recovered bytes count as flushed before they are synced",
    BeginQuorumErasesVote "begin_quorum_erases_vote": "BeginQuorumEpoch of the same epoch erases the vote, and a fetch timeout forgets the leader",
    // Kafka's order in `flushLeaderLog`.
    SingleVoterCountsAppended "single_voter_counts_appended": "a single voter commits records before it has flushed them",
    // Figure 8 of the Raft paper.
    CommitsOlderEpoch "commits_older_epoch": "a leader commits records of older epochs before one of its own (KAFKA-12619)",
    RestartsAsLeader "restarts_as_leader": "a restarted leader resumes the same epoch (KAFKA-10527)",
    AnyFetchConfirms "any_fetch_confirms": "any later fetch confirms leadership for a linearizable read",
    RecoveringVotes "recovering_votes": "a replica that has lost synced data votes before it has recovered",
    ConfirmsUnasked "confirms_unasked": "a read of the log's end is answered without confirming leadership",
    ConfirmsBeforeOwnCommit "confirms_before_own_commit": "a new leader answers reads of the log's end before its first commit",
    AcksWhenFlushed "acks_when_flushed": "`acks=all` is answered when only the leader has the batch on disk",
    ReadsUncommitted "reads_uncommitted": "consumers get records that are not committed",
    // KAFKA-2334.
    TellsEndAsHighWatermark "tells_end_as_high_watermark": "the leader reports its log end offset as the high watermark",
    ProducersForgottenAtFailover "producers_forgotten_at_failover": "a new leader does not recognise retries of batches from earlier epochs",
    DuplicateAckedAtEnd "duplicate_acked_at_end": "a retry is acknowledged with the end of the log, not with the offset of the original",
    UnknownSaidRefused "unknown_said_refused": "a deposed leader refuses a batch that may still be committed (NOT_LEADER_OR_FOLLOWER, as in Kafka)",
    FailedCasSets "failed_cas_sets": "a compare-and-set writes its value although it did not find the expected one",
    GetsSkipTail "gets_skip_tail": "a client answers a get from one Fetch, without a read of the log's end",
    CasJudgedEarly "cas_judged_early": "a client computes the result of a compare-and-set from outdated records",
    // Brokers send whole batches, and Kafka's clients skip those records.
    ReadsKeepBatchHeads "reads_keep_batch_heads": "a consumer also gets the records of a batch before the offset that it asked for",
    RetriesAsSomebodyElse "retries_as_somebody_else": "after a lost answer, a client repeats its batch under a new producer id",
    SequenceGapsAccepted "sequence_gaps_accepted": "a leader appends a batch although an earlier one of its producer is missing",
    // As Kafka does, once its directory is formatted.
    EmptiedVotesAtOnce "emptied_votes_at_once": "a voter that has lost its disk votes as if it were new",
    EmptiedAsksMajority "emptied_asks_majority": "a voter that has lost its disk asks only a majority for their epochs, not all voters",
    RecoveringIsForgotten "recovering_is_forgotten": "a recovering voter writes no marker, and votes after a restart",
    RecoversInSameEpoch "recovers_in_same_epoch": "a recovery ends under a leader that has counted fetches of the lost disk",
    RecoversWithoutHighWatermark "recovers_without_high_watermark": "a recovery ends with the first fetched records, while committed ones are missing",
    LogVouchesForVotes "log_vouches_for_votes": "a voter that has lost its quorum-state, but not its log, votes twice in an epoch",
    // Elections.
    VoteIgnoresLogEpoch "vote_ignores_log_epoch": "a voter compares the length of two logs, not their last epochs",
    VoteIgnoresLogLength "vote_ignores_log_length": "a voter compares the last epochs of two logs, not their length",
    FollowerGrantsPreVotes "follower_grants_pre_votes": "a follower grants pre-votes although it hears its leader",
    PreVoteSkipped "pre_vote_skipped": "a voter starts an election although no majority would vote for it",
    VoteNotWritten "vote_not_written": "the quorum-state on disk lacks the vote",
    ResignedForever "resigned_forever": "a leader that has resigned stays in its epoch",
    LeaderNotSearched "leader_not_searched": "a node that knows no leader does not ask for it",
    SuccessionIgnored "succession_ignored": "the successors of a leader that leaves wait for their timeouts",
    LastSuccessorFirst "last_successor_first": "a leader that leaves names the voter first that is the furthest behind",
    CutOffLeaderStays "cut_off_leader_stays": "a leader without a majority steps down ten times too late",
    ObserversKeepLeader "observers_keep_leader": "fetches of observers keep a leader in office",
    RecoversTooEarly "recovers_too_early": "a voter that has lost data votes when the missing records are fetched, not yet flushed",
    // Replication.
    LaterEpochServed "later_epoch_served": "a leader serves a replica that is in a later epoch",
    DivergenceKeepsTail "divergence_keeps_tail": "a follower keeps records of the diverging epoch that its leader lacks",
    FetchTrustsEpoch "fetch_trusts_epoch": "a leader counts records of a follower that lie beyond its own end of that epoch",
    EpochsNeverEnd "epochs_never_end": "a log names its own end as the end of every epoch",
    AppendsWakeNobody "appends_wake_nobody": "followers get new records only when their waiting fetches expire",
    FetchesNeverWait "fetches_never_wait": "a leader answers fetches at its end at once, and followers fetch without a pause",
    AppendsNotSynced "appends_not_synced": "a node reports appended records as flushed without a sync of their segment",
    // Promises to clients.
    AcksOneEarly "acks_one_early": "a batch is acknowledged when all its records but the last are committed",
    RetryAckedEarly "retry_acked_early": "the retry of a batch is acknowledged before the batch is committed",
    AcksTellNextOffset "acks_tell_next_offset": "an acknowledgement names the offset after the first record",
    CommitsWakeNobody "commits_wake_nobody": "consumers get new records only when their waiting fetches expire",
    WaitingReadsNeverEnd "waiting_reads_never_end": "a consumer that waits for records is not answered at its deadline",
    WaitingReadsForgotten "waiting_reads_forgotten": "a leader that resigns does not answer the consumers that wait",
    WaitingBatchesForgotten "waiting_batches_forgotten": "a leader that resigns does not answer the producers that wait",
    WaitingTailsForgotten "waiting_tails_forgotten": "a leader that resigns does not answer those who ask for the end of the log",
    ConfirmsWaitForFetches "confirms_wait_for_fetches": "a read of the log's end waits until a follower's fetch expires",
    TruncationForgetsProducers "truncation_forgets_producers": "a replica knows no producer after it has truncated its log",
    StaleProducersAccepted "stale_producers_accepted": "a leader appends batches of an older producer epoch",
    OneBatchRemembered "one_batch_remembered": "a leader recognises only the retry of a producer's last batch",
    ProducerIdsRepeat "producer_ids_repeat": "two producers get the same id",
    SilentProducersNotTold "silent_producers_not_told": "a node that refuses a batch with acks=0 keeps the connection open",
    SilentBatchesAnswered "silent_batches_answered": "a leader answers a batch with acks=0, and the client takes it for the next answer",
    SequencesNeverWrap "sequences_never_wrap": "a leader refuses the batch in which sequence numbers pass 2^31 - 1 and go on at 0",
    ClientsSentToPeers "clients_sent_to_peers": "clients of the second listener are sent to the listeners of the peers",
    VotersWaitWithClients "voters_wait_with_clients": "with too many connections, voters wait as clients do",
    SlowDisksFillMemory "slow_disks_fill_memory": "a leader takes records, however many wait for its disk",
    RecordsUnchecked "records_unchecked": "a leader appends the batches of producers without a look at their records",
    InflatesWithoutLimit "inflates_without_limit": "a small batch may inflate to any size",
    TopicIdsOneVersionLate "topic_ids_one_version_late": "Fetch version 13 looks for the topic by its name",
    ZstdForOldConsumers "zstd_for_old_consumers": "consumers get zstd batches that their version does not know",
    ReasonsOneVersionLate "reasons_one_version_late": "Produce version 8 gets no reason for a refused batch",
    SearchEndsAtBatch "search_ends_at_batch": "ListOffsets by time names the first record of the batch, although that record is older",
    // Old peers, slow disks and pauses.
    PreVoteRequired "pre_vote_required": "a voter does not campaign if the other voters know no pre-vote",
    PreVoteIgnoresLog "pre_vote_ignores_log": "a voter grants pre-votes to a node whose log is behind its own",
    RefusedFetchRepeated "refused_fetch_repeated": "a replica repeats its fetch without a pause when the other node does not lead",
    WaitingLoadsForgotten "waiting_loads_forgotten": "a leader that resigns does not answer the requests that wait for its disk",
    RecoveryPointStays "recovery_point_stays": "a node does not advance its recovery point while it appends",
    // Timers and waits.
    VoteKeepsTimer "vote_keeps_timer": "a voter that grants its vote does not restart its election timer",
    LaterEpochRestartsTimer "later_epoch_restarts_timer": "each later epoch restarts the election timer of a voter without a leader",
    ResignationToldOnce "resignation_told_once": "a leader that has resigned stops telling the voters when the first one has answered",
    FlushCommitsNothing "flush_commits_nothing": "a leader that flushes after its followers commits only at their next fetch",
    WaitingRetriesNotWoken "waiting_retries_not_woken": "the retry of a batch is not answered when that batch is committed",
    Canary "canary": "fails for one seed in a hundred, to prove that failures are reported",
    // Kafka before 4.2.
    HarmlessHeartbeatsAll "harmless_heartbeats_all": "harmless: heartbeats go to all voters; must never fail",
    // Kafka before KIP-1166.
    HarmlessParksUntilData "harmless_parks_until_data": "harmless: parked fetches ignore the high watermark; must never fail",
    RemovesBeforeRename "removes_before_rename": "a node removes its quorum-state before it renames the new one into place",
    SegmentNameNotSynced "segment_name_not_synced": "a node syncs a new segment, but not its directory; harmless if metadata stays in order",
    // Snapshots.
    CleansBeyondSnapshot "cleans_beyond_snapshot": "cleaning removes a segment with records that no snapshot has (KAFKA-14238)",
    StartsWithoutSnapshot "starts_without_snapshot": "a node starts with a cleaned log although its snapshot is lost (KAFKA-14240)",
    SnapshotEndsInsideBatch "snapshot_ends_inside_batch": "a snapshot ends inside a batch (KAFKA-14619)",
    SnapshotEndInclusive "snapshot_end_inclusive": "a snapshot is named after its last record, not after its end (KAFKA-14618)",
    SnapshotSkipsChecksums "snapshot_skips_checksums": "a node restores a snapshot without verifying its checksums (KAFKA-14104)",
    SnapshotOmitsProducers "snapshot_omits_producers": "a snapshot lacks the state of idempotent producers",
    SnapshotRenamedUnsynced "snapshot_renamed_unsynced": "a snapshot gets its name before it is synced (KAFKA-15312)",
    OldSnapshotsStay "old_snapshots_stay": "cleaning never removes a snapshot (KAFKA-12205)",
    DownloadEndsEarly "download_ends_early": "a follower ends the download of a snapshot after the first chunk (KAFKA-13078)",
    LeaderRestoresSnapshot "leader_restores_snapshot": "a new leader sets its state machine back to its last snapshot (KAFKA-12958)",
    FetchesDuringInstall "fetches_during_install": "a follower fetches from the end of a snapshot before it has installed it",
    InstallSkipsTruncation "install_skips_truncation": "a follower names a fetched snapshot while its diverged records are still there",
    CleaningSyncsOnce "cleaning_syncs_once": "cleaning syncs the directory only after the last removal",
    FetchAtStartUnchecked "fetch_at_start_unchecked": "a leader accepts any older epoch in a fetch from the start of its log",
    // Changes of voters.
    SnapshotVotersFromLogEnd "snapshot_voters_from_log_end": "a snapshot has the voters at the end of the log, not those at its own end",
    ObserverFetchesUnflushed "observer_fetches_unflushed": "an observer fetches before its log is durable, although it may become a voter (KAFKA-17332)",
    RemovedLeaderCountsItself "removed_leader_counts_itself": "a leader that has removed itself counts its own log for commits (KAFKA-16530)",
    DirectoryIdsIgnored "directory_ids_ignored": "a leader counts a replica with a new disk as the voter with the same id",
    AddedVoterLacksEndpoints "added_voter_lacks_endpoints": "DescribeQuorum has no endpoints for a voter that was added (KAFKA-17604)",
    FeatureRangeInV3 "feature_range_in_v3": "version 3 of ApiVersions has a range of kraft.version that begins at 0 (KAFKA-17011)",
    VoterJumpRefused "voter_jump_refused": "a node stops if two voter sets in a row share no majority (KAFKA-17973)",
    ChangeBeforeOwnCommit "change_before_own_commit": "a leader changes the voters before it has committed a record of its epoch",
    TwoChangesAtOnce "two_changes_at_once": "a leader changes the voters before the last change is committed",
    TruncationKeepsVoters "truncation_keeps_voters": "a node keeps the voters of a record that it has truncated",
    VotersCountWhenCommitted "voters_count_when_committed": "a follower uses new voters only when their record is committed",
    RecoveringObserverVotes "recovering_observer_votes": "a node that has lost records votes if its remaining log makes it an observer",
    EmptiedVoterKeepsKey "emptied_voter_keeps_key": "a voter that has lost its quorum-state goes on with its directory id",
    RemovedVoterNeverCampaigns "removed_voter_never_campaigns": "a voter stops campaigning as soon as its log has its removal",
    VotesOnlyForKnownVoters "votes_only_for_known_voters": "a node votes only if its own log has both itself and the candidate as voters",
    ChangeAckedAtAppend "change_acked_at_append": "a leader reports a change of voters as done before it is committed",
    // Mistakes that a healed, quiet cluster hides.
    ObserverAsksOnlyLeader "observer_asks_only_leader": "an observer asks no other node when its leader does not answer",
    DescribesEndAsCommitted "describes_end_as_committed": "DescribeQuorum has the leader's log end as the high watermark",
    AnswersVotesOfOthers "answers_votes_of_others": "a voter without a leader does not check that a Vote request is meant for it",
    ProducerIdsBeginAnew "producer_ids_begin_anew": "after a restart, a node gives out the same producer ids again",
    WholeLogInMemory "whole_log_in_memory": "a node never removes records from its memory",
    ClosedConnectionsKept "closed_connections_kept": "a node keeps the state of a connection that its client has closed",
    // Addresses.
    AddressRecordedUntried "address_recorded_untried": "a leader records the address that a voter advertises without trying it (KAFKA-20661)",
    AnyAnswerProvesAddress "any_answer_proves_address": "a leader records an address of a voter at which another node answers",
    MovedVotersNotSearched "moved_voters_not_searched": "a voter asks for votes only at the recorded addresses",
    SearchWithoutBackoff "search_without_backoff": "a voter that searches for moved voters opens connections without a backoff",
    LeaderAddressNeverChanges "leader_address_never_changes": "a follower keeps the first address that it has heard for its leader (KAFKA-20514)",
    // Wrong decisions, which do harm only after further coincidences, and broken promises of settings.
    DivergingFetchCounts "diverging_fetch_counts": "a leader counts the offset of a fetch whose log diverges from its own",
    ObserversConfirmReads "observers_confirm_reads": "a leader counts the fetches of observers when it confirms a read",
    AddsVoterThatIsBehind "adds_voter_that_is_behind": "a leader adds a voter that has not caught up",
    DryRunUpgrades "dry_run_upgrades": "a leader raises kraft.version in a dry run",
    RemovedNodeRejoins "removed_node_rejoins": "a node that has replaced its former key joins again after each removal",
    FormerKeyForgotten "former_key_forgotten": "a node takes a new key, and does not write its former one to disk",
    SnapshotBeforeIndexes "snapshot_before_indexes": "a snapshot gets its name before the indexes that recovery then relies on are synced",
    RetentionIgnored "retention_ignored": "cleaning removes all that a snapshot covers, whatever the retention",
    SnapshotIntervalIgnored "snapshot_interval_ignored": "a node takes snapshots only by size, and never by time",
    OutdatedJoinSent "outdated_join_sent": "a request to join waits for its connection, and leaves although the node has joined meanwhile",
    ShortMembershipMissed "short_membership_missed": "a node that learns of its addition and its removal at once joins again",
    RecoveryPointWaitsForBytes "recovery_point_waits_for_bytes": "a node advances its recovery point only after enough bytes, however long that takes",
    // Damage.
    DamageCleansLog "damage_cleans_log": "a node removes a segment with a damaged index or record, and all older segments",
    DamageCutsLog "damage_cuts_log": "a start cuts the log at a damaged batch, and fetches the rest from a leader",
    RepairsOnlyAtStart "repairs_only_at_start": "a running node finds a damaged batch, and does not fetch it",
    RepairCopiesSegment "repair_copies_segment": "a start copies a damaged segment before it repairs the segment",
    OnlyLeadersServeRepairs "only_leaders_serve_repairs": "a node gives a damaged peer a batch only while it leads",
    RepairIgnoresEpoch "repair_ignores_epoch": "a damaged node accepts any batch with the offset of its hole",
    RepairCutsWithoutProof "repair_cuts_without_proof": "a damaged node cuts its log at a hole as soon as one peer lacks the batch",
    RepairHidesLostEnd "repair_hides_lost_end": "a node repairs the end of its log, and votes although later batches may have vanished",
    EpochCheckpointTrusted "epoch_checkpoint_trusted": "recovery takes intact records for damaged if leader-epoch-checkpoint contradicts them",
    RaiseOvertakesLowering "raise_overtakes_lowering": "an earlier raise of the recovery point reaches the disk after the lowering for a truncation",
    MissingRecoveryPointTrusted "missing_recovery_point_trusted": "without its recovery point, a node takes damaged records for an unfinished write, and goes on voting",
    // Retention.
    NewestSnapshotOffered "newest_snapshot_offered": "a leader offers its newest snapshot, so an emptied node lacks the older retained records",
    CleansWholeSnapshots "cleans_whole_snapshots": "cleaning removes all segments below a snapshot, although fewer are enough",
    StartSkipsCleaning "start_skips_cleaning": "a node writes to its disk before it cleans a log that exceeds the retention",
    StartIgnoresRetention "start_ignores_retention": "a start removes all segments below its newest snapshot, although the retention keeps them",
    // Other quorums.
    EmptyDirectoryBeginsQuorum "empty_directory_begins_quorum": "a node that is its own only bootstrap server leads alone after the loss of its disk",
    LeaderServesOtherLog "leader_serves_other_log": "a leader serves a replica whose log began in another quorum, if offset and epoch fit",
    LogsHaveNoId "logs_have_no_id": "a node takes every node with its cluster.id for one of its own quorum",
    // Slow failovers. Kafka has all three.
    RefusedPreVoteNotRepeated "refused_pre_vote_not_repeated": "a voter does not ask a rival again that has refused its pre-vote, and has timed out since",
    LongerLogWaitsForLeader "longer_log_waits_for_leader": "a voter that has lost its pre-vote waits for its dead leader again, and refuses all shorter logs meanwhile",
    RivalsSplitVotes "rivals_split_votes": "two voters that grant each other's pre-votes both start an election",
}

impl Plant {
    /// The plant of that name.
    pub fn parse(name: &str) -> Option<Plant> {
        Plant::ALL.iter().copied().find(|plant| plant.name() == name)
    }

    /// Whether this variant must never fail.
    pub fn is_harmless(self) -> bool {
        self.name().starts_with("harmless_")
    }
}

impl fmt::Display for Plant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The planted bugs that are switched on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Plants([u64; WORDS]);

impl Plants {
    /// No planted bug.
    pub const NONE: Plants = Plants([0; WORDS]);

    /// These and one more.
    #[must_use]
    pub fn and(mut self, plant: Plant) -> Plants {
        self.0[plant as usize / 64] |= 1 << (plant as usize % 64);
        self
    }

    /// Whether the plant is on.
    #[inline]
    pub fn contains(self, plant: Plant) -> bool {
        self.0[plant as usize / 64] & 1 << (plant as usize % 64) != 0
    }

    /// Whether all are off.
    pub fn is_empty(self) -> bool {
        self == Plants::NONE
    }

    /// The plants that are on.
    pub fn each(self) -> impl Iterator<Item = Plant> {
        Plant::ALL.iter().copied().filter(move |&plant| self.contains(plant))
    }
}

/// The set grows with the table.
const WORDS: usize = Plant::ALL.len().div_ceil(64);
