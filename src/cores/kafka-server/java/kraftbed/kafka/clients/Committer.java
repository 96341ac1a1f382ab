package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import kraftbed.kafka.settings.Draws;
import kraftbed.kafka.settings.Settings;
import kraftbed.kit.Node;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * A member that reads {@link Run#NUMBERS}, and whose commits are judged. From its first operation on, it joins again
 * after each error. Some operations let it leave and join again.
 */
class Committer extends Member {
    static final String READERS = "readers";

    /** Its id in a run with static members. */
    private final String instance;

    Committer(Node machine, String group) {
        this(machine, group, "member" + machine.id());
    }

    Committer(Node machine, String group, String instance) {
        super(machine, group);
        this.instance = instance;
    }

    @Override
    final void act() {
        if (reader != null && Run.oneIn(6)) {
            leave(Run.oneIn(4) ? Duration.ZERO : machine.requestTimeout());
        }
    }

    @Override
    final boolean goOn() {
        if (reader == null && group.isFull()) {
            return false;
        } else if (reader == null) {
            join(RecordReader.inGroup(machine, group.name, instance, new Settings()), new Subscription(
                Run.oneIn(4) ? Subscription.Kind.PATTERN_OF_CLIENT : Subscription.Kind.NAMES, List.of(Run.NUMBERS)));
        }
        ConsumerRecords<String, String> records = poll();
        run.progress.computeIfAbsent(group.name, it -> new Progress(run)).add(records);
        if (!records.isEmpty() && !run.isEnding) {
            process(records);
        }
        return true;
    }

    /** The workload does not see such commits, so only {@link Progress} judges them. */
    static boolean commitsAutomatically(Node machine) {
        return Draws.ofCluster(machine).oneIn(4, "enable.auto.commit");
    }

    /** Commits the offsets that follow the records. */
    void process(ConsumerRecords<String, String> records) {
        if (Run.oneIn(2) || commitsAutomatically(machine)) {
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = offsetsOf(records, Sizes.drawMetadata());
        Commit commit = new Commit(machine, group.name, offsets, null, reader.consumer.metrics());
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
}
