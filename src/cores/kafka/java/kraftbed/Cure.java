package kraftbed;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The table of all cures. A cure is a switch that takes a known finding away, so that a run can go on behind it.
 * known/all.json names the cure of each finding.
 *
 * <p>A row lists the members of Kafka that only cures use. They are looked up before the first run, and a cure that
 * lacks one stays off. {@code Log} stands for the interface of the log.
 */
public enum Cure {
    /** An observer waits between its polls while its election timeout, or its fetch timeout, is over. */
    REST_AS_OBSERVER(Kind.REPORTS, "UnattachedState.hasElectionTimeoutExpired", "FollowerState.hasFetchTimeoutExpired"),
    /** A single voter syncs before its high watermark passes an append, as long as Kafka syncs after that. */
    SYNC_ON_APPEND(Kind.REPORTS, "Log.appendAsLeader", "Log.updateHighWatermark", "Log.flush"),
    /** A leader survives the response of a removed voter to BeginQuorumEpoch. */
    DROP_LATE_ACKNOWLEDGEMENT(Kind.REPORTS),
    /** An unattached node whose voters lack its known leader follows that leader when it answers a Fetch. */
    FOLLOW_KNOWN_LEADER(Kind.REPORTS, "KafkaRaftClient.transitionToFollower"),
    /** A node gets the EndQuorumEpoch of an unknown leader again with endpoints, and survives others' responses. */
    NAME_LEADER_ENDPOINTS(Kind.REPORTS),
    /** A log without epochs that ends with its last snapshot has the epoch of that snapshot. */
    EPOCH_FROM_SNAPSHOT(Kind.REPORTS, "Log.lastFetchedEpoch", "Log.latestSnapshotId", "Log.endOffset"),
    /** A leader drops the empty batch of a refused append, if a control record has taken its offset. */
    DROP_EMPTY_BATCH(Kind.REPORTS, "internals.BatchAccumulator.nextOffset"),
    /** In 4.1, a follower waits while its time for UpdateRaftVoter has come. It includes REST_AS_OBSERVER. */
    REST_WHEN_IDLE(Kind.REPORTS, "UnattachedState.hasElectionTimeoutExpired", "FollowerState.hasFetchTimeoutExpired"),
    /** A controller syncs the records that it has recovered, if Kafka has not. */
    SYNC_ON_START(Kind.REPORTS, "Log.flush"),
    /** A node syncs the name of a recovered snapshot before that snapshot replaces other files. */
    SYNC_NAMES_ON_START(Kind.REPORTS),
    /** A truncation is synced. The removal of the first segment is synced before that of the next. */
    SYNC_ON_TRUNCATE(Kind.REPORTS),
    /** The recovery ends the log before an intact batch whose offset does not follow the batch before it. */
    CHECK_OFFSETS(Kind.REPORTS),
    /** A start repeats an interrupted install, if the recovery has left its hole. */
    REPEAT_INSTALL(Kind.REPORTS, "Log.truncateTo", "Log.truncateToLatestSnapshot"),
    /** The task that rewrites the epoch checkpoint runs before an append that the old file would misname. */
    TASKS_AT_ONCE(Kind.REPORTS),
    /** A node that lost an election starts without its vote for itself. In 3.9, a vote stays beside the leader. */
    KEEP_VOTE(Kind.REPORTS, "ElectionState.voters", "QuorumState.initialize", "KafkaRaftClient.endOffset"),
    /** In 3.9, a single voter that was stopped as a candidate starts without its vote for itself. */
    FORGET_LONE_CANDIDACY(Kind.REPORTS, "ElectionState.voters"),
    /** The core reads a voter record, or an installed snapshot, that ends below the former end of its log. */
    REREAD_VOTERS(Kind.REPORTS, "internals.KRaftControlRecordStateMachine.nextOffset", "Log.truncateToEndOffset",
        "Log.truncateToLatestSnapshot", "Log.latestSnapshot", "Log.highWatermark"),
    /** The core reads its voters again if a snapshot just below an uncommitted voter record has dropped them. */
    KEEP_COMMITTED_VOTERS(Kind.REPORTS, "internals.KRaftControlRecordStateMachine.nextOffset",
        "internals.KRaftControlRecordStateMachine.updateState",
        "internals.KRaftControlRecordStateMachine.lastVoterSetOffset",
        "internals.KRaftControlRecordStateMachine.voterSetAtOffset"),
    /** A follower truncates the epochs above that of an offered snapshot, and downloads it only if it still must. */
    TRUNCATE_BEFORE_DOWNLOAD(Kind.REPORTS, "Log.lastFetchedEpoch", "Log.truncateToEndOffset"),
    /** A snapshot that is still being written when the core installs a later one gets no name. */
    DROP_LATE_SNAPSHOTS(Kind.REPORTS),
    /** In 3.9, a snapshot that the core accepts inside a batch is written at the end of that batch. */
    ALIGN_SNAPSHOTS(Kind.REPORTS),
    /** A refusal of FetchSnapshot gets empty records in place of null. */
    FILL_SNAPSHOT_REFUSALS(Kind.REPORTS),
    /** A late response whose records have been replaced leaves as it would have left at once. */
    SEND_AT_ONCE(Kind.REPORTS),
    /** A leader resigns when its own removal is committed after the request has timed out. */
    RESIGN_WHEN_REMOVED(Kind.REPORTS, "internals.KRaftControlRecordStateMachine.lastVoterSetOffset"),
    /** A leader that is no voter resigns when its only voter has stopped fetching. */
    CHECK_LAST_VOTER(Kind.REPORTS, "LeaderState.checkQuorumTimer", "LeaderState.timeUntilCheckQuorumExpires"),
    /** An observer grants a pre-vote when its fetch timeout is over. */
    GRANT_AFTER_FETCH_TIMEOUT(Kind.REPORTS, Versions.HAS_PRE_VOTE, "FollowerState.hasFetchTimeoutExpired",
        "FollowerState.hasFetchedFromLeader", "QuorumState.canGrantVote"),
    /** One of four or more voters grants the pre-vote of the successor that its resigned leader has named first. */
    GRANT_AFTER_RESIGNATION(Kind.REPORTS, Versions.HAS_PRE_VOTE, "FollowerState.hasFetchedFromLeader",
        "QuorumState.canGrantVote"),
    /** A candidate that times out before its first Vote request for the third time gets its timeout again. */
    RESTART_ELECTION_TIMER(Kind.REPORTS, "CandidateState.electionTimer", "CandidateState.electionTimeoutMs",
        "CandidateState.hasElectionTimeoutExpired"),
    /** A candidate backs off when it has repeated ten Vote requests at once after INVALID_VOTER_KEY. */
    DELAY_WRONG_KEY(Kind.REPORTS),
    /** In 3.9, the backoff of a candidate is drawn again if it is cut after the third election. */
    RANDOM_BACKOFF(Kind.REPORTS),
    /** An idle follower with a short fetch timeout takes further endpoints of its leader, and keeps its Fetch. */
    KEEP_PENDING_FETCH(Kind.REPORTS, "FollowerState.leaderEndpoints"),
    /** A node survives being named as the leader of an epoch that it has resigned, or of which it knows no leader. */
    DROP_OWN_LEADERSHIP(Kind.REPORTS),
    /**
     * A follower that its leader's address has refused takes another address from BeginQuorumEpoch. After two election
     * timeouts of refusals, it connects again and asks a bootstrap server, also for a snapshot. Any node closes its
     * connection to a peer whose address has changed.
     */
    LEAVE_WRONG_ADDRESS(Kind.REPORTS, "KafkaRaftClient." + FetchCures.ASK_BOOTSTRAP, "FollowerState.leaderEndpoints"),
    /** A node goes through the addresses of a bootstrap name when one has refused it for two election timeouts. */
    LIST_BOOTSTRAP_SERVERS(Kind.REPORTS),
    /** Before 4.2, a named leader becomes a bootstrap server of an observer whose fetch timeout is over. */
    BOOTSTRAP_FROM_ALL(Kind.REPORTS, "KafkaRaftClient.requestManager", "RequestManager.bootstrapServers",
        "FollowerState.leaderNode", "FollowerState.hasFetchTimeoutExpired"),
    /** In 3.9.0, a voter that may have been removed, and starts without a leader, looks for one. */
    FETCH_WHEN_UNATTACHED(Kind.REPORTS, "KafkaRaftClient." + FetchCures.ASK_BOOTSTRAP),
    /** In 3.9.0, a follower skips the UpdateRaftVoter that it is about to send. */
    SKIP_VOTER_UPDATES(Kind.REPORTS, !Versions.HAS_PRE_VOTE, "FollowerState.resetUpdateVoterPeriod",
        "FollowerState.hasUpdateVoterPeriodExpired"),

    /** A leader that is asked to remove itself resigns, so that its successor removes it. */
    RESIGN_BEFORE_REMOVAL(Kind.AVOIDS),
    /** A follower cannot fetch its removal from an even number of voters until that is committed. */
    WITHHOLD_REMOVAL(Kind.AVOIDS, "internals.KRaftControlRecordStateMachine.lastVoterSetOffset",
        "internals.KRaftControlRecordStateMachine.voterSetAtOffset"),
    /** A node advertises the address at which it listens. */
    ADVERTISE_OWN_HOST(Kind.AVOIDS),
    /** Nodes connect to each other by names that move with them. */
    STABLE_NAMES(Kind.AVOIDS);

    enum Kind {
        /** It changes nothing until its cause is present, and then reports that. Runs have it from the start. */
        REPORTS,
        /** It keeps the run from the situation. The circumstances in known/all.json decide when it is switched on. */
        AVOIDS
    }

    /** The name of the switch. */
    final String word = name().toLowerCase(Locale.ROOT);
    /** The first member that this build of Kafka lacks, in words; or null. */
    final String misfit;
    private final Kind kind;

    Cure(Kind kind, String... members) {
        this(kind, true, members);
    }

    /** A version in which the cure never acts needs none of its members. */
    Cure(Kind kind, boolean mayAct, String... members) {
        this.kind = kind;
        misfit = Arrays.stream(members).filter(member -> mayAct).map(Versions::lack).filter(Objects::nonNull)
            .findFirst().orElse(null);
    }

    /** The field {@code cures} of {@code hello_ok}. */
    static Map<String, Object> declaration() {
        Map<String, String> unfit = new TreeMap<>();
        Arrays.stream(values()).filter(cure -> cure.misfit != null).forEach(cure -> unfit.put(cure.word, cure.misfit));
        List<String> reporting = Arrays.stream(values())
            .filter(cure -> cure.kind == Kind.REPORTS && cure.misfit == null).map(cure -> cure.word).toList();
        return new TreeMap<>(Map.of("reporting", reporting, "unfit", unfit));
    }
}
