package org.apache.kafka.raft;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.protocol.ApiMessage;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Builders for dynamic quorums. Kafka has its own in VoterSetTest, which 4.4.0 does not publish. */
final class Quorums {
    private Quorums() {
    }

    /** The same key for each call with this id. */
    static ReplicaKey key(int id) {
        return ReplicaKey.of(id, new Uuid(1, id));
    }

    static Endpoints endpoints(int id) {
        return Endpoints.fromInetSocketAddresses(
            Map.of(MockNetworkChannel.LISTENER_NAME, RaftClientTestContext.mockAddress(id)));
    }

    static VoterSet voters(int... ids) {
        var versions = new SupportedVersionRange((short) 0, (short) 1);
        return VoterSet.fromMap(Arrays.stream(ids).boxed()
            .collect(Collectors.toMap(id -> id, id -> VoterSet.VoterNode.of(key(id), endpoints(id), versions))));
    }

    /** A node with pre-vote and kraft.version 1, which was formatted with these voters. */
    static RaftClientTestContext.Builder node(int id, VoterSet voters) {
        return new RaftClientTestContext.Builder(id, key(id).directoryId().orElseThrow())
            .withRaftProtocol(RaftClientTestContext.RaftProtocol.KIP_996_PROTOCOL)
            .withBootstrapSnapshot(Optional.of(voters));
    }

    /** Waits for the node's next Fetch, and lets the node handle this response to it. */
    static void answerFetch(RaftClientTestContext node, ApiMessage response) throws Exception {
        node.pollUntilRequest();
        var fetch = node.assertSentFetchRequest();
        node.deliverResponse(fetch.correlationId(), fetch.destination(), response);
        node.client.poll();
    }
}
