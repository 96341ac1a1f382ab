package org.apache.kafka.raft;

import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

import static org.apache.kafka.raft.Quorums.voters;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A node that knows its leader's id, but not its address, follows that leader when the leader answers a Fetch. */
class LeaderWithoutAddressAnswersTest {
    private static final int EPOCH = 2;
    private static final int LEADER = 3;

    @Test
    void restartedNodeFollowsLeaderThatAnswers() throws Exception {
        var node = restartedNode();

        Quorums.answerFetch(node, responseOfLeader(Errors.NONE));

        assertTrue(node.client.quorum().isFollower());
        assertEquals(Quorums.endpoints(LEADER), node.client.quorum().leaderEndpoints());
        assertEquals(1, node.log.endOffset().offset());
    }

    @Test
    void restartedNodeSurvivesErrorOfLeader() throws Exception {
        var node = restartedNode();

        Quorums.answerFetch(node, responseOfLeader(Errors.UNKNOWN_SERVER_ERROR));

        node.assertElectedLeader(EPOCH, LEADER);
        assertEquals(0, node.log.endOffset().offset());
    }

    /** The node's quorum-state names the leader, but its log lacks the record that added the leader. */
    private static RaftClientTestContext restartedNode() throws Exception {
        return Quorums.node(0, voters(0, 1, 2))
            .withElectedLeader(EPOCH, LEADER)
            .withBootstrapServers(Optional.of(List.of(RaftClientTestContext.mockAddress(LEADER))))
            .build();
    }

    /** The response has the leader's address. */
    private static FetchResponseData responseOfLeader(Errors error) throws Exception {
        var leader = Quorums.node(LEADER, voters(0, 1, 2, LEADER)).build();
        return leader.fetchResponse(EPOCH, LEADER, leader.buildBatch(0, EPOCH, List.of("a")), 0, error);
    }
}
