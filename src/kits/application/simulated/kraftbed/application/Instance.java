package kraftbed.application;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftbed.jvm.system.Supervision;
import kraftbed.jvm.threads.MissingLibrary;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.Sim;
import kraftbed.kit.Node;
import kraftbed.kit.Server;
import kraftbed.kit.Subject;

/** One process of an application, from its start to its exit. The simulator then starts the next one. */
public final class Instance implements Server {
    /** After this time, an orchestrator kills a process whose shutdown hooks have not ended. */
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final int START_MS = 200;
    /** The pause of a single thread is shorter than each timeout of a client. */
    private static final int THREAD_PAUSE_MS_MAX = 700;
    private static final int SIGTERM_CODE = 143;
    /** Each process has its own statics. */
    private static Instance current;

    final Testbed bed = Adapter.describe();
    final Application application;
    /** The ids of the groups of its consumers. */
    final Set<String> groups = new HashSet<>();
    /** Whether a consumer of this process has had partitions from a group. */
    boolean hasJoined;
    /** The polls that are under way, and the end of the last one. */
    int openPolls;
    long polledAt;
    final PollLoops pollLoops = new PollLoops(Sim.process());
    final Thread main;
    private final Node node;
    private final NodeProcess process = Sim.process();
    private boolean isExiting;

    Instance(Node node) throws ReflectiveOperationException, IOException {
        this.node = node;
        application = bed.applications.stream()
            .filter(it -> node.roles().getOrDefault(it.role, List.of()).contains(node.id())).findAny()
            .orElseThrow(() -> new IllegalStateException("the scenario has a role that the test no longer has"));
        current = this;
        Run.current().instances.put(node.id(), this);
        application.properties.forEach(System::setProperty);
        for (var file : application.files.entrySet()) {
            write(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8));
        }
        for (String path : application.projectFiles) {
            write(path, Adapter.PROJECT_FILES.get(path));
        }
        Supervision.of(process).begin(environment(), this::exit, code -> end("halts with code " + code));
        Thread.setDefaultUncaughtExceptionHandler(Instance::onUncaught);
        if (Run.current().phase.compareTo(Run.Phase.FAULTS) <= 0 && AimedFaults.draw(2) == 0) {
            process.scheduler().pauses().begin(1 + AimedFaults.draw(Integer.MAX_VALUE), THREAD_PAUSE_MS_MAX);
        }
        main = new Thread(this::runMain, "main");
        main.start();
    }

    /** Null in the driver, and while the simulator only inspects a process. */
    static Instance current() {
        return Node.current() == null ? null : current;
    }

    @Override
    public void shutdown() {
        exit(SIGTERM_CODE);
    }

    Subject subject() {
        return Subject.instance(node.id());
    }

    boolean isOnNodeOf(Instance other) {
        return node.id() == other.node.id();
    }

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
        do {
            sleep(START_MS);
        } while (Run.current().phase == Run.Phase.CREATING_TOPICS);
        Run.current().tell(new Event.Start(), "starts " + application.name);
        int code = 0;
        try {
            application.main.run();
        } catch (Throwable e) {
            code = 1;
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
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
        Run.current().tell(new Event.Trouble(), sentence);
        process.end(() -> process.output("stopped"));
    }

    private static void onUncaught(Thread thread, Throwable thrown) {
        Run.current().tell(new Event.Trouble(), "its thread \"" + thread.getName() + "\" dies of " + inWords(thrown));
        thrown.printStackTrace();
    }

    private static void write(String path, byte[] bytes) throws IOException {
        Path file = Path.of(path).toAbsolutePath();
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }
}
