package kraftbed.jvm.threads;

import java.util.function.Supplier;
import jdk.internal.ref.CleanerFactory;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import kraftbed.jvm.json.Answer;

/**
 * The running thread and its process, and the calls that the build puts into a server's classes.
 *
 * <p>The JVM calls {@link #isOn} while it boots, so this class has no initializer.
 */
public final class Sim {
    /** Null between two steps. */
    static Fiber fiber;
    static Thread thread;
    /** That of the fiber, or the neutral one. */
    static NodeProcess process;
    static NodeProcess neutral;

    /** The running process's share of its {@link Scheduler}, where a scheduling point reads it fastest. */
    static int pointsLeft;
    static int placeFactor;
    static int placesAbove;

    private Sim() { }

    /** Creates the neutral process, and starts the real threads that the simulated ones need. */
    public static void boot() {
        // The JDK's own cleaner and its continuations each start a real thread.
        Thread.ofVirtual().unstarted(() -> { });
        CleanerFactory.cleaner();
        neutral = new NodeProcess(0, 0, new Answer(), null);
        enter(neutral);
        Watchdog.start(Thread.currentThread());
    }

    /** Whether the caller is a simulated thread. */
    @ForceInline
    public static boolean isOn() {
        return thread != null && thread == Thread.currentThread();
    }

    /** The process of the calling thread. */
    public static NodeProcess process() {
        return process;
    }

    /** The calling thread, if {@link #isOn}. */
    public static Fiber fiber() {
        return fiber;
    }

    /** Another thread may run here. {@code place} is a hash of the place in the code. */
    @ForceInline
    public static void point(int place) {
        if (thread == Thread.currentThread() && (--pointsLeft < 0 || place * placeFactor > placesAbove)) {
            reconsider(place);
        }
    }

    @DontInline
    private static void reconsider(int place) {
        if (process != neutral) {
            process.scheduler.atPoint(fiber, place);
        } else {
            pointsLeft = Integer.MAX_VALUE;
        }
    }

    /** The {@code run} of a thread begins with this call, and returns at once if a {@link RealThread} has ended. */
    public static boolean takesOver() {
        return isOn() && fiber.real != null && fiber.real.takeOver();
    }

    /** Computing takes little time, so a loop that waits for the clock must be made to sleep. */
    public static void readsClock() {
        if (isOn()) {
            fiber.spend(Effort.CLOCK);
        }
    }

    /** In a build for tests, each round of a loop that does nothing towards its own end has this call. */
    public static void repeats() {
        if (isOn()) {
            fiber.spendInVain(Effort.EMPTY_ROUND);
        }
    }

    /** In a build for tests, each exception handler of the program has this call. A loop may do nothing but fail. */
    public static void handles() {
        if (isOn()) {
            fiber.spendInVain(Effort.EXCEPTION);
        }
    }

    /**
     * Each exception handler begins with this call. HotSpot 25.0.3 lets an exception enter compiled code that became
     * invalid while its frame was suspended. The return from a call makes it notice.
     */
    @DontInline
    public static void caught() { }

    /** Code begins that runs once for all processes, such as an initializer of this class of the JDK. */
    public static void beginShared(String name) {
        if (isOn()) {
            fiber.beginDetour(name, StaticFields.OUTSIDE);
        }
    }

    public static void endShared() {
        if (isOn()) {
            fiber.endDetour();
        }
    }

    /**
     * Runs code without any effect on the run, also between two steps. It must change nothing that the run reads.
     *
     * @return null if the code would have to wait for a lock
     */
    public static <T> T quietly(Supplier<T> code) {
        return inspect(neutral, code);
    }

    /** The same for code that reads the objects of a process, and so must see the statics of that process. */
    public static <T> T inspect(NodeProcess inspected, Supplier<T> code) {
        Fiber before = fiber;
        run(before == null ? neutral.scheduler.outsider() : before);
        fiber.beginDetour(null, inspected.statics);
        try {
            return code.get();
        } catch (Fiber.NeedsNode e) {
            return null;
        } finally {
            fiber.endDetour();
            run(before);
        }
    }

    /** Runs code without the hooks, so that its calls reach the real machine. The code must not wait. */
    public static <T> T unhooked(Supplier<T> code) {
        Thread running = thread;
        thread = null;
        try {
            return code.get();
        } finally {
            thread = running;
        }
    }

    /** Sets the running thread, or with null none. */
    static void run(Fiber next) {
        fiber = next;
        thread = next == null ? null : next.thread;
    }

    /** Switches the statics and the scheduling points to another process. */
    static void enter(NodeProcess next) {
        if (process != null) {
            process.scheduler.pointsLeft = pointsLeft;
        }
        process = next;
        pointsLeft = next.scheduler.pointsLeft;
        placeFactor = next.scheduler.pauses.factor();
        placesAbove = next.steps == null ? RarePauses.PICKED_ABOVE : Integer.MIN_VALUE;
        StaticFields.see(next.statics);
    }
}
