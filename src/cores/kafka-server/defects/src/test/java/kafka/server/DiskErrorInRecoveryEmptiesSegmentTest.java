package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A log keeps its synced records if the broker cannot write a file during the recovery. */
@Timeout(180)
class DiskErrorInRecoveryEmptiesSegmentTest {
    private static final TopicPartition PARTITION = new TopicPartition("letters", 0);
    private static final int RECORDS = 10;

    @Test
    void testProducerSnapshotCannotBeWritten(@TempDir Path directory) throws Exception {
        try (SingleNode node = new SingleNode(directory)) {
            Map<String, Object> client = Map.of("bootstrap.servers", SingleNode.HOST + ":" + node.directPort);
            // A broker halts the JVM when its last directory fails, so the recovery gets a spare one.
            // The spare comes first, because a shutdown unlocks no directory after a failed one.
            String withSpare = directory.resolve("spare") + "," + node.logDirectory;
            node.set("metadata.log.dir", directory.resolve("metadata").toString());
            node.set("log.dirs", withSpare);
            node.format();
            node.set("log.dirs", node.logDirectory.toString());
            node.start();
            try (Admin admin = Admin.create(client);
                 var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
                admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 1))).all().get();
                for (int i = 0; i < RECORDS; i++) {
                    producer.send(new ProducerRecord<>(PARTITION.topic(), "record " + i)).get();
                }
            }
            node.stop();

            // After a crash, these two files would be missing.
            Path snapshot = node.logDirectory.resolve(String.format("%s/%020d.snapshot", PARTITION, RECORDS));
            Files.delete(snapshot);
            Files.delete(node.logDirectory.resolve(".kafka_cleanshutdown"));
            // A directory in the place of the snapshot causes an IOException, as a full disk does.
            Files.createDirectory(snapshot);
            node.set("log.dirs", withSpare);
            node.start();
            node.stop();

            Files.delete(snapshot);
            node.start();
            try (Admin admin = Admin.create(client)) {
                var end = admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest())).partitionResult(PARTITION).get();
                assertEquals(RECORDS, end.offset(), "DEFECT: the recovery has deleted intact records");
            }
        }
    }
}
