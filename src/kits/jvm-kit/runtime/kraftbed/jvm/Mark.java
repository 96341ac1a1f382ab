package kraftbed.jvm;

import java.util.Random;
import jdk.internal.vm.annotation.ForceInline;

/** The field that the build adds to a few classes of the JDK. A record, so that the JIT knows its offset. */
record Mark<T>(long offset) {
    static final Mark<Fiber> OF_THREAD = of(Thread.class);
    static final Mark<OwnClass> OF_CLASS = of(Class.class);
    static final Mark<OwnClass> OF_ENUM = of(Enum.class);
    /** The process that has created the class loader. */
    static final Mark<NodeProcess> OF_LOADER = of(ClassLoader.class);
    /** Set for a generator that has no seed. */
    static final Mark<Boolean> OF_RANDOM = of(Random.class);

    private static <T> Mark<T> of(Class<?> type) {
        return new Mark<>(Memory.field(type, "mark" + OwnClass.ADDED));
    }

    @ForceInline
    @SuppressWarnings("unchecked")
    T get(Object marked) {
        return (T) Memory.UNSAFE.getReference(marked, offset);
    }

    void set(Object marked, T value) {
        Memory.UNSAFE.putReference(marked, offset, value);
    }
}
