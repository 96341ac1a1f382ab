package org.apache.kafka.raft;

import org.apache.kafka.common.message.EndQuorumEpochRequestData;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.OptionalInt;

import static org.apache.kafka.raft.Quorums.key;
import static org.apache.kafka.raft.Quorums.voters;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A voter that has missed the record that added the leader survives the messages that name this leader. */
class ResigningLeaderHasNoAddressTest {
    private static final int EPOCH = 2;
    private static final int LEADER = 3;

    @Test
    void voterLearnsAddressFromResigningLeader() throws Exception {
        // A leader that restarts resigns, and sends EndQuorumEpoch to each voter.
        var leader = Quorums.node(LEADER, voters(0, 1, 2, LEADER)).withElectedLeader(EPOCH, LEADER).build();
        leader.pollUntilRequest();
        var request = (EndQuorumEpochRequestData) leader.channel.drainSendQueue().get(0).data();

        var voter = Quorums.node(0, voters(0, 1, 2)).withUnknownLeader(EPOCH - 1).build();
        voter.deliverRequest(request.setClusterId(voter.clusterId));
        voter.client.poll();

        voter.assertElectedLeader(EPOCH, LEADER);
        assertEquals(Quorums.endpoints(LEADER), voter.client.quorum().leaderEndpoints());
    }

    @Test
    void voterSurvivesResignationWithoutAddress() throws Exception {
        // The leader runs a release that leaves its endpoints out.
        var voter = Quorums.node(0, voters(0, 1, 2)).withUnknownLeader(EPOCH - 1).build();
        voter.deliverRequest(voter.endEpochRequest(EPOCH, LEADER, List.of(key(0))));
        voter.client.poll();

        assertEquals(EPOCH, voter.currentEpoch());
    }

    @Test
    void voterSurvivesResponseWithoutAddress() throws Exception {
        var voter = Quorums.node(0, voters(0, 1, 2)).withUnknownLeader(EPOCH).build();
        voter.time.sleep(2L * voter.electionTimeoutMs());
        voter.pollUntilRequest();
        var preVote = voter.collectPreVoteRequests(EPOCH, 0, 0).get(0);

        // The other voter lacks the record too. Since its restart, it knows only the leader's id.
        var response = voter.voteResponse(false, OptionalInt.of(LEADER), EPOCH);
        assertTrue(response.nodeEndpoints().isEmpty());
        voter.deliverResponse(preVote.correlationId(), preVote.destination(), response);
        voter.client.poll();

        assertEquals(EPOCH, voter.currentEpoch());
    }
}
