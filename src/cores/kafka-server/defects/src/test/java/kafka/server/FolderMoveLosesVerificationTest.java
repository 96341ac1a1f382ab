package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** A transaction's first send succeeds, also if the partition moves to another log directory meanwhile. */
@Timeout(300)
class FolderMoveLosesVerificationTest {
    private static final String TOPIC = "letters";
    private static final CompletableFuture<Void> VERIFICATION_ARRIVED = new CompletableFuture<>();
    private static final CompletableFuture<Void> MOVE_ENDED = new CompletableFuture<>();

    /** Only delays the leader's request to the transaction coordinator. */
    public static class SlowAuthorizer extends StandardAuthorizer {
        @Override
        public List<AuthorizationResult> authorize(AuthorizableRequestContext context, List<Action> actions) {
            if (context.requestType() == ApiKeys.ADD_PARTITIONS_TO_TXN.id) {
                VERIFICATION_ARRIVED.complete(null);
                MOVE_ENDED.join();
            }
            return super.authorize(context, actions);
        }
    }

    @Test
    void testMoveDuringVerification(@TempDir Path directory) throws Exception {
        try (SingleNode node = new SingleNode(directory)) {
            Path second = directory.resolve("second");
            node.set("log.dirs", node.logDirectory + "," + second);
            node.set("authorizer.class.name", SlowAuthorizer.class.getName());
            node.set("super.users", "User:ANONYMOUS");
            node.set("transaction.state.log.num.partitions", "1");
            node.set("transaction.state.log.replication.factor", "1");
            node.set("transaction.state.log.min.isr", "1");
            node.format();
            node.start();
            String address = SingleNode.HOST + ":" + node.directPort;
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address));
                 var producer = new KafkaProducer<>(Map.of("bootstrap.servers", address, "transactional.id", "writer"),
                     new StringSerializer(), new StringSerializer())) {
                admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
                producer.initTransactions();
                producer.beginTransaction();
                Future<?> send = producer.send(new ProducerRecord<>(TOPIC, "a"));
                try {
                    VERIFICATION_ARRIVED.get(60, TimeUnit.SECONDS);
                    move(admin, Files.exists(second.resolve(TOPIC + "-0")) ? node.logDirectory : second);
                } finally {
                    MOVE_ENDED.complete(null);
                }

                assertDoesNotThrow(() -> send.get(), "DEFECT: the moved log refuses a verified transaction");
                producer.commitTransaction();
            }
        }
    }

    private static void move(Admin admin, Path target) throws Exception {
        admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica(TOPIC, 0, 0), target.toString())).all().get();
        while (!Files.exists(target.resolve(TOPIC + "-0"))) {
            Thread.sleep(50);
        }
    }
}
