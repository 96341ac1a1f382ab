package org.apache.kafka.raft;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.server.common.OffsetAndEpoch;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.apache.kafka.raft.Quorums.key;
import static org.apache.kafka.raft.Quorums.node;
import static org.apache.kafka.raft.Quorums.voters;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The refusal of a FetchSnapshot request must be serializable, so that its error reaches the replica. */
class SnapshotRefusalCannotBeSentTest {
    private static final OffsetAndEpoch SNAPSHOT = new OffsetAndEpoch(1, 1);
    private RaftClientTestContext leader;

    @BeforeEach
    void leadEpochTwo() throws Exception {
        leader = node(0, voters(0)).appendToLog(1, List.of("a")).withUnknownLeader(1).build();
        leader.pollUntil(() -> leader.client.highWatermark().isPresent());
    }

    @Test
    void testMissingSnapshot() throws Exception {
        assertEquals(Errors.SNAPSHOT_NOT_FOUND, fetchSnapshot(leader.metadataPartition, 2, 0));
    }

    @Test
    void testFormerEpoch() throws Exception {
        assertEquals(Errors.FENCED_LEADER_EPOCH, fetchSnapshot(leader.metadataPartition, 1, 0));
    }

    @Test
    void testUnknownPartition() throws Exception {
        assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION, fetchSnapshot(new TopicPartition("unknown", 0), 2, 0));
    }

    @Test
    void testPositionPastTheEnd() throws Exception {
        try (var snapshot = leader.client.createSnapshot(SNAPSHOT, 0).orElseThrow()) {
            snapshot.freeze();
        }
        assertEquals(Errors.POSITION_OUT_OF_RANGE, fetchSnapshot(leader.metadataPartition, 2, 1_000_000));
    }

    private Errors fetchSnapshot(TopicPartition partition, int epoch, long position) throws Exception {
        leader.deliverRequest(
            RaftUtil.singletonFetchSnapshotRequest(leader.clusterId, key(1), partition, epoch, SNAPSHOT, 64, position));
        leader.pollUntilResponse();
        var response = leader.drainSentResponses(ApiKeys.FETCH_SNAPSHOT).get(0).data();

        // The context hands over the response as an object. A server writes it, and the replica reads it.
        short version = ApiKeys.FETCH_SNAPSHOT.latestVersion();
        var received = new FetchSnapshotResponseData(MessageUtil.toByteBufferAccessor(response, version), version);
        return Errors.forCode(received.topics().get(0).partitions().get(0).errorCode());
    }
}
