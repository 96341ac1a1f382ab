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
import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Around;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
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

    private OfRaft() { }

    /** Lets an unattached node that knows only the id of its leader follow that leader when it answers. */
    @Around("org.apache.kafka.raft.KafkaRaftClient.maybeHandleCommonResponse")
    public static Object maybeHandleCommonResponse(Invocation call) throws Throwable {
        var handled = (Optional<?>) call.proceed();
        Object[] response = call.arguments();
        if (handled.isEmpty() && response[0] == Errors.NONE && response[1] instanceof OptionalInt leader
            && leader.isPresent() && valueOf(call.receiver(), "quorum", "state") instanceof UnattachedState state
            && state.election().hasLeader() && !((Endpoints) response[3]).isEmpty()
            && LEADER_WITHOUT_ADDRESS_ANSWERS.acts("exit when a leader whose address it lacks answers")) {
            call(call.receiver(), "transitionToFollower", response[2], leader.getAsInt(), response[3], response[5]);
        }
        return handled;
    }

    /** The leader throws only if the node is no voter. */
    @Intercepts
    public static void addAcknowledgementFrom(LeaderState<?> leader, int id) {
        try {
            leader.addAcknowledgementFrom(id);
        } catch (IllegalArgumentException e) {
            if (!REMOVED_VOTER_STOPS_LEADER.acts("exit when a removed voter acknowledges its leadership")) {
                throw e;
            }
        }
    }

    /** Lets the Raft client read the records that replace the truncated ones, if voters can be among them. */
    @Intercepts
    public static void truncateNewEntries(KRaftControlRecordStateMachine voters, long end) {
        voters.truncateNewEntries(end);
        Node node = Node.current();
        boolean mayGetVoters = end <= OFFSET_OF_FIRST_VOTERS || Configuration.changesVoters(node);
        if (Configuration.hasDynamicQuorum(node) && mayGetVoters && (long) valueOf(voters, "nextOffset") > end
            && TRUNCATION_HIDES_VOTER_CHANGES.acts("overlook voter records below the former end of its log")) {
            set(voters, "nextOffset", end);
        }
    }

    /**
     * If the request for a leader's removal is pending, the poll that commits it also requests the resignation.
     * The handler's own method has no common signature in all releases.
     */
    @Intercepts
    public static void poll(KafkaRaftClient<?> client) {
        client.poll();
        Node node = Node.current();
        if (Configuration.changesVoters(node)
            && valueOf(client, "quorum", "state") instanceof LeaderState<?> leader
            && isRemoved(node, client, leader) && !(boolean) valueOf(leader, "resignRequested")
            && REMOVED_LEADER_GOES_ON.acts("lead on after the commit of its removal")) {
            leader.requestResign();
        }
    }

    /** Whether the leader's removal is committed. It takes no lock, because a lock is a scheduling point. */
    private static boolean isRemoved(Node node, KafkaRaftClient<?> client, LeaderState<?> leader) {
        var history = (VoterSetHistory) valueOf(client, "partitionState", "voterSetHistory");
        return !history.lastValue().voterIds().contains(node.id()) && leader.highWatermark().isPresent()
            && leader.highWatermark().get().offset() > history.lastVoterSetOffset().orElse(Long.MAX_VALUE);
    }
}
