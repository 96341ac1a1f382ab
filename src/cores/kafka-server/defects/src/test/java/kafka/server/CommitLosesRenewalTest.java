package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A share group gets each record, also after a commit that renews a record at only one of two brokers. */
@Timeout(300)
class CommitLosesRenewalTest {
    private static final String TOPIC = "letters";
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLLS_MAX = 100;
    private static final int RENEWALS = 10;

    private final Set<String> unread = new TreeSet<>();
    private final Set<Integer> readPartitions = new HashSet<>();
    private int sent;
    private int renewals;

    @Test
    void testGroupLosesNoRecord(@TempDir Path first, @TempDir Path second) throws Exception {
        try (SingleNode controller = new SingleNode(first); SingleNode broker = new SingleNode(second)) {
            broker.join(controller);
            start(controller);
            start(broker);
            String address = SingleNode.HOST + ":" + controller.directPort;
            Map<String, Object> settings = Map.of("bootstrap.servers", address);
            try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(0), 1, List.of(1))))).all().get();
                try (var member = join(address)) {
                    awaitBothPartitions(member, producer);
                    // The group has begun at the ends of the logs.
                    unread.clear();
                    while (unread.isEmpty() && renewals < RENEWALS) {
                        sendToBoth(producer);
                        poll(member, AcknowledgeType.RENEW);
                        readRest(member);
                    }
                }
                try (var successor = join(address)) {
                    awaitBothPartitions(successor, producer);
                    readRest(successor);
                }
                assertEquals(Set.of(), unread, "DEFECT: the group never gets these records");
            }
        }
    }

    private void awaitBothPartitions(KafkaShareConsumer<String, String> member, KafkaProducer<String, String> producer)
        throws Exception {
        readPartitions.clear();
        while (readPartitions.size() < 2) {
            sendToBoth(producer);
            poll(member, AcknowledgeType.ACCEPT);
        }
    }

    /** The pause lets the open fetches of both brokers end before the next poll. */
    private void sendToBoth(KafkaProducer<String, String> producer) throws Exception {
        for (int partition = 0; partition < 2; partition++) {
            String value = "record " + sent++;
            unread.add(value);
            producer.send(new ProducerRecord<>(TOPIC, partition, null, value)).get();
        }
        Thread.sleep(200);
    }

    /** Ends with an empty poll, which leaves a fetch open at each broker. */
    private void readRest(KafkaShareConsumer<String, String> member) {
        for (int polls = 0; polls < POLLS_MAX; polls++) {
            if (poll(member, AcknowledgeType.ACCEPT) == 0 && unread.isEmpty()) {
                return;
            }
        }
    }

    /** Accepts the records of partition 1, and gives this type to those of partition 0. Returns their number. */
    private int poll(KafkaShareConsumer<String, String> member, AcknowledgeType type) {
        ConsumerRecords<String, String> records = member.poll(POLL);
        records.forEach(record -> {
            unread.remove(record.value());
            readPartitions.add(record.partition());
            member.acknowledge(record, record.partition() == 0 ? type : AcknowledgeType.ACCEPT);
        });
        member.commitSync();
        if (type == AcknowledgeType.RENEW && records.partitions().size() == 2) {
            renewals++;
        }
        return records.count();
    }

    private static KafkaShareConsumer<String, String> join(String address) {
        Map<String, Object> settings =
            Map.of("bootstrap.servers", address, "group.id", "group", "share.acknowledgement.mode", "explicit");
        var member = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        member.subscribe(List.of(TOPIC));
        return member;
    }

    private static void start(SingleNode node) throws Exception {
        node.set("offsets.topic.num.partitions", "1");
        node.set("offsets.topic.replication.factor", "1");
        node.set("group.share.min.heartbeat.interval.ms", "200");
        node.set("group.share.heartbeat.interval.ms", "200");
        node.set("group.share.min.record.lock.duration.ms", "1000");
        node.set("group.share.record.lock.duration.ms", "1000");
        node.set("group.share.delivery.count.limit", "2");
        node.set("share.coordinator.state.topic.num.partitions", "1");
        node.set("share.coordinator.state.topic.replication.factor", "1");
        node.set("share.coordinator.state.topic.min.isr", "1");
        node.format();
        node.start();
    }
}
