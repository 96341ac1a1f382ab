package kraftbed.jvm.system;

import java.io.IOException;
import java.net.URL;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import kraftbed.jvm.jdk.FieldHook;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.ProcessLocal;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.ThreadHooks;
import kraftbed.jvm.threads.Unsupported;

/** The environment, the shutdown hooks and the exits of a process that runs a whole program, with its {@code main}. */
public final class Supervision {
    private static final ProcessLocal<Supervision> OF_PROCESS = new ProcessLocal<>() {
        @Override
        protected Supervision create(NodeProcess process) {
            return new Supervision();
        }
    };

    /** The JDK's steps of a shutdown, such as the program's hooks, by their order. */
    private final Map<Integer, Runnable> stages = new TreeMap<>();
    /** These three are null unless the process is supervised. */
    private Map<String, String> environment;
    private IntConsumer onExit;
    private IntConsumer onHalt;
    /** Null unless the program has only a part of the JVM's class path. */
    private Predicate<URL> isOwnResource;

    private Supervision() { }

    public static Supervision of(NodeProcess process) {
        return OF_PROCESS.of(process);
    }

    /** The handlers of {@code System.exit} and {@code Runtime.halt} get the code, and must not return. */
    public void begin(Map<String, String> variables, IntConsumer exit, IntConsumer halt) {
        environment = Collections.unmodifiableMap(variables);
        onExit = exit;
        onHalt = halt;
    }

    /** Hides all other resources of the class path, such as the settings and the services of another program. */
    public void showOnly(Predicate<URL> isResource) {
        isOwnResource = isResource;
    }

    public void runShutdownHooks() {
        List.copyOf(stages.values()).forEach(Runnable::run);
    }

    /** Returns when only daemon threads are left. The caller is one of them. */
    public void awaitLastThread() {
        while (Arrays.stream(ThreadHooks.threads()).filter(it -> !it.isDaemon()).findAny().orElse(null)
            instanceof Thread other) {
            try {
                other.join();
            } catch (InterruptedException e) {
                // The JVM's own wait cannot be interrupted.
                continue;
            }
        }
    }

    /** Lets the calling thread wait, also if it is interrupted. */
    public void stall(long millis) {
        Sim.fiber().stall(millis);
    }

    @FieldHook("java/lang/ProcessEnvironment.theUnmodifiableEnvironment")
    public static Map<String, String> environment(Map<String, String> real) {
        return Sim.isOn() && OF_PROCESS.get().environment instanceof Map<String, String> own ? own : real;
    }

    @Hook(value = "jdk/internal/loader/BuiltinClassLoader.findResourcesOnClassPath", runs = Hook.Runs.AFTER)
    public static Enumeration<URL> resources(Enumeration<URL> all) {
        return OF_PROCESS.get().isOwnResource instanceof Predicate<URL> isOwn
            ? Collections.enumeration(Collections.list(all).stream().filter(isOwn).toList()) : all;
    }

    @Hook(value = "jdk/internal/loader/BuiltinClassLoader.findResourceOnClassPath", runs = Hook.Runs.AFTER)
    public static URL resource(URL first, Object loader, String name) throws IOException {
        // All classes stay loadable, and libraries read the files of loaded classes.
        if (first == null || OF_PROCESS.get().isOwnResource == null || name.endsWith(".class")) {
            return first;
        }
        Enumeration<URL> own = ((ClassLoader) loader).getResources(name);
        return own.hasMoreElements() ? own.nextElement() : null;
    }

    /** Each process has its own shutdown hooks and files to delete on exit. The real JVM must not run them. */
    @Hook("java/lang/Shutdown.add")
    public static void addStage(int order, boolean isAllowedDuringShutdown, Runnable stage) {
        OF_PROCESS.get().stages.put(order, stage);
    }

    @Hook("java/lang/Runtime.exit")
    public static void exit(Runtime runtime, int code) {
        end(OF_PROCESS.get().onExit, code);
    }

    @Hook("java/lang/Runtime.halt")
    public static void halt(Runtime runtime, int code) {
        end(OF_PROCESS.get().onHalt, code);
    }

    private static void end(IntConsumer handler, int code) {
        if (Sim.process().isNeutral()) {
            throw Unsupported.call("an exit outside the threads of a node");
        } else if (handler != null) {
            handler.accept(code);
        }
        Sim.process().owner().onExit(code, Sim.fiber().stack());
    }
}
