package kraftbed.kafka.clients;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kraftbed.kafka.events.Event;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/**
 * Reports the records that are new to a group as the polls of one further consumer. A rebalance may let a member go
 * back, but the group as a whole must skip nothing.
 */
final class Progress {
    private final long id;
    /** The offset behind the last record that any member has got. */
    private final Map<TopicPartition, Long> ends = new TreeMap<>(RecordReader.BY_NAME);

    Progress(Run run) {
        id = run.nextId();
    }

    void add(ConsumerRecords<String, String> records) {
        for (TopicPartition partition : records.partitions().stream().sorted(RecordReader.BY_NAME).toList()) {
            if (ends.putIfAbsent(partition, 0L) == null) {
                new Event("moved").with("consumer", id).with("partition", partition).with("offset", 0).report();
            }
            List<ConsumerRecord<String, String>> fresh =
                records.records(partition).stream().filter(it -> it.offset() >= ends.get(partition)).toList();
            if (!fresh.isEmpty()) {
                ends.put(partition, RecordReader.last(fresh).offset() + 1);
                RecordReader.polled(id, partition, fresh).report();
            }
        }
    }
}
