package shop;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Each test fails in one way. With -Dchanged=true, each test fails in another way with the same class of exception. */
class ChangedTest {
    private static final boolean IS_CHANGED = Boolean.getBoolean("changed");

    private final Stock stock = new Stock();

    @Test
    void isSlowAndThenLosesAnUpdate() throws InterruptedException {
        Runnable add = IS_CHANGED ? stock::add : stock::addSafely;
        long began = System.nanoTime();
        FlakyTest.inParallel(add, add);
        assertEquals(2, stock.items(), "an update is lost");
        long nanos = System.nanoTime() - began;
        assertTrue(nanos < 5_000_000, "adding takes " + nanos + " ns, and not 5 ms");
    }

    @Test
    void hasAssertionsWithoutMessages() {
        int sold = IS_CHANGED ? 0 : 1;
        int ordered = 0;
        assertEquals(1, sold);
        assertEquals(1, ordered);
    }

    @Test
    void repeatsOneAssertion() {
        for (int i = IS_CHANGED ? 1 : 0; i < 1; i++) {
            stock.add();
        }
        assertEquals(1, stock.items());
        stock.add();
        assertEquals(1, stock.items());
    }

    @Test
    void assertsInAHelper() {
        expectPositive(IS_CHANGED ? 0 : 1);
        expectPositive(stock.items());
    }

    @Test
    void assertsAll() {
        assertAll(() -> assertEquals(1, stock.items()), () -> assertEquals(false, IS_CHANGED));
    }

    @Test
    void collectsAnError() {
        RuntimeException collected = IS_CHANGED ? new IllegalStateException() : new IllegalArgumentException();
        assertNull(collected);
    }

    @Test
    void throwsInAnotherMethod() {
        List.<Runnable>of(ChangedTest::order, ChangedTest::sell).get(IS_CHANGED ? 1 : 0).run();
    }

    @TestFactory
    List<DynamicTest> makesTwoTests() {
        return List.of(dynamicTest("first", () -> assertEquals(1, stock.items())),
            dynamicTest("second", () -> assertEquals(false, IS_CHANGED)));
    }

    @Test
    void staysBlockedAtAnotherLatch() throws InterruptedException {
        CountDownLatch opened = new CountDownLatch(IS_CHANGED ? 1 : 0);
        CountDownLatch closed = new CountDownLatch(1);
        opened.await();
        closed.await();
    }

    @Test
    void joinsAThreadThatWaitsElsewhere() throws InterruptedException {
        Thread clerk = new Thread(IS_CHANGED ? ChangedTest::awaitGoods : ChangedTest::awaitMoney);
        clerk.start();
        clerk.join();
    }

    private static void expectPositive(int count) {
        assertTrue(count > 0);
    }

    private static void order() {
        Objects.requireNonNull(null, "there is no item " + System.nanoTime());
    }

    private static void sell() {
        Objects.requireNonNull(null, "there is no item " + System.nanoTime());
    }

    private static void awaitGoods() {
        new Semaphore(0).acquireUninterruptibly();
    }

    private static void awaitMoney() {
        new Semaphore(0).acquireUninterruptibly();
    }
}
