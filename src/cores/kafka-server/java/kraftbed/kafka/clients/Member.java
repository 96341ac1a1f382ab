package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import kraftbed.kafka.checks.Traffic;
import kraftbed.kit.Node;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** A consumer that polls without a pause, and keeps its seat in the model of its {@link Group} up to date. */
abstract class Member extends Actor implements ConsumerRebalanceListener {
    final Group group;
    /** Null while the member is outside its group. */
    RecordReader reader;
    Group.Seat seat;

    Member(Node machine, String group) {
        super(machine);
        this.group = run.models.computeIfAbsent(group, name -> new Group(run, name));
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        seat.owned.keySet().removeAll(partitions);
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        reader.reportMove(partitions);
        partitions.stream().sorted(RecordReader.BY_NAME).forEach(it -> group.onAssigned(seat, it));
    }

    final boolean hasPartition() {
        return reader != null && !seat.assignment.isEmpty();
    }

    final void join(RecordReader joining, Subscription subscription) {
        reader = joining;
        seat = new Group.Seat(reader.name);
        subscribe(subscription);
    }

    /** A consumer refuses a second kind of subscription. */
    final void subscribe(Subscription subscription) {
        if (seat.subscription != null && seat.subscription.kind() != subscription.kind()) {
            seat.owned.clear();
            reader.consumer.unsubscribe();
        }
        seat.subscription = subscription;
        group.members.put(reader.id, seat);
        group.onChange();
        subscription.applyTo(reader.consumer, this);
    }

    final ConsumerRecords<String, String> poll() {
        if (run.isEnding) {
            Traffic.of(machine).watch(reader.name);
        }
        ConsumerRecords<String, String> records = reader.poll(machine.electionTimeout());
        group.onPoll(seat, reader.consumer.assignment(), records);
        return records;
    }

    final void leave(Duration timeout) {
        group.members.remove(reader.id);
        group.onChange();
        try {
            reader.close(timeout);
        } finally {
            reader = null;
        }
    }

    @Override
    void reset() {
        if (reader != null) {
            leave(Duration.ZERO);
        }
    }

    /** The offsets that follow these records. */
    static Map<TopicPartition, OffsetAndMetadata> offsetsOf(ConsumerRecords<String, String> records, String metadata) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new TreeMap<>(RecordReader.BY_NAME);
        records.forEach(it -> offsets.put(RecordReader.partitionOf(it),
            new OffsetAndMetadata(it.offset() + 1, it.leaderEpoch(), metadata)));
        return offsets;
    }
}
