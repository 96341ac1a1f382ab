package org.apache.kafka.raft;

import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.util.Scheduler;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;

/** After a kill, the log names the epoch of its last record, not the epoch of a record that it has replaced. */
class StaleEpochCheckpointTest {
    @TempDir
    Path tempDir;

    @Test
    void testKillAfterTruncation() throws IOException {
        KafkaRaftLog log = open();
        Logs.append(log, 1);
        Logs.append(log, 3);

        // The leader has epoch 1 at offset 1, so the follower truncates its record of epoch 3.
        log.truncateTo(1);
        appendEpochOneAndRestart(log);
    }

    @Test
    void testKillAfterRecoveryDroppedAnEpoch() throws IOException {
        KafkaRaftLog log = open();
        Logs.append(log, 1);

        // The node wins epoch 3, and is killed before its first append. The recovery drops that epoch.
        log.initializeLeaderEpoch(3);
        appendEpochOneAndRestart(open());
    }

    private void appendEpochOneAndRestart(KafkaRaftLog killed) throws IOException {
        Logs.append(killed, 1);
        killed.flush(false);
        assertEquals(1, killed.lastFetchedEpoch());

        try (KafkaRaftLog log = open()) {
            assertEquals(2, log.endOffset().offset());
            assertEquals(1, log.lastFetchedEpoch(), "The epoch for Fetch and Vote is not that of the last record");
        }
    }

    private KafkaRaftLog open() throws IOException {
        // Each kill comes before the scheduler has run its tasks.
        Scheduler scheduler = mock(Scheduler.class, RETURNS_MOCKS);
        return Logs.open(tempDir, scheduler);
    }
}
