package shop;

import java.util.Map;
import kraftbed.application.Database;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Applications that live on after a failure. Only the first two tests must pass. */
class ErrorPathsTest {
    /** Many of its polls are further apart than the interval that holds during a stall. */
    @KraftbedTest(brokers = 1)
    void isSlowAndBacksOff(Testbed bed) {
        Database rows = bed.database("rows");
        bed.application("Slow", () -> Loop.run(Map.of(), (loop, records) -> {
            for (ConsumerRecord<String, String> record : records) {
                Thread.sleep(150);
                while (!stores(rows, record)) {
                    Thread.sleep(5000);
                }
            }
            commitIfPossible(loop);
        }));
        bed.exactlyOnce(Loop.input(bed), rows);
    }

    @KraftbedTest(brokers = 1)
    void neverGivesUpASend(Testbed bed) {
        bed.application("Copier", () -> Loop.run(Map.of("delivery.timeout.ms", Integer.MAX_VALUE), (loop, records) -> {
            loop.sendAndWait(records);
            commitIfPossible(loop);
        }));
        bed.atLeastOnce(Loop.input(bed), bed.topic("out", 3));
    }

    @KraftbedTest(brokers = 1)
    void takesAFlushForSuccess(Testbed bed) {
        bed.application("Copier", () -> Loop.run(Map.of(), (loop, records) -> {
            records.forEach(loop::send);
            loop.producer().flush();
            loop.consumer().commitSync();
        }));
        bed.atLeastOnce(Loop.input(bed), bed.topic("out", 3));
    }

    @KraftbedTest(brokers = 1)
    void rewindsOnlyTheFailedPartition(Testbed bed) {
        Database rows = bed.database("rows");
        bed.application("Store", () -> Loop.run(Map.of(), (loop, records) -> {
            for (ConsumerRecord<String, String> record : records) {
                if (!stores(rows, record)) {
                    loop.consumer().seek(new TopicPartition("in", record.partition()), record.offset());
                    break;
                }
            }
            commitIfPossible(loop);
        }));
        bed.atLeastOnce(Loop.input(bed), rows);
    }

    private static boolean stores(Database rows, ConsumerRecord<String, String> record) {
        try {
            rows.put(record.value(), record.value());
            return true;
        } catch (Database.Unavailable e) {
            return false;
        }
    }

    private static void commitIfPossible(Loop loop) {
        try {
            loop.consumer().commitSync();
        } catch (KafkaException e) {
            System.err.println("a later commit makes up for " + e);
        }
    }
}
