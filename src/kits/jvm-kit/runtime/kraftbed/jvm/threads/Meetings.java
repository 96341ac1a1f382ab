package kraftbed.jvm.threads;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The {@link Limit}s that one {@link LoneProcess} has met. A run with a {@link Lift} avoids some limits instead. */
public final class Meetings {
    private static final int SUBJECTS_MAX = 256;

    /** The milliseconds by which a lift has put the clocks forward. Timers ignore them. */
    long clockLeadMs;
    private final Map<Limit, Map<String, Throwable>> met = new HashMap<>();
    /** Null in an ordinary run. */
    private Lift lift;
    private int clockReads;
    private int valueReads;
    private boolean isClosed;

    Meetings() { }

    /** Null outside a lone process, and in muted code. */
    static Meetings current() {
        return LoneProcess.current() instanceof LoneProcess lone && !lone.isMuted() ? lone.meetings() : null;
    }

    /** Call it before the run. */
    public void avoidBy(Lift chosen) {
        lift = chosen;
    }

    /** The test has failed, and so no later meeting can be the cause. */
    public void close() {
        isClosed = true;
    }

    /** The first stack for each subject with which the run has met this limit, the earliest first. */
    public Map<String, Throwable> of(Limit limit) {
        return met.computeIfAbsent(limit, _ -> new LinkedHashMap<>());
    }

    void meet(Limit limit, String subject) {
        boolean isNoticeable = switch (limit) {
            case COMPUTING_TIME -> Sim.process.lone.readsSameTimeAgain();
            case LOOPBACK -> Sim.process.scheduler.hasDelayedActions();
            default -> true;
        };
        if (lift != null && limit == Limit.COMPUTING_TIME) {
            clockLeadMs += lift.millisBefore(++clockReads);
        } else if (lift != null && limit == Limit.LOOPBACK && isNoticeable && Sim.fiber.canWait()) {
            Sim.fiber.stall(1);
        } else if (isNoticeable && !isClosed && of(limit).size() < SUBJECTS_MAX && !of(limit).containsKey(subject)) {
            of(limit).put(subject, new Throwable());
        }
    }

    long meetWith(Limit limit, String subject, long value) {
        if (lift == null) {
            meet(limit, subject);
            return value;
        }
        valueReads++;
        return switch (limit) {
            case LOG_LEVELS -> lift == Lift.SMALL ? value : 0;
            case IDENTITY_HASHES -> new Draws(lift.counterAt(valueReads) + valueReads).next() >>> Integer.SIZE + 1;
            default -> lift.counterAt(valueReads);
        };
    }
}
