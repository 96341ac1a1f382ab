package kraftbed.kafka.events;

import java.util.LinkedHashMap;
import java.util.Map;
import kraftbed.kit.Node;

/** An event for the simulator's model of topics. The protocol's feature {@code topics} describes them. */
public final class Event {
    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** Whether a request has taken effect. */
    public enum Outcome { OK, FAILED, UNKNOWN }

    public Event(String name) {
        fields.put("event", name);
    }

    /** A null is left out. */
    public Event with(String field, Object value) {
        if (value != null) {
            fields.put(field, value);
        }
        return this;
    }

    public Event with(Outcome outcome) {
        return with("outcome", outcome.name().toLowerCase());
    }

    public void report() {
        Node.current().output("topic_event", fields);
    }
}
