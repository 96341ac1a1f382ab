package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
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

import static org.junit.jupiter.api.Assertions.assertEquals;

/** An idempotent producer writes its records once and in order, also if the leader refuses its first batch. */
@Timeout(180)
class FirstBatchIsOvertakenTest {
    private static final TopicPartition PARTITION = new TopicPartition("letters", 0);
    private static final String MINIMUM = "min.insync.replicas";

    @Test
    void testPartitionWithRecords(@TempDir Path first, @TempDir Path second) throws Exception {
        try (Proxy proxy = new Proxy(); SingleNode leader = new SingleNode(first, proxy.port());
             SingleNode follower = new SingleNode(second)) {
            follower.join(leader);
            for (SingleNode node : List.of(leader, follower)) {
                node.format();
                node.start();
            }
            proxy.forwardTo(leader.proxiedPort);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", SingleNode.HOST + ":" + leader.directPort));
                 var other = producer(leader.directPort); var producer = producer(proxy.port())) {
                var topic = new NewTopic(PARTITION.topic(), Map.of(0, List.of(0, 1))).configs(Map.of(MINIMUM, "2"));
                admin.createTopics(List.of(topic)).all().get();
                other.send(record("x")).get();
                follower.stop();
                // The producer gets its id, its connection and the metadata before the fault.
                producer.partitionsFor(PARTITION.topic());
                producer.send(new ProducerRecord<>("elsewhere", "")).get();

                proxy.loseResponses();
                var refused = producer.send(record("a"));
                Thread.sleep(1000);
                // The faulty connection stays silent, and the next one works.
                proxy.heal();
                acceptOneReplica(admin);
                other.send(record("y")).get();
                producer.send(record("b")).get();
                refused.get();
                other.send(record("z")).get();
            }
            List<String> values = readUpTo("z", leader.directPort);
            values.removeAll(List.of("x", "y", "z"));
            assertEquals(List.of("a", "b"), values, "DEFECT: a record is in the log twice, and before an earlier one");
        }
    }

    /** Has the effect of the follower's return, and takes less time. */
    private static void acceptOneReplica(Admin admin) throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, PARTITION.topic());
        var change = new AlterConfigOp(new ConfigEntry(MINIMUM, "1"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
    }

    private static KafkaProducer<String, String> producer(int port) {
        Map<String, Object> settings = Map.of("bootstrap.servers", SingleNode.HOST + ":" + port,
            "request.timeout.ms", 8000);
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
