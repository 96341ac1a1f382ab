package kraftbed.kafka.common.findings;

import static kraftbed.kafka.common.findings.Finding.LEADER_CHANGE_FAILS_POLL;
import static kraftbed.kafka.common.findings.Finding.STATIC_LEADER_MISSES_PARTITION;
import static kraftbed.kafka.common.findings.Finding.STATIC_MEMBER_ENDS_COOPERATIVE_REBALANCE;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftbed.kit.Around;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.clients.consumer.internals.AbstractCoordinator;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;

/** The workarounds for findings in static members of groups. They also run in the clients of applications. */
public final class OfConsumers {
    private static final String COORDINATOR = "org.apache.kafka.clients.consumer.internals.ConsumerCoordinator";

    /** The metadata from which a leader has computed its assignment, by group and generation. */
    private final Map<List<Object>, Object> snapshots = new HashMap<>();
    /** The id of each static member that must revoke a partition and rejoin, by group, generation and instance id. */
    private final Map<List<Object>, String> revoking = new HashMap<>();

    private OfConsumers() { }

    /** Gives a returning leader the metadata of the group's assignment, if a topic has grown since. It then rejoins. */
    @Around(value = COORDINATOR + ".onLeaderElected", isOptional = true)
    @SuppressWarnings("unchecked")
    public static Object onLeaderElected(Invocation call) throws Throwable {
        Object leader = call.receiver();
        var members = (List<JoinGroupResponseMember>) call.arguments()[2];
        boolean skipsAssignment = (boolean) call.arguments()[3];
        var assignments = (Map<?, ?>) call.proceed();
        List<Object> generation = List.of(valueOf(leader, "rebalanceConfig", "groupId"),
            valueOf(leader, "generation", "generationId"));
        Object current = valueOf(leader, "assignmentSnapshot");
        Object assigned = ofRun().snapshots.get(generation);
        if (!skipsAssignment) {
            ofRun().snapshots.put(generation, current);
            members.stream().filter(it -> it.groupInstanceId() != null && mustRevoke(it, assignments))
                .forEach(it -> ofRun().revoking.put(List.of(generation, it.groupInstanceId()), it.memberId()));
        } else if (assigned != null && partitions(assigned) < partitions(current)
            && STATIC_LEADER_MISSES_PARTITION.acts("keep an assignment that lacks a new partition")) {
            // Snapshots of one version count as equal, and each consumer counts its own versions.
            set(assigned, "version", -1);
            set(leader, "assignmentSnapshot", assigned);
        }
        return assignments;
    }

    private static boolean mustRevoke(JoinGroupResponseMember member, Map<?, ?> assignments) {
        var owned = ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(member.metadata())).ownedPartitions();
        return assignments.get(member.memberId()) instanceof ByteBuffer assigned
            && !ConsumerProtocol.deserializeAssignment(assigned.duplicate()).partitions().containsAll(owned);
    }

    /** Lets a returning member rejoin, if the one that it replaces should have done so. */
    @Intercepts
    public static void onJoinComplete(AbstractCoordinator member, int generation, String id, String assignor,
        ByteBuffer assignment) {
        call(member, "onJoinComplete", generation, id, assignor, assignment);
        Object config = valueOf(member, "rebalanceConfig");
        List<Object> group = List.of(valueOf(config, "groupId"), generation);
        var instance = (Optional<?>) valueOf(config, "groupInstanceId");
        String revoking = instance.map(name -> ofRun().revoking.get(List.of(group, name))).orElse(id);
        if (!revoking.equals(id)
            && STATIC_MEMBER_ENDS_COOPERATIVE_REBALANCE.acts("leave out the second round of a cooperative rebalance")) {
            member.requestRejoin("the workaround of a cooperative rebalance");
        }
    }

    /** The second call finds the position invalid or behind the fetch, and drops the records for another fetch. */
    @Around(value = "org.apache.kafka.clients.consumer.internals.FetchCollector.fetchRecords", isOptional = true)
    public static Object fetchRecords(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (IllegalStateException e) {
            if (!e.toString().contains("without a valid current position")
                || !LEADER_CHANGE_FAILS_POLL.acts("fail a poll whose position awaits validation")) {
                throw e;
            }
            return call.proceed();
        }
    }

    private static int partitions(Object snapshot) {
        var topics = (Map<?, ?>) valueOf(snapshot, "partitionsPerTopic");
        return topics.values().stream().mapToInt(topic -> topic instanceof List<?> all ? all.size() : (int) topic)
            .sum();
    }

    private static OfConsumers ofRun() {
        return Node.current().shared(OfConsumers.class, OfConsumers::new);
    }
}
