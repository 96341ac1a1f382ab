package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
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
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A broker can be the group coordinator after it has caught up with a leader that compacted its log. */
@Timeout(240)
class CompactedAssignmentsStopLoadingTest {
    private static final TopicPartition OFFSETS = new TopicPartition("__consumer_offsets", 0);
    private static final Map<TopicPartition, OffsetAndMetadata> COMMITTED =
        Map.of(new TopicPartition("topic", 0), new OffsetAndMetadata(0));

    private String address;

    @Test
    void testFollowerMissesRevocation(@TempDir Path directory, @TempDir Path otherDirectory) throws Exception {
        try (SingleNode node = new SingleNode(directory); SingleNode follower = new SingleNode(otherDirectory)) {
            node.set("offsets.topic.num.partitions", "1");
            node.set("offsets.topic.replication.factor", "1");
            node.set("group.consumer.min.heartbeat.interval.ms", "200");
            node.set("group.consumer.heartbeat.interval.ms", "200");
            // The leader compacts within seconds. The follower keeps the defaults.
            node.set("log.roll.ms", "500");
            node.set("log.cleaner.backoff.ms", "200");
            node.set("log.cleaner.min.cleanable.ratio", "0");
            node.format();
            node.start();
            follower.join(node);
            follower.set("offsets.topic.num.partitions", "1");
            follower.format();
            address = SingleNode.HOST + ":" + node.directPort;
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
                admin.createTopics(List.of(new NewTopic("topic", 2, (short) 1))).all().get();
                try (var first = staticMember("first")) {
                    awaitPartitionForEach(List.of(first));
                    follower.start();
                    moveOffsets(admin, List.of(0, 1));
                    follower.stop();
                    // One partition moves to the second member. That member stops, and then the first one.
                    try (var second = staticMember("second")) {
                        awaitPartitionForEach(List.of(first, second));
                    }
                }
                commitUntilCompacted(admin);
                follower.start();
                moveOffsets(admin, List.of(1));
            }
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", SingleNode.HOST + ":" + follower.directPort))) {
                var options = new ListConsumerGroupOffsetsOptions().timeoutMs(15_000);
                var offsets = admin.listConsumerGroupOffsets("bystander", options).partitionsToOffsetAndMetadata();
                assertEquals(COMMITTED, assertDoesNotThrow(() -> offsets.get(), "DEFECT: no coordinator is loaded"));
            }
        }
    }

    /** Returns when the first broker, which has been the coordinator, knows that the move is complete. */
    private void moveOffsets(Admin admin, List<Integer> replicas) throws Exception {
        var target = Optional.of(new NewPartitionReassignment(replicas));
        admin.alterPartitionReassignments(Map.of(OFFSETS, target)).all().get();
        List<Integer> inSync = List.of();
        while (!inSync.equals(replicas)) {
            Thread.sleep(200);
            try (var reader = consumer(Map.of("bootstrap.servers", address))) {
                inSync = List.of(reader.partitionsFor(OFFSETS.topic()).get(0).inSyncReplicas()).stream()
                    .map(broker -> broker.id()).sorted().toList();
            }
        }
    }

    /** Another group repeats a commit until the cleaner has removed the first one. */
    private void commitUntilCompacted(Admin admin) throws Exception {
        try (var reader = consumer(Map.of("bootstrap.servers", address))) {
            reader.assign(List.of(OFFSETS));
            admin.alterConsumerGroupOffsets("bystander", COMMITTED).all().get();
            long firstCommit = reader.endOffsets(List.of(OFFSETS)).get(OFFSETS) - 1;
            boolean isRemoved = false;
            while (!isRemoved) {
                Thread.sleep(200);
                admin.alterConsumerGroupOffsets("bystander", COMMITTED).all().get();
                reader.seek(OFFSETS, firstCommit);
                var records = reader.poll(Duration.ofSeconds(2)).records(OFFSETS);
                isRemoved = !records.isEmpty() && records.get(0).offset() > firstCommit;
            }
        }
    }

    private KafkaConsumer<String, String> staticMember(String instance) {
        var member = consumer(Map.of("bootstrap.servers", address, "group.id", "group",
            "group.instance.id", instance, "group.protocol", "consumer"));
        member.subscribe(List.of("topic"));
        return member;
    }

    private static KafkaConsumer<String, String> consumer(Map<String, Object> settings) {
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static void awaitPartitionForEach(List<KafkaConsumer<String, String>> members) {
        do {
            members.forEach(member -> member.poll(Duration.ofMillis(50)));
        } while (members.stream().anyMatch(member -> member.assignment().isEmpty()));
    }
}
