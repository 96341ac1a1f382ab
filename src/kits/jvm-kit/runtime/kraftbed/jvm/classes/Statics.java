package kraftbed.jvm.classes;

import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import kraftbed.jvm.threads.Fiber;
import kraftbed.jvm.threads.Monitors;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.StaticFields;
import kraftbed.jvm.threads.StaticFields.Initialization;

/**
 * Initializes each {@link OwnClass} in the {@link StaticFields} of the process that uses it.
 *
 * <p>A process initializes a class as the JVM does (JVMS 5.5), but in an ordinary call. So the initializer can wait,
 * start threads, and use the node's files and properties.
 */
public final class Statics {
    private Statics() { }

    /** The fields of a class in the running process, which initializes the class if necessary. */
    @ForceInline
    public static Object[] of(int number) {
        Object[] fields = StaticFields.ifReady(number);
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

    /** Like {@link #of}, but it does not wait for an initializer in another thread. */
    @DontInline
    static Object[] atOnce(int number) {
        return StaticFields.current().begun(number) instanceof Initialization it ? it.fields : find(number);
    }

    @DontInline
    private static Object[] find(int number) {
        StaticFields statics = StaticFields.current();
        if (statics.begun(number) instanceof Initialization begun) {
            return begun.thread == Thread.currentThread() ? begun.fields : await(begun, number);
        }
        OwnClass type = OwnClass.of(number);
        return Sim.isOn() && Sim.process().isNeutral() ? findInNeutralProcess(type) : run(statics, type);
    }

    /** Code that only some replays execute must initialize no class of a node. */
    private static Object[] findInNeutralProcess(OwnClass type) {
        StaticFields before = StaticFields.see(StaticFields.OUTSIDE);
        try {
            return run(StaticFields.OUTSIDE, type);
        } catch (Fiber.NeedsNode | LinkageError e) {
            StaticFields.OUTSIDE.forget(type.number);
            throw new Fiber.NeedsNode();
        } finally {
            StaticFields.see(before);
        }
    }

    private static Object[] run(StaticFields statics, OwnClass type) {
        Initialization own = statics.claim(type.number, type.newFields());
        if (own == null) {
            return find(type.number);
        }
        Monitors.enter(own);
        try {
            if (type.holdsLibrary && StaticFields.OUTSIDE.ready(type.number) instanceof Object[] ofMain) {
                type.copy(ofMain, own.fields);
            } else {
                type.runInitializer();
            }
            MainValues.afterInitializer(type, own.fields);
            statics.makeReady(type.number, own.fields);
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

    private static Object[] await(Initialization other, int number) {
        while (other.thread != null) {
            if (Sim.isOn() && Sim.process().isNeutral()) {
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
