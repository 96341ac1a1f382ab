package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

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
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A transaction has one outcome, also if its coordinator restarts with a decision that its follower lacks. */
@Timeout(300)
class CoordinatorActsOnUnreplicatedRecordTest {
    private static final String TOPIC = "accounts";
    private static final String TRANSACTION_LOG = "__transaction_state";

    @Test
    void testRestartWithinSession(@TempDir Path first, @TempDir Path second) throws Exception {
        try (Proxy replication = new Proxy();
             SingleNode successor = new SingleNode(first);
             SingleNode coordinator = new SingleNode(second)) {
            startCluster(successor, coordinator, replication);
            try (var producer = producer(successor)) {
                sendInTransaction(producer, "credit", "debit");
                Path log = coordinator.logDirectory.resolve(TRANSACTION_LOG + "-0/00000000000000000000.log");
                long sizeWithoutDecision = Files.size(log);
                replication.loseResponses();
                CompletableFuture.runAsync(producer::commitTransaction);
                while (Files.size(log) == sizeWithoutDecision) {
                    Thread.sleep(10);
                }
                producer.close(Duration.ZERO);
            }
            coordinator.stop();
            replication.heal();
            // Until its former session expires, the broker acts as the leader of its old epoch and accepts no
            // connection. So the follower cannot fetch the decision, and a marker can reach only partition 0.
            coordinator.start();

            // The producer's next instance makes the successor abort the transaction.
            try (var producer = producer(successor)) {
                sendInTransaction(producer, "end", "end");
                producer.commitTransaction();
            }
            List<String> values = readCommitted(successor);
            assertEquals(values.contains("credit"), values.contains("debit"),
                "DEFECT: a consumer reads half of a transaction: " + values);
        }
    }

    private static void startCluster(SingleNode successor, SingleNode coordinator, Proxy proxy) throws Exception {
        coordinator.join(successor, proxy.port());
        proxy.forwardTo(coordinator.proxiedPort);
        for (SingleNode node : List.of(successor, coordinator)) {
            node.set("transaction.state.log.num.partitions", "1");
            // The controller does not learn of a stop, as with a kill.
            node.set("controlled.shutdown.enable", "false");
            // The restart must fit into the session, also on a busy machine.
            node.set("broker.session.timeout.ms", "20000");
            node.format();
            node.start();
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address(successor)))) {
            admin.createTopics(List.of(
                new NewTopic(TRANSACTION_LOG, Map.of(0, List.of(1, 0))).configs(Map.of("min.insync.replicas", "2")),
                new NewTopic(TOPIC, Map.of(0, List.of(0), 1, List.of(1))))).all().get();
        }
    }

    private static KafkaProducer<String, String> producer(SingleNode node) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address(node), "transactional.id", "transfer");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Sends one value to each partition, and leaves the transaction open. */
    private static void sendInTransaction(KafkaProducer<String, String> producer, String... values) throws Exception {
        producer.initTransactions();
        producer.beginTransaction();
        for (int partition = 0; partition < values.length; partition++) {
            producer.send(new ProducerRecord<>(TOPIC, partition, null, values[partition])).get();
        }
    }

    private static List<String> readCommitted(SingleNode node) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address(node),
            "isolation.level", "read_committed", "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1)));
            List<String> values = new ArrayList<>();
            while (Collections.frequency(values, "end") < 2) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
            return values;
        }
    }

    private static String address(SingleNode node) {
        return SingleNode.HOST + ":" + node.directPort;
    }
}
