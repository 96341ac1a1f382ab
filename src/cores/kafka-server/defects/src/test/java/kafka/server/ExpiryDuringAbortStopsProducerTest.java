package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A producer can go on after a successful abort, also if a batch has expired during that abort. */
@Timeout(180)
class ExpiryDuringAbortStopsProducerTest {
    private static final TopicPartition PARTITION = new TopicPartition("letters", 0);

    @Test
    void testNextTransaction(@TempDir Path directory) throws Exception {
        try (Proxy proxy = new Proxy(); SingleNode node = new SingleNode(directory, proxy.port())) {
            node.set("transaction.state.log.num.partitions", "1");
            node.set("transaction.state.log.replication.factor", "1");
            node.set("transaction.state.log.min.isr", "1");
            node.format();
            node.start();
            useOldTransactions(node.directPort);
            proxy.forwardTo(node.proxiedPort);
            try (var producer = producer(proxy.port())) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(record("a")).get();

                proxy.loseRequests();
                double earlierRetries = retries(producer);
                var expiring = producer.send(record("b"), (metadata, error) -> proxy.heal());
                while (retries(producer) == earlierRetries) {
                    Thread.sleep(10);
                }
                producer.abortTransaction();
                var failure = assertThrows(ExecutionException.class, expiring::get);
                assertInstanceOf(TimeoutException.class, failure.getCause());

                assertDoesNotThrow(producer::beginTransaction, "DEFECT: the producer is unusable after its abort");
                producer.send(record("c")).get();
                producer.commitTransaction();
            }
            assertEquals(List.of("c"), readUpTo("c", node.directPort));
        }
    }

    private static void useOldTransactions(int port) throws Exception {
        String feature = "transaction.version";
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", SingleNode.HOST + ":" + port))) {
            var downgrade = Map.of(feature, new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE));
            while (admin.describeFeatures().featureMetadata().get().finalizedFeatures().containsKey(feature)) {
                admin.updateFeatures(downgrade, new UpdateFeaturesOptions()).all().get();
            }
        }
    }

    private static double retries(KafkaProducer<?, ?> producer) {
        return producer.metrics().values().stream().filter(it -> it.metricName().name().equals("record-retry-total"))
            .mapToDouble(it -> (double) it.metricValue()).sum();
    }

    private static KafkaProducer<String, String> producer(int port) {
        Map<String, Object> settings = Map.of("bootstrap.servers", SingleNode.HOST + ":" + port,
            "transactional.id", "writer", "request.timeout.ms", 2000, "delivery.timeout.ms", 7000);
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
