package kraftbed.jvm.threads;

import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import jdk.internal.misc.InnocuousThread;
import kraftbed.jvm.jdk.Hook;

/** Threads as fibers. The JDK's locks, queues and executors all rest on {@code park}, so they need no hooks. */
public final class ThreadHooks {
    /** The thread of this class only waits for the garbage collector, so images work without that thread. */
    private static final String DISPOSER = "sun.java2d.Disposer";

    private ThreadHooks() { }

    public static boolean isSimulated(Object thread) {
        return thread != null && Fiber.of(thread) != null;
    }

    @Hook("java/lang/Thread.start0")
    public static void start(Thread thread) {
        if (isSimulated(thread)) {
            throw new IllegalThreadStateException();
        }
        if (Sim.process != Sim.neutral) {
            Sim.process.scheduler.add(thread);
        } else if (Sim.fiber.sharedCode() instanceof String name && !name.equals(DISPOSER)) {
            throw Unsupported.call("the thread \"" + thread.getName() + "\" of " + name + ", which all nodes share");
        }
    }

    @Hook(value = "java/lang/Thread.start", runs = Hook.Runs.AFTER)
    public static void handOver() {
        if (LoneProcess.current() instanceof LoneProcess lone) {
            lone.at(LoneProcess.Site.HANDOVER);
        }
    }

    @Hook(value = "java/lang/Thread.start", runs = Hook.Runs.AFTER)
    public static void afterStartInPool(Thread thread, Object pool) {
        handOver();
    }

    /** A virtual thread is simulated like any other. */
    @Hook("java/lang/ThreadBuilders.newVirtualThread")
    public static Thread newVirtualThread(Executor scheduler, String name, int characteristics, Runnable task) {
        return Carrier.newVirtualThread(name, characteristics, task);
    }

    @Hook(value = "java/lang/Thread.alive", when = "isSimulated")
    public static boolean isAlive(Thread thread) {
        return !Fiber.of(thread).hasEnded;
    }

    @Hook(value = "java/lang/Thread.threadState", when = "isSimulated")
    public static Thread.State state(Thread thread) {
        Fiber fiber = Fiber.of(thread);
        // A test that polls until a thread waits must not take a delay for that wait.
        if (!fiber.isBlocked || fiber.process.lone != null && fiber.waiting.holdUp != null) {
            return fiber.hasEnded ? Thread.State.TERMINATED : Thread.State.RUNNABLE;
        }
        if (fiber.monitors.wanted != null) {
            return Thread.State.BLOCKED;
        }
        boolean isTimed = fiber.deadline != Fiber.NEVER || fiber.waiting.hasTimeout;
        return isTimed ? Thread.State.TIMED_WAITING : Thread.State.WAITING;
    }

    @Hook(value = "java/lang/Thread.asyncGetStackTrace", when = "isSimulated")
    public static StackTraceElement[] stack(Thread thread) {
        return Stacks.asInRealJvm(Fiber.of(thread).stack());
    }

    @Hook("java/lang/Thread.dumpThreads")
    public static StackTraceElement[][] stacks(Thread[] threads) {
        return Arrays.stream(threads).map(ThreadHooks::stack).toArray(StackTraceElement[][]::new);
    }

    /** The real thread that runs all fibers keeps its name. */
    @Hook("java/lang/Thread.setNativeName")
    public static void rename() { }

    @Hook({"java/lang/Thread.getThreads", "sun/management/ThreadImpl.getThreads"})
    public static Thread[] threads() {
        return Sim.process.scheduler.fibers.stream().map(fiber -> fiber.thread).filter(it -> !it.isVirtual())
            .toArray(Thread[]::new);
    }

    @Hook(value = "java/lang/Thread.interrupt0", when = "isOfProgram")
    public static void interrupt(Thread thread) {
        Fiber fiber = reach(thread);
        if (fiber.process.lone != null) {
            fiber.process.lone.onInterrupt(fiber);
        }
        fiber.wake();
    }

    @Hook({"java/lang/Thread.yield0", "java/lang/Thread.onSpinWait"})
    public static void giveWay() {
        if (Sim.process != Sim.neutral) {
            Sim.fiber.spend(Effort.YIELD);
            Sim.process.scheduler.giveWay(Sim.fiber);
        }
    }

    @Hook(value = "java/lang/Thread.join", when = "isSimulated")
    public static void join(Thread thread, long millis) throws InterruptedException {
        if (millis < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
        Fiber other = Fiber.of(thread);
        long end = millis == 0 ? Fiber.NEVER : Sim.process.now() + Math.min(millis, Fiber.NEVER / 2);
        Monitors.enter(thread);
        try {
            while (!other.hasEnded && Sim.process.now() < end) {
                Monitors.await(thread, millis == 0 ? 0 : end - Sim.process.now());
            }
        } finally {
            Monitors.exit(thread);
        }
    }

    @Hook("java/lang/Thread.sleepNanos0")
    public static void sleep(long nanos) throws InterruptedException {
        checkInterruptOfSleep();
        if (nanos == 0) {
            giveWay();
        }
        Sim.fiber.expect(Wait.Kind.TIMER, null);
        for (long end = Sim.process.scheduler.deadlineOfNanos(nanos); Sim.process.now() < end;) {
            Sim.fiber.await(end);
            checkInterruptOfSleep();
        }
        if (Sim.process.lone != null) {
            Sim.process.lone.afterSleep();
        }
    }

    @Hook("jdk/internal/misc/Unsafe.park")
    public static void park(Object unsafe, boolean isAbsolute, long time) {
        Sim.fiber.expect(Wait.Kind.SIGNAL, LockSupport.getBlocker(Sim.fiber.thread));
        Sim.fiber.waiting.hasTimeout = time != 0;
        awaitPermit(isAbsolute, time);
    }

    /** The caller has named the awaited thing. */
    public static void awaitPermit(boolean isAbsolute, long time) {
        Fiber fiber = Sim.fiber;
        Scheduler scheduler = Sim.process.scheduler;
        long end = isAbsolute ? scheduler.deadline(Math.max(0, time - Sim.process.wallClock()))
            : time == 0 ? Fiber.NEVER : scheduler.deadlineOfNanos(Math.max(0, time));
        if (fiber.hasPermit || fiber.thread.isInterrupted() || end <= Sim.process.now()) {
            fiber.hasPermit = false;
            fiber.spend(Effort.HANDOVER);
            return;
        }
        if (end == Fiber.NEVER && Sim.process != Sim.neutral) {
            Deadlocks.check(fiber);
        }
        fiber.await(end);
        fiber.hasPermit = false;
    }

    /** The JDK's own real threads may wait for a lock of the JDK. */
    public static boolean isOfProgram(Object thread) {
        return isSimulated(thread)
            || thread instanceof Thread real && real.isAlive() && !(real instanceof InnocuousThread);
    }

    @Hook(value = "jdk/internal/misc/Unsafe.unpark", when = "isOfProgram", from = 1)
    public static void unpark(Object unsafe, Object thread) {
        Fiber fiber = reach((Thread) thread);
        fiber.hasPermit = true;
        fiber.wake();
        handOver();
    }

    /** A real thread would do the node's work on the real machine, and a thread of another node on that node. */
    private static Fiber reach(Thread thread) {
        Fiber fiber = Fiber.of(thread);
        if (fiber != null && (fiber.process == Sim.process || Sim.process == Sim.neutral
            || fiber.process.owner().sharesMemoryWith(Sim.process.owner()))) {
            return fiber;
        }
        String starter = fiber == null ? "main" : "another node";
        throw Unsupported.call("the thread \"" + thread.getName() + "\", which " + starter
            + " has started; create the thread and its executor in the node that uses them");
    }

    private static void checkInterruptOfSleep() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException(Sim.process.lone == null ? null : "sleep interrupted");
        }
    }

    static void checkInterrupt() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
