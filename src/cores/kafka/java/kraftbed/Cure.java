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

    /** As REST_AS_OBSERVER. In 4.1, a follower also waits while its time for UpdateRaftVoter has come. */
    REST_WHEN_IDLE(Kind.REPAIRS, "UnattachedState.hasElectionTimeoutExpired", "FollowerState.hasFetchTimeoutExpired"),
    /** A start that finds records syncs them. */
    SYNC_ON_START(Kind.REPAIRS, "Log.flush"),
    /** A start that finds a snapshot syncs the directory. */
    SYNC_NAMES_ON_START(Kind.REPAIRS),
    /** The truncation of a segment is synced, and so is its new name before its removal. */
    SYNC_ON_TRUNCATE(Kind.REPAIRS),
    /** The recovery ends the log before a batch whose offset does not follow the batch before it. */
    CHECK_OFFSETS(Kind.REPAIRS),
    /** A start removes the empty segment of an interrupted install, so that Kafka replaces the log again. */
    REPEAT_INSTALL(Kind.REPAIRS),
    /** The task that writes a truncated epoch checkpoint runs before the next poll. */
    TASKS_AT_ONCE(Kind.REPAIRS),
    /** A node that lost an election starts without its vote for itself. In 3.9, a vote stays beside the leader. */
    KEEP_VOTE(Kind.REPAIRS, "ElectionState.voters"),
    /** After a truncation or an install, the core looks for voter records from the new end of its log on. */
    REREAD_VOTERS(Kind.REPAIRS, "internals.KRaftControlRecordStateMachine.nextOffset", "Log.truncateToEndOffset",
        "Log.truncateToLatestSnapshot"),
    /** The core reads its voters again if a snapshot just below a voter record has dropped the committed ones. */
    KEEP_COMMITTED_VOTERS(Kind.REPAIRS, "internals.KRaftControlRecordStateMachine.nextOffset",
        "internals.KRaftControlRecordStateMachine.updateState",
        "internals.KRaftControlRecordStateMachine.lastVoterSetOffset",
        "internals.KRaftControlRecordStateMachine.voterSetAtOffset"),
    /** A follower truncates its records of later epochs than that of the snapshot which it begins to download. */
    TRUNCATE_BEFORE_DOWNLOAD(Kind.REPAIRS, "Log.lastFetchedEpoch", "Log.truncateToEndOffset"),
    /** A snapshot that is still being written when the core installs a later one gets no name. */
    DROP_LATE_SNAPSHOTS(Kind.REPAIRS),
    /** A refusal of FetchSnapshot gets empty records in place of null. */
    FILL_SNAPSHOT_REFUSALS(Kind.REPAIRS),
    /** A leader resigns when its own removal is committed after the request has timed out. */
    RESIGN_WHEN_REMOVED(Kind.REPAIRS, "internals.KRaftControlRecordStateMachine.lastVoterSetOffset"),
    /** An observer grants pre-votes when its fetch timeout is over. */
    GRANT_AFTER_FETCH_TIMEOUT(Kind.REPAIRS, "FollowerState.hasFetchTimeoutExpired",
        "FollowerState.hasFetchedFromLeader"),
    /** An idle follower takes further endpoints of its leader without the transition that drops its pending Fetch. */
    KEEP_PENDING_FETCH(Kind.REPAIRS, "FollowerState.leaderEndpoints"),
    /** A node survives a message that names it as the leader of an epoch of which it knows no leader. */
    DROP_OWN_LEADERSHIP(Kind.REPAIRS),
    /** A response with INVALID_VOTER_KEY is sent late, in place of a backoff. */
    DELAY_WRONG_KEY(Kind.REPAIRS),
    /** An unattached voter looks for the leader. */
    FETCH_WHEN_UNATTACHED(Kind.REPAIRS, "KafkaRaftClient.maybeSendAnyVoterFetch"),
    /** The backoff of a candidate stays random. */
    RANDOM_BACKOFF(Kind.REPAIRS),

    /** A leader that is asked to remove itself resigns, so that its successor removes it. */
    RESIGN_BEFORE_REMOVAL(Kind.AVOIDS),
    /** A follower cannot fetch its removal from an even number of voters until that is committed. */
    WITHHOLD_REMOVAL(Kind.AVOIDS, "internals.KRaftControlRecordStateMachine.lastVoterSetOffset",
        "internals.KRaftControlRecordStateMachine.voterSetAtOffset"),
    /** The time for UpdateRaftVoter never comes. */
    SKIP_VOTER_UPDATES(Kind.AVOIDS, "FollowerState.resetUpdateVoterPeriod"),
    /** All voters are bootstrap servers. */
    BOOTSTRAP_FROM_ALL(Kind.AVOIDS),
    /** No response with records is delayed. */
    SEND_AT_ONCE(Kind.AVOIDS),
    /** The application asks for snapshots only at the end of a batch. */
    ALIGN_SNAPSHOTS(Kind.AVOIDS),
    /** A node advertises the address at which it listens. */
    ADVERTISE_OWN_HOST(Kind.AVOIDS),
    /** Nodes connect to each other by names that move with them. */
    STABLE_NAMES(Kind.AVOIDS),
    /** Each node is a bootstrap server of its own, in place of one name for all. */
    LIST_BOOTSTRAP_SERVERS(Kind.AVOIDS);

    enum Kind {
        /** It changes nothing until it prevents the violation, and then reports that. Sweeps switch it on at once. */
        REPORTS,
        /** It does what a fix would do, and only where the cause is present. */
        REPAIRS,
        /** It keeps the run from the situation. The circumstances in known/all.json decide when it is switched on. */
        AVOIDS
    }

    /** The name of the switch. */
    final String word = name().toLowerCase(Locale.ROOT);
    /** The first member that this build of Kafka lacks, in words; or null. */
    final String misfit;
    private final Kind kind;

    Cure(Kind kind, String... members) {
        this.kind = kind;
        misfit = Arrays.stream(members).map(Versions::lack).filter(Objects::nonNull).findFirst().orElse(null);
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
