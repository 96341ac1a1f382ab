package org.apache.kafka.raft;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

import static org.apache.kafka.raft.Quorums.voters;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** An observer asks a bootstrap server when the node at its leader's address keeps refusing its fetches. */
class FetchesStayAtFormerAddressTest {
    private static final int EPOCH = 2;
    private static final int LEADER = 0;

    @Test
    void otherNodeNamesSameLeader() throws Exception {
        assertFindsNextEpoch(EPOCH, Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void otherNodeIsInEarlierEpoch() throws Exception {
        assertFindsNextEpoch(EPOCH - 1, Errors.UNKNOWN_LEADER_EPOCH);
    }

    private static void assertFindsNextEpoch(int epochOfOtherNode, Errors refusal) throws Exception {
        // The leader has moved to the bootstrap address, and leads the next epoch. Another node has its old address.
        var bootstrap = RaftClientTestContext.mockAddress(9);
        var observer = Quorums.node(1, voters(LEADER))
            .withElectedLeader(EPOCH, LEADER)
            .withBootstrapServers(Optional.of(List.of(bootstrap)))
            .build();
        var none = MemoryRecords.EMPTY;

        // Each Fetch gets a prompt answer, for ten fetch timeouts.
        long deadline = observer.time.milliseconds() + 10L * observer.fetchTimeoutMs;
        while (observer.currentEpoch() == EPOCH && observer.time.milliseconds() < deadline) {
            observer.pollUntilRequest();
            var fetch = observer.assertSentFetchRequest();
            var response = fetch.destination().port() == bootstrap.getPort()
                ? observer.fetchResponse(EPOCH + 1, LEADER, none, -1, Errors.FENCED_LEADER_EPOCH)
                : observer.fetchResponse(epochOfOtherNode, LEADER, none, -1, refusal);
            observer.time.sleep(observer.requestTimeoutMs() / 2);
            observer.deliverResponse(fetch.correlationId(), fetch.destination(), response);
            observer.client.poll();
        }

        assertEquals(EPOCH + 1, observer.currentEpoch(), "The observer never asks its bootstrap server");
    }
}
