package org.apache.kafka.raft;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.MockRawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

import static org.apache.kafka.raft.Quorums.answerFetch;
import static org.apache.kafka.raft.Quorums.key;
import static org.apache.kafka.raft.Quorums.node;
import static org.apache.kafka.raft.Quorums.voters;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A follower must use the voters of the records or the snapshot that replace the end of its log. */
class TruncationHidesVoterChangesTest {
    private final VoterSet newVoters = voters(0, 1, 2, 3);
    private RaftClientTestContext follower;

    @BeforeEach
    void startWithUncommittedTail() throws Exception {
        // The offsets 1 to 4 of epoch 1 are uncommitted. Node 1 leads epoch 2, and has added node 3 in their place.
        follower = node(0, voters(0, 1, 2))
            .appendToLog(1, List.of("committed"))
            .appendToLog(1, List.of("a", "b", "c", "d"))
            .withElectedLeader(2, 1)
            .build();
    }

    @Test
    void testVotersRecordAfterTruncation() throws Exception {
        answerFetch(follower, follower.divergingFetchResponse(2, 1, 1, 1, 1));
        var record = newVoters.toVotersRecord((short) 0);
        var batch = MemoryRecords.withVotersRecord(1, 0, 2, ByteBuffer.allocate(1024), record);
        answerFetch(follower, follower.fetchResponse(2, 1, batch, 2, Errors.NONE));

        assertEquals(2, follower.log.endOffset().offset());
        assertTrue(follower.client.quorum().isVoter(key(3)), "The follower ignores the voters record in its log");
    }

    @Test
    void testSnapshotBelowFormerLogEnd() throws Exception {
        assertUsesVotersOfFetchedSnapshot(new OffsetAndEpoch(4, 2));
    }

    @Test
    void testSnapshotAtFormerLogEnd() throws Exception {
        assertUsesVotersOfFetchedSnapshot(new OffsetAndEpoch(5, 2));
    }

    private void assertUsesVotersOfFetchedSnapshot(OffsetAndEpoch id) throws Exception {
        // The leader has cleaned its log, so it offers a snapshot, and sends it in one chunk.
        answerFetch(follower, follower.snapshotFetchResponse(2, 1, id, id.offset()));
        follower.pollUntilRequest();
        var request = follower.assertSentFetchSnapshotRequest();
        var snapshot = new MockRawSnapshotWriter(id, bytes -> follower.deliverResponse(
            request.correlationId(), request.destination(), follower.fetchSnapshotResponse(1, partition -> {
                partition.currentLeader().setLeaderEpoch(2).setLeaderId(1);
                partition.snapshotId().setEndOffset(id.offset()).setEpoch(id.epoch());
                return partition.setSize(bytes.remaining()).setUnalignedRecords(MemoryRecords.readableRecords(bytes));
            })));
        try (var writer = new RecordsSnapshotWriter.Builder().setRawSnapshotWriter(snapshot)
            .setKraftVersion(KRaftVersion.KRAFT_VERSION_1).setVoterSet(Optional.of(newVoters)).build(follower.serde)) {
            writer.freeze();
        }
        follower.client.poll();

        assertEquals(id.offset(), follower.log.startOffset());
        assertTrue(follower.client.quorum().isVoter(key(3)), "The follower ignores the voters in its snapshot");
    }
}
