package org.apache.kafka.raft;

import org.apache.kafka.common.protocol.Errors;

import org.junit.jupiter.api.Test;

import static org.apache.kafka.raft.Quorums.key;
import static org.apache.kafka.raft.Quorums.voters;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A leader goes on when a voter that it has removed answers an earlier BeginQuorumEpoch. */
class RemovedVoterStopsLeaderTest {
    @Test
    void leaderSurvivesLateAcknowledgement() throws Exception {
        var leader = Quorums.node(0, voters(0, 1, 2)).withUnknownLeader(1).build();
        leader.unattachedToCandidate();
        int epoch = leader.currentEpoch();
        leader.expectAndGrantVotes(epoch);

        // The new leader announces itself. Voter 2 is slow to answer.
        leader.pollUntilRequest();
        var announcement = leader.collectBeginEpochRequests(epoch).stream()
            .filter(request -> request.destination().id() == 2).findFirst().orElseThrow();

        // Voter 1 fetches, which commits the epoch. Then the leader removes voter 2.
        fetchToEnd(leader, epoch);
        leader.deliverRequest(leader.removeVoterRequest(key(2)));
        leader.pollUntil(() -> !leader.client.quorum().isVoter(key(2)));
        fetchToEnd(leader, epoch);
        leader.assertSentRemoveVoterResponse(Errors.NONE);

        // The answer of node 2 arrives.
        leader.deliverResponse(
            announcement.correlationId(), announcement.destination(), leader.beginEpochResponse(epoch, 0));
        leader.client.poll();

        assertTrue(leader.client.quorum().isLeader());
        assertFalse(leader.client.quorum().isVoter(key(2)));
    }

    private static void fetchToEnd(RaftClientTestContext leader, int epoch) throws Exception {
        leader.deliverRequest(leader.fetchRequest(epoch, key(1), leader.log.endOffset().offset(), epoch, 0));
        leader.pollUntilResponse();
        leader.assertSentFetchPartitionResponse();
    }
}
