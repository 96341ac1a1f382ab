package org.apache.kafka.raft;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.util.MockTime;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** After a kill while a fetched snapshot replaces the log, the next start completes the replacement. */
class InstallLeavesHoleTest {
    @TempDir
    Path tempDir;

    @Test
    void testKillBeforeTheLastOldSegmentIsRemoved() throws IOException {
        // A follower has offsets 0 and 1, and fetches a snapshot of the same epoch that ends at offset 50.
        var snapshotId = new OffsetAndEpoch(50, 1);
        killInInstall(2, snapshotId, "00000000000000000000.log");

        // The node restarts and goes on. As a leader, it gets a Fetch for offset 2, which is in none of its segments.
        try (KafkaRaftLog log = open()) {
            append(log);
            assertEquals(ValidOffsetAndEpoch.snapshot(snapshotId), log.validateOffsetAndEpoch(2, 1),
                "The log lacks offsets 2 to 49, and starts at offset " + log.startOffset());
        }
    }

    @Test
    void testKillWhenOnlySegmentsAfterTheSnapshotRemain() throws IOException {
        // A diverged follower has segments at offsets 0 and 2, and fetches a snapshot of a later epoch that ends at 1.
        // The kill comes just after the records of the first segment are removed.
        killInInstall(3, new OffsetAndEpoch(1, 2), "00000000000000000000.index");

        try (KafkaRaftLog log = open()) {
            assertEquals(1, log.startOffset());
            assertEquals(1, log.endOffset().offset());
        }
    }

    /** A directory blocks the rename of this file, which leaves the same files as a kill at that point. */
    private void killInInstall(int records, OffsetAndEpoch snapshotId, String file) throws IOException {
        KafkaRaftLog log = open();
        for (int i = 0; i < records; i++) {
            append(log);
        }
        try (var writer = log.createNewSnapshotUnchecked(snapshotId).orElseThrow()) {
            writer.freeze();
        }
        Path blocker = tempDir.resolve("__cluster_metadata-0").resolve(file + ".deleted");
        Files.createDirectories(blocker.resolve("content"));
        assertThrows(KafkaStorageException.class, log::truncateToLatestSnapshot);
        Utils.delete(blocker.toFile());
    }

    private static void append(KafkaRaftLog log) {
        var record = new SimpleRecord(new byte[1]);
        log.appendAsFollower(MemoryRecords.withRecords(log.endOffset().offset(), Compression.NONE, 1, record), 1);
    }

    private KafkaRaftLog open() throws IOException {
        var time = new MockTime();
        var twoBatchesPerSegment = Map.of(MetadataLogConfig.INTERNAL_METADATA_LOG_SEGMENT_BYTES_CONFIG, 150);
        var config = new MetadataLogConfig(new AbstractConfig(MetadataLogConfig.CONFIG_DEF, twoBatchesPerSegment));
        var partition = new TopicPartition("__cluster_metadata", 0);
        var dir = tempDir.resolve(partition.toString()).toFile();
        return KafkaRaftLog.createLog(partition, Uuid.METADATA_TOPIC_ID, dir, time, time.scheduler, config, 0);
    }
}
