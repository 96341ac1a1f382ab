package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import kraftbed.kafka.checks.OpenTransactions;
import kraftbed.kafka.checks.Traffic;
import kraftbed.kafka.events.Event;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** The part of the {@link FinalCheck} that reads each replica to its end. */
final class FinalReads {
    /** The committed records of {@link Run#NUMBERS}. */
    final Set<Run.Place> numbers = new LinkedHashSet<>();
    private final Node machine;
    private final Run run;
    private final Admin admin;
    private final Supplier<RecordWriter> writer;
    private long began;

    interface Deadline {
        void giveUpIfLate(String reason) throws TimeoutException;
    }

    FinalReads(Node machine, Admin admin, Supplier<RecordWriter> writer) {
        this.machine = machine;
        this.admin = admin;
        this.writer = writer;
        run = Run.of(machine);
    }

    /** One consumer for each broker reads that broker's replicas, and the other partitions from their leaders. */
    String unreadReplica(Deadline deadline) throws ExecutionException, InterruptedException, TimeoutException {
        // Retention would overtake a consumer that waits at a transaction.
        List<TopicPartition> partitions =
            run.partitions().stream().filter(it -> !OpenTransactions.mayHang(it)
                || !Client.hasRetention(machine, it)).toList();
        List<RecordReader> readers =
            Configuration.brokers(machine).stream().map(id -> RecordReader.alone(machine, false, id)).toList();
        try {
            readers.forEach(reader -> reader.reportMove(partitions));
            // A former leader may answer with an old end of a partition, so a new record marks the end.
            Map<TopicPartition, Future<RecordMetadata>> marks = new TreeMap<>(RecordReader.BY_NAME);
            partitions.forEach(partition -> marks.put(partition, writer.get().send(partition, null)));
            Map<TopicPartition, Long> ends = new TreeMap<>(RecordReader.BY_NAME);
            for (TopicPartition partition : partitions) {
                if (!marks.get(partition).get().hasOffset()) {
                    throw new TimeoutException("a record in " + partition + " is acknowledged without its offset");
                }
                ends.put(partition, marks.get(partition).get().offset() + 1);
            }
            began = System.nanoTime();
            for (RecordReader reader : readers) {
                read(reader, ends, deadline);
            }
            return silentReplica(readers);
        } finally {
            readers.forEach(reader -> reader.close(Duration.ZERO));
        }
    }

    private void read(RecordReader reader, Map<TopicPartition, Long> ends, Deadline deadline) throws TimeoutException {
        reader.consumer.assign(ends.keySet());
        Map<TopicPartition, Long> starts = reader.consumer.beginningOffsets(ends.keySet());
        starts.forEach(reader.consumer::seek);
        for (var end : ends.entrySet()) {
            TopicPartition partition = end.getKey();
            while (reader.consumer.position(partition) < end.getValue() && !isHangExcused(partition)) {
                deadline.giveUpIfLate(run.about("a read_committed consumer stays at offset "
                    + reader.consumer.position(partition) + " of " + partition + ", which ends at " + end.getValue()
                    + ": a transaction may hang", Subject.partition(partition)));
                reader.poll(machine.electionTimeout().dividedBy(4)).records(Run.NUMBERS)
                    .forEach(record -> numbers.add(Run.Place.of(record)));
            }
            if (reader.consumer.position(partition) >= end.getValue()) {
                new Event("read_all").with("consumer", reader.id).with("partition", partition)
                    .with("start", starts.get(partition)).with("end", reader.consumer.position(partition)).report();
            }
        }
    }

    /**
     * A consumer can only ask for a replica. A leader also serves the offsets that its follower has in the remote tier.
     */
    private String silentReplica(List<RecordReader> readers) throws ExecutionException, InterruptedException {
        if (!Configuration.sharesMemory(machine) || Configuration.hasTieredStorage(machine)) {
            return null;
        }
        for (TopicPartitionInfo info
            : admin.describeTopics(List.of(Run.NUMBERS)).allTopicNames().get().get(Run.NUMBERS).partitions()) {
            TopicPartition partition = new TopicPartition(Run.NUMBERS, info.partition());
            for (int broker : FinalCheck.ids(info.replicas())) {
                String reader = readers.get(Configuration.brokers(machine).indexOf(broker)).name;
                if (!Traffic.of(machine).has(new Traffic.Read(reader, broker, partition.toString()))
                    && !OpenTransactions.mayHang(partition)) {
                    return run.about("broker " + broker + " does not serve " + partition + " to a consumer in its rack",
                        Subject.partition(partition), Subject.instance(broker));
                }
            }
        }
        return null;
    }

    boolean isHangExcused(TopicPartition partition) {
        return OpenTransactions.mayHang(partition)
            && System.nanoTime() - began > 5 * machine.requestTimeout().toNanos();
    }
}
