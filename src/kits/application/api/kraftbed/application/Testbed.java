package kraftbed.application;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** The description of one test: its applications, topics and dependencies, and what must hold after the faults. */
public final class Testbed {
    /** Whether this is a simulated process in which the test's method has returned. */
    static boolean isDescribed;

    final List<Application> applications = new ArrayList<>();
    final List<Dependency> dependencies = new ArrayList<>();
    final Map<String, Topic<?, ?>> topics = new LinkedHashMap<>();
    final List<Flow<?, ?, ?>> flows = new ArrayList<>();
    final List<Code> assertions = new ArrayList<>();
    final int brokers;
    Duration patience = Duration.ofMinutes(1);
    int recordsPerSecond = 5;
    private final Function<String, Database> databases;

    /** An application's start, or assertions. */
    @FunctionalInterface
    public interface Code {
        void run() throws Throwable;
    }

    Testbed(int brokers, Function<String, Database> databases) {
        require(List.of(1, 3, 5).contains(brokers), brokers + " brokers", "1, 3 or 5");
        this.brokers = brokers;
        this.databases = databases;
    }

    /** Each instance calls this class's {@code main} with these arguments. */
    public Application application(Class<?> main, String... arguments) {
        return application(main.getSimpleName(), mainOf(main, arguments));
    }

    /** Each instance runs this executable jar, such as one of Spring Boot, with these arguments. */
    public Application application(Path jar, String... arguments) {
        Application application = application(new ExecutableJar(jar).name(), () -> ExecutableJar.run(arguments));
        application.jar = new ExecutableJar(jar);
        return application;
    }

    /** Each instance runs this code as its main thread, for example to pass a {@link Database} to the application. */
    public Application application(String name, Code main) {
        String word = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
        applications.add(new Application(name, "app" + (applications.size() + 1) + "_" + word, main));
        return applications.get(applications.size() - 1);
    }

    /** A topic with strings as keys and values. All topics exist before the first instance starts. */
    public Topic<String, String> topic(String name, int partitions) {
        return topic(name, partitions, Serdes.String(), Serdes.String());
    }

    /** The test writes and reads the topic with these formats. */
    public <K, V> Topic<K, V> topic(String name, int partitions, Serde<K> keys, Serde<V> values) {
        require(name.matches("[\\w.-]{1,249}"), "the topic \"" + name + "\"", "letters, digits, dots, _ and -");
        require(partitions >= 1 && partitions <= 64, partitions + " partitions of " + name, "1 to 64");
        Topic<K, V> topic = new Topic<>(name, partitions, keys, values);
        require(topics.put(name, topic) == null, "the topic " + name + " twice", "each topic once");
        return topic;
    }

    /** The PostgreSQL that is installed on this machine. The name is that of its host, and of its database. */
    public SqlDatabase postgres(String name) {
        return postgres(name, Application.hostOf(name));
    }

    /** The same for an application whose URL has another name for the database than for the host. */
    public SqlDatabase postgres(String host, String database) {
        require(database.matches("[\\w.-]{1,63}"), "the database \"" + database + "\"",
            "1 to 63 letters, digits, dots, _ and -");
        return add(new SqlDatabase(host, database));
    }

    /** An HTTP server with this handler. The name is also the server's host name. */
    public HttpService httpService(String name, HttpService.Handler handler) {
        return add(new HttpService(name, handler));
    }

    /** A server that calls this class's {@code main} with these arguments. */
    public Dependency dependency(String name, Class<?> main, String... arguments) {
        return dependency(name, mainOf(main, arguments));
    }

    /** A server that runs this executable jar with these arguments. */
    public Dependency dependency(String name, Path jar, String... arguments) {
        Dependency dependency = dependency(name, () -> ExecutableJar.run(arguments));
        dependency.program.jar = new ExecutableJar(jar);
        return dependency;
    }

    /** A server that runs this code as its main thread. */
    public Dependency dependency(String name, Code main) {
        return add(new Dependency(name, main));
    }

    /** A map of strings that all instances share, and that outlives them. */
    public Database database(String name) {
        return databases.apply(name);
    }

    /**
     * Promises that each record of the input leads to at least one result in the output: by default, of equal value.
     */
    public <K, V, R> Flow<K, V, R> atLeastOnce(Topic<K, V> input, Output<R> output) {
        return add(new Flow<>(input, output, Flow.Delivery.AT_LEAST_ONCE));
    }

    /** Promises that each record of the input leads to exactly one committed result in the output. */
    public <K, V, R> Flow<K, V, R> exactlyOnce(Topic<K, V> input, Output<R> output) {
        return add(new Flow<>(input, output, Flow.Delivery.EXACTLY_ONCE));
    }

    /**
     * Your own assertions on {@link Topic#records} and {@link SqlDatabase#rows}. They run when the applications have
     * caught up, and are repeated until they hold or the {@link #patience} is over.
     */
    public Testbed afterFaults(Code assertion) {
        assertions.add(assertion);
        return this;
    }

    /** The longest simulated time without progress after the faults; a minute unless given. */
    public Testbed patience(Duration time) {
        require(time.toSeconds() >= 10 && time.toSeconds() <= 3600, "a patience of " + time, "10 seconds to an hour");
        patience = time;
        return this;
    }

    /** The rate of each input; 5 unless given. */
    public Testbed recordsPerSecond(int rate) {
        require(rate >= 1 && rate <= 1000, rate + " records per second", "1 to 1000");
        recordsPerSecond = rate;
        return this;
    }

    /** For an application that demands an address. Kafka's clients reach the simulated brokers by any address. */
    public String bootstrapServers() {
        return IntStream.range(0, brokers).mapToObj(id -> "node" + id + ":9092").collect(Collectors.joining(","));
    }

    /** Refuses a description that cannot run, or that would check nothing. */
    void validate() {
        int instances = applications.stream().mapToInt(application -> application.instances).sum();
        require(instances > 0, "no application", "a call of Testbed.application");
        require(instances + dependencies.size() + brokers <= 16,
            instances + " instances, " + dependencies.size() + " dependencies and " + brokers + " brokers",
            "at most 16 in all");
        require(!inputs().isEmpty() || !flows.isEmpty() || !assertions.isEmpty(), "nothing to check",
            "an input, a promise or afterFaults");
    }

    List<Topic<?, ?>> inputs() {
        return topics.values().stream().filter(topic -> topic.input != null).toList();
    }

    boolean hasPostgres() {
        return dependencies.stream().anyMatch(SqlDatabase.class::isInstance);
    }

    /** The applications and then the dependencies, in the order of their machines. */
    Stream<Application> programs() {
        return Stream.concat(applications.stream(), dependencies.stream().map(it -> it.program));
    }

    static Code mainOf(Class<?> main, String[] arguments) {
        Method method = Stream.of(main.getMethods())
            .filter(it -> it.getName().equals("main") && Modifier.isStatic(it.getModifiers())
                && List.of(it.getParameterTypes()).equals(List.of(String[].class)))
            .findAny().orElse(null);
        require(method != null, main.toString(), "a class with public static void main(String[])");
        method.setAccessible(true);
        return () -> {
            try {
                method.invoke(null, (Object) arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
    }

    static void require(boolean holds, String found, String expected) {
        if (!holds) {
            throw new IllegalArgumentException("found " + found + "; expected " + expected);
        }
    }

    private <D extends Dependency> D add(D dependency) {
        String found = "the dependency \"" + dependency.program.name + "\"";
        require(dependency.host().matches("(?!localhost$|node\\d+$)[a-z](.*[a-z0-9])?"), found,
            "a host name that begins with a letter, other than localhost and node0, node1 and so on");
        require(dependencies.stream().noneMatch(it -> it.program.role.equals(dependency.program.role)),
            found + " twice", "each name once");
        dependencies.add(dependency);
        return dependency;
    }

    private <K, V, R> Flow<K, V, R> add(Flow<K, V, R> flow) {
        flows.add(flow);
        return flow;
    }
}
