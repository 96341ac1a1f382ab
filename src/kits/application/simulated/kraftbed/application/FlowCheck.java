package kraftbed.application;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Compares the input of a {@link Flow} with the results so far. */
final class FlowCheck<K, V, R> {
    private final Flow<K, V, R> flow;
    private final List<Event> events;
    private final List<ConsumerRecord<K, V>> inputs;
    /** By their id, in the order of the first result of each. */
    private final Map<Object, List<R>> results = new LinkedHashMap<>();
    private final String promise;

    /** The story of a failure is picked from these events. */
    FlowCheck(Flow<K, V, R> flow, List<Event> events) {
        this.flow = flow;
        this.events = events;
        inputs = flow.input.records.stream().filter(record -> idOf(record) != null).toList();
        flow.output.results().forEach(it -> results.computeIfAbsent(idOfResult(it), _ -> new ArrayList<>()).add(it));
        promise = "each record of " + flow.input.name + " reaches " + flow.output.name;
    }

    Optional<Failure> missingResult() {
        if (inputs.isEmpty()) {
            return Optional.of(new Failure(promise, "no record needs a result, so nothing is checked", List.of()));
        }
        List<ConsumerRecord<K, V>> lost = inputs.stream().filter(input -> !results.containsKey(idOf(input))).toList();
        String others = lost.size() == inputs.size() && !results.isEmpty()
            ? "; no record matches a result such as " + flow.output.inWords(flow.output.results().getFirst())
                + ", so check matchedBy"
            : lost.size() > 1 ? "; in all, " + lost.size() + " records have none" : "";
        return lost.stream().min(Comparator.comparing(ConsumerRecord::timestamp)).map(input ->
            new Failure(promise, flow.input.inWords(input) + " has no result" + others,
                about(input, idOf(input), storyOf(input).ofLoss())));
    }

    Optional<Failure> wrongResult() {
        Map<Object, ConsumerRecord<K, V>> byId = new HashMap<>();
        for (ConsumerRecord<K, V> input : inputs) {
            // An application may repeat the records of a topic that it writes itself.
            if (byId.putIfAbsent(idOf(input), input) instanceof ConsumerRecord<K, V> twin && flow.input.input != null) {
                return Optional.of(new Failure("the test gives each record an id of its own", flow.input.inWords(twin)
                    + " and " + flow.input.inWords(input) + " have the same; change the input or matchedBy",
                    List.of()));
            }
        }
        Map<List<Object>, ConsumerRecord<K, V>> latest = new HashMap<>();
        for (var found : results.entrySet()) {
            if (!(byId.get(found.getKey()) instanceof ConsumerRecord<K, V> input)) {
                continue;
            }
            List<R> own = found.getValue();
            if (own.size() > 1 && flow.delivery == Flow.Delivery.EXACTLY_ONCE) {
                return Optional.of(new Failure(promise + " only once", flow.input.inWords(input) + " has two results: "
                    + flow.output.inWords(own.get(0)) + " and " + flow.output.inWords(own.get(1)),
                    about(input, idOf(input), storyOf(input).told())));
            }
            var lane = Arrays.asList(comparable(input.key()), input.partition(), flow.output.partitionOf(own.get(0)));
            ConsumerRecord<K, V> before = latest.put(lane, input);
            if (flow.isOrdered && input.key() != null && before != null && before.offset() > input.offset()) {
                return Optional.of(new Failure(promise + " in the order of its key", "the result of "
                    + flow.input.inWords(before) + " comes before that of " + flow.input.inWords(input),
                    about(input, input.key(),
                        Stream.of(input, before).flatMap(record -> storyOf(record).told().stream()).toList())));
            }
        }
        return Optional.empty();
    }

    /** Other objects than texts and numbers may print their addresses. */
    private static Story about(ConsumerRecord<?, ?> input, Object key, List<Event> events) {
        Subject partition = Subject.partition(new TopicPartition(input.topic(), input.partition()));
        boolean hasName = key instanceof String || key instanceof Number;
        return new Story(events, hasName ? List.of(partition, Subject.key(key)) : List.of(partition));
    }

    private RecordStory storyOf(ConsumerRecord<K, V> input) {
        Predicate<String> namesInput = Ids.names(idOf(input)).or(Ids.names(comparable(input.value())));
        return new RecordStory(events, new TopicPartition(input.topic(), input.partition()), input.offset(),
            fact -> fact.texts().stream().anyMatch(namesInput)
                || resultsIn(fact).stream().anyMatch(result -> idOf(input).equals(idOfResult(result))));
    }

    @SuppressWarnings("unchecked")
    private List<R> resultsIn(Event.Fact fact) {
        return (List<R>) switch (fact) {
            case Event.Send(var sent) when flow.output instanceof Topic<?, ?> to && to.name.equals(sent.topic()) ->
                List.of(to.decode(sent));
            case Event.Write(var name, var rows) when flow.output instanceof Database to
                && to.name.equals(name) -> rows;
            default -> List.of();
        };
    }

    private Object idOf(ConsumerRecord<K, V> input) {
        return comparable(flow.idOfInput.apply(input));
    }

    private Object idOfResult(R result) {
        return comparable(flow.idOfResult.apply(result));
    }

    private static Object comparable(Object id) {
        return id instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : id instanceof Integer number ? (long) number : id;
    }
}
