package kraftbed.kafka.checks;

import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;

/**
 * Notices a server whose wall clock is far behind a time that any server has had.
 *
 * <p>Coordinators store the times of assignments and transactions. A successor with such a clock waits until it has
 * reached those times, before it assigns partitions again or aborts a transaction.
 */
final class WallClocks {
    /** The final check waits longer than this. */
    private static final long LAG_MS_MAX = 20_000;

    private long latestMs;

    /** Reads the clock of the calling server. */
    static void read(Node server) {
        WallClocks all = server.shared(WallClocks.class, WallClocks::new);
        long now = System.currentTimeMillis();
        all.latestMs = Math.max(all.latestMs, now);
        if (all.latestMs - now > LAG_MS_MAX) {
            Timeline.noteFor(Fact.LATE_CLOCK, Subject.instance(server.id()), all.latestMs - now);
        }
    }
}
