package kraftbed.jvm.threads;

import java.util.Arrays;
import jdk.internal.vm.annotation.ForceInline;

/**
 * The static fields of one process: an array for each class that the process has used, by the number of the class.
 *
 * <p>A switch of processes changes which fields the running thread sees. This class runs no initializer.
 */
public final class StaticFields {
    /** For real threads, such as that of the adapter's {@code main}, and for the neutral process. */
    public static final StaticFields OUTSIDE = new StaticFields();
    /** The fields that the running simulated thread sees, and a copy of their {@link #ready}. */
    private static StaticFields seen = OUTSIDE;
    private static Object[][] seenReady = OUTSIDE.ready;

    /** An entry is null until the initializer has returned. */
    private Object[][] ready = new Object[0][];
    private Initialization[] begun = new Initialization[0];

    /** The fields of a class whose initializer has begun. */
    public static final class Initialization {
        public final Object[] fields;
        /** Null after the initializer has ended. */
        public volatile Thread thread = Thread.currentThread();
        public Throwable failure;

        private Initialization(Object[] fields) {
            this.fields = fields;
        }
    }

    StaticFields() { }

    /** Those that the calling thread sees. */
    public static StaticFields current() {
        return Sim.isOn() ? seen : OUTSIDE;
    }

    /** Null in a real thread, and until the initializer has returned. */
    @ForceInline
    public static Object[] ifReady(int number) {
        Object[][] all = seenReady;
        return Sim.thread == Thread.currentThread() && number < all.length ? all[number] : null;
    }

    /** Returns the fields that were seen before. */
    public static StaticFields see(StaticFields next) {
        StaticFields before = seen;
        seen = next;
        seenReady = next.ready;
        return before;
    }

    /** Lets the calling thread initialize these fields. Null if the initializer has begun already. */
    public synchronized Initialization claim(int number, Object[] fields) {
        if (number >= ready.length) {
            ready = Arrays.copyOf(ready, 2 * number + 1);
            begun = Arrays.copyOf(begun, ready.length);
            if (Sim.isOn()) {
                see(this);
            }
        }
        return begun[number] == null ? begun[number] = new Initialization(fields) : null;
    }

    public void makeReady(int number, Object[] fields) {
        ready[number] = fields;
    }

    public synchronized void forget(int number) {
        if (number < ready.length) {
            ready[number] = null;
            begun[number] = null;
        }
    }

    /** Null until the initializer has begun. */
    public Initialization begun(int number) {
        Initialization[] all = begun;
        return number < all.length ? all[number] : null;
    }

    /** Null until the initializer has returned. */
    public Object[] ready(int number) {
        return ready[number];
    }
}
