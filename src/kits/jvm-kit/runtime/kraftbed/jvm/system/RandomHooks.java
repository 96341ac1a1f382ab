package kraftbed.jvm.system;

import java.util.Random;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Mark;
import kraftbed.jvm.threads.Sim;

/** The sources of random numbers. A generator that the program has seeded stays as it is. */
public final class RandomHooks {
    private static final String DEVICE = "sun/security/provider/NativePRNG$RandomIO.";
    private static final String SEEDS = "sun/security/provider/SeedGenerator.";
    private static final Mark<Boolean> UNSEEDED = Mark.of(Random.class);

    private RandomHooks() { }

    @Hook(value = "java/util/Random.<init>", runs = Hook.Runs.AFTER, always = true)
    public static void onUnseeded(Random random) {
        UNSEEDED.set(random, true);
    }

    @Hook(value = "java/util/Random.setSeed", runs = Hook.Runs.BEFORE, always = true)
    public static void onSeed(Random random) {
        UNSEEDED.set(random, null);
    }

    public static boolean isUnseeded(Object random) {
        return UNSEEDED.get(random) != null;
    }

    /** A generator without a seed keeps no state, so the JDK's static ones are harmless. */
    @Hook(value = "java/util/Random.next", when = "isUnseeded")
    public static int nextBits(Random random, int bits) {
        return (int) (Sim.process().random().next() >>> (Long.SIZE - bits));
    }

    /** For subclasses with a state of their own. It draws nothing, because the JDK makes some generators only once. */
    @Hook("java/util/Random.seedUniquifier")
    public static long firstSeed() {
        return Sim.process().random().peek() + Thread.currentThread().threadId();
    }

    @Hook({"java/util/concurrent/ThreadLocalRandom.nextSeed", "jdk/internal/util/random/RandomSupport.initialSeed"})
    public static long nextSeed() {
        return Sim.process().random().next();
    }

    /** It decides the levels of a ConcurrentSkipListMap, and so the number of its comparisons. */
    @Hook("java/util/concurrent/ThreadLocalRandom.nextSecondarySeed")
    public static int nextSecondarySeed() {
        return (int) Sim.process().random().next();
    }

    /** It spreads threads over the queues of a ForkJoinPool. */
    @Hook("java/util/concurrent/ThreadLocalRandom.getProbe")
    public static int probe() {
        return 1;
    }

    @Hook(SEEDS + "generateSeed")
    public static void fill(byte[] bytes) {
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) Sim.process().random().next();
        }
    }

    @Hook(DEVICE + "implNextBytes")
    public static void fill(Object device, byte[] bytes) {
        fill(bytes);
    }

    @Hook(DEVICE + "implGenerateSeed")
    public static byte[] bytes(Object device, int length) {
        byte[] bytes = new byte[length];
        fill(bytes);
        return bytes;
    }

    @Hook(SEEDS + "getSystemEntropy")
    public static byte[] entropy() {
        return bytes(null, 20);
    }

    @Hook(DEVICE + "implSetSeed")
    public static void addEntropy() { }
}
