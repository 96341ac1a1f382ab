package kraftbed.kafka.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftbed.kit.Checklist;
import kraftbed.kit.Node;

/**
 * The limits that the workload presses against. A sweep names each limit that no run has reached.
 *
 * <p>A run with the flag {@code small_limits} draws half of the limits that have values here. The other limits get
 * their values from the {@link Catalog}, or from the workload.
 */
public enum Limit {
    TOPIC_BATCH(Part.TOPIC, "max.message.bytes", 256, 512, 1024),
    /** It is drawn together with {@link #TOPIC_BATCH}, and so applies only to the topics of the coordinators. */
    COORDINATOR_BATCH(Part.SERVER, "message.max.bytes", 4096),
    REQUEST(Part.PRODUCER, "max.request.size", 256, 700),
    PRODUCER_BUFFER(Part.PRODUCER, "buffer.memory", 1024, 4096),
    OFFSET_METADATA(Part.SERVER, "offset.metadata.max.bytes", 8, 2000, 4000),
    CLASSIC_GROUP(Part.SERVER, "group.max.size", 2, 3),
    CONSUMER_GROUP(Part.SERVER, "group.consumer.max.size", 2, 3),
    DELIVERIES(Part.SERVER, "group.share.delivery.count.limit", 2, 3),
    /** The values of these two limits are in election timeouts. */
    SESSION_TIMEOUT(Part.SERVER, "group.max.session.timeout.ms", 6),
    TRANSACTION_TIMEOUT(Part.SERVER, "transaction.max.timeout.ms", 6),

    PRODUCER_BATCH(Part.PRODUCER, "batch.size"),
    TRANSACTION_TIME(Part.PRODUCER, "transaction.timeout.ms"),
    DELIVERY_TIME(Part.PRODUCER, "delivery.timeout.ms"),
    FETCH(Part.CONSUMER, "fetch.max.bytes"),
    PARTITION_FETCH(Part.CONSUMER, "max.partition.fetch.bytes"),
    POLL(Part.CONSUMER, "max.poll.records"),
    POLL_INTERVAL(Part.CONSUMER, "max.poll.interval.ms"),
    REPLICA_FETCH(Part.SERVER, "replica.fetch.response.max.bytes"),
    REPLICA_PARTITION_FETCH(Part.SERVER, "replica.fetch.max.bytes"),
    FETCH_SESSIONS(Part.SERVER, "max.incremental.fetch.session.cache.slots"),
    DESCRIBED_PARTITIONS(Part.SERVER, "max.request.partition.size.limit"),
    RECORD_LOCK(Part.SERVER, "group.share.record.lock.duration.ms");

    private static final Checklist REACHED = new Checklist("limits that were reached");

    private final Part part;
    private final String setting;
    private final List<Integer> choices;

    Limit(Part part, String setting, Integer... choices) {
        this.part = part;
        this.setting = setting;
        this.choices = List.of(choices);
    }

    public static void declare() {
        REACHED.declare(Stream.of(values()).map(Limit::toString).toList());
    }

    public static boolean areSmall(Node node) {
        return node.isOn("small_limits") && node.number("settings_seed") != 0;
    }

    /** The small limits that this run gives to a part of Kafka. */
    static Map<String, String> of(Part part) {
        Map<String, String> all = new TreeMap<>();
        Stream.of(values()).filter(it -> it.part == part)
            .forEach(limit -> limit.drawn().ifPresent(value -> all.put(limit.setting, value.toString())));
        return all;
    }

    /** The small value of this run, in the unit of the setting. */
    public Optional<Integer> drawn() {
        Node node = Node.current();
        Draws draws = Draws.ofCluster(node);
        boolean isTime = this == SESSION_TIMEOUT || this == TRANSACTION_TIMEOUT;
        boolean isDrawn = areSmall(node) && !choices.isEmpty() && !(isTime && Times.areDefault(node))
            && draws.oneIn(2, (this == COORDINATOR_BATCH ? TOPIC_BATCH : this).name());
        return !isDrawn ? Optional.empty()
            : Optional.of(draws.among(choices, name()) * (isTime ? (int) node.electionTimeout().toMillis() : 1));
    }

    public boolean isExceededBy(long amount) {
        return drawn().filter(limit -> amount > limit).isPresent();
    }

    public void isReachedIf(boolean isReached) {
        if (isReached) {
            REACHED.use(setting);
        }
    }

    @Override
    public String toString() {
        return setting;
    }
}
