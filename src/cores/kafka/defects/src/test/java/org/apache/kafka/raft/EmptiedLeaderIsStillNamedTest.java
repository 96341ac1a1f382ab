package org.apache.kafka.raft;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

import static org.apache.kafka.raft.Quorums.voters;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A former leader survives a message that still names its id as the leader. */
class EmptiedLeaderIsStillNamedTest {
    private static final int EPOCH = 2;

    @Test
    void leaderWithNewDiskWaitsForNextLeader() throws Exception {
        // Node 0 was the leader. It returns with an empty disk and a new directory id.
        var node = new RaftClientTestContext.Builder(0, Uuid.randomUuid())
            .withRaftProtocol(RaftClientTestContext.RaftProtocol.KIP_996_PROTOCOL)
            .withBootstrapSnapshot(Optional.empty())
            .withBootstrapServers(Optional.of(List.of(RaftClientTestContext.mockAddress(1))))
            .build();
        var voter = Quorums.node(1, voters(0, 1, 2)).build();
        var none = MemoryRecords.EMPTY;

        // Voter 1 has not yet noticed the loss of its leader.
        Quorums.answerFetch(node, voter.fetchResponse(EPOCH, 0, none, -1, Errors.FENCED_LEADER_EPOCH));
        assertFalse(node.client.quorum().isLeader());

        // The voters elect node 2.
        node.time.sleep(node.retryBackoffMs);
        Quorums.answerFetch(node, voter.fetchResponse(EPOCH + 1, 2, none, -1, Errors.FENCED_LEADER_EPOCH));
        node.assertElectedLeader(EPOCH + 1, 2);
    }

    @Test
    void resignedLeaderSurvivesItsOwnRequest() throws Exception {
        // The leader restarts, and sends EndQuorumEpoch to the recorded address of voter 1.
        var node = Quorums.node(0, voters(0, 1)).withElectedLeader(EPOCH, 0).build();
        node.pollUntilRequest();
        var request = node.assertSentEndQuorumEpochRequest(EPOCH, 1);

        // That address is now the node's own.
        node.deliverRequest(request.data());
        node.client.poll();

        assertTrue(node.client.quorum().isResigned());
    }
}
