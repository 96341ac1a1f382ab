package kraftbed.builds;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes JSON, for which Maven offers its extensions no library. */
final class Json {
    private Json() { }

    static String of(Object value) {
        if (value == null || value instanceof Boolean || value instanceof Integer) {
            return String.valueOf(value);
        }
        if (value instanceof Map) {
            return ((Map<?, ?>) value).entrySet().stream().map(it -> of(it.getKey()) + ":" + of(it.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
        }
        if (value instanceof Collection) {
            return ((Collection<?>) value).stream().map(Json::of).collect(Collectors.joining(",", "[", "]"));
        }
        StringBuilder text = new StringBuilder("\"");
        for (char it : value.toString().toCharArray()) {
            text.append(it < ' ' || it == '"' || it == '\\' ? String.format("\\u%04x", (int) it) : it);
        }
        return text.append('"').toString();
    }
}
