package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.LATE_HEARTBEAT_TAKES_ASSIGNMENT;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;

/**
 * The workaround for a heartbeat that arrives after a newer heartbeat of its member. The member has closed the late
 * heartbeat's connection. If the unread response has a new assignment, the next response repeats that assignment.
 */
public final class OfLateHeartbeats {
    private static final String COORDINATOR = "org.apache.kafka.coordinator.group.GroupMetadataManager.";
    /** The members of this machine's groups, by member id. */
    private static final Map<Object, Member> MEMBERS = new HashMap<>();

    /** The last assignments in responses to timely and to late heartbeats. Either assignment can be null. */
    private record Member(int newestCorrelationId, Object sent, Object unread) { }

    private OfLateHeartbeats() { }

    @Around({COORDINATOR + "consumerGroupHeartbeat", COORDINATOR + "shareGroupHeartbeat"})
    public static Object onHeartbeat(Invocation call) throws Throwable {
        Object result = call.proceed();
        if (call.arguments().length != 2) {
            return result;
        }
        int correlationId = ((AuthorizableRequestContext) call.arguments()[0]).correlationId();
        Object request = call.arguments()[1];
        Object answer = valueOf(result, "response");
        Object response = answer instanceof Map.Entry<?, ?> ofShareGroup ? ofShareGroup.getKey() : answer;
        Object id = valueOf(response, "memberId");
        Object assignment = valueOf(response, "assignment");
        Member member = MEMBERS.getOrDefault(id, new Member(correlationId, null, null));
        // Correlation ids overflow.
        if (correlationId - member.newestCorrelationId < 0) {
            if (assignment != null) {
                MEMBERS.put(id, new Member(member.newestCorrelationId, member.sent, assignment));
            }
            return result;
        }
        // The coordinator reverts the unread assignment if the write of that assignment fails.
        if (assignment == null && member.unread != null && member.sent != null && isIncremental(request)
            && !partitionsIn(member.unread).equals(partitionsIn(member.sent))
            && partitionsIn(member.unread).equals(storedPartitions(call.receiver(), request))
            && LATE_HEARTBEAT_TAKES_ASSIGNMENT.acts("send a new assignment only in the response to a late heartbeat")) {
            assignment = member.unread;
            set(response, "assignment", assignment);
        }
        MEMBERS.put(id, new Member(correlationId, assignment == null ? member.sent : assignment, null));
        return result;
    }

    /** After an error, a member sends all fields, and Kafka must repeat the assignment itself. */
    private static boolean isIncremental(Object request) {
        return (int) valueOf(request, "memberEpoch") > 0 && (request instanceof ConsumerGroupHeartbeatRequestData it
            ? it.rebalanceTimeoutMs() == -1 : valueOf(request, "subscribedTopicNames") == null);
    }

    private static Map<Object, Set<?>> partitionsIn(Object assignment) {
        Map<Object, Set<?>> partitions = new HashMap<>();
        ((List<?>) valueOf(assignment, "topicPartitions")).forEach(topic ->
            partitions.put(valueOf(topic, "topicId"), new HashSet<>((Collection<?>) valueOf(topic, "partitions"))));
        return partitions;
    }

    /** From 4.3 on, a consumer group stores an epoch with each partition. */
    private static Map<Object, Object> storedPartitions(Object coordinator, Object request) {
        var members = (Map<?, ?>) valueOf(OfGroups.groupOf(coordinator, valueOf(request, "groupId")), "members");
        Map<Object, Object> partitions =
            new HashMap<>((Map<?, ?>) valueOf(members.get(valueOf(request, "memberId")), "assignedPartitions"));
        partitions.replaceAll((topic, it) -> it instanceof Map<?, ?> epochs ? epochs.keySet() : it);
        return partitions;
    }
}
