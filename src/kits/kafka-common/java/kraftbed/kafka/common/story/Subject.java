package kraftbed.kafka.common.story;

import java.util.Map;

/** Something that a story can follow. */
public record Subject(String kind, Object name) {
    static Subject value(long value) {
        return new Subject("value", value);
    }

    static Subject commit(String group, int partition, long offset) {
        return new Subject("commit", Map.of("group", group, "index", partition, "offset", offset));
    }

    /** Only transactional producers are followed. */
    static Subject producer(long id) {
        return new Subject("producer", id);
    }

    public static Subject partition(Object partition) {
        return new Subject("partition", partition.toString());
    }

    static Subject group(String group) {
        return new Subject("group", group);
    }
}
