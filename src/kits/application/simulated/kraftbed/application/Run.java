package kraftbed.application;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import kraftbed.kit.Node;
import org.apache.kafka.common.TopicPartition;

/** The memory that the instances and the driver of one run share. No thread switches inside the adapter's code. */
final class Run {
    final List<Event> events = new ArrayList<>();
    final AimedFaults aimedFaults = new AimedFaults();
    /** The present or the last process of each node. */
    final Map<Integer, Instance> instances = new TreeMap<>();
    final Map<String, SimulatedDatabase.Content> databases = new HashMap<>();
    /** The partitions that any instance has fetched. */
    final Set<TopicPartition> fetched = new HashSet<>();
    /** Sentences about the defects of old clients whose causes this run has met. */
    final Set<String> clientDefects = new TreeSet<>();
    Phase phase = Phase.CREATING_TOPICS;

    enum Phase { CREATING_TOPICS, STARTING, FAULTS, CHECKING }

    static Run current() {
        return Node.current().shared(Run.class, Run::new);
    }

    /** Adds an event of the calling process, with its sentence for the trace. */
    Event tell(Event.Fact fact, String sentence) {
        Event event = new Event(events.size(), Instance.current(), System.currentTimeMillis(), fact);
        events.add(event);
        Node.current().output("story_event", new TreeMap<>(Map.of("number", event.number(), "text", sentence)));
        return event;
    }
}
