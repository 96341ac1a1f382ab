package kraftbed.kafka.causes;

/** The kinds of entry in the {@link Timeline}. */
public enum Fact {
    /** The workload calls a method of a client. The entry has the method's name. */
    CALL,
    /** The workload gives a client arguments that it has not compared with the cluster's state. */
    RANDOM_CALL,
    /** A client's call has ended with an exception. The entry has the exception's name. */
    FAILED_CALL,
    /** A server has answered with an error. The entry has the error's name. */
    ERROR,
    /** The same event, with the type of the request as the entry's name. */
    REFUSED_REQUEST,
    /** A server has told a client to wait for its quota. */
    THROTTLING,
    /** A producer is given a record that is beyond a limit, or nearly so. */
    LARGE_RECORD,
    /** A coordinator has got offsets that may not fit into one batch. */
    LARGE_COMMIT,
    /** A consumer has {@code auto.offset.reset=none}. */
    NO_RESET_POLICY,
    /** A member lets about {@code max.poll.interval.ms} pass without a poll, or keeps records beyond their lock. */
    SLOW_MEMBER,
    /** A consumer is in use. The entry has the name of the consumer's group. */
    MEMBER,
    /** A member has asked to join a classic group. */
    JOIN,
    /** A transactional id has got its epoch, or has ended a transaction. */
    TRANSACTION_BOUNDARY,
    /** A server has logged an exception that a known finding excuses. */
    KNOWN_EXCEPTION,
    /** A broker has got no block of producer ids since its start. */
    NO_PRODUCER_IDS,
    /** A partition has an open transaction. */
    OPEN_TRANSACTION,
    /** A machine has closed a connection because of the connection's age. */
    EXPIRED_CONNECTION,
    /** A machine has lost a request at such a time. */
    LOST_REQUEST,
    /** A server has refused a valid credential. The entry has the credential's name. */
    LOCKOUT,
    /** A request between this server and another one has arrived. */
    CONTACT_WITH_SERVER,
    CONTACT_WITH_CLIENT,
    /** The operator has given the partition's topic a short retention. */
    SHORT_RETENTION,
    /** A topic or the cluster has got another {@code min.insync.replicas}. */
    CHANGED_MIN_IN_SYNC,
    /** A partition is new, or has got another leader, other replicas, or other replicas in sync. */
    CHANGED_PARTITION,
    NEW_PARTITION,
    DELETED_PARTITION,
    /** A partition has got another leader, or other replicas. */
    MOVED_PARTITION,
    /** A partition has a replica that is not in sync. */
    LAGGING_REPLICA,
    /** A partition may lose records lawfully. */
    LOSS,
    /** A server's wall clock is far behind a time that any server has had. */
    LATE_CLOCK;

    /** In an upgrade, each release has its own JVM. Only the JVM in which such a fact happens sees the fact. */
    boolean mayBeUnseenBy(Incident.Site site) {
        return switch (this) {
            case CALL, RANDOM_CALL, FAILED_CALL, SLOW_MEMBER, SHORT_RETENTION ->
                site == Incident.Site.RESPONSE || site == Incident.Site.LOG;
            case ERROR, REFUSED_REQUEST -> true;
            case THROTTLING, JOIN, NEW_PARTITION, MOVED_PARTITION -> site == Incident.Site.CALL;
            default -> false;
        };
    }
}
