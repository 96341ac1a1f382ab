package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** A broker starts after a crash, also if the broker was once an eligible leader of a topic that is now deleted. */
@Timeout(300)
class ClearedEligibleLeaderBlocksRegistrationTest {
    private static final String TOPIC = "letters";
    private static final String MIN_ISR = "min.insync.replicas";

    @Test
    void testCrashAfterDeletion(@TempDir Path first, @TempDir Path second) throws Exception {
        try (SingleNode controller = new SingleNode(first); SingleNode broker = new SingleNode(second)) {
            broker.join(controller);
            broker.set("initial.broker.registration.timeout.ms", "20000");
            for (SingleNode node : List.of(controller, broker)) {
                node.format();
                node.start();
            }
            String address = SingleNode.HOST + ":" + controller.directPort;
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
                NewTopic topic = new NewTopic(TOPIC, Map.of(0, List.of(0, 1))).configs(Map.of(MIN_ISR, "2"));
                admin.createTopics(List.of(topic)).all().get();
                // The broker becomes an eligible leader, until an operator lowers the minimum to allow writes again.
                broker.stop();
                admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                    List.of(new AlterConfigOp(new ConfigEntry(MIN_ISR, "1"), AlterConfigOp.OpType.SET)))).all().get();
                broker.start();
                admin.deleteTopics(List.of(TOPIC)).all().get();
            }
            broker.stop();
            // Without this file, the broker registers as it does after a kill.
            Files.delete(broker.logDirectory.resolve(".kafka_cleanshutdown"));

            assertDoesNotThrow(broker::start, "DEFECT: the controller fails at each registration of the broker");
        }
    }
}
