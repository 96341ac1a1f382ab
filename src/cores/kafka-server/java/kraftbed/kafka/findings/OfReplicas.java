package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.ADDED_REPLICA_HAS_WRONG_DIRECTORY;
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
import kraftbed.kit.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicDelta;
import org.apache.kafka.image.TopicsDelta;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import scala.jdk.javaapi.CollectionConverters;

/** The workarounds for findings in the directories of replicas. */
public final class OfReplicas {
    private OfReplicas() { }

    /** Tells the controller the directory of an added replica, if the metadata names one that the broker lacks. */
    @Intercepts
    public static void applyDelta(ReplicaManager replicas, TopicsDelta delta, MetadataImage image) {
        replicas.applyDelta(delta, image);
        int broker = Node.current().id();
        for (TopicDelta topic : delta.changedTopics().values()) {
            for (var change : topic.partitionChanges().entrySet()) {
                if (!isAdded(broker, topic.image().partitions().get(change.getKey()), change.getValue())) {
                    continue;
                }
                var partition = new TopicIdPartition(topic.id(), change.getKey(), topic.name());
                Uuid directory = change.getValue().directory(broker);
                if (isWrong(replicas, directory)
                    && !topic.localChanges(broker).directoryIds().containsKey(partition)
                    && ADDED_REPLICA_HAS_WRONG_DIRECTORY.acts("leave an added replica with a wrong directory")) {
                    call(replicas, "maybeUpdateTopicAssignment", partition, directory);
                }
            }
        }
    }

    /** A moved log has only the epochs of its records. This adds the epoch in which the leader has appended nothing. */
    @Intercepts
    public static boolean maybeReplaceCurrentWithFutureReplica(kafka.cluster.Partition partition) {
        boolean isMoved = partition.maybeReplaceCurrentWithFutureReplica();
        var log = partition.leaderLogIfLocal();
        var last = log.map(it -> it.latestEpoch());
        int epoch = (int) valueOf(partition, "leaderEpoch");
        var start = (scala.Option<?>) valueOf(partition, "leaderEpochStartOffsetOpt");
        if (isMoved && start.isDefined() && last.exists(it -> it.isEmpty() || (int) it.get() < epoch)
            && FOLDER_MOVE_DROPS_LEADER_EPOCH.acts("lead with a log that lacks its epoch")) {
            call(log.get(), Release.isAtLeast(4, 0) ? "assignEpochStartOffset" : "maybeAssignEpochStartOffset", epoch,
                start.get());
        }
        return isMoved;
    }

    /** Of the errors of one partition, {@code applyLocalLeadersDelta} handles only a storage error. */
    @Around("kafka.cluster.Partition.createLogInAssignedDirectoryId")
    public static Object createLog(Invocation call) throws Throwable {
        call.proceed();
        if (((scala.Option<?>) valueOf(call.receiver(), "log")).isEmpty()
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

    private static boolean isWrong(ReplicaManager replicas, Uuid directory) {
        Object ids = valueOf(replicas, "logManager", "directoryIds");
        // Before 4.4, the map is Scala's.
        Map<?, ?> byPath =
            ids instanceof Map<?, ?> map ? map : CollectionConverters.asJava((scala.collection.Map<?, ?>) ids);
        // A broker whose last directory has failed is about to exit, and has no directory to report.
        return !byPath.isEmpty() && !byPath.containsValue(directory);
    }
}
