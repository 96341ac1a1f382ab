package kraftbed.kit;

import java.util.Map;

/**
 * Something that a failure is about. Pass it to {@link Always#check} in place of its name: the story of the failure
 * then has the subject's events, and the log lines that name it. The protocol lists the kinds.
 */
public record Subject(String kind, Object name) {
    public static Subject key(Object key) {
        return new Subject("key", String.valueOf(key));
    }

    /** The processes on this node. */
    public static Subject instance(int node) {
        return new Subject("instance", node);
    }

    public static Subject partition(Object partition) {
        return new Subject("partition", String.valueOf(partition));
    }

    public static Subject group(String group) {
        return new Subject("group", group);
    }

    /** A member of a group or another client, by its {@code client.id}. */
    public static Subject client(Object id) {
        return new Subject("client", String.valueOf(id));
    }

    /** The subject as the protocol has it. */
    public Map<String, Object> asMap() {
        return Map.of(kind, name);
    }

    @Override
    public String toString() {
        return String.valueOf(name);
    }
}
