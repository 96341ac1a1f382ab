package kraftbed;

import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Compares the core's metrics with its state, by the descriptions in KafkaRaftMetrics. */
final class Gauges {
    private static final String GROUP = "raft-metrics";
    /** Since 4.0. */
    private static final boolean COUNTS_VOTERS = Versions.lack("internals.KafkaRaftMetrics.numVoters") == null;

    final Metrics metrics;
    private final KafkaRaftClient<?> core;
    private final Storage storage;
    private final Cures cures;
    private final boolean hasStaticVoters;
    private boolean ignoresStaticVoters;

    Gauges(KafkaRaftClient<?> core, Storage storage, Start start, Clock clock, Cures cures) {
        this.core = core;
        this.storage = storage;
        this.cures = cures;
        metrics = new Metrics(clock);
        hasStaticVoters = !start.voters.isEmpty();
    }

    void setIgnoresStaticVoters(boolean value) {
        ignoresStaticVoters = value;
    }

    void onIdle(QuorumState quorum, ResponseChecks responses) {
        check("current-epoch", quorum.epoch());
        check("current-leader", quorum.leaderIdOrSentinel());
        check("high-watermark", core.highWatermark().orElse(-1));
        // No release updates these two at a start, a truncation or an install.
        if (storage.endsWithAppend()) {
            check("log-end-offset", core.logEndOffset());
            check("log-end-epoch", (int) Versions.callLog(storage.log, "lastFetchedEpoch"));
        }
        if (!storage.elections.hidesVote())
            checkElection(quorum);
        if (!COUNTS_VOTERS)
            return;
        Voters voters = storage.voters;
        check("number-of-voters", voters.keys().size());
        // Kafka does not reset it when a snapshot without voters replaces an uncommitted voter record.
        if (voters.areRecorded() || !storage.hasInstalled())
            Contract.checkEqual("the metric IgnoredStaticVoters follows the log", ignoresStaticVoters,
                hasStaticVoters && voters.areRecorded());
        // The metric follows the request, so it is judged where the request and the log agree.
        if (!quorum.isLeader())
            checkValue("uncommitted-voter-change", null);
        else if (responses.awaitsChange() != voters.areCommitted())
            check("uncommitted-voter-change", voters.areCommitted() ? 0 : 1);
    }

    void onObserversDescribed(int count) {
        if (COUNTS_VOTERS)
            check("number-of-observers", count);
    }

    void onClosed() {
        Contract.checkEqual("close removes all metrics", metrics.metrics().keySet().stream()
            .filter(name -> name.group().equals(GROUP)).map(MetricName::name).sorted().toList(), List.of());
    }

    private void checkElection(QuorumState quorum) {
        Integer vote = storage.elections.vote();
        String role = View.role(quorum);
        checkValue("current-state", switch (role) {
            case "follower" -> quorum.isVoter() ? role : "observer";
            case "resigned" -> "unattached";
            case "unattached", "prospective" -> vote == null ? role : Versions.HAS_PRE_VOTE ? role + "-voted" : "voted";
            default -> role;
        });
        check("current-vote", quorum.isLeader() ? cures.node : Objects.requireNonNullElse(vote, -1));
        checkValue("current-vote-directory-id", quorum.isLeader() || quorum.isCandidate()
            ? quorum.localDirectoryId().toString()
            : Objects.requireNonNullElse(storage.elections.votedDirectory(), Uuid.ZERO_UUID.toString()));
    }

    private void check(String name, long expected) {
        checkValue(name, expected);
    }

    /** Null stands for a metric that is not registered. The type of a number depends on the version. */
    private void checkValue(String name, Object expected) {
        KafkaMetric metric = metrics.metric(new MetricName(name, GROUP, "", Map.of()));
        Object value = metric == null ? null : metric.metricValue();
        Object found = value instanceof Number number ? (Object) number.longValue() : value;
        Contract.check(Objects.equals(found, expected), "metrics show the node's state", "%s is %s, expected %s", name,
            found, expected);
    }
}
