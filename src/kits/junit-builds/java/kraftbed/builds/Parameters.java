package kraftbed.builds;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The parameters of a plugin, which Maven stores in fields. A parameter that the plugin's version lacks is empty. */
final class Parameters {
    private final Object mojo;
    private final List<Field> fields = new ArrayList<>();

    Parameters(Object mojo) {
        this.mojo = mojo;
        for (Class<?> type = mojo.getClass(); type != null; type = type.getSuperclass()) {
            fields.addAll(Arrays.asList(type.getDeclaredFields()));
        }
    }

    void switchOn(String name) {
        Field field = field(name);
        try {
            if (field != null && (field.getType() == boolean.class || field.getType() == Boolean.class)) {
                field.set(mojo, true);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    String text(String name) {
        return Objects.toString(value(name), "").trim();
    }

    /** Whether the parameter is neither empty, nor false, nor zero. */
    boolean isSet(String name) {
        return list(name).stream().anyMatch(it -> !it.matches("false|0|none"));
    }

    boolean hasElements(String name) {
        return value(name) instanceof Collection && !((Collection<?>) value(name)).isEmpty();
    }

    /** A single value is a list of one. */
    List<String> list(String name) {
        Object value = value(name);
        Collection<?> all = value instanceof Object[] ? Arrays.asList((Object[]) value)
            : value instanceof Collection ? (Collection<?>) value : Collections.singleton(value);
        return all.stream().map(it -> Objects.toString(it, "").trim()).filter(it -> !it.isEmpty())
            .collect(Collectors.toCollection(ArrayList::new));
    }

    Map<String, String> map(String name) {
        return value(name) instanceof Map ? texts((Map<?, ?>) value(name)) : new TreeMap<>();
    }

    static Map<String, String> texts(Map<?, ?> map) {
        Map<String, String> texts = new TreeMap<>();
        map.forEach((key, value) -> texts.put(key.toString(), Objects.toString(value, "")));
        return texts;
    }

    /** The result of a method without arguments; null if the plugin lacks the method. */
    Object call(String name) throws ReflectiveOperationException {
        for (Class<?> type = mojo.getClass(); type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals(name) && method.getParameterCount() == 0) {
                    method.setAccessible(true);
                    return method.invoke(mojo);
                }
            }
        }
        return null;
    }

    private Object value(String name) {
        try {
            return field(name) == null ? null : field(name).get(mojo);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private Field field(String name) {
        Field field = fields.stream().filter(it -> it.getName().equals(name)).findFirst().orElse(null);
        if (field != null) {
            field.setAccessible(true);
        }
        return field;
    }
}
