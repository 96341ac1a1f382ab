package org.apache.kafka.raft;

import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.server.common.OffsetAndEpoch;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalInt;

import static org.apache.kafka.raft.Quorums.answerFetch;
import static org.apache.kafka.raft.Quorums.key;
import static org.apache.kafka.raft.Quorums.node;
import static org.apache.kafka.raft.Quorums.voters;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A node that lost an election and followed the winner must follow it again after a restart in that epoch. */
class RestartedLoserFailsTest {
    private RaftClientTestContext loser;

    @BeforeEach
    void loseElection() throws Exception {
        // Node 0 has voted for itself in epoch 1, and learns that node 1 has won.
        loser = node(0, voters(0, 1, 2)).withVotedCandidate(1, key(0)).build();
        loser.deliverRequest(loser.beginEpochRequest(1, 1));
        loser.pollUntilResponse();
        loser.channel.drainSendQueue();
        loser.time.sleep(loser.requestTimeoutMs());
    }

    @Test
    void testLoserRestarts() throws Exception {
        fetchAndRestart(loser.buildBatch(0, 1, List.of("a")));

        // Node 1 is down. Node 2 has voted for it, does not know the winner, and answers any Vote request of node 0.
        var other = node(2, voters(0, 1, 2)).withVotedCandidate(1, key(1)).build();
        for (var request : loser.channel.drainSendQueue()) {
            if (request.destination().id() == 2 && request.data() instanceof VoteRequestData vote) {
                other.deliverRequest(vote.setClusterId(other.clusterId));
                other.pollUntilResponse();
                var response = other.drainSentResponses(ApiKeys.VOTE).get(0).data();
                loser.deliverResponse(request.correlationId(), request.destination(), response);
            }
        }
        loser.client.poll(); // On a server, an exception here ends the process.

        assertEquals(new LeaderAndEpoch(OptionalInt.of(1), 1), loser.client.leaderAndEpoch());
    }

    @Test
    void testRemovedLoserRestarts() throws Exception {
        // The winner removes node 0 from the voters.
        var record = voters(1, 2).toVotersRecord((short) 0);
        fetchAndRestart(MemoryRecords.withVotersRecord(0, 0, 1, ByteBuffer.allocate(1024), record));

        assertEquals(new LeaderAndEpoch(OptionalInt.of(1), 1), loser.client.leaderAndEpoch());
    }

    private void fetchAndRestart(MemoryRecords batch) throws Exception {
        answerFetch(loser, loser.fetchResponse(1, 1, batch, 1, Errors.NONE));
        assertEquals(1, loser.log.endOffset().offset());

        // The context cannot restart a node. This is the step of a start that reads quorum-state.
        loser.client.quorum().initialize(new OffsetAndEpoch(1, 1));
        loser.client.poll();
    }
}
