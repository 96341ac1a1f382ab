package probe;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.invoke.MethodHandle;
import java.lang.management.ManagementFactory;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import kraftbed.kit.Core;
import kraftbed.kit.Node;
import kraftbed.kit.Server;
import kraftbed.kit.Workload;

/** A core whose flags choose what a node does at its start. The tests read the lines that it prints. */
public final class Probe implements Server {
    private static final Map<String, Case> CASES = new TreeMap<>(Map.ofEntries(
        Map.entry("sequences", node -> Sequence.runAll(Files.createTempDirectory(""), (int) node.number("seeds"))),
        Map.entry("statics", node -> Counters.countAndPrint()),
        Map.entry("deadlock", node -> new Probe().deadlock()),
        Map.entry("hanging_start", node -> Hangs.readUnderLock()),
        Map.entry("race", node -> race()),
        Map.entry("spin", node -> new Probe().spin()),
        Map.entry("datagram", node -> new DatagramSocket(0, InetAddress.getLoopbackAddress()).close()),
        Map.entry("symbolic_link", node -> Files.createSymbolicLink(Path.of("link"), Path.of("target"))),
        Map.entry("child_process", node -> new ProcessBuilder("true").start()),
        Map.entry("ordinary", node -> Ordinary.run()),
        Map.entry("two_nodes", node -> print(TwoNodes.talk(node))),
        Map.entry("delete_later", node -> print(RealMachine.deleteLater())),
        Map.entry("native_library", node -> System.loadLibrary("z")),
        Map.entry("native_function", node -> RealMachine.linkCreate()),
        Map.entry("heap_dump", node -> ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
            .dumpHeap("heap.hprof", true)),
        Map.entry("full_heap", node -> print("" + new long[1 << 28].length)),
        Map.entry("version", node -> print(Probe.class.getPackage().getImplementationVersion())),
        Map.entry("mapping", Probe::writeToMapping),
        Map.<String, Case>entry("clocks", node -> compareClocks())));

    private final ReentrantLock lock = new ReentrantLock();
    private final CyclicBarrier bothHoldOne = new CyclicBarrier(2);
    private volatile boolean isSet;

    private interface Case {
        void run(Node node) throws Exception;
    }

    /** Statics of both kinds that each start of a node must have anew. */
    private static final class Counters {
        private static final AtomicInteger ATOMIC = new AtomicInteger(10);
        private static int plain;

        static void countAndPrint() throws InterruptedException {
            plain++;
            ATOMIC.incrementAndGet();
            Thread.sleep(100);
            print("statics " + plain + " " + ATOMIC);
        }
    }

    private Probe() { }

    public static void main(String[] arguments) {
        Core core = new Core("jvm-probe", "1").number("seeds", 1, 1).option("force").option("hanging_check");
        addCasesWithObjectsOfMain();
        CASES.keySet().forEach(core::option);
        // A run without an answered call is undecided.
        Workload.Part<Node> nothing = (machine, call) -> { };
        core.workload(new Workload<>(machine -> machine).operation("nothing", 1, nothing).check(Hangs::check));
        core.serve(Probe.class, node -> {
            for (Map.Entry<String, Case> entry : CASES.entrySet()) {
                if (node.isOn(entry.getKey())) {
                    entry.getValue().run(node);
                }
            }
            return new Probe();
        });
    }

    /** All nodes share these objects. */
    private static void addCasesWithObjectsOfMain() {
        MethodHandle create = RealMachine.linkCreate();
        CASES.put("create_natively", node -> print(RealMachine.createNatively(create)));
        ExecutorService executor = Executors.newCachedThreadPool();
        CASES.put("shared_executor", node -> {
            Thread.sleep(100 * node.id());
            executor.submit(() -> { }).get();
        });
        Map<String, AtomicInteger> cache = new HashMap<>();
        CASES.put("shared_cache", node -> {
            cache.computeIfAbsent("key", Probe::fillCache);
            race();
        });
    }

    private static AtomicInteger fillCache(String key) {
        AtomicInteger value = new AtomicInteger();
        IntStream.range(0, 5000).forEach(_ -> value.incrementAndGet());
        return value;
    }

    private void deadlock() throws Exception {
        Sequence.background(this::takeLockThenMonitor);
        takeMonitorThenLock();
    }

    private Object takeLockThenMonitor() throws Exception {
        lock.lock();
        bothHoldOne.await();
        synchronized (this) {
            return "entered";
        }
    }

    private synchronized void takeMonitorThenLock() throws Exception {
        bothHoldOne.await();
        lock.lock();
    }

    /** Writes a file whose length depends on the schedule and on the JDK's random numbers, and so does the digest. */
    private static void race() throws Exception {
        StringBuilder order = new StringBuilder(UUID.randomUUID() + " " + Math.random());
        order.append(RandomGenerator.getDefault().nextInt()).append(new SplittableRandom().nextInt());
        new Random() {
            private static final long serialVersionUID = 1;

            @Override
            public synchronized void setSeed(long seed) {
                order.append(seed);
            }
        };
        Set<Integer> numbers = new ConcurrentSkipListSet<>((left, right) -> {
            order.append(Thread.currentThread().getName());
            return left.compareTo(right);
        });
        Sequence.Action add = () -> {
            for (int i = 0; i < 500; i++) {
                Thread.onSpinWait();
                numbers.add(ThreadLocalRandom.current().nextInt());
            }
        };
        Sequence.Background other = Sequence.background(() -> Sequence.done(add));
        add.run();
        other.result();
        Files.write(Path.of("order"), new byte[order.toString().hashCode() & 0xFFFF]);
    }

    /** Each loop ends only if virtual time passes while it runs. */
    private void spin() throws IOException {
        for (long end = System.currentTimeMillis() + 200; System.currentTimeMillis() < end;) {
            continue;
        }
        print("spun on the clock");
        Sequence.background(() -> {
            Thread.sleep(200);
            isSet = true;
            return null;
        });
        while (!isSet) {
            continue;
        }
        print("spun on a flag");
        try (Selector selector = Selector.open()) {
            Sequence.Background sleeper = Sequence.background(() -> Sequence.done(() -> Thread.sleep(200)));
            while (sleeper.thread().isAlive()) {
                selector.selectNow();
            }
        }
        print("spun on a selector");
    }

    /** Prints the number that the last start has left in a durable file, and raises it. */
    private static void writeToMapping(Node node) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile("mapped", "rw");
                FileChannel directory = FileChannel.open(Path.of("/"))) {
            MappedByteBuffer mapping = file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
            file.getFD().sync();
            directory.force(true);
            long found = mapping.getLong(0);
            mapping.putLong(0, found + 1);
            if (node.isOn("force")) {
                mapping.force();
            }
            print("found " + found);
        }
    }

    /** Prints the whole seconds that each clock counts during a sleep of two. */
    private static void compareClocks() throws InterruptedException {
        long wall = System.currentTimeMillis();
        long nanos = System.nanoTime();
        Thread.sleep(2000);
        print("nanoTime " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos));
        print("currentTimeMillis " + Math.floorDiv(System.currentTimeMillis() - wall, 1000));
    }

    private static void print(String line) {
        System.out.println("probe: " + line);
    }
}
