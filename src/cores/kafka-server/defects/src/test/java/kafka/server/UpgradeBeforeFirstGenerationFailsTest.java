package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** Members with different group protocols can start at the same time. */
@Timeout(180)
class UpgradeBeforeFirstGenerationFailsTest {
    @Test
    void testMemberJoinsDuringFirstRebalance(@TempDir Path directory) throws Exception {
        try (SingleNode node = new SingleNode(directory)) {
            node.set("offsets.topic.num.partitions", "1");
            node.set("offsets.topic.replication.factor", "1");
            node.set("group.consumer.min.heartbeat.interval.ms", "200");
            node.set("group.consumer.heartbeat.interval.ms", "200");
            // The default of 3 seconds can be too short for a busy machine.
            node.set("group.initial.rebalance.delay.ms", "6000");
            node.format();
            node.start();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", SingleNode.HOST + ":" + node.directPort));
                var classic = member(node.directPort, "classic")) {
                admin.createTopics(List.of(new NewTopic("topic", 2, (short) 1))).all().get();
                while (!hasMember(admin)) {
                    classic.poll(Duration.ofMillis(100));
                }
                try (var migrated = member(node.directPort, "consumer")) {
                    assertDoesNotThrow(() -> awaitPartitionForEach(List.of(classic, migrated)),
                        "DEFECT: the member cannot join");
                }
            }
        }
    }

    private static boolean hasMember(Admin admin) throws Exception {
        return !admin.listGroups().valid().get().isEmpty()
            && !admin.describeConsumerGroups(List.of("group")).all().get().get("group").members().isEmpty();
    }

    private static KafkaConsumer<String, String> member(int port, String protocol) {
        Map<String, Object> settings = Map.of("bootstrap.servers", SingleNode.HOST + ":" + port,
            "group.id", "group", "group.protocol", protocol);
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("topic"));
        return consumer;
    }

    private static void awaitPartitionForEach(List<KafkaConsumer<String, String>> members) {
        do {
            members.forEach(member -> member.poll(Duration.ofMillis(50)));
        } while (members.stream().anyMatch(member -> member.assignment().isEmpty()));
    }
}
