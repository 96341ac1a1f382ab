package kraftbed.kafka.causes;

import static kraftbed.kafka.causes.Allowance.ANY;
import static kraftbed.kafka.causes.Allowance.client;
import static kraftbed.kafka.causes.Allowance.logged;
import static kraftbed.kafka.causes.Allowance.response;
import static kraftbed.kafka.causes.Allowance.server;
import static kraftbed.kafka.causes.Allowance.thrown;
import static kraftbed.kafka.causes.Causes.FAULT;
import static kraftbed.kafka.causes.Causes.FOLDER_MOVE;
import static kraftbed.kafka.causes.Causes.OTHER_COORDINATOR;
import static kraftbed.kafka.causes.Causes.OWN_START_OR_STOP;
import static kraftbed.kafka.causes.Causes.RECENT_FIRST_START;
import static kraftbed.kafka.causes.Causes.RECENT_OWN_START;
import static kraftbed.kafka.causes.Causes.UNKNOWN_AT_OFFSET_FETCH;
import static kraftbed.kafka.causes.Causes.UNKNOWN_PARTITION_IN_TRANSACTION;
import static kraftbed.kafka.causes.Causes.WATERMARK_IN_GAP;
import static kraftbed.kafka.causes.Causes.called;
import static kraftbed.kafka.causes.Causes.calledByAny;
import static kraftbed.kafka.causes.Causes.repair;
import static kraftbed.kafka.causes.Reach.BRIEF;
import static kraftbed.kafka.causes.Reach.LONG;
import static kraftbed.kafka.common.findings.Finding.COMPACTED_WATERMARK_HAS_NO_SNAPSHOT;
import static kraftbed.kafka.common.findings.Finding.EXPELLED_MEMBER_FAILS_POLL;
import static kraftbed.kafka.common.findings.Finding.FIRST_BATCH_IS_OVERTAKEN;
import static kraftbed.kafka.common.findings.Finding.FOLDER_MOVE_FAILS_REMOTE_COPY;
import static kraftbed.kafka.common.findings.Finding.FOLDER_MOVE_LOSES_ITS_STATE;
import static kraftbed.kafka.common.findings.Finding.FORMER_SHARE_COORDINATOR_DENIES_STATE;
import static kraftbed.kafka.common.findings.Finding.LISTING_FAILS_AFTER_DISCONNECT;
import static kraftbed.kafka.common.findings.Finding.PRODUCE_IS_NOT_ATTEMPTED;
import static kraftbed.kafka.common.findings.Finding.REMOTE_METADATA_TASK_POLLS_AFTER_CLOSE;
import static kraftbed.kafka.common.findings.Finding.REMOTE_TASK_PRECEDES_ITS_METADATA;
import static kraftbed.kafka.common.findings.Finding.REMOVAL_FROM_EMPTY_GROUP_THROWS;
import static kraftbed.kafka.common.findings.Finding.RESPONSE_MEETS_REMOVED_METRICS;
import static kraftbed.kafka.common.findings.Finding.SEARCH_BY_TIME_PRECEDES_REMOTE_METADATA;
import static kraftbed.kafka.common.findings.Finding.SHARE_OFFSETS_LACK_THEIR_GROUP;
import static kraftbed.kafka.common.findings.Finding.UNREADY_AUTHORIZER_HAS_NO_ERROR_CODE;
import static kraftbed.kafka.common.findings.Finding.UNSTARTED_ACCEPTOR_FAILS_TO_CLOSE;
import static kraftbed.kafka.common.findings.Finding.UPGRADE_BEFORE_FIRST_GENERATION_FAILS;

import java.util.List;
import kraftbed.kit.Subject;

/** The rows of {@link Allowances} for the errors of repairs, and for the known defects that have no repair. */
final class KnownAllowances {
    private static final Cause DENIED_SHARE_STATE = new Cause("a share coordinator that has denied the group's state",
        it -> Timeline.has(Fact.ERROR, "InvalidRequest", Subject.group(Names.SHARERS)::equals, BRIEF.sinceMs(it)));

    static final List<Allowance> ALL = List.of(
        server("Produce", "NotEnoughReplicas", repair(FIRST_BATCH_IS_OVERTAKEN)),
        server("ConsumerGroupHeartbeat", "CoordinatorLoadInProgress", repair(UPGRADE_BEFORE_FIRST_GENERATION_FAILS)),
        server("ListOffsets", "ReplicaNotAvailable", repair(SEARCH_BY_TIME_PRECEDES_REMOTE_METADATA)),
        // A recovery that ends a log early deletes the later producer snapshots twice, and expects this exception.
        logged("Utils.atomicMoveWithFallback", "NoSuchFile", RECENT_OWN_START)
            .calledBy("LogLoader.deleteProducerSnapshotsAsync"),
        thrown("Acceptor.\\$anonfun\\$closeAll\\$2", "NullPointer", OWN_START_OR_STOP)
            .knownAs(UNSTARTED_ACCEPTOR_FAILS_TO_CLOSE),
        thrown("TopicBasedRemoteLogMetadataManager.ensureInitializedAndNotClosed", "IllegalState", RECENT_OWN_START)
            .knownAs(REMOTE_TASK_PRECEDES_ITS_METADATA),
        thrown("LogSegmentData.<init>", "NullPointer", FOLDER_MOVE).knownAs(FOLDER_MOVE_FAILS_REMOTE_COPY),
        thrown(".*RLM.*Task.copyLogSegment", "NoSuchFile", FOLDER_MOVE).knownAs(FOLDER_MOVE_FAILS_REMOTE_COPY),
        thrown("RequestMetrics.markErrorMeter", "NullPointer|NoSuchElement", OWN_START_OR_STOP)
            .knownAs(RESPONSE_MEETS_REMOVED_METRICS),
        thrown("ClassicKafkaConsumer.poll", "IllegalState", OWN_START_OR_STOP).calledBy("ConsumerTask.run")
            .knownAs(REMOTE_METADATA_TASK_POLLS_AFTER_CLOSE),
        thrown("GroupMetadataManager.initializeShareGroupState", "NullPointer",
            calledByAny("Admin.alterShareGroupOffsets")).knownAs(SHARE_OFFSETS_LACK_THEIR_GROUP),
        thrown("ReplicaAlterLogDirsThread.(updateR|r)eassignmentState", "NullPointer", FOLDER_MOVE)
            .knownAs(FOLDER_MOVE_LOSES_ITS_STATE),
        thrown("AllBrokersStrategy.validateLookupKeys", "IllegalArgument", FAULT, RECENT_FIRST_START)
            .knownAs(LISTING_FAILS_AFTER_DISCONNECT),
        thrown("LeaveGroupRequest\\$Builder.<init>", "IllegalArgument",
            called("Admin.removeMembersFromConsumerGroup", LONG))
            .calledBy("RemoveMembersFromConsumerGroupHandler.buildBatchedRequest")
            .knownAs(REMOVAL_FROM_EMPTY_GROUP_THROWS),
        thrown("SnapshotRegistry.getSnapshot", "Runtime", WATERMARK_IN_GAP).calledBy("CoordinatorRuntime.*")
            .knownAs(COMPACTED_WATERMARK_HAS_NO_SNAPSHOT),
        client("Consumer.(poll|position|committed)", "UnknownMemberId", UNKNOWN_AT_OFFSET_FETCH)
            .knownAs(EXPELLED_MEMBER_FAILS_POLL),
        response("ReadShareGroupState", "InvalidRequest", OTHER_COORDINATOR)
            .knownAs(FORMER_SHARE_COORDINATOR_DENIES_STATE),
        server("ShareFetch", "UnknownServer", DENIED_SHARE_STATE).knownAs(FORMER_SHARE_COORDINATOR_DENIES_STATE),
        logged(ANY, "AuthorizerNotReady", RECENT_OWN_START).knownAs(UNREADY_AUTHORIZER_HAS_NO_ERROR_CODE),
        response("Produce", "OperationNotAttempted", UNKNOWN_PARTITION_IN_TRANSACTION)
            .knownAs(PRODUCE_IS_NOT_ATTEMPTED));

    private KnownAllowances() { }
}
