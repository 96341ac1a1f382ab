package kraftbed.jvm.threads;

import jdk.internal.misc.InnocuousThread;
import kraftbed.jvm.jdk.Memory;

/** Notices a simulated thread that never gives way: in a loop without a scheduling point, or at a real lock. */
final class Watchdog {
    /** Counts each time that a simulated thread continues. A stale value only delays the watchdog. */
    static int turns;

    private static final int PATIENCE_SECONDS = 90;

    private Watchdog() { }

    static void start(Thread carrier) {
        if (Debugger.IS_PRESENT) {
            return;
        }
        Thread thread = InnocuousThread.newSystemThread("watchdog", () -> watch(carrier));
        thread.setDaemon(true);
        thread.start();
    }

    private static void watch(Thread carrier) {
        for (int seen = turns, seconds = 0; seconds < PATIENCE_SECONDS; seen = turns) {
            Memory.UNSAFE.park(false, 1_000_000_000L);
            seconds = seen == turns && Sim.fiber != null ? seconds + 1 : 0;
        }
        String reason = "a thread has not reached a scheduling point for " + PATIENCE_SECONDS + " real seconds";
        throw Unsupported.giveUp(reason, carrier.getStackTrace());
    }
}
