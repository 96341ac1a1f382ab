package kraftbed.application;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.jvm.classes.Statements;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;

/**
 * A broken promise. A sweep groups failures by the promise and the origin, so only the details name records.
 *
 * @param thrown the exception of the test's own code, or null
 */
record Failure(String promise, String details, Story story, Throwable thrown) {
    private static final int HINTS_MAX = 4;
    private static final Pattern OF_LIBRARY =
        Pattern.compile("(kraftbed|org\\.(junit|opentest4j|assertj|hamcrest))\\..*");

    Failure(String promise, String details, Story story) {
        this(promise, details, story, null);
    }

    Failure(String promise, String details, List<Event> events) {
        this(promise, details, new Story(events, List.of()));
    }

    /** Ends the run. */
    void report() {
        String hints = Stream.concat(Hosts.hint(), Run.current().hints.stream()).limit(HINTS_MAX).map(it -> ". " + it)
            .collect(Collectors.joining());
        Map<String, Object> fields = new TreeMap<>(Map.of("name", promise, "details",
            String.format("%.2000s", details) + hints, "story", story.events().stream().map(Event::number).toList(),
            "about", story.withInstances().map(Subject::asMap).toList()));
        if (thrown != null) {
            fields.put("origin", origin());
        }
        Node.current().output("broken", fields);
    }

    /** The exception, the statement that has thrown it, and the statement of the test's lambda that has led there. */
    private String origin() {
        List<StackTraceElement> own = Stream.of(thrown.getStackTrace()).filter(it -> !isOfLibrary(it)).toList();
        Stream<StackTraceElement> ends = own.isEmpty() ? Stream.of() : Stream.of(own.getFirst(), own.getLast());
        return thrown.getClass().getSimpleName()
            + ends.distinct().map(frame -> " in " + Statements.nameOf(frame)).collect(Collectors.joining());
    }

    private static boolean isOfLibrary(StackTraceElement frame) {
        return frame.getModuleName() != null || OF_LIBRARY.matcher(frame.getClassName()).matches();
    }
}
