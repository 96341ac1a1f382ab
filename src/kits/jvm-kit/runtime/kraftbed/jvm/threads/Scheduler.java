package kraftbed.jvm.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/**
 * The threads of one process. A step runs them in a seeded order until all of them wait, and takes no virtual time.
 *
 * <p>A thread gives way at about one scheduling point in 16 to 1,024, as the seed of its process has drawn. The
 * seed also draws the {@link ReadyThreads.Order}, and how often computing costs a thread a millisecond. In a
 * {@link LoneProcess}, the driver decides these things instead.
 */
public final class Scheduler {
    final List<Fiber> fibers = new ArrayList<>();
    final RarePauses pauses;
    final ReadyThreads ready;
    /** Valid while another process runs; see {@link Sim#pointsLeft}. */
    int pointsLeft;
    private final NodeProcess process;
    private final Draws draws;
    private final PriorityQueue<Delayed> delayed = new PriorityQueue<>();
    private final int pointsPerSwitch;
    private final int pointsPerMilli;
    /** Separates the timers of processes, which {@link #deadline} would otherwise align. */
    private final int phase;
    private int pointsDrawn;
    /** Whether the next switch comes early, for a thread with a higher priority. */
    private boolean isPreempting;
    private boolean switchesOnlyAtWaits;
    private long actions;
    private int stallOneIn;
    private int stallMsMax;
    private Fiber outsider;

    private record Delayed(long until, long number, Runnable action) implements Comparable<Delayed> {
        @Override
        public int compareTo(Delayed other) {
            return until != other.until ? Long.compare(until, other.until) : Long.compare(number, other.number);
        }
    }

    Scheduler(NodeProcess process, Draws draws) {
        this.process = process;
        this.draws = draws;
        pauses = new RarePauses(process, draws);
        pointsPerSwitch = 16 << draws.below(7);
        phase = draws.below(SLACK_MS_MAX);
        pointsPerMilli = 4096 << draws.below(8);
        boolean isRandom = process.lone == null && draws.oneIn(2);
        ready = new ReadyThreads(isRandom ? ReadyThreads.Order.RANDOM : ReadyThreads.Order.PRIORITIES, draws);
    }

    /** The fault {@code task_stall} begins, or with 0 ends. */
    public void stallThreads(int oneIn, int millisMax) {
        stallOneIn = oneIn;
        stallMsMax = millisMax;
        // A thread that waits for another reason checks its condition again.
        fibers.forEach(Fiber::wake);
    }

    /** From now on, a thread runs until the thread waits, yields or spins. */
    public void switchOnlyAtWaits() {
        switchesOnlyAtWaits = true;
    }

    public RarePauses pauses() {
        return pauses;
    }

    void add(Thread thread) {
        Fiber fiber = new Fiber(process, thread);
        fiber.start();
        fibers.add(fiber);
        if (Sim.fiber != null) {
            Sim.fiber.waiting.lastWoken = fiber;
        }
        if (process.lone == null) {
            fiber.priority = draws.next();
        } else {
            fiber.strand = process.lone.strandOf(thread);
        }
        makeReady(fiber);
    }

    void remove(Fiber fiber) {
        fibers.remove(fiber);
    }

    void makeReady(Fiber fiber) {
        ready.add(fiber);
        if (Sim.process == process && Sim.fiber != null && !switchesOnlyAtWaits && ready.outranks(fiber, Sim.fiber)) {
            isPreempting = true;
            pointsDrawn = Math.max(0, pointsDrawn - Sim.pointsLeft);
            Sim.pointsLeft = 0;
        }
    }

    /** Stands for the real thread in {@link Sim#quietly}. */
    Fiber outsider() {
        outsider = outsider == null ? new Fiber(process, Thread.currentThread()) : outsider;
        return outsider;
    }

    /** Runs an action at this time, outside any thread. */
    public void at(long time, Runnable action) {
        delayed.add(new Delayed(time, actions++, action));
    }

    /** Such an action is the arrival of a packet on loopback. */
    boolean hasDelayedActions() {
        return !delayed.isEmpty();
    }

    /** Runs all that is due. */
    void run() {
        long now = process.now();
        while (!delayed.isEmpty() && delayed.peek().until <= now) {
            delayed.poll().action.run();
        }
        for (int i = 0; i < fibers.size(); i++) {
            if (fibers.get(i).deadline <= now) {
                fibers.get(i).wake();
            }
        }
        while (!ready.isEmpty() && !process.hasEnded()) {
            Watchdog.turns++;
            ready.take().resume();
        }
    }

    /** The earliest deadline. */
    long next() {
        long next = delayed.isEmpty() ? Fiber.NEVER : delayed.peek().until;
        for (int i = 0; i < fibers.size(); i++) {
            next = Math.min(next, fibers.get(i).deadline);
        }
        return next;
    }

    /** The end of a timeout. It may be late by an eighth, so that the timers of many threads need one step. */
    public long deadline(long millis) {
        if (millis >= FOREVER_MS) {
            return Fiber.NEVER;
        }
        long slack = process.lone != null ? 1 : Math.clamp(Long.highestOneBit(millis / 8), 1, SLACK_MS_MAX);
        long end = process.now() + millis;
        return end + Math.floorMod(phase - end, slack);
    }

    long deadlineOfNanos(long nanos) {
        return deadline(Math.ceilDiv(nanos, 1_000_000));
    }

    void atPoint(Fiber fiber, int place) {
        if (process.steps != null) {
            process.steps.atPoint(fiber, place);
        }
        if (process.lone != null) {
            process.lone.atPoint(fiber, place);
            return;
        }
        if (Sim.pointsLeft >= 0) {
            if (place * Sim.placeFactor > RarePauses.PICKED_ABOVE) {
                pauses.visit(fiber, place);
            }
            return;
        }
        int passed = pointsDrawn + 1;
        pointsDrawn = draws.below(2 * pointsPerSwitch);
        Sim.pointsLeft = pointsDrawn;
        fiber.priority = isPreempting ? fiber.priority : draws.next();
        isPreempting = false;
        pauses.atSwitch(fiber, passed);
        fiber.spend(passed * Effort.POINT);
        if (switchesOnlyAtWaits) {
            return;
        }
        if (stallOneIn > 0 && draws.below(stallOneIn * POINTS_PER_STALL_CHANCE) < passed && fiber.canWait()) {
            for (long end = process.now() + 1 + draws.below(stallMsMax); stallOneIn > 0 && process.now() < end;) {
                fiber.holdUp(end, Wait.Kind.PAUSE);
            }
        } else if (draws.below(pointsPerMilli) < passed && fiber.canWait()) {
            fiber.stall(1);
        } else {
            ready.offerTurn(fiber);
        }
    }

    void giveWay(Fiber fiber) {
        if (process.lone == null) {
            fiber.priority = draws.next();
            ready.offerTurn(fiber);
        } else {
            ready.passTurnToAll(fiber);
        }
    }

    void giveWayIfOutranked(Fiber fiber) {
        if (isPreempting) {
            isPreempting = false;
            ready.offerTurn(fiber);
        }
    }

    private static final int SLACK_MS_MAX = 64;
    /** Longer than any run. */
    private static final long FOREVER_MS = 1L << 40;
    /** The odds of the fault are meant for channels and locks. Here, each volatile field is a scheduling point, too. */
    private static final int POINTS_PER_STALL_CHANCE = 16;
}
