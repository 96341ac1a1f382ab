package kraftbed.jvm.threads;

/**
 * What a thread has done since it last waited for some time, or moved new bytes of a file or socket. Above a limit, it
 * is spinning, and sleeps for longer and longer. So virtual time passes, and a busy loop costs little real time.
 */
public final class Effort {
    static final int POINT = 1;
    /** One round of a loop that does nothing towards its own end. */
    static final int EMPTY_ROUND = 1 << 3;
    static final int EXCEPTION = 1 << 6;
    public static final int END_OF_STREAM = 1 << 6;
    static final int CLOCK = 1 << 7;
    /** A wait that another thread ends at the same instant. */
    public static final int HANDOVER = 1 << 11;
    public static final int YIELD = 1 << 13;
    public static final int IDLE_POLL = 1 << 15;

    private static final int LIMIT = 1 << 20;
    private static final int AFTER_SLEEP = 1 << 15;
    private static final int SLEEP_MS_MAX = 32;
    private static final int DOUBLING_MS = 2000;

    private int spent;
    private int sleepMs;
    private long spunMs;

    Effort() { }

    /** Returns the milliseconds for which the thread must sleep, or 0. */
    int add(int amount) {
        spent += amount;
        if (spent <= LIMIT) {
            return 0;
        }
        spent = LIMIT - AFTER_SLEEP;
        sleepMs = Math.clamp(2L * sleepMs, 1, SLEEP_MS_MAX);
        return sleepMs;
    }

    /** The thread sleeps for this time instead, and may do that much less afterwards. */
    int sleepOnly(int millis) {
        spent = LIMIT - AFTER_SLEEP / SLEEP_MS_MAX * millis;
        spunMs += millis;
        return millis;
    }

    /** The amount of a step that achieves nothing. It grows while the thread spins, until a sleep allows one step. */
    int ofVainStep(int amount) {
        long doublings = Math.min(spunMs / DOUBLING_MS, Integer.numberOfTrailingZeros(AFTER_SLEEP / amount));
        return amount << doublings;
    }

    void reset() {
        spent = 0;
        sleepMs = 0;
        spunMs = 0;
    }
}
