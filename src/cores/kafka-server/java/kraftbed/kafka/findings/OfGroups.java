package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.CLEANUP_DROPS_PENDING_OFFSETS;
import static kraftbed.kafka.common.findings.Finding.COMPACTED_ASSIGNMENTS_STOP_LOADING;
import static kraftbed.kafka.common.findings.Finding.COORDINATOR_TAKES_FOLLOWER_WATERMARK;
import static kraftbed.kafka.common.findings.Finding.DOWNGRADE_SKIPS_REBALANCE;
import static kraftbed.kafka.common.findings.Finding.EXPELLED_MEMBER_GETS_FATAL_ERROR;
import static kraftbed.kafka.common.findings.Finding.LATE_INITIALIZATION_RESETS_SHARE_STATE;
import static kraftbed.kafka.common.findings.Finding.STATIC_LEADER_MISSES_PARTITION;
import static kraftbed.kafka.common.findings.Finding.UPGRADE_BEFORE_FIRST_GENERATION_FAILS;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.List;
import java.util.Map;
import java.util.Set;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.coordinator.group.GroupMetadataManager;
import org.apache.kafka.coordinator.group.classic.ClassicGroup;
import org.apache.kafka.coordinator.group.classic.ClassicGroupState;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroupMember;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.timeline.TimelineLong;

/** The workarounds for findings in groups. */
public final class OfGroups {
    /** Of the group that the thread's request has upgraded, until its epoch is bumped. */
    private static final ThreadLocal<TimelineLong> MISLEADING_HASH = new ThreadLocal<>();

    private OfGroups() { }

    /**
     * Adds the rebalance that Kafka omits on purpose: when a static member returns with its subscription to a group
     * whose target assignment is up to date. In all other downgrades, Kafka must start the rebalance itself.
     */
    @Around("org.apache.kafka.coordinator.group.GroupMetadataManager.convertToClassicGroup")
    public static Object convertToClassicGroup(Invocation call) throws Throwable {
        var group = (ConsumerGroup) call.arguments()[0];
        boolean isOmitted = call.arguments()[2] instanceof ConsumerGroupMember joining
            && group.assignmentEpoch() >= group.groupEpoch()
            && joining.subscribedTopicNames().equals(group.staticMember(joining.instanceId()).subscribedTopicNames());
        Object result = call.proceed();
        if (isOmitted && ((GroupMetadataManager) call.receiver()).group(group.groupId()) instanceof ClassicGroup classic
            && classic.isInState(ClassicGroupState.STABLE)
            && DOWNGRADE_SKIPS_REBALANCE.acts("convert a group to the classic protocol without a rebalance")) {
            call(call.receiver(), "prepareRebalance", classic, "the workaround of a downgrade");
        }
        return result;
    }

    /** Remembers an upgraded group whose hash of the metadata covers a partition that its assignment lacks. */
    @Intercepts
    public static ConsumerGroup convertToConsumerGroup(GroupMetadataManager coordinator, ClassicGroup classic,
        List<?> records) {
        if (classic.protocolName().isEmpty()
            && UPGRADE_BEFORE_FIRST_GENERATION_FAILS.acts("upgrade a group without an assignor")) {
            throw new CoordinatorLoadInProgressException("the workaround waits for the group's first generation");
        }
        var group = (ConsumerGroup) call(coordinator, "convertToConsumerGroup", classic, records);
        if (Release.isAtLeast(4, 1)) {
            Object image = valueOf(coordinator, "metadataImage");
            var metadata = (MetadataImage) (image instanceof MetadataImage ? image : valueOf(image, "metadataImage"));
            int existing = group.subscribedTopicNames().keySet().stream().map(metadata.topics()::getTopic)
                .mapToInt(topic -> topic == null ? 0 : topic.partitions().size()).sum();
            int assigned = group.targetAssignment().values().stream()
                .flatMap(member -> member.partitions().values().stream()).mapToInt(Set::size).sum();
            var hash = (TimelineLong) valueOf(group, "metadataHash");
            MISLEADING_HASH.set(assigned < existing && hash.get() != 0 ? hash : null);
        }
        return group;
    }

    /** Gives a former member the error after which it joins again. */
    @Around("org.apache.kafka.coordinator.group.GroupMetadataManager.getOrMaybeCreateConsumerGroup")
    public static Object getOrMaybeCreateConsumerGroup(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (GroupIdNotFoundException e) {
            boolean isJoining = (boolean) call.arguments()[1];
            throw !isJoining && EXPELLED_MEMBER_GETS_FATAL_ERROR.acts("answer a former member with GROUP_ID_NOT_FOUND")
                ? new UnknownMemberIdException(e.getMessage()) : e;
        }
    }

    /** Lets the initialization of a share partition without a start offset change no state that exists. */
    @Around(value = "org.apache.kafka.coordinator.share.ShareCoordinatorShard.initializeState", isOptional = true)
    public static Object initializeState(Invocation call) throws Throwable {
        Object result = call.proceed();
        Object request = call.arguments()[0];
        Object topic = ((List<?>) call(request, "topics")).get(0);
        Object partition = ((List<?>) call(topic, "partitions")).get(0);
        List<Object> wanted = List.of(call(request, "groupId"), call(topic, "topicId"), call(partition, "partition"));
        boolean exists = ((Map<?, ?>) valueOf(call.receiver(), "shareStateMap")).keySet().stream()
            .anyMatch(key ->
                wanted.equals(List.of(call(key, "groupId"), call(key, "topicId"), call(key, "partition"))));
        if (exists && (long) call(partition, "startOffset") < 0 && !((List<?>) valueOf(result, "records")).isEmpty()
            && LATE_INITIALIZATION_RESETS_SHARE_STATE.acts("reset the state of a share partition")) {
            set(result, "records", List.of());
        }
        return result;
    }

    /** While a coordinator loads, a partition with two owners stays with the owner of the later epoch. */
    @Around(value = "org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup.addPartitionEpochs",
        isOptional = true)
    public static Object addPartitionEpochs(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (IllegalStateException e) {
            if (Thrown.methodsOf(e).stream().noneMatch(method -> method.startsWith("CoordinatorLoaderImpl."))
                || !COMPACTED_ASSIGNMENTS_STOP_LOADING.acts("fail to load a group whose records are compacted")) {
                throw e;
            }
        }
        var epochs = (Map<?, ?>) valueOf(call.receiver(), "currentPartitionEpoch");
        for (var topic : ((Map<?, ?>) call.arguments()[0]).entrySet()) {
            Set<?> partitions = topic.getValue() instanceof Map<?, ?> map ? map.keySet() : (Set<?>) topic.getValue();
            for (Object partition : partitions) {
                if (!(epochs.get(topic.getKey()) instanceof Map<?, ?> owned && owned.containsKey(partition))) {
                    Object single = topic.getValue() instanceof Map ? Map.of(partition, 0) : Set.of(partition);
                    call.arguments()[0] = Map.of(topic.getKey(), single);
                    call.proceed();
                }
            }
        }
        return null;
    }

    /** The result says whether the group may be deleted. */
    @Around("org.apache.kafka.coordinator.group.OffsetMetadataManager.cleanupExpiredOffsets")
    public static Object cleanupExpiredOffsets(Invocation call) throws Throwable {
        var pending = (Map<?, ?>) valueOf(call.receiver(), "pendingTransactionalOffsets");
        return (boolean) call.proceed() && !(pending.values().stream()
            .anyMatch(it -> ((Map<?, ?>) valueOf(it, "offsetsByGroup")).containsKey(call.arguments()[0]))
            && CLEANUP_DROPS_PENDING_OFFSETS.acts("delete a group that has offsets in an open transaction"));
    }

    @Around(value = "org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime$HighWatermarkListener"
        + ".onHighWatermarkUpdated", isOptional = true)
    public static Object onHighWatermarkUpdated(Invocation call) throws Throwable {
        return Thread.currentThread().getName().startsWith("ReplicaFetcherThread")
            && COORDINATOR_TAKES_FOLLOWER_WATERMARK.acts("commit its writes by the high watermark of another leader")
            ? null : call.proceed();
    }

    public static void onLogLine(String format) {
        if (!format.contains("[GroupId {}] ")) {
            return;
        }
        if (format.contains("Bumped group epoch")) {
            MISLEADING_HASH.remove();
        } else if (format.contains("re-joins the consumer group") && MISLEADING_HASH.get() != null
            && STATIC_LEADER_MISSES_PARTITION.acts("upgrade a group with an assignment that lacks a partition")) {
            MISLEADING_HASH.get().set(0);
            MISLEADING_HASH.remove();
        }
    }
}
