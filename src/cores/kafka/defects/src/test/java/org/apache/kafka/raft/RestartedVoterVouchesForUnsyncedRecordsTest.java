package org.apache.kafka.raft;

import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.util.Scheduler;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.stubbing.Answer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;

/** A killed process leaves writes in the page cache. The next start syncs them before it relies on them. */
class RestartedVoterVouchesForUnsyncedRecordsTest {
    @TempDir
    Path tempDir;

    @Test
    void testRecoveredRecordsAreSynced() throws IOException {
        // A follower is killed between an append and its flush.
        Logs.append(open(), 1);

        // The node restarts, with a spy on the file of its segment.
        var segment = new AtomicReference<FileRecords>();
        Answer<Object> spyOnSegment = call -> {
            Object result = call.callRealMethod();
            if (result instanceof FileRecords records && !mockingDetails(records).isSpy()) {
                segment.set(spy(records));
                return segment.get();
            }
            return result;
        };
        try (var ignored = mockStatic(FileRecords.class, spyOnSegment); KafkaRaftLog log = open()) {
            // The first Fetch names this offset, and the leader counts the record as durable on this voter.
            assertEquals(1, log.endOffset().offset());
            verify(segment.get(), atLeastOnce().description("The recovered segment is not synced")).flush();
        }
    }

    @Test
    void testSnapshotNameIsSyncedBeforeTheLogIsRemoved() throws IOException {
        // A follower is killed after the rename of a fetched snapshot, and before the sync of the directory.
        Logs.append(open(), 1);
        Files.createFile(Logs.directory(tempDir).resolve("00000000000000000050-0000000001.checkpoint"));

        // The restart replaces the log by the snapshot. A power loss must not undo the rename and keep the removal.
        Path oldSegment = Logs.directory(tempDir).resolve("00000000000000000000.log");
        var syncedInTime = new AtomicBoolean();
        Answer<Object> watchSyncs = call -> {
            if (call.getMethod().getName().equals("flushDir") && Files.exists(oldSegment)) {
                syncedInTime.set(true);
            }
            return call.callRealMethod();
        };
        try (var ignored = mockStatic(Utils.class, watchSyncs); KafkaRaftLog log = open()) {
            assertEquals(50, log.startOffset());
            assertTrue(syncedInTime.get(), "The old segment is removed before the directory is synced");
        }
    }

    private KafkaRaftLog open() throws IOException {
        // A background task can sync the directory by chance, but the start does not wait for one.
        Scheduler scheduler = mock(Scheduler.class, RETURNS_MOCKS);
        return Logs.open(tempDir, scheduler);
    }
}
