package kraftbed.jvm.threads;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import kraftbed.jvm.jdk.Memory;

/** Finds threads that wait for each other's monitors or exclusive locks, and describes those that wait otherwise. */
public final class Deadlocks {
    private static final long OWNER = Memory.field(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");

    private static final String AWAITS_RESULT = "java.base/.*((Future|FutureTask)\\.(get|join)|Thread\\.join)\\(.*";
    /** With a timeout, this is how a background thread sleeps until its shutdown. */
    private static final String AWAITS_LATCH = "java.base/.*CountDownLatch\\.await\\(.*";

    private Deadlocks() { }

    /** For the protocol's {@code list_blocked}: the threads that wait for a lock, then the others of note. */
    public static List<String> blocked(NodeProcess process, Thread starter) {
        List<String> texts = new ArrayList<>();
        int atLocks = 0;
        for (Fiber fiber : process.scheduler.fibers) {
            Fiber owner = awaitedOwner(fiber);
            String text = "the thread " + fiber.thread.getName() + " waiting in " + Stacks.inWords(fiber.stack());
            if (owner != null) {
                texts.add(atLocks++, text + " for a lock of " + owner.thread.getName() + ", which is in "
                    + Stacks.inWords(owner.stack()));
            } else if (fiber.thread == starter || isIn(fiber, AWAITS_RESULT)
                || fiber.deadline == Fiber.NEVER && isIn(fiber, AWAITS_LATCH)) {
                texts.add(text);
            }
        }
        return texts;
    }

    private static boolean isIn(Fiber fiber, String pattern) {
        return Arrays.stream(fiber.stack()).anyMatch(frame -> frame.toString().matches(pattern));
    }

    /** Ends the process if the running thread, which is about to wait without a timeout, closes a cycle. */
    static void check(Fiber first) {
        Fiber next = awaitedOwner(first);
        for (int left = first.process.scheduler.fibers.size(); next != null && next != first && left > 0; left--) {
            next = next.isBlocked && next.deadline == Fiber.NEVER ? awaitedOwner(next) : null;
        }
        if (next != first) {
            return;
        }
        StringBuilder text = new StringBuilder("deadlock: each of these threads waits for a lock of the next");
        do {
            text.append("\nthread ").append(next.thread.getName()).append(Stacks.inLines(next.stack()));
            next = awaitedOwner(next);
        } while (next != first);
        first.process.crash(text.toString());
    }

    /** The monitor or lock for which a simulated thread waits, or null. */
    public static Object awaitedLock(Thread thread) {
        Object monitor = Fiber.of(thread).monitors.wanted;
        return monitor != null ? monitor : LockSupport.getBlocker(thread);
    }

    /** The thread that holds the {@link #awaitedLock}, or null. */
    public static Thread awaitedThread(Thread thread) {
        return awaitedOwner(Fiber.of(thread)) instanceof Fiber owner ? owner.thread : null;
    }

    private static Fiber awaitedOwner(Fiber fiber) {
        Object monitor = fiber.monitors.wanted;
        if (monitor != null) {
            Fiber owner = fiber.process.monitors.ownerOf(monitor);
            boolean isOfRunning = owner == null && Sim.fiber != null && Sim.fiber != fiber;
            return isOfRunning && Monitors.holdsLock(monitor) ? Sim.fiber : owner;
        }
        Object lock = LockSupport.getBlocker(fiber.thread);
        Object owner = lock instanceof AbstractOwnableSynchronizer ? Memory.UNSAFE.getReference(lock, OWNER) : null;
        return owner == null ? null : Fiber.of(owner);
    }
}
