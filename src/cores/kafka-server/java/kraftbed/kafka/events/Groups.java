package kraftbed.kafka.events;

import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;
import static kraftbed.kafka.common.release.Internals.valueOrNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftbed.kafka.common.story.BrokerEvent;
import kraftbed.kafka.common.story.Changes;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** Reports each change that a coordinator makes to a group, with the request or the timer that has caused it. */
public final class Groups {
    private static final String WRITE = ".runtime.CoordinatorRuntime$CoordinatorWriteEvent.run";

    /** The last value of each key that any coordinator of the run has written. */
    private final Map<String, Object> values = new HashMap<>();

    private Groups() { }

    /** The coordinator in Scala, which is the default before 4.0, has no such events. Its log lines remain. */
    @Around(value = {"org.apache.kafka.coordinator.common" + WRITE, "org.apache.kafka.coordinator.group" + WRITE},
        isOptional = true)
    public static Object write(Invocation call) throws Throwable {
        call.proceed();
        Groups groups = Node.current().shared(Groups.class, Groups::new);
        BrokerEvent.report(() -> valueOf(call.receiver(), "result") == null ? Stream.of()
            : ((List<?>) valueOf(call.receiver(), "result", "records")).stream()
                .flatMap(record -> groups.changed(record, (String) valueOf(call.receiver(), "name"))));
        return null;
    }

    /** A key with a partition is that of an offset, which the story follows as a record. */
    private Stream<BrokerEvent> changed(Object record, String cause) {
        Object key = messageOf(call(record, "key"));
        Object group = Stream.of("groupId", "group").map(field -> valueOrNull(key, field))
            .filter(String.class::isInstance).findAny().orElse(null);
        if (group == null || valueOrNull(key, "partition") != null) {
            return Stream.of();
        }
        Object now = messageOf(call(record, "value"));
        Object before = values.put(key.toString(), now);
        String change = now == null ? "is deleted" : Changes.between(before, now);
        String part = key.getClass().getSimpleName().replaceAll("^\\w*?Group|Key$", "").replaceAll("[A-Z]", " $0")
            .toLowerCase() + (valueOrNull(key, "memberId") instanceof String id ? " of " + shortId(id) : "");
        return change.isEmpty() ? Stream.of() : Stream.of(new BrokerEvent("remark")
            .about(List.of(Subject.group((String) group))).text("group " + group + "," + part + ": " + change
                + "; by " + Changes.brief(cause.replaceAll("Timeout\\(.*key=([a-z-]*[a-z]).*", "the timer $1"))));
    }

    private static Object messageOf(Object part) {
        return part instanceof ApiMessageAndVersion versioned ? versioned.message() : part;
    }

    private static String shortId(String member) {
        return String.format("member %.6s", member);
    }
}
