package kraftbed.kafka.clients;

import java.util.Map;
import kraftbed.kit.Node;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Read-process-write: one transaction writes a result for each record of a poll, and commits the poll's offsets. */
final class Processor extends Committer {
    static final String GROUP = "processors";

    private RecordWriter writer;

    Processor(Node machine) {
        super(machine, GROUP);
    }

    @Override
    void process(ConsumerRecords<String, String> records) {
        Map<TopicPartition, OffsetAndMetadata> offsets = offsetsOf(records, "");
        if (writer == null) {
            writer = new RecordWriter(machine, "processor" + machine.id());
            writer.producer.initTransactions();
        }
        writer.begin();
        for (TopicPartition partition : offsets.keySet()) {
            for (ConsumerRecord<String, String> record : records.records(partition)) {
                writer.send(new TopicPartition(Run.RESULTS, 0), RecordReader.numberOf(record));
            }
        }
        writer.sendOffsets(offsets, reader.consumer.groupMetadata());
        if (Run.oneIn(5)) {
            writer.abort();
            offsets.keySet().forEach(it -> reader.seek(it, records.records(it).get(0).offset()));
        } else {
            writer.commit();
        }
    }

    /** A new consumer begins at the committed offsets. */
    @Override
    void reset() {
        if (writer != null) {
            writer.close();
            writer = null;
        }
        super.reset();
    }
}
