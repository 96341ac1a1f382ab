package kraftbed.host;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import kraftbed.kit.Faults;
import kraftbed.protocol.Message;

/** The time until which each kind of fault has touched each machine of a run: the protocol's {@code fault_reports}. */
final class FaultTimes {
    private final Map<Touch, Long> untilMs = new HashMap<>();
    private long nowMs;

    private record Touch(long machine, String kind) { }

    void follow(Message message) {
        nowMs = Math.max(nowMs, message.number("true_now"));
        if (message.has("faults")) {
            untilMs.replaceAll((_, until) -> Math.min(until, nowMs));
            for (Message fault : message.messages("faults")) {
                Touch touch = new Touch(fault.number("node"), fault.text("kind").toUpperCase(Locale.ROOT));
                untilMs.put(touch, Long.MAX_VALUE);
            }
        }
    }

    long nowMs() {
        return nowMs;
    }

    boolean hasTouched(Faults.Kind kind, int machine, long sinceMs) {
        return untilMs.get(new Touch(machine, kind.name())) instanceof Long until && until >= sinceMs;
    }
}
