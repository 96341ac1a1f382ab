package kraftbed.kafka.common.story;

import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kraftbed.kit.Subject;

/** Reports the events of a story that change no log. */
public final class Remarks {
    private Remarks() { }

    /** The event may be null. */
    public static void add(Supplier<BrokerEvent> event) {
        BrokerEvent.report(() -> Stream.ofNullable(event.get()));
    }

    public static void onStart(String roles) {
        add(() -> new BrokerEvent("roles").with("roles", List.of(roles.split(","))));
    }

    public static void onDefect(String name, String harm) {
        add(() -> new BrokerEvent("defect").with("name", name)
            .text("KNOWN DEFECT " + name + ": Kafka is about to " + harm));
    }

    /** A request of the workload fails because of these subjects. The run fails if no later attempt succeeds. */
    public static void onUnserved(Collection<Subject> subjects) {
        add(() -> new BrokerEvent("subjects").about(subjects));
    }
}
