package kraftbed.kafka.checks;

import kraftbed.kit.Node;

/**
 * Notices a server whose wall clock is far behind a time that any server has had.
 *
 * <p>Coordinators store the times of assignments and transactions. A successor with such a clock waits until it has
 * reached those times, before it assigns partitions again or aborts a transaction.
 */
public final class WallClocks {
    /** The final check waits longer than this. */
    private static final long LAG_MS_MAX = 20_000;

    private long latestMs;
    private boolean disagree;

    public static WallClocks of(Node node) {
        return node.shared(WallClocks.class, WallClocks::new);
    }

    /** Reads the clock of the calling server. */
    void read() {
        long now = System.currentTimeMillis();
        latestMs = Math.max(latestMs, now);
        disagree |= latestMs - now > LAG_MS_MAX;
    }

    public boolean disagree() {
        return disagree;
    }
}
