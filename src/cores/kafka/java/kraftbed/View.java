package kraftbed;

import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Tells what the core believes, as far as it has changed. */
final class View {
    static final List<String> FACTS = List.of("role", "epoch", "leader", "vote", "high_watermark", "log_end", "voters");

    private final KafkaRaftClient<?> core;
    private final QuorumState quorum;
    private final ElectionFile votes;
    private final Voters voters;
    private final boolean mayVotersChange;
    private final Outputs outputs;
    private Object[] told;
    private List<Object> toldKeys;
    /** The values from which the last view was made. Most calls find them unchanged. */
    private long[] numbers = {};
    private Object[] objects = {};

    View(KafkaRaftClient<?> core, ElectionFile votes, Voters voters, Start start, Outputs outputs) {
        this.core = core;
        this.quorum = Versions.quorum(core);
        this.votes = votes;
        this.voters = voters;
        this.mayVotersChange = start.mayChangeVoters();
        this.outputs = outputs;
    }

    void tell() {
        long[] numbersNow = {quorum.epoch(), quorum.leaderIdOrSentinel(), core.highWatermark().orElse(-1), core.logEndOffset(),
            voters.kraftVersion()};
        Object[] objectsNow = {role(quorum), voters.keys(), votes.content()};
        if (Arrays.equals(numbers, numbersNow) && Arrays.equals(objects, objectsNow))
            return;
        numbers = numbersNow;
        objects = objectsNow;
        Integer leader = quorum.leaderId().isPresent() ? quorum.leaderId().getAsInt() : null;
        // A follower removes its unfinished snapshot after it has written the next epoch, and before it enters that.
        boolean isVoteAhead = told != null && votes.isAfter(quorum.epoch());
        Object vote = isVoteAhead ? told[FACTS.indexOf("vote")] : votes.vote();
        List<Object> keys = Arrays.asList(voters.keys(), voters.kraftVersion(), isVoteAhead ? toldKeys.get(2) : votes.votedDirectory());
        boolean hasOtherKeys = !keys.equals(toldKeys);
        toldKeys = keys;
        if (hasOtherKeys && mayVotersChange) {
            List<Object[]> pairs = voters.keys().stream().map(key -> new Object[] {key.id(), key.directory()}).toList();
            outputs.writeObject("keys", "voters", pairs, "kraft_version", keys.get(1), "vote", keys.get(2));
        }
        Object ids = hasOtherKeys ? voters.keys().stream().map(Voters.Key::id).toList() : told[FACTS.indexOf("voters")];
        Long highWatermark = core.highWatermark().isPresent() ? core.highWatermark().getAsLong() : null;
        Object[] facts = {role(quorum), quorum.epoch(), leader, vote, highWatermark, core.logEndOffset(), ids};
        List<Object> changed = new ArrayList<>();
        for (int i = 0; i < facts.length; i++)
            if (told == null || !Objects.equals(told[i], facts[i]))
                changed.addAll(Arrays.asList(FACTS.get(i), facts[i]));
        told = facts;
        if (!changed.isEmpty() || hasOtherKeys && mayVotersChange)
            outputs.tell("view", changed.toArray());
    }

    /** Prospective is the role that 3.9 does not have. */
    static String role(QuorumState quorum) {
        return quorum.isLeader() ? "leader"
            : quorum.isFollower() ? "follower"
            : quorum.isCandidate() ? "candidate"
            : quorum.isResigned() ? "resigned"
            : quorum.isUnattached() ? "unattached"
            : "prospective";
    }
}
