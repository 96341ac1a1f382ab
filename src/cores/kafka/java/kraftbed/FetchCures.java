package kraftbed;

import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftRequest;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The cures for findings in which a node does not find or keep its leader. They follow the responses to fetches. */
final class FetchCures {
    /** The method of the core that sends a Fetch to a bootstrap server. */
    static final String ASK_BOOTSTRAP = Versions.has(KafkaRaftClient.class, "maybeSendAnyVoterFetch")
        ? "maybeSendAnyVoterFetch" : "maybeSendFetchToAnyBootstrap";
    private static final long NEVER = Long.MAX_VALUE;
    private static final boolean IS_3_9_0 = Versions.version().equals("3.9.0");

    private final Cures cures;
    private final KafkaRaftClient<?> core;
    private final QuorumState quorum;
    private final Outgoing outgoing;
    private final Addresses addresses;
    private final Clock clock;
    /** A leader that has resigned refuses fetches in its epoch for at most this time. */
    private final long refusalsMaxMs;
    /** Whether two waits of a Fetch, with their round trips, can outlast the fetch timeout. */
    private final boolean isFetchWaitLong;
    /** The EpochState of a process that has started in an epoch without a leader, and may have been removed. */
    private final Object leaderlessStart;
    /** The epoch to which the next three fields belong. */
    private int epoch = -1;
    /** The first of the refusals in a row from the leader's address, and from the bootstrap name. */
    private long leaderRefusesSince = NEVER;
    private long nameRefusesSince = NEVER;
    private boolean distrustsAddress;
    private boolean asksBootstrap;
    /** The last epoch in which the address of its leader has refused this node. */
    private int refusedIn = -1;

    FetchCures(Cures cures, KafkaRaftClient<?> core, Outgoing outgoing, Addresses addresses, Clock clock,
        QuorumConfig config, int fetchWaitMs) {
        this.cures = cures;
        this.core = core;
        this.quorum = Versions.quorum(core);
        this.outgoing = outgoing;
        this.addresses = addresses;
        this.clock = clock;
        refusalsMaxMs = 2L * config.electionTimeoutMs();
        isFetchWaitLong = 3L * fetchWaitMs > config.fetchTimeoutMs();
        boolean isLeaderless = quorum.isUnattached() && quorum.epoch() > 0 && core.kraftVersion().featureLevel() > 0;
        leaderlessStart = isLeaderless ? Versions.field(quorum, "state") : null;
    }

    void beforePoll() {
        if (asksBootstrap && quorum.isFollower())
            Versions.invoke(core, ASK_BOOTSTRAP, clock.milliseconds());
        asksBootstrap = false;
        if (IS_3_9_0 && cures.has(Cure.FETCH_WHEN_UNATTACHED) && quorum.isVoter()
                && Versions.field(quorum, "state") == leaderlessStart) {
            cures.report(Cure.FETCH_WHEN_UNATTACHED, "removed_voter_does_not_look_for_leader",
                "start without a leader, and not ask whether it is still a voter");
            Versions.invoke(core, ASK_BOOTSTRAP, clock.milliseconds());
        }
    }

    /** The core takes the endpoints of its leader only if they are more than it knows, and then drops its Fetch. */
    void onAnnouncement(BeginQuorumEpochRequestData begin, BooleanSupplier isFetchPending) {
        boolean isFromLeader = begin.topics().stream().flatMap(topic -> topic.partitions().stream())
            .anyMatch(it -> it.leaderEpoch() == quorum.epoch() && it.leaderId() == quorum.leaderIdOrSentinel());
        if (!isFromLeader || !quorum.isFollower() || begin.leaderEndpoints().isEmpty())
            return;
        Object follower = quorum.followerStateOrThrow();
        Endpoints known = quorum.leaderEndpoints();
        Endpoints named = Endpoints.fromBeginQuorumEpochRequest(begin.leaderEndpoints());
        if (cures.has(Cure.LEAVE_WRONG_ADDRESS) && refusedIn == quorum.epoch() && named.size() <= known.size()
                && !named.address(kraftbed.Node.LISTENER).equals(known.address(kraftbed.Node.LISTENER))) {
            Versions.setField(follower, "leaderEndpoints", named);
            leaveAddress();
        }
        // Only the Fetch of an idle follower waits at the leader.
        if (cures.has(Cure.KEEP_PENDING_FETCH) && isFetchWaitLong && named.size() > known.size()
                && core.highWatermark().orElse(-1) == core.logEndOffset() && isFetchPending.getAsBoolean()) {
            Versions.setField(follower, "leaderEndpoints", named);
            cures.report(Cure.KEEP_PENDING_FETCH, "follower_ignores_pending_fetch",
                "ignore the response to its pending Fetch");
        }
    }

    /** The network client would send the request to the node that has taken the former address of its destination. */
    void onSend(RaftRequest.Outbound request) {
        Node peer = request.destination();
        if (cures.has(Cure.LEAVE_WRONG_ADDRESS) && peer.id() >= 0 && outgoing.isAtFormerAddress(peer)) {
            outgoing.disconnect(peer.idString());
            cures.report(Cure.LEAVE_WRONG_ADDRESS, "fetches_stay_at_former_address",
                "send a request over its connection to the former address of a peer");
        }
    }

    void onResponse(Node source, ApiMessage response) {
        if (response instanceof FetchResponseData fetch && !fetch.responses().isEmpty()) {
            var partition = fetch.responses().get(0).partitions().get(0);
            var named = partition.currentLeader();
            onFetched(source, Errors.forCode(partition.errorCode()), named.leaderEpoch());
            if (partition.errorCode() != 0 && named.leaderEpoch() == quorum.epoch() && named.leaderId() >= 0)
                addLeaderToBootstrap();
            if (partition.errorCode() == 0 && partition.snapshotId().endOffset() >= 0 && source.id() < 0)
                fetchSnapshotAt(source);
        } else if (response instanceof FetchSnapshotResponseData fetch && !fetch.topics().isEmpty()) {
            var partition = fetch.topics().get(0).partitions().get(0);
            onFetched(source, Errors.forCode(partition.errorCode()), partition.currentLeader().leaderEpoch());
        } else if (response instanceof FetchResponseData) {
            leaderRefusesSince = NEVER;
        }
    }

    private void onFetched(Node source, Errors error, int namedEpoch) {
        boolean isRefusal = namedEpoch <= quorum.epoch()
            && (error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.UNKNOWN_LEADER_EPOCH);
        if (!isRefusal || epoch != quorum.epoch()) {
            epoch = quorum.epoch();
            leaderRefusesSince = NEVER;
            nameRefusesSince = NEVER;
            distrustsAddress = false;
        }
        if (!isRefusal)
            return;
        long now = clock.milliseconds();
        // A slow leader that has resigned may refuse for longer, too.
        boolean isFromLeader = !addresses.areFixed && quorum.isFollower() && source.id() == quorum.leaderIdOrSentinel();
        refusedIn = isFromLeader ? epoch : refusedIn;
        leaderRefusesSince = isFromLeader ? Math.min(leaderRefusesSince, now) : NEVER;
        distrustsAddress |= now - leaderRefusesSince > refusalsMaxMs;
        if (isFromLeader && distrustsAddress && cures.has(Cure.LEAVE_WRONG_ADDRESS)) {
            // Before 4.1, a voter may fetch from its leader while another Fetch is pending.
            asksBootstrap = Versions.HAS_UPGRADE || !quorum.isVoter();
            leaveAddress();
        }
        if (source.id() >= 0 || !addresses.hasBootstrapName)
            return;
        nameRefusesSince = Math.min(nameRefusesSince, now);
        if (now - nameRefusesSince > refusalsMaxMs && cures.has(Cure.LIST_BOOTSTRAP_SERVERS)) {
            outgoing.disconnect(source.idString());
            cures.report(Cure.LIST_BOOTSTRAP_SERVERS, "bootstrap_name_stays_at_one_node",
                "go on asking one node of its bootstrap name");
        }
    }

    /** The leader has answered as a bootstrap server. FetchSnapshot would still go to its former address. */
    private void fetchSnapshotAt(Node leader) {
        if (!cures.has(Cure.LEAVE_WRONG_ADDRESS) || refusedIn != quorum.epoch() || !quorum.isFollower())
            return;
        var address = InetSocketAddress.createUnresolved(leader.host(), leader.port());
        Versions.setField(quorum.followerStateOrThrow(), "leaderEndpoints",
            Endpoints.fromInetSocketAddresses(Map.of(kraftbed.Node.LISTENER, address)));
        leaveAddress();
    }

    /** The network client keeps a connection by the id of its peer, even if that peer has another address. */
    private void leaveAddress() {
        outgoing.disconnect(String.valueOf(quorum.leaderIdOrSentinel()));
        cures.report(Cure.LEAVE_WRONG_ADDRESS, "fetches_stay_at_former_address",
            "go on fetching from an address at which its leader does not answer");
    }

    /** Before 4.2, an observer asks only its bootstrap servers after its fetch timeout. */
    @SuppressWarnings("unchecked")
    private void addLeaderToBootstrap() {
        if (Versions.HAS_AUTO_JOIN || !cures.has(Cure.BOOTSTRAP_FROM_ALL) || !quorum.isFollower() || quorum.isVoter())
            return;
        Object follower = quorum.followerStateOrThrow();
        if (!(boolean) Versions.invoke(follower, "hasFetchTimeoutExpired", clock.milliseconds()))
            return;
        Node leader = (Node) Versions.invoke(follower, "leaderNode", kraftbed.Node.LISTENER);
        var servers = (List<Node>) Versions.field(Versions.field(core, "requestManager"), "bootstrapServers");
        if (servers.stream().anyMatch(server -> server.host().equals(leader.host())))
            return;
        servers.add(leader);
        cures.report(Cure.BOOTSTRAP_FROM_ALL, "observer_ignores_named_leader",
            "ask only bootstrap servers that do not lead");
    }
}
