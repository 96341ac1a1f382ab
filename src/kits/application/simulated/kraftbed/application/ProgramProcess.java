package kraftbed.application;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftbed.jvm.system.Supervision;
import kraftbed.jvm.threads.MissingLibrary;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.Sim;
import kraftbed.kit.Node;
import kraftbed.kit.Server;

/** One process of an application or a dependency, from its start to its exit. The simulator then starts another. */
public abstract class ProgramProcess implements Server {
    /** After this time, an orchestrator kills a process whose shutdown hooks have not ended. */
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final int SIGTERM_CODE = 143;
    /** Each process has its own statics. */
    private static ProgramProcess current;

    final Testbed bed;
    final Application application;
    final Thread main;
    final Node node;
    final NodeProcess process = Sim.process();
    private boolean isExiting;

    ProgramProcess(Node node, Testbed bed, Application application) throws IOException {
        this.node = node;
        this.bed = bed;
        this.application = application;
        current = this;
        application.properties.forEach(System::setProperty);
        for (var file : application.files.entrySet()) {
            write(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8));
        }
        for (String path : application.projectFiles) {
            write(path, Adapter.readProjectFile(path));
        }
        Supervision.of(process).begin(environment(), this::exit, code -> end("halts with code " + code));
        Thread.setDefaultUncaughtExceptionHandler(this::onUncaught);
        List<ExecutableJar> jars = Libraries.of(bed).jars();
        if (!jars.isEmpty()) {
            Supervision.of(process).showOnly(resource -> application.jar == null
                ? jars.stream().noneMatch(jar -> jar.has(resource))
                : application.jar.has(resource) || resource.getPath().endsWith("/services/java.sql.Driver"));
        }
        main = new Thread(this::runMain, "main");
    }

    static ProgramProcess start(Node node) throws ReflectiveOperationException, IOException {
        Testbed bed = Adapter.describe();
        Application program = bed.programs().filter(it -> Hosts.nodesOf(it).contains(node.id())).findAny()
            .orElseThrow(() -> new IllegalStateException("the scenario has a role that the test no longer has"));
        Optional<Dependency> dependency = bed.dependencies.stream().filter(it -> it.program == program).findAny();
        return dependency.isEmpty() ? new Instance(node, bed, program)
            : new DependencyProcess(node, bed, dependency.get());
    }

    /** Null in the driver, and while the simulator only inspects a process. */
    static ProgramProcess running() {
        return Node.current() == null ? null : current;
    }

    @Override
    public void shutdown() {
        exit(SIGTERM_CODE);
    }

    /** The work of the main thread. */
    abstract void run() throws Throwable;

    /** Adds the event for an exception or an exit. */
    abstract void tell(String sentence);

    void onFailedMain(Throwable thrown) { }

    static void after(Duration time, Runnable action) {
        Thread.ofPlatform().daemon().name("kraftbed").start(() -> {
            sleep(time.toMillis());
            action.run();
        });
    }

    /** Like a read from a socket, it goes on after an interrupt. */
    static void sleep(long millis) {
        Supervision.of(Sim.process()).stall(millis);
    }

    /** The innermost cause, with the first sentence of its message. */
    static String inWords(Throwable thrown) {
        MissingLibrary.checkFailure(thrown);
        Throwable cause = Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(16).toList().getLast();
        // The names of lambdas have addresses, which differ between JVMs.
        String message = cause.getMessage() == null ? "" : ": " + cause.getMessage().replaceAll("/0x\\w+", "");
        return cause.getClass().getSimpleName() + message.replaceAll("\\s+", " ").replaceFirst("(?<=.{60})\\. .*", "");
    }

    private Map<String, String> environment() {
        Map<String, String> all = new TreeMap<>(Map.of("HOME", "/", "HOSTNAME", Node.host(node.id())));
        int number = node.roles().get(application.role).indexOf(node.id());
        application.environment.forEach((name, value) -> all.put(name, value.apply(number)));
        return all;
    }

    private void runMain() {
        int code = 0;
        try {
            run();
        } catch (Throwable e) {
            code = 1;
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
            onFailedMain(e);
        }
        int finalCode = code;
        after(Duration.ZERO, () -> {
            Supervision.of(process).awaitLastThread();
            exit(finalCode);
        });
    }

    /** As in a real JVM, a second call never returns. */
    private void exit(int code) {
        while (isExiting) {
            sleep(GRACE.toMillis());
        }
        isExiting = true;
        after(GRACE, () -> end("is killed, because its shutdown hooks take over " + GRACE.toSeconds() + " seconds"));
        Supervision.of(process).runShutdownHooks();
        end(code == SIGTERM_CODE ? "has run its shutdown hooks, and exits" : "exits with code " + code);
    }

    private void end(String sentence) {
        tell(sentence);
        process.end(() -> process.output("stopped"));
    }

    private void onUncaught(Thread thread, Throwable thrown) {
        tell("its thread \"" + thread.getName() + "\" dies of " + inWords(thrown));
        thrown.printStackTrace();
    }

    private static void write(String path, byte[] bytes) throws IOException {
        Path file = Path.of(path).toAbsolutePath();
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }
}
