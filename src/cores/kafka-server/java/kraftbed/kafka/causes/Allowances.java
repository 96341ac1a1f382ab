package kraftbed.kafka.causes;

import static kraftbed.kafka.causes.Allowance.ANY;
import static kraftbed.kafka.causes.Allowance.check;
import static kraftbed.kafka.causes.Allowance.client;
import static kraftbed.kafka.causes.Allowance.logged;
import static kraftbed.kafka.causes.Allowance.response;
import static kraftbed.kafka.causes.Allowance.server;
import static kraftbed.kafka.causes.Allowance.thrown;
import static kraftbed.kafka.causes.Causes.ANY_DELETION;
import static kraftbed.kafka.causes.Causes.ANY_MOVE;
import static kraftbed.kafka.causes.Causes.BUSY_TRANSACTION;
import static kraftbed.kafka.causes.Causes.CLIENT_OF_WORKLOAD;
import static kraftbed.kafka.causes.Causes.CLOSE;
import static kraftbed.kafka.causes.Causes.DELETED_PARTITION;
import static kraftbed.kafka.causes.Causes.DISK;
import static kraftbed.kafka.causes.Causes.EXCESSIVE_DEMAND;
import static kraftbed.kafka.causes.Causes.FAILED_CALL;
import static kraftbed.kafka.causes.Causes.FAULT;
import static kraftbed.kafka.causes.Causes.FAULT_OF_SESSION;
import static kraftbed.kafka.causes.Causes.FENCING;
import static kraftbed.kafka.causes.Causes.FEW_REMOTE_READS;
import static kraftbed.kafka.causes.Causes.FIRST_JOIN;
import static kraftbed.kafka.causes.Causes.FIRST_START;
import static kraftbed.kafka.causes.Causes.FOLDER_MOVE;
import static kraftbed.kafka.causes.Causes.FORBIDDEN;
import static kraftbed.kafka.causes.Causes.FULL_GROUP;
import static kraftbed.kafka.causes.Causes.INTERNAL_TOPIC;
import static kraftbed.kafka.causes.Causes.IN_GROUP;
import static kraftbed.kafka.causes.Causes.IN_TRANSACTION;
import static kraftbed.kafka.causes.Causes.KNOWN_EXCEPTION;
import static kraftbed.kafka.causes.Causes.LAGGING_REPLICA;
import static kraftbed.kafka.causes.Causes.LARGE_COMMIT;
import static kraftbed.kafka.causes.Causes.LARGE_RECORD;
import static kraftbed.kafka.causes.Causes.LATE_CLOCK_OF_COORDINATOR;
import static kraftbed.kafka.causes.Causes.LATE_CLOCK_OF_LEADER;
import static kraftbed.kafka.causes.Causes.LEAVE;
import static kraftbed.kafka.causes.Causes.LOSS;
import static kraftbed.kafka.causes.Causes.LOST_REQUEST;
import static kraftbed.kafka.causes.Causes.METADATA_LOG;
import static kraftbed.kafka.causes.Causes.MISSING_PARTITION;
import static kraftbed.kafka.causes.Causes.MOVE;
import static kraftbed.kafka.causes.Causes.NEW_PARTITION;
import static kraftbed.kafka.causes.Causes.NO_PRODUCER_IDS;
import static kraftbed.kafka.causes.Causes.NO_RESET_POLICY;
import static kraftbed.kafka.causes.Causes.NO_SECURITY;
import static kraftbed.kafka.causes.Causes.OLD_TRANSACTION;
import static kraftbed.kafka.causes.Causes.OTHER_CONTROLLER;
import static kraftbed.kafka.causes.Causes.OTHER_COORDINATOR;
import static kraftbed.kafka.causes.Causes.OTHER_LEADER;
import static kraftbed.kafka.causes.Causes.OWN_DAMAGE;
import static kraftbed.kafka.causes.Causes.OWN_DISK;
import static kraftbed.kafka.causes.Causes.OWN_LARGE_COMMIT;
import static kraftbed.kafka.causes.Causes.OWN_START_OR_STOP;
import static kraftbed.kafka.causes.Causes.PENDING_OFFSETS;
import static kraftbed.kafka.causes.Causes.RANDOM_CALL;
import static kraftbed.kafka.causes.Causes.REBALANCE;
import static kraftbed.kafka.causes.Causes.RESTART;
import static kraftbed.kafka.causes.Causes.RETENTION;
import static kraftbed.kafka.causes.Causes.RETRIES;
import static kraftbed.kafka.causes.Causes.RETRIES_OF_SHARE_STATE;
import static kraftbed.kafka.causes.Causes.SAME_ANSWER;
import static kraftbed.kafka.causes.Causes.SECOND_JOIN;
import static kraftbed.kafka.causes.Causes.SHORT_TIMEOUT;
import static kraftbed.kafka.causes.Causes.SLOW_MEMBER;
import static kraftbed.kafka.causes.Causes.SPARE;
import static kraftbed.kafka.causes.Causes.THROTTLING;
import static kraftbed.kafka.causes.Causes.UNKNOWN_PARTITION_IN_TRANSACTION;
import static kraftbed.kafka.causes.Causes.UNNOTICED_FAULT;
import static kraftbed.kafka.causes.Causes.UNNOTICED_LOSS;
import static kraftbed.kafka.causes.Causes.UNNOTICED_MOVE;
import static kraftbed.kafka.causes.Causes.UNNOTICED_RANDOM_CALL;
import static kraftbed.kafka.causes.Causes.VOTER_CHANGE;
import static kraftbed.kafka.causes.Causes.WRONG_CLOCK;
import static kraftbed.kafka.causes.Causes.answered;
import static kraftbed.kafka.causes.Causes.called;
import static kraftbed.kafka.causes.Causes.calledByAny;
import static kraftbed.kafka.causes.Causes.drawn;
import static kraftbed.kafka.causes.Causes.refused;
import static kraftbed.kafka.causes.Causes.setting;
import static kraftbed.kafka.causes.Causes.small;
import static kraftbed.kafka.causes.Reach.BRIEF;
import static kraftbed.kafka.causes.Reach.LONG;
import static kraftbed.kafka.causes.Reach.UNTIL_NOTICED;

import java.util.List;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Lockout.Credential;
import kraftbed.kafka.settings.Limit;

/**
 * All that the judge lets pass, each with its causes. The causes follow the descriptions of Kafka's error codes, and
 * the Javadoc of the clients. An error has the name of its exception, and a place is a regular expression.
 */
final class Allowances {
    private static final String OF_LEADER =
        "NotLeaderOrFollower|LeaderNotAvailable|ReplicaNotAvailable|FencedLeaderEpoch|UnknownLeaderEpoch";
    private static final String OF_TOPIC =
        "UnknownTopicOrPartition|UnknownTopicId|InconsistentTopicId|FetchSessionTopicId";
    private static final String OF_COORDINATOR = "NotCoordinator|CoordinatorNotAvailable|CoordinatorLoadInProgress";
    private static final String OF_REPLICAS = "NotEnoughReplicas|NotEnoughReplicasAfterAppend";
    private static final String OF_SEQUENCE = "OutOfOrderSequence|UnknownProducerId";
    private static final String OF_TRANSACTION =
        "ProducerFenced|InvalidProducerEpoch|InvalidPidMapping|InvalidTxnState|TransactionAbortable";
    private static final String OF_GENERATION = "RebalanceInProgress|IllegalGeneration|StaleMemberEpoch";
    private static final String OF_MEMBER = "UnknownMemberId|FencedMemberEpoch|GroupIdNotFound";
    private static final String OF_INSTANCE = "FencedInstanceId|UnreleasedInstanceId";
    private static final String OF_CREDENTIAL =
        "SaslAuthentication|TopicAuthorization|GroupAuthorization|TransactionalIdAuthorization";
    private static final String OF_SERVER = "UnknownServer|KafkaStorage";

    /** The key of UnregisterController, in Kafka 4.4. */
    private static final int LAST_KNOWN_TYPE = 94;
    private static final String TO_LEADER = "Produce|(Share)?Fetch|ShareAcknowledge|ListOffsets|OffsetForLeaderEpoch"
        + "|DeleteRecords|WriteTxnMarkers|DescribeProducers|AlterReplicaLogDirs";
    private static final String ABOUT_LEADER = TO_LEADER
        + "|Metadata|DescribeTopicPartitions|AlterPartition|AssignReplicasToDirs|.*ShareGroup(State|Offsets)";
    private static final String ABOUT_TOPIC =
        ABOUT_LEADER + "|.*(Topics|Partition|Offset|Configs|Share).*|ElectLeaders";
    private static final String TO_COORDINATOR =
        ".*(Group|Txn|Transactions|Share).*|Heartbeat|FindCoordinator|InitProducerId|Offset(Commit|Fetch|Delete)";
    private static final String RAFT = "Vote|(Begin|End)QuorumEpoch|Fetch(Snapshot)?|DescribeQuorum|.*RaftVoter";
    private static final String ALL_BUT_POLL = "(?!.*\\.poll).*";
    private static final String TRANSACTION = "Producer.(send|.*Transactions?)";

    private static final List<Allowance> OF_PARTITIONS = List.of(
        server(ABOUT_LEADER, OF_LEADER + "|OffsetNotAvailable", FAULT, NEW_PARTITION, UNNOTICED_MOVE,
            MISSING_PARTITION, DELETED_PARTITION),
        server(TO_LEADER + "|" + RAFT, "NotLeaderOrFollower|ReplicaNotAvailable", OTHER_LEADER),
        server(ABOUT_TOPIC, OF_TOPIC, MISSING_PARTITION, NEW_PARTITION, DELETED_PARTITION, UNNOTICED_MOVE, FAULT),
        server("Produce|WriteTxnMarkers", OF_REPLICAS, LAGGING_REPLICA, MOVE, FAULT),
        server(ANY, "Timeout|Network|BrokerNotAvailable", FAULT, VOTER_CHANGE),
        server(TO_LEADER + "|" + TO_COORDINATOR, "Timeout", MOVE),
        // The leader waits for the new start of the log in each replica, also in one that is deleted or moves.
        response("DeleteRecords", "Timeout", DELETED_PARTITION, FOLDER_MOVE),
        server(".*Fetch|DeleteRecords", "OffsetOutOfRange", RETENTION, SPARE, UNNOTICED_LOSS, DELETED_PARTITION,
            UNNOTICED_RANDOM_CALL, OTHER_LEADER.and(FAULT), OTHER_LEADER.and(MOVE)),
        // A consumer reads from a follower that has not got the leader's high watermark yet.
        server("Fetch", "OffsetNotAvailable", OTHER_LEADER),
        server("Fetch", "OffsetMovedToTieredStorage", setting("tiered_storage")),
        server("Fetch", "FetchSessionIdNotFound|InvalidFetchSessionEpoch", UNNOTICED_FAULT, CLOSE,
            drawn("max.incremental.fetch.session.cache.slots")),
        // A full queue of remote reads refuses the next read.
        logged("RemoteLogManager.async.*", "RejectedExecution", FEW_REMOTE_READS),
        response(".*Fetch|ListOffsets", "UnknownServer", FEW_REMOTE_READS),
        server("Produce", "InvalidTimestamp", WRONG_CLOCK),
        server(ANY, OF_SERVER, DISK),
        server(ANY, "UnknownServer", KNOWN_EXCEPTION));

    private static final List<Allowance> OF_CONTROLLERS = List.of(
        server(ANY, "NotController", OTHER_CONTROLLER, FIRST_START, FAULT, VOTER_CHANGE),
        server(RAFT, OF_LEADER, FAULT, FIRST_START.and(METADATA_LOG), VOTER_CHANGE.and(METADATA_LOG)),
        server(RAFT, "InvalidVoterKey|VoterNotFound|SnapshotNotFound|PositionOutOfRange", FAULT, VOTER_CHANGE),
        // A voter that has lost an election restarts as a candidate of that epoch, whose records its log may have.
        response("Vote", "InvalidRequest", RESTART),
        // In an upgrade, a node tries the requests of its own release first.
        response("ApiVersions|UpdateRaftVoter", "UnsupportedVersion", setting("several_cores")),
        server(ANY, "StaleBrokerEpoch|DuplicateBrokerRegistration|BrokerIdNotRegistered", FAULT),
        server("AlterPartition", "InvalidUpdateVersion|IneligibleReplica|NewLeaderElected|InvalidRequest", FAULT, MOVE,
            FIRST_START, NEW_PARTITION, FOLDER_MOVE),
        server("CreateTopics|CreatePartitions|Metadata", "InvalidReplicationFactor", FIRST_START, FAULT),
        server("CreateTopics", "TopicExists", SPARE, INTERNAL_TOPIC, FAULT, FAILED_CALL, VOTER_CHANGE));

    private static final List<Allowance> OF_TRANSACTIONS = List.of(
        server(TO_COORDINATOR, OF_COORDINATOR, MISSING_PARTITION, NEW_PARTITION, MOVE, LAGGING_REPLICA, FAULT),
        server(TO_COORDINATOR, "NotCoordinator", OTHER_COORDINATOR),
        // The initialization of a share group can end long after its coordinator has moved.
        logged(ANY, "NotCoordinator", setting("share_groups").and(UNNOTICED_MOVE)),
        // A broker fetches its first block of producer ids when a producer needs an id.
        response("InitProducerId|EndTxn", "CoordinatorLoadInProgress", NO_PRODUCER_IDS),
        server(ANY, "ConcurrentTransactions", IN_TRANSACTION),
        // Older clients retry only these errors, so a broker gives them in place of CONCURRENT_TRANSACTIONS.
        response("Produce", "NotEnoughReplicas", BUSY_TRANSACTION, IN_TRANSACTION.and(NEW_PARTITION)),
        response("TxnOffsetCommit", OF_COORDINATOR, BUSY_TRANSACTION),
        server(ANY, OF_TRANSACTION,
            IN_TRANSACTION.andAnyOf(FENCING, OLD_TRANSACTION, FAULT, MOVE, UNNOTICED_LOSS, WRONG_CLOCK, FAILED_CALL)),
        // The batches behind a refused one are out of order.
        server("Produce", OF_SEQUENCE + "|InvalidProducerEpoch", FAULT, FAILED_CALL, UNNOTICED_LOSS, DELETED_PARTITION,
            MOVE, setting("short_expiry"), answered(String.join("|", OF_LEADER, OF_TOPIC, OF_REPLICAS,
                "ConcurrentTransactions|OperationNotAttempted|InvalidTxnState|TransactionAbortable|RecordTooLarge"),
                BRIEF)),
        server("Produce", OF_SEQUENCE, IN_TRANSACTION.andAnyOf(FENCING, OLD_TRANSACTION)),
        server("WriteTxnMarkers", "InvalidProducerEpoch|TransactionCoordinatorFenced", FAULT, ANY_MOVE, SPARE),
        response("AddPartitionsToTxn", "OperationNotAttempted", UNKNOWN_PARTITION_IN_TRANSACTION),
        response("OffsetFetch", "UnstableOffsetCommit", PENDING_OFFSETS));

    private static final List<Allowance> OF_GROUPS = List.of(
        response("JoinGroup", "MemberIdRequired", FIRST_JOIN),
        // The cleanup of empty groups can fall between the two requests of a new member.
        response("JoinGroup", "UnknownMemberId",
            answered("MemberIdRequired", BRIEF).and(drawn("offsets.retention.check.interval.ms"))),
        server(ANY, OF_GENERATION, REBALANCE),
        server(ANY, OF_GENERATION + "|" + OF_MEMBER, IN_GROUP.andAnyOf(SPARE, CLOSE, FAULT, MOVE, LOSS, SLOW_MEMBER,
            called("Consumer.unsubscribe", BRIEF))),
        server(ANY, OF_INSTANCE, setting("static_members").andAnyOf(LEAVE, SPARE, FAULT, MOVE)),
        server("Share(Fetch|Acknowledge)", "ShareSessionNotFound|InvalidShareSessionEpoch|InvalidRecordState", FAULT,
            ANY_MOVE, LEAVE),
        server("Share(Fetch|Acknowledge)", "InvalidRecordState", SLOW_MEMBER),
        server(".*Share.*", "FencedStateEpoch", REBALANCE, FAULT, MOVE, SPARE));

    /** A server refuses what is beyond a limit, and the client passes the refusal on. */
    private static final List<Allowance> OF_LIMITS = List.of(
        response("Produce", "RecordTooLarge", EXCESSIVE_DEMAND),
        response("OffsetCommit", "OffsetMetadataTooLarge", EXCESSIVE_DEMAND),
        response("OffsetCommit", "InvalidCommitOffsetSize", LARGE_COMMIT),
        logged(ANY, "RecordTooLarge", OWN_LARGE_COMMIT),
        response("JoinGroup", "InvalidSessionTimeout", EXCESSIVE_DEMAND),
        response("InitProducerId", "InvalidTxnTimeout", EXCESSIVE_DEMAND),
        response("JoinGroup|ConsumerGroupHeartbeat", "GroupMaxSizeReached", FULL_GROUP),
        client(TRANSACTION, "RecordTooLarge", LARGE_RECORD),
        client("Producer.initTransactions", "Kafka", answered("InvalidTxnTimeout", BRIEF)),
        client("Consumer.commit.*", "OffsetMetadataTooLarge|InvalidCommitOffsetSize", SAME_ANSWER),
        client("Consumer\\..*", "InvalidSessionTimeout|GroupMaxSizeReached", SAME_ANSWER),
        client("Consumer.poll", "NoOffsetForPartition", NO_RESET_POLICY));

    private static final List<Allowance> OF_LOCKOUTS = List.of(
        server(ANY, "SaslAuthentication", refused(Credential.PASSWORD_OF_SERVERS, LONG)),
        server("SaslAuthenticate", "SaslAuthentication", refused(Credential.PASSWORD_OF_CLIENTS, BRIEF)),
        // A broker hides that the controller or a coordinator has refused the broker's own login.
        server(ANY, "UnknownServer", refused(Credential.PASSWORD_OF_SERVERS, BRIEF)),
        // A server reports its last refused login again at each failed connection, until a connection succeeds.
        server(ANY, "SaslAuthentication|UnknownServer",
            refused(Credential.PASSWORD_OF_SERVERS, UNTIL_NOTICED).and(FAULT)),
        server(ANY, "TopicAuthorization", refused(Credential.RIGHT_TO_TOPICS, BRIEF)),
        server(ANY, "GroupAuthorization", refused(Credential.RIGHT_TO_GROUPS, BRIEF)),
        server(ANY, "TransactionalIdAuthorization", refused(Credential.RIGHT_TO_TRANSACTIONS, BRIEF)),
        response("AddPartitionsToTxn", "OperationNotAttempted", refused(Credential.RIGHT_TO_TOPICS, BRIEF)),
        client(ANY, OF_CREDENTIAL, SAME_ANSWER),
        client(TRANSACTION, "Kafka", answered(OF_CREDENTIAL, UNTIL_NOTICED)));

    /** The operator does not ask whether a change is possible, or whether an object exists. */
    private static final List<Allowance> OF_OPERATOR = List.of(
        server("CreatePartitions", "InvalidPartitions", RANDOM_CALL),
        server("AlterPartitionReassignments", "NoReassignmentInProgress|InvalidReplicaAssignment", RANDOM_CALL),
        server("ElectLeaders", "ElectionNotNeeded|PreferredLeaderNotAvailable|EligibleLeadersNotAvailable",
            RANDOM_CALL),
        server(".*AlterConfigs", "InvalidConfiguration|InvalidRequest", RANDOM_CALL),
        server("UpdateFeatures", "InvalidUpdateVersion", RANDOM_CALL),
        server("(Add|Remove)RaftVoter", "DuplicateVoter|VoterNotFound|InvalidRequest|UnsupportedVersion", RANDOM_CALL),
        // The cluster may lack the feature, or the type of resource.
        server("ListConfigResources|.*(Streams|Share|Consumer)Group.*", "UnsupportedVersion", RANDOM_CALL),
        server("Unregister.*", "BrokerIdNotRegistered|ControllerIdNotRegistered|UnsupportedVersion", RANDOM_CALL),
        // The workload also calls the methods of a release that is newer than this table.
        Allowance.of(ANY, it -> it.request != null && it.request.apiKey() > LAST_KNOWN_TYPE, RANDOM_CALL),
        server(".*Describe.*|OffsetFetch", "GroupIdNotFound|TransactionalIdNotFound", RANDOM_CALL),
        server(".*Group.*|OffsetDelete", "GroupNotEmpty|GroupSubscribedToTopic", SPARE),
        server(".*UserScramCredentials", "ResourceNotFound", RANDOM_CALL),
        server(".*Acls", "SecurityDisabled", RANDOM_CALL.and(NO_SECURITY)),
        server(".*DelegationToken", "UnsupportedByAuthentication|DelegationTokenDisabled",
            RANDOM_CALL.and(NO_SECURITY)),
        server(".*DelegationToken", "DelegationTokenNotFound|DelegationTokenExpired", RANDOM_CALL),
        response(ANY, "TopicAuthorization", FORBIDDEN),
        response("SaslAuthenticate", "SaslAuthentication", RANDOM_CALL),
        response(".*Telemetry.*", "UnknownSubscriptionId|ThrottlingQuotaExceeded", FAULT, CLOSE, WRONG_CLOCK));

    /** Exceptions without an error code. */
    private static final List<Allowance> OF_LOG = List.of(
        Allowance.of(ANY, it -> it.site == Incident.Site.LOG || it.site == Incident.Site.DEATH_OF_THREAD, OWN_DISK),
        logged(ANY, "IO|SocketTimeout|Socket|Connect|EOF|Disconnect", FAULT, FIRST_START),
        logged(ANY, "Interrupted|Interrupt|Cancellation|RejectedExecution|ClosedChannel|ClosedByInterrupt|Wakeup",
            OWN_START_OR_STOP),
        logged(ANY, "CorruptRecord|CorruptIndex|CorruptSnapshot|InvalidOffset", OWN_START_OR_STOP),
        // Kafka writes these files in the background, after their log may have moved, or lost the segment.
        logged(ANY, "NoSuchFile|FileNotFound", FOLDER_MOVE, MOVE, DELETED_PARTITION, RETENTION, FAULT)
            .calledBy("Utils.flush(File|Dir)IfExists|.*\\.writeIfDirExists"),
        // Kafka makes an index at its first use, so a segment that is deleted may have none.
        logged("Utils.atomicMoveWithFallback", "NoSuchFile", FOLDER_MOVE, MOVE, RETENTION, SPARE, FAULT,
            setting("tiered_storage")).calledBy("LazyIndex.renameTo"),
        // A fetcher without partitions is stopped during its request.
        logged("NetworkClientUtils.*|BrokerBlockingSender.*", "IO|SocketTimeout|Disconnect", MOVE, DELETED_PARTITION),
        logged(ANY, "UnknownTopicOrPartition|NotLeaderOrFollower|ReplicaNotAvailable",
            calledByAny("Admin.alterReplicaLogDirs")),
        // The clients for the remote tier's metadata can start before their broker accepts connections.
        // Their timeouts have no stack trace, so the place is the name of the exception.
        logged("TimeoutException", "Timeout", OWN_START_OR_STOP.and(setting("tiered_storage"))),
        logged(ANY, "RemoteStorage|RetriableRemoteStorage", setting("tiered_storage")));

    private static final List<Allowance> OF_CLIENTS = List.of(
        client(ALL_BUT_POLL, "Timeout|BufferExhausted", SHORT_TIMEOUT, FAULT, RETRIES, CLOSE, THROTTLING, FIRST_START,
            ANY_MOVE, VOTER_CHANGE, FAILED_CALL.and(IN_TRANSACTION)),
        // A request to the coordinator waits behind the member's JoinGroup request.
        client("Consumer.(commit.*|position)", "Timeout", REBALANCE),
        // The kit interrupts an operation of the workload at the operation's timeout.
        client(ANY, "Interrupted|Interrupt", FAULT, RETRIES, THROTTLING),
        client(".*\\.close", "Interrupted|Interrupt", RANDOM_CALL),
        client(ALL_BUT_POLL, "Disconnect|Network", FAULT),
        // These calls turn a lost connection into an error code.
        client("Admin.list.*Groups", "UnknownServer", FAULT, CLOSE),
        client("Admin.deleteRecords", "Timeout|Disconnect", DELETED_PARTITION, FOLDER_MOVE),
        client(ANY, "UnknownServer", SAME_ANSWER),
        client("Admin\\..*", ANY, SAME_ANSWER),
        client("Admin\\..*", "UnsupportedVersion", RANDOM_CALL),
        // A closing admin client refuses the second request of a call.
        thrown("KafkaAdminClient.AdminClientRunnable.call", "IllegalState", CLOSE),
        client(".*\\.clientInstanceId", "IllegalState", RANDOM_CALL),
        // A send ends with a retriable error when its delivery timeout has passed.
        client(TRANSACTION, String.join("|", OF_LEADER, OF_TOPIC, OF_REPLICAS, OF_COORDINATOR, OF_SERVER, OF_SEQUENCE,
            "FencedInstanceId|ConcurrentTransactions|OperationNotAttempted"), SAME_ANSWER),
        client(TRANSACTION, OF_TRANSACTION, answered(OF_TRANSACTION, UNTIL_NOTICED)),
        client(TRANSACTION, "TransactionAborted", called("Producer.abortTransaction|Producer.close", BRIEF)),
        client(TRANSACTION, "CommitFailed", answered(OF_GENERATION + "|" + OF_MEMBER, LONG)),
        // Kafka has no classes for a forced close, for the expiry of a transaction's batch, and for some responses.
        client(TRANSACTION, "Kafka", CLOSE, FAILED_CALL.and(IN_TRANSACTION),
            answered(OF_TRANSACTION + "|" + OF_SERVER + "|GroupIdNotFound", UNTIL_NOTICED)),
        client(".*Consumer\\..*", "Kafka", answered(OF_SERVER + "|GroupIdNotFound", UNTIL_NOTICED)),
        client(".*Consumer\\..*", "Wakeup", called("Consumer.wakeup|ShareConsumer.wakeup", UNTIL_NOTICED)),
        client(".*Consumer\\..*", OF_INSTANCE + "|GroupIdNotFound", SAME_ANSWER),
        client("Consumer.(?!poll).*", String.join("|", OF_LEADER, OF_TOPIC, OF_COORDINATOR), SAME_ANSWER),
        client("Consumer.(poll|position)", "OffsetOutOfRange", SAME_ANSWER),
        client("Consumer.(poll|position)", "LogTruncation", UNNOTICED_LOSS, DELETED_PARTITION),
        client("Consumer.commit.*", "CommitFailed|RebalanceInProgress", REBALANCE, SPARE, FAULT,
            answered(OF_GENERATION + "|" + OF_MEMBER, LONG)),
        // These methods need an assigned partition, or one kind of subscription.
        client("Consumer.(seek.*|position|pause|resume|currentLag|assign|subscribe|enforceRebalance)", "IllegalState",
            RANDOM_CALL),
        client("Consumer.subscribe", "UnsupportedOperation", RANDOM_CALL));

    private static final List<Allowance> OF_CHECKS = List.of(
        check(Exemption.FENCING, FAULT_OF_SESSION),
        check(Exemption.UNANSWERED_REQUEST, FAULT, VOTER_CHANGE.and(CLIENT_OF_WORKLOAD), RETRIES_OF_SHARE_STATE,
            SECOND_JOIN),
        // The marker or the coordinator's state may be lost, or the coordinator waits for the time of the beginning.
        check(Exemption.HANGING_TRANSACTION, LOSS, LATE_CLOCK_OF_COORDINATOR),
        check(Exemption.LATE_CLEANING, LATE_CLOCK_OF_LEADER),
        // Only the newer protocols space their assignments by the wall clock.
        check(Exemption.UNSETTLED_GROUP, LATE_CLOCK_OF_COORDINATOR.and(setting("consumer_protocol"))),
        // An expelled member learns of its loss later. A topic that is created again has other partitions.
        check(Exemption.SECOND_OWNER, FAULT, MOVE, LOSS, SLOW_MEMBER, DELETED_PARTITION),
        check(Exemption.STARVED_MEMBER, LOSS),
        // A former leader may answer.
        check(Exemption.OLD_END_OF_LOG, MOVE, UNNOTICED_MOVE.and(FAULT), UNNOTICED_LOSS),
        check(Exemption.STALLED_CALL, CLOSE, THROTTLING, LOST_REQUEST, REBALANCE, SPARE,
            IN_TRANSACTION.andAnyOf(FAILED_CALL, ANY_DELETION)),
        check(Exemption.WRONG_SHARE, LOSS),
        check(Exemption.SPENT_DELIVERIES, small(Limit.DELIVERIES).andAnyOf(FAULT, MOVE, LEAVE)),
        check(Exemption.IDLE_SHARE_GROUP, LATE_CLOCK_OF_COORDINATOR),
        check(Exemption.WRONG_SEARCH_BY_TIME, LOSS),
        check(Exemption.LOST_SYNCED_RECORDS, OWN_DAMAGE));

    private Allowances() { }

    /** The rows about this error at this place. A known defect comes last, so that only a needed excuse is reported. */
    static Stream<Allowance> of(Incident incident) {
        return Stream.of(OF_PARTITIONS, OF_CONTROLLERS, OF_TRANSACTIONS, OF_GROUPS, OF_OPERATOR, OF_LOG, OF_CLIENTS,
            OF_LIMITS, OF_LOCKOUTS, OF_CHECKS, KnownAllowances.ALL).flatMap(List::stream)
            .filter(row -> row.isAbout().test(incident));
    }
}
