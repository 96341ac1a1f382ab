package org.apache.kafka.raft;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.server.common.OffsetAndEpoch;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.List;

import static org.apache.kafka.raft.Quorums.answerFetch;
import static org.apache.kafka.raft.Quorums.key;
import static org.apache.kafka.raft.Quorums.node;
import static org.apache.kafka.raft.Quorums.voters;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A node that truncates an uncommitted voters record must return to the voters of its snapshot. */
class SnapshotDropsCommittedVotersTest {
    @Test
    void testTruncationOfVotersRecordAtSnapshotEnd() throws Exception {
        var follower = node(0, voters(0, 1, 2)).appendToLog(1, List.of("a")).withElectedLeader(1, 1).build();

        // Offset 0 is committed. The record at offset 1 adds node 3, and is not committed.
        var record = voters(0, 1, 2, 3).toVotersRecord((short) 0);
        var batch = MemoryRecords.withVotersRecord(1, 0, 1, ByteBuffer.allocate(1024), record);
        answerFetch(follower, follower.fetchResponse(1, 1, batch, 1, Errors.NONE));
        assertTrue(follower.client.quorum().isVoter(key(3)));

        // The follower takes a snapshot of the committed part.
        try (var snapshot = follower.client.createSnapshot(new OffsetAndEpoch(1, 1), 0).orElseThrow()) {
            snapshot.freeze();
        }

        // Node 2 leads epoch 2 without the voters record, so the follower truncates it.
        answerFetch(follower, follower.fetchResponse(2, 2, MemoryRecords.EMPTY, -1, Errors.FENCED_LEADER_EPOCH));
        answerFetch(follower, follower.divergingFetchResponse(2, 2, 1, 1, 1));
        assertEquals(1, follower.log.endOffset().offset());

        assertFalse(follower.client.quorum().isVoter(key(3)));
        for (int id : List.of(0, 1, 2)) {
            assertTrue(follower.client.quorum().isVoter(key(id)), "The follower has lost the committed voter " + id);
        }
    }
}
