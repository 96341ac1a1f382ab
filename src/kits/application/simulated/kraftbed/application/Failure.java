package kraftbed.application;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;

/** A broken promise. A sweep groups failures by the promise, so only the details name records. */
record Failure(String promise, String details, Story story) {
    private static final int HINTS_MAX = 4;

    Failure(String promise, String details, List<Event> events) {
        this(promise, details, new Story(events, List.of()));
    }

    /** Ends the run. */
    void report() {
        String hints = Stream.concat(Hosts.hint(), Run.current().hints.stream()).limit(HINTS_MAX).map(it -> ". " + it)
            .collect(Collectors.joining());
        Node.current().output("broken", new TreeMap<>(Map.of("name", promise, "details",
            String.format("%.2000s", details) + hints, "story", story.events().stream().map(Event::number).toList(),
            "about", story.withInstances().map(Subject::asMap).toList())));
    }
}
