package kraftbed;

import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Tells what the core believes, as far as it has changed. */
final class View {
    static final List<String> FACTS = List.of("role", "epoch", "leader", "vote", "high_watermark", "log_end", "voters");

    private final KafkaRaftClient<?> core;
    private final QuorumState quorum;
    private final ElectionFile votes;
    private final List<Integer> voters;
    private final Outputs outputs;
    private Object[] told;

    View(KafkaRaftClient<?> core, ElectionFile votes, List<Integer> voters, Outputs outputs) {
        this.core = core;
        this.quorum = Versions.quorum(core);
        this.votes = votes;
        this.voters = voters;
        this.outputs = outputs;
    }

    void tell() {
        Integer leader = quorum.leaderId().isPresent() ? quorum.leaderId().getAsInt() : null;
        // A follower removes its unfinished snapshot after it has written the next epoch, and before it enters that.
        Object vote = told != null && votes.isAfter(quorum.epoch()) ? told[FACTS.indexOf("vote")] : votes.vote();
        Long highWatermark = core.highWatermark().isPresent() ? core.highWatermark().getAsLong() : null;
        Object[] facts = {role(), quorum.epoch(), leader, vote, highWatermark, core.logEndOffset(), voters};
        List<Object> changed = new ArrayList<>();
        for (int i = 0; i < facts.length; i++)
            if (told == null || !Objects.equals(told[i], facts[i]))
                changed.addAll(java.util.Arrays.asList(FACTS.get(i), facts[i]));
        told = facts;
        if (!changed.isEmpty())
            outputs.tell("view", changed.toArray());
    }

    /** Prospective is the role that 3.9 does not have. */
    private String role() {
        return quorum.isLeader() ? "leader"
            : quorum.isFollower() ? "follower"
            : quorum.isCandidate() ? "candidate"
            : quorum.isResigned() ? "resigned"
            : quorum.isUnattached() ? "unattached"
            : "prospective";
    }
}
