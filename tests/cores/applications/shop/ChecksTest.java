package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;

/** Two checks whose failures have the same exception and the same message. */
class ChecksTest {
    private static int paid = 1;
    private static int shipped;

    @KraftbedTest(seeds = 2, brokers = 1)
    void failsInItsSecondCheck(Testbed bed) {
        bed.application(Invoices.class).env("BROKERS", bed.bootstrapServers());
        bed.topic("orders", 1).input(n -> "customer", n -> "order " + n);
        bed.patience(Duration.ofSeconds(30)).afterFaults(() -> {
            assertEquals(1, paid);
            assertEquals(1, shipped);
        });
    }
}
