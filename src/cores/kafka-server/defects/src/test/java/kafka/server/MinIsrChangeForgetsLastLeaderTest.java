package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertNotNull;

/** A partition gets its last leader back, also if {@code min.insync.replicas} is set while that broker is down. */
@Timeout(300)
class MinIsrChangeForgetsLastLeaderTest {
    private static final String TOPIC = "letters";

    /** The setting is that of the topic, or the default of all brokers. */
    @ParameterizedTest
    @EnumSource(names = {"TOPIC", "BROKER"})
    void testChangeDuringRestart(ConfigResource.Type type, @TempDir Path first, @TempDir Path second) throws Exception {
        try (SingleNode controller = new SingleNode(first); SingleNode broker = new SingleNode(second)) {
            broker.join(controller);
            for (SingleNode node : List.of(controller, broker)) {
                node.format();
                node.start();
            }
            String address = SingleNode.HOST + ":" + controller.directPort;
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
                admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(1))))).all().get();
                broker.stop();
                // The value in effect is 1 already.
                var setting = new AlterConfigOp(new ConfigEntry("min.insync.replicas", "1"), AlterConfigOp.OpType.SET);
                var resource = new ConfigResource(type, type == ConfigResource.Type.TOPIC ? TOPIC : "");
                admin.incrementalAlterConfigs(Map.of(resource, List.of(setting))).all().get();
                broker.start();

                TopicPartitionInfo partition = describe(admin);
                for (int i = 0; i < 100 && partition.leader() == null; i++) {
                    Thread.sleep(100);
                    partition = describe(admin);
                }
                assertNotNull(partition.leader(), "DEFECT: the only replica is back, and does not lead " + partition);
            }
        }
    }

    private static TopicPartitionInfo describe(Admin admin) throws Exception {
        return admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions().get(0);
    }
}
