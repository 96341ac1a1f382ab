package kraftbed.jvm.threads;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Stream;
import jdk.internal.vm.Continuation;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.jdk.Upcalls;
import sun.nio.ch.Gate;

/**
 * Runs the code of a {@link Fiber} in a real thread, for a debugger. HotSpot keeps the state of a step with the real
 * thread, and forgets the frames that a step awaits when a continuation yields.
 *
 * <p>The JVM starts the fiber's own {@code Thread}, so the debugger sees an ordinary thread. The fiber's continuation
 * only stands in for it: it lets the real thread run, and yields when that thread waits. So one thread runs at a time,
 * and the run is the same as without a debugger, except that a {@code StackWalker} ends in other frames of the kit.
 */
public final class RealThread implements Runnable {
    private final Thread thread;
    private final Runnable code;
    /** Null until the first turn. */
    private Gate gate;
    private Thread carrier;
    private long outsideUpcalls;
    private boolean hasBegun;
    private boolean hasReturned;
    private boolean isDiscarded;
    private Throwable failure;

    /** Only a JVM with a debugger initializes this class. */
    private static final class Shared {
        static final Gate OF_CARRIER = new Gate();
        static final long HOLDER = Memory.field(Thread.class, "holder");
        static final long BACKTRACE = Memory.field(Throwable.class, "backtrace");
        static final long DEPTH = Memory.field(Throwable.class, "depth");
        static final long STACK_TRACE = Memory.field(Throwable.class, "stackTrace");
    }

    RealThread(Thread thread, Runnable code) {
        this.thread = thread;
        this.code = code;
    }

    /** The code of the fiber's continuation. */
    void standIn() {
        carrier = Thread.currentThread();
        gate = new Gate();
        Upcalls.prepare();
        start();
        for (giveTurn(); !hasReturned; giveTurn()) {
            Continuation.yield(Fiber.SCOPE);
        }
        if (failure != null) {
            Memory.UNSAFE.throwException(failure);
        }
    }

    /** The JVM gets a daemon with a stack of the usual size, as the carrier has. */
    private void start() {
        Object fields = Memory.UNSAFE.getReference(thread, Shared.HOLDER);
        long daemon = Memory.field(fields.getClass(), "daemon");
        boolean isDaemon = thread.isDaemon();
        Memory.setLong(fields, "stackSize", 0);
        Memory.UNSAFE.putBoolean(fields, daemon, true);
        try {
            Method start = Thread.class.getDeclaredMethod("start0");
            start.setAccessible(true);
            start.invoke(thread);
        } catch (ReflectiveOperationException e) {
            throw Unsupported.call("a further thread under a debugger: " + (e.getCause() == null ? e : e.getCause()));
        }
        Memory.UNSAFE.putBoolean(fields, daemon, isDaemon);
    }

    private void giveTurn() {
        gate.open();
        Shared.OF_CARRIER.pass();
    }

    /** The first call is that of the JVM, and runs the whole fiber. Later calls return false. */
    boolean takeOver() {
        if (hasBegun) {
            return false;
        }
        hasBegun = true;
        gate.pass();
        // This continuation yields only to drop the frames of a discarded thread, whose handlers must not run.
        new Continuation(Fiber.SCOPE, this).run();
        gate.close();
        return true;
    }

    @Override
    public void run() {
        outsideUpcalls = Upcalls.innermost(thread);
        try {
            code.run();
        } catch (Throwable e) {
            failure = e;
        }
        hasReturned = true;
        Shared.OF_CARRIER.open();
    }

    /** Waits for the next turn. Returns false at once where a continuation could not yield. */
    boolean suspend() {
        if (Upcalls.innermost(thread) != outsideUpcalls) {
            return false;
        }
        Shared.OF_CARRIER.open();
        gate.pass();
        if (isDiscarded) {
            Continuation.yield(Fiber.SCOPE);
        }
        return true;
    }

    void discard() {
        if (gate != null && !hasReturned) {
            isDiscarded = true;
            gate.open();
        }
    }

    /** The frames that the continuation of the suspended fiber would have. */
    StackTraceElement[] stack() {
        if (gate == null || hasReturned) {
            return new StackTraceElement[0];
        }
        return ofFiber(realStack(thread)).dropWhile(frame -> !frame.getClassName().equals(Fiber.class.getName()))
            .toArray(StackTraceElement[]::new);
    }

    public static boolean isRunning() {
        return Debugger.IS_PRESENT && Sim.fiber.real != null;
    }

    /** A server may send or log the frames of an exception, which end with those of the carrier. */
    @Hook(value = "java/lang/Throwable.fillInStackTrace", runs = Hook.Runs.AFTER, when = "isRunning")
    public static Object addFramesOfCarrier(Object thrown) {
        if (Memory.UNSAFE.getReference(thrown, Shared.BACKTRACE) instanceof Object backtrace) {
            StackTraceElement[] own = Carrier.framesOf(backtrace, Memory.UNSAFE.getInt(thrown, Shared.DEPTH));
            Stream<StackTraceElement> ofCarrier = Stream.of(realStack(Sim.fiber.real.carrier))
                .dropWhile(frame -> !isOwn(frame, "standIn")).skip(1);
            Memory.UNSAFE.putReference(thrown, Shared.STACK_TRACE,
                Stream.concat(ofFiber(own), ofCarrier).toArray(StackTraceElement[]::new));
        }
        return thrown;
    }

    public static boolean isSimulated(Object thread) {
        return ThreadHooks.isSimulated(thread);
    }

    /** The fiber has done what the end of a thread needs, and other threads are running by now. */
    @Hook(value = "java/lang/Thread.exit", when = "isSimulated", always = true)
    public static void exit() { }

    private static Stream<StackTraceElement> ofFiber(StackTraceElement[] stack) {
        return Arrays.stream(stack).takeWhile(frame -> !isOwn(frame, "run"));
    }

    private static boolean isOwn(StackTraceElement frame, String method) {
        return frame.getClassName().equals(RealThread.class.getName()) && frame.getMethodName().equals(method);
    }

    private static StackTraceElement[] realStack(Thread thread) {
        Thread running = Sim.thread;
        // This switches off the hooks.
        Sim.thread = null;
        try {
            return Carrier.stackOf(thread) instanceof StackTraceElement[] stack ? stack : new StackTraceElement[0];
        } finally {
            Sim.thread = running;
        }
    }
}
