package kraftbed.jvm.threads;

import kraftbed.jvm.jdk.Hook;

/** The ids of the threads of one process, and the numbers in their default names. */
public final class ThreadNumbers {
    /** Far above the ids of real threads. */
    private static final long FIRST_ID = 1_000_000;

    private long threads;
    private int unnamedThreads;
    private int pools;

    ThreadNumbers() { }

    @Hook("java/lang/Thread$ThreadIdentifiers.next")
    public static long threadId() {
        return Sim.process.threadNumbers.nextId();
    }

    @Hook("java/lang/Thread$ThreadNumbering.next")
    public static int threadNumber() {
        return Sim.process.threadNumbers.unnamedThreads++;
    }

    @Hook("java/util/concurrent/ForkJoinPool.getAndAddPoolIds")
    public static int poolNumber() {
        return Sim.process.threadNumbers.pools++;
    }

    long nextId() {
        return FIRST_ID + threads++;
    }
}
