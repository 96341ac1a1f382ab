package shop;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each test has a short timeout. The bell can lose its signal, unless the run has -Dfixed=true. */
class WaitsTest {
    private static final int SHORT_MS = 20;

    private final Bell bell = new Bell();
    private final CountDownLatch served = new CountDownLatch(1);

    private static final class Bell {
        private final boolean isFixed = Boolean.getBoolean("fixed");
        private volatile boolean hasRung;

        void await() throws InterruptedException {
            if (hasRung) {
                return;
            }
            synchronized (this) {
                if (!(isFixed && hasRung)) {
                    wait();
                }
            }
        }

        synchronized void ring() {
            hasRung = true;
            notifyAll();
        }
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    @Test
    void awaitsALatch() throws InterruptedException {
        start("clerk", this::serve);
        bell.ring();
        assertTrue(served.await(SHORT_MS, TimeUnit.MILLISECONDS));
    }

    @Test
    void awaitsALatchBesideIdleThreads() throws InterruptedException {
        Executors.newFixedThreadPool(1).execute(() -> { });
        start("idler", new Bell()::await);
        awaitsALatch();
    }

    @Test
    void awaitsALatchBesideAHeartbeat() throws InterruptedException {
        Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> { }, 1, 1, TimeUnit.MILLISECONDS);
        awaitsALatch();
    }

    @Test
    void ringsLater() throws InterruptedException {
        start("clerk", this::serve);
        start("customer", () -> {
            Thread.sleep(2);
            bell.ring();
        });
        assertTrue(served.await(SHORT_MS, TimeUnit.MILLISECONDS));
    }

    @Test
    void polls() throws InterruptedException {
        start("clerk", this::serve);
        bell.ring();
        for (long end = System.currentTimeMillis() + SHORT_MS; served.getCount() > 0; Thread.sleep(2)) {
            assertTrue(System.currentTimeMillis() < end, "the clerk has timed out");
        }
    }

    @Test
    @Timeout(value = SHORT_MS, unit = TimeUnit.MILLISECONDS)
    void hasATimeoutOfTheEngine() throws InterruptedException {
        start("customer", bell::ring);
        bell.await();
    }

    @Test
    void isPreempted() {
        assertTimeoutPreemptively(Duration.ofMillis(SHORT_MS), this::hasATimeoutOfTheEngine);
    }

    /** The clerk is correct, but gives up on a slow customer, and then never serves. */
    @Test
    void outwaitsAnImpatientClerk() throws InterruptedException {
        CountDownLatch asked = new CountDownLatch(1);
        start("idler", new Bell()::await);
        start("clerk", () -> {
            if (asked.await(SHORT_MS / 2, TimeUnit.MILLISECONDS)) {
                served.countDown();
            }
        });
        start("customer", asked::countDown);
        assertTrue(served.await(SHORT_MS, TimeUnit.MILLISECONDS));
    }

    private void serve() throws InterruptedException {
        bell.await();
        served.countDown();
    }

    private static void start(String name, Work work) {
        new Thread(() -> {
            try {
                work.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }, name).start();
    }
}
