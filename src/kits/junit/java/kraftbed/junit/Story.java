package kraftbed.junit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import kraftbed.jvm.threads.LoneProcess;

/** Records each delay with its thread and its source lines, and the code that other threads have run meanwhile. */
final class Story {
    /** A run with more delays must be shrunk before a reader can follow them. */
    private static final int FOLLOWED_MAX = 32;
    private static final int FRAMES = 4;
    private static final int LINES_OF_THREAD = 3;

    private final LoneProcess process;
    private final Log log;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Entry> open = new ArrayList<>();
    private final Map<Integer, List<StackTraceElement>> linesOfPlaces = new HashMap<>();

    private record Entry(Thread thread, String name, Plan.Moment moment, Delay delay, long atMs,
        List<StackTraceElement> stack, Map<String, Set<StackTraceElement>> meanwhile) {
        /** Lines in the files of the delayed code are the likeliest to race with that code. */
        boolean isRelated(StackTraceElement line) {
            return stack.stream().anyMatch(frame -> Objects.equals(frame.getFileName(), line.getFileName()));
        }
    }

    Story(LoneProcess process, Log log) {
        this.process = process;
        this.log = log;
    }

    void onDelay(Thread thread, Plan.Moment moment, Delay delay) {
        Entry entry = new Entry(
            thread, thread.getName(), moment, delay, process.now(), Frames.here(FRAMES), new LinkedHashMap<>());
        entries.add(entry);
        open.removeIf(it -> entries.size() > FOLLOWED_MAX
            || it.thread == thread && it.delay.millis() == 0 && delay.millis() == 0);
        if (entries.size() <= FOLLOWED_MAX) {
            open.add(entry);
        }
        if (delay.millis() > 1) {
            log.add(delay.kind() + " of " + delay.millis() + " ms "
                + (entry.stack.isEmpty() ? "before its next task" : "in " + briefly(entry.stack.stream())));
        }
    }

    /** The thread goes on from this moment. */
    void onMoment(Thread thread, Plan.Moment moment) {
        open.removeIf(it -> it.delay.millis() > 0 ? process.now() >= it.atMs + it.delay.millis()
            : it.delay.kind() == Delay.Kind.SWITCH && it.thread == thread);
        for (Entry entry : open) {
            // A low priority delays a thread only while that thread could run.
            boolean isDelayed = entry.delay.millis() > 0 || entry.thread.getState() == Thread.State.RUNNABLE;
            if (isDelayed && entry.thread != thread) {
                entry.meanwhile.computeIfAbsent(thread.getName(), _ -> new LinkedHashSet<>()).addAll(lineOf(moment));
            }
        }
    }

    List<Map<String, Object>> delays() {
        return entries.stream().map(entry -> Map.<String, Object>of("moment", entry.moment.id(), "kind",
            entry.delay.kind().name().toLowerCase(Locale.ROOT), "amount", entry.delay.amount(), "at_ms", entry.atMs,
            "thread", entry.name, "stack", briefly(entry.stack.stream()), "meanwhile",
            entries.size() > FOLLOWED_MAX ? List.of() : meanwhile(entry))).toList();
    }

    private List<StackTraceElement> lineOf(Plan.Moment moment) {
        return moment.site() != LoneProcess.Site.POINT ? Frames.here(1)
            : linesOfPlaces.computeIfAbsent(moment.place(), _ -> Frames.here(1));
    }

    /** The test's thread, and the threads and lines that are related to the delay, come first. */
    private static List<Map<String, Object>> meanwhile(Entry entry) {
        return entry.meanwhile.entrySet().stream().filter(it -> !it.getValue().isEmpty())
            .sorted(Comparator.comparing(it -> it.getValue().stream().noneMatch(entry::isRelated)))
            .sorted(Comparator.comparing(it -> !it.getKey().equals("main")))
            .map(it -> Map.<String, Object>of("thread", it.getKey(), "lines", briefly(it.getValue().stream()
                .sorted(Comparator.comparing(line -> !entry.isRelated(line))).limit(LINES_OF_THREAD))))
            .toList();
    }

    private static List<String> briefly(Stream<StackTraceElement> frames) {
        return frames.map(Frames::brief).toList();
    }
}
