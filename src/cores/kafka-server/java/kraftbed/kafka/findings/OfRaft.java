package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.LEADER_WITHOUT_ADDRESS_ANSWERS;
import static kraftbed.kafka.common.findings.Finding.REMOVED_LEADER_GOES_ON;
import static kraftbed.kafka.common.findings.Finding.REMOVED_VOTER_STOPS_LEADER;
import static kraftbed.kafka.common.findings.Finding.TRUNCATION_HIDES_VOTER_CHANGES;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Around;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderState;
import org.apache.kafka.raft.UnattachedState;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;
import org.apache.kafka.raft.internals.VoterSetHistory;

/** The workarounds for findings of the Raft client. */
public final class OfRaft {
    /** The first leader writes the first voters behind the record of its election and that of the version. */
    private static final long OFFSET_OF_FIRST_VOTERS = 2;

    /** A process has one Raft client, and one thread that polls it. */
    private static KafkaRaftClient<?> client;
    /** The response to the last removal of a voter that this process has begun as the leader. */
    private static CompletableFuture<?> removal;
    private static boolean isFetchingSnapshot;

    private OfRaft() { }

    /** Lets an unattached node that knows only the id of its leader follow that leader when it answers. */
    @Around("org.apache.kafka.raft.KafkaRaftClient.maybeHandleCommonResponse")
    public static Object maybeHandleCommonResponse(Invocation call) throws Throwable {
        var handled = (Optional<?>) call.proceed();
        Object[] response = call.arguments();
        if (handled.isEmpty() && response[0] == Errors.NONE && response[1] instanceof OptionalInt leader
            && leader.isPresent() && valueOf(call.receiver(), "quorum", "state") instanceof UnattachedState state
            && state.election().hasLeader() && !((Endpoints) response[3]).isEmpty()
            && !isVoter(leader.getAsInt())
            && LEADER_WITHOUT_ADDRESS_ANSWERS.acts("exit when a leader whose address it lacks answers")) {
            call(call.receiver(), "transitionToFollower", response[2], leader.getAsInt(), response[3], response[5]);
        }
        return handled;
    }

    /** Ignores the acknowledgement of a node that the last voters in the log lack. */
    @Intercepts
    public static void addAcknowledgementFrom(LeaderState<?> leader, int id) {
        try {
            leader.addAcknowledgementFrom(id);
        } catch (IllegalArgumentException e) {
            if (isVoter(id)
                || !REMOVED_VOTER_STOPS_LEADER.acts("exit when a removed voter acknowledges its leadership")) {
                throw e;
            }
        }
    }

    /** Lets the Raft client read the records that replace the truncated ones, if voters can be among them. */
    @Intercepts
    public static void truncateNewEntries(KRaftControlRecordStateMachine voters, long end) {
        long unread = (long) valueOf(voters, "nextOffset");
        voters.truncateNewEntries(end);
        Node node = Node.current();
        boolean mayGetVoters = end <= OFFSET_OF_FIRST_VOTERS || Configuration.changesVoters(node);
        if (Configuration.hasDynamicQuorum(node) && mayGetVoters && unread > end
            && (long) valueOf(voters, "nextOffset") == unread
            && TRUNCATION_HIDES_VOTER_CHANGES.acts("overlook voter records below the former end of its log")) {
            set(voters, "nextOffset", end);
        }
    }

    @Around("org.apache.kafka.raft.KafkaRaftClient.handleFetchSnapshotResponse")
    public static Object handleFetchSnapshotResponse(Invocation call) throws Throwable {
        isFetchingSnapshot = true;
        try {
            return call.proceed();
        } finally {
            isFetchingSnapshot = false;
        }
    }

    /** Lets the Raft client read the voters of a fetched snapshot whose end the replaced log had reached. */
    @Intercepts
    public static void updateState(KRaftControlRecordStateMachine voters) {
        if (isFetchingSnapshot && Configuration.hasDynamicQuorum(Node.current())) {
            long end = (long) call(valueOf(voters, "log"), "startOffset");
            if ((long) valueOf(voters, "nextOffset") >= end
                && TRUNCATION_HIDES_VOTER_CHANGES.acts("overlook the voters of a fetched snapshot")) {
                set(voters, "nextOffset", end - 1);
            }
        }
        voters.updateState();
    }

    /** A refused request has its response at once. */
    @Around("org.apache.kafka.raft.internals.RemoveVoterHandler.handleRemoveVoterRequest")
    public static Object handleRemoveVoterRequest(Invocation call) throws Throwable {
        var response = (CompletableFuture<?>) call.proceed();
        removal = response.isDone() ? removal : response;
        return response;
    }

    /** Lets a leader resign whose removal is committed after the request has timed out. */
    @Intercepts
    public static void poll(KafkaRaftClient<?> polled) {
        client = polled;
        client.poll();
        if (removal != null && valueOf(client, "quorum", "state") instanceof LeaderState<?> leader
            && isRemovalCommitted(leader) && !(boolean) valueOf(leader, "resignRequested")
            && removal.getNow(null) instanceof RemoveRaftVoterResponseData response
            && response.errorCode() == Errors.REQUEST_TIMED_OUT.code()
            && REMOVED_LEADER_GOES_ON.acts("lead on after the commit of its removal")) {
            leader.requestResign();
        }
    }

    private static boolean isRemovalCommitted(LeaderState<?> leader) {
        return !isVoter(Node.current().id()) && leader.highWatermark().isPresent()
            && leader.highWatermark().get().offset() > history().lastVoterSetOffset().orElse(Long.MAX_VALUE);
    }

    private static boolean isVoter(int id) {
        return history().lastValue().voterIds().contains(id);
    }

    /** Takes no lock, because a lock is a scheduling point. */
    private static VoterSetHistory history() {
        return (VoterSetHistory) valueOf(client, "partitionState", "voterSetHistory");
    }
}
