package kraftbed.application;

import static kraftbed.application.AimedFaults.oneIn;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Draws the fate of each call that an instance makes to a database or an HTTP service. Most faults aim at a record of a
 * poll, so their number does not depend on how many calls a record needs.
 */
final class CallFaults {
    private static final Fate HARMLESS = new Fate(0, Loss.NONE);
    /** For calls that follow no poll, such as those of an outbox's relay. */
    private static final int ANY_CALL_ONE_IN = 300;
    /** A poll with so many records gets a fault half as often as the largest polls. */
    private static final int RECORDS_WHEN_CALM = 20;
    private static final int RECORDS_WHEN_UNSETTLED = 4;
    /** Even the largest batch must sometimes succeed. */
    private static final int SPARED_ONE_IN = 4;
    private static final int SLOW_ONE_IN = 6;
    private static final int SLOW_MS_MAX = 2000;
    /** An outage makes retries fail too, and can use up the attempts of an error handler. */
    private static final int OUTAGE_ONE_IN = 5;
    private static final int OUTAGE_MS_MAX = 4000;
    private static final int OUTAGE_CALLS_MAX = 16;
    /** Without a rest, an application that exits at each failure would never get through its backlog to a commit. */
    private static final int REST_MS = 10_000;

    private final Map<Instance, Caller> callers = new IdentityHashMap<>();
    /** The last failed call on each machine. */
    private final Map<String, Hit> hits = new HashMap<>();

    /** A call waits for {@code delayMs} before the call takes effect. */
    record Fate(int delayMs, Loss loss) { }

    /** A call that loses its response has taken effect. */
    enum Loss { NONE, REQUEST, RESPONSE }

    private record Hit(Instance process, long millis) { }

    private static final class Caller {
        /** Both count from the first poll with records on. */
        int records;
        int calls;
        /** The number of the call that gets the next fault, from 1. */
        int aimedCall;
        int outageCallsLeft;
        long outageEndsAt;
    }

    /** The list has the number of records of each partition, in the order of the poll. */
    void onPoll(Instance instance, List<Integer> sizes) {
        Caller caller = callers.computeIfAbsent(instance, _ -> new Caller());
        int records = sizes.stream().mapToInt(it -> it).sum();
        int half = instance.secondFaults.isUnsettled() ? RECORDS_WHEN_UNSETTLED : RECORDS_WHEN_CALM;
        if (caller.aimedCall <= caller.calls && AimedFaults.draw(records + half) < records && !oneIn(SPARED_ONE_IN)) {
            int callsOfRecord = caller.records == 0 ? 1 : Math.max(1, caller.calls / caller.records);
            int index = oneIn(2) ? drawEdge(sizes) : AimedFaults.draw(records);
            caller.aimedCall = caller.calls + index * callsOfRecord + AimedFaults.draw(callsOfRecord) + 1;
        }
        caller.records += records;
    }

    /** {@code instance} is null unless an instance calls. An HTTP service asks in its own process. */
    Fate draw(Instance instance) {
        if (instance == null || Run.current().phase != Run.Phase.FAULTS) {
            return HARMLESS;
        }
        Situations.allow(Situation.FAILED_CALL);
        Fate fate = drawFor(instance, callers.computeIfAbsent(instance, _ -> new Caller()));
        if (fate.loss != Loss.NONE) {
            hits.put(instance.machine(), new Hit(instance, System.currentTimeMillis()));
            instance.secondFaults.onFailure(Situation.FAILED_CALL);
        }
        return fate;
    }

    private Fate drawFor(Instance instance, Caller caller) {
        long now = System.currentTimeMillis();
        if (now < caller.outageEndsAt && caller.outageCallsLeft-- > 0) {
            return new Fate(0, Loss.REQUEST);
        }
        boolean isAimedAt = caller.records > 0 && ++caller.calls == caller.aimedCall;
        boolean rests = hits.get(instance.machine()) instanceof Hit last && last.process != instance
            && now < last.millis + REST_MS;
        if (rests || !Fault.CALL_FAULTS.isLeft() || !isAimedAt && !oneIn(ANY_CALL_ONE_IN)) {
            return HARMLESS;
        }
        Fault.CALL_FAULTS.spend();
        Loss loss = oneIn(3) ? Loss.RESPONSE : Loss.REQUEST;
        if (oneIn(SLOW_ONE_IN)) {
            boolean isOverlong = Fault.SLOW_PROCESSING.isLeft() && oneIn(2);
            return new Fate(isOverlong ? instance.slowProcessing.begin() : AimedFaults.draw(SLOW_MS_MAX),
                oneIn(2) ? loss : Loss.NONE);
        }
        if (oneIn(OUTAGE_ONE_IN)) {
            caller.outageEndsAt = now + AimedFaults.draw(OUTAGE_MS_MAX);
            caller.outageCallsLeft = 1 + AimedFaults.draw(OUTAGE_CALLS_MAX);
        }
        return new Fate(0, loss);
    }

    /** Code that keeps offsets has its special cases at the first record of a partition, and at the last of a poll. */
    private static int drawEdge(List<Integer> sizes) {
        List<Integer> edges = new ArrayList<>();
        int next = 0;
        for (int size : sizes) {
            edges.add(next);
            next += size;
        }
        edges.add(next - 1);
        return edges.get(AimedFaults.draw(edges.size()));
    }
}
