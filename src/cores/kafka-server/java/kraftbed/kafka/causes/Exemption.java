package kraftbed.kafka.causes;

/** The checks that a cause can suspend for one subject. */
public enum Exemption {
    /** A healthy broker or member is fenced or refused. */
    FENCING,
    UNANSWERED_REQUEST,
    /** A transaction stays open in a partition. */
    HANGING_TRANSACTION,
    /** Retention or compaction leaves a record in a partition. */
    LATE_CLEANING,
    UNSETTLED_GROUP,
    /** A member gets a partition that another member has not given up. */
    SECOND_OWNER,
    /** A member does not get the next committed record of its partition. */
    STARVED_MEMBER,
    /** A reset to the latest offset finds an offset below a record that has been read. */
    OLD_END_OF_LOG,
    /** A call times out in a cluster that can serve the call. */
    STALLED_CALL,
    /** A share group does not get a record, or gets a record again. */
    WRONG_SHARE,
    /** Each delivery of a record has been lost on its way to the application. */
    SPENT_DELIVERIES,
    /** The members of a share group get no partitions. */
    IDLE_SHARE_GROUP,
    WRONG_SEARCH_BY_TIME,
    LOST_SYNCED_RECORDS;

    /** Whether the run has a cause that concerns this scope, and that has not ended long before this true time. */
    public boolean covers(Scope scope, long sinceMs) {
        return new Incident(Incident.Site.CHECK, "", name(), scope, sinceMs).isAllowed();
    }

    public boolean covers(Scope scope) {
        return covers(scope, Timeline.nowMs());
    }
}
