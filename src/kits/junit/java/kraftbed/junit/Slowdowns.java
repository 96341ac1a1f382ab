package kraftbed.junit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The time that a run has lost, as lists of delays that interrupt no thread in the middle of its work.
 *
 * <p>A late test and a late worker can make up for each other, so each list slows only one of them. The amounts are
 * doubled, because the delays do not fall on their original moments.
 */
final class Slowdowns {
    private static final int FACTOR = 2;

    /** Each other thread wakes up later, and packets and syncs are late. */
    private final Map<Long, Delay> lateWorkers = new LinkedHashMap<>();
    /** All threads stand still in place of each pause. */
    private final Map<Long, Delay> freezes = new LinkedHashMap<>();
    /** The id of each thread's last moment of waking. */
    private final Map<Long, Long> lastWakes = new LinkedHashMap<>();
    /** The same for the test's own thread, or null. */
    private Long lastWakeOfTest;
    private int lostByTestMs;

    /** Whether a thread runs the test's own method. */
    enum Role { TEST, WORKER }

    void onWake(Plan.Moment moment, Role role) {
        lastWakes.put(moment.thread(), moment.id());
        if (role == Role.TEST) {
            lastWakeOfTest = moment.id();
        }
    }

    void onLostTime(Plan.Moment moment, Delay delay, Role role) {
        if (delay.kind() == Delay.Kind.PACKET || delay.kind() == Delay.Kind.SYNC) {
            add(lateWorkers, moment.id(), delay);
            return;
        }
        add(freezes, moment.id(), new Delay(Delay.Kind.FREEZE, delay.amount()));
        if (role == Role.TEST || delay.kind() == Delay.Kind.FREEZE) {
            lostByTestMs += delay.amount();
        }
        if (role == Role.WORKER && lastWakes.get(moment.thread()) instanceof Long wake) {
            add(lateWorkers, wake, new Delay(Delay.Kind.PAUSE, delay.amount()));
        }
    }

    /** Empty if the run has lost no time. */
    List<List<Map<String, Object>>> told() {
        Map<Long, Delay> lateTest = lastWakeOfTest == null || lostByTestMs == 0 ? Map.of()
            : Map.of(lastWakeOfTest, new Delay(Delay.Kind.PAUSE, lostByTestMs));
        return Stream.of(lateWorkers, lateTest, freezes).filter(it -> !it.isEmpty()).map(Slowdowns::told).toList();
    }

    private static void add(Map<Long, Delay> list, long moment, Delay delay) {
        list.merge(moment, delay, (earlier, later) -> new Delay(earlier.kind(), earlier.amount() + later.amount()));
    }

    private static List<Map<String, Object>> told(Map<Long, Delay> list) {
        return list.entrySet().stream().map(it -> Map.<String, Object>of("moment", it.getKey(), "kind",
            it.getValue().kind().name().toLowerCase(Locale.ROOT), "amount", FACTOR * it.getValue().amount())).toList();
    }
}
