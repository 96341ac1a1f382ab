package kraftbed.jvm.system;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.threads.Limit;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.Unsupported;

/** Clocks, and the facts of a process. The JVM calls some hooks while it boots. */
public final class SystemHooks {
    static final int PID = 1;
    private static final long NANOS_PER_MILLI = 1_000_000;
    /** The origin of {@code nanoTime} is arbitrary, and some code takes 0 for "never". */
    private static final long UPTIME_MS = 1_000_000;

    private SystemHooks() { }

    @Hook("java/lang/System.nanoTime")
    public static long nanoTime() {
        return (UPTIME_MS + Sim.process().monotonicClock()) * NANOS_PER_MILLI + nanosOfMilli();
    }

    @Hook("java/lang/System.currentTimeMillis")
    public static long currentTimeMillis() {
        return Sim.process().wallClock();
    }

    @Hook("jdk/internal/misc/VM.getNanoTimeAdjustment")
    public static long nanosSince(long second) {
        return (Sim.process().wallClock() - second * 1000) * NANOS_PER_MILLI + nanosOfMilli();
    }

    @Hook({"java/lang/Runtime.freeMemory", "java/lang/Runtime.totalMemory"})
    public static long memory(Runtime runtime) {
        return runtime.maxMemory();
    }

    @Hook("java/lang/ProcessHandleImpl.pid")
    public static long pid() {
        return PID;
    }

    @Hook("java/lang/ProcessHandleImpl.hashCode")
    public static int hashOfProcess() {
        return PID;
    }

    @Hook("java/lang/ProcessHandleImpl.toString")
    public static String nameOfProcess() {
        return Integer.toString(PID);
    }

    /** A node's machine has one process. */
    @Hook("java/lang/ProcessHandleImpl.get")
    public static Optional<ProcessHandle> process(long pid) {
        return Optional.of(ProcessHandle.current()).filter(_ -> pid == PID);
    }

    @Hook("java/lang/ProcessHandle.allProcesses")
    public static Stream<ProcessHandle> processes() {
        return Stream.of(ProcessHandle.current());
    }

    @Hook("java/lang/ProcessHandleImpl.parent")
    public static Optional<ProcessHandle> parent() {
        return Optional.empty();
    }

    @Hook({"java/lang/ProcessHandleImpl.children", "java/lang/ProcessHandleImpl.descendants"})
    public static Stream<ProcessHandle> children(Object process) {
        return Stream.empty();
    }

    @Hook("java/lang/ProcessHandleImpl.isAlive")
    public static boolean isAlive() {
        return true;
    }

    @Hook("java/lang/ProcessHandleImpl.info")
    public static Object describeProcess() throws ClassNotFoundException {
        Object info = JdkObjects.construct(Class.forName("java.lang.ProcessHandleImpl$Info"), List.of());
        Memory.setObject(info, "command", "java");
        Memory.setObject(info, "user", "root");
        Memory.setLong(info, "startTime", Sim.process().startTime());
        Memory.setLong(info, "totalTime", 0);
        return info;
    }

    @Hook("com/sun/security/auth/module/UnixSystem.getUnixInfo")
    public static void describeUser(Object user) {
        Memory.setObject(user, "username", "root");
    }

    /** No signal reaches a node. The result stands for the default handler. */
    @Hook("jdk/internal/misc/Signal.handle0")
    public static long handleSignal() {
        return 0;
    }

    /** A later refusal would leave a real monitor of the JDK locked for the next run. */
    @Hook(value = {"sun/font/FontManagerFactory.getInstance", "java/awt/EventQueue.postEvent"}, runs = Hook.Runs.BEFORE)
    public static void beforeDesktop() {
        Unsupported.ifSimulated("fonts or the event queue of AWT");
    }

    /** These methods work in the older JDK of many builds, and only throw in this one. */
    @Hook(value = {"java/lang/System.setSecurityManager", "java/lang/Thread.stop", "java/security/Policy.setPolicy",
        "javax/security/auth/Subject.getSubject", "java/security/AccessController.checkPermission"},
        runs = Hook.Runs.BEFORE)
    public static void beforeRemovedMethod() {
        Limit.REMOVED_APIS.meet("");
    }

    @Hook("java/util/TimeZone.getSystemTimeZoneID")
    public static String timeZone() {
        return "UTC";
    }

    private static int nanosOfMilli() {
        return Sim.process().lone() == null ? 0 : Sim.process().lone().readNanos();
    }
}
