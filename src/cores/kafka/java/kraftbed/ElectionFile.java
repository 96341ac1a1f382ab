package kraftbed;

import kraftbed.disk.Folder;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.server.common.KRaftVersion;

import java.nio.file.Path;
import java.util.Optional;

/** Passes each call on to Kafka's FileQuorumStateStore, and remembers the vote in its file for the node's view. */
final class ElectionFile implements QuorumStateStore {
    private static final boolean IS_3_9 = Versions.version().startsWith("3.9");

    private final QuorumStateStore store =
        new FileQuorumStateStore(Folder.PATH.resolve(FileQuorumStateStore.DEFAULT_FILE_NAME).toFile());
    private final Cures cures;
    private KafkaRaftClient<?> core;
    private Voters voters;
    private Draws draws;
    /** Whether the core only shows what it would make of the file. It then writes nothing. */
    private boolean isTrial;
    /** The epoch in which a cure keeps a vote in the file, of which the core does not know. */
    private int hiddenEpoch = -1;
    /** The content of the file, or null. */
    private ElectionState written;

    ElectionFile(Cures cures) {
        this.cures = cures;
    }

    void serve(KafkaRaftClient<?> client, Voters ofClient, Draws random) {
        core = client;
        voters = ofClient;
        draws = random;
    }

    boolean hidesVote() {
        return written != null && written.epoch() == hiddenEpoch;
    }

    ElectionState content() {
        return written;
    }

    /** Whether the file has a later epoch than this one. */
    boolean isAfter(int epoch) {
        return written != null && written.epoch() > epoch;
    }

    /** The vote in the file's epoch, or null. */
    Integer vote() {
        return written == null ? null : written.optionalVotedKey().map(key -> key.id()).orElse(null);
    }

    /** The directory of that candidate, or null. */
    String votedDirectory() {
        return written == null ? null
                : written.optionalVotedKey().flatMap(key -> key.directoryId()).map(Uuid::toString).orElse(null);
    }

    @Override public Optional<ElectionState> readElectionState() {
        if (isTrial)
            return Optional.of(written);
        written = store.readElectionState().orElse(null);
        if (vote() == null || !(IS_3_9 ? hidesVoteFrom39() : hidesLostCandidacy()))
            return Optional.ofNullable(written);
        hiddenEpoch = written.epoch();
        return Optional.of(Versions.withVote(written, Optional.empty()));
    }

    @Override public void writeElectionState(ElectionState state, KRaftVersion version) {
        if (isTrial)
            return;
        boolean losesVote = vote() != null && written.epoch() == state.epoch() && state.optionalVotedKey().isEmpty();
        if (losesVote && IS_3_9 && state.hasLeader() && cures.has(Cure.KEEP_VOTE)) {
            hiddenEpoch = state.epoch();
            cures.report(Cure.KEEP_VOTE, "leader_replaces_vote", "replace its vote by the leader");
        }
        ElectionState next = losesVote && hidesVote() ? Versions.withVote(state, written.optionalVotedKey()) : state;
        store.writeElectionState(next, version);
        written = next;
    }

    @Override public Path path() {
        return store.path();
    }

    @Override public void clear() {
        store.clear();
        written = null;
    }

    private boolean hidesVoteFrom39() {
        if (written.hasLeader() && cures.has(Cure.KEEP_VOTE)) {
            cures.report(Cure.KEEP_VOTE, "leader_replaces_vote", "not read a vote beside a leader");
            return true;
        }
        if (written.hasLeader() || !cures.has(Cure.FORGET_LONE_CANDIDACY) || !voters.areOnly(cures.node)
                || vote() != cures.node)
            return false;
        cures.report(Cure.FORGET_LONE_CANDIDACY, "single_candidate_fails_to_start_again", "exit at its start");
        return true;
    }

    /** A trial shows whether this build takes the node's own vote beside another leader for a campaign. */
    private boolean hidesLostCandidacy() {
        if (!cures.has(Cure.KEEP_VOTE) || vote() != cures.node || !written.hasLeader()
                || written.leaderId() == cures.node)
            return false;
        QuorumState quorum = Versions.quorum(core);
        isTrial = true;
        try {
            draws.whileFrozen(() -> Versions.invoke(quorum, "initialize", Versions.invoke(core, "endOffset")));
        } catch (IllegalArgumentException noVoter) {
            cures.report(Cure.KEEP_VOTE, "removed_loser_fails_to_start", "exit as a candidate that is no voter");
            return true;
        } finally {
            isTrial = false;
        }
        if (quorum.isCandidate())
            cures.report(Cure.KEEP_VOTE, "restarted_loser_fails", "campaign again in the epoch that it has lost");
        return quorum.isCandidate();
    }
}
