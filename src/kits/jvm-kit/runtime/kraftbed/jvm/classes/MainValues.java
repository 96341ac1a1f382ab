package kraftbed.jvm.classes;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The values that the adapter's {@code main} leaves in the statics of its own class, and of the nested classes.
 *
 * <p>Each process gets them after its own initializer: an assigned value as it is, and the elements of a changed
 * collection or map in its own one.
 */
public final class MainValues {
    private static final Map<OwnClass, List<Value>> VALUES = new HashMap<>();
    /** Null after {@code main}. */
    static Class<?> adapter;

    /** A field after the initializer in the real thread. */
    private record Value(Object[] fields, int index, Object first, Object firstContent) {
        @SuppressWarnings("unchecked")
        void copyTo(Object[] own) {
            Object last = fields[index];
            if (last != first) {
                own[index] = last;
            } else if (own[index] instanceof Map<?, ?> map) {
                map.clear();
                ((Map<Object, Object>) map).putAll((Map<?, ?>) last);
            } else if (own[index] instanceof Collection<?> elements) {
                elements.clear();
                ((Collection<Object>) elements).addAll((Collection<?>) last);
            } else {
                own[index] = contentOf(last);
            }
        }

        boolean isUnchanged() {
            return fields[index] == first && Objects.deepEquals(contentOf(first), firstContent);
        }
    }

    private MainValues() { }

    public static void begin(Class<?> withMain) {
        adapter = withMain.getNestHost();
    }

    /** {@code main} has called {@code serve}. */
    public static void end() {
        adapter = null;
        VALUES.values().forEach(values -> values.removeIf(Value::isUnchanged));
        VALUES.values().removeIf(List::isEmpty);
    }

    static void afterInitializer(OwnClass type, Object[] fields) {
        if (adapter != null && type.type.getNestHost() == adapter) {
            VALUES.put(type, new ArrayList<>());
            for (int i = 0; i < fields.length; i++) {
                VALUES.get(type).add(new Value(fields, i, fields[i], contentOf(fields[i])));
            }
        } else if (!VALUES.isEmpty() && VALUES.get(type) instanceof List<Value> values) {
            values.forEach(value -> value.copyTo(fields));
        }
    }

    /** A copy of the elements; null for a value without any. A primitive value is an array of one. */
    private static Object contentOf(Object value) {
        if (value != null && value.getClass().isArray()) {
            Object copy = Array.newInstance(value.getClass().componentType(), Array.getLength(value));
            System.arraycopy(value, 0, copy, 0, Array.getLength(value));
            return copy;
        }
        return value instanceof Map<?, ?> map ? new HashMap<>(map)
            : value instanceof Collection<?> elements ? new ArrayList<>(elements) : null;
    }
}
