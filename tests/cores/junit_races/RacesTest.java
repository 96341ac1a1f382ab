package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

/** A failure for each kind of operation that a story names. The class is added to a copy of junit_project. */
class RacesTest {
    private static final AtomicIntegerFieldUpdater<RacesTest> OWNER =
        AtomicIntegerFieldUpdater.newUpdater(RacesTest.class, "owner");
    private static long total;

    private final List<String> orders = new ArrayList<>(List.of("tea"));
    private final Counter made = new Counter();
    private volatile int owner;
    private String name;

    private static final class Counter extends AtomicInteger { }

    @Test
    void addsToAStaticField() throws InterruptedException {
        FlakyTest.inParallel(() -> total++, () -> total++);
        assertEquals(2, total);
    }

    @Test
    void claimsWithAnUpdater() throws InterruptedException {
        FlakyTest.inParallel(() -> OWNER.compareAndSet(this, 0, 1), () -> owner = owner == 0 ? 2 : owner);
        assertEquals(1, owner);
    }

    @Test
    void iterates() throws InterruptedException {
        FlakyTest.inParallel(() -> {
            for (String order : orders) {
                name = order;
            }
        }, () -> orders.add("<milk>"));
    }

    @Test
    void checksAndThenActs() throws InterruptedException {
        ConcurrentHashMap<String, Integer> prices = new ConcurrentHashMap<>();
        Runnable fill = () -> {
            if (!prices.containsKey("tea")) {
                prices.put("tea", made.incrementAndGet());
            }
        };
        FlakyTest.inParallel(fill, fill);
        assertEquals(1, made.get());
    }

    @Test
    void failsInATask() throws Exception {
        Future<Integer> length = Executors.newSingleThreadExecutor().submit(() -> name.length());
        name = "tea";
        length.get();
    }

    @Test
    void verifiesTooEarly() throws InterruptedException {
        Stock stock = Mockito.mock(Stock.class);
        CountDownLatch begun = new CountDownLatch(1);
        new Thread(() -> {
            begun.countDown();
            name = "tea";
            stock.add();
        }, "clerk").start();
        begun.await();
        Mockito.verify(stock).add();
    }

    @Test
    void racesOnlyWithTheClock() {
        long began = System.currentTimeMillis();
        total++;
        assertTrue(System.currentTimeMillis() == began);
    }

    @Test
    void overlapsOnlyIfATaskIsLate() throws Exception {
        Callable<Long> add = () -> {
            long before = total;
            Thread.sleep(2);
            total = before + 1;
            return before;
        };
        var timer = Executors.newScheduledThreadPool(2);
        var first = timer.submit(add);
        timer.schedule(add, 5, TimeUnit.MILLISECONDS).get();
        first.get();
        assertEquals(2, total);
    }

    @Test
    void failsWithoutDelays() throws InterruptedException {
        Thread clerk = new Thread(() -> made.set(7), "clerk");
        clerk.start();
        clerk.join();
        new Thread(() -> made.set(8), "manager").start();
        assertEquals(8, made.get());
    }
}
