package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A replica that starts from the remote tier knows the transactions that are open at its first local offset. */
@Timeout(180)
class RemoteProducerSnapshotIsDeletedTest {
    private static final TopicPartition PARTITION = new TopicPartition("letters", 0);
    private static final List<String> COMMITTED = List.of("committed");

    @Test
    void testAbortedTransactionSpansTwoSegments(@TempDir Path first, @TempDir Path second) throws Exception {
        try (SingleNode leader = new SingleNode(first); SingleNode added = new SingleNode(second)) {
            added.join(leader);
            for (SingleNode node : List.of(leader, added)) {
                RemoteTier.enable(node, RemoteTier.class);
                node.set("log.segment.bytes", "1048576");
                node.set("transaction.state.log.num.partitions", "1");
                node.set("transaction.state.log.replication.factor", "1");
                node.set("transaction.state.log.min.isr", "1");
                node.format();
            }
            leader.start();
            Map<String, Object> settings = Map.of("bootstrap.servers", address(leader), "transactional.id", "writer");
            try (Admin admin = Admin.create(settings);
                 var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                var topic = new NewTopic(PARTITION.topic(), 1, (short) 1).configs(RemoteTier.TOPIC_SETTINGS);
                admin.createTopics(List.of(topic)).all().get();
                producer.initTransactions();
                producer.beginTransaction();
                for (String key : List.of("aborted and remote", "aborted and local")) {
                    producer.send(new ProducerRecord<>(PARTITION.topic(), key, "x".repeat(700_000))).get();
                }
                producer.abortTransaction();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(PARTITION.topic(), "committed", "x")).get();
                producer.commitTransaction();
                RemoteTier.awaitOffset(admin, PARTITION, OffsetSpec.earliestLocal(), 1);
                assertEquals(COMMITTED, readCommitted(leader), "The first leader returns an aborted record");

                added.start();
                var reassignment = Optional.of(new NewPartitionReassignment(List.of(1)));
                admin.alterPartitionReassignments(Map.of(PARTITION, reassignment)).all().get();
                while (Files.exists(leader.logDirectory.resolve(PARTITION.toString()))) {
                    Thread.sleep(100);
                }
                assertEquals(COMMITTED, readCommitted(added), "DEFECT: the consumer gets an aborted record");
            }
        }
    }

    private static String address(SingleNode node) {
        return SingleNode.HOST + ":" + node.directPort;
    }

    private static List<String> readCommitted(SingleNode node) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address(node), "isolation.level", "read_committed");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            List<String> keys = new ArrayList<>();
            while (!keys.contains("committed")) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> keys.add(record.key()));
            }
            return keys;
        }
    }
}
