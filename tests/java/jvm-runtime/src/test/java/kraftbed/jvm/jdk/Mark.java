package kraftbed.jvm.jdk;

import java.util.IdentityHashMap;
import java.util.Map;

/** Stands in for the runtime's class of this name, which needs fields that only the rewritten JDK has. */
public final class Mark<T> {
    private final Map<Object, T> values = new IdentityHashMap<>();

    private Mark() { }

    public static <T> Mark<T> of(Class<?> type) {
        return new Mark<>();
    }

    public T get(Object marked) {
        return values.get(marked);
    }

    public void set(Object marked, T value) {
        values.put(marked, value);
    }
}
