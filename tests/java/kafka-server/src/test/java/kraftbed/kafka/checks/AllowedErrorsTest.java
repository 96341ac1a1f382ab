package kraftbed.kafka.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.OperationNotAttemptedException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class AllowedErrorsTest {
    private final FakeRun run = new FakeRun();

    @Test
    void anyCallMayTimeOutOrGetARetriableError() {
        assertTrue(AllowedErrors.has("Consumer.poll", new TimeoutException()));
        assertTrue(AllowedErrors.has("Producer.send", new NotLeaderOrFollowerException()));
        assertFalse(AllowedErrors.has("Producer.send", new NullPointerException()));
    }

    @Test
    void anErrorIsAllowedOnlyForItsMethods() {
        assertTrue(AllowedErrors.has("Producer.commitTransaction", new ProducerFencedException("")));
        assertFalse(AllowedErrors.has("Producer.flush", new ProducerFencedException("")));
        assertTrue(AllowedErrors.has("Consumer.seekToEnd", new IllegalStateException()));
        assertFalse(AllowedErrors.has("Consumer.poll", new IllegalStateException()));
    }

    @Test
    void aClusterMayRefuseTheAdminClient() {
        assertTrue(AllowedErrors.has("Admin.createTopics", new TopicExistsException("")));
        assertFalse(AllowedErrors.has("Producer.send", new TopicExistsException("")));
        assertFalse(AllowedErrors.has("Admin.createTopics", new AuthenticationException("")));
        assertFalse(AllowedErrors.has("Admin.createTopics", new UnknownServerException()));
    }

    @Test
    void onlyAProducerMayFailAfterAForcedClose() {
        KafkaException closed = new KafkaException("Producer is closed forcefully.");
        assertTrue(AllowedErrors.has("Producer.send", closed));
        assertFalse(AllowedErrors.has("Consumer.poll", closed));
    }

    @Test
    void aQuotedErrorCountsAsThatError() {
        assertTrue(AllowedErrors.has("Producer.send", quoting(Errors.INVALID_TXN_STATE)));
        assertFalse(AllowedErrors.has("Producer.send", quoting(Errors.INVALID_REQUEST)));
    }

    @Test
    void onlyTheDiskErrorOfAServerExcusesAnUnknownServerError() {
        run.hasDiskError = true;
        run.id = 3;
        Exceptions.onLogged("Sender", "", new IOException());
        assertFalse(AllowedErrors.has("Producer.send", new UnknownServerException()));
        run.id = 2;
        Exceptions.onLogged("KafkaApis", "", new IOException());
        assertTrue(AllowedErrors.has("Producer.send", new UnknownServerException()));
    }

    @Test
    void aKnownErrorNeedsItsWorkaround() {
        assertFalse(AllowedErrors.has("Producer.send", new OperationNotAttemptedException("")));
        run.flags.add("allow_unattempted_produce");
        assertTrue(AllowedErrors.has("Producer.send", new OperationNotAttemptedException("")));
        assertEquals(List.of("produce_is_not_attempted"), run.findings);
    }

    private static KafkaException quoting(Errors error) {
        return new KafkaException("Unhandled error in the response: " + error.message());
    }
}
