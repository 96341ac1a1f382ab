package kraftbed.kafka.clients;

import static org.apache.kafka.clients.consumer.ConsumerConfig.DEFAULT_MAX_POLL_RECORDS;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.checks.Calls;
import kraftbed.kafka.events.Event;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Draws;
import kraftbed.kafka.settings.FeatureLevels;
import kraftbed.kafka.settings.Limit;
import kraftbed.kafka.settings.Part;
import kraftbed.kafka.settings.Settings;
import kraftbed.kafka.settings.Times;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.consumer.StickyAssignor;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.Utils;

/** A consumer that reports its polls and its moves. */
final class RecordReader {
    static final Comparator<TopicPartition> BY_NAME = Comparator.comparing(TopicPartition::toString);

    final Consumer<String, String> consumer;
    final long id;
    final String name;
    final boolean hasConsumerProtocol;
    private final boolean readsUncommitted;
    private int recordsMax;

    private RecordReader(Node machine, boolean readsUncommitted, Settings own) {
        this.readsUncommitted = readsUncommitted;
        id = Run.of(machine).nextId();
        name = "consumer" + id;
        Settings settings = settings(machine, id).require("enable.auto.commit", false)
            .require("isolation.level", readsUncommitted ? "read_uncommitted" : "read_committed");
        settings.required().putAll(own.required());
        consumer = new Draws(machine, name).create(Part.CONSUMER, settings, all -> {
            recordsMax = Integer.parseInt(all.getOrDefault("max.poll.records", DEFAULT_MAX_POLL_RECORDS).toString());
            return Calls.watch(Consumer.class,
                new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer()), all);
        });
        hasConsumerProtocol = "consumer".equals(own.required().get("group.protocol"));
    }

    /** The settings that all kinds of consumers have. */
    static Settings settings(Node machine, long id) {
        Settings settings = Configuration.ofClient(machine, "consumer" + id);
        Times.set(machine, settings, "fetch.max.wait.ms", Duration.ofMillis(machine.number("fetch_max_wait_ms")));
        Times.set(machine, settings, "default.api.timeout.ms", machine.requestTimeout().multipliedBy(4));
        // The final check has a time limit for its reads.
        if (Run.of(machine).isEnding) {
            settings.require("fetch.min.bytes", 1);
        }
        return settings.prefer("max.partition.fetch.bytes", Run.draw(List.of(512, 1 << 20)));
    }

    /** It reads from this broker's replicas where it can, and throws if its position is outside a log. */
    static RecordReader alone(Node machine, boolean readsUncommitted, Integer broker) {
        String rack = broker == null ? "" : Configuration.rack(broker);
        return new RecordReader(machine, readsUncommitted,
            new Settings().require("auto.offset.reset", "none").require("client.rack", rack));
    }

    /**
     * The run draws the protocol. In some runs, a group also has members with the other one. A member without an
     * instance is never static.
     */
    static RecordReader inGroup(Node machine, String group, String instance, Settings chosen) {
        Duration election = machine.electionTimeout();
        Settings own = new Settings().require("group.id", group).require("auto.offset.reset", "earliest")
            .require("max.poll.records", 1 + Run.below(8)).require("auto.commit.interval.ms", election.toMillis());
        own.require("enable.auto.commit", !group.equals(Processor.GROUP) && Committer.commitsAutomatically(machine));
        own.require("enable.metrics.push", Run.oneIn(16));
        Times.set(machine, own, "max.poll.interval.ms", Times.ofRebalance(machine));
        if (machine.isOn("static_members") && instance != null) {
            own.require("group.instance.id", instance);
        }
        if (machine.isOn("consumer_protocol") && FeatureLevels.of(machine).atStart("group.version") > 0
            && !chosen.required().containsKey("group.protocol") && !Run.oneIn(4)) {
            own.require("group.protocol", "consumer")
                .require("group.remote.assignor", Run.draw(List.of("uniform", "range")));
        } else {
            Class<?> assignor = machine.isOn("cooperative") ? CooperativeStickyAssignor.class : Draws.ofCluster(machine)
                .among(List.of(RangeAssignor.class, RoundRobinAssignor.class, StickyAssignor.class), "assignor");
            own.require("partition.assignment.strategy", assignor.getName());
            Times.set(machine, own, "session.timeout.ms", election.multipliedBy(6));
            Times.set(machine, own, "heartbeat.interval.ms", election);
        }
        own.required().putAll(chosen.required());
        return new RecordReader(machine, false, own);
    }

    ConsumerRecords<String, String> poll(Duration timeout) {
        ConsumerRecords<String, String> records = consumer.poll(timeout);
        Limit.POLL.isReachedIf(records.count() == recordsMax);
        Client.KEEPS_LIMITS.check(records.count() <= recordsMax, "%s has max.poll.records=%d, and gets %d records",
            Subject.client(name), recordsMax, records.count());
        if (!readsUncommitted) {
            records.records(Run.NUMBERS)
                .forEach(it -> Run.of(Node.current()).readEnds.merge(partitionOf(it), it.offset() + 1, Math::max));
        }
        for (TopicPartition partition : records.partitions().stream().sorted(BY_NAME).toList()) {
            if (!partition.topic().equals(Names.SPARE)) {
                polled(id, partition, records.records(partition)).with("uncommitted", readsUncommitted).report();
            }
        }
        return records;
    }

    static Event polled(long id, TopicPartition partition, List<ConsumerRecord<String, String>> read) {
        return new Event("polled").with("consumer", id).with("partition", partition)
            .with("records", read.stream().map(it -> List.of(it.offset(), numberOf(it))).toList());
    }

    void seek(TopicPartition partition, long offset) {
        consumer.seek(partition, offset);
        new Event("moved").with("consumer", id).with("partition", partition).with("offset", offset).report();
    }

    /** The next records of these partitions may be at any offset. */
    void reportMove(Collection<TopicPartition> partitions) {
        partitions.stream().sorted(BY_NAME)
            .forEach(partition -> new Event("moved").with("consumer", id).with("partition", partition).report());
    }

    void close(Duration timeout) {
        close(consumer, timeout);
    }

    /** Without time, a member does not wait for its group. The method that replaces this one is new in 4.1. */
    @SuppressWarnings("deprecation")
    static void close(Consumer<?, ?> consumer, Duration timeout) {
        try {
            consumer.close(timeout);
        } catch (KafkaException e) {
            Node.current().log("WARN", () -> "a consumer has not left its group: " + e);
        }
    }

    static long numberOf(ConsumerRecord<String, String> record) {
        return Long.parseLong(record.value() != null ? record.value()
            : Utils.utf8(record.headers().lastHeader(RecordWriter.NUMBER).value()));
    }

    static TopicPartition partitionOf(ConsumerRecord<String, String> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    static <T> T last(List<T> all) {
        return all.get(all.size() - 1);
    }
}
