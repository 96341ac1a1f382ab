package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertEquals;

import kraftbed.kafka.findings.OfBackoffs;
import org.junit.jupiter.api.Test;

class OfBackoffsTest {
    private record Backoff(long initialInterval, int multiplier, double jitter) { }

    /** The session takes three seconds. */
    @Test
    void onlyAnInvalidJitterThatEndangersTheSessionIsDropped() throws Throwable {
        new FakeRun().flags.add("drop_heartbeat_jitter");
        assertEquals(200L, OfBackoffs.backoff(of(() -> 3000L, new Backoff(100, 2, 1200), 1L)));
        assertEquals(3000L, OfBackoffs.backoff(of(() -> 3000L, new Backoff(100, 2, 0.2), 1L)));
        assertEquals(3000L, OfBackoffs.backoff(of(() -> 3000L, new Backoff(100, 2, 1200), 5L)));
        assertEquals(2000L, OfBackoffs.backoff(of(() -> 2000L, new Backoff(100, 2, 1200), 1L)));
    }
}
