package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import org.junit.jupiter.api.AfterEach;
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
import java.util.concurrent.Callable;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A broker that returns with an empty disk does not lead while an eligible replica has the acknowledged records. */
@Timeout(300)
class DirectoryAssignmentErasesEligibleLeadersTest {
    private static final TopicPartition PARTITION = new TopicPartition("letters", 0);

    private final List<SingleNode> brokers = new ArrayList<>();
    private Admin admin;

    @Test
    void testEligibleReplicaLeadsAfterTheLastLeaderGetsANewDisk(@TempDir Path directory) throws Exception {
        startCluster(directory);
        NewTopic topic = new NewTopic(PARTITION.topic(), Map.of(0, List.of(1, 2)));
        admin.createTopics(List.of(topic.configs(Map.of("min.insync.replicas", "2")))).all().get();
        send("acknowledged");
        SingleNode leader = brokers.get(1);
        SingleNode follower = brokers.get(2);
        follower.stop();
        leader.stop();
        await(() -> partition().elr().size() == 2);

        Files.move(leader.logDirectory, directory.resolve("old disk"));
        leader.format();
        leader.start();
        // The broker reports its new directory within this time. No admin call shows that report.
        for (int tries = 0; tries < 50 && !partition().elr().isEmpty(); tries++) {
            Thread.sleep(100);
        }
        follower.start();
        await(() -> partition().isr().size() == 2);
        send("last");

        assertEquals(List.of("acknowledged", "last"), readUpTo("last"), "DEFECT: the partition has lost its records");
    }

    @AfterEach
    void stop() {
        admin.close();
        Collections.reverse(brokers);
        brokers.forEach(SingleNode::close);
    }

    private void startCluster(Path directory) throws Exception {
        for (int id = 0; id < 3; id++) {
            SingleNode node = new SingleNode(Files.createDirectory(directory.resolve("broker" + id)));
            if (id > 0) {
                node.join(brokers.get(0));
                node.set("node.id", Integer.toString(id));
            }
            brokers.add(node);
            node.format();
            node.start();
        }
        admin = Admin.create(Map.of("bootstrap.servers", address()));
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
