package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kraftbed.kafka.causes.Health;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.checks.Calls;
import kraftbed.kafka.checks.Exceptions;
import kraftbed.kafka.findings.Thrown;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Limit;
import kraftbed.kafka.settings.Settings;
import kraftbed.kafka.settings.ShareGroups;
import kraftbed.kit.Node;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Makes clients that live for a moment. Some fail at their start, some ask for a timeout near a server's limit, and
 * each closes in the middle of its first calls. No client may leave a thread behind, or a call without a result.
 */
final class Visitor extends Actor {
    private static final String MISSING = "no.such.PlugIn";
    /** Each of these lets a constructor fail at another step. */
    private static final List<Map<String, String>> BROKEN = List.of(Map.of("bootstrap.servers", "no port"),
        Map.of("metric.reporters", MISSING), Map.of("interceptor.classes", MISSING),
        Map.of("partition.assignment.strategy", MISSING), Map.of("value.deserializer", String.class.getName()),
        Map.of("value.serializer", String.class.getName()), Map.of("security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "PLAIN", "sasl.jaas.config", MISSING + " required;"));

    Visitor(Node machine) {
        super(machine);
    }

    @Override
    void act() {
        try {
            switch (Run.below(5)) {
                case 0 -> produce();
                case 1 -> consume();
                case 2 -> administer();
                case 3 -> askForTransactions();
                default -> failAtStart();
            }
        } finally {
            Thread.interrupted();
            checkThreads();
        }
    }

    @Override
    boolean goOn() {
        return false;
    }

    @Override
    void reset() { }

    private void produce() {
        RecordWriter writer = new RecordWriter(machine, null);
        try {
            IntStream.range(0, Run.below(4)).forEach(it -> writer.send(run.drawPartition(), null));
            rest(moment());
        } finally {
            writer.producer.close(beforeClose(writer.producer));
        }
    }

    private void askForTransactions() {
        Settings own = new Settings().require("max.block.ms", moment().toMillis());
        Limit.TRANSACTION_TIMEOUT.drawn().ifPresent(it -> own.require("transaction.timeout.ms", Run.near(it))
            .require("max.block.ms", machine.electionTimeout().toMillis()));
        RecordWriter writer = new RecordWriter(machine, "visitor" + machine.id(), own);
        try {
            writer.producer.initTransactions();
        } finally {
            writer.producer.close(beforeClose(writer.producer));
        }
    }

    private void consume() {
        Settings own = new Settings();
        Limit.SESSION_TIMEOUT.drawn()
            .ifPresent(it -> own.require("session.timeout.ms", Run.near(it)).require("group.protocol", "classic"));
        RecordReader reader = RecordReader.inGroup(machine, Names.SPARE, null, own);
        try {
            Calls.atRandom(reader.consumer).subscribe(List.of(Run.NUMBERS));
            reader.poll(moment());
            if (Run.oneIn(2)) {
                reader.consumer.commitAsync();
            }
        } finally {
            reader.close(beforeClose(reader.consumer));
        }
    }

    private void administer() {
        Admin admin = new Operator(machine).admin;
        new AnyCall(machine, Admin.class, "(?!describe|list).*").on(admin, List.of());
        rest(moment());
        admin.close(beforeClose(admin));
    }

    /** A client that does not use the broken setting starts, and is closed. */
    private void failAtStart() {
        Map<String, Object> all = new TreeMap<>(Configuration.ofClient(machine, "visitor" + run.nextId()).required());
        for (String part : List.of("key", "value")) {
            all.put(part + ".serializer", StringSerializer.class);
            all.put(part + ".deserializer", StringDeserializer.class);
        }
        all.put("group.id", Names.SPARE);
        all.putAll(Run.draw(BROKEN));
        try {
            switch (Run.below(ShareGroups.areOn(machine) ? 5 : 4)) {
                case 0 -> new KafkaProducer<>(all).close(Duration.ZERO);
                case 1 -> Admin.create(all).close(Duration.ZERO);
                case 2, 3 -> {
                    all.put("group.protocol", Run.draw(List.of("classic", "consumer")));
                    RecordReader.close(new KafkaConsumer<>(all), Duration.ZERO);
                }
                default -> new KafkaShareConsumer<>(all).close(Duration.ZERO);
            }
        } catch (RuntimeException e) {
            Throwable cause = Thrown.innermost(e);
            Client.FAILS_CLEANLY.check(e instanceof KafkaException && !Exceptions.isProgrammingError(cause),
                "%s", Thrown.withStack(cause));
        }
    }

    /** Returns a timeout. An application that is told to stop often has its threads interrupted. */
    private Duration beforeClose(Object client) {
        if (Run.oneIn(6)) {
            Calls.atRandom(client);
            Thread.currentThread().interrupt();
        }
        return Run.oneIn(3) ? Duration.ZERO : moment();
    }

    /** Up to an election timeout, and often only the time of a few requests. */
    private Duration moment() {
        return Duration.ofMillis(Run.below((int) machine.electionTimeout().toMillis()) >> Run.below(4));
    }

    private void checkThreads() {
        long endMs = Timeline.nowMs() + Health.patienceMs();
        while (!threadsOfKafka().isEmpty() && Timeline.nowMs() < endMs) {
            rest(machine.electionTimeout());
        }
        Client.LEAVES_NO_THREAD.check(threadsOfKafka().isEmpty(), "these threads go on: %s", threadsOfKafka());
    }

    /** Those that the clients of this actor have started. */
    private static List<String> threadsOfKafka() {
        Thread[] all = new Thread[Thread.activeCount()];
        return Arrays.stream(all, 0, Thread.enumerate(all))
            .filter(it -> it.getClass().getName().startsWith("org.apache.kafka.")).map(Thread::getName).toList();
    }
}
