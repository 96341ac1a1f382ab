package kraftbed.junit;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import kraftbed.jvm.threads.LoneProcess;

/** Counts the moments of each thread during the test's method, and carries out the delays of the {@link Plan}. */
final class Delays {
    /** A loop that the calm run does not have could otherwise collect delays without end. */
    private static final int COUNT_MAX = 20_000;
    /** Delays explain a timeout if they have filled one part in so many of the time before the timeout. */
    private static final int EXPLAINING_ONE_IN = 10;

    private final LoneProcess process;
    private final Plan plan;
    /** Null unless the run is recorded. */
    private final Story story;
    /** Null unless the request names a moment to follow. */
    private final Sequel sequel;
    /** The milliseconds in which a delay was under way. */
    private final BitSet delayed = new BitSet();
    private final Slowdowns slowdowns = new Slowdowns();
    /** The threads that are in the test's method. */
    private final List<Thread> callers;
    private boolean losesTime = true;
    private boolean isOn;
    private long beganMs;
    private long lengthMs;
    private long points;
    private double weight;
    private int count;
    private int threads;

    Delays(LoneProcess process, Plan plan, Story story, Sequel sequel, List<Thread> callers) {
        this.callers = callers;
        this.process = process;
        this.plan = plan;
        this.story = story;
        this.sequel = sequel;
    }

    /** The delays only change the order of the threads. Call it before the run. */
    void loseNoTime() {
        losesTime = false;
    }

    void begin() {
        isOn = true;
        beganMs = process.now();
    }

    void end() {
        lengthMs += isOn ? process.now() - beganMs : 0;
        isOn = false;
        process.resetPriorities();
    }

    LoneProcess.Delayer of(Thread thread, long id) {
        Visits visits = new Visits();
        Visits handovers = new Visits();
        int elders = threads++;
        return (site, place) -> {
            if (!isOn) {
                return 0;
            }
            boolean isFirst = visits.isEmpty();
            int visit = (site == LoneProcess.Site.HANDOVER ? handovers : visits).add(place + site.ordinal());
            return at(thread, new Plan.Moment(site, id, elders, place, visit, isFirst, process.now() - beganMs));
        };
    }

    /** Considers each period that ends at the timeout, and includes the wait that has timed out. */
    boolean explainTimeout(long atMs, long waitMs) {
        for (long period = 1, filled = 0; period <= atMs; period++) {
            filled += delayed.get((int) (atMs - period)) ? 1 : 0;
            if (period >= waitMs && filled * EXPLAINING_ONE_IN >= period) {
                return true;
            }
        }
        return false;
    }

    /** The numbers from which {@link DrawnPlan} derives its rates. */
    Map<String, Long> size() {
        return Map.of("points", points, "weight", (long) weight, "ms", lengthMs);
    }

    List<Map<String, Object>> told() {
        return story == null ? List.of() : story.delays();
    }

    List<List<Map<String, Object>>> slowdowns() {
        return slowdowns.told();
    }

    private int at(Thread thread, Plan.Moment moment) {
        if (sequel != null) {
            sequel.onMoment(moment);
        }
        if (moment.site() != LoneProcess.Site.HANDOVER) {
            points++;
            weight += 1.0 / moment.visit();
        }
        if (moment.site() == LoneProcess.Site.WAKE) {
            slowdowns.onWake(moment, roleOf(thread));
        }
        Delay delay = count < COUNT_MAX ? plan.at(moment) : null;
        int late = 0;
        if (delay != null && process.canWait()) {
            count++;
            if (story != null) {
                story.onDelay(thread, moment, delay);
            }
            if (delay.millis() == 0) {
                process.requeue(-delay.amount());
            } else if (losesTime) {
                late = loseTime(thread, moment, delay);
            } else if (delay.kind() == Delay.Kind.PAUSE) {
                process.turns().pauseOffTheClock(delay.amount());
            }
        }
        if (story != null && isOn) {
            story.onMoment(thread, moment);
        }
        return late;
    }

    private Slowdowns.Role roleOf(Thread thread) {
        return callers.contains(thread) ? Slowdowns.Role.TEST : Slowdowns.Role.WORKER;
    }

    /** Returns the additional milliseconds of a packet or a sync. */
    private int loseTime(Thread thread, Plan.Moment moment, Delay delay) {
        delayed.set((int) process.now(), (int) process.now() + delay.millis());
        slowdowns.onLostTime(moment, delay, roleOf(thread));
        switch (delay.kind()) {
            case PAUSE -> process.pause(delay.amount());
            case FREEZE -> process.advance(delay.amount());
            default -> {
                return delay.amount();
            }
        }
        return 0;
    }
}
