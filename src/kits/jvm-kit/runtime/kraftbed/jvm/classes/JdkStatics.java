package kraftbed.jvm.classes;

import java.lang.ref.WeakReference;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import jdk.internal.logger.SimpleConsoleLogger;
import kraftbed.jvm.jdk.FieldHook;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.system.JdkObjects;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.ProcessLocal;
import kraftbed.jvm.threads.Sim;

/** The statics of shared classes of the JDK that each process has for itself. The JVM calls hooks while it boots. */
public final class JdkStatics {
    private static final ProcessLocal<JdkStatics> OF_PROCESS = new ProcessLocal<>() {
        @Override
        protected JdkStatics create(NodeProcess process) {
            return new JdkStatics();
        }
    };

    /** The classes that the process has defined in shared class loaders. */
    final Set<Class<?>> defined = new HashSet<>();
    /** By the build's number of the field. */
    private final Map<Integer, Object> fields = new HashMap<>();
    private final Map<ClassValue<?>, Map<Class<?>, Object>> classValues = new IdentityHashMap<>();
    private ForkJoinPool commonPool;
    private SSLContext tls;

    private JdkStatics() { }

    static JdkStatics current() {
        return OF_PROCESS.get();
    }

    static JdkStatics of(NodeProcess process) {
        return OF_PROCESS.of(process);
    }

    /** Reads a field such as the default time zone. A process begins with the value that {@code main} has left. */
    public static Object get(Object real, int number) {
        Map<Integer, Object> own = current().fields;
        Object value = own.get(number);
        if (value == null && !own.containsKey(number)) {
            value = copyOf(real);
            own.put(number, value);
        }
        return value;
    }

    public static boolean get(boolean real, int number) {
        return (Boolean) get((Object) real, number);
    }

    public static void put(Object value, int number) {
        current().fields.put(number, value);
    }

    public static void put(boolean value, int number) {
        put((Object) value, number);
    }

    /** A switch on types would need some of these fields while it is linked. */
    private static Object copyOf(Object value) {
        if (value instanceof Hashtable<?, ?> table) {
            return table.clone();
        }
        if (value instanceof Map<?, ?> map) {
            return map instanceof ConcurrentMap ? new ConcurrentHashMap<>(map) : new HashMap<>(map);
        }
        if (value instanceof CopyOnWriteArrayList<?> list) {
            return list.clone();
        }
        return value instanceof AtomicInteger counter ? new AtomicInteger(counter.get()) : value;
    }

    Map<Class<?>, Object> valuesOf(ClassValue<?> key) {
        return classValues.computeIfAbsent(key, _ -> new HashMap<>());
    }

    @FieldHook({"java/util/concurrent/ForkJoinPool.common", "java/util/concurrent/CompletableFuture.ASYNC_POOL"})
    public static ForkJoinPool commonPool(ForkJoinPool shared) {
        if (!Sim.isOn()) {
            return shared;
        }
        JdkStatics own = current();
        if (own.commonPool == null) {
            own.commonPool = (ForkJoinPool) JdkObjects.construct(ForkJoinPool.class, List.of(byte.class), (byte) 0);
            if (System.getProperty("java.util.concurrent.ForkJoinPool.common.parallelism") == null) {
                own.commonPool.setParallelism(2);
            }
        }
        return own.commonPool;
    }

    /** The JDK would store its own default by a {@code VarHandle}, in the real field. */
    @FieldHook("javax/net/ssl/SSLContext.defaultContext")
    public static SSLContext tls(SSLContext real) throws NoSuchAlgorithmException {
        if (Sim.isOn() && current().tls == null) {
            setTls(real == null ? SSLContext.getInstance("Default") : real);
        }
        return Sim.isOn() ? current().tls : real;
    }

    @Hook("javax/net/ssl/SSLContext.setDefault")
    public static void setTls(SSLContext context) {
        current().tls = Objects.requireNonNull(context);
    }

    /** Only thread dumps of the real JVM read this list of thread pools. */
    @Hook("jdk/internal/vm/ThreadContainers.registerContainer")
    public static Object registerPool() {
        return new WeakReference<>(null);
    }

    /** A shared class would keep the logger of its first process. This one writes to {@code System.err}. */
    @Hook(value = "jdk/internal/logger/LazyLoggers.getLazyLogger", always = true)
    public static System.Logger loggerOfJdk(String name) {
        return SimpleConsoleLogger.makeSimpleLogger(name);
    }
}
