package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kraftbed.kafka.common.findings.OfClients;
import org.junit.jupiter.api.Test;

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

    private static boolean hasExpired(Request request, long now) throws Throwable {
        return (boolean) OfClients.hasExpiredRequest(of(() -> false, null, now, new ArrayDeque<>(List.of(request))));
    }
}
