package kraftbed.kafka.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kit.Faults;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizerNotReadyException;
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
            each logged exception has a cause, in LogManager.flush: java.lang.NullPointerException: log
            \tat kafka.log.LogManager.flush(Kafka.java:7)
            in the line: Error in {}
            At this time, the run has none of this error's causes: a disk error or a damaged file of the server"""),
            run.failures);
    }

    @Test
    void anyLoggedExceptionNeedsItsCause() {
        Stream.of(new KafkaException(), new IOException(), new RuntimeException(), new CancellationException())
            .forEach(it -> Exceptions.onLogged(LOGGER, "", it));
        assertEquals(4, run.failures.size());
        run.touch(Faults.Kind.NETWORK, 1);
        Exceptions.onLogged(LOGGER, "", new RuntimeException(new IOException()));
        assertEquals(4, run.failures.size());
        Exceptions.onLogged(LOGGER, "", new RuntimeException());
        assertEquals(5, run.failures.size());
    }

    @Test
    void anyExceptionThatEndsAThreadFails() {
        Exceptions.onLogged(OF_THREADS, "", new KafkaException());
        assertEquals(List.of("no thread of Kafka dies, in KafkaException"), brokenRules());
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
        assertEquals(List.of("no thread of Kafka dies, in NullPointerException"), brokenRules());
    }

    @Test
    void aKnownExceptionNeedsItsWorkaroundItsClassAndItsPlace() {
        run.touch(Faults.Kind.STOP, 0);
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

    @Test
    void aKnownExceptionFailsWithoutTheConditionOfItsDefect() {
        run.flags.addAll(List.of("two_log_folders", "allow_unstarted_acceptor", "allow_early_remote_task",
            "allow_failed_copy", "allow_removed_metrics", "allow_poll_after_close", "allow_missing_share_group",
            "allow_lost_move_state", "allow_failed_listing", "allow_empty_removal", "allow_unready_authorizer"));
        List<Throwable> known = List.of(new AuthorizerNotReadyException(),
            withStack(new NullPointerException(), "Acceptor.$anonfun$closeAll$2"),
            withStack(new IllegalStateException(), "TopicBasedRemoteLogMetadataManager.ensureInitializedAndNotClosed"),
            withStack(new NullPointerException(), "LogSegmentData.<init>"),
            withStack(new NullPointerException(), "RequestMetrics.markErrorMeter"),
            withStack(new IllegalStateException(), "ClassicKafkaConsumer.poll", "ConsumerTask.run"),
            withStack(new NullPointerException(), "GroupMetadataManager.initializeShareGroupState"),
            withStack(new NullPointerException(), "ReplicaAlterLogDirsThread.reassignmentState"),
            withStack(new IllegalArgumentException(), "AllBrokersStrategy.validateLookupKeys"),
            withStack(new IllegalArgumentException(), "LeaveGroupRequest$Builder.<init>",
                "RemoveMembersFromConsumerGroupHandler.buildBatchedRequest"));
        run.touch(Faults.Kind.STOP, 0);
        for (String call : List.of("alterReplicaLogDirs", "alterShareGroupOffsets", "removeMembersFromConsumerGroup")) {
            Timeline.note(Fact.CALL, "Admin." + call, Scope.NONE.withClient("admin"));
        }
        known.forEach(it -> Exceptions.onLogged(LOGGER, "", it));
        assertEquals(List.of(), run.failures);
        run.passMinute();
        known.forEach(it -> Exceptions.onLogged(LOGGER, "", it));
        assertEquals(List.of(known.size(), known.size()), List.of(run.findings.size(), run.failures.size()));
    }

    private static Throwable withStack(Throwable thrown, String... methods) {
        thrown.setStackTrace(Stream.of(methods).map(method -> method.split("\\."))
            .map(it -> new StackTraceElement("kafka." + it[0], it[1], "Kafka.java", 7))
            .toArray(StackTraceElement[]::new));
        return thrown;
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
