package kafka.server;

import org.apache.kafka.clients.Metadata.LeaderAndEpoch;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

class LeaderChangeFailsPollTest {
    private static final TopicPartition PARTITION = new TopicPartition("letters", 0);

    private SubscriptionState subscriptions;
    private boolean hasChanged;

    @Test
    void testPositionAwaitsValidationWhileRecordsAreDeserialized(@TempDir Path directory) throws Exception {
        try (SingleNode node = new SingleNode(directory)) {
            node.format();
            node.start();
            Map<String, Object> settings = Map.of("bootstrap.servers", "127.0.0.1:" + node.directPort,
                "group.protocol", "consumer", "auto.offset.reset", "earliest");
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), this::deserialize)) {
                producer.send(new ProducerRecord<>(PARTITION.topic(), "a")).get();
                subscriptions = (SubscriptionState) field(field(consumer, "delegate"), "subscriptions");
                consumer.assign(List.of(PARTITION));
                // After a validation, a consumer without a group may send its next fetch only in its next poll.
                int records = 0;
                for (int polls = 0; polls < 60 && records == 0; polls++) {
                    records =
                        assertDoesNotThrow(() -> consumer.poll(Duration.ofMillis(500)), "DEFECT: poll fails").count();
                }
                assertEquals(1, records);
            }
        }
    }

    /** Changes the partition's state once, as the background thread does when it learns of a new leader. */
    private byte[] deserialize(String topic, byte[] value) {
        if (!hasChanged) {
            hasChanged = true;
            var leader = (LeaderAndEpoch) assertDoesNotThrow(() ->
                field(subscriptions.position(PARTITION), "currentLeader"));
            subscriptions.seekUnvalidated(PARTITION, new SubscriptionState.FetchPosition(0, Optional.of(0), leader));
        }
        return value;
    }

    private static Object field(Object object, String name) throws ReflectiveOperationException {
        var field = object.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(object);
    }
}
