package kraftbed;

import kraftbed.disk.Folder;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.FileQuorumStateStore;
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
    /** The epoch whose vote the core was not told at its start. */
    private int hiddenEpoch = -1;
    /** The content of the file, or null. */
    private ElectionState written;

    ElectionFile(Cures cures) {
        this.cures = cures;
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
        written = store.readElectionState().orElse(null);
        if (!cures.has(Cure.KEEP_VOTE) || vote() == null || !written.hasLeader())
            return Optional.ofNullable(written);
        // Kafka 3.9 cannot read a vote beside a leader, and later versions take the node's own for a campaign.
        if (!IS_3_9 && (vote() != cures.node || written.leaderId() == cures.node))
            return Optional.of(written);
        hiddenEpoch = written.epoch();
        return Optional.of(Versions.withVote(written, Optional.empty()));
    }

    @Override public void writeElectionState(ElectionState state, KRaftVersion version) {
        boolean losesVote = vote() != null && written.epoch() == state.epoch() && state.optionalVotedKey().isEmpty();
        boolean isVoteKept = state.epoch() == hiddenEpoch || cures.has(Cure.KEEP_VOTE) && IS_3_9 && state.hasLeader();
        ElectionState next = isVoteKept && losesVote ? Versions.withVote(state, written.optionalVotedKey()) : state;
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
}
