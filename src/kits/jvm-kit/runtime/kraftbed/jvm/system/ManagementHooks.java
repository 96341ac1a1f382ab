package kraftbed.jvm.system;

import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import jdk.internal.misc.VM;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.threads.Deadlocks;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.ThreadHooks;

/** The answers of the JDK's MXBeans about a process. The build makes all their other counters zero. */
public final class ManagementHooks {
    private static final String JVM = "sun/management/VMManagementImpl.";
    private static final String THREADS = "sun/management/ThreadImpl.";
    private static final String POOL = "sun/management/MemoryPoolImpl.";
    private static final String BUFFERS = "sun/management/ManagementFactoryHelper$1.";
    private static final String SYSTEM = "com/sun/management/internal/OperatingSystemImpl.";

    private ManagementHooks() { }

    @Hook(JVM + "getProcessId")
    public static int pid() {
        return SystemHooks.PID;
    }

    @Hook(JVM + "getUptime0")
    public static long uptime() {
        return Sim.process().uptime();
    }

    @Hook("sun/management/RuntimeImpl.getStartTime")
    public static long startTime() {
        return Sim.process().startTime();
    }

    /** The real options have paths of this machine. */
    @Hook(value = JVM + "getVmArguments", always = true)
    public static List<String> options() {
        return Sim.isOn() ? List.of() : List.of(VM.getRuntimeArguments());
    }

    @Hook(value = JVM + "getAvailableProcessors", always = true)
    public static int processors() {
        return Runtime.getRuntime().availableProcessors();
    }

    /** These would have the limits of the real container, and the commands of the real JVM. Both are optional. */
    @Hook(value = {"jdk/internal/platform/SystemMetrics.instance",
        "com/sun/management/internal/DiagnosticCommandImpl.getDiagnosticCommandMBean"}, always = true)
    public static Object none() {
        return null;
    }

    @Hook("jdk/internal/misc/Unsafe.getLoadAverage0")
    public static int load(Object unsafe, double[] averages, int count) {
        Arrays.fill(averages, 0);
        return count;
    }

    @Hook({SYSTEM + "getTotalMemorySize0", SYSTEM + "getFreeMemorySize0"})
    public static long memoryOfMachine() {
        return 8L << 30;
    }

    @Hook(SYSTEM + "getMaxFileDescriptorCount0")
    public static long descriptorsMax() {
        return 1 << 20;
    }

    @Hook({"sun/management/MemoryImpl.getMemoryUsage0", POOL + "getUsage0", POOL + "getPeakUsage0"})
    public static Object usage() throws ClassNotFoundException {
        long most = Runtime.getRuntime().maxMemory();
        return JdkObjects.construct(Class.forName("java.lang.management.MemoryUsage"),
            Collections.nCopies(4, long.class), most, 0L, most, most);
    }

    @Hook({BUFFERS + "getCount", BUFFERS + "getMemoryUsed", BUFFERS + "getTotalCapacity"})
    public static long buffers() {
        return 0;
    }

    @Hook({JVM + "getLiveThreadCount", JVM + "getPeakThreadCount"})
    public static int threadCount() {
        return ThreadHooks.threads().length;
    }

    @Hook(JVM + "getDaemonThreadCount")
    public static int daemonCount() {
        return (int) Arrays.stream(ThreadHooks.threads()).filter(Thread::isDaemon).count();
    }

    @Hook(THREADS + "getThreadInfo1")
    public static void describe(long[] ids, int depthMax, Object into) {
        for (Thread thread : ThreadHooks.threads()) {
            for (int i = 0; i < ids.length; i++) {
                if (ids[i] == thread.threadId()) {
                    ((Object[]) into)[i] = describe(thread, depthMax, into.getClass().componentType());
                }
            }
        }
    }

    /** No ids stand for all threads. */
    @Hook(THREADS + "dumpThreads0")
    public static Object dump(long[] ids, boolean withMonitors, boolean withLocks, int depthMax)
            throws ClassNotFoundException {
        long[] all = ids != null ? ids : Arrays.stream(ThreadHooks.threads()).mapToLong(Thread::threadId).toArray();
        Object found = Array.newInstance(Class.forName("java.lang.management.ThreadInfo"), all.length);
        describe(all, depthMax, found);
        return found;
    }

    private static Object describe(Thread thread, int depthMax, Class<?> type) {
        // The bits of JVMTI.
        int state = switch (thread.getState()) {
            case BLOCKED -> 0x401;
            case WAITING -> 0x11;
            case TIMED_WAITING -> 0x21;
            default -> 0x5;
        };
        StackTraceElement[] stack = ThreadHooks.stack(thread);
        Object lock = Deadlocks.awaitedLock(thread);
        List<Class<?>> parameters = List.of(Thread.class, int.class, Object.class, Thread.class, long.class, long.class,
            long.class, long.class, StackTraceElement[].class);
        return JdkObjects.construct(type, parameters, thread, state, lock,
            Deadlocks.awaitedThread(thread), 0L, -1L, 0L, -1L,
            depthMax < 0 ? stack : Arrays.copyOf(stack, Math.min(depthMax, stack.length)));
    }
}
