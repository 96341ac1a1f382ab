package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kraftbed.kafka.causes.Exemption;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;

/** A consumer without a group, which reads all partitions from their leaders or from one broker. */
final class Reader {
    private final Node machine;
    private final RecordReader reader;
    /** The records that it has got of the partitions that it reads. */
    private final List<ConsumerRecord<String, String>> seen = new ArrayList<>();
    /** The true time at which it first got each offset. */
    private final Map<Run.Place, Long> seenMs = new HashMap<>();

    Reader(Node machine) {
        this.machine = machine;
        reader = RecordReader.alone(
            machine, Run.oneIn(4), Run.oneIn(2) ? Run.draw(Configuration.brokers(machine)) : null);
    }

    void poll() {
        List<TopicPartition> partitions = Run.of(machine).partitions();
        Set<TopicPartition> before = reader.consumer.assignment();
        if (!before.equals(Set.copyOf(partitions))) {
            reader.consumer.assign(partitions);
            seen.removeIf(record -> !partitions.contains(RecordReader.partitionOf(record)));
            partitions.stream().filter(it -> !before.contains(it)).forEach(it -> reader.seek(it, 0));
        }
        try {
            for (ConsumerRecord<String, String> record : reader.poll(machine.electionTimeout().dividedBy(8))) {
                seen.add(record);
                seenMs.putIfAbsent(Run.Place.of(record), machine.trueTimeMs());
            }
        } catch (OffsetOutOfRangeException e) {
            reader.consumer.seekToBeginning(e.partitions());
            // Any other partition must still have the position, so the model sees the next poll go back.
            reader.reportMove(e.partitions().stream().filter(it -> Client.hasRetention(machine, it)).toList());
        }
    }

    void seek() {
        if (!seen.isEmpty()) {
            ConsumerRecord<String, String> record = Run.draw(seen);
            reader.seek(RecordReader.partitionOf(record), Run.below((int) record.offset() + 1));
        }
    }

    /** A former leader may not know the record yet, and then finds no offset. */
    void seekByTime() {
        var kept = seen.stream().filter(it -> it.topic().equals(Run.NUMBERS)).toList();
        if (kept.isEmpty()) {
            return;
        }
        ConsumerRecord<String, String> record = Run.draw(kept);
        TopicPartition partition = RecordReader.partitionOf(record);
        Duration timeout = machine.electionTimeout().dividedBy(2);
        var found = reader.consumer.offsetsForTimes(Map.of(partition, record.timestamp()), timeout).get(partition);
        if (found != null) {
            Client.FINDS_BY_TIME.check(found.offset() <= record.offset()
                || Exemption.WRONG_SEARCH_BY_TIME.covers(Scope.of(partition), seenMs.get(Run.Place.of(record))),
                "offset %d of %s has the time %d, for which Kafka finds offset %d", record.offset(),
                Subject.partition(partition), record.timestamp(), found.offset());
            reader.seek(partition, found.offset());
        }
    }

    /** Resumes all partitions, and pauses one. Records that it has fetched already must not get lost. */
    void pause() {
        reader.consumer.resume(reader.consumer.paused());
        if (!seen.isEmpty()) {
            reader.consumer.pause(List.of(RecordReader.partitionOf(Run.draw(seen))));
        }
    }
}
