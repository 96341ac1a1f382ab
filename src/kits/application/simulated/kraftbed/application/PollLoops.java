package kraftbed.application;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.Overruns;

/** The threads of one process that poll. If the application does not go on, its failure shows where they wait. */
final class PollLoops {
    private final NodeProcess process;
    /** The beginning of each thread's last poll, on the process's clock. */
    private final Map<Thread, Long> polledAt = new LinkedHashMap<>();

    PollLoops(NodeProcess process) {
        this.process = process;
    }

    void onPoll() {
        if (process.overruns() != null) {
            polledAt.put(Thread.currentThread(), process.now());
        }
    }

    /** Blames the threads that have begun no poll for this time. One that has ended counts only if no other is left. */
    void blameStuck(Duration time) {
        if (process.overruns() instanceof Overruns overruns) {
            overruns.beforeEnd(now -> blameBefore(now - time.toMillis()));
        }
    }

    private void blameBefore(long time) {
        boolean hasLoop = polledAt.keySet().stream().anyMatch(Thread::isAlive);
        List<Thread> stuck = polledAt.keySet().stream()
            .filter(it -> it.isAlive() ? polledAt.get(it) < time : !hasLoop).toList();
        Long began = stuck.stream().map(polledAt::get).max(Long::compare).orElse(null);
        process.overruns().blameAtEnd("the last round of the poll loop", began, stuck);
    }

    /** For an application that fetches nothing. {@code main} is null if the process has not come so far. */
    void blameStart(Thread main) {
        if (main != null && process.overruns() instanceof Overruns overruns) {
            overruns.blameAtEnd("the start of the consumers", null,
                polledAt.isEmpty() ? List.of(main) : List.copyOf(polledAt.keySet()));
        }
    }
}
