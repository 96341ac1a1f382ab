package kraftbed;

import java.util.Random;
import java.util.function.BooleanSupplier;

/** The random numbers of the core, with the cure for KAFKA-18345. */
final class Draws extends Random {
    private static final long serialVersionUID = 1;
    private static final int BACKOFF_UNIT_MS = 100;
    /** The limit of the draw after the third election in a row. */
    private static final int THIRD_LIMIT = 8;

    transient BooleanSupplier isCandidate = () -> false;
    private final transient Cures cures;
    private final int electionTimeoutMs;
    /** The draws below this limit give each possible backoff once. */
    private final int uncutLimit;
    private boolean isFrozen;

    Draws(long seed, Cures cures, int electionTimeoutMs, int backoffMaxMs) {
        super(seed);
        this.cures = cures;
        this.electionTimeoutMs = electionTimeoutMs;
        uncutLimit = backoffMaxMs / BACKOFF_UNIT_MS + 2;
    }

    /** The work gets only zeros, and changes no later draw. */
    void whileFrozen(Runnable work) {
        isFrozen = true;
        try {
            work.run();
        } finally {
            isFrozen = false;
        }
    }

    /**
     * Kafka 3.9 draws a candidate's backoff as a multiple of 100 ms below a power of two, and cuts it to the longest
     * backoff. After a few lost elections nearly every draw is cut, so all candidates wait equally long.
     */
    @Override public int nextInt(int limit) {
        int drawn = super.nextInt(limit);
        boolean isLateBackoff = limit >= THIRD_LIMIT && Integer.bitCount(limit) == 1 && limit != electionTimeoutMs;
        if (Versions.HAS_PRE_VOTE || !cures.has(Cure.RANDOM_BACKOFF) || !isLateBackoff || drawn < uncutLimit
                || !isCandidate.getAsBoolean())
            return drawn;
        cures.report(Cure.RANDOM_BACKOFF, "candidates_retry_in_step", "wait as long as every other candidate");
        return super.nextInt(uncutLimit);
    }

    @Override protected int next(int bits) {
        return isFrozen ? 0 : super.next(bits);
    }
}
