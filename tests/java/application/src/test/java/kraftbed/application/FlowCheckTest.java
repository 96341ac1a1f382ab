package kraftbed.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class FlowCheckTest {
    private static final String PROMISE = "each record of orders reaches invoices";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Topic<String, String> orders = topic("orders").input(number -> "key", Integer::toString);
    private final Topic<String, String> invoices = topic("invoices");
    private final Flow<String, String, ConsumerRecord<String, String>> atLeastOnce =
        new Flow<>(orders, invoices, Flow.Delivery.AT_LEAST_ONCE);
    private final List<Event> events = new ArrayList<>(List.of(new Event(0, null, 0, new Event.Start())));

    @Test
    void eachRecordNeedsAResult() {
        write(orders, "a", "b", "c");
        write(invoices, "a");
        assertEquals(PROMISE, missing(atLeastOnce).promise());
        assertEquals("\"key\"=\"b\" (offset 1 of orders-0) has no result; in all, 2 records have none",
            missing(atLeastOnce).details());
        write(invoices, "c", "b");
        assertNull(missing(atLeastOnce));
    }

    @Test
    void aTestThatChecksNothingFails() {
        assertEquals("no record needs a result, so nothing is checked", missing(atLeastOnce).details());
    }

    @Test
    void resultsAreMatchedByTheirIds() {
        write(orders, "a", "skip");
        write(invoices, "A");
        assertTrue(missing(atLeastOnce).details().endsWith("so check matchedBy"));
        // Arrays are compared by their content.
        atLeastOnce.matchedBy(order -> order.value().equals("skip") ? null : order.value().getBytes(UTF_8),
            invoice -> invoice.value().toLowerCase(Locale.ROOT).getBytes(UTF_8));
        assertNull(missing(atLeastOnce));
    }

    @Test
    void aSecondResultBreaksOnlyExactlyOnce() {
        var exactlyOnce = new Flow<>(orders, invoices, Flow.Delivery.EXACTLY_ONCE);
        write(orders, "a");
        write(invoices, "a", "other", "other");
        assertNull(wrong(exactlyOnce));
        write(invoices, "a");
        assertNull(wrong(atLeastOnce));
        assertEquals(PROMISE + " only once", wrong(exactlyOnce).promise());
    }

    @Test
    void onlyTheFirstResultsOfAnOrderedFlowMustBeInOrder() {
        write(orders, "a", "b", "c", "d");
        write(invoices, "a", "b", "a", "d");
        assertNull(wrong(atLeastOnce.inOrderForEachKey()));
        write(invoices, "c");
        assertEquals(PROMISE + " in the order of its key", wrong(atLeastOnce).promise());
        assertNull(wrong(new Flow<>(orders, invoices, Flow.Delivery.AT_LEAST_ONCE)));
    }

    @Test
    void otherKeysAndOtherPartitionsMayOvertake() {
        write(orders, "a", "b");
        orders.records.add(new ConsumerRecord<>("orders", 0, 2, "other key", "c"));
        write(invoices, "c", "b");
        invoices.records.add(new ConsumerRecord<>("invoices", 1, 0, "key", "a"));
        assertNull(wrong(atLeastOnce.inOrderForEachKey()));
    }

    @Test
    void onlyTheTestsOwnInputNeedsDistinctIds() {
        write(orders, "a", "a");
        write(invoices, "a", "a");
        assertEquals("the test gives each record an id of its own", wrong(atLeastOnce).promise());
        assertNull(wrong(new Flow<>(invoices, orders, Flow.Delivery.AT_LEAST_ONCE)));
    }

    @Test
    void theStoryOfARecordThatWasNeverReadHasItsWrite() {
        write(orders, "a", "b");
        write(invoices, "b");
        Event written = tell(new Event.Input(ORDERS, 0));
        tell(new Event.Input(ORDERS, 1));
        assertEquals(new Story(List.of(written), List.of(Subject.partition(ORDERS), Subject.key("a"))),
            missing(atLeastOnce).story());
    }

    private Event tell(Event.Fact fact) {
        events.add(new Event(events.size(), null, 0, fact));
        return events.getLast();
    }

    private Failure missing(Flow<?, ?, ?> flow) {
        return new FlowCheck<>(flow, events).missingResult().orElse(null);
    }

    private Failure wrong(Flow<?, ?, ?> flow) {
        return new FlowCheck<>(flow, events).wrongResult().orElse(null);
    }

    private static Topic<String, String> topic(String name) {
        Topic<String, String> topic = new Topic<>(name, 2, Serdes.String(), Serdes.String());
        topic.records = new ArrayList<>();
        return topic;
    }

    private static void write(Topic<String, String> topic, String... values) {
        for (String value : values) {
            topic.records.add(new ConsumerRecord<>(topic.name, 0, topic.records.size(), "key", value));
        }
    }
}
