package kraftbed.kafka.checks;

import java.util.HashMap;
import java.util.Map;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;

/**
 * Notices a server whose wall clock is far behind a time that any server has had, or differs from a client's.
 *
 * <p>Coordinators store the times of assignments and transactions. A successor with such a clock waits until it has
 * reached those times, before it assigns partitions again or aborts a transaction.
 */
public final class WallClocks {
    /** The final check waits longer than this. */
    private static final long LAG_MS_MAX = 20_000;

    private long latestMs;
    /** The wall clock of each server, minus the true time. */
    private final Map<Integer, Long> offsetsMs = new HashMap<>();

    /** Reads the clock of the calling server. */
    static void read(Node server) {
        WallClocks all = server.shared(WallClocks.class, WallClocks::new);
        long now = System.currentTimeMillis();
        all.offsetsMs.put(server.id(), now - server.trueTimeMs());
        all.latestMs = Math.max(all.latestMs, now);
        if (all.latestMs - now > LAG_MS_MAX) {
            Timeline.noteFor(Fact.LATE_CLOCK, Subject.instance(server.id()), all.latestMs - now);
        }
    }

    /** Whether the server takes the timestamps of the calling client for times in the far future. */
    public static boolean isFarBehindCaller(int server) {
        return leadOverCallerMs(server) < -LAG_MS_MAX;
    }

    /** The time by which the server's clock is ahead of the calling client's, or 0 for a server of another JVM. */
    public static long leadOverCallerMs(int server) {
        Long offsetMs = Node.current().shared(WallClocks.class, WallClocks::new).offsetsMs.get(server);
        return offsetMs == null ? 0 : Timeline.nowMs() + offsetMs - System.currentTimeMillis();
    }
}
