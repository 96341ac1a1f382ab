package kraftbed.kafka.common.story;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;

/** The protocol's output {@code broker_event}, from which the simulator makes the story and the page of a failure. */
public final class BrokerEvent {
    final Map<String, Object> fields = new LinkedHashMap<>();
    private final Set<Map<String, Object>> about = new LinkedHashSet<>();

    public BrokerEvent(String name) {
        with("type", "broker_event").with("event", name);
    }

    /** The events are made only in a recorded run, by code that must change nothing. */
    public static void report(Supplier<Stream<BrokerEvent>> events) {
        Node.current().trace(() -> events.get().map(event -> event.fields).toList());
    }

    public BrokerEvent with(String field, Object value) {
        fields.put(field, value);
        return this;
    }

    public BrokerEvent about(Collection<Subject> subjects) {
        subjects.forEach(subject -> about.add(subject.asMap()));
        return with("about", List.copyOf(about));
    }

    public BrokerEvent text(String sentence) {
        return with("text", sentence);
    }
}
