package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftbed.kafka.findings.OfVerifications;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.junit.jupiter.api.Test;

/** Records stand in for Kafka's logs. */
class OfVerificationsTest {
    private record Producers(Map<Long, VerificationGuard> verificationStates) { }

    private record Log(Producers producerStateManager) {
        Log() {
            this(new Producers(new HashMap<>()));
        }

        VerificationGuard maybeStartTransactionVerification(long producer) {
            return guards().computeIfAbsent(producer, it -> new VerificationGuard());
        }

        Map<Long, VerificationGuard> guards() {
            return producerStateManager.verificationStates;
        }
    }

    @Test
    void onlyTheGuardsOfAMovedLogReachItsSuccessor() throws Throwable {
        FakeRun run = new FakeRun();
        run.flags.add("hand_over_verifications");
        Log idle = new Log();
        Log source = new Log();
        Log future = new Log();
        OfVerifications.handOver(idle, source);
        Object early = start(source, 1);
        start(new Log(), 2);
        OfVerifications.start(of(() -> VerificationGuard.SENTINEL, idle, 3L));
        assertEquals(List.of(), run.findings);

        OfVerifications.handOver(source, future);
        Object late = start(source, 4);
        assertEquals(Map.of(1L, early, 4L, late), future.guards());
    }

    private static Object start(Log log, long producer) throws Throwable {
        return OfVerifications.start(of(() -> log.maybeStartTransactionVerification(producer), log, producer));
    }
}
