package kraftbed.jvm.threads;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.json.Answer;

/** One start of a node, or the machine of a client. After {@link #discard}, none of its threads runs again. */
public final class NodeProcess {
    /** The wall clock at the time 0, as in the simulator. */
    static final long EPOCH_MS = 1_700_000_000_000L;

    final int id;
    final LoneProcess lone;
    final Scheduler scheduler;
    final Monitors monitors = new Monitors();
    final StaticFields statics;
    final ThreadNumbers threadNumbers = new ThreadNumbers();
    /** The value of each {@link ProcessLocal}, or null. */
    final Object[] locals = new Object[ProcessLocal.COUNT_MAX];
    Draws random;
    /** Null unless the run is compared with another. */
    ThreadSteps steps;
    /** Null unless the run is recorded, or the process is a {@link LoneProcess}. */
    Overruns overruns;
    /** The last refusal of {@link MissingLibrary}, or null. */
    Error refusedLibrary;
    private final Map<Class<?>, Object> attachments = new HashMap<>();
    private final ThreadGroup mainGroup = new ThreadGroup(newSystemGroup(), "main");
    private final List<Runnable> beforeOutput = new ArrayList<>();
    private final List<Runnable> afterThreads = new ArrayList<>();
    private final List<Runnable> afterEnd = new ArrayList<>();
    private final Draws hashes;
    private final Answer answer;
    private final Owner owner;
    private long now;
    /** Both clocks at the first step. */
    private long startedAt = -1;
    private long startTime = EPOCH_MS;
    private long wallOffset;
    private boolean hasEnded;

    /** The part of the kit that speaks for a process. */
    public interface Owner {
        /** Writes the output for a call of {@code System.exit} or {@code Runtime.halt}. */
        void onExit(int code, StackTraceElement[] stack);

        /** Takes bytes of standard output or standard error. */
        void print(byte[] bytes, int from, int length);

        /** Whether both are clients of one run, which may share locks and queues. */
        boolean sharesMemoryWith(Owner other);
    }

    public NodeProcess(int id, long seed, Answer answer, Owner owner) {
        this.id = id;
        this.answer = answer;
        this.owner = owner;
        lone = owner instanceof LoneProcess own ? own : null;
        statics = owner == null ? StaticFields.OUTSIDE : new StaticFields();
        Draws seeds = new Draws(seed);
        random = new Draws(seeds.next());
        scheduler = new Scheduler(this, new Draws(seeds.next()));
        hashes = new Draws(seeds.next());
    }

    /** A number for an identity hash, which does not shift the other random numbers. */
    public long nextHash() {
        return hashes.next();
    }

    /** Begins a step at this time of the node's clock. */
    public void begin(long millis, long wallOffsetMillis) {
        if (overruns != null) {
            overruns.onTime(millis);
        }
        now = millis;
        wallOffset = wallOffsetMillis;
        if (startedAt < 0) {
            startedAt = now;
            startTime = wallClock();
        }
        Sim.enter(this);
    }

    /** Call it before the first step. */
    public ThreadSteps recordSteps() {
        steps = new ThreadSteps(this);
        return steps;
    }

    /** Call it before the first step. */
    public void recordOverruns() {
        overruns = new Overruns(this);
    }

    /** Null unless the run is recorded. */
    public Overruns overruns() {
        return overruns;
    }

    /** Runs the threads until all wait. Returns when the next step is due, or -1. */
    public long finish() {
        scheduler.run();
        if (!hasEnded) {
            runAll(afterThreads);
            runAll(beforeOutput);
        }
        Sim.enter(Sim.neutral);
        long next = scheduler.next();
        return hasEnded || next == Fiber.NEVER ? -1 : next;
    }

    /** Starts a thread, also from outside the process's threads. */
    public Thread spawn(String name, Runnable code) {
        Thread thread = new Thread(mainGroup, code, name, 0, false);
        Memory.UNSAFE.putLong(thread, Memory.field(Thread.class, "tid"), threadNumbers.nextId());
        scheduler.add(thread);
        return thread;
    }

    /** Begins an output, after those that the process has held back. */
    public Answer output(String type) {
        if (owner == null) {
            answer.clear();
        }
        runAll(beforeOutput);
        return answer.begin(type);
    }

    /** Ends the process with the output that this code writes. In one of its threads, the call never returns. */
    public void end(Supplier<Answer> output) {
        runAll(afterThreads);
        output.get().end();
        stop();
    }

    void stop() {
        hasEnded = true;
        if (Sim.isOn()) {
            Sim.fiber.block(Fiber.NEVER);
        }
    }

    public void crash(String text) {
        if (lone != null) {
            lone.end(LoneProcess.Reason.CRASHED, text);
        }
        end(() -> output("crashed").text("text", text));
    }

    public void discard() {
        hasEnded = true;
        scheduler.fibers.forEach(Fiber::discard);
        scheduler.fibers.clear();
        runAll(afterEnd);
        Arrays.fill(locals, null);
    }

    /** The action writes the outputs that it has held back. It runs before each output, and last in each step. */
    public void beforeOutput(Runnable action) {
        beforeOutput.add(action);
    }

    /** The action runs when the threads of a step all wait, and before the output that ends the process. */
    public void afterThreads(Runnable action) {
        afterThreads.add(action);
    }

    /** The action runs outside all simulated threads, when the process is discarded. */
    public void afterEnd(Runnable action) {
        afterEnd.add(action);
    }

    /** The process's one object of this class, for code outside the runtime. */
    public <T> T attachment(Class<T> type, Supplier<T> create) {
        return type.cast(attachments.computeIfAbsent(type, _ -> create.get()));
    }

    public int id() {
        return id;
    }

    public boolean isNeutral() {
        return owner == null;
    }

    /** Null if the simulator drives the process. */
    public LoneProcess lone() {
        return lone;
    }

    /** In a {@link LoneProcess}, these are the numbers of the running thread. */
    public Draws random() {
        return random;
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    public long now() {
        return now;
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    /** Null for the neutral process. */
    public Owner owner() {
        return owner;
    }

    public long wallClock() {
        return EPOCH_MS + monotonicClock() + wallOffset;
    }

    /** The time that the program reads. */
    public long monotonicClock() {
        return lone == null ? now : now + lone.meetings().clockLeadMs;
    }

    public long startTime() {
        return startTime;
    }

    public long uptime() {
        return now - startedAt;
    }

    Answer answer() {
        return answer;
    }

    /** Only the JVM calls the constructor of a group without a parent. */
    private static ThreadGroup newSystemGroup() {
        try {
            Constructor<ThreadGroup> constructor = ThreadGroup.class.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw Unsupported.call("java.lang.ThreadGroup of this JDK: " + e);
        }
    }

    private static void runAll(List<Runnable> actions) {
        for (int i = 0; i < actions.size(); i++) {
            actions.get(i).run();
        }
    }
}
