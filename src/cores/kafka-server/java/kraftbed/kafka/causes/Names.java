package kraftbed.kafka.causes;

/** The topics and groups of the workload that have causes of their own. */
public final class Names {
    /** The name of a topic and of a group that any call may change, delete and create again. */
    public static final String SPARE = "spare";
    /** A topic with compaction or a short retention. */
    public static final String CLEANED = "cleaned";
    /** A topic that an ACL denies to the workload. */
    public static final String FORBIDDEN = "forbidden";
    /** A group whose members subscribe to any topics. */
    public static final String SUBSCRIBERS = "subscribers";
    /** The share group. */
    public static final String SHARERS = "sharers";
    /** A share group without members, which any call may change. */
    public static final String SPARE_SHARERS = "spare-sharers";
    static final String SHARE_STATE = "__share_group_state";

    private Names() { }

    static boolean isInternal(String topic) {
        return topic.startsWith("__");
    }
}
