package kraftbed;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.EndQuorumEpochRequest;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftRequest;

import java.util.HashMap;
import java.util.Map;

/** The cures for findings about elections. They follow the messages that the core takes and sends. */
final class VoteCures {
    /** A few repeated requests, or a few lost elections, are no loop yet. */
    private static final int REPEATS_MAX = 10;
    private static final int UNHEARD_MAX = 2;

    private final Cures cures;
    private final KafkaRaftClient<?> core;
    private final QuorumState quorum;
    private final Voters voters;
    private final Object log;
    private final Clock clock;
    private final int retryBackoffMs;
    /** The core's EpochState, to which the next four fields belong. */
    private Object state;
    /** The first successor in the EndQuorumEpoch of this follower's leader, or -1. */
    private int successor = -1;
    /** The times of the last INVALID_VOTER_KEY, by peer. */
    private final Map<Integer, Long> refusedAt = new HashMap<>();
    /** The Vote requests that have followed such a refusal without a backoff. */
    private int repeats;
    /** Whether the candidate has sent a Vote request, or counts among the unheard ones. */
    private boolean isCounted;
    /** The candidacies since the last leader that timed out before their first Vote request. */
    private int unheard;

    VoteCures(Cures cures, KafkaRaftClient<?> core, Storage storage, Clock clock, int retryBackoffMs) {
        this.cures = cures;
        this.core = core;
        this.quorum = Versions.quorum(core);
        voters = storage.voters;
        log = storage.log;
        this.clock = clock;
        this.retryBackoffMs = retryBackoffMs;
    }

    void beforePoll() {
        unheard = quorum.isLeader() ? 0 : unheard;
        if (!cures.has(Cure.RESTART_ELECTION_TIMER) || !quorum.isCandidate())
            return;
        followState();
        if (isCounted || !isOver("hasElectionTimeoutExpired"))
            return;
        isCounted = true;
        if (++unheard <= UNHEARD_MAX)
            return;
        Versions.invoke(Versions.field(state, "electionTimer"), "reset", Versions.field(state, "electionTimeoutMs"));
        cures.report(Cure.RESTART_ELECTION_TIMER, "candidate_times_out_in_its_own_sync",
            "give up a third epoch before it asks for a vote");
    }

    void onSend(RaftRequest.Outbound request) {
        if (!(request.data() instanceof VoteRequestData))
            return;
        followState();
        isCounted = true;
        Long refused = refusedAt.remove(request.destination().id());
        if (refused != null && clock.milliseconds() - refused < retryBackoffMs)
            repeats++;
    }

    void onResignation(EndQuorumEpochRequestData end) {
        if (end.topics().isEmpty() || end.topics().get(0).partitions().isEmpty())
            return;
        var partition = end.topics().get(0).partitions().get(0);
        if (!quorum.isFollower() || partition.leaderEpoch() != quorum.epoch())
            return;
        followState();
        successor = EndQuorumEpochRequest.preferredCandidates(partition).stream().findFirst()
            .map(candidate -> candidate.candidateId()).orElse(-1);
    }

    /** A follower refuses every pre-vote once it has fetched from its leader, even if that leader is gone. */
    void onRequest(VoteRequestData vote) {
        if (!Versions.HAS_PRE_VOTE || !quorum.isFollower() || vote.topics().isEmpty()
                || vote.topics().get(0).partitions().isEmpty())
            return;
        followState();
        var partition = vote.topics().get(0).partitions().get(0);
        // Of three voters, the leader that has resigned gives the successor its majority.
        boolean isSuccessor = cures.has(Cure.GRANT_AFTER_RESIGNATION) && voters.keys().size() > 3
            && (int) Versions.invoke(partition, "replicaId") == successor;
        boolean hasLostLeader = cures.has(Cure.GRANT_AFTER_FETCH_TIMEOUT) && !quorum.isVoter()
            && isOver("hasFetchTimeoutExpired");
        if (!isSuccessor && !hasLostLeader || !isSoundPreVote(vote, partition)
                || (boolean) Versions.invoke(quorum, "canGrantVote", quorum.localReplicaKeyOrThrow(), true, true))
            return;
        Versions.setField(state, "hasFetchedFromLeader", false);
        if (isSuccessor)
            cures.report(Cure.GRANT_AFTER_RESIGNATION, "first_successor_loses_its_pre_vote",
                "refuse its pre-vote to the successor that its leader has named first");
        else
            cures.report(Cure.GRANT_AFTER_FETCH_TIMEOUT, "new_voter_refuses_pre_votes",
                "refuse a pre-vote after its fetch timeout");
    }

    /** The core backs off if it takes the response for a lost connection. */
    void onResponse(int peer, VoteResponseData vote) {
        if (!cures.has(Cure.DELAY_WRONG_KEY) || vote.topics().isEmpty())
            return;
        var partition = vote.topics().get(0).partitions().get(0);
        boolean hasNews = partition.leaderEpoch() > quorum.epoch() || partition.leaderId() >= 0 && !quorum.hasLeader();
        if (partition.errorCode() != Errors.INVALID_VOTER_KEY.code() || hasNews)
            return;
        followState();
        refusedAt.put(peer, clock.milliseconds());
        if (repeats < REPEATS_MAX)
            return;
        vote.setErrorCode(Errors.BROKER_NOT_AVAILABLE.code());
        cures.report(Cure.DELAY_WRONG_KEY, "candidate_spins_on_dead_key", "repeat a Vote request without a pause");
    }

    /** Whether it is meant for this node and its epoch, and comes from a log that is up to date. */
    private boolean isSoundPreVote(VoteRequestData vote, VoteRequestData.PartitionData partition) {
        Uuid directory = partition.voterDirectoryId();
        int lastEpoch = (int) Versions.callLog(log, "lastFetchedEpoch");
        return (boolean) Versions.invoke(partition, "preVote")
            && (int) Versions.invoke(partition, "replicaEpoch") == quorum.epoch()
            && vote.voterId() == cures.node
            && (directory.equals(Uuid.ZERO_UUID) || directory.equals(quorum.localDirectoryId()))
            && (partition.lastOffsetEpoch() > lastEpoch
                || partition.lastOffsetEpoch() == lastEpoch && partition.lastOffset() >= core.logEndOffset());
    }

    private void followState() {
        Object current = Versions.field(quorum, "state");
        if (current == state)
            return;
        state = current;
        successor = -1;
        refusedAt.clear();
        repeats = 0;
        isCounted = false;
    }

    private boolean isOver(String timer) {
        return (boolean) Versions.invoke(state, timer, clock.milliseconds());
    }
}
