package kraftbed.jvm.descriptors;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kraftbed.jvm.threads.Fiber;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.ThreadHooks;
import kraftbed.jvm.threads.Wait;

/** What a file descriptor stands for, and the threads and selectors that wait for it. */
public abstract class Descriptor implements Wait.Sockets {
    /** The bits of {@code poll} and {@code epoll}. */
    public static final int IN = 1;
    public static final int OUT = 4;
    public static final int ERROR = 8;

    public boolean isBlocking = true;
    final List<Descriptor> selectors = new ArrayList<>(0);
    private final List<Fiber> waiters = new ArrayList<>(0);
    /** Counts the calls of {@link #signalWaiters}. */
    private int signals;

    protected Descriptor() { }

    /** The calls that would not block. */
    protected abstract int readiness();

    protected void close() { }

    @Override
    public List<Map<String, Object>> connections() {
        return List.of();
    }

    /** Its readiness may have changed. */
    public final void changed() {
        waiters.forEach(Fiber::wake);
        for (int i = 0; i < selectors.size(); i++) {
            Descriptor selector = selectors.get(i);
            if (!selector.waiters.isEmpty() && selector.readiness() != 0) {
                selector.changed();
            }
        }
    }

    /** Waits until it is ready for one of the events, and returns those; or 0 after the deadline or a signal. */
    public final int await(int events, long deadline) {
        Fiber fiber = Sim.fiber();
        int signalsBefore = signals;
        fiber.expect(Wait.Kind.SOCKETS, this);
        while ((readiness() & (events | ERROR)) == 0 && Sim.process().now() < deadline && signals == signalsBefore) {
            waiters.add(fiber);
            fiber.await(deadline);
            waiters.remove(fiber);
        }
        return readiness() & (events | ERROR);
    }

    /** Parks a virtual thread, as the JDK's poller does. Any change, an unpark or an interrupt ends that. */
    final void park(int events, long nanos) {
        if ((readiness() & (events | ERROR)) == 0) {
            Fiber fiber = Sim.fiber();
            waiters.add(fiber);
            fiber.expect(Wait.Kind.SOCKETS, this);
            ThreadHooks.awaitPermit(false, nanos);
            waiters.remove(fiber);
        }
    }

    /** Whether a call can go on. In blocking mode, it waits for that. */
    public final boolean isReadyFor(int events) {
        return (isBlocking ? await(events, Fiber.NEVER) : readiness() & (events | ERROR)) != 0;
    }

    /** Ends the blocking calls, so that the JDK can close it. */
    public final void signalWaiters() {
        signals++;
        changed();
    }
}
