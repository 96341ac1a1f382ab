package kraftbed.kafka.common.story;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kraftbed.kit.Node;

/** The protocol's output {@code broker_event}, from which the simulator makes the story and the page of a failure. */
public final class BrokerEvent {
    final Map<String, Object> fields = new LinkedHashMap<>();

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
        return with("about", subjects.stream().distinct().map(it -> Map.of(it.kind(), it.name())).toList());
    }

    public BrokerEvent text(String sentence) {
        return with("text", sentence);
    }
}
