package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** The controller can register and unregister a broker that was once an eligible leader of a deleted topic. */
@Timeout(300)
class ClearedEligibleLeaderBlocksRegistrationTest {
    private static final String TOPIC = "letters";
    private static final String MIN_ISR = "min.insync.replicas";

    private SingleNode controller;
    private SingleNode broker;
    private Admin admin;

    @BeforeEach
    @Timeout(300)
    void start(@TempDir Path first, @TempDir Path second) throws Exception {
        controller = new SingleNode(first);
        broker = new SingleNode(second);
        broker.join(controller);
        broker.set("initial.broker.registration.timeout.ms", "20000");
        for (SingleNode node : List.of(controller, broker)) {
            node.format();
            node.start();
        }
        admin = Admin.create(Map.of("bootstrap.servers", SingleNode.HOST + ":" + controller.directPort));
    }

    @AfterEach
    void stop() {
        admin.close();
        broker.close();
        controller.close();
    }

    @Test
    void testCrashAfterDeletion() throws Exception {
        clearEligibleLeader(new NewTopic(TOPIC, Map.of(0, List.of(0, 1))).configs(Map.of(MIN_ISR, "2")));
        broker.start();
        admin.deleteTopics(List.of(TOPIC)).all().get();
        broker.stop();
        // Without this file, the broker registers as it does after a kill.
        Files.delete(broker.logDirectory.resolve(".kafka_cleanshutdown"));

        assertDoesNotThrow(broker::start, "DEFECT: the controller fails at each registration of the broker");
    }

    @Test
    void testUnregistrationAfterDeletionOfDefaultTopic() throws Exception {
        clearEligibleLeader(new NewTopic(TOPIC, Map.of(0, List.of(1))));
        admin.deleteTopics(List.of(TOPIC)).all().get();

        assertDoesNotThrow(() -> admin.unregisterBroker(1).all().get(),
            "DEFECT: the controller fails to unregister the broker");
    }

    /** The broker stops, and is an eligible leader of the topic until an operator sets the minimum to 1. */
    private void clearEligibleLeader(NewTopic topic) throws Exception {
        admin.createTopics(List.of(topic)).all().get();
        broker.stop();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
            List.of(new AlterConfigOp(new ConfigEntry(MIN_ISR, "1"), AlterConfigOp.OpType.SET)))).all().get();
    }
}
