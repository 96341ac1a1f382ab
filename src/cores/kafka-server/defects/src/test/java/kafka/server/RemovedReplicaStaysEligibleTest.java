package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A removed replica has no part in later elections. Before each test, a partition on brokers 0 and 1 has one record.
 * Before 4.3, a reassignment waits for all its target replicas, so only the test with a single target applies.
 */
@Timeout(300)
class RemovedReplicaStaysEligibleTest {
    private static final TopicPartition PARTITION = new TopicPartition("letters", 0);

    private final List<SingleNode> brokers = new ArrayList<>();
    private Proxy newLeader;
    private Admin admin;

    @BeforeEach
    @Timeout(300)
    void start(@TempDir Path directory) throws Exception {
        for (int id = 0; id < 3; id++) {
            brokers.add(new SingleNode(Files.createDirectory(directory.resolve("broker" + id))));
        }
        newLeader = new Proxy();
        newLeader.forwardTo(brokers.get(2).proxiedPort);
        brokers.get(1).join(brokers.get(0), brokers.get(1).proxiedPort);
        brokers.get(2).join(brokers.get(0), newLeader.port());
        brokers.get(2).set("node.id", "2");
        for (SingleNode node : brokers) {
            node.format();
            node.start();
        }
        admin = Admin.create(Map.of("bootstrap.servers", address()));
        NewTopic topic = new NewTopic(PARTITION.topic(), Map.of(0, List.of(0, 1)));
        admin.createTopics(List.of(topic.configs(Map.of("min.insync.replicas", "2")))).all().get();
        send("acknowledged");
    }

    @AfterEach
    void stop() throws Exception {
        admin.close();
        Collections.reverse(brokers);
        brokers.forEach(SingleNode::close);
        newLeader.close();
    }

    @Test
    void testReplicaThatIsAddedAgainMustCatchUp() throws Exception {
        brokers.get(1).stop();
        moveTo(1, 2);
        // The proxy keeps broker 0 behind, as the copying of a large partition does.
        newLeader.loseResponses();
        reassign(1, 2, 0);
        brokers.get(2).stop();
        newLeader.heal();
        brokers.get(2).start();
        brokers.get(1).start();
        await(() -> partition().isr().size() == 3);
        send("last");

        assertEquals(List.of("acknowledged", "last"), readUpTo("last"), "DEFECT: the partition has lost its records");
    }

    @Test
    void testLastKnownLeaderReturnsAfterUncleanShutdown() throws Exception {
        brokers.get(1).stop();
        moveTo(1, 2);
        assertLeaderAfterCrashOf(brokers.subList(1, 3));
    }

    @Test
    void testSingleTargetReturnsAfterUncleanShutdown() throws Exception {
        moveTo(1);
        assertLeaderAfterCrashOf(brokers.subList(1, 2));
    }

    private void assertLeaderAfterCrashOf(List<SingleNode> replicas) throws Exception {
        replicas.forEach(SingleNode::stop);
        await(() -> !hasLeader());
        for (SingleNode node : replicas) {
            // Without this file, the broker registers as it does after a kill.
            Files.delete(node.logDirectory.resolve(".kafka_cleanshutdown"));
            node.start();
        }
        // The controller elects when it unfences a broker, so this only waits for the brokers' metadata.
        for (int tries = 0; tries < 50 && !hasLeader(); tries++) {
            Thread.sleep(100);
        }

        assertTrue(hasLeader(), "DEFECT: all brokers are up, and no leader is elected: " + partition());
    }

    /** Returns when broker 0 has deleted its log. */
    private void moveTo(Integer... target) throws Exception {
        reassign(target);
        await(() -> Files.notExists(brokers.get(0).logDirectory.resolve(PARTITION.toString())));
    }

    private void reassign(Integer... target) throws Exception {
        var reassignment = Optional.of(new NewPartitionReassignment(List.of(target)));
        admin.alterPartitionReassignments(Map.of(PARTITION, reassignment)).all().get();
    }

    private boolean hasLeader() throws Exception {
        var leader = partition().leader();
        return leader != null && leader.id() >= 0;
    }

    private TopicPartitionInfo partition() throws Exception {
        var topics = admin.describeTopics(List.of(PARTITION.topic())).allTopicNames().get();
        return topics.get(PARTITION.topic()).partitions().get(0);
    }

    private void send(String value) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", address(), "acks", "all");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(PARTITION.topic(), value)).get();
        }
    }

    private List<String> readUpTo(String last) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address(), "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            List<String> values = new ArrayList<>();
            while (!values.contains(last)) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
            return values;
        }
    }

    private String address() {
        return SingleNode.HOST + ":" + brokers.get(0).directPort;
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(50);
        }
    }
}
