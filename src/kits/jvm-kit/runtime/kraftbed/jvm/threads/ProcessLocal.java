package kraftbed.jvm.threads;

import jdk.internal.vm.annotation.ForceInline;

/**
 * State that each process has for itself, such as its disk. As with a {@code ThreadLocal}, the first use creates it.
 *
 * <p>Each instance is a constant of the runtime. It has a subclass and no lambda, because the JVM calls hooks while it
 * boots, before it can make lambdas.
 */
public abstract class ProcessLocal<T> {
    static final int COUNT_MAX = 16;
    private static int count;

    private final int index = nextIndex();

    protected ProcessLocal() { }

    protected abstract T create(NodeProcess process);

    /** The value of the running process. */
    @ForceInline
    public final T get() {
        return of(Sim.process);
    }

    @ForceInline
    @SuppressWarnings("unchecked")
    public final T of(NodeProcess process) {
        Object value = process.locals[index];
        return (T) (value != null ? value : (process.locals[index] = create(process)));
    }

    private static synchronized int nextIndex() {
        return count++;
    }
}
