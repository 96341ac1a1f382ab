package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests that rely on time. Only those whose names begin with "loses" have a race, too. */
class BoundsTest {
    private final Stock stock = new Stock();

    @Test
    void measuresItsTime() throws InterruptedException {
        long began = System.currentTimeMillis();
        FlakyTest.inParallel(stock::addSafely, stock::addSafely);
        assertTrue(System.currentTimeMillis() - began < 10);
    }

    @Test
    void sleepsForAThread() throws InterruptedException {
        new Thread(stock::addSafely).start();
        Thread.sleep(10);
        assertEquals(1, stock.items());
    }

    @Test
    void readsBeforeAnExpiry() throws InterruptedException {
        Map<String, Integer> offers = new ConcurrentHashMap<>(Map.of("tea", 3));
        Executors.newScheduledThreadPool(1).schedule(offers::clear, 30, TimeUnit.MILLISECONDS);
        Thread.sleep(20);
        assertEquals(3, offers.get("tea"));
    }

    @Test
    void losesAnUpdateBesideASleep() throws InterruptedException {
        new Thread(stock::add).start();
        stock.add();
        Thread.sleep(10);
        assertEquals(2, stock.items());
    }

    @Test
    void losesAnUpdateToATimer() throws Exception {
        var added = Executors.newScheduledThreadPool(1).schedule(stock::add, 1, TimeUnit.MILLISECONDS);
        stock.add();
        added.get();
        assertEquals(2, stock.items());
    }
}
