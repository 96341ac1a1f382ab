package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** All records stay readable if a former leader finishes its copy after the new leader has copied a longer segment. */
@Timeout(180)
class ShorterRemoteSegmentHidesRecordsTest {
    private static final TopicPartition PARTITION = new TopicPartition("letters", 0);
    private static final TopicPartition REMOTE_METADATA = new TopicPartition("__remote_log_metadata", 0);
    private static final CompletableFuture<Void> UPLOADED = new CompletableFuture<>();
    private static final CompletableFuture<Void> ANSWERED = new CompletableFuture<>();

    /** Answers late. As with a read from a blocking socket, an interrupt stays pending and does not end the wait. */
    public static class SlowTier extends RemoteTier {
        @Override
        public Optional<CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment, LogSegmentData data)
            throws RemoteStorageException {
            var result = super.copyLogSegmentData(segment, data);
            UPLOADED.complete(null);
            ANSWERED.join();
            return result;
        }
    }

    @Test
    void testLeaderChangesDuringCopy(@TempDir Path first, @TempDir Path second) throws Exception {
        try (SingleNode former = new SingleNode(first); SingleNode next = new SingleNode(second)) {
            next.join(former);
            // Each replica rolls its own segments. These sizes give one record in a segment, and two.
            start(former, SlowTier.class, 1 << 20);
            start(next, RemoteTier.class, 2_000_000);
            Map<String, Object> client = Map.of("bootstrap.servers", SingleNode.HOST + ":" + next.directPort);
            try (Admin admin = Admin.create(client)) {
                var topic = new NewTopic(PARTITION.topic(), Map.of(0, List.of(0, 1)));
                admin.createTopics(List.of(topic.configs(RemoteTier.TOPIC_SETTINGS))).all().get();
                send(client, 3);
                UPLOADED.get();
                var reordered = Optional.of(new NewPartitionReassignment(List.of(1, 0)));
                admin.alterPartitionReassignments(Map.of(PARTITION, reordered)).all().get();
                admin.electLeaders(ElectionType.PREFERRED, Set.of(PARTITION)).all().get();
                RemoteTier.awaitOffset(admin, PARTITION, OffsetSpec.earliestLocal(), 2);
                assertEquals(List.of(0L, 1L, 2L), readOffsets(client, 3), "Records are missing before the late copy");

                // Each of the two copies has an event for its start, and one for its end.
                ANSWERED.complete(null);
                RemoteTier.awaitOffset(admin, REMOTE_METADATA, OffsetSpec.latest(), 4);
                // The new leader applies those events before it finishes a further copy.
                send(client, 2);
                RemoteTier.awaitOffset(admin, PARTITION, OffsetSpec.earliestLocal(), 4);
                assertEquals(List.of(0L, 1L, 2L, 3L, 4L), readOffsets(client, 5), "DEFECT: the consumer skips records");
            } finally {
                ANSWERED.complete(null);
            }
        }
    }

    private static void start(SingleNode node, Class<? extends RemoteTier> store, int segmentBytes) throws Exception {
        RemoteTier.enable(node, store);
        node.set("log.segment.bytes", Integer.toString(segmentBytes));
        node.format();
        node.start();
    }

    private static void send(Map<String, Object> client, int records) throws Exception {
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(PARTITION.topic(), "x".repeat(700_000))).get();
            }
        }
    }

    private static List<Long> readOffsets(Map<String, Object> client, long end) {
        try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            List<Long> offsets = new ArrayList<>();
            while (consumer.position(PARTITION) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
            }
            return offsets;
        }
    }
}
