package kraftbed.jvm.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import kraftbed.jvm.jdk.Memory;

/** Finds threads that wait for each other's monitors or exclusive locks. */
public final class Deadlocks {
    private static final long OWNER = Memory.field(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");

    private Deadlocks() { }

    /** Ends the process if the running thread, which is about to wait without a timeout, closes a cycle. */
    static void check(Fiber first) {
        Fiber next = awaitedOwner(first);
        for (int left = first.process.scheduler.fibers.size(); next != null && next != first && left > 0; left--) {
            next = next.isBlocked && next.deadline == Fiber.NEVER ? awaitedOwner(next) : null;
        }
        if (next != first) {
            return;
        }
        List<Fiber> cycle = new ArrayList<>();
        do {
            cycle.add(next);
            next = awaitedOwner(next);
        } while (next != first);
        if (first.process.overruns != null) {
            first.process.overruns.onDeadlock(cycle);
        }
        StringBuilder text = new StringBuilder("deadlock: each of these threads waits for a lock of the next");
        // The text of a server's crash is a part of the run's digest, also if the run is not recorded.
        if (first.process.lone == null) {
            for (Fiber fiber : cycle) {
                text.append("\nthread ").append(fiber.thread.getName()).append(Stacks.inLines(fiber.stack()));
            }
        }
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

    static Fiber awaitedOwner(Fiber fiber) {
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
