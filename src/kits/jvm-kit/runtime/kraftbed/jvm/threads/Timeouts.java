package kraftbed.jvm.threads;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import kraftbed.jvm.threads.ThreadDump.Reason;
import kraftbed.jvm.threads.ThreadDump.Work;

/**
 * Dumps the threads of a {@link LoneProcess} whenever a wait of its main thread times out or is interrupted.
 * A test has no declared deadline, so only its failure shows which of these moments has mattered.
 */
final class Timeouts {
    private static final int CAUSES_MAX = 8;

    private final NodeProcess process;
    private final Fiber main;
    /** The last dump for each line at which the main thread has waited. */
    private final Map<StackTraceElement, ThreadDump> byLine = new HashMap<>();
    private ThreadDump last;
    private boolean hasWorkerTimedOut;

    Timeouts(NodeProcess process, Fiber main) {
        this.process = process;
        this.main = main;
    }

    /** The clock has advanced, and no thread has run since. */
    void onTime() {
        if (main.deadline <= process.now() && main.waiting.holdUp == null && main.waiting.kind != Wait.Kind.TIMER) {
            keep(dump(main.deadline, "a wait of the test", main.waiting.since));
        }
    }

    /** A wait or a sleep of the running thread has reached its deadline. A pool's wait for a task does not count. */
    void onExpiry(Fiber fiber) {
        if (!hasWorkerTimedOut && fiber != main && fiber.waiting.kind != Wait.Kind.TIMER) {
            hasWorkerTimedOut = Boolean.TRUE.equals(Sim.quietly(() -> Stacks.own(fiber.stack()).findAny().isPresent()));
        }
    }

    boolean hasWorkerTimedOut() {
        return hasWorkerTimedOut;
    }

    /** The thread has not been woken yet. */
    void onInterrupt(Fiber fiber) {
        if (fiber == main && fiber != Sim.fiber) {
            keep(dump(process.now(), "the test", null));
        }
    }

    /** The dump of the wait that has led to this exception. A test that polls has no such wait, and gets a new dump. */
    ThreadDump before(Throwable thrown) {
        ThreadDump ofLine = Sim.inspect(process, () -> ofLine(thrown));
        boolean isLastCurrent = last != null && (last.at == process.now() || process.lone.expiredWaitMs() > 0);
        return ofLine != null ? ofLine : isLastCurrent ? last : dump(process.now(), "the test", null);
    }

    private ThreadDump ofLine(Throwable thrown) {
        try {
            return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(CAUSES_MAX)
                .flatMap(cause -> Stacks.withoutWrappers(cause.getStackTrace()).limit(1)).map(byLine::get)
                .filter(Objects::nonNull).findFirst().orElse(null);
        } catch (RuntimeException e) {
            // The exception may be a mock. A failure here would end only the recorded run.
            return null;
        }
    }

    private ThreadDump dump(long at, String what, Long began) {
        return ThreadDump.of(process, Reason.OVERDUE, at, new Work(what, began, List.of(main)));
    }

    private void keep(ThreadDump dump) {
        last = dump;
        if (dump != null && !main.position.frames().isEmpty()) {
            byLine.put(main.position.frames().getFirst(), dump);
        }
    }
}
