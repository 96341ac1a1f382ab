package kraftbed.junit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What the failing thread has read last, which threads have written those values, and what the others were doing. */
final class LastReads {
    /** So many of the failing thread's operations are considered. */
    private static final int CONSIDERED_MAX = 1000;
    private static final int READS_MAX = 3;
    private static final int WRITES_MAX = 3;
    private static final int THREADS_MAX = 4;

    private final Timeline run;
    /** The latest comes first. */
    private final List<Operation> reads = new ArrayList<>();

    /** A race tells about its own variable. It may be null. */
    LastReads(Timeline run, Race race) {
        this.run = run;
        if (run.recorder.isFull() && run.end == run.operations.size()) {
            return;
        }
        List<Operation> latest = run.operations.subList(0, run.end).reversed().stream()
            .filter(it -> run.isFailing(it.strand)).limit(CONSIDERED_MAX).filter(Operation::isRead).toList();
        for (Operation read : latest) {
            if (reads.stream().noneMatch(it -> it.variable == read.variable)
                && (isInFailingLine(read) && Words.isPlain(read.value) || read.variable.isShared())) {
                reads.add(read);
            }
        }
        if (race != null && race.involves(run)
            || reads.stream().anyMatch(it -> isInFailingLine(it) && it.variable.isShared())) {
            reads.removeIf(it -> !isInFailingLine(it));
        }
        reads.removeIf(it -> race != null && it.variable == race.first().variable);
        reads.subList(Math.min(READS_MAX, reads.size()), reads.size()).clear();
    }

    List<Map<String, Object>> reads() {
        return reads.stream().map(this::told).toList();
    }

    /** The writers of the values come first, then the threads that could run, then those that have run last. */
    List<Map<String, Object>> threads() {
        if (run.failure == null || run.failure.others() == null) {
            return List.of();
        }
        Map<Long, Operation> last = new HashMap<>();
        run.operations.subList(0, run.end).forEach(it -> last.put(it.strand.id, it));
        List<Recorder.Strand> writers =
            reads.stream().flatMap(it -> writesOf(it).stream()).map(it -> it.strand).toList();
        return run.failure.others().stream()
            .filter(it -> writers.contains(it.strand()) || it.state() == Thread.State.RUNNABLE
                || Frames.written(it.stack()).findAny().isPresent())
            .sorted(Comparator.comparing((Recorder.Activity it) -> !writers.contains(it.strand()))
                .thenComparing(it -> it.state() != Thread.State.RUNNABLE)
                .thenComparingInt(it -> last.get(it.strand().id) instanceof Operation own ? -own.index : 1))
            .limit(THREADS_MAX).map(Words::of).toList();
    }

    private Map<String, Object> told(Operation read) {
        List<Operation> writes = writesOf(read);
        List<Operation> all = read.variable.operations();
        int since = writes.isEmpty() ? -1 : writes.getLast().index;
        List<Operation> equal = all.stream().filter(it -> since < it.index && it.index <= read.index
            && run.isFailing(it.strand) && it.site == read.site && it.phase == read.phase
            && Objects.equals(Words.ofValue(it.value), Words.ofValue(read.value))).toList();
        Map<String, Object> told = new HashMap<>(Map.of("object", Words.ofVariable(read), "read", Words.of(read, run),
            "count", equal.size(), "since_ms", equal.getFirst().atMs, "writes",
            writes.stream().map(it -> Words.of(it, run)).toList()));
        told.put("next_write", all.stream()
            .filter(it -> it.index > read.index && it.isWrite() && !run.isFailing(it.strand)).findFirst()
            .map(it -> Words.of(it, run)).orElse(null));
        return told;
    }

    private static List<Operation> writesOf(Operation read) {
        List<Operation> writes = read.variable.writesBefore(read.index);
        return writes.subList(Math.max(0, writes.size() - WRITES_MAX), writes.size());
    }

    private boolean isInFailingLine(Operation read) {
        return read.strand != run.failing || run.isInFailingLine(read.frames());
    }
}
