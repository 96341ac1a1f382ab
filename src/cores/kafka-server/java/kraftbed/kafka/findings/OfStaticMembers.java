package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.DOWNGRADE_SKIPS_REBALANCE;
import static kraftbed.kafka.common.findings.Finding.STATIC_LEADER_MISSES_PARTITION;
import static kraftbed.kafka.common.findings.Finding.STATIC_MEMBER_CHANGES_TOPICS_UNNOTICED;
import static kraftbed.kafka.common.findings.Finding.STATIC_MEMBER_ENDS_COOPERATIVE_REBALANCE;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.coordinator.group.classic.ClassicGroup;
import org.apache.kafka.coordinator.group.classic.ClassicGroupState;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroupMember;
import org.apache.kafka.image.MetadataImage;
import scala.collection.Seq;

/** The coordinator's workarounds for findings in which a static member returns, and a needed rebalance is omitted. */
public final class OfStaticMembers {
    private static final String COORDINATOR = "org.apache.kafka.coordinator.group.GroupMetadataManager.";
    private static final String REASON = "a workaround for the return of a static member";
    /** During a JoinGroup request. Scala inlines the private methods of this coordinator, so no hook sees them. */
    private static final ThreadLocal<Invocation> OLD_JOIN = new ThreadLocal<>();

    private OfStaticMembers() { }

    /**
     * Adds the rebalance that Kafka omits on purpose when a static member downgrades its group. From 4.3 on, Kafka must
     * start the rebalance itself if the target assignment is outdated, or if the member's subscription has changed.
     */
    @Around(COORDINATOR + "convertToClassicGroup")
    public static Object convertToClassicGroup(Invocation call) throws Throwable {
        var group = (ConsumerGroup) call.arguments()[0];
        boolean isOmitted = call.arguments()[2] instanceof ConsumerGroupMember joining
            && !Boolean.TRUE.equals(call.arguments()[3]) && (!Release.isAtLeast(4, 3) || keepsTarget(group, joining));
        Object result = call.proceed();
        if (isOmitted && OfGroups.groupOf(call.receiver(), group.groupId()) instanceof ClassicGroup classic
            && classic.isInState(ClassicGroupState.STABLE)
            && DOWNGRADE_SKIPS_REBALANCE.acts("convert a group to the classic protocol without a rebalance")) {
            call(call.receiver(), "prepareRebalance", classic, REASON);
        }
        return result;
    }

    /**
     * Outdates the metadata of a group that a returning member upgrades, if a partition has no owner. The coordinator
     * keeps the classic group until it replays the records of this request.
     */
    @Around(COORDINATOR + "getOrMaybeSubscribeStaticConsumerGroupMember")
    public static Object joinConsumerGroup(Invocation call) throws Throwable {
        var group = (ConsumerGroup) call.arguments()[0];
        if (Release.isAtLeast(4, 0, 1) && OfGroups.groupOf(call.receiver(), group.groupId()) instanceof ClassicGroup
            && group.staticMember((String) call.arguments()[3]) != null && lacksPartition(call.receiver(), group)
            && STATIC_LEADER_MISSES_PARTITION.acts("upgrade a group with an assignment that lacks a partition")) {
            if (Release.isAtLeast(4, 1)) {
                call(group, "setMetadataHash", 0L);
            } else {
                call(group, "setSubscriptionMetadata", Map.of());
            }
        }
        return call.proceed();
    }

    @Around(COORDINATOR + "updateStaticMemberThenRebalanceOrCompleteJoin")
    public static Object joinClassicGroup(Invocation call) throws Throwable {
        var group = (ClassicGroup) call.arguments()[2];
        Map<Object, Object> offers = new HashMap<>();
        ((JoinGroupRequestData) call.arguments()[1]).protocols().forEach(it -> offers.put(it.name(), it.metadata()));
        if (group.isInState(ClassicGroupState.STABLE) && group.usesConsumerGroupProtocol()
            && needsRebalance(group.member((String) call.arguments()[3]), group.protocolName().orElseThrow(), offers)) {
            call(call.receiver(), "prepareRebalance", group, REASON);
        }
        return call.proceed();
    }

    @Around(value = "kafka.coordinator.group.GroupCoordinator.handleJoinGroup", isOptional = true)
    public static Object joinAtOldCoordinator(Invocation call) throws Throwable {
        OLD_JOIN.set(call);
        try {
            return call.proceed();
        } finally {
            OLD_JOIN.remove();
        }
    }

    /** As {@link #joinClassicGroup}, for the default coordinator before 4.0. A second call undoes the first one. */
    @Around(value = "kafka.coordinator.group.GroupMetadata.replaceStaticMember", isOptional = true)
    public static Object replaceAtOldCoordinator(Invocation call) throws Throwable {
        Object group = call.receiver();
        Invocation join = OLD_JOIN.get();
        OLD_JOIN.remove();
        if (join != null && valueOf(group, "state").toString().equals("Stable")
            && (boolean) call(group, "isConsumerGroup")
            && needsRebalance(call(group, "get", call.arguments()[1]),
                (String) valueOf(group, "protocolName", "value"), offersOf(join))) {
            call(join.receiver(), "prepareRebalance", group, REASON);
        }
        return call.proceed();
    }

    private static Map<Object, Object> offersOf(Invocation oldJoin) {
        Map<Object, Object> offers = new HashMap<>();
        ((Seq<?>) oldJoin.arguments()[10]).foreach(it -> offers.put(call(it, "_1"), call(it, "_2")));
        return offers;
    }

    /**
     * Whether the replaced member had to start the second round of a cooperative rebalance, or had other topics.
     *
     * @param offers the returning member's subscription for each of its assignors
     */
    private static boolean needsRebalance(Object replaced, String assignor, Map<Object, Object> offers) {
        Subscription former = subscriptionOf(call(replaced, "metadata", assignor));
        return !assignmentOf(replaced).containsAll(former.ownedPartitions())
            && STATIC_MEMBER_ENDS_COOPERATIVE_REBALANCE.acts("leave out the second round of a cooperative rebalance")
            || offers.containsKey(assignor)
            && !Set.copyOf(former.topics()).equals(Set.copyOf(subscriptionOf(offers.get(assignor)).topics()))
            && STATIC_MEMBER_CHANGES_TOPICS_UNNOTICED.acts("keep the assignment of a member that has other topics");
    }

    private static Subscription subscriptionOf(Object bytes) {
        return ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap((byte[]) bytes));
    }

    private static boolean keepsTarget(ConsumerGroup group, ConsumerGroupMember joining) {
        return group.assignmentEpoch() >= group.groupEpoch()
            && joining.subscribedTopicNames().equals(group.staticMember(joining.instanceId()).subscribedTopicNames());
    }

    /** Reads the assignments of the classic group, so that a partition which the upgrade drops stays dropped. */
    private static boolean lacksPartition(Object coordinator, ConsumerGroup upgraded) {
        MetadataImage metadata = OfGroups.metadataOf(coordinator);
        var classic = (ClassicGroup) OfGroups.groupOf(coordinator, upgraded.groupId());
        List<?> owned = classic.allMembers().stream().flatMap(member -> assignmentOf(member).stream()).toList();
        return upgraded.subscribedTopicNames().keySet().stream().map(metadata.topics()::getTopic)
            .anyMatch(topic -> topic != null && topic.partitions().keySet().stream()
                .anyMatch(number -> !owned.contains(new TopicPartition(topic.name(), number))));
    }

    private static List<?> assignmentOf(Object classicMember) {
        var bytes = ByteBuffer.wrap((byte[]) call(classicMember, "assignment"));
        return bytes.hasRemaining() ? ConsumerProtocol.deserializeAssignment(bytes).partitions() : List.of();
    }
}
