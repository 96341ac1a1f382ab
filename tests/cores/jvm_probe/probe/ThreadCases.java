package probe;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.ref.Cleaner;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Threads, their pools, and references. */
final class ThreadCases {
    private int flag;

    private ThreadCases() { }

    public static Object commonPoolIgnoresShutdown() throws Exception {
        ForkJoinPool.commonPool().shutdown();
        return ForkJoinPool.commonPool().submit(() -> "runs").get();
    }

    public static Object threadDumps() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        Thread waiter = Thread.ofPlatform().name("waiter")
            .start(() -> Ordinary.outcome(() -> never.await(1, TimeUnit.HOURS)));
        while (waiter.getState() != Thread.State.TIMED_WAITING) {
            Thread.sleep(1);
        }
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(waiter.threadId(), 9);
        return List.of(Arrays.toString(Thread.getAllStackTraces().get(waiter)).contains("CountDownLatch.await"),
            info.getThreadName(), info.getThreadState(), info.getLockInfo().getClassName(),
            waiter.getThreadGroup().getName(),
            ManagementFactory.getThreadMXBean().dumpAllThreads(true, true).length > 1);
    }

    public static Object endOfThreadNotifies() throws Exception {
        Thread worker = new Thread();
        synchronized (worker) {
            worker.start();
            while (worker.isAlive()) {
                worker.wait();
            }
        }
        return worker.getState();
    }

    public static Object spinOnVarHandle() throws Exception {
        VarHandle handle = MethodHandles.lookup().findVarHandle(ThreadCases.class, "flag", int.class);
        ThreadCases shared = new ThreadCases();
        new Thread(() -> handle.setVolatile(shared, 1)).start();
        while (!handle.compareAndSet(shared, 1, 2)) {
            continue;
        }
        return shared.flag;
    }

    public static Object spinThatReadsAFile() throws Exception {
        Path file = Files.write(Files.createTempFile("spin", ""), new byte[1]);
        for (long end = System.nanoTime() + 5_000_000; System.nanoTime() < end;) {
            Files.readAllBytes(file);
        }
        return Files.deleteIfExists(file);
    }

    public static Object virtualThreads() throws Exception {
        try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor(); Selector selector = Selector.open()) {
            return pool.submit(() -> Thread.currentThread().isVirtual() + " " + selector.select(5)).get();
        }
    }

    public static Object referenceQueuesAndCleaners() throws Exception {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        WeakReference<Object> reference = new WeakReference<>(queue, queue);
        Object early = queue.remove(5);
        new Thread(reference::enqueue).start();
        AtomicInteger calls = new AtomicInteger();
        Cleaner.Cleanable cleanable = Cleaner.create().register(queue, calls::incrementAndGet);
        cleanable.clean();
        cleanable.clean();
        return early + " " + (queue.remove() == reference) + " " + calls;
    }
}
