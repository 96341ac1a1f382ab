package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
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
import java.util.Set;
import java.util.function.Predicate;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A replica that is in sync has all acknowledged records, also after it has lost power just after a roll. */
@Timeout(180)
class PowerLossAtRollLeavesHoleTest {
    private static final TopicPartition PARTITION = new TopicPartition("letters", 0);

    @Test
    void testOneOfTwoReplicasLosesPower(@TempDir Path first, @TempDir Path second) throws Exception {
        try (SingleNode survivor = new SingleNode(first); SingleNode victim = new SingleNode(second)) {
            victim.join(survivor);
            for (SingleNode node : List.of(survivor, victim)) {
                node.format();
                node.start();
            }
            Map<String, Object> client = Map.of("bootstrap.servers", SingleNode.HOST + ":" + survivor.directPort);
            try (Admin admin = Admin.create(client)) {
                admin.createTopics(List.of(new NewTopic(PARTITION.topic(), Map.of(0, List.of(1, 0)))
                    .configs(Map.of("min.insync.replicas", "2", "retention.ms", "-1")))).all().get();
                writeAndLosePower(client, victim);
                await(admin, partition -> partition.isr().size() == 1);
                victim.start();
                await(admin, partition -> partition.isr().size() == 2);
                admin.electLeaders(ElectionType.PREFERRED, Set.of(PARTITION)).all().get();
                await(admin, partition -> partition.leader().id() == 1);
            }
            assertEquals(List.of("a", "b", "c"), read(client), "DEFECT: the leader lacks an acknowledged record");
        }
    }

    /** Leaves the files that a power loss can leave between a roll and the flush in the background. */
    private static void writeAndLosePower(Map<String, Object> client, SingleNode node) throws Exception {
        Path rolled = node.logDirectory.resolve(PARTITION + "/00000000000000000000.log");
        Path active = rolled.resolveSibling("00000000000000000002.log");
        Path syncs = node.logDirectory.resolveSibling("syncs.jfr");
        byte[] writtenBack;
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
             Recording recording = new Recording()) {
            producer.send(new ProducerRecord<>(PARTITION.topic(), 0, 0L, null, "a")).get();
            writtenBack = Files.readAllBytes(rolled);
            recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
            recording.start();
            producer.send(new ProducerRecord<>(PARTITION.topic(), 0, 0L, null, "b")).get();
            // This record is more than segment.ms younger, so the log rolls.
            producer.send(new ProducerRecord<>(PARTITION.topic(), "c")).get();
            recording.stop();
            recording.dump(syncs);
        }
        node.stop();

        assertTrue(Files.exists(active), "The log has rolled");
        Files.write(active, new byte[0]);
        if (RecordingFile.readAllEvents(syncs).stream().noneMatch(sync ->
                rolled.toString().equals(sync.getString("path"))
                && !sync.getThread().getJavaName().contains("kafka-scheduler"))) {
            Files.write(rolled, writtenBack);
        }
        for (String name : List.of(".kafka_cleanshutdown", "recovery-point-offset-checkpoint")) {
            Files.delete(node.logDirectory.resolve(name));
        }
    }

    private static void await(Admin admin, Predicate<TopicPartitionInfo> condition) throws Exception {
        while (!condition.test(admin.describeTopics(List.of(PARTITION.topic())).allTopicNames().get()
                .get(PARTITION.topic()).partitions().get(0))) {
            Thread.sleep(100);
        }
    }

    private static List<String> read(Map<String, Object> client) {
        try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            List<String> values = new ArrayList<>();
            while (!values.contains("c")) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
            return values;
        }
    }
}
