package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** A producer separates a tiny record from a record that is too large for the topic. */
@Timeout(180)
class SplitKeepsTinyRecordTest {
    private static final String TOPIC = "letters";
    private static final int SPLITS_MAX = 100;

    @Test
    void testTinyRecordAfterLargeOne(@TempDir Path directory) throws Exception {
        try (SingleNode node = new SingleNode(directory)) {
            node.format();
            node.start();
            String address = SingleNode.HOST + ":" + node.directPort;
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
                NewTopic topic = new NewTopic(TOPIC, 1, (short) 1).configs(Map.of("max.message.bytes", "1000"));
                admin.createTopics(List.of(topic)).all().get();
            }
            // Both records must get into one batch, also on a busy machine.
            Map<String, Object> settings = Map.of("bootstrap.servers", address, "linger.ms", 2000);
            var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
            try {
                producer.send(new ProducerRecord<>(TOPIC, "a".repeat(2000)));
                Future<?> tiny = producer.send(new ProducerRecord<>(TOPIC, "b"));
                while (!tiny.isDone()) {
                    assertTrue(splits(producer) < SPLITS_MAX, "DEFECT: the producer splits two records in vain");
                    Thread.sleep(10);
                }
                tiny.get();
            } finally {
                producer.close(Duration.ZERO);
            }
        }
    }

    private static double splits(KafkaProducer<?, ?> producer) {
        return producer.metrics().values().stream().filter(it -> it.metricName().name().equals("batch-split-total"))
            .mapToDouble(it -> (double) it.metricValue()).sum();
    }
}
