package kraftbed.application;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftbed.kit.Node;

/** A broken promise. A sweep groups failures by the promise, so only the details name records. */
record Failure(String promise, String details, List<Event> story) {
    /** Ends the run. */
    void report() {
        String defects = Run.current().clientDefects.stream().map(it -> ". " + it).collect(Collectors.joining());
        Node.current().output("broken", new TreeMap<>(Map.of("name", promise, "details",
            String.format("%.2000s", details) + defects, "story", story.stream().map(Event::number).toList())));
    }
}
