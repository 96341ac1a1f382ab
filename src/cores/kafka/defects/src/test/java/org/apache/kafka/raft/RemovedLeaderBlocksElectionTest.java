package org.apache.kafka.raft;

import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.server.common.OffsetAndEpoch;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import static org.apache.kafka.raft.Quorums.answerFetch;
import static org.apache.kafka.raft.Quorums.key;
import static org.apache.kafka.raft.Quorums.node;
import static org.apache.kafka.raft.Quorums.voters;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** While a removal is uncommitted, majorities of both the old and the new voters must be able to elect a leader. */
class RemovedLeaderBlocksElectionTest {
    @Test
    void testLeaderRestartsAfterItsOwnRemoval() throws Exception {
        // Node 0 leads epoch 1, and node 1 has its whole log.
        var leader = node(0, voters(0, 1)).withUnknownLeader(0).build();
        leader.unattachedToLeader();
        leader.advanceLocalLeaderHighWatermarkToLogEndOffset();
        var follower = node(1, voters(0, 1)).withElectedLeader(1, 0).build();
        var records = leader.log.read(0, Isolation.UNCOMMITTED, Integer.MAX_VALUE).records;
        answerFetch(follower, follower.fetchResponse(1, 0, records, leader.log.endOffset().offset(), Errors.NONE));

        // Node 0 appends its own removal, and restarts before node 1 has fetched it.
        leader.deliverRequest(leader.removeVoterRequest(key(0)));
        leader.pollUntil(() -> !leader.client.quorum().isVoter());
        // The context cannot restart a node. This is the step of a start that reads quorum-state.
        leader.client.quorum().initialize(new OffsetAndEpoch(leader.log.endOffset().offset(), 1));

        assertTrue(electLeader(List.of(leader, follower)), "Both nodes run, but elect no leader in ten minutes");
    }

    @Test
    void testLeaderFailsAfterRemovalOfFollower() throws Exception {
        var nodes = new ArrayList<RaftClientTestContext>();
        for (int id = 0; id < 3; id++) {
            nodes.add(node(id, voters(0, 1, 2, 3)).appendToLog(1, List.of("a")).withElectedLeader(1, 3).build());
        }

        // Node 3 leads, appends the removal of node 0, and fails when only node 0 has fetched it.
        var record = voters(1, 2, 3).toVotersRecord((short) 0);
        var batch = MemoryRecords.withVotersRecord(1, 0, 1, ByteBuffer.allocate(1024), record);
        answerFetch(nodes.get(0), nodes.get(0).fetchResponse(1, 3, batch, 1, Errors.NONE));

        assertTrue(electLeader(nodes), "Three of four nodes run, but elect no leader in ten minutes");
    }

    /** Runs the nodes, whose ids are their indexes, and carries Vote requests and responses between them. */
    private static boolean electLeader(List<RaftClientTestContext> nodes) throws Exception {
        for (int second = 0; second < 600; second++) {
            for (var sender : nodes) {
                sender.time.sleep(1000);
                sender.client.poll();
                if (sender.client.quorum().isLeader()) {
                    return true;
                }
                for (var request : sender.channel.drainSendQueue()) {
                    if (request.data() instanceof VoteRequestData vote && request.destination().id() < nodes.size()) {
                        var receiver = nodes.get(request.destination().id());
                        receiver.deliverRequest(vote.setClusterId(receiver.clusterId));
                        var responses = new ArrayList<RaftResponse.Outbound>();
                        receiver.pollUntil(() -> responses.addAll(receiver.drainSentResponses(ApiKeys.VOTE)));
                        sender.deliverResponse(request.correlationId(), request.destination(), responses.get(0).data());
                    }
                }
            }
        }
        return false;
    }
}
