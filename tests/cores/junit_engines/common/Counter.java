package common;

public final class Counter {
    private int count;

    /** Fails with most seeds, and never without delays. */
    public static void race() throws InterruptedException {
        Counter counter = new Counter();
        Thread other = new Thread(counter::add, "other");
        other.start();
        counter.add();
        other.join();
        assert counter.count == 60;
    }

    private void add() {
        for (int i = 0; i < 30; i++) {
            count++;
        }
    }
}
