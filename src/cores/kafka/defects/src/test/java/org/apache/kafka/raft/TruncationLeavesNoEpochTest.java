package org.apache.kafka.raft;

import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.util.MockTime;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A log that is truncated to the end of its snapshot has the epoch of that snapshot, also after a restart. */
class TruncationLeavesNoEpochTest {
    @TempDir
    Path tempDir;

    @Test
    void testDivergedRecordOfTheSnapshotsEpoch() throws IOException {
        truncateToSnapshotAfterRestart(1);
    }

    @Test
    void testDivergedRecordOfALaterEpoch() throws IOException {
        truncateToSnapshotAfterRestart(2);
    }

    private void truncateToSnapshotAfterRestart(int divergedEpoch) throws IOException {
        // One segment has two committed records and an uncommitted one. The node cleans up to a snapshot between them.
        var snapshotId = new OffsetAndEpoch(2, 1);
        try (KafkaRaftLog log = open()) {
            Logs.append(log, 1);
            Logs.append(log, 1);
            Logs.append(log, divergedEpoch);
            log.updateHighWatermark(new LogOffsetMetadata(2));
            try (var writer = log.createNewSnapshot(snapshotId).orElseThrow()) {
                writer.freeze();
            }
            log.deleteBeforeSnapshot(snapshotId);
            assertEquals(2, log.startOffset());
        }

        // After a restart, the leader reports that epoch 1 ends at offset 2. The next Fetch needs the last epoch.
        try (KafkaRaftLog log = open()) {
            assertEquals(2, log.truncateToEndOffset(snapshotId));
            assertEquals(1, log.lastFetchedEpoch());
        }
    }

    private KafkaRaftLog open() throws IOException {
        return Logs.open(tempDir, new MockTime().scheduler);
    }
}
