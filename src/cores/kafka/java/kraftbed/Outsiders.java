package kraftbed;

import kraftbed.Uses.Use;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UpdateRaftVoterRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.SendBuilder;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftRequest;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Requests that must change nothing, and the checks of their responses: a monitor's DescribeQuorum, and copies of real
 * requests with a mistake of configuration. They go directly into the core's queue, so the simulator does not see them.
 */
final class Outsiders {
    /** The leader forgets an observer after five minutes. */
    private static final long OBSERVER_SESSION_MS = 300_000;

    private record Fetched(int epoch, long arrivedAt) { }

    private final KafkaRaftClient<?> core;
    private final QuorumState quorum;
    private final Voters voters;
    private final Gauges gauges;
    private final Clock clock;
    private final Uses uses;
    /** The last Fetch that the node has served from its log, by the id of the replica. */
    private final Map<Integer, Fetched> fetches = new TreeMap<>();

    Outsiders(KafkaRaftClient<?> core, Voters voters, Gauges gauges, Clock clock, Uses uses) {
        this.core = core;
        this.quorum = Versions.quorum(core);
        this.voters = voters;
        this.gauges = gauges;
        this.clock = clock;
        this.uses = uses;
    }

    /** Runs before the core gets this request. */
    void onRequest(RaftRequest.Inbound request) {
        if (!uses.draw(Use.OUTSIDERS, request.data() instanceof FetchRequestData ? 16 : 2))
            return;
        short version = (short) uses.random.nextInt(ApiKeys.DESCRIBE_QUORUM.latestVersion() + 1);
        ask(DescribeQuorumRequest.singletonRequest(Storage.PARTITION), version,
            response -> checkDescription((DescribeQuorumResponseData) response, version));
        ApiMessage copy = (ApiMessage) request.data().duplicate();
        if (uses.random.nextBoolean() && trySpoilVoter(copy)) {
            ask(copy, request.apiVersion(), response -> Contract.check(error(response) != Errors.NONE,
                "a voter needs a directory id and the quorum's listener", "the node accepts %s", copy));
        } else if (Versions.has(copy.getClass(), "setClusterId")) {
            Versions.invoke(copy, "setClusterId", "another-cluster");
            ask(copy, request.apiVersion(), response -> Contract.checkEqual("requests of another cluster are refused",
                error(response), Errors.INCONSISTENT_CLUSTER_ID));
        }
    }

    void onResponse(RaftRequest.Inbound request, ApiMessage response) {
        if (!uses.have(Use.OUTSIDERS) || !(response instanceof FetchResponseData fetched) || fetched.errorCode() != 0)
            return;
        var partition = fetched.responses().get(0).partitions().get(0);
        if (partition.errorCode() == 0 && partition.divergingEpoch().epoch() < 0 && partition.snapshotId().epoch() < 0)
            fetches.put(FetchRequest.replicaId((FetchRequestData) request.data()),
                new Fetched(partition.currentLeader().leaderEpoch(), request.createdTimeMs()));
    }

    private boolean trySpoilVoter(ApiMessage request) {
        if (request instanceof RemoveRaftVoterRequestData removal) {
            removal.setVoterDirectoryId(Uuid.ZERO_UUID);
        } else if (request instanceof AddRaftVoterRequestData addition) {
            if (uses.random.nextBoolean())
                addition.setVoterDirectoryId(Uuid.ZERO_UUID);
            else
                addition.listeners().removeIf(listener -> listener.name().equals(Node.LISTENER.value()));
        } else if (request instanceof UpdateRaftVoterRequestData update) {
            update.listeners().removeIf(listener -> listener.name().equals(Node.LISTENER.value()));
        } else {
            return false;
        }
        return true;
    }

    private void ask(ApiMessage request, short version, Consumer<ApiMessage> check) {
        var inbound = new RaftRequest.Inbound(Node.LISTENER, 0, version, request, clock.milliseconds());
        Versions.handle(core, inbound).thenAccept(response -> {
            SendBuilder.buildResponseSend(new ResponseHeader(0, (short) 1), response.data(), version);
            check.accept(response.data());
        }).whenComplete((done, fault) -> Contract.check(fault == null,
            "a response is complete, and fits the version of its request", "%s %d: %s", ApiKeys.forId(request.apiKey()),
            version, fault));
    }

    private void checkDescription(DescribeQuorumResponseData response, short version) {
        var partition = response.topics().get(0).partitions().get(0);
        Contract.checkEqual("only the leader describes the quorum", Errors.forCode(partition.errorCode()),
            quorum.isLeader() ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER);
        if (!quorum.isLeader())
            return;
        List<Integer> ids = voters.keys().stream().map(Voters.Key::id).toList();
        Contract.checkEqual("DescribeQuorum has the leader's id, epoch, high watermark and voters",
            List.of(partition.leaderId(), partition.leaderEpoch(), partition.highWatermark(),
                partition.currentVoters().stream().map(ReplicaState::replicaId).sorted().toList()),
            List.of(quorum.localIdOrThrow(), quorum.epoch(), core.highWatermark().orElse(-1), ids));
        gauges.onObserversDescribed(partition.observers().size());
        var rows = Stream.concat(partition.currentVoters().stream(), partition.observers().stream()).toList();
        checkProgress(rows);
        if (version < 2)
            return;
        Contract.check(rows.stream().map(row -> List.of(row.replicaId(), row.replicaDirectoryId())).distinct().count()
            == rows.size(), "DescribeQuorum lists each replica once", "it has %s", rows);
        for (int id : ids) {
            var described = response.nodes().find(id).listeners().find(Node.LISTENER.value());
            var voter = core.voterNode(id, Node.LISTENER).orElseThrow();
            Contract.checkEqual("DescribeQuorum has the address of each voter",
                described.host() + ":" + described.port(), voter.host() + ":" + voter.port());
        }
    }

    /** KIP-836. */
    private void checkProgress(List<ReplicaState> rows) {
        long now = clock.milliseconds();
        Contract.check(rows.stream().anyMatch(row -> row.replicaId() == quorum.localIdOrThrow()
                && row.logEndOffset() == core.logEndOffset() && row.lastCaughtUpTimestamp() == now),
            "DescribeQuorum shows the leader as caught up", "it has %s", rows);
        for (ReplicaState row : rows)
            Contract.check(row.lastCaughtUpTimestamp() <= row.lastFetchTimestamp() && row.lastFetchTimestamp() <= now
                    && (row.logEndOffset() < core.logEndOffset()
                        || row.lastCaughtUpTimestamp() == row.lastFetchTimestamp()),
                "DescribeQuorum shows when a replica has caught up", "it has %s at time %d", row, now);
        fetches.values().removeIf(it -> it.epoch != quorum.epoch() || now - it.arrivedAt >= OBSERVER_SESSION_MS);
        fetches.forEach((id, fetch) -> Contract.check(
            rows.stream().anyMatch(row -> row.replicaId() == id && row.lastFetchTimestamp() >= fetch.arrivedAt),
            "DescribeQuorum shows the last Fetch of each replica", "node %d fetched at %d, and it has %s", id,
            fetch.arrivedAt, rows));
    }

    private static Errors error(ApiMessage response) {
        return Errors.forCode((short) Versions.invoke(response, "errorCode"));
    }
}
