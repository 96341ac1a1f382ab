package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftbed.kafka.findings.OfGroups;
import kraftbed.kafka.findings.OfLateHeartbeats;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ShareGroupHeartbeatResponse;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroupMember;
import org.apache.kafka.coordinator.group.modern.share.ShareGroup;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupMember;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.junit.jupiter.api.Test;

/** The workarounds for heartbeats act under their defects' conditions, and not next to those conditions. */
class OfHeartbeatsTest {
    private static final Uuid TOPIC = new Uuid(1, 1);

    private final FakeRun run = new FakeRun();
    private final LogContext log = new LogContext();
    private final ConsumerGroup group = new ConsumerGroup(log, new SnapshotRegistry(log), "group");
    private final ConsumerGroupHeartbeatRequestData request =
        new ConsumerGroupHeartbeatRequestData().setGroupId("group").setMemberId("reader").setMemberEpoch(1);

    @Test
    void onlyAnUnchangedTieOfAssignorsLosesItsRebalance() throws Throwable {
        run.flags.add("keep_tied_assignor");
        var member = asksFor("first", "range");
        group.updateMember(member);
        assertEquals(true, startsRebalance(member, member));
        group.updateMember(asksFor("second", "uniform"));
        assertEquals(false, startsRebalance(member, member));
        assertEquals(true, startsRebalance(member, asksFor("first", "uniform")));
        group.updateMember(asksFor("third", "uniform"));
        assertEquals(true, startsRebalance(member, member));
    }

    @Test
    void onlyTheNewAssignmentOfALateHeartbeatIsRepeated() throws Throwable {
        run.flags.add("repeat_unread_assignment");
        heartbeat(10, 0, assignment(0));
        heartbeat(1, 0, assignment(0));
        assertNull(heartbeat(11, 0, null), "the member has the assignment");
        assertNull(heartbeat(12, 1, null), "no heartbeat was late");
        heartbeat(2, 1, null);
        assertNull(heartbeat(13, 1, null), "the late response had no assignment");
        heartbeat(3, 1, assignment(1));
        assertNull(heartbeat(14, 0, null), "the coordinator has reverted the assignment");
        heartbeat(4, 1, assignment(1));
        request.setRebalanceTimeoutMs(1000);
        assertNull(heartbeat(15, 1, null), "Kafka must answer a full request itself");
        request.setRebalanceTimeoutMs(-1);
        assertEquals(List.of(), run.findings);
        heartbeat(5, 1, assignment(1));
        assertEquals(assignment(1), heartbeat(16, 1, null));
        assertNull(heartbeat(17, 1, null));
    }

    @Test
    void aShareGroupRepeatsAnAssignmentAcrossTheOverflowOfCorrelationIds() throws Throwable {
        run.flags.add("repeat_unread_assignment");
        var partitions = Map.of(TOPIC, Set.of(0));
        var shared = new ShareGroup(new SnapshotRegistry(log), "group");
        shared.updateMember(new ShareGroupMember.Builder("sharer").setAssignedPartitions(partitions).build());
        var asked = new ShareGroupHeartbeatRequestData().setGroupId("group").setMemberId("sharer").setMemberEpoch(1);
        var response = new ShareGroupHeartbeatResponseData().setMemberId("sharer");
        var entry = Map.entry(response, Optional.empty());
        response.setAssignment(ShareGroupHeartbeatResponse.createAssignment(Map.of()));
        answer(shared, Integer.MIN_VALUE, asked, entry);
        response.setAssignment(ShareGroupHeartbeatResponse.createAssignment(partitions));
        answer(shared, Integer.MAX_VALUE - 10, asked, entry);
        response.setAssignment(null);
        answer(shared, Integer.MIN_VALUE + 1, asked, entry);
        assertEquals(ShareGroupHeartbeatResponse.createAssignment(partitions), response.assignment());
    }

    private Object startsRebalance(ConsumerGroupMember from, ConsumerGroupMember to) throws Throwable {
        return OfGroups.hasPreferredServerAssignorChanged(of(() -> true, null, group, from, to));
    }

    private Assignment heartbeat(int correlationId, int storedPartition, Assignment ofKafka) throws Throwable {
        group.updateMember(new ConsumerGroupMember.Builder("reader")
            .setAssignedPartitions(Map.of(TOPIC, Map.of(storedPartition, 0))).build());
        var response = new ConsumerGroupHeartbeatResponseData().setMemberId("reader").setAssignment(ofKafka);
        answer(group, correlationId, request, response);
        return response.assignment();
    }

    private static void answer(Object anyGroup, int correlationId, Object asked, Object response) throws Throwable {
        record Coordinator(Map<String, Object> groups) { }
        var header = new RequestHeader(ApiKeys.CONSUMER_GROUP_HEARTBEAT, (short) 1, "client", correlationId);
        OfLateHeartbeats.onHeartbeat(of(() -> new CoordinatorResult<>(List.of(), response),
            new Coordinator(Map.of("group", anyGroup)),
            new RequestContext(header, "connection", null, null, null, null, null, false), asked));
    }

    private static Assignment assignment(int partition) {
        return ConsumerGroupHeartbeatResponse.createAssignment(Map.of(TOPIC, Map.of(partition, 0)));
    }

    private static ConsumerGroupMember asksFor(String id, String assignor) {
        return new ConsumerGroupMember.Builder(id).setServerAssignorName(assignor).build();
    }
}
