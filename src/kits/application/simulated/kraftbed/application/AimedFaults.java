package kraftbed.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.Sim;

/**
 * Kills or pauses an instance just after one of its critical moments. Most mistakes need a fault between two steps that
 * are milliseconds apart, which a fault at a random time seldom hits.
 */
final class AimedFaults {
    private static final int PAUSE_ONE_IN = 4;
    /** Longer than a session. */
    private static final int PAUSE_MS = 6000;

    private final List<Moment> seen = new ArrayList<>();
    private Moment awaited;

    enum Moment { READ, COMMIT, ACKNOWLEDGEMENT, DATABASE_WRITE }

    void reach(Moment moment) {
        if (!Fault.AIMED_FAULTS.isLeft()) {
            return;
        }
        if (!seen.contains(moment)) {
            seen.add(moment);
        }
        if (awaited == null && Fault.AIMED_FAULTS.isDue()) {
            awaited = seen.get(draw(seen.size()));
        } else if (moment == awaited) {
            Fault.AIMED_FAULTS.spend();
            awaited = null;
            // The request of a commit must leave first.
            if (moment == Moment.COMMIT || oneIn(3)) {
                Instance.after(Duration.ofMillis(1 + draw(1 << draw(5))), AimedFaults::strike);
            } else {
                strike();
            }
        }
    }

    static int draw(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    static boolean oneIn(int cases) {
        return draw(cases) == 0;
    }

    /** Kills or pauses the calling process. */
    static void strike() {
        NodeProcess process = Sim.process();
        if (oneIn(PAUSE_ONE_IN)) {
            process.output("aim_fault").number("pause_ms", PAUSE_MS).end();
            // The pause begins after this step, so the thread must not go on in it.
            Instance.sleep(1);
        } else {
            process.end(() -> process.output("aim_fault"));
        }
    }
}
