package kraftbed.jvm.threads;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The holds with which a driver tries another order of the threads of a {@link LoneProcess}. */
public final class Turns {
    /** Above each priority of a delay. */
    private static final long URGENT = 1;

    private final NodeProcess process;
    /** The threads that pause off the clock. */
    private final List<Pause> pauses = new ArrayList<>();
    /** The time that such pauses have taken. */
    private long offClockMs;

    private record Pause(Fiber fiber, long untilMs) { }

    Turns(NodeProcess process) {
        this.process = process;
    }

    /** Pauses the running thread while the clock stands still. Such pauses end in their order once no thread runs. */
    public void pauseOffTheClock(long millis) {
        Pause pause = new Pause(Sim.fiber, offClockMs + millis);
        pauses.add(pause);
        while (pauses.contains(pause)) {
            pause.fiber.holdUp(process.now() + 1, Wait.Kind.PAUSE);
        }
    }

    /** Holds the running thread until {@link #release}, and at most until this time. */
    public void hold(long untilMs) {
        Fiber fiber = Sim.fiber;
        long priority = fiber.priority;
        while (fiber.priority != URGENT && process.now() < untilMs) {
            fiber.holdUp(untilMs, Wait.Kind.PAUSE);
        }
        fiber.priority = priority;
    }

    /** The held thread runs as soon as the running thread waits or calls {@link #alternate}. */
    public void release(Thread held) {
        Fiber fiber = Fiber.of(held);
        fiber.wake();
        fiber.priority = URGENT;
    }

    /** Lets a thread run that is released or has called this method. The running thread is the next after that. */
    public void alternate() {
        Fiber fiber = Sim.fiber;
        long priority = fiber.priority;
        fiber.priority = URGENT;
        process.scheduler.ready.passTurn(fiber);
        fiber.priority = priority;
    }

    /** Ends the pause off the clock that is due first. Returns false if there is none. */
    boolean endPause() {
        Pause first = pauses.stream().min(Comparator.comparingLong(Pause::untilMs)).orElse(null);
        if (first != null) {
            pauses.remove(first);
            offClockMs = first.untilMs;
            first.fiber.wake();
        }
        return first != null;
    }
}
