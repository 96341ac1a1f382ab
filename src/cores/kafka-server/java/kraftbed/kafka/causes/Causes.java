package kraftbed.kafka.causes;

import static kraftbed.kafka.causes.Reach.BRIEF;
import static kraftbed.kafka.causes.Reach.LONG;
import static kraftbed.kafka.causes.Reach.UNTIL_NOTICED;

import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Lockout.Credential;
import kraftbed.kafka.common.findings.Finding;
import kraftbed.kafka.findings.OfCoordinatorLoads;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Draws;
import kraftbed.kafka.settings.Limit;
import kraftbed.kafka.settings.Part;
import kraftbed.kafka.settings.Security;
import kraftbed.kafka.settings.Times;
import kraftbed.kit.Faults;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;

/** The causes that {@link Allowances} names: faults, settings, calls of the workload, and their visible effects. */
final class Causes {
    // Faults.
    static final Cause FAULT = disturbance("a fault at the machines concerned", LONG);
    static final Cause UNNOTICED_FAULT = disturbance("a fault that the client has not noticed yet", UNTIL_NOTICED);
    static final Cause FIRST_START = fault("the cluster's start", Incident::machines, BRIEF, Faults.Kind.FIRST_START);
    static final Cause RECENT_FIRST_START =
        fault("a client's metadata from the cluster's start", Incident::machines, LONG, Faults.Kind.FIRST_START);
    static final Cause RESTART = fault("a restart", Incident::machines, LONG, Faults.Kind.STOP);
    static final Cause OWN_START_OR_STOP = fault("the server's start or shutdown", Causes::ownNode, BRIEF,
        Faults.Kind.FIRST_START, Faults.Kind.STOP);
    static final Cause RECENT_OWN_START = fault("the server's recent start", Causes::ownNode, LONG,
        Faults.Kind.FIRST_START, Faults.Kind.STOP);
    static final Cause OWN_DISK = new Cause("a disk error or a damaged file of the server",
        it -> Faults.hasDiskError() || Faults.hasDamagedFile());
    static final Cause OWN_DAMAGE = new Cause("a damaged file of the server", it -> Faults.hasDamagedFile());
    static final Cause DISK = Cause.anyOf("a disk error at the servers concerned", OWN_DISK,
        fault("", Incident::machines, BRIEF, Faults.Kind.DISK));
    static final Cause FAULT_OF_SESSION = fault("a disk error or a restart of a server that the session needs",
        Causes::sessionNodes, BRIEF, Faults.Kind.DISK, Faults.Kind.STOP);
    static final Cause WRONG_CLOCK = fault("a wrong clock", Incident::machines, LONG, Faults.Kind.WRONG_CLOCK);
    static final Cause LATE_CLOCK_OF_LEADER = lateClock(it -> List.of(it.scope.partition()));
    static final Cause LATE_CLOCK_OF_COORDINATOR = lateClock(Incident::coordinatorPartitions);
    static final Cause LOST_REQUEST =
        fact("a connection that has expired", Fact.LOST_REQUEST, "", (it, machine) -> true, BRIEF);
    static final Cause LOSS = ofPartition("a lawful loss of records", Fact.LOSS, LONG);
    static final Cause UNNOTICED_LOSS = ofPartition("a lawful loss of records", Fact.LOSS, UNTIL_NOTICED);

    // The state of partitions.
    static final Cause OTHER_LEADER = new Cause("the server does not lead the partition",
        it -> it.scope.partition() != null && Leaders.of(it.scope.partition()) != it.node.id());
    static final Cause OTHER_COORDINATOR = new Cause("the server is not the coordinator",
        it -> it.coordinatorPartitions().stream()
            .filter(partition -> !it.place.endsWith("ShareGroupState") || partition.topic().equals(Names.SHARE_STATE))
            .anyMatch(partition -> Leaders.of(partition) != it.node.id()));
    static final Cause OTHER_CONTROLLER = new Cause("the server is not the active controller",
        it -> Leaders.of(Topic.CLUSTER_METADATA_TOPIC_PARTITION) != it.node.id());
    static final Cause NEW_PARTITION = ofPartition("a new partition", Fact.NEW_PARTITION, BRIEF);
    static final Cause MISSING_PARTITION = new Cause("the partition does not exist", Causes::lacksPartition);
    static final Cause DELETED_PARTITION = ofPartition("a deleted topic", Fact.DELETED_PARTITION, UNTIL_NOTICED);
    static final Cause ANY_DELETION =
        fact("a deleted topic", Fact.DELETED_PARTITION, "", (it, partition) -> true, UNTIL_NOTICED);
    static final Cause MOVE = ofPartition("a new leader or new replicas", Fact.MOVED_PARTITION, LONG);
    static final Cause UNNOTICED_MOVE =
        ofPartition("a new leader or new replicas", Fact.MOVED_PARTITION, UNTIL_NOTICED);
    static final Cause ANY_MOVE =
        fact("a new leader or new replicas", Fact.MOVED_PARTITION, "", (it, partition) -> true, LONG);
    static final Cause LAGGING_REPLICA = ofPartition("a replica that is not in sync", Fact.LAGGING_REPLICA, BRIEF);
    static final Cause RETENTION = new Cause("a topic that deletes records", it ->
        Names.SHARE_STATE.equals(it.scope.topic()) || ofPartition("", Fact.SHORT_RETENTION, LONG).isPresent().test(it)
        || !it.node.isOn("compaction") && (it.site == Incident.Site.LOG || Names.CLEANED.equals(it.scope.topic())));
    static final Cause WATERMARK_IN_GAP =
        new Cause("a high watermark in a gap of a compacted log", it -> OfCoordinatorLoads.hasWatermarkInGap());
    static final Cause METADATA_LOG = new Cause("the log of the metadata",
        it -> it.scope.topic() == null || it.scope.topic().equals(Topic.CLUSTER_METADATA_TOPIC_NAME));

    // Settings.
    static final Cause FEW_REMOTE_READS = setting("tiered_storage").and(drawn("remote.log.reader.max.pending.tasks"));
    static final Cause EXCESSIVE_DEMAND = new Cause("a request beyond the limit",
        it -> Demand.of(it.request).anyMatch(demand -> demand.isExcessive() && demand.concerns(it.scope)));
    static final Cause LARGE_COMMIT = new Cause("offsets beyond message.max.bytes",
        it -> it.request instanceof OffsetCommitRequestData commit && Demand.mayFillBatch(commit));
    static final Cause OWN_LARGE_COMMIT = fact("offsets beyond message.max.bytes at this server", Fact.LARGE_COMMIT, "",
        (it, server) -> server.name().equals(it.node.id()), LONG);
    static final Cause LARGE_RECORD = ofClient("a record beyond a limit", Fact.LARGE_RECORD, "", UNTIL_NOTICED);
    static final Cause NO_RESET_POLICY = ofClient("auto.offset.reset=none", Fact.NO_RESET_POLICY, "", BRIEF);

    // The calls of the workload.
    static final Cause RANDOM_CALL =
        delayable(reach -> ofClient("a call with random arguments", Fact.RANDOM_CALL, "", reach));
    static final Cause UNNOTICED_RANDOM_CALL =
        ofClient("a call with random arguments", Fact.RANDOM_CALL, "", UNTIL_NOTICED);
    static final Cause SPARE = new Cause("a topic or a group that the workload changes at random",
        it -> it.site == Incident.Site.LOG ? RANDOM_CALL.isPresent().test(it)
            : Names.SPARE.equals(it.scope.topic())
            || List.of(Names.SPARE, Names.SPARE_SHARERS).contains(String.valueOf(it.scope.group())));
    static final Cause FORBIDDEN =
        new Cause("a topic that an ACL denies", it -> Names.FORBIDDEN.equals(it.scope.topic()));
    static final Cause NO_SECURITY = new Cause("servers without authentication", it -> !Security.isOn(it.node));
    static final Cause INTERNAL_TOPIC = new Cause("an internal topic, which several brokers create",
        it -> Names.isInternal(String.valueOf(it.scope.topic())));
    static final Cause FOLDER_MOVE = calledByAny("Admin.alterReplicaLogDirs").and(setting("two_log_folders"));
    static final Cause VOTER_CHANGE = calledByAny("Admin.addRaftVoter|Admin.removeRaftVoter")
        .and(new Cause("changes of voters", it -> Configuration.changesVoters(it.node)));
    static final Cause CLIENT_OF_WORKLOAD =
        new Cause("a request that a broker may forward", it -> Timeline.machineOf(it.scope.client()) != null);
    static final Cause CLOSE = called("Producer.close|Consumer.close|ShareConsumer.close|Admin.close", BRIEF);
    static final Cause SHORT_TIMEOUT = new Cause("a timeout of the call that is no longer than that of one request",
        it -> it.timeoutMs <= it.node.requestTimeout().toMillis());
    static final Cause THROTTLING = ofClient("a quota", Fact.THROTTLING, "", LONG);

    // Groups and transactions.
    static final Cause FIRST_JOIN = new Cause("a member without an id",
        it -> it.request instanceof JoinGroupRequestData join && join.memberId().isEmpty());
    static final Cause SECOND_JOIN = new Cause("a later JoinGroup request of the member, which replaces the first",
        it -> Timeline.has(Fact.JOIN, "", client -> client.equals(it.scope.client()), it.beganMs + 1))
        .and(new Cause("a request that waits for a rebalance", it -> it.place.matches("(Join|Sync)Group")));
    static final Cause LEAVE = fact("a member that leaves the group", Fact.CALL,
        "Consumer.close|Consumer.unsubscribe|ShareConsumer.close|ShareConsumer.unsubscribe", Causes::isGroup, LONG);
    static final Cause SLOW_MEMBER = ofClient("a member that polls too rarely", Fact.SLOW_MEMBER, "", LONG);
    static final Cause FULL_GROUP = Cause.anyOf("a group that has reached its limit", full(Limit.CLASSIC_GROUP),
        full(Limit.CONSUMER_GROUP));
    static final Cause REBALANCE = Cause.anyOf("a change of the group's members or partitions", LEAVE,
        fact("", Fact.SLOW_MEMBER, "", Causes::isGroup, LONG),
        fact("", Fact.JOIN, "", Causes::isGroup, LONG),
        fact("", Fact.CALL, "Consumer.subscribe|ShareConsumer.subscribe", Causes::isGroup, LONG),
        calledByAny("Admin.createPartitions"), calledByAny("Admin.createTopics|Admin.deleteTopics")
            .and(new Cause("", it -> it.concerns(Subject.group(Names.SUBSCRIBERS), Scope::group))));
    static final Cause IN_GROUP =
        new Cause("a group", it -> it.site == Incident.Site.LOG || it.scope.group() != null);
    static final Cause IN_TRANSACTION =
        new Cause("a transactional id", it -> it.site == Incident.Site.LOG || it.scope.transactionalId() != null);
    static final Cause FENCING = Cause.anyOf("a call that fences the producer",
        fact("", Fact.CALL, "Producer.close", Causes::isTransactionalId, LONG),
        calledByAny("Admin.fenceProducers|Admin.forceTerminateTransaction"));
    static final Cause OLD_TRANSACTION = new Cause("a transaction that has outlasted its timeout", it ->
        it.site != Incident.Site.LOG && !Timeline.has(Fact.TRANSACTION_BOUNDARY, "", id -> isTransactionalId(it, id),
            Timeline.nowMs() - Times.ofTransaction(it.node).toMillis() + BRIEF.ms()));
    static final Cause PENDING_OFFSETS = Cause.anyOf("a transaction with offsets",
        calledByAny("Producer.sendOffsetsToTransaction"), ofPartition("", Fact.OPEN_TRANSACTION, BRIEF));
    static final Cause NO_PRODUCER_IDS = fact("a broker without producer ids", Fact.NO_PRODUCER_IDS, "",
        (it, server) -> server.name().equals(it.node.id()), BRIEF);

    // Earlier errors, each of which has needed its own cause. No row may let an error be its own cause.
    static final Cause SAME_ANSWER = new Cause("a server has given the client this error",
        it -> answered(it.error, UNTIL_NOTICED).isPresent().test(it));
    static final Cause UNKNOWN_AT_OFFSET_FETCH =
        SAME_ANSWER.and(ofClient("a refused fetch of offsets", Fact.REFUSED_REQUEST, "OffsetFetch", UNTIL_NOTICED));
    static final Cause RETRIES = ofClient("errors that made the client retry", Fact.ERROR, "", BRIEF);
    static final Cause FAILED_CALL = ofClient("an earlier failed call", Fact.FAILED_CALL, "", UNTIL_NOTICED);
    static final Cause RETRIES_OF_SHARE_STATE = fact("a broker that waits for the share coordinator", Fact.ERROR,
        "NotCoordinator|CoordinatorNotAvailable|CoordinatorLoadInProgress|UnknownTopicOrPartition",
        (it, group) -> it.hasShareGroup() && isGroup(it, group), BRIEF);
    static final Cause BUSY_TRANSACTION = fact("an error of the transaction's coordinator", Fact.REFUSED_REQUEST,
        "AddPartitionsToTxn", Causes::isTransactionalId, BRIEF);
    static final Cause UNKNOWN_PARTITION_IN_TRANSACTION = fact("an unknown partition in the transaction", Fact.ERROR,
        "UnknownTopicOrPartition", Causes::isTransactionalId, BRIEF);
    static final Cause KNOWN_EXCEPTION = new Cause("a known exception in the server or a controller during the request",
        it -> Timeline.has(Fact.KNOWN_EXCEPTION, "",
            server -> server.name().equals(it.node.id()) || it.node.voters().contains(server.name()), it.beganMs));

    private Causes() { }

    static Cause setting(String flag) {
        return new Cause("the setting " + flag, it -> it.node.isOn(flag));
    }

    /** The run has drawn a value for this setting of the servers. */
    static Cause drawn(String setting) {
        return new Cause("a drawn value of " + setting,
            it -> Draws.ofCluster(it.node).draw(Part.SERVER).containsKey(setting));
    }

    static Cause refused(Credential credential, Reach reach) {
        return fact("a refused " + credential, Fact.LOCKOUT, credential.name(), (it, server) -> true, reach);
    }

    static Cause small(Limit limit) {
        return new Cause("a small " + limit, it -> limit.drawn().isPresent());
    }

    /** A member that has not left in order, or that has joined twice, counts until its session ends. */
    private static Cause full(Limit limit) {
        return small(limit).andAnyOf(FAULT, MOVE, LEAVE, new Cause("", it ->
            limit.isExceededBy(Timeline.count(Fact.MEMBER, String.valueOf(it.scope.group()), LONG.sinceMs(it)))));
    }

    /** A server logs the repair's exception a moment after the repair, and answers a request that began before. */
    static Cause repair(Finding finding) {
        return new Cause("the repair of " + finding.name().toLowerCase() + " in this server",
            it -> finding.hasActedSince(BRIEF.sinceMs(it)));
    }

    static Cause called(String methods, Reach reach) {
        return ofClient("the client's call of " + methods.replace("|", " or "), Fact.CALL, methods, reach);
    }

    static Cause calledByAny(String methods) {
        return delayable(reach ->
            fact("a call of " + methods.replace("|", " or "), Fact.CALL, methods, (it, client) -> true, reach));
    }

    static Cause answered(String errors, Reach reach) {
        return ofClient("a response with " + errors.replace("|", " or "), Fact.ERROR, errors, reach);
    }

    /** A fault can hold the request of a call back. */
    private static Cause delayable(Function<Reach, Cause> call) {
        return Cause.anyOf(call.apply(LONG).words(), call.apply(LONG), call.apply(UNTIL_NOTICED).and(FAULT));
    }

    /** Any fault that can delay or lose a request. */
    private static Cause disturbance(String words, Reach reach) {
        return Cause.anyOf(words, fault("", Incident::machines, reach, Faults.Kind.STOP, Faults.Kind.NETWORK,
            Faults.Kind.DELAY, Faults.Kind.DISK, Faults.Kind.CLOCK_STEP),
            fact("", Fact.LOST_REQUEST, "", Causes::isMachine, reach),
            fact("", Fact.LOCKOUT, "", Causes::isMachine, reach));
    }

    private static Cause fault(String words, Function<Incident, Stream<Integer>> machines, Reach reach,
        Faults.Kind... kinds) {
        return new Cause(words, it -> machines.apply(it)
            .anyMatch(id -> Stream.of(kinds).anyMatch(kind -> it.node.hasFault(kind, id, reach.sinceMs(it)))));
    }

    private static Cause fact(String words, Fact fact, String names, BiPredicate<Incident, Subject> isConcerned,
        Reach reach) {
        return new Cause(words, it -> !Configuration.sharesMemory(it.node) && fact.mayBeUnseenBy(it.site)
            || Stream.of(names.split("\\|"))
                .anyMatch(name -> Timeline.has(fact, name, of -> isConcerned.test(it, of), reach.sinceMs(it))));
    }

    private static Cause ofPartition(String words, Fact fact, Reach reach) {
        return fact(words, fact, "", Incident::concernsPartition, reach);
    }

    private static Cause ofClient(String words, Fact fact, String names, Reach reach) {
        return fact(words, fact, names, (it, client) -> it.concerns(client, Scope::client), reach);
    }

    private static Cause lateClock(Function<Incident, List<TopicPartition>> partitions) {
        return fact("a leader whose wall clock is far behind", Fact.LATE_CLOCK, "",
            (it, server) -> partitions.apply(it).stream().map(Leaders::of).anyMatch(server.name()::equals), BRIEF);
    }

    private static boolean lacksPartition(Incident it) {
        Stream<TopicPartition> own = Stream.ofNullable(it.scope.topic())
            .filter(topic -> !topic.equals(Topic.CLUSTER_METADATA_TOPIC_NAME))
            .map(topic -> new TopicPartition(topic, Objects.requireNonNullElse(it.scope.index(), 0)));
        return Stream.concat(own, it.coordinatorPartitions().stream()).map(Leaders::replicasOf).anyMatch(List::isEmpty);
    }

    private static boolean isMachine(Incident it, Subject machine) {
        return it.machines().anyMatch(machine.name()::equals);
    }

    private static boolean isGroup(Incident it, Subject group) {
        return it.concerns(group, Scope::group);
    }

    private static boolean isTransactionalId(Incident it, Subject id) {
        return it.concerns(id, Scope::transactionalId);
    }

    private static Stream<Integer> ownNode(Incident it) {
        return Stream.of(it.node.id());
    }

    /** A member needs its coordinator. A broker, whose client id is its node id, needs itself and the controller. */
    private static Stream<Integer> sessionNodes(Incident it) {
        return it.scope.group() != null ? ownNode(it) : Stream.of(Integer.valueOf(it.scope.client().toString()),
            Leaders.of(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
    }
}
