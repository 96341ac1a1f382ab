package org.apache.kafka.raft;

import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.MockRawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A follower installs the leader's snapshot also if its own log ends with uncommitted records of a later epoch. */
class DivergedFollowerFailsToInstallTest {
    private static final int LEADER = 1;
    private static final int EPOCH = 3;

    @Test
    void testLogEndsBelowTheSnapshot() throws Exception {
        install(new OffsetAndEpoch(5, 1));
    }

    @Test
    void testLogEndsAtTheSnapshot() throws Exception {
        install(new OffsetAndEpoch(3, 1));
    }

    private static void install(OffsetAndEpoch snapshotId) throws Exception {
        // The node led epoch 2, and no other node got its record at offset 2.
        RaftClientTestContext context = new RaftClientTestContext.Builder(0, Set.of(0, 1, 2))
            .appendToLog(1, List.of("a", "b"))
            .appendToLog(2, List.of("diverged"))
            .withElectedLeader(EPOCH, LEADER)
            .build();

        // The leader's log starts at a snapshot of epoch 1, so the leader answers each Fetch with that snapshot.
        RaftRequest.Outbound request = nextRequest(context);
        for (int i = 0; i < 3 && request.data() instanceof FetchRequestData; i++) {
            context.deliverResponse(request.correlationId(), request.destination(),
                context.snapshotFetchResponse(EPOCH, LEADER, snapshotId, snapshotId.offset()));
            request = nextRequest(context);
        }

        // The follower downloads the snapshot.
        var content = new AtomicReference<ByteBuffer>();
        var file = new MockRawSnapshotWriter(snapshotId, content::set);
        try (var writer = new RecordsSnapshotWriter.Builder().setRawSnapshotWriter(file).build(context.serde)) {
            writer.freeze();
        }
        var response = context.fetchSnapshotResponse(LEADER, partition -> {
            partition.currentLeader().setLeaderEpoch(EPOCH).setLeaderId(LEADER);
            partition.snapshotId().setEndOffset(snapshotId.offset()).setEpoch(snapshotId.epoch());
            return partition.setSize(content.get().remaining())
                .setUnalignedRecords(MemoryRecords.readableRecords(content.get()));
        });
        context.deliverResponse(request.correlationId(), request.destination(), response);

        // The follower goes on from the end of the snapshot.
        var fetch = ((FetchRequestData) nextRequest(context).data()).topics().get(0).partitions().get(0);
        assertEquals(snapshotId, new OffsetAndEpoch(fetch.fetchOffset(), fetch.lastFetchedEpoch()));
    }

    private static RaftRequest.Outbound nextRequest(RaftClientTestContext context) throws Exception {
        // The first poll handles a delivered response. An exception from it ends the process of a real node.
        context.client.poll();
        context.pollUntilRequest();
        return context.channel.drainSendQueue().get(0);
    }
}
