package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A broker that restarts with a failed directory creates no second log for a partition of that directory. */
@Timeout(180)
class OfflineLogAbortsMetadataUpdateTest {
    private static final String TOPIC = "letters";
    private static final int PARTITIONS = 3;

    @Test
    void testRestartWithinSession(@TempDir Path directory) throws Exception {
        try (SingleNode node = new SingleNode(directory)) {
            restartWithFailedDirectory(node, 0, directory);
        }
    }

    /** A restarted controller of 3.9 gives no broker a session, so 3.9 needs a controller that keeps running. */
    @Test
    void testRestartWhileControllerRuns(@TempDir Path first, @TempDir Path second) throws Exception {
        try (SingleNode controller = new SingleNode(first); SingleNode broker = new SingleNode(second)) {
            controller.set("broker.session.timeout.ms", "9000");
            controller.format();
            controller.start();
            broker.join(controller);
            restartWithFailedDirectory(broker, 1, second);
        }
    }

    private static void restartWithFailedDirectory(SingleNode node, int id, Path directory) throws Exception {
        Path failing = node.logDirectory;
        Path healthy = directory.resolve("healthy");
        // The stopped broker stays the leader until its session expires, as after a crash.
        node.set("controlled.shutdown.enable", "false");
        node.set("metadata.log.dir", directory.resolve("metadata").toString());
        node.set("log.dirs", failing + "," + healthy);
        node.format();
        // The first start has one directory, which therefore gets all partitions.
        node.set("log.dirs", failing.toString());
        node.start();
        try (Admin admin = Admin.create(settings(node))) {
            List<Integer> replicas = List.of(id);
            admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, replicas, 1, replicas, 2, replicas)))).all().get();
        }
        appendToEachPartition(node, 0);
        node.stop();

        Path saved = Files.move(failing, directory.resolve("saved"));
        Files.createFile(failing);
        node.set("log.dirs", failing + "," + healthy);
        node.start();
        node.stop();
        // With such logs, the next start would halt the JVM.
        assertEquals(List.of(), List.of(healthy.toFile().list((parent, name) -> name.startsWith(TOPIC))),
            "DEFECT: partitions of the failed directory have a second log");

        Files.delete(failing);
        Files.move(saved, failing);
        node.start();
        appendToEachPartition(node, 1);
    }

    private static Map<String, Object> settings(SingleNode node) {
        return Map.of("bootstrap.servers", SingleNode.HOST + ":" + node.directPort);
    }

    private static void appendToEachPartition(SingleNode node, long expectedOffset) throws Exception {
        try (var producer = new KafkaProducer<>(settings(node), new StringSerializer(), new StringSerializer())) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                var record = new ProducerRecord<>(TOPIC, partition, "key", "value");
                assertEquals(expectedOffset, producer.send(record).get().offset());
            }
        }
    }
}
