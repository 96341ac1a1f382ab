package shop;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import kraftbed.application.Database;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;

/** Correct applications beside those of the example. Each test must pass. */
class CorrectTest {
    @KraftbedTest
    void commitsOffsetsInItsTransaction(Testbed bed) {
        bed.application("Copier", () -> Loop.run(Loop.withTransactions(), (loop, records) -> {
            Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
            loop.producer().beginTransaction();
            for (ConsumerRecord<String, String> record : records) {
                loop.send(record);
                next.put(new TopicPartition("in", record.partition()), new OffsetAndMetadata(record.offset() + 1));
            }
            loop.producer().sendOffsetsToTransaction(next, loop.consumer().groupMetadata());
            loop.producer().commitTransaction();
        }));
        bed.exactlyOnce(Loop.input(bed), bed.topic("out", 3)).inOrderForEachKey();
    }

    @KraftbedTest(brokers = 1)
    void writesRowsByTheirIds(Testbed bed) {
        Database payments = bed.database("payments");
        bed.application("Payments", () -> Loop.run(Map.of("group.protocol", "consumer"), (loop, records) -> {
            records.forEach(record -> payments.put("payment of " + record.value(), record.value()));
            loop.consumer().commitSync();
        }));
        bed.exactlyOnce(Loop.input(bed), payments).inOrderForEachKey();
    }

    @KraftbedTest(brokers = 1)
    void countsWithTheGroupsOfStreams(Testbed bed) {
        countWith(bed, "processing.guarantee=exactly_once_v2\ngroup.protocol=streams");
    }

    static void countWith(Testbed bed, String settings) {
        bed.application(OrderCounts.class, "settings")
            .file("settings", "application.id=counts\nbootstrap.servers=kafka:9092\n" + settings);
        var orders = bed.topic("orders", 3).input(n -> "customer " + n % 7, n -> "order " + n);
        var counts = bed.topic("counts", 3, Serdes.String(), Serdes.Long());
        bed.afterFaults(() -> assertEquals(
            orders.records().stream().collect(groupingBy(order -> order.key(), counting())), counts.lastValues()));
    }
}
