package kraftbed;

import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.UpdateRaftVoterResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Checks the core's own requests against its settings, and against the rules of RequestManager. */
final class RequestChecks {
    private record Sent(int correlation, boolean isFetch, long timesOutAt) { }

    Consumer<RaftRequest.Outbound> onSend = request -> { };
    private final AbstractConfig settings;
    private final String cluster;
    private final Clock clock;
    /** The requests without a response, and the ends of backoffs, by the id of the peer. */
    private final Map<Integer, Sent> pending = new TreeMap<>();
    private final Map<Integer, Long> backoffs = new TreeMap<>();
    /** The core's EpochState at its last request. A transition lets it forget its requests. */
    private Object state;

    RequestChecks(AbstractConfig settings, String cluster, Clock clock) {
        this.settings = settings;
        this.cluster = cluster;
        this.clock = clock;
    }

    NetworkChannel watch(NetworkChannel channel, Supplier<Object> currentState) {
        return Versions.implement(NetworkChannel.class, (method, arguments) -> {
            if (method.getName().equals("send")) {
                RaftRequest.Outbound request = (RaftRequest.Outbound) arguments[0];
                checkFields(request.data());
                checkTime(request, currentState.get());
                onSend.accept(request);
            }
            return method.invoke(channel, arguments);
        });
    }

    /** Whether the core, in this EpochState, waits for this response. */
    boolean awaits(RaftResponse.Inbound response, Object currentState) {
        Sent sent = pending.get(response.source().id());
        return state == currentState && sent != null && sent.correlation == response.correlationId();
    }

    boolean awaitsFetch(Object currentState) {
        return state == currentState && pending.values().stream().anyMatch(Sent::isFetch);
    }

    /** A poll has taken this message, or null. */
    void afterPoll(RaftMessage message) {
        if (!(message instanceof RaftResponse.Inbound response))
            return;
        int peer = response.source().id();
        Sent sent = pending.get(peer);
        if (sent == null || sent.correlation != response.correlationId())
            return;
        pending.remove(peer);
        long now = clock.milliseconds();
        // A timer of its own repeats UpdateRaftVoter, and only the operator repeats the ApiVersions of an addition.
        if (now < sent.timesOutAt && !(response.data() instanceof UpdateRaftVoterResponseData)
                && !(response.data() instanceof ApiVersionsResponseData)
                && (short) Versions.invoke(response.data(), "errorCode") == Errors.BROKER_NOT_AVAILABLE.code())
            backoffs.put(peer, now + settings.getInt(QuorumConfig.QUORUM_RETRY_BACKOFF_MS_CONFIG));
    }

    private void checkFields(ApiMessage request) {
        if (!(request instanceof ApiVersionsRequestData))
            Contract.checkEqual("a request names its cluster", Versions.invoke(request, "clusterId"), cluster);
        if (Versions.HAS_FETCH_LIMITS && request instanceof FetchRequestData fetch)
            Contract.checkEqual("Fetch asks for fetch.max.bytes", fetch.maxBytes(),
                settings.getInt(Settings.FETCH_BYTES));
        if (Versions.HAS_FETCH_LIMITS && request instanceof FetchSnapshotRequestData fetch)
            Contract.checkEqual("FetchSnapshot asks for fetch.snapshot.max.bytes", fetch.maxBytes(),
                settings.getInt(Settings.CHUNK_BYTES));
    }

    private void checkTime(RaftRequest.Outbound request, Object currentState) {
        if (state != currentState) {
            state = currentState;
            pending.clear();
            backoffs.clear();
        }
        long now = clock.milliseconds();
        int peer = request.destination().id();
        boolean isFetch =
            request.data() instanceof FetchRequestData || request.data() instanceof FetchSnapshotRequestData;
        pending.forEach((other, sent) -> Contract.check(
            sent.timesOutAt <= now || other != peer && !(isFetch && sent.isFetch),
            "a node has one pending request for each peer, and one pending fetch",
            "it sends to peer %d, and waits for peer %d", peer, other));
        long earlyMs = backoffs.getOrDefault(peer, now) - now;
        Contract.check(earlyMs <= 0, "retry.backoff.ms follows a failed request",
            "the next request to peer %d is %d ms early", peer, earlyMs);
        long timesOutAt = now + settings.getInt(QuorumConfig.QUORUM_REQUEST_TIMEOUT_MS_CONFIG);
        pending.put(peer, new Sent(request.correlationId(), isFetch, timesOutAt));
    }
}
