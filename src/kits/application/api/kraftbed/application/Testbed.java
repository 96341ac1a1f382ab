package kraftbed.application;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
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

/** The description of one test: its applications, topics and databases, and what must hold after the faults. */
public final class Testbed {
    final List<Application> applications = new ArrayList<>();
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
        Method method = Stream.of(main.getMethods())
            .filter(it -> it.getName().equals("main") && Modifier.isStatic(it.getModifiers())
                && List.of(it.getParameterTypes()).equals(List.of(String[].class)))
            .findAny().orElse(null);
        require(method != null, main.toString(), "a class with public static void main(String[])");
        method.setAccessible(true);
        return application(main.getSimpleName(), () -> {
            try {
                method.invoke(null, (Object) arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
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

    /** A store that all instances share, and that outlives them. */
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
     * Your own assertions on {@link Topic#records} and {@link Database#rows}. They run when the applications have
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
        require(instances + brokers <= 16, instances + " instances and " + brokers + " brokers", "at most 16 in all");
        require(!inputs().isEmpty() || !flows.isEmpty() || !assertions.isEmpty(), "nothing to check",
            "an input, a promise or afterFaults");
    }

    List<Topic<?, ?>> inputs() {
        return topics.values().stream().filter(topic -> topic.input != null).toList();
    }

    static void require(boolean holds, String found, String expected) {
        if (!holds) {
            throw new IllegalArgumentException("found " + found + "; expected " + expected);
        }
    }

    private <K, V, R> Flow<K, V, R> add(Flow<K, V, R> flow) {
        flows.add(flow);
        return flow;
    }
}
