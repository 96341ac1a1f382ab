package api;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kraftbed.kit.*;

/** The items that the JVM kit's interface has gained from commit fb8a05ca to 7589956e. Never edit this file. */
final class At7589956e {
    static void node(Node node, String text, Duration time, Predicate<Thread> isWaiter) {
        long now = node.trueTimeMs();
        boolean hasFault = node.hasFault(Faults.Kind.STOP, 0, now);
        Deadline deadline = node.deadline(text, time, isWaiter);
        deadline = Deadline.NONE;
        deadline.end();
        deadline.blame();
    }

    static int faults(Faults.Kind kind) {
        return switch (kind) {
            case FIRST_START, STOP, NETWORK, DELAY, DISK, CLOCK_STEP, WRONG_CLOCK -> 0;
        };
    }

    static void subject(String text, Object name) {
        List<Subject> all = List.of(Subject.key(name), Subject.instance(0), Subject.partition(name),
            Subject.group(text), Subject.client(name));
        Subject subject = new Subject(text, name);
        text = subject.kind();
        name = subject.name();
        Map<String, Object> fields = subject.asMap();
    }

    static class LeastDeadline implements Deadline { }

    static class WholeDeadline implements Deadline {
        @Override public void end() { }
        @Override public void blame() { }
    }

    static class WholeDescriber implements Describer {
        @Override public String sent(ByteBuffer bytes) { return null; }
        @Override public List<String> unanswered() { return null; }
    }
}
