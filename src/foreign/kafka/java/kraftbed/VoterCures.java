package kraftbed;

import com.fasterxml.jackson.databind.JsonNode;

import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;

import java.util.Map;

/** The cures for findings about voters. They stand between the core and its peers, and change no code of Kafka. */
final class VoterCures {
    /** By the name of a cure: the text of an exception that the core throws for a message, before any change. */
    private static final Map<String, String> DROPPED = Map.of(
        "drop_late_acknowledgement", "Unexpected acknowledgement from non-voter",
        "drop_own_leadership", "which is inconsistent with current leader",
        "name_leader_endpoints", "Unknown leader endpoints");
    private static final boolean IS_3_9_0 = Versions.version().equals("3.9.0");

    private final JsonNode settings;
    private final KafkaRaftClient<?> core;
    private final QuorumState quorum;
    private final Voters voters;
    private final Addresses addresses;
    private final Clock clock;

    VoterCures(JsonNode settings, KafkaRaftClient<?> core, Voters voters, Addresses addresses, Clock clock) {
        this.settings = settings;
        this.core = core;
        this.quorum = Versions.quorum(core);
        this.voters = voters;
        this.addresses = addresses;
        this.clock = clock;
    }

    void beforePoll() {
        if (quorum.isLeader() && !quorum.isVoter() && isOn("resign_when_removed") && voters.areCommitted())
            core.resign(quorum.epoch());
        if (quorum.isFollower() && !quorum.isVoter() && isOn("grant_after_fetch_timeout") && !IS_3_9_0
                && quorum.followerStateOrThrow().hasFetchTimeoutExpired(clock.milliseconds()))
            Versions.setField(quorum.followerStateOrThrow(), "hasFetchedFromLeader", false);
        // Kafka 3.9.0 cannot send UpdateRaftVoter (KAFKA-18001), and its voters do not look for a leader (KAFKA-17030).
        if (!IS_3_9_0)
            return;
        if (quorum.isFollower() && isOn("skip_voter_updates"))
            Versions.invoke(quorum.followerStateOrThrow(), "resetUpdateVoterPeriod", clock.milliseconds());
        if (quorum.isUnattached() && isOn("fetch_when_unattached"))
            Versions.invoke(core, "maybeSendAnyVoterFetch", clock.milliseconds());
    }

    /** Sees a request before the core, and may change it. Returns a response if the core must not get it, or null. */
    ApiMessage onRequest(ApiMessage request) {
        if (request instanceof EndQuorumEpochRequestData end && end.leaderEndpoints().isEmpty()
                && isOn("name_leader_endpoints")) {
            var address = addresses.of(end.topics().get(0).partitions().get(0).leaderId());
            end.leaderEndpoints().add(new EndQuorumEpochRequestData.LeaderEndpoint()
                .setName(Node.LISTENER.value()).setHost(address.getHostString()).setPort(address.getPort()));
        }
        if (request instanceof RemoveRaftVoterRequestData removal && isOn("resign_before_removal") && quorum.isLeader()
            && removal.voterId() == quorum.localIdOrThrow()) {
            core.resign(quorum.epoch());
            return new RemoveRaftVoterResponseData().setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code());
        }
        return null;
    }

    /** Whether the node goes on after this exception of a poll, without the message. */
    boolean survives(RuntimeException fault) {
        String text = String.valueOf(fault.getMessage());
        if (text.startsWith("Expected to be Follower") && quorum.isUnattached() && quorum.hasLeader()
                && isOn("follow_known_leader")) {
            int leader = quorum.leaderIdOrSentinel();
            Endpoints endpoints = Endpoints.fromInetSocketAddresses(Map.of(Node.LISTENER, addresses.of(leader)));
            Versions.invoke(core, "transitionToFollower", quorum.epoch(), leader, endpoints, clock.milliseconds());
            return true;
        }
        return DROPPED.entrySet().stream().anyMatch(cure -> isOn(cure.getKey()) && text.contains(cure.getValue()));
    }

    private boolean isOn(String cure) {
        return settings.path(cure).asBoolean();
    }
}
