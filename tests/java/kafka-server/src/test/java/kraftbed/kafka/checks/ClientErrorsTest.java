package kraftbed.kafka.checks;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Incident;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kit.Faults;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ClientErrorsTest {
    private static final Scope CLIENT = Scope.NONE.withClient("client");

    private final FakeRun run = new FakeRun();

    @Test
    void withoutACauseNoCallMayThrow() {
        for (String method : List.of("Producer.send", "Consumer.poll", "Consumer.commitSync", "Admin.describeTopics")) {
            for (Errors error : EnumSet.complementOf(EnumSet.of(Errors.NONE))) {
                new FakeRun();
                assertFalse(mayThrow(method, error.exception()), method + " " + error);
            }
        }
    }

    @Test
    void aFaultAllowsATimeoutForAWhileButNoRetriableErrorOfAPoll() {
        run.touch(Faults.Kind.NETWORK, 1);
        Timeline.note(Fact.ERROR, "NotLeaderOrFollower", CLIENT);
        assertTrue(mayThrow("Consumer.commitSync", new TimeoutException()));
        assertFalse(mayThrow("Consumer.poll", new NotLeaderOrFollowerException()));
        run.passMinute();
        assertFalse(mayThrow("Consumer.commitSync", new TimeoutException()));
    }

    @Test
    void aClientMayPassOnOnlyTheErrorsThatItHasGot() {
        Timeline.note(Fact.ERROR, "TopicExists", CLIENT);
        Timeline.note(Fact.ERROR, "UnknownServer", CLIENT.withClient("other"));
        assertTrue(mayThrow("Admin.createTopics", new TopicExistsException("")));
        assertFalse(mayThrow("Producer.send", new TopicExistsException("")));
        assertFalse(mayThrow("Admin.createTopics", new UnknownServerException()));
    }

    @Test
    void aForcedCloseCountsByItsCallAndNotByItsMessage() {
        assertFalse(mayThrow("Producer.send", new KafkaException("Producer is closed forcefully.")));
        Timeline.note(Fact.CALL, "Producer.close", CLIENT);
        assertTrue(mayThrow("Producer.send", new KafkaException()));
    }

    @Test
    void aDeletedTopicAllowsOnlyTheTruncationOfItsOwnPartitions() {
        var deleted = new TopicPartition("spare", 0);
        var ofDeleted = new LogTruncationException("", Map.of(deleted, 3L), Map.of());
        var ofBoth = new LogTruncationException("", Map.of(deleted, 3L, new TopicPartition("other", 0), 3L), Map.of());
        Timeline.note(Fact.DELETED_PARTITION, Subject.partition(deleted));
        for (Scope consumer : List.of(CLIENT, CLIENT.withGroup("group"))) {
            assertTrue(mayThrow(consumer, "Consumer.poll", ofDeleted));
            assertFalse(mayThrow(consumer, "Consumer.poll", ofBoth));
        }
    }

    private boolean mayThrow(String method, Throwable thrown) {
        return mayThrow(CLIENT, method, thrown);
    }

    private boolean mayThrow(Scope client, String method, Throwable thrown) {
        return client.narrowedBy(thrown).stream()
            .allMatch(it -> Incident.ofCall(method, thrown, it, run.nowMs, Duration.ofMinutes(1)).isAllowed());
    }
}
