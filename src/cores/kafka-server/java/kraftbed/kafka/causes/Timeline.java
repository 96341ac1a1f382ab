package kraftbed.kafka.causes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;

/** The true time until which each fact has held of each subject. All machines of a run share one timeline. */
public final class Timeline {
    private final Map<Kind, Map<Subject, Long>> untilMs = new HashMap<>();
    private final Map<Subject, Integer> machines = new HashMap<>();
    private final Map<List<?>, Series> series = new HashMap<>();

    /** With an empty name, it stands for all entries of the fact. */
    private record Kind(Fact fact, String name) { }

    /** Equal errors count as one series for the time of {@link Reach#LONG}. */
    private record Series(long beganMs, long formerBeganMs) { }

    private Timeline() { }

    public static void note(Fact fact, Subject subject) {
        entries(fact, "").merge(subject, nowMs(), Math::max);
    }

    public static void note(Fact fact, String name, Subject subject) {
        note(fact, subject);
        entries(fact, name).put(subject, nowMs());
    }

    /** Notes a named fact of the client, the group and the transactional id of a scope. */
    public static void note(Fact fact, String name, Scope scope) {
        for (Subject subject : new Subject[] {scope.client(), scope.group(), scope.transactionalId()}) {
            if (subject != null) {
                note(fact, name, subject);
            }
        }
    }

    public static void noteFor(Fact fact, Subject subject, long durationMs) {
        entries(fact, "").merge(subject, nowMs() + durationMs, Math::max);
    }

    /** The fact holds until {@link #end}. */
    public static void begin(Fact fact, Subject subject) {
        entries(fact, "").put(subject, Long.MAX_VALUE);
    }

    public static void end(Fact fact, Subject subject) {
        entries(fact, "").computeIfPresent(subject, (it, until) -> Math.min(until, nowMs()));
    }

    /** The calling machine has made this client. */
    public static void addClient(Subject client) {
        ofRun().machines.put(client, Node.current().id());
    }

    public static long nowMs() {
        return Node.current().trueTimeMs();
    }

    static boolean has(Fact fact, String name, Predicate<Subject> isConcerned, long sinceMs) {
        return entries(fact, name).entrySet().stream()
            .anyMatch(it -> it.getValue() >= sinceMs && isConcerned.test(it.getKey()));
    }

    /** The number of subjects of which the fact has held since this time. */
    static long count(Fact fact, String name, long sinceMs) {
        return entries(fact, name).values().stream().filter(it -> it >= sinceMs).count();
    }

    /** Null for a client that is not of the workload. */
    static Integer machineOf(Subject client) {
        return ofRun().machines.get(client);
    }

    /** Adds an error to its series. Returns the start of the series before that one, or 0. */
    static long addToSeries(List<?> error) {
        return ofRun().series.compute(error, (key, last) -> last == null ? new Series(nowMs(), 0)
            : nowMs() - last.beganMs > Reach.LONG.ms() ? new Series(nowMs(), last.beganMs) : last).formerBeganMs;
    }

    private static Map<Subject, Long> entries(Fact fact, String name) {
        return ofRun().untilMs.computeIfAbsent(new Kind(fact, name), it -> new HashMap<>());
    }

    private static Timeline ofRun() {
        return Node.current().shared(Timeline.class, Timeline::new);
    }
}
