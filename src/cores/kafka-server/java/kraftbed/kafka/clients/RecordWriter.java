package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.checks.Calls;
import kraftbed.kafka.common.findings.Finding;
import kraftbed.kafka.events.Event;
import kraftbed.kafka.events.Event.Outcome;
import kraftbed.kafka.findings.Thrown;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Draws;
import kraftbed.kafka.settings.Limit;
import kraftbed.kafka.settings.Part;
import kraftbed.kafka.settings.Settings;
import kraftbed.kafka.settings.Times;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/** A producer that reports its records and transactions. Each value is a new number. */
final class RecordWriter {
    /** A tombstone has no value, so this header has its number. */
    static final String NUMBER = "n";
    private static final List<String> CODECS = List.of("none", "none", "gzip", "lz4", "snappy", "zstd");
    /** So few that compaction removes most records. */
    private static final int KEYS = 4;
    private static final int TRIES_OF_COMMIT = 3;

    final String name;
    final boolean isIdempotent;
    final Producer<String, String> producer;
    /** The partitions for which {@link Resends} waits for a new epoch. */
    final Set<String> refused = new HashSet<>();
    /** The partitions whose last send has timed out. */
    final Set<String> expired = new HashSet<>();
    /** A refused login can be fatal for a producer, so an application makes a new one. */
    boolean wasLockedOut;
    private final Node machine;
    private final Run run;
    private final String transactionalId;
    private final boolean waitsForReplicas;
    private final boolean hasLargeRecords;
    private final int batchBytes;
    private final long id;
    /** The partition of each value that has no result yet. */
    private final Map<Long, String> open = new TreeMap<>();
    /** The values that were open when a request for their partition lost its connection. */
    private final Set<Long> unanswered = new HashSet<>();
    private Long transaction;

    RecordWriter(Node machine, String transactionalId) {
        this(machine, transactionalId, new Settings());
    }

    /** With a transactional id, it fences the former producer of that id. */
    RecordWriter(Node machine, String transactionalId, Settings chosen) {
        this.machine = machine;
        this.transactionalId = transactionalId;
        run = Run.of(machine);
        id = run.nextId();
        name = "producer" + id;
        Draws draws = new Draws(machine, name);
        isIdempotent = transactionalId != null || run.isEnding || !draws.weakensPromises("enable.idempotence");
        String acks = isIdempotent ? "all" : draws.among(List.of("0", "1", "all"), "acks");
        waitsForReplicas = acks.equals("all");
        Settings settings = Configuration.ofClient(machine, name).require("acks", acks)
            .require("enable.idempotence", isIdempotent).require("enable.metrics.push", draws.oneIn(16, "push"));
        settings.prefer("compression.type", Run.draw(CODECS)).prefer("linger.ms", Run.draw(List.of(0, 5)));
        // The smaller size gives each record a batch of its own.
        settings.prefer("batch.size", Run.draw(List.of(1, 1024)));
        Duration patience = machine.requestTimeout().multipliedBy(4);
        Times.set(machine, settings, "delivery.timeout.ms", patience);
        Times.set(machine, settings, "max.block.ms", patience.dividedBy(transactionalId == null ? 16 : 1));
        if (transactionalId != null) {
            settings.require("transactional.id", transactionalId);
            Times.set(machine, settings, "transaction.timeout.ms", Times.ofTransaction(machine));
        }
        hasLargeRecords = Limit.areSmall(machine) && !acks.equals("0");
        if (hasLargeRecords) {
            // A batch must fit into the buffer, and into a segment.
            settings.require("batch.size", Run.draw(List.of(1, 256, 1024)));
        } else if (acks.equals("0")) {
            // A broker can refuse this producer's batch only by closing the connection.
            settings.require("batch.size", 1);
        }
        batchBytes = Integer.parseInt(settings.required().getOrDefault("batch.size", "" + Integer.MAX_VALUE));
        settings.required().putAll(chosen.required());
        run.writers.put(name, this);
        producer = draws.create(Part.PRODUCER, settings,
            all -> Calls.watch(Producer.class, new KafkaProducer<>(all, new StringSerializer(), new StringSerializer()),
                all));
    }

    /** The source may be null. */
    Future<RecordMetadata> send(TopicPartition to, Long source) {
        return send(to, to.topic().equals(Names.CLEANED) ? (Integer) Run.below(KEYS) : null, source);
    }

    Future<RecordMetadata> send(TopicPartition to, Integer key, Long source) {
        long value = run.nextId();
        boolean isTombstone = key != null && Run.oneIn(6);
        var record = new ProducerRecord<>(to.topic(), to.partition(), key == null ? null : "" + key, isTombstone ? null
            : "" + value);
        if (isTombstone) {
            record.headers().add(NUMBER, Utils.utf8("" + value));
        } else if (hasLargeRecords && source == null && !run.isEnding && Run.oneIn(transaction == null ? 6 : 16)) {
            Sizes.pad(record);
        }
        int size = Sizes.of(record);
        // The workload itself deletes the extra topics.
        boolean mayFail = !waitsForReplicas || Sizes.mayBeTooLarge(size) || to.topic().startsWith(Operator.EXTRA);
        new Event("sending").with("producer", id).with("partition", to).with("value", value).with("key", key)
            .with("transaction", transaction).with("source", source).with("may_repeat", !isIdempotent)
            .with("may_expire", isTombstone && machine.isOn("short_expiry")).with("may_fail", mayFail).report();
        open.put(value, to.toString());
        if (Sizes.mayBeTooLarge(size)) {
            Timeline.note(Fact.LARGE_RECORD, Subject.client(name));
        }
        long beganMs = Timeline.nowMs();
        Callback callback = (at, error) -> {
            checkSize(value, size, error);
            Limit.DELIVERY_TIME.isReachedIf(error instanceof TimeoutException
                && Timeline.nowMs() - beganMs >= 4 * machine.requestTimeout().toMillis());
            if (error instanceof TimeoutException) {
                expired.add(to.toString());
            } else {
                expired.remove(to.toString());
            }
            if (open.remove(value) != null) {
                boolean isSafe = error == null && waitsForReplicas;
                // A duplicate whose offset the broker has forgotten is acknowledged without one.
                new Event("sent").with("value", value).with(isSafe ? Outcome.OK : Outcome.UNKNOWN)
                    .with("offset", isSafe && at.hasOffset() ? at.offset() : null).report();
            }
        };
        try {
            return producer.send(record, callback);
        } catch (KafkaException e) {
            wasLockedOut |= Thrown.innermost(e) instanceof AuthenticationException;
            throw e;
        }
    }

    /** A producer must split a batch that is too large. In a transaction, one refusal also ends the other sends. */
    private void checkSize(long value, int size, Exception error) {
        Limit.PRODUCER_BATCH.isReachedIf(batchBytes > 1 && size >= batchBytes);
        Limit.REQUEST.isReachedIf(Limit.REQUEST.isExceededBy(size));
        Limit.PRODUCER_BUFFER.isReachedIf(error instanceof BufferExhaustedException);
        Client.KEEPS_LIMITS.check(error == null ? !Sizes.isTooLargeForProducer(size)
            : !(error instanceof RecordTooLargeException) || Sizes.mayBeTooLarge(size) || transactionalId != null,
            "%s sends value %s of %d bytes, and gets %s", Subject.client(name), new Subject("value", value), size,
            error == null ? "no error" : error);
    }

    /** The memory that this producer has not got back although no send is open, in words, or null. */
    String lostMemory() {
        double lost = metric("buffer-total-bytes") - metric("buffer-available-bytes");
        return lost == 0 ? null : run.about(name + " lacks " + (long) lost + " bytes of its buffer.memory, with "
            + open.size() + " open sends", Subject.client(name));
    }

    double metric(String metric) {
        return producer.metrics().values().stream().filter(it -> it.metricName().name().equals(metric))
            .mapToDouble(it -> (double) it.metricValue()).sum();
    }

    /** Null between transactions. */
    Long transaction() {
        return transaction;
    }

    void begin() {
        producer.beginTransaction();
        transaction = run.nextId();
        new Event("began").with("transaction", transaction)
            .with("partition", Configuration.partitionFor(machine, Topic.TRANSACTION_STATE_TOPIC_NAME, transactionalId))
            .report();
    }

    void sendOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
        Commit commit = new Commit(machine, group.groupId(), offsets, transaction, producer.metrics());
        producer.sendOffsetsToTransaction(offsets, group);
        commit.end(true);
    }

    void flush() {
        List<Long> before = List.copyOf(open.keySet());
        producer.flush();
        Client.FLUSH_WAITS.check(before.stream().noneMatch(open::containsKey), "%s has the open records %s",
            Subject.client(name), open);
    }

    void commit() {
        Outcome outcome = Outcome.UNKNOWN;
        try {
            for (int tries = 1; outcome != Outcome.OK; tries++) {
                try {
                    producer.commitTransaction();
                    outcome = Outcome.OK;
                } catch (TimeoutException e) {
                    if (tries == TRIES_OF_COMMIT) {
                        throw e;
                    }
                }
            }
        } finally {
            end(outcome);
        }
    }

    void abort() {
        end(Outcome.FAILED);
        producer.abortTransaction();
    }

    /** As if its process had died: the coordinator must abort an open transaction. */
    void close() {
        end(Outcome.FAILED);
        producer.close(Duration.ZERO);
    }

    private void end(Outcome outcome) {
        if (transaction != null) {
            new Event("ended").with("transaction", transaction).with(outcome).report();
        }
        transaction = null;
    }

    void onDisconnect(String partition) {
        open.keySet().stream().filter(value -> open.get(value).equals(partition)).forEach(unanswered::add);
    }

    /** Reports each open record of the refused partitions as sent again, and with it the finding. */
    void afterNewEpoch() {
        open.forEach((value, partition) -> {
            if (refused.contains(partition) && unanswered.contains(value)
                && Finding.LATE_BATCH_OUTLIVES_EPOCH.acts(
                    "send records again in a new epoch, whose first copy may still arrive")) {
                new Event("resent").with("value", value).report();
            }
        });
        refused.clear();
    }
}
