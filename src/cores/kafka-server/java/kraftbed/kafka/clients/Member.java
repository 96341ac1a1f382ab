package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import kraftbed.kafka.checks.Traffic;
import kraftbed.kafka.settings.Draws;
import kraftbed.kit.Node;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * A member of a group that reads {@link Run#NUMBERS}. From its first operation on, it polls without a pause, and joins
 * again after each error. Some operations let it leave and join again.
 */
class Member extends Actor {
    static final String READERS = "readers";

    final String group;
    RecordReader reader;
    /** Its id in a run with static members. */
    private final String instance;

    Member(Node machine, String group) {
        this(machine, group, "member" + machine.id());
    }

    Member(Node machine, String group, String instance) {
        super(machine);
        this.group = group;
        this.instance = instance;
    }

    boolean hasPartition() {
        return reader != null && !run.assignments.get(group).getOrDefault(reader.id, Set.of()).isEmpty();
    }

    @Override
    final void act() {
        if (reader != null && Run.oneIn(6)) {
            leave(Run.oneIn(4) ? Duration.ZERO : machine.requestTimeout());
        }
    }

    @Override
    final boolean goOn() {
        if (reader == null) {
            join();
        }
        if (run.isEnding) {
            Traffic.of(machine).watch(reader.name);
        }
        ConsumerRecords<String, String> records = reader.poll(machine.electionTimeout());
        run.assignments.get(group).put(reader.id, reader.consumer.assignment());
        run.progress.computeIfAbsent(group, it -> new Progress(run)).add(records);
        if (!records.isEmpty() && !run.isEnding) {
            Map<TopicPartition, OffsetAndMetadata> offsets = new TreeMap<>(RecordReader.BY_NAME);
            for (TopicPartition partition : records.partitions()) {
                ConsumerRecord<String, String> last = RecordReader.last(records.records(partition));
                offsets.put(partition, new OffsetAndMetadata(last.offset() + 1, last.leaderEpoch(), ""));
            }
            process(records, offsets);
        }
        return true;
    }

    /** The workload does not see such commits, so only {@link Progress} judges them. */
    static boolean commitsAutomatically(Node machine) {
        return Draws.ofCluster(machine).oneIn(4, "enable.auto.commit");
    }

    /** Commits these offsets, which follow the records. */
    void process(ConsumerRecords<String, String> records, Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (Run.oneIn(2) || commitsAutomatically(machine)) {
            return;
        }
        Commit commit = new Commit(machine, group, offsets, null, reader.consumer.metrics());
        if (Run.oneIn(2)) {
            reader.consumer.commitAsync(offsets, (sent, error) -> commit.end(error == null));
            return;
        }
        try {
            reader.consumer.commitSync(offsets);
            commit.end(true);
        } catch (KafkaException e) {
            commit.end(false);
        }
    }

    @Override
    void reset() {
        if (reader != null) {
            leave(Duration.ZERO);
        }
    }

    private void join() {
        RecordReader joining = RecordReader.inGroup(machine, group, instance);
        reader = joining;
        run.assignments.computeIfAbsent(group, it -> new TreeMap<>()).put(reader.id, Set.of());
        ConsumerRebalanceListener listener = new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) { }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                joining.reportMove(partitions);
            }
        };
        if (Run.oneIn(4)) {
            reader.consumer.subscribe(Pattern.compile(Run.NUMBERS), listener);
        } else {
            reader.consumer.subscribe(List.of(Run.NUMBERS), listener);
        }
    }

    private void leave(Duration timeout) {
        RecordReader leaving = reader;
        reader = null;
        run.assignments.get(group).remove(leaving.id);
        leaving.close(timeout);
    }
}
