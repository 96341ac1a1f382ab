package kraftbed.kafka.common.story;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.kafka.common.release.Internals;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Message;

/** The difference of two states in words. It reads all fields, so that it also shows those of a later release. */
public final class Changes {
    /** Kafka's abbreviations. */
    private static final Map<String, String> NAMES = Map.of("isr", "in-sync replicas", "elr", "eligible leaders",
        "lastKnownElr", "last known leaders");
    /** The first characters of a random id tell the members of one run apart. */
    private static final Pattern RANDOM_ID = Pattern.compile("(\\p{XDigit}{4})\\p{XDigit}{4}-[-\\p{XDigit}]{27}");
    /** These change with every other field. */
    private static final Pattern ROUTINE = Pattern.compile("partitionEpoch|.*Timestamp|_unknownTaggedFields");
    private static final int CHARS_MAX = 70;

    private Changes() { }

    /** {@code leader n1 → n2, in-sync replicas [n1 n2] → [n2]}. Without a state before, the fields that are set. */
    public static String between(Object before, Object now) {
        Map<String, String> old = before == null ? Map.of() : fieldsOf(before);
        return fieldsOf(now).entrySet().stream()
            .filter(it -> before == null ? !it.getValue().matches("\\[]|none")
                : !it.getValue().equals(old.get(it.getKey())))
            .map(it -> it.getKey().equals("directories") ? "a replica's log folder changes"
                : it.getKey() + " " + (before == null ? "" : cut(old.get(it.getKey())) + " → ") + cut(it.getValue()))
            .collect(Collectors.joining(", "));
    }

    public static String brief(Object value) {
        if (value instanceof int[] nodes) {
            return list(Arrays.stream(nodes).mapToObj(id -> "n" + id));
        } else if (value instanceof byte[] bytes) {
            return bytes.length + " bytes";
        } else if (value instanceof Uuid[] directories) {
            // The ids of directories can begin alike.
            return Arrays.toString(directories);
        } else if (value instanceof Object[] all) {
            return list(Stream.of(all));
        } else if (value instanceof Collection<?> all) {
            return list(all.stream());
        } else if (value instanceof Uuid id) {
            return id.toString().substring(0, 4);
        } else if (value instanceof Message message) {
            return Internals.valueOrNull(message, "memberId") instanceof String member ? brief(member)
                : String.join(":", fieldsOf(message).values());
        }
        return value == null || value.equals("") ? "none" : RANDOM_ID.matcher(value.toString()).replaceAll("$1");
    }

    private static Map<String, String> fieldsOf(Object state) {
        Map<String, String> fields = new LinkedHashMap<>();
        Stream.of(state.getClass().getDeclaredFields()).filter(field -> !Modifier.isStatic(field.getModifiers()))
            .map(Field::getName).filter(name -> !ROUTINE.matcher(name).matches())
            .sorted(Comparator.comparing(name -> !name.startsWith("leader"))).forEach(name -> {
                Object value = Internals.valueOf(state, name);
                boolean isNode = name.equals("leader") && value instanceof Integer;
                fields.put(NAMES.getOrDefault(name, name.replaceAll("[A-Z]", " $0").toLowerCase()),
                    !isNode ? brief(value) : Objects.equals(value, -1) ? "none" : "n" + value);
            });
        return fields;
    }

    private static String list(Stream<?> items) {
        return items.map(Changes::brief).collect(Collectors.joining(" ", "[", "]"));
    }

    private static String cut(String value) {
        return value.length() <= CHARS_MAX ? value : value.substring(0, CHARS_MAX) + "…";
    }
}
