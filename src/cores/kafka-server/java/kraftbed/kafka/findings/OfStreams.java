package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.LOST_HEARTBEAT_LOSES_STREAMS_TASKS;
import static kraftbed.kafka.common.release.Internals.call;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftbed.kafka.common.release.Internals;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/** The workaround for a finding in the groups of Kafka Streams, whose classes only newer releases have. */
public final class OfStreams {
    private static final String CONVERSION = "createStreamsGroupHeartbeatResponseTaskIds";
    private static final List<String> KINDS = List.of("activeTasks", "standbyTasks", "warmupTasks");

    private OfStreams() { }

    /** After an error, a member reports its tasks again. If they are not its assignment, the response repeats that. */
    @Around(value = "org.apache.kafka.coordinator.group.GroupMetadataManager.streamsGroupHeartbeat", isOptional = true)
    public static Object onHeartbeat(Invocation call) throws Throwable {
        Object result = call.proceed();
        if (call.arguments().length != 2 || !Release.isAtLeast(4, 2)) {
            return result;
        }
        Object request = call.arguments()[1];
        Object response = call(call(result, "response"), "data");
        if ((int) call(request, "memberEpoch") <= 0 || KINDS.stream().anyMatch(kind -> call(request, kind) == null)
            || call(response, "activeTasks") != null) {
            return result;
        }
        var members = (Map<?, ?>) call(call(call.receiver(), "streamsGroup", call(request, "groupId")), "members");
        Object tasks = call(members.get(call(request, "memberId")), "assignedTasks");
        Map<String, Object> assigned = new TreeMap<>();
        assigned.put("activeTasks",
            call(call.receiver(), CONVERSION + "FromEpochs", call(tasks, "activeTasksWithEpochs")));
        List.of("standbyTasks", "warmupTasks")
            .forEach(kind -> assigned.put(kind, call(call.receiver(), CONVERSION, call(tasks, kind))));
        if (KINDS.stream().anyMatch(kind -> !ids(assigned.get(kind)).equals(ids(call(request, kind))))
            && LOST_HEARTBEAT_LOSES_STREAMS_TASKS.acts("not repeat an assignment that its member has missed")) {
            assigned.forEach((kind, list) -> Internals.set(response, kind, list));
        }
        return result;
    }

    private static Set<String> ids(Object tasks) {
        return ((List<?>) tasks).stream().flatMap(task -> ((List<?>) call(task, "partitions")).stream()
            .map(partition -> call(task, "subtopologyId") + "_" + partition)).collect(Collectors.toSet());
    }
}
