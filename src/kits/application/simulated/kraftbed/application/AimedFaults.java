package kraftbed.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.Sim;
import kraftbed.kit.Node;

/**
 * Kills or pauses an instance just after one of its critical moments. Most mistakes need a fault between two steps that
 * are milliseconds apart, which a fault at a random time seldom hits.
 */
final class AimedFaults {
    /** The most such faults in a run. */
    static final String SETTING = "aimed_faults";
    private static final int GAP_MS_MAX = 8000;
    private static final int PAUSE_ONE_IN = 4;
    /** Longer than a session. */
    private static final int PAUSE_MS = 6000;

    private final List<Moment> seen = new ArrayList<>();
    private long dueAt;
    private Moment awaited;
    private int count;

    enum Moment { READ, COMMIT, ACKNOWLEDGEMENT, DATABASE_WRITE }

    void reach(Moment moment) {
        if (Run.current().phase != Run.Phase.FAULTS || count >= Node.current().number(SETTING)) {
            return;
        }
        long now = System.currentTimeMillis();
        if (!seen.contains(moment)) {
            seen.add(moment);
        }
        if (dueAt == 0) {
            dueAt = now + draw(GAP_MS_MAX);
        } else if (now >= dueAt && awaited == null) {
            awaited = seen.get(draw(seen.size()));
        } else if (moment == awaited) {
            count++;
            dueAt = 0;
            awaited = null;
            // The request of a commit must leave first.
            if (moment == Moment.COMMIT || draw(3) == 0) {
                Instance.after(Duration.ofMillis(1 + draw(1 << draw(5))), AimedFaults::strike);
            } else {
                strike();
            }
        }
    }

    static int draw(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    private static void strike() {
        NodeProcess process = Sim.process();
        if (draw(PAUSE_ONE_IN) == 0) {
            process.output("aim_fault").number("pause_ms", PAUSE_MS).end();
            // The pause begins after this step, so the thread must not go on in it.
            Instance.sleep(1);
        } else {
            process.end(() -> process.output("aim_fault"));
        }
    }
}
