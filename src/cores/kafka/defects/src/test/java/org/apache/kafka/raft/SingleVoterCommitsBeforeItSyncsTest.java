package org.apache.kafka.raft;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

/** The only voter of a quorum syncs a record before it hands the record to its listeners as committed. */
class SingleVoterCommitsBeforeItSyncsTest {
    private final List<Long> committedUnsynced = new ArrayList<>();
    private long committedEndOffset;

    @Test
    void testOnlyVoter() throws Exception {
        // The only voter leads from its start.
        RaftClientTestContext context = Quorums.node(0, Quorums.voters(0)).build();
        context.pollUntil(() -> context.client.highWatermark().isPresent());
        watchCommits(context);

        long offset = context.client.prepareAppend(context.currentEpoch(), List.of("a"));
        context.client.schedulePreparedAppend();
        context.pollUntil(() -> committedEndOffset > offset);

        assertEquals(List.of(), committedUnsynced, "These offsets are committed before they are synced");
    }

    @Test
    void testLeaderThatRemovesTheOtherVoter() throws Exception {
        RaftClientTestContext context = Quorums.node(0, Quorums.voters(0, 1)).withUnknownLeader(1).build();
        context.unattachedToLeader();
        context.advanceLocalLeaderHighWatermarkToLogEndOffset();
        watchCommits(context);

        // The new voter set counts from its append, so the leader commits that record alone.
        long offset = context.log.endOffset().offset();
        context.deliverRequest(context.removeVoterRequest(Quorums.key(1)));
        context.pollUntil(() -> committedEndOffset > offset);

        assertEquals(List.of(), committedUnsynced, "These offsets are committed before they are synced");
    }

    /** Registers a listener that compares each committed batch with the synced part of the log. */
    @SuppressWarnings("unchecked")
    private void watchCommits(RaftClientTestContext context) throws Exception {
        RaftClient.Listener<String> listener = mock(RaftClient.Listener.class);
        doAnswer(call -> {
            try (BatchReader<String> reader = call.getArgument(0)) {
                reader.forEachRemaining(batch -> {
                    committedEndOffset = batch.lastOffset() + 1;
                    if (batch.lastOffset() >= context.log.firstUnflushedOffset()) {
                        committedUnsynced.add(batch.lastOffset());
                    }
                });
            }
            return null;
        }).when(listener).handleCommit(any());
        context.client.register(listener);
        context.pollUntil(() -> committedEndOffset == context.log.endOffset().offset());
    }
}
