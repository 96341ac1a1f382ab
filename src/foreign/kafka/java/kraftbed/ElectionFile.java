package kraftbed;

import com.fasterxml.jackson.databind.JsonNode;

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
    private final QuorumStateStore store =
        new FileQuorumStateStore(Folder.PATH.resolve(FileQuorumStateStore.DEFAULT_FILE_NAME).toFile());
    /**
     * A cure: the file keeps a vote when it gets the leader of that epoch, and a node that starts with both is told
     * only the leader. Kafka 3.9 drops the vote, and later versions take a vote for themselves for a campaign.
     */
    private final boolean isVoteKept;
    /** The content of the file, or null. */
    private ElectionState written;

    ElectionFile(JsonNode settings) {
        isVoteKept = settings.path("keep_vote").asBoolean();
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
        boolean isVoteHidden = isVoteKept && written != null && written.hasLeader();
        return Optional.ofNullable(isVoteHidden ? Versions.withVote(written, Optional.empty()) : written);
    }

    @Override public void writeElectionState(ElectionState state, KRaftVersion version) {
        boolean losesVote = vote() != null && written.epoch() == state.epoch() && state.optionalVotedKey().isEmpty();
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
