package kraftbed.application;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import kraftbed.kit.Call;
import kraftbed.kit.Node;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The test's own machine. It creates the topics, and writes the input. */
final class Driver {
    private static final Duration START_TIME = Duration.ofSeconds(45);
    /** An application whose instances exit so often before any fault cannot start. */
    private static final int STARTS_MAX = 4;

    final Testbed bed = Adapter.describe();
    private final Run run = Run.current();
    private final KafkaProducer<byte[], byte[]> producer;
    private int written;

    Driver(Node machine) throws ReflectiveOperationException {
        Map<String, Object> settings = settings();
        settings.putAll(Map.of("enable.idempotence", true, "acks", "all", "max.in.flight.requests.per.connection", 1,
            "delivery.timeout.ms", Integer.MAX_VALUE, "linger.ms", 0, "metadata.recovery.strategy", "none"));
        producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    Map<String, Object> settings() {
        return new TreeMap<>(Map.of("bootstrap.servers", bed.bootstrapServers(), "request.timeout.ms", 3000,
            "enable.metrics.push", false, "metric.reporters", ""));
    }

    /** Input and faults wait until the applications fetch, because a new group may begin at the end of a topic. */
    void setUp(Call call) throws ExecutionException, InterruptedException {
        createTopics();
        DependencyProcess.awaitAll(bed);
        run.phase = Run.Phase.STARTING;
        long end = System.currentTimeMillis() + START_TIME.toMillis();
        for (Topic<?, ?> topic : bed.inputs()) {
            producer.partitionsFor(topic.name);
            while (!run.fetched.containsAll(partitionsOf(topic)) && System.currentTimeMillis() < end
                && !keepsExiting()) {
                Thread.sleep(100);
            }
            // An instance that is added later may have partitions of its own.
            if (Collections.disjoint(run.fetched, partitionsOf(topic))) {
                run.instances.values().forEach(instance -> instance.pollLoops.blameStart(instance.main));
                new Failure("the application reads " + topic.name,
                    "no instance fetches that topic, even without faults",
                    Story.ofInstances()).report();
            }
        }
        run.phase = Run.Phase.FAULTS;
        run.bursts.invite();
    }

    void writeInput(Call call) {
        for (int left = run.bursts.recordsOfNextTick(); left > 0; left--) {
            writeInput();
        }
    }

    /** Writes the next record of each input. */
    void writeInput() {
        try {
            bed.inputs().forEach(this::write);
        } catch (RuntimeException e) {
            // A serializer may need a dependency that is down. The final check writes input without faults.
            if (bed.dependencies.isEmpty() || run.phase != Run.Phase.FAULTS) {
                onFailedSend(e);
            }
        }
        written++;
    }

    void flush() {
        producer.flush();
    }

    void check(Call call) throws ExecutionException, InterruptedException {
        run.phase = Run.Phase.CHECKING;
        DependencyProcess.awaitAll(bed);
        try (Progress progress = new Progress(this)) {
            ShareGroups.lengthenLocks(progress.admin);
            new FinalCheck(this, progress).run();
        }
    }

    static List<TopicPartition> partitionsOf(Topic<?, ?> topic) {
        return IntStream.range(0, topic.partitions).mapToObj(number -> new TopicPartition(topic.name, number)).toList();
    }

    private boolean keepsExiting() {
        return run.events.stream().filter(event -> event.fact() instanceof Event.Start).count()
            > (long) STARTS_MAX * run.instances.size();
    }

    private void createTopics() throws ExecutionException, InterruptedException {
        List<NewTopic> topics = bed.topics.values().stream()
            .map(it -> new NewTopic(it.name, Optional.of(it.partitions), Optional.empty()).configs(it.configs))
            .toList();
        try (Admin admin = Admin.create(settings())) {
            for (Future<Void> created : admin.createTopics(topics).values().values()) {
                try {
                    created.get();
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof TopicExistsException)) {
                        throw e;
                    }
                }
            }
        }
    }

    private <K, V> void write(Topic<K, V> topic) {
        ProducerRecord<K, V> record = topic.input.apply(written);
        byte[] key = topic.keys.serializer().serialize(topic.name, record.headers(), record.key());
        byte[] value = topic.values.serializer().serialize(topic.name, record.headers(), record.value());
        var raw =
            new ProducerRecord<>(topic.name, record.partition(), record.timestamp(), key, value, record.headers());
        producer.send(raw, (place, error) -> {
            if (error != null) {
                onFailedSend(error);
                return;
            }
            TopicPartition partition = new TopicPartition(topic.name, place.partition());
            run.tell(new Event.Input(partition, place.offset()),
                "has written " + Output.pair(record.key(), record.value())
                + " to offset " + place.offset() + " of " + partition);
        });
    }

    /** During an outage, a send may wait in vain for metadata. That record is then no part of the input. */
    private static void onFailedSend(Exception error) {
        if (!(error instanceof InterruptException || error instanceof RetriableException)) {
            new Failure("the test can write its input", Instance.inWords(error), List.of()).report();
        }
    }
}
