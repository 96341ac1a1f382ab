package kafka.server;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A commit includes each record that was sent before it, wherever the sender thread pauses. */
@Timeout(180)
class CommitOvertakesSendTest {
    private static final TopicPartition PARTITION = new TopicPartition("letters", 0);
    private static final int PAUSE_MS = 2000;

    @Test
    void testSendAndCommitWhileSenderPauses(@TempDir Path directory) throws Exception {
        try (SingleNode node = new SingleNode(directory)) {
            node.set("transaction.state.log.num.partitions", "1");
            node.set("transaction.state.log.replication.factor", "1");
            node.set("transaction.state.log.min.isr", "1");
            node.format();
            node.start();
            try (var producer = producer(node.directPort)) {
                PausingSet batches = replaceIncompleteBatches(producer);
                producer.initTransactions();

                producer.beginTransaction();
                producer.send(record("a"), (metadata, error) -> batches.pausesOnce = true).get();
                batches.paused.await();
                var last = producer.send(record("b"));
                producer.commitTransaction();

                producer.beginTransaction();
                producer.send(record("aborted")).get();
                producer.abortTransaction();

                producer.beginTransaction();
                producer.send(record("c")).get();
                producer.commitTransaction();
                last.get();
            }
            assertEquals(List.of("a", "b", "c"), readUpTo("c", node.directPort),
                "DEFECT: a record is missing, although its send and its commit have succeeded");
        }
    }

    /** Delays the sender thread after its check for incomplete batches, as a scheduler can. It changes no result. */
    @SuppressWarnings("serial")
    private static final class PausingSet extends HashSet<Object> {
        final CountDownLatch paused = new CountDownLatch(1);
        volatile boolean pausesOnce;

        @Override
        public synchronized boolean isEmpty() {
            boolean isEmpty = super.isEmpty();
            if (pausesOnce) {
                pausesOnce = false;
                paused.countDown();
                // The wait releases the lock of this set, so it equals a pause just after the caller has returned.
                assertDoesNotThrow(() -> wait(PAUSE_MS));
            }
            return isEmpty;
        }
    }

    private static PausingSet replaceIncompleteBatches(Object producer) throws ReflectiveOperationException {
        Object accumulator = field(producer, "accumulator").get(producer);
        Object incomplete = field(accumulator, "incomplete").get(accumulator);
        PausingSet batches = new PausingSet();
        field(incomplete, "incomplete").set(incomplete, batches);
        return batches;
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static KafkaProducer<String, String> producer(int port) {
        Map<String, Object> settings = Map.of("bootstrap.servers", SingleNode.HOST + ":" + port,
            "transactional.id", "writer");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static ProducerRecord<String, String> record(String value) {
        return new ProducerRecord<>(PARTITION.topic(), PARTITION.partition(), null, value);
    }

    private static List<String> readUpTo(String last, int port) {
        Map<String, Object> settings = Map.of("bootstrap.servers", SingleNode.HOST + ":" + port,
            "isolation.level", "read_committed");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            List<String> values = new ArrayList<>();
            while (!values.contains(last)) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
            return values;
        }
    }
}
