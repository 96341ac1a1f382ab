package kraftbed;

import java.util.ArrayDeque;
import java.util.Deque;

/** The thread of a listener. It handles the core's calls in their order: at once, or at the end of a stall. */
final class EventQueue {
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final Stall stall;

    EventQueue(Stall stall) {
        this.stall = stall;
    }

    void add(Runnable call) {
        waiting.add(call);
        if (!stall.delaysWork())
            catchUp();
    }

    void runDue() {
        if (!stall.isOn())
            catchUp();
    }

    /** Handles all calls that wait. */
    void catchUp() {
        while (!waiting.isEmpty())
            waiting.remove().run();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    long deadline() {
        return waiting.isEmpty() ? Node.NEVER : stall.end();
    }
}
