package kraftbed.kafka.common.findings;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftbed.kafka.common.story.Remarks;
import kraftbed.kit.Core;
import kraftbed.kit.Node;

/**
 * The entries of {@code src/cores/kafka-server/known/all.json}, each with its workaround.
 *
 * <p>A workaround must change no run in which it does not report. Locks and volatile fields are scheduling points, so
 * it reads Kafka's state by reflection, or looks for its cause also when it is off.
 */
public enum Finding {
    ACKNOWLEDGEMENT_GOES_TO_FORMER_LEADER("acknowledge_at_leader"),
    ADDED_REPLICA_HAS_WRONG_DIRECTORY("report_directory"),
    ADMIN_WAITS_FOR_SILENT_BROKER("replace_stuck_admin"),
    BAD_METRICS_REPORTER_HIDES_ITS_ERROR("delay_reporter_error"),
    CANCELLED_FOLDER_MOVE_PAUSES_CLEANER("resume_cleaning"),
    CHANGED_REASSIGNMENT_NEVER_ENDS("ignore_stuck_moves"),
    CLEANUP_DROPS_PENDING_OFFSETS("keep_pending_group"),
    CLEARED_ELIGIBLE_LEADER_BLOCKS_REGISTRATION("update_eligible_index"),
    COMMIT_LOSES_RENEWAL("report_earlier_renewal"),
    COMMIT_OVERTAKES_SEND("await_last_batch"),
    COMPACTED_ASSIGNMENTS_STOP_LOADING("skip_stale_owners"),
    COMPACTED_SHARE_GROUP_STOPS_LOADING("create_compacted_share_group"),
    COMPACTED_WATERMARK_HAS_NO_SNAPSHOT("allow_missing_snapshot"),
    CONSUMER_STARTS_WITHOUT_NETWORK("fail_calls_of_consumer"),
    COORDINATOR_ACTS_ON_UNREPLICATED_RECORD("await_high_watermark"),
    COORDINATOR_RELOADS_IN_ITS_EPOCH("skip_second_election"),
    COORDINATOR_TAKES_FOLLOWER_WATERMARK("ignore_follower_watermark"),
    DELETED_TOPIC_BLOCKS_TRANSACTION("allow_blocked_transaction"),
    DELETED_TOPIC_FAILS_SHARE_FETCH("skip_nameless_metric"),
    DELETED_TOPIC_KEEPS_CONFIGS("ignore_stale_configs"),
    DELETED_TOPIC_STOPS_METADATA_REPLAY("skip_deleted_topic"),
    DIRECTORY_ASSIGNMENT_ERASES_ELIGIBLE_LEADERS("keep_eligible_leaders"),
    DISK_ERROR_IN_RECOVERY_EMPTIES_SEGMENT("pass_on_disk_error"),
    DOWNGRADE_SKIPS_REBALANCE("rebalance_at_downgrade"),
    DUPLICATE_CHECKPOINT_STOPS_CLEANER("merge_checkpoints"),
    EMPTY_SUBSCRIPTION_GETS_PARTITIONS("compare_empty_subscription"),
    EXPELLED_MEMBER_FAILS_POLL("allow_unknown_member"),
    EXPELLED_MEMBER_GETS_FATAL_ERROR("let_member_rejoin"),
    EXPIRED_BATCH_DUPLICATES_LATER_ONES("keep_sequences"),
    EXPIRY_DURING_ABORT_STOPS_PRODUCER("allow_stuck_producer"),
    FAILOVER_LOSES_NEXT_PRODUCER_ID("persist_producer_ids"),
    FENCING_OVERFLOWS_PRODUCER_EPOCH("rotate_fenced_producer"),
    FETCHED_BATCHES_OVERFILL_INDEX("skip_index_entries"),
    FIRST_BATCH_IS_OVERTAKEN("await_first_batch"),
    FLUSH_MISSES_SPLIT_BATCHES("await_split_batches"),
    FOLDER_MOVE_CLOSES_USED_LOG("keep_moved_log_open"),
    FOLDER_MOVE_DROPS_LEADER_EPOCH("restore_leader_epoch"),
    FOLDER_MOVE_FAILS_REMOTE_COPY("allow_failed_copy"),
    FOLDER_MOVE_LOSES_ITS_STATE("allow_lost_move_state"),
    FOLDER_MOVE_LOSES_VERIFICATION("hand_over_verifications"),
    FOLLOWER_INDEX_HIDES_ABORT("limit_stable_offset"),
    FORMER_SHARE_COORDINATOR_DENIES_STATE("allow_denied_share_state"),
    GAP_IN_SHARE_STATE_IS_SKIPPED("fill_share_state"),
    GROUP_LEADER_OUTLASTS_POLL_TIMEOUT("allow_waiting_group_leader"),
    HEARTBEAT_WAITS_FOR_LONGEST_BACKOFF("drop_heartbeat_jitter"),
    INTERRUPTED_FOLDER_MOVE_LEAVES_TWO_LOGS("delete_second_log"),
    LAG_REQUEST_EXPIRES_AT_ONCE("use_wall_clock"),
    LARGE_BATCH_STOPS_SHARE_GROUP("fetch_one_batch"),
    LARGE_COMMIT_GETS_UNKNOWN_ERROR("name_large_commit"),
    LAST_EPOCH_DROPS_PRODUCER_ID("renumber_with_new_id"),
    LATE_BATCH_OUTLIVES_EPOCH("allow_late_batches"),
    LATE_HEARTBEAT_TAKES_ASSIGNMENT("repeat_unread_assignment"),
    LATE_INITIALIZATION_RESETS_SHARE_STATE("keep_share_state"),
    LATE_MARKER_ENDS_NEXT_TRANSACTION("fence_late_markers"),
    LATE_REQUEST_JOINS_NEXT_TRANSACTION("fence_late_requests"),
    LATE_RESPONSE_MEETS_RESET_PRODUCER("skip_expired_batch"),
    LATE_WRITE_REWINDS_SHARE_STATE("keep_share_start"),
    LEADERLESS_PARTITION_MISSES_MARKER("await_leader"),
    LEADER_CHANGE_FAILS_POLL("refetch_after_validation"),
    LEADER_WITHOUT_ADDRESS_ANSWERS("restart_without_address"),
    LISTING_FAILS_AFTER_DISCONNECT("allow_failed_listing"),
    LOADED_SHARE_MEMBER_HAS_NO_SESSION("start_share_sessions"),
    LOST_HEARTBEAT_LOSES_STREAMS_TASKS("repeat_streams_tasks"),
    MIN_ISR_CHANGE_FORGETS_LAST_LEADER("keep_last_leader"),
    OFFLINE_LOG_ABORTS_METADATA_UPDATE("mark_partition_offline"),
    OFFSET_FETCH_TIMEOUT_FAILS_POLL("ignore_wrapped_timeout"),
    POLL_READS_LOST_PARTITION("pause_lost_partitions"),
    POWER_LOSS_AT_ROLL_LEAVES_HOLE("drop_segments_after_hole"),
    PRODUCE_IS_NOT_ATTEMPTED("allow_unattempted_produce"),
    REBUILT_INDEX_OVERFLOWS("skip_rebuilt_entries"),
    RECOVERED_INDEX_NOT_SYNCED("sync_recovered_index"),
    RECREATED_TOPIC_HIDES_PARTITION("forget_former_epoch"),
    REFUSED_LOGIN_ENDS_REMOTE_METADATA_TASK("retry_remote_login"),
    REFUSED_LOGIN_LOSES_PRODUCER_REQUEST("fail_lost_request"),
    REJOINING_MEMBER_IS_FENCED("accept_epoch_zero"),
    REMOTE_METADATA_TASK_POLLS_AFTER_CLOSE("allow_poll_after_close"),
    REMOTE_PRODUCER_SNAPSHOT_IS_DELETED("keep_remote_snapshot"),
    REMOTE_TASK_PRECEDES_ITS_METADATA("allow_early_remote_task"),
    REMOVAL_FROM_EMPTY_GROUP_THROWS("allow_empty_removal"),
    REMOVED_LEADER_GOES_ON("resign_when_removed"),
    REMOVED_REPLICA_STAYS_ELIGIBLE("drop_removed_replicas"),
    REMOVED_VOTER_STOPS_LEADER("drop_acknowledgement"),
    RENEWAL_LACKS_ITS_BATCH("skip_missing_batch"),
    RESPONSE_MEETS_REMOVED_METRICS("allow_removed_metrics"),
    RETRY_AFTER_RESTART_IS_DUPLICATED("allow_resends"),
    RETRY_IN_NEW_EPOCH_RESETS_SHARE_STATE("skip_second_initialization"),
    SEARCH_BY_TIME_PRECEDES_REMOTE_METADATA("retry_early_search"),
    SEND_OUTLASTS_DELIVERY_TIMEOUT("allow_blocked_sender"),
    SEQUENCE_OVERFLOW_REORDERS_BATCHES("drain_before_overflow"),
    SHARE_OFFSETS_LACK_THEIR_GROUP("allow_missing_share_group"),
    SHARE_OFFSET_DELETION_LOSES_TOPIC_NAME("restore_topic_name"),
    SHARE_STATE_REQUEST_IS_NOT_RETRIED("retry_state_request"),
    SHORTER_REMOTE_SEGMENT_HIDES_RECORDS("keep_longer_segment"),
    SHUTDOWN_AWAITS_REMOTE_METADATA_TOPIC("cancel_remote_start"),
    SPLIT_KEEPS_BATCH_SIZE("halve_split_batch"),
    SPLIT_KEEPS_TINY_RECORD("separate_last_record"),
    SPLIT_OVERFLOWS_SEQUENCE("wrap_split_sequences"),
    STATIC_LEADER_MISSES_PARTITION("assign_missed_partitions"),
    STATIC_MEMBER_CHANGES_TOPICS_UNNOTICED("rebalance_for_new_topics"),
    STATIC_MEMBER_ENDS_COOPERATIVE_REBALANCE("begin_second_round"),
    TIED_ASSIGNORS_NEVER_SETTLE("keep_tied_assignor"),
    TIERED_START_IGNORES_METADATA_VERSION("fetch_from_local_start"),
    TRUNCATION_HIDES_VOTER_CHANGES("reread_voters"),
    UNKNOWN_TOPIC_FAILS_SHARE_AUTHORIZATION("skip_nameless_topic"),
    UNKNOWN_TOPIC_ID_STOPS_METADATA("skip_unknown_topic_id"),
    UNREADY_AUTHORIZER_HAS_NO_ERROR_CODE("allow_unready_authorizer"),
    UNSTARTED_ACCEPTOR_FAILS_TO_CLOSE("allow_unstarted_acceptor"),
    UNSTARTED_SHARE_CONSUMER_FAILS_TO_CLOSE("skip_missing_parts"),
    UNSTARTED_SHARE_CONSUMER_LACKS_REAPER("skip_missing_reaper"),
    UNSUBSCRIBED_CONSUMER_JOINS_GROUP("forget_subscription"),
    UPGRADE_BEFORE_FIRST_GENERATION_FAILS("delay_group_upgrade");

    private final String workaround;

    /** The true time at which each workaround has last acted on each machine of a run. */
    private static final class Acts {
        final Map<List<?>, Long> lastMs = new HashMap<>();
    }

    Finding(String workaround) {
        this.workaround = workaround;
    }

    public static void declare(Core core) {
        for (Finding finding : values()) {
            core.workaround(finding.workaround);
        }
    }

    /**
     * Call it when the cause is present. The text says what Kafka does here without the workaround. Returns whether the
     * workaround is on, and then reports the finding. Otherwise the story of a failure names the finding.
     */
    public boolean acts(String text) {
        boolean isOn = Node.current().isOn(workaround);
        if (isOn) {
            lastActsMs().put(List.of(workaround, Node.current().id()), Node.current().trueTimeMs());
            Node.current().reportFinding(workaround, name().toLowerCase(), "Kafka would " + text);
        } else {
            Remarks.onDefect(name().toLowerCase(), text);
        }
        return isOn;
    }

    /** Whether the workaround has acted on the calling machine at this true time or later. */
    public boolean hasActedSince(long timeMs) {
        return lastActsMs().getOrDefault(List.of(workaround, Node.current().id()), Long.MIN_VALUE) >= timeMs;
    }

    private static Map<List<?>, Long> lastActsMs() {
        return Node.current().shared(Acts.class, Acts::new).lastMs;
    }
}
