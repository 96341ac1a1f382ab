package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.ADDED_REPLICA_HAS_WRONG_DIRECTORY;
import static kraftbed.kafka.common.findings.Finding.CANCELLED_FOLDER_MOVE_PAUSES_CLEANER;
import static kraftbed.kafka.common.findings.Finding.FOLDER_MOVE_DROPS_LEADER_EPOCH;
import static kraftbed.kafka.common.findings.Finding.OFFLINE_LOG_ABORTS_METADATA_UPDATE;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Map;
import kafka.server.ReplicaManager;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.image.LocalReplicaChanges;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicDelta;
import org.apache.kafka.image.TopicsDelta;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import scala.jdk.javaapi.CollectionConverters;

/** The workarounds for findings in the directories of replicas. */
public final class OfReplicas {
    /** While a thread applies metadata to the replicas: the broker's log manager. */
    private static final ThreadLocal<Object> LOGS = new ThreadLocal<>();

    private OfReplicas() { }

    @Intercepts
    public static void applyDelta(ReplicaManager replicas, TopicsDelta delta, MetadataImage image) {
        LOGS.set(valueOf(replicas, "logManager"));
        try {
            replicas.applyDelta(delta, image);
        } finally {
            LOGS.remove();
        }
    }

    /** Lists the directory of an added replica as changed, so that the broker compares it with the log's directory. */
    @Intercepts
    public static LocalReplicaChanges localChanges(TopicDelta topic, int broker) {
        LocalReplicaChanges changes = topic.localChanges(broker);
        topic.partitionChanges().forEach((number, after) -> {
            var partition = new TopicIdPartition(topic.id(), number, topic.name());
            if (LOGS.get() != null && isAdded(broker, topic.image().partitions().get(number), after)
                && !changes.directoryIds().containsKey(partition) && mayBeWrong(after.directory(broker))
                && ADDED_REPLICA_HAS_WRONG_DIRECTORY.acts("leave an added replica with a wrong directory")) {
                changes.directoryIds().put(partition, after.directory(broker));
            }
        });
        return changes;
    }

    /** A moved log has only the epochs of its records. This adds the epoch in which the leader has appended nothing. */
    @Intercepts
    public static boolean maybeReplaceCurrentWithFutureReplica(kafka.cluster.Partition partition) {
        var former = partition.log();
        boolean isMoved = partition.maybeReplaceCurrentWithFutureReplica();
        var log = partition.leaderLogIfLocal();
        int epoch = (int) valueOf(partition, "leaderEpoch");
        var start = (scala.Option<?>) valueOf(partition, "leaderEpochStartOffsetOpt");
        if (isMoved && start.isDefined() && log.exists(it -> it.logEndOffset() == (long) start.get())
            && former.map(it -> it.latestEpoch()).exists(it -> !it.isEmpty() && (int) it.get() == epoch)
            && log.map(it -> it.latestEpoch())
                .exists(it -> it.isEmpty() ? log.get().size() == 0 : (int) it.get() < epoch)
            && FOLDER_MOVE_DROPS_LEADER_EPOCH.acts("lead with a log that lacks its epoch")) {
            call(log.get(), Release.isAtLeast(4, 0) ? "assignEpochStartOffset" : "maybeAssignEpochStartOffset", epoch,
                start.get());
        }
        return isMoved;
    }

    /** Only a cancelled move deletes its log. From 4.2 on, the caller resumes the cleaning. */
    @Intercepts
    public static void removeFutureLocalReplica(kafka.cluster.Partition partition, boolean deletesLog) {
        boolean isCancelled = deletesLog && ((scala.Option<?>) valueOf(partition, "futureLog")).isDefined();
        partition.removeFutureLocalReplica(deletesLog);
        if (isCancelled && !Release.isAtLeast(4, 2)
            && CANCELLED_FOLDER_MOVE_PAUSES_CLEANER.acts("leave the cleaning of a partition paused")) {
            call(valueOf(partition, "logManager"), "resumeCleaning", partition.topicPartition());
        }
    }

    /** Of the errors of one partition, {@code applyLocalLeadersDelta} handles only a storage error. */
    @Around("kafka.cluster.Partition.createLogInAssignedDirectoryId")
    public static Object createLog(Invocation call) throws Throwable {
        call.proceed();
        if (((scala.Option<?>) valueOf(call.receiver(), "log")).isEmpty()
            && (boolean) call(valueOf(call.receiver(), "logManager"), "hasOfflineLogDirs")
            && StackWalker.getInstance().walk(all -> all.anyMatch(it -> it.getMethodName().equals("makeLeader")))
            && OFFLINE_LOG_ABORTS_METADATA_UPDATE.acts("skip the other partitions of a metadata update")) {
            throw new KafkaStorageException("the log is in an offline directory");
        }
        return null;
    }

    private static boolean isAdded(int broker, PartitionRegistration before, PartitionRegistration after) {
        return before != null && !Replicas.contains(before.replicas, broker)
            && Replicas.contains(after.replicas, broker);
    }

    private static boolean mayBeWrong(Uuid directory) {
        Object ids = valueOf(LOGS.get(), "directoryIds");
        // Before 4.4, the map is Scala's.
        Map<?, ?> byPath =
            ids instanceof Map<?, ?> map ? map : CollectionConverters.asJava((scala.collection.Map<?, ?>) ids);
        // With an old metadata.version, each directory is MIGRATING, and brokers report none.
        return !directory.equals(DirectoryId.MIGRATING) && !byPath.values().stream().allMatch(directory::equals);
    }
}
