package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.FOLDER_MOVE_FAILS_REMOTE_COPY;
import static kraftbed.kafka.common.findings.Finding.FOLDER_MOVE_LOSES_ITS_STATE;
import static kraftbed.kafka.common.findings.Finding.LISTING_FAILS_AFTER_DISCONNECT;
import static kraftbed.kafka.common.findings.Finding.REMOTE_METADATA_TASK_POLLS_AFTER_CLOSE;
import static kraftbed.kafka.common.findings.Finding.REMOTE_TASK_PRECEDES_ITS_METADATA;
import static kraftbed.kafka.common.findings.Finding.REMOVAL_FROM_EMPTY_GROUP_THROWS;
import static kraftbed.kafka.common.findings.Finding.RESPONSE_MEETS_REMOVED_METRICS;
import static kraftbed.kafka.common.findings.Finding.SHARE_OFFSETS_LACK_THEIR_GROUP;
import static kraftbed.kafka.common.findings.Finding.UNSTARTED_ACCEPTOR_FAILS_TO_CLOSE;

import java.util.List;
import kraftbed.kafka.common.findings.Finding;

/**
 * The findings that consist of one exception, and have no fix. Each exemption covers one class of exception from one
 * place in Kafka's code, and none of its consequences.
 */
public final class KnownExceptions {
    private static final List<Known> ALL = List.of(
        new Known(UNSTARTED_ACCEPTOR_FAILS_TO_CLOSE, NullPointerException.class, "Acceptor.$anonfun$closeAll$2"),
        new Known(REMOTE_TASK_PRECEDES_ITS_METADATA, IllegalStateException.class,
            "TopicBasedRemoteLogMetadataManager.ensureInitializedAndNotClosed"),
        new Known(FOLDER_MOVE_FAILS_REMOTE_COPY, NullPointerException.class, "LogSegmentData.<init>"),
        new Known(RESPONSE_MEETS_REMOVED_METRICS, NullPointerException.class, "RequestMetrics.markErrorMeter"),
        new Known(REMOTE_METADATA_TASK_POLLS_AFTER_CLOSE, IllegalStateException.class, "ClassicKafkaConsumer.poll",
            "ConsumerTask.run"),
        new Known(SHARE_OFFSETS_LACK_THEIR_GROUP, NullPointerException.class,
            "GroupMetadataManager.initializeShareGroupState"),
        new Known(FOLDER_MOVE_LOSES_ITS_STATE, NullPointerException.class,
            "ReplicaAlterLogDirsThread.reassignmentState"),
        new Known(FOLDER_MOVE_LOSES_ITS_STATE, NullPointerException.class,
            "ReplicaAlterLogDirsThread.updateReassignmentState"),
        new Known(LISTING_FAILS_AFTER_DISCONNECT, IllegalArgumentException.class,
            "AllBrokersStrategy.validateLookupKeys"),
        new Known(REMOVAL_FROM_EMPTY_GROUP_THROWS, IllegalArgumentException.class, "LeaveGroupRequest$Builder.<init>",
            "RemoveMembersFromConsumerGroupHandler.buildBatchedRequest"));

    /** The first method has thrown the exception, and the others are among its callers. */
    private record Known(Finding finding, Class<?> type, String... methods) { }

    private KnownExceptions() { }

    /** Reports the finding of this innermost cause, if it has one whose workaround is on. */
    public static boolean has(Throwable cause) {
        List<String> stack = Thrown.methodsOf(cause);
        return ALL.stream().anyMatch(known -> known.type == cause.getClass() && stack.indexOf(known.methods[0]) == 0
            && stack.containsAll(List.of(known.methods))
            && known.finding.acts("fail the run with its " + known.type.getSimpleName()));
    }
}
