package kraftbed.jvm.threads;

import jdk.internal.vm.Continuation;
import jdk.internal.vm.ContinuationScope;
import kraftbed.jvm.jdk.Mark;

/** A simulated thread. It runs only when its {@link Scheduler} picks it, until it waits or gives way. */
public final class Fiber {
    public static final long NEVER = Long.MAX_VALUE;
    static final ContinuationScope SCOPE = new ContinuationScope("kraftbed");
    private static final Mark<Fiber> OF_THREAD = Mark.of(Thread.class);

    final Thread thread;
    public final NodeProcess process;
    final Effort effort = new Effort();
    final Monitors.Held monitors = new Monitors.Held();
    final Wait waiting = new Wait();
    /** Null if it has run since the last {@link ThreadDump}. */
    ThreadDump.Position position = ThreadDump.Position.NONE;
    /** When it continues by itself; {@link #NEVER} unless it is blocked. */
    long deadline = NEVER;
    long priority;
    boolean isBlocked;
    boolean hasEnded;
    /** That of {@code LockSupport.park}. */
    boolean hasPermit;
    /** Its last scheduling point, for {@link ThreadSteps} and {@link LoneProcess}. */
    int lastPlace;
    /** Null unless its process is a {@link LoneProcess}. */
    LoneProcess.Strand strand;
    /** Null without a debugger. */
    RealThread real;
    private Continuation code;
    /** Whether it is suspended only to find out that it can be. */
    private boolean isProbing;
    private Detour detour;

    /** The state to restore after code of the neutral process. {@code shared} names code that runs once in the JVM. */
    private record Detour(Detour outer, NodeProcess from, StaticFields seen, Draws neutralRandom, String shared) { }

    /** Code of the neutral process would have to wait, or has an initializer that works only in a node. */
    public static final class NeedsNode extends Error {
        private static final long serialVersionUID = 1;

        public NeedsNode() {
            if (Sim.fiber.sharedCode() instanceof String name) {
                throw Unsupported.call("a wait or a failed initializer in " + name + ", which all nodes share");
            }
        }
    }

    Fiber(NodeProcess process, Thread thread) {
        this.process = process;
        this.thread = thread;
    }

    /** Null if the thread is real, or has not been started. */
    static Fiber of(Object thread) {
        return OF_THREAD.get(thread);
    }

    void start() {
        OF_THREAD.set(thread, this);
        real = Debugger.IS_PRESENT ? new RealThread(thread, this::runToEnd) : null;
        code = new Continuation(SCOPE, real == null ? this::runToEnd : real::standIn) {
            @Override
            protected void onPinned(Pinned reason) { }
        };
    }

    private void runToEnd() {
        try {
            afterWait(0);
            thread.run();
        } catch (Throwable e) {
            MissingLibrary.checkFailure(e);
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        } finally {
            Carrier.onEnd(thread);
            Monitors.enter(thread);
            hasEnded = true;
            Monitors.notifyEach(thread);
            Monitors.exit(thread);
            ThreadSteps.onSwitch(this);
            process.scheduler.remove(this);
            waiting.lastWoken = null;
            if (process.lone != null) {
                Carrier.clearReferences(thread);
            }
        }
    }

    void resume() {
        Sim.run(this);
        position = null;
        if (process.lone != null) {
            process.lone.onTurn(this);
        }
        try {
            do {
                Carrier.run(real == null ? thread : Thread.currentThread(), code);
            } while (isProbing);
        } catch (RuntimeException | Error e) {
            // The JVM ignores what a handler of uncaught exceptions throws.
            if (!hasEnded) {
                throw e;
            }
        } finally {
            Sim.run(null);
        }
    }

    /** Names the thing that the following calls of {@link #await} or {@link #block} wait for. */
    public void expect(Wait.Kind kind, Object awaited) {
        waiting.begin(kind, awaited, process.now());
    }

    /** Waits for {@link #wake} or the deadline. The caller checks its condition again afterwards. */
    public void await(long until) {
        long since = process.now();
        block(until);
        if (process.now() > since) {
            effort.reset();
        } else {
            spend(Effort.HANDOVER);
        }
        afterWait(process.now() >= until ? until - since : 0);
    }

    private void afterWait(long expiredMs) {
        if (process.lone != null) {
            process.lone.afterWait(expiredMs);
        }
    }

    /** Lets time pass, whatever other threads do: as if the processor were busy. */
    public void stall(long millis) {
        stall(millis, Wait.Kind.PAUSE);
    }

    private void stall(long millis, Wait.Kind reason) {
        for (long until = process.now() + millis; process.now() < until;) {
            holdUp(until, reason);
        }
    }

    /** Blocks for a reason of the kit, and not of the program. */
    void holdUp(long until, Wait.Kind reason) {
        waiting.holdUp = reason;
        try {
            block(until);
        } finally {
            waiting.holdUp = null;
        }
    }

    public void block(long until) {
        if (Sim.process != process || process == Sim.neutral) {
            throw new NeedsNode();
        }
        isBlocked = true;
        deadline = until;
        if (!trySuspend()) {
            throw Unsupported.call("a wait below a native method, or in a class loader that the JVM has called");
        }
    }

    public void wake() {
        if (Sim.fiber != null && Sim.fiber != this) {
            Sim.fiber.waiting.lastWoken = this;
        }
        if (isBlocked) {
            if (waiting.holdUp == null) {
                // A test's clock has nanoseconds, so its timer can also end just before the JDK's deadline.
                waiting.wasWokenInVain = Sim.fiber == null && (process.now() < deadline || process.lone != null);
            }
            isBlocked = false;
            deadline = NEVER;
            process.scheduler.makeReady(this);
        }
    }

    /** Returns when the scheduler picks it again; or false at once, below a native method or a class loader. */
    boolean trySuspend() {
        ThreadSteps.onSwitch(this);
        process.monitors.lend(this);
        boolean wasSuspended = real == null ? Continuation.yield(SCOPE) : real.suspend();
        process.monitors.takeBack(this);
        return wasSuspended;
    }

    /** A pause that only the kit wants must ask this first. */
    boolean canWait() {
        isProbing = true;
        boolean wasSuspended = real == null ? Continuation.yield(SCOPE) : real.suspend();
        isProbing = false;
        return wasSuspended;
    }

    public void spend(int amount) {
        int millis = countsEffort() ? effort.add(amount) : 0;
        if (millis > 0 && canWait()) {
            stall(process.lone == null ? millis : effort.sleepOnly(process.lone.untilNextChange(millis)),
                Wait.Kind.SPIN);
        }
    }

    /** The same for a step that achieves nothing. Only a test counts such steps. */
    public void spendInVain(int amount) {
        if (process.lone != null) {
            spend(effort.ofVainStep(amount));
        }
    }

    /** It has used a file or a socket. */
    public void worked() {
        if (countsEffort()) {
            effort.reset();
        }
    }

    private boolean countsEffort() {
        return Sim.process != Sim.neutral && (process.lone == null || !process.lone.isMuted());
    }

    /** Enters the neutral process. */
    void beginDetour(String shared, StaticFields seen) {
        detour = new Detour(detour, Sim.process, StaticFields.see(seen), Sim.neutral.random, shared);
        Sim.neutral.random = new Draws(shared == null ? 0 : shared.hashCode());
        Sim.enter(Sim.neutral);
        StaticFields.see(seen);
    }

    void endDetour() {
        Sim.neutral.random = detour.neutralRandom;
        Sim.enter(detour.from);
        StaticFields.see(detour.seen);
        detour = detour.outer;
    }

    /** The name of the code that it is running once for all processes, or null. */
    String sharedCode() {
        return detour == null ? null : detour.shared;
    }

    public StackTraceElement[] stack() {
        return this == Sim.fiber ? new Throwable().getStackTrace() : real == null ? code.getStackTrace() : real.stack();
    }

    /** Its process is gone. An object of the adapter may still refer to its thread. */
    void discard() {
        if (real != null) {
            real.discard();
        }
        real = null;
        code = null;
        position = ThreadDump.Position.NONE;
        isBlocked = false;
    }
}
