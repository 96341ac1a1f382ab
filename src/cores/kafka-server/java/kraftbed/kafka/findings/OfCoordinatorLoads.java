package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.COMPACTED_ASSIGNMENTS_STOP_LOADING;
import static kraftbed.kafka.common.findings.Finding.COORDINATOR_TAKES_FOLLOWER_WATERMARK;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kafka.coordinator.group.ListenerAdapter;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroupMember;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.apache.kafka.timeline.TimelineHashMap;
import scala.Option;

/** The workarounds for findings in the time when a group coordinator loads or gives up its partition. */
public final class OfCoordinatorLoads {
    private static final String RUNTIME = "org.apache.kafka.coordinator.common.runtime.";
    private static final String SHARD = "org.apache.kafka.coordinator.group.GroupCoordinatorShard.";
    private static final String GROUP = "org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup.";
    /** Whether the release has the fix of KAFKA-20634. */
    private static final boolean RETIRES_LISTENERS =
        Release.isAtLeast(4, 3, 1) || Release.isAtLeast(4, 2, 2) && !Release.isAtLeast(4, 3);

    private static final ThreadLocal<Load> LOAD = new ThreadLocal<>();
    /** The listeners of this process's coordinators that must get no further high watermark. */
    private static final Set<Object> RETIRED = new HashSet<>();
    /** The partitions whose coordinator in this process has its high watermark in a gap of the compacted log. */
    private static final Set<Object> IN_GAP = new HashSet<>();
    /** The last load of each partition in this process. */
    private static final Map<Object, Load> LAST_LOADS = new HashMap<>();

    private static final class Load {
        long replayedRecords;
        long lastRecordOffset;
        boolean isCompacted;
        /** The groups in which a partition has had two owners. */
        final Set<ConsumerGroup> contested = new HashSet<>();
    }

    private record Ownership(Object topic, Object partition, int epoch) { }

    private OfCoordinatorLoads() { }

    /** Carries out a call of {@code CoordinatorLoaderImpl.doLoad}. */
    public static Object load(Invocation call) throws Throwable {
        LOAD.set(new Load());
        try {
            return call.proceed();
        } finally {
            LOAD.remove();
        }
    }

    /** The first argument is the offset of a record, or the producer of a marker. */
    @Around({SHARD + "replay", SHARD + "replayEndTransactionMarker"})
    public static Object replay(Invocation call) throws Throwable {
        Load load = LOAD.get();
        if (load != null) {
            boolean isMarker = call.arguments()[2] instanceof TransactionResult;
            if (!isMarker) {
                load.lastRecordOffset = (long) call.arguments()[0];
                load.isCompacted |= load.lastRecordOffset > load.replayedRecords;
            }
            load.replayedRecords++;
            if (load.isCompacted && !isMarker && !Release.isAtLeast(4, 1)
                && !OfSharePreviews.prepareReplay(valueOf(call.receiver(), "groupMetadataManager"),
                    valueOf(call.arguments()[3], "key", "message"), valueOf(call.arguments()[3], "value"))) {
                return null;
            }
        }
        return call.proceed();
    }

    /** The high watermark can also move into a gap after the load, until it has passed the loaded records. */
    @Around(value = RUNTIME + "SnapshottableCoordinator.updateLastCommittedOffset", isOptional = true)
    public static Object commit(Invocation call) throws Throwable {
        Object partition = valueOf(call.receiver(), "tp");
        long offset = (long) call.arguments()[0];
        boolean isLoading = LOAD.get() != null;
        if (isLoading) {
            LAST_LOADS.put(partition, LOAD.get());
        }
        Load load = LAST_LOADS.get(partition);
        boolean mayBeInGap = IN_GAP.remove(partition)
            || load != null && load.isCompacted && (isLoading || offset <= load.lastRecordOffset);
        var snapshots = (Map<?, ?>) valueOf(call.receiver(), "snapshotRegistry", "snapshots");
        if (mayBeInGap && !snapshots.containsKey(offset)) {
            IN_GAP.add(partition);
        }
        return call.proceed();
    }

    public static boolean hasWatermarkInGap() {
        return !IN_GAP.isEmpty();
    }

    /** During the load of a compacted log, a partition may have two owners, and is free when both have released it. */
    @Around(value = {GROUP + "addPartitionEpochs", GROUP + "removePartitionEpochs"}, isOptional = true)
    public static Object changeOwners(Invocation call) throws Throwable {
        Load load = LOAD.get();
        var group = (ConsumerGroup) call.receiver();
        if (load == null || !load.contested.contains(group)) {
            try {
                return call.proceed();
            } catch (IllegalStateException e) {
                if (load == null || !load.isCompacted || !hasSecondOwner(group)
                    || !COMPACTED_ASSIGNMENTS_STOP_LOADING.acts("fail to load a group whose records are compacted")) {
                    throw e;
                }
                load.contested.add(group);
            }
        }
        recomputeEpochs(group);
        return null;
    }

    @Around(value = "kafka.cluster.Partition.invokeOnBecomingFollowerListeners", isOptional = true)
    public static Object becomeFollower(Invocation call) throws Throwable {
        if (!RETIRES_LISTENERS) {
            // Scala gives this name to a private field that an inner class reads.
            ((List<?>) valueOf(call.receiver(), "kafka$cluster$Partition$$listeners"))
                .forEach(OfCoordinatorLoads::retire);
        }
        return call.proceed();
    }

    /** The fix of KAFKA-20634 misses a coordinator that finishes its load when the replica follows already. */
    @Around("kafka.cluster.Partition.maybeAddListener")
    public static Object addListener(Invocation call) throws Throwable {
        Object isAdded = call.proceed();
        if (!valueOf(call.receiver(), "leaderReplicaIdOpt").equals(Option.apply(Node.current().id()))) {
            retire(call.arguments()[0]);
        }
        return isAdded;
    }

    @Around(value = RUNTIME + "CoordinatorRuntime$HighWatermarkListener.onHighWatermarkUpdated", isOptional = true)
    public static Object onHighWatermarkUpdated(Invocation call) throws Throwable {
        return RETIRED.contains(call.receiver())
            && COORDINATOR_TAKES_FOLLOWER_WATERMARK.acts("commit its writes by the high watermark of another leader")
            ? null : call.proceed();
    }

    private static void retire(Object partitionListener) {
        if (partitionListener instanceof ListenerAdapter ofCoordinator) {
            RETIRED.add(ofCoordinator.listener());
        }
    }

    private static boolean hasSecondOwner(ConsumerGroup group) {
        List<Ownership> all = ownershipsOf(group);
        return all.stream().map(it -> List.of(it.topic, it.partition)).distinct().count() < all.size();
    }

    /** Gives each partition the largest epoch of its owners. */
    @SuppressWarnings("unchecked")
    private static void recomputeEpochs(ConsumerGroup group) {
        var epochs = (Map<Object, Map<Object, Integer>>) valueOf(group, "currentPartitionEpoch");
        var snapshots = (SnapshotRegistry) valueOf(group, "snapshotRegistry");
        epochs.clear();
        for (Ownership owned : ownershipsOf(group)) {
            epochs.computeIfAbsent(owned.topic, topic -> new TimelineHashMap<>(snapshots, 0))
                .merge(owned.partition, owned.epoch, Math::max);
        }
    }

    private static List<Ownership> ownershipsOf(ConsumerGroup group) {
        List<Ownership> all = new ArrayList<>();
        for (ConsumerGroupMember member : group.members().values()) {
            for (Map<?, ?> topics : List.of(member.assignedPartitions(), member.partitionsPendingRevocation())) {
                // From 4.3 on, the partitions are the keys of a map.
                topics.forEach((topic, owned) -> (owned instanceof Map<?, ?> map ? map.keySet() : (Set<?>) owned)
                    .forEach(partition -> all.add(new Ownership(topic, partition, member.memberEpoch()))));
            }
        }
        return all;
    }
}
