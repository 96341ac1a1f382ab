package kraftbed.jvm;

import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * The static fields of one process: an array for each {@link OwnClass} that the process has used.
 *
 * <p>A process initializes a class as the JVM does (JVMS 5.5), but in an ordinary call. So the initializer can wait,
 * start threads, and use the node's files and properties.
 */
public final class Statics {
    /** For real threads, such as that of the adapter's {@code main}, and for the neutral process. */
    static final Statics OUTSIDE = new Statics();
    /** The statics that the running simulated thread sees, and a copy of their {@link #ready}. */
    private static Statics seen = OUTSIDE;
    private static Object[][] seenReady = OUTSIDE.ready;

    /** By the number of the class. An entry is null until the initializer has ended. */
    private Object[][] ready = new Object[0][];
    private Initialization[] begun = new Initialization[0];

    private static final class Initialization {
        private final Object[] fields;
        /** Null after the initializer has ended. */
        private volatile Thread thread = Thread.currentThread();
        private Throwable failure;

        Initialization(Object[] fields) {
            this.fields = fields;
        }
    }

    Statics() { }

    /** The fields of a class in the running process, which initializes the class if necessary. */
    @ForceInline
    public static Object[] of(int number) {
        Object[] fields = ifReady(number);
        return fields != null ? fields : find(number);
    }

    /** Initializes any class that the JVM has initialized. Null stands for no class. */
    static void initialize(Class<?> type) {
        if (type != null && OwnClass.of(type) instanceof OwnClass own) {
            of(own.number);
        } else if (type != null) {
            initialize(type.getSuperclass());
        }
    }

    @ForceInline
    static Object[] ifReady(int number) {
        Object[][] all = seenReady;
        return Sim.thread == Thread.currentThread() && number < all.length ? all[number] : null;
    }

    /** Like {@link #of}, but it does not wait for an initializer in another thread. */
    @DontInline
    static Object[] atOnce(int number) {
        return (Sim.isOn() ? seen : OUTSIDE).begun(number) instanceof Initialization it ? it.fields : find(number);
    }

    /** Returns the statics that were seen before. */
    static Statics see(Statics next) {
        Statics before = seen;
        seen = next;
        seenReady = next.ready;
        return before;
    }

    synchronized void forget(int number) {
        if (number < ready.length) {
            ready[number] = null;
            begun[number] = null;
        }
    }

    @DontInline
    private static Object[] find(int number) {
        Statics statics = Sim.isOn() ? seen : OUTSIDE;
        if (statics.begun(number) instanceof Initialization begun) {
            return begun.thread == Thread.currentThread() ? begun.fields : await(begun, number);
        }
        OwnClass type = OwnClass.of(number);
        return Sim.isOn() && Sim.process == Sim.neutral ? findInNeutralProcess(type) : statics.run(type);
    }

    /** Code that only some replays execute must initialize no class of a node. */
    private static Object[] findInNeutralProcess(OwnClass type) {
        Statics before = see(OUTSIDE);
        try {
            return OUTSIDE.run(type);
        } catch (Fiber.NeedsNode | LinkageError e) {
            OUTSIDE.forget(type.number);
            throw new Fiber.NeedsNode();
        } finally {
            see(before);
        }
    }

    private Initialization begun(int number) {
        Initialization[] all = begun;
        return number < all.length ? all[number] : null;
    }

    private Object[] run(OwnClass type) {
        Initialization own = claim(type);
        if (own == null) {
            return find(type.number);
        }
        Monitors.enter(own);
        try {
            if (type.holdsLibrary && OUTSIDE.ready[type.number] instanceof Object[] ofMain) {
                type.copy(ofMain, own.fields);
            } else {
                type.runInitializer();
            }
            MainValues.afterInitializer(type, own.fields);
            ready[type.number] = own.fields;
            return own.fields;
        } catch (Throwable e) {
            Sim.caught();
            own.failure = e;
            throw e instanceof Error error ? error : new ExceptionInInitializerError(e);
        } finally {
            own.thread = null;
            Monitors.exit(own);
        }
    }

    /** Null if the initializer has begun already. */
    private synchronized Initialization claim(OwnClass type) {
        if (type.number >= ready.length) {
            ready = Arrays.copyOf(ready, 2 * type.number + 1);
            begun = Arrays.copyOf(begun, ready.length);
            if (Sim.isOn()) {
                see(this);
            }
        }
        return begun[type.number] == null ? begun[type.number] = new Initialization(type.newFields()) : null;
    }

    private static Object[] await(Initialization other, int number) {
        while (other.thread != null) {
            if (Sim.isOn() && Sim.process == Sim.neutral) {
                throw new Fiber.NeedsNode();
            }
            // A real thread passes a simulated monitor at once, and so spins.
            Monitors.enter(other);
            Monitors.exit(other);
        }
        if (other.failure != null) {
            Error error = new NoClassDefFoundError("Could not initialize class " + OwnClass.of(number).type.getName());
            throw (Error) error.initCause(other.failure);
        }
        return other.fields;
    }
}
