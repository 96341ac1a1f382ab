package kraftbed.kafka.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.internals.FatalExitError;
import org.apache.kafka.server.util.ShutdownableThread;
import org.junit.jupiter.api.Test;

class ExceptionsTest {
    private static final String LOGGER = "kafka.server.KafkaApis";
    private static final String OF_THREADS = "org.apache.kafka.common.utils.KafkaThread";

    private final FakeRun run = new FakeRun();

    @Test
    void aLoggedBugFailsWithTheInnermostMethodOfKafka() {
        Throwable bug = thrownIn("kafka.log.LogManager", "flush", new NullPointerException("log"));
        Exceptions.onLogged(LOGGER, "Error in {}", new KafkaException(bug));
        assertEquals(List.of("""
            Kafka logs no programming error, in LogManager.flush: java.lang.NullPointerException: log
            \tat kafka.log.LogManager.flush(Kafka.java:7)
            in the line: Error in {}"""), run.failures);
    }

    @Test
    void kafkaMayLogItsOwnExceptionsAndOrdinaryOnes() {
        Stream.of(new KafkaException(), new IOException(), new RuntimeException(), new CancellationException(),
            new IllegalStateException(new IOException())).forEach(it -> Exceptions.onLogged(LOGGER, "", it));
        assertEquals(List.of(), run.failures);
    }

    @Test
    void anyExceptionThatEndsAThreadFails() {
        Exceptions.onLogged(OF_THREADS, "", new KafkaException());
        assertEquals(List.of("no thread of Kafka dies, in a library"), brokenRules());
    }

    @Test
    void aRepeatedTaskMayEndOnlyByAnExitOrAShutdown() {
        assertThrows(FatalExitError.class, () -> Exceptions.doWork(throwing(new FatalExitError())));
        ShutdownableThread stopped = throwing(new AssertionError());
        stopped.initiateShutdown();
        assertThrows(AssertionError.class, () -> Exceptions.doWork(stopped));
        assertEquals(List.of(), run.failures);
        Error bug = thrownIn("kafka.log.LogCleaner", "clean", new AssertionError());
        assertThrows(AssertionError.class, () -> Exceptions.doWork(throwing(bug)));
        assertEquals(List.of("no thread of Kafka dies, in LogCleaner.clean"), brokenRules());
    }

    @Test
    void aDiskErrorOrADamagedFileExcuses() {
        run.hasDiskError = true;
        Exceptions.onLogged(LOGGER, "", new NullPointerException());
        run.hasDiskError = false;
        run.flags.add("after_damage");
        Exceptions.onLogged(OF_THREADS, "", new NullPointerException());
        assertEquals(List.of(), run.failures);
    }

    @Test
    void theTestOfAnApplicationFailsOnlyIfAThreadDies() {
        run.roles.put("shop", List.of(3));
        Exceptions.onLogged(LOGGER, "", new NullPointerException());
        Exceptions.onLogged(OF_THREADS, "", new NullPointerException());
        assertEquals(List.of("no thread of Kafka dies, in a library"), brokenRules());
    }

    @Test
    void aKnownExceptionNeedsItsWorkaroundItsClassAndItsPlace() {
        String metrics = "org.apache.kafka.network.metrics.RequestMetrics";
        Exceptions.onLogged(LOGGER, "", thrownIn(metrics, "markErrorMeter", new NullPointerException()));
        run.flags.add("allow_removed_metrics");
        Exceptions.onLogged(LOGGER, "", thrownIn(metrics, "markErrorMeter", new IllegalStateException()));
        Exceptions.onLogged(LOGGER, "", thrownIn(metrics, "removeMetrics", new NullPointerException()));
        assertEquals(3, run.failures.size());
        Exceptions.onLogged(LOGGER, "", thrownIn(metrics, "markErrorMeter", new NullPointerException()));
        assertEquals(3, run.failures.size());
        assertEquals(List.of("response_meets_removed_metrics"), run.findings);
    }

    private List<String> brokenRules() {
        return run.failures.stream().map(failure -> failure.substring(0, failure.indexOf(':'))).toList();
    }

    /** The method has called the JDK, which has thrown. */
    private static <T extends Throwable> T thrownIn(String type, String method, T thrown) {
        thrown.setStackTrace(new StackTraceElement[] {
            new StackTraceElement("java.util.Objects", "requireNonNull", "Objects.java", 1),
            new StackTraceElement(type, method, "Kafka.java", 7)});
        return thrown;
    }

    private static ShutdownableThread throwing(Error error) {
        return new ShutdownableThread("task") {
            @Override
            public void doWork() {
                throw error;
            }
        };
    }
}
