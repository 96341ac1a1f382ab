package org.apache.kafka.raft;

import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.apache.kafka.raft.Quorums.answerFetch;
import static org.apache.kafka.raft.Quorums.key;
import static org.apache.kafka.raft.Quorums.node;
import static org.apache.kafka.raft.Quorums.voters;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A new voter that lacks the record of its addition must grant pre-votes once its leader has fallen silent. */
class NewVoterRefusesPreVotesTest {
    @Test
    void testPreVoteAfterFetchTimeout() throws Exception {
        // Node 2 is an observer, and fetches from node 0.
        var newVoter = node(2, voters(0, 1)).withCanBecomeVoter(true).withElectedLeader(1, 0).build();
        answerFetch(newVoter, newVoter.fetchResponse(1, 0, newVoter.buildBatch(0, 1, List.of("a")), 1, Errors.NONE));

        // Nodes 0 and 1 commit the addition of node 2 at offset 1. Node 0 fails before node 2 has fetched that record.
        assertFalse(grantsPreVote(newVoter), "The leader counts as alive until the fetch timeout");
        newVoter.time.sleep(2L * newVoter.fetchTimeoutMs);
        newVoter.client.poll();

        // Node 1 needs two of three votes, so it cannot win without node 2.
        assertTrue(grantsPreVote(newVoter), "The new voter refuses a pre-vote after its fetch timeout");
    }

    private static boolean grantsPreVote(RaftClientTestContext voter) throws Exception {
        voter.deliverRequest(voter.preVoteRequest(1, key(1), 1, 2));
        voter.pollUntilResponse();
        var response = (VoteResponseData) voter.drainSentResponses(ApiKeys.VOTE).get(0).data();
        return response.topics().get(0).partitions().get(0).voteGranted();
    }
}
