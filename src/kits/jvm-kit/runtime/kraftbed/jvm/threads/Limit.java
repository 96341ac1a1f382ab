package kraftbed.jvm.threads;

/**
 * A difference from a real JVM that a test can notice, and after which its run goes on. Meeting one changes no run.
 * Only a {@link LoneProcess} meets limits.
 */
public enum Limit {
    COMPUTING_TIME, COUNTERS, FILE_PERMISSIONS, GARBAGE_COLLECTION, IDENTITY_HASHES, LOG_LEVELS, LOOPBACK, MODULES,
    NATIVE_LIBRARIES, OUTSIDE_FILES, REAL_NETWORK, REMOVED_APIS;

    /** The subject is a path, a host or a method. */
    public void meet(String subject) {
        if (Meetings.current() instanceof Meetings meetings) {
            meetings.meet(this, subject);
        }
    }

    /** The same for a call that has returned this number. Returns the number that the program gets. */
    public long meetWith(long value, String subject) {
        return Meetings.current() instanceof Meetings meetings ? meetings.meetWith(this, subject, value) : value;
    }
}
