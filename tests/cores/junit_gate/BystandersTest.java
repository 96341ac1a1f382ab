package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The races are on the element of an array, which no story sees. The other fields change their order with it. */
class BystandersTest {
    private final int[] complaints = {0};
    private volatile boolean isOpen;
    private volatile boolean isDone;
    private boolean wasDone;

    @Test
    void readsAFlagInItsCleanUp() {
        startCustomer();
        assertEquals(0, complaints[0]);
    }

    @Test
    void readsAFlagInAFinallyBlock() {
        startCustomer();
        try {
            assertEquals(0, complaints[0]);
        } finally {
            wasDone = isDone;
        }
    }

    @Test
    void readsAFlagBeforeItsAssertion() {
        startCustomer();
        assertEquals(0, complaints[0], "done: " + isDone);
    }

    @AfterEach
    void awaitCustomer() throws InterruptedException {
        while (!isDone && !wasDone) {
            Thread.sleep(1);
        }
    }

    private void startCustomer() {
        new Thread(() -> {
            complaints[0]++;
            isDone = true;
        }, "customer").start();
        isOpen = !isOpen;
    }
}
