package kraftbed.jvm.threads;

/**
 * One way in which a run imitates a real JVM where it would meet a {@link Limit}. If a test fails with the same message
 * in each way, then the failure does not depend on these limits.
 *
 * <p>The ways differ in the amounts by which the clock and the JVM's counters advance between two reads.
 */
public enum Lift {
    SMALL, LARGE, GROWING, SHRINKING;

    private static final long LARGE_STEP = 50;
    private static final long LARGEST_STEP = 3000;
    /** Tests compare bytes and nanoseconds with large numbers. */
    private static final long COUNTER_UNIT = 1 << 20;

    /** The milliseconds that pass before the read with this number, from 1. */
    long millisBefore(int read) {
        return switch (this) {
            case SMALL -> 1;
            case LARGE -> LARGE_STEP;
            case GROWING -> Math.min(LARGEST_STEP, LARGE_STEP * read * read);
            case SHRINKING -> Math.max(1, LARGEST_STEP / read);
        };
    }

    /** The value of a counter at the read with this number, from 1. */
    long counterAt(int read) {
        return this == SMALL ? read : millisBefore(read) * COUNTER_UNIT;
    }
}
