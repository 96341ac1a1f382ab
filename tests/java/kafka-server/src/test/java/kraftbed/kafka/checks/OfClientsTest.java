package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import kraftbed.kafka.common.findings.OfClients;
import kraftbed.kafka.common.findings.OfConsumers;
import kraftbed.kafka.findings.OfRemoteTier;
import kraftbed.kafka.findings.OfUnstartedClients;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingSupplier;

class OfClientsTest {
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    private record Request(boolean isInternalRequest, long requestTimeoutMs, long sendTimeMs) { }

    private record Admin(int requestTimeoutMs) {
        private final class Loop {
            int timeoutMs() {
                return requestTimeoutMs;
            }
        }
    }

    @Test
    void anEpochIsForgottenOnlyForALaterPartitionOfANewTopic() throws Throwable {
        record Metadata(Map<TopicPartition, Integer> lastSeenLeaderEpochs) { }
        new FakeRun().flags.add("forget_former_epoch");
        var partition = new TopicPartition("topic", 1);
        var metadata = new Metadata(new HashMap<>(Map.of(partition, 5)));
        var update = new MetadataResponse.PartitionMetadata(Errors.NONE, partition, Optional.of(0), Optional.of(0),
            List.of(), List.of(), List.of());
        // Each pair has the topic's id in the response, and the id that the client knows.
        for (int[] ids : new int[][] {{1, 1}, {1, 1}, {2, 1}, {3, 3}}) {
            OfConsumers.updatePartition(
                of(() -> null, metadata, update, true, new Uuid(1, ids[0]), new Uuid(1, ids[1])));
            assertEquals(ids[0] == 3, metadata.lastSeenLeaderEpochs.isEmpty());
        }
    }

    @Test
    void anAssignorIsCorrectedOnlyIfItsFirstMemberHasNoTopic() throws Throwable {
        new FakeRun().flags.add("compare_empty_subscription");
        var none = new Subscription(List.of());
        var all = List.of(none, new Subscription(List.of("one")), new Subscription(List.of("other")));
        for (Subscription first : all) {
            for (Subscription second : all) {
                var members = new TreeMap<>(Map.of("first", first, "second", second));
                assertEquals(first != none || second == none,
                    OfConsumers.compareSubscriptions(of(() -> true, null, null, members)));
            }
        }
    }

    @Test
    void kafkaMustIgnoreAnUnwrappedTimeoutItself() throws Throwable {
        new FakeRun().flags.add("ignore_wrapped_timeout");
        var timeout = new TimeoutException();
        var call = of(() -> true, null, null, new CompletionException(timeout));
        assertEquals(true, OfConsumers.failsPoll(call));
        assertEquals(timeout, call.arguments()[1]);
    }

    @Test
    void aFixedReleaseGetsTheErrorOfAReporterAtOnce() throws Throwable {
        new FakeRun().flags.add("delay_reporter_error");
        var config = new ProducerConfig(Map.of("bootstrap.servers", "n0:9092", "metric.reporters", "Missing",
            "key.serializer", StringSerializer.class, "value.serializer", StringSerializer.class));
        var call = of(() -> config.getConfiguredInstances("metric.reporters", Object.class), config,
            "metric.reporters");
        assertThrows(KafkaException.class, () -> OfUnstartedClients.createPlugins(call));
    }

    @Test
    void onlyAnInternalRequestOfAnAdminClientExpiresEarly() throws Throwable {
        new FakeRun().flags.add("replace_stuck_admin");
        Admin.Loop loop = new Admin(30_000).new Loop();
        long late = loop.timeoutMs() + 1;
        assertFalse(hasExpired(new Request(true, HOUR_MS, 0), late));
        OfClients.runAdmin(of(() -> null, loop));
        assertFalse(hasExpired(new Request(false, HOUR_MS, 0), late));
        assertFalse(hasExpired(new Request(true, 2 * HOUR_MS, 0), late));
        assertFalse(hasExpired(new Request(true, HOUR_MS, 0), late - 1));
        assertTrue(hasExpired(new Request(true, HOUR_MS, 0), late));
    }

    @Test
    void onlyATopicWithAnUnknownIdMayLackItsName() throws Throwable {
        new FakeRun().flags.add("skip_unknown_topic_id");
        assertEquals(Map.of(), errorsInMetadata(null, Errors.UNKNOWN_TOPIC_ID));
        assertEquals(Map.of("topic", Errors.UNKNOWN_TOPIC_ID), errorsInMetadata("topic", Errors.UNKNOWN_TOPIC_ID));
        assertThrows(IllegalStateException.class, () -> errorsInMetadata(null, Errors.NONE));
    }

    @Test
    void onlyAFinishedBatchMayLackTheStateOfItsPartition() throws Throwable {
        record Partitions(Map<String, String> topicPartitions) { }
        record Producer(Partitions txnPartitionMap) { }
        record Batch(String topicPartition, boolean isDone) { }
        new FakeRun().flags.add("skip_expired_batch");
        var producer = new Producer(new Partitions(Map.of("known", "a state")));
        ThrowingSupplier<?> step = () -> {
            throw new IllegalStateException();
        };
        assertNull(OfClients.completeBatch(of(step, producer, null, new Batch("reset", true))));
        for (Batch batch : List.of(new Batch("reset", false), new Batch("known", true))) {
            assertThrows(IllegalStateException.class, () -> OfClients.completeBatch(of(step, producer, null, batch)));
        }
    }

    @Test
    void aFixedReleaseMustPauseLostPartitionsItself() throws Throwable {
        record Subscriptions(Set<String> paused) {
            void markPendingRevocation(Set<String> partitions) {
                paused.addAll(partitions);
            }
        }
        record Member(Subscriptions subscriptions) { }
        new FakeRun().flags.add("pause_lost_partitions");
        var state = new Subscriptions(new HashSet<>());
        assertEquals(Set.of(), OfConsumers.losePartitions(of(state::paused, new Member(state), Set.of("lost"))));
    }

    @Test
    void onlyTheRemoteMetadataTaskRetriesAndOnlyARefusedLogin() throws Throwable {
        new FakeRun().flags.add("retry_remote_login");
        var refusal = new AuthenticationException("");
        var other = new KafkaException();
        var errors = new ArrayDeque<>(List.of(refusal, refusal, other));
        var poll = of(() -> {
            throw errors.remove();
        }, null);
        assertEquals(refusal, assertThrows(KafkaException.class, () -> OfRemoteTier.readMetadata(poll)));
        String name = Thread.currentThread().getName();
        Thread.currentThread().setName("RLMMConsumerTask");
        try {
            assertEquals(other, assertThrows(KafkaException.class, () -> OfRemoteTier.readMetadata(poll)));
        } finally {
            Thread.currentThread().setName(name);
        }
    }

    private static Object errorsInMetadata(String topic, Errors error) throws Throwable {
        var response = new MetadataResponse(new MetadataResponseData(), MetadataResponseData.HIGHEST_SUPPORTED_VERSION);
        response.data().topics().add(new MetadataResponseTopic().setName(topic).setErrorCode(error.code()));
        return OfConsumers.updateMetadata(of(response::errors, null, null, 0L, response));
    }

    private static boolean hasExpired(Request request, long now) throws Throwable {
        return (boolean) OfClients.hasExpiredRequest(of(() -> false, null, now, new ArrayDeque<>(List.of(request))));
    }
}
