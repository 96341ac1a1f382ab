package kraftbed.jvm.threads;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import kraftbed.jvm.jdk.Hook;

/**
 * The monitors of one process, in place of {@code synchronized}, {@code wait} and {@code notify}.
 *
 * <p>One thread runs at a time, so only the monitors of suspended threads can be in its way. These are few, and an
 * object needs no field for its monitor.
 */
public final class Monitors {
    private Object[] lent = new Object[16];
    private Fiber[] owners = new Fiber[16];
    private int lentCount;
    private final List<Fiber> entering = new ArrayList<>();
    private final List<Fiber> waiting = new ArrayList<>();

    /** The monitors of one thread. One that it has entered twice is listed twice. */
    static final class Held {
        Object wanted;
        private Object awaited;
        private Object[] objects = new Object[8];
        private int count;

        private int indexOf(Object object) {
            int index = count - 1;
            while (index >= 0 && objects[index] != object) {
                index--;
            }
            return index;
        }
    }

    Monitors() { }

    public static void enter(Object object) {
        Objects.requireNonNull(object);
        if (!Sim.isOn()) {
            return;
        }
        if (Debugger.IS_PRESENT) {
            Debugger.beforeMonitor(object);
        }
        if (Sim.process.monitors.ownerOf(object) != null) {
            Sim.process.monitors.contend(Sim.fiber, object);
        }
        Held held = Sim.fiber.monitors;
        if (held.count == held.objects.length) {
            held.objects = Arrays.copyOf(held.objects, 2 * held.count);
        }
        held.objects[held.count++] = object;
    }

    public static void exit(Object object) {
        if (!Sim.isOn()) {
            return;
        }
        Held held = Sim.fiber.monitors;
        int index = held.indexOf(object);
        held.objects[index] = held.objects[--held.count];
        held.objects[held.count] = null;
        List<Fiber> entering = Sim.process.monitors.entering;
        for (int i = 0; i < entering.size(); i++) {
            if (entering.get(i).monitors.wanted == object) {
                entering.get(i).wake();
            }
        }
    }

    public static boolean holdsLock(Object object) {
        return !Sim.isOn() || Sim.fiber.monitors.indexOf(Objects.requireNonNull(object)) >= 0;
    }

    /** Wakes any one of the waiting threads, as the language allows. */
    public static void notifyOne(Object object) {
        List<Fiber> waiters = waitersOf(object);
        if (!waiters.isEmpty()) {
            release(waiters.get(Sim.process.random.below(waiters.size())));
        }
    }

    public static void notifyEach(Object object) {
        waitersOf(object).forEach(Monitors::release);
    }

    @Hook("java/lang/Object.wait")
    public static void await(Object object, long millis) throws InterruptedException {
        if (millis < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
        checkOwner(object);
        ThreadHooks.checkInterrupt();
        Fiber fiber = Sim.fiber;
        NodeProcess process = Sim.process;
        int depth = 0;
        for (; holdsLock(object); depth++) {
            exit(object);
        }
        fiber.monitors.awaited = object;
        fiber.expect(Wait.Kind.SIGNAL, object);
        fiber.waiting.hasTimeout = millis != 0;
        process.monitors.waiting.add(fiber);
        long end = millis == 0 ? Fiber.NEVER : process.scheduler.deadline(millis);
        boolean isNotified;
        try {
            while (fiber.monitors.awaited != null && process.now() < end && !fiber.thread.isInterrupted()) {
                fiber.await(end);
            }
        } finally {
            isNotified = fiber.monitors.awaited == null;
            process.monitors.waiting.remove(fiber);
            for (; depth > 0; depth--) {
                enter(object);
            }
        }
        if (!isNotified) {
            ThreadHooks.checkInterrupt();
        }
    }

    /** The suspended thread that holds this monitor, or null. */
    Fiber ownerOf(Object object) {
        for (int i = 0; i < lentCount; i++) {
            if (lent[i] == object) {
                return owners[i];
            }
        }
        return null;
    }

    /** The thread is about to be suspended. */
    void lend(Fiber fiber) {
        for (int i = 0; i < fiber.monitors.count; i++) {
            if (lentCount == lent.length) {
                lent = Arrays.copyOf(lent, 2 * lentCount);
                owners = Arrays.copyOf(owners, 2 * lentCount);
            }
            lent[lentCount] = fiber.monitors.objects[i];
            owners[lentCount++] = fiber;
        }
    }

    void takeBack(Fiber fiber) {
        for (int i = lentCount - 1, left = fiber.monitors.count; left > 0; i--) {
            if (owners[i] == fiber) {
                lent[i] = lent[--lentCount];
                owners[i] = owners[lentCount];
                lent[lentCount] = null;
                left--;
            }
        }
    }

    private void contend(Fiber fiber, Object object) {
        fiber.monitors.wanted = object;
        fiber.expect(Wait.Kind.LOCK, object);
        entering.add(fiber);
        while (ownerOf(object) != null) {
            Deadlocks.check(fiber);
            fiber.block(Fiber.NEVER);
        }
        entering.remove(fiber);
        fiber.monitors.wanted = null;
    }

    private static List<Fiber> waitersOf(Object object) {
        checkOwner(object);
        List<Fiber> found = new ArrayList<>(0);
        for (Fiber fiber : Sim.isOn() ? Sim.process.monitors.waiting : found) {
            if (fiber.monitors.awaited == object) {
                found.add(fiber);
            }
        }
        return found;
    }

    private static void release(Fiber waiter) {
        waiter.monitors.awaited = null;
        waiter.wake();
    }

    private static void checkOwner(Object object) {
        if (holdsLock(object)) {
            return;
        }
        if (Thread.holdsLock(object)) {
            throw Unsupported.call("a wait on a monitor inside the JDK");
        }
        throw new IllegalMonitorStateException("current thread is not owner");
    }
}
