package kraftbed;

import org.slf4j.LoggerFactory;

import java.util.SplittableRandom;

/**
 * The stalls of one thread of a node. A stall can outlast an election, so stalls occur only while the scenario
 * has random faults. Half of the processes have them.
 */
final class Stall {
    private static final int FETCH_TIMEOUTS_MAX = 3;
    /** Kafka closes a deleted file after a minute, and relies on its readers to be done by then. */
    private static final long LONGEST_MS = 50_000;

    private final String thread;
    private final int oneIn;
    private final Clock clock;
    private final SplittableRandom random;
    private final long longestMs;
    /** The time from which the thread stalls no more. */
    private final long calmAt;
    private final boolean isProne;
    private long end;

    /** A stall begins at one in so many pieces of work. */
    Stall(String thread, int oneIn, Start start, Clock clock, SplittableRandom random) {
        this.thread = thread;
        this.oneIn = oneIn;
        this.clock = clock;
        this.random = random;
        longestMs = Math.min(LONGEST_MS, FETCH_TIMEOUTS_MAX * start.number("fetch_timeout_ms", 1));
        calmAt = clock.milliseconds() - start.now + start.randomFaultsMs();
        isProne = random.nextBoolean();
    }

    /** Whether the thread stalls before its next piece of work. */
    boolean delaysWork() {
        if (!isOn() && isPossible() && random.nextInt(oneIn) == 0)
            begin(1 + random.nextLong(longestMs));
        return isOn();
    }

    /** Begins a stall of the greatest length, also in a process that has no others. Returns whether it has begun. */
    boolean tryBegin() {
        if (clock.milliseconds() < calmAt)
            begin(longestMs);
        return isOn();
    }

    void endEarly() {
        end = Math.min(end, clock.milliseconds());
    }

    boolean isPossible() {
        return isProne && clock.milliseconds() < calmAt;
    }

    boolean isOn() {
        return clock.milliseconds() < end;
    }

    long end() {
        return end;
    }

    private void begin(long ms) {
        long now = clock.milliseconds();
        end = Math.min(calmAt, now + ms);
        LoggerFactory.getLogger(Stall.class).info("The {} stalls for up to {} ms", thread, end - now);
    }
}
