package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.serialization.StringDeserializer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** The only member with the consumer protocol joins its group again after its session has expired. */
@Timeout(180)
class ExpelledMemberGetsFatalErrorTest {
    @Test
    void testMemberReturnsToDowngradedGroup(@TempDir Path directory) throws Exception {
        try (Proxy proxy = new Proxy(); SingleNode node = new SingleNode(directory, proxy.port())) {
            node.set("offsets.topic.num.partitions", "1");
            node.set("offsets.topic.replication.factor", "1");
            node.set("group.consumer.min.heartbeat.interval.ms", "200");
            node.set("group.consumer.heartbeat.interval.ms", "200");
            node.set("group.consumer.min.session.timeout.ms", "4000");
            node.set("group.consumer.session.timeout.ms", "4000");
            node.set("group.initial.rebalance.delay.ms", "0");
            node.format();
            node.start();
            proxy.forwardTo(node.proxiedPort);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", SingleNode.HOST + ":" + node.directPort));
                var classic = member(node.directPort, "classic")) {
                admin.createTopics(List.of(new NewTopic("topic", 2, (short) 1))).all().get();
                awaitPartitionForEach(List.of(classic));
                try (var migrated = member(proxy.port(), "consumer")) {
                    var members = List.of(classic, migrated);
                    awaitPartitionForEach(members);
                    proxy.loseRequests();
                    awaitType(admin, GroupType.CLASSIC, members);
                    proxy.heal();
                    assertDoesNotThrow(() -> awaitType(admin, GroupType.CONSUMER, members),
                        "DEFECT: the member fails, and does not join again");
                    awaitPartitionForEach(members);
                }
            }
        }
    }

    private static void awaitType(Admin admin, GroupType type, List<KafkaConsumer<String, String>> members)
        throws Exception {
        while (admin.listGroups().all().get().stream().noneMatch(group -> group.type().equals(Optional.of(type)))) {
            members.forEach(member -> member.poll(Duration.ofMillis(100)));
        }
    }

    private static KafkaConsumer<String, String> member(int port, String protocol) {
        Map<String, Object> settings = Map.of("bootstrap.servers", SingleNode.HOST + ":" + port,
            "group.id", "group", "group.protocol", protocol, "request.timeout.ms", 3000);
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
