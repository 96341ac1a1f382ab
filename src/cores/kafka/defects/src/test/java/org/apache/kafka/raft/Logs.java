package org.apache.kafka.raft;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.util.MockTime;
import org.apache.kafka.server.util.Scheduler;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A metadata log on real files, with the default settings. */
final class Logs {
    private static final TopicPartition PARTITION = new TopicPartition("__cluster_metadata", 0);

    private Logs() {
    }

    static Path directory(Path parent) {
        return parent.resolve(PARTITION.toString());
    }

    /** Creates the log, or recovers it. */
    static KafkaRaftLog open(Path parent, Scheduler scheduler) throws IOException {
        var config = new MetadataLogConfig(new AbstractConfig(MetadataLogConfig.CONFIG_DEF, Map.of()));
        var dir = directory(parent).toFile();
        return KafkaRaftLog.createLog(PARTITION, Uuid.METADATA_TOPIC_ID, dir, new MockTime(), scheduler, config, 0);
    }

    /** Appends one record as a follower. */
    static void append(KafkaRaftLog log, int epoch) {
        var record = new SimpleRecord(new byte[1]);
        long offset = log.endOffset().offset();
        log.appendAsFollower(MemoryRecords.withRecords(offset, Compression.NONE, epoch, record), epoch);
    }
}
