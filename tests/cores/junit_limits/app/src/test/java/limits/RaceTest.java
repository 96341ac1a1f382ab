package limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

/** Each test fails with most schedules, and passes with some. */
class RaceTest {
    @Test
    void needsTheIdlePoolFirst() throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(1);
        pool.submit(() -> { }).get();
        int[] done = {0};
        pool.execute(() -> done[0]++);
        assertEquals(1, done[0]);
    }

    @Test
    void needsASleeperFirst() throws Exception {
        Runnable task = Mockito.mock(Runnable.class);
        CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS).execute(task);
        Mockito.verify(task).run();
    }

    @Test
    void needsItsOwnThreadFirst() throws Exception {
        var started = new CountDownLatch(1);
        int[] done = {0};
        new Thread(() -> {
            started.countDown();
            done[0]++;
        }).start();
        started.await();
        assertEquals(0, done[0]);
    }
}
