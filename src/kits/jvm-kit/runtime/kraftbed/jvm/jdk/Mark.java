package kraftbed.jvm.jdk;

import java.lang.invoke.AddedMethods;
import jdk.internal.vm.annotation.ForceInline;

/** The field that the build adds to a few classes of the JDK. A record, so that the JIT knows its offset. */
public record Mark<T>(long offset) {
    public static <T> Mark<T> of(Class<?> type) {
        return new Mark<>(Memory.field(type, "mark" + AddedMethods.SUFFIX));
    }

    @ForceInline
    @SuppressWarnings("unchecked")
    public T get(Object marked) {
        return (T) Memory.UNSAFE.getReference(marked, offset);
    }

    public void set(Object marked, T value) {
        Memory.UNSAFE.putReference(marked, offset, value);
    }
}
