package kraftbed.application;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftbed.kafka.common.story.BrokerEvent;
import kraftbed.kafka.common.story.Remarks;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;

/** The memory that the instances and the driver of one run share. No thread switches inside the adapter's code. */
final class Run {
    final List<Event> events = new ArrayList<>();
    final Map<Fault, Fault.Use> faults = new TreeMap<>();
    final Bursts bursts = new Bursts();
    final AimedFaults aimedFaults = new AimedFaults();
    final CallFaults callFaults = new CallFaults();
    /** The present or the last process of each node. */
    final Map<Integer, Instance> instances = new TreeMap<>();
    final Map<Integer, DependencyProcess> dependencies = new TreeMap<>();
    /** The accepted requests of each HTTP service, by its host. */
    final Map<String, List<HttpService.Request>> requests = new HashMap<>();
    /** The addresses outside the simulation that a process has tried. */
    final Set<String> unreachable = new TreeSet<>();
    final Map<String, SimulatedDatabase.Content> databases = new HashMap<>();
    /** The hosts whose PostgreSQL is set up. */
    final Map<String, Roles> clusters = new HashMap<>();
    /** The share groups that are configured, and the topics that each has fetched. */
    final Set<String> shareGroups = new TreeSet<>();
    final Map<String, Set<String>> sharedTopics = new HashMap<>();
    /** The partitions that any instance has fetched. */
    final Set<TopicPartition> fetched = new HashSet<>();
    /** Sentences for a failure, about causes outside the application that this run has met. */
    final Set<String> hints = new LinkedHashSet<>();
    Phase phase = Phase.CREATING_TOPICS;

    enum Phase { CREATING_TOPICS, STARTING, FAULTS, CHECKING }

    /** The origin of the roles that a PostgreSQL has beside its superuser. */
    enum Roles { NONE, OF_APPLICATION, OF_TEST }

    static Run current() {
        return Node.current().shared(Run.class, Run::new);
    }

    /** Adds an event of the calling process, with its sentence for the trace. */
    Event tell(Event.Fact fact, String sentence) {
        return tell(Instance.current(), fact, sentence);
    }

    /** The same for the work that a dependency does for this instance. */
    Event tell(Instance instance, Event.Fact fact, String sentence) {
        Event event = new Event(events.size(), instance, System.currentTimeMillis(), fact);
        events.add(event);
        Node.current().output("story_event", new TreeMap<>(Map.of("number", event.number(), "text", sentence)));
        Remarks.add(() -> new BrokerEvent("remark").about(subjectsOf(event).toList()));
        return event;
    }

    private Stream<Subject> subjectsOf(Event event) {
        return switch (event.fact()) {
            case Event.Input input -> Stream.of(Subject.partition(input.partition()));
            case Event.Read read -> Stream.of(Subject.partition(read.partition()));
            case Event.Commit(var group, var offsets) ->
                Stream.concat(offsets.keySet().stream().map(Subject::partition), Stream.of(Subject.group(group)));
            case Event.Acknowledgement it -> Stream.of(Subject.partition(it.partition()), Subject.group(it.group()));
            case Event.Assignment(var partitions) -> partitions.stream().map(Subject::partition);
            case Event.Send(var record) -> ClientEvents.subjectsOf(record);
            case Event.Write write -> write.rows().stream().map(row -> Subject.key(row.key()));
            // Only a failed commit has a response.
            case Event.Response(var requests) when !(events.get(requests.getFirst()).fact() instanceof Event.Send) ->
                Stream.of(event.process().subject());
            case Event.Response(var requests) -> requests.stream().map(events::get).flatMap(this::subjectsOf);
            case Event.OfDependency _, Event.Served _, Event.Sql _, Event.TransactionEnd _ -> Stream.of();
            case Event.Start _, Event.Trouble _ -> Stream.ofNullable(event.process()).map(Instance::subject);
        };
    }
}
