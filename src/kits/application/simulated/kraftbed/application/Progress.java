package kraftbed.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads the topics of the test after the faults, and finds out how far the applications have come. */
final class Progress implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLLS_MAX = 10;

    final Admin admin;
    private final Testbed bed;
    private final Run run = Run.current();
    private final long began = System.currentTimeMillis();
    private final KafkaConsumer<byte[], byte[]> reader;
    private final List<TopicPartition> partitions;
    /** The offset of the last committed record of each partition that has one. */
    private final Map<TopicPartition, Long> lastOffsets = new TreeMap<>(Comparator.comparing(Object::toString));
    /** The ends up to which the reader must come; null once it has come so far. */
    private Map<TopicPartition, ListOffsetsResult.ListOffsetsResultInfo> ends;

    Progress(Driver driver) {
        bed = driver.bed;
        Map<String, Object> settings = driver.settings();
        admin = Admin.create(settings);
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        reader = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        partitions = bed.topics.values().stream().flatMap(topic -> Driver.partitionsOf(topic).stream()).toList();
        reader.assign(partitions);
        bed.topics.values().forEach(topic -> topic.records = new ArrayList<>());
    }

    /** Reads on. Returns the first thing that is behind, or null if all records are read, processed and committed. */
    Failure lag() throws ExecutionException, InterruptedException {
        Failure lag = unreadPartition();
        for (var last : lastOffsets.entrySet()) {
            lag = lag == null ? unpolledRecord(last.getKey(), last.getValue()) : lag;
        }
        for (String group : new TreeSet<>(run.instances.values().stream().flatMap(it -> it.groups.stream()).toList())) {
            lag = lag != null ? lag
                : run.shareGroups.contains(group) ? unacknowledgedRecord(group) : uncommittedRecord(group);
        }
        return lag == null ? idleInstance() : lag;
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        reader.close();
    }

    private Failure unreadPartition() throws ExecutionException, InterruptedException {
        if (ends == null) {
            var latest = partitions.stream().collect(Collectors.toMap(it -> it, _ -> OffsetSpec.latest()));
            ends = admin.listOffsets(latest).all().get();
        }
        for (TopicPartition partition : partitions) {
            for (int polls = 0; reader.position(partition) < ends.get(partition).offset(); polls++) {
                if (polls == POLLS_MAX) {
                    return new Failure("each transaction ends", "a read_committed consumer stays at offset "
                        + reader.position(partition) + " of " + partition, Story.ofInstances());
                }
                reader.poll(POLL).forEach(record -> add(bed.topics.get(record.topic()), record));
            }
        }
        ends = null;
        return null;
    }

    private <K, V> void add(Topic<K, V> topic, ConsumerRecord<byte[], byte[]> record) {
        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
        try {
            topic.records.add(topic.decode(record));
        } catch (RuntimeException e) {
            new Failure("the test's Serde can read " + topic.name,
                "offset " + record.offset() + " of " + partition + " gives " + Instance.inWords(e), List.of()).report();
        }
        if (topic.input != null) {
            lastOffsets.put(partition, record.offset());
        }
    }

    private Failure unpolledRecord(TopicPartition partition, long last) {
        long next = run.events.stream().mapToLong(event ->
            event.fact() instanceof Event.Read read && read.partition().equals(partition) ? read.last() + 1 : 0)
            .max().orElse(0);
        return next > last ? null : behind(partition, "no instance reads offset " + next + " of " + partition);
    }

    /** A group that has never committed an offset of a topic may keep its offsets elsewhere. */
    private Failure uncommittedRecord(String group) throws ExecutionException, InterruptedException {
        var committed = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
        for (TopicPartition partition : lastOffsets.keySet()) {
            long next = committed.get(partition) == null ? 0 : committed.get(partition).offset();
            if (next <= lastOffsets.get(partition)
                && committed.keySet().stream().anyMatch(it -> it.topic().equals(partition.topic()))) {
                return behind(partition, "the group " + group + " stays at offset " + next + " of " + partition);
            }
        }
        return null;
    }

    /** A release counts too, because Kafka drops a record after its last delivery. The promises notice that loss. */
    private Failure unacknowledgedRecord(String group) {
        Map<TopicPartition, BitSet> done = new HashMap<>();
        partitions.forEach(partition -> done.put(partition, new BitSet()));
        for (Event event : run.events) {
            if (event.fact() instanceof Event.Acknowledgement it && it.group().equals(group)
                && done.get(it.partition()) instanceof BitSet offsets) {
                offsets.set((int) it.first(), (int) it.last() + 1);
            }
        }
        for (TopicPartition partition : lastOffsets.keySet()) {
            boolean isRead = run.sharedTopics.getOrDefault(group, Set.of()).contains(partition.topic());
            for (ConsumerRecord<?, ?> record : bed.topics.get(partition.topic()).records) {
                long offset = record.offset();
                if (isRead && record.partition() == partition.partition() && !done.get(partition).get((int) offset)) {
                    return new Failure(FinalCheck.CATCHES_UP,
                        "the share group " + group + " never acknowledges offset " + offset + " of " + partition,
                        new RecordStory(run.events, partition, offset, _ -> false).ofLoss());
                }
            }
        }
        return null;
    }

    /** Its group hides such an instance, until the other instances have stopped in the same way. */
    private Failure idleInstance() {
        for (var node : run.instances.entrySet()) {
            Instance process = node.getValue();
            if (process.hasJoined && process.openPolls == 0 && process.polledAt < began) {
                return new Failure("each instance goes on consuming", process.application.name + " on n" + node.getKey()
                    + " no longer polls, and does not exit, so nothing restarts that instance",
                    Story.ofProcess(process));
            }
        }
        return null;
    }

    private Failure behind(TopicPartition partition, String details) {
        return new Failure(FinalCheck.CATCHES_UP, details + ", which ends at " + (lastOffsets.get(partition) + 1)
            + (Story.retriesOf(partition).isEmpty() ? "" : "; the application reads one record again and again"),
            Story.ofPartition(partition));
    }
}
