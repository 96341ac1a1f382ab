package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.List;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.settings.Settings;
import kraftbed.kit.Node;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;

/** Calls the methods of a consumer and of a producer in random order, several back to back. */
final class Explorer extends Actor {
    private static final int CALLS_AT_ONCE = 6;

    private AnyCall ofConsumer;
    private AnyCall ofProducer;
    private RecordReader reader;
    private RecordWriter writer;

    Explorer(Node machine) {
        super(machine);
    }

    @Override
    void act() {
        if (ofConsumer == null) {
            ofConsumer = new AnyCall(machine, Consumer.class, "poll|close");
            ofProducer = new AnyCall(machine, Producer.class, ".*Transactions?|close");
        } else if (Run.oneIn(16)) {
            reset();
        }
        boolean reads = !Run.oneIn(3);
        for (int count = 1 + Run.below(CALLS_AT_ONCE); count > 0 && !run.isEnding; count--) {
            if (reads) {
                callConsumer();
            } else {
                writer = writer == null ? new RecordWriter(machine, null) : writer;
                ofProducer.on(writer.producer, List.of());
                writer.send(run.drawPartition(), null);
            }
        }
    }

    private void callConsumer() {
        reader = reader != null ? reader
            : RecordReader.inGroup(machine, Names.SPARE, "member" + machine.id(), new Settings());
        List<TopicPartition> assigned = reader.consumer.assignment().stream().sorted(RecordReader.BY_NAME).toList();
        boolean isSubscribed = !reader.consumer.subscription().isEmpty();
        // A rebalance may move a member at any poll.
        reader.reportMove(run.partitionsOf(Run.NUMBERS));
        if (Run.oneIn(3) && (isSubscribed || !assigned.isEmpty())) {
            try {
                reader.poll(machine.electionTimeout().dividedBy(2));
            } catch (WakeupException e) {
                machine.log("INFO", () -> "an earlier wakeup ends the poll of consumer " + reader.id);
            }
        } else {
            ofConsumer.on(reader.consumer, assigned);
        }
    }

    @Override
    boolean goOn() {
        if (run.isEnding) {
            reset();
        }
        return false;
    }

    @Override
    void reset() {
        Duration timeout = machine.electionTimeout().multipliedBy(Run.below(3));
        if (reader != null) {
            reader.close(timeout);
        }
        if (writer != null) {
            writer.producer.close(timeout);
        }
        reader = null;
        writer = null;
    }
}
