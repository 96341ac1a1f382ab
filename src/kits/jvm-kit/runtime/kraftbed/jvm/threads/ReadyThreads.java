package kraftbed.jvm.threads;

import java.util.ArrayList;
import java.util.List;

/** The threads of one process that could run, and the rule that picks the next one. */
final class ReadyThreads {
    private final Order order;
    private final List<Fiber> fibers = new ArrayList<>();
    private final Draws draws;

    enum Order {
        RANDOM,
        /**
         * The thread with the highest priority runs, as in PCT (Burckhardt et al., 2010) and POS (Yuan et al., 2018).
         * So one thread can fall far behind the others, which random picks make unlikely. Threads of one priority take
         * turns.
         */
        PRIORITIES
    }

    ReadyThreads(Order order, Draws draws) {
        this.order = order;
        this.draws = draws;
    }

    void add(Fiber fiber) {
        fibers.add(fiber);
    }

    Fiber take() {
        if (order == Order.PRIORITIES) {
            return fibers.remove(highest());
        }
        Fiber fiber = fibers.set(draws.below(fibers.size()), fibers.getLast());
        fibers.removeLast();
        return fiber;
    }

    /** Suspends the running thread until it is picked again. */
    void offerTurn(Fiber running) {
        if (!fibers.isEmpty() && (order == Order.RANDOM || outranks(fibers.get(highest()), running))) {
            passTurn(running);
        }
    }

    /** The same, also for the threads of its own priority. */
    void passTurn(Fiber running) {
        fibers.add(running);
        if (fibers.size() == 1 || !running.trySuspend()) {
            fibers.removeLast();
        }
    }

    /** Lets all other ready threads run first. */
    void passTurnToAll(Fiber running) {
        for (Fiber other : fibers) {
            running.priority = Math.min(running.priority, other.priority);
        }
        passTurn(running);
    }

    boolean outranks(Fiber fiber, Fiber running) {
        return order == Order.PRIORITIES && fiber.priority > running.priority;
    }

    boolean isEmpty() {
        return fibers.isEmpty();
    }

    private int highest() {
        int highest = 0;
        for (int i = 1; i < fibers.size(); i++) {
            highest = fibers.get(i).priority > fibers.get(highest).priority ? i : highest;
        }
        return highest;
    }
}
