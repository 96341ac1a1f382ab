package stepped;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** The test of the debugger names the lines of this file. */
class SteppedTest {
    private int count;

    @Test
    void waits() throws Exception {
        List<Object> shared = Collections.synchronizedList(new ArrayList<>(List.of(this)));
        CountDownLatch latch = new CountDownLatch(1);
        Thread holder = new Thread("holder") {
            @Override
            public void run() {
                shared.forEach(it -> pause(50));
                latch.countDown();
            }
        };
        holder.start();
        pause(10);
        count++;
        Thread.currentThread().interrupt();
        shared.size();
        Thread.interrupted();
        latch.await();
        var startVirtual = Thread.class.getMethod("startVirtualThread", Runnable.class);
        ((Thread) startVirtual.invoke(null, (Runnable) this::add)).join();
        // The frames of a thread and of an exception decide how many scheduling points follow.
        Thread sleeper = new Thread(() -> pause(1000));
        sleeper.start();
        pause(10);
        for (int i = List.of(sleeper.getStackTrace(), new Error().getStackTrace()).toString().length(); i > 0; i--) {
            count++;
        }
    }

    private void add() {
        Thread.currentThread().setName("virtual");
        pause(10);
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public String toString() {
        return "count " + count;
    }
}
