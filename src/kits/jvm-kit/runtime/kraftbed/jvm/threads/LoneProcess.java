package kraftbed.jvm.threads;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kraftbed.jvm.json.Answer;

/**
 * A process that runs without the simulator, as a test does. It has its own clock, and its packets stay on loopback.
 *
 * <p>Its scheduler draws nothing: a thread runs until it waits, and the threads take turns in the order in which they
 * have become ready. Each departure from that order is a decision of the {@link Driver}, which can therefore list its
 * decisions and leave some out. Each thread has its own random numbers, so that other threads do not shift them.
 */
public final class LoneProcess implements NodeProcess.Owner {
    private static final int NANOS_PER_READ = 100;
    private static final int NANOS_MAX = 999_999;

    private final NodeProcess process;
    private final Driver driver;
    private final long seed;
    private final Map<String, Integer> threadsByName = new HashMap<>();
    private final Meetings meetings = new Meetings();
    private final Turns turns;
    private final long wallOffsetMs;
    private long digest;
    private int nanos;
    private Ending ending;
    private boolean dumpsTimeouts;
    /** Null unless {@link #dumpsTimeouts}. */
    private Timeouts timeouts;

    /**
     * The kinds of moment at which a thread can be delayed. {@code WAKE} includes the start of a thread. At a {@code
     * HANDOVER}, the thread has just given work to another thread.
     */
    public enum Site { POINT, WAKE, PACKET, SYNC, HANDOVER }

    public enum Reason { FINISHED, CRASHED, BLOCKED, NOT_SIMULATED }

    /** {@code stack} is that of the thread "main" if it stays blocked, or else of the thread that ends the run. */
    public record Ending(Reason reason, String text, List<StackTraceElement> stack) { }

    public interface Driver {
        /** {@code id} is the same in other runs in which a thread has this name. */
        Delayer delayerOf(Thread thread, long id);

        void print(byte[] bytes, int from, int length);
    }

    /** Runs in its thread. */
    public interface Delayer {
        /** Returns the additional milliseconds of a packet or a sync. */
        int at(Site site, int place);
    }

    /** The part of a {@link Fiber} that only such a process has. */
    static final class Strand {
        private Delayer delayer;
        private Draws random;
        private Draws hashes;
        private long clockReadAt = -1;
        private long id;
        private int muted;
        private long expiredWaitMs;
    }

    public LoneProcess(long seed, Driver driver) {
        this.seed = seed;
        this.driver = driver;
        wallOffsetMs = System.getProperty("kraftbed.date") instanceof String date
            ? Instant.parse(date).toEpochMilli() - NodeProcess.EPOCH_MS : 0;
        process = new NodeProcess(0, seed, new Answer(), this);
        process.recordOverruns();
        turns = new Turns(process);
    }

    /** Null outside the threads of such a process. */
    public static LoneProcess current() {
        return Sim.isOn() ? Sim.process.lone : null;
    }

    /** Call it before {@link #run}. */
    public ThreadSteps recordSteps() {
        return process.recordSteps();
    }

    /** Lets a timeout show the waits of the threads. Call it before {@link #run}. */
    public void dumpTimeouts() {
        dumpsTimeouts = true;
    }

    /** The thread dump for an exception that the running thread has caught, if that is a timeout. May be null. */
    public Map<String, Object> dumpOfTimeout(Throwable thrown) {
        return timeouts != null && timeouts.before(thrown) instanceof ThreadDump dump ? dump.fields() : null;
    }

    /** Whether a wait of the program has timed out in another thread than "main". Needs {@link #dumpTimeouts}. */
    public boolean hasWorkerTimedOut() {
        return timeouts != null && timeouts.hasWorkerTimedOut();
    }

    /** The thread dump of a run that has ended in a deadlock or stays blocked, and otherwise null. */
    public Map<String, Object> dumpOfEnding() {
        List<Map<String, Object>> dumps = process.overruns.takeDumps();
        return dumps.isEmpty() ? null : dumps.getLast();
    }

    /**
     * Runs the code in the thread "main" until it returns, or for at most so much virtual time.
     *
     * @param prepare gets the process before its first thread, for example to mount files
     */
    public Ending run(Consumer<NodeProcess> prepare, long millisMax, Runnable code) {
        process.begin(0, wallOffsetMs);
        prepare.accept(process);
        Thread main = process.spawn("main", () -> {
            code.run();
            end(Reason.FINISHED, "");
        });
        timeouts = dumpsTimeouts ? new Timeouts(process, Fiber.of(main)) : null;
        for (long next = process.finish(); ending == null; next = process.finish()) {
            process.answer().clear();
            if (turns.endPause()) {
                process.begin(now(), wallOffsetMs);
            } else if (next < 0 || next > millisMax) {
                ending = new Ending(Reason.BLOCKED, "", List.of(Fiber.of(main).stack()));
                process.overruns.blameAtEnd("the test", null, List.of(main));
                process.overruns.onEnd(now());
                break;
            } else {
                advance(Math.max(1, next - now()));
            }
        }
        process.discard();
        return ending;
    }

    /** Lets time pass in which no thread runs. */
    public void advance(long millis) {
        nanos = 0;
        process.begin(now() + millis, wallOffsetMs);
        if (timeouts != null) {
            timeouts.onTime();
        }
    }

    public void pause(long millis) {
        Sim.fiber.stall(millis);
    }

    /** Puts the running thread behind all ready threads that have at least this priority. Threads begin with 0. */
    public void requeue(long priority) {
        Sim.fiber.priority = priority;
        process.scheduler.ready.passTurn(Sim.fiber);
    }

    public void resetPriorities() {
        process.scheduler.fibers.forEach(fiber -> fiber.priority = 0);
    }

    /** Runs code whose scheduling points, random numbers, clock reads and output do not count. */
    public void mute(Runnable code) {
        Strand strand = Sim.fiber.strand;
        Draws random = strand.random;
        strand.muted++;
        process.random = strand.random = new Draws(random.peek());
        try {
            code.run();
        } finally {
            strand.muted--;
            process.random = strand.random = random;
        }
    }

    /** Runs code that reads the objects of the run, as {@link Sim#inspect} does. */
    public <T> T inspect(Supplier<T> code) {
        return Sim.inspect(process, code);
    }

    public boolean isMuted() {
        return Sim.fiber != null && Sim.fiber.strand.muted > 0;
    }

    /** Whether the running thread can be paused or requeued here. */
    public boolean canWait() {
        return Sim.fiber.canWait();
    }

    /** The length of the running thread's last wait if that has timed out, or else 0. A sleep does not time out. */
    public long expiredWaitMs() {
        return Sim.fiber.strand.expiredWaitMs;
    }

    public long now() {
        return process.now();
    }

    /** A hash of the turns of all threads, their scheduling points, and their packets. */
    public long digest() {
        return digest;
    }

    public Meetings meetings() {
        return meetings;
    }

    public Turns turns() {
        return turns;
    }

    /** A random number for an identity hash, which does not shift the thread's other random numbers. */
    public long nextHash() {
        return Sim.fiber.strand.hashes.next();
    }

    public Driver driver() {
        return driver;
    }

    @Override
    public void onExit(int code, StackTraceElement[] stack) {
        end(Reason.CRASHED, "the JVM exits with code " + code + Stacks.inLines(stack));
    }

    @Override
    public void print(byte[] bytes, int from, int length) {
        if (!isMuted()) {
            driver.print(bytes, from, length);
        }
    }

    @Override
    public boolean sharesMemoryWith(NodeProcess.Owner other) {
        return false;
    }

    /** Never returns. */
    void end(Reason reason, String text) {
        ending = new Ending(reason, text, List.of(new Throwable().getStackTrace()));
        process.stop();
    }

    Strand strandOf(Thread thread) {
        Strand strand = new Strand();
        long name = (long) thread.getName().hashCode() << Integer.SIZE;
        strand.id = new Draws(name + threadsByName.merge(thread.getName(), 1, Integer::sum)).next();
        strand.random = new Draws(new Draws(seed).next() ^ strand.id);
        strand.hashes = new Draws(~strand.random.peek());
        strand.delayer = driver.delayerOf(thread, strand.id);
        return strand;
    }

    void onTurn(Fiber fiber) {
        process.random = fiber.strand.random;
        note(fiber.strand.id + now());
    }

    void atPoint(Fiber fiber, int place) {
        Sim.pointsLeft = -1;
        if (fiber.strand.muted == 0) {
            fiber.lastPlace = place;
            fiber.spend(Effort.POINT);
            process.scheduler.giveWayIfOutranked(fiber);
            fiber.strand.delayer.at(Site.POINT, place);
            // The operation behind the point runs only now, after any other threads.
            note(place);
        }
    }

    /** A thread that spins must notice each change soon, or a run without delays would not be calm. */
    int untilNextChange(int millisMax) {
        return process.scheduler.ready.isEmpty() ? Math.clamp(process.scheduler.next() - now(), 1, millisMax) : 1;
    }

    void afterWait(long expiredMs) {
        Sim.fiber.strand.expiredWaitMs = expiredMs;
        if (expiredMs > 0 && timeouts != null) {
            timeouts.onExpiry(Sim.fiber);
        }
        at(Site.WAKE);
    }

    void onInterrupt(Fiber fiber) {
        if (timeouts != null) {
            timeouts.onInterrupt(fiber);
        }
    }

    boolean readsSameTimeAgain() {
        long before = Sim.fiber.strand.clockReadAt;
        Sim.fiber.strand.clockReadAt = now();
        return before == now();
    }

    void afterSleep() {
        Sim.fiber.strand.expiredWaitMs = 0;
    }

    public int at(Site site) {
        return Sim.fiber == null || isMuted() ? 0 : Sim.fiber.strand.delayer.at(site, Sim.fiber.lastPlace);
    }

    /** The part of the time below a millisecond. Tests expect that two reads differ. */
    public int readNanos() {
        nanos = Math.min(NANOS_MAX, nanos + (isMuted() ? 0 : NANOS_PER_READ));
        return nanos;
    }

    public void note(long value) {
        digest = (Long.rotateLeft(digest, 5) ^ value) * 0x9E3779B97F4A7C15L;
    }
}
