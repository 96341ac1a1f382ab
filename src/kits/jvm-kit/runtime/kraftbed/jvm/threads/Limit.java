package kraftbed.jvm.threads;

import java.util.Map;

/** A difference from a real JVM that a test can notice, and after which its run goes on. Meeting one changes no run. */
public enum Limit {
    COMPUTING_TIME, COUNTERS, FILE_PERMISSIONS, GARBAGE_COLLECTION, IDENTITY_HASHES, LOG_LEVELS, LOOPBACK, MODULES,
    NATIVE_LIBRARIES, OUTSIDE_FILES, REAL_NETWORK, REMOVED_APIS;

    private static final int SUBJECTS_MAX = 256;

    /** Keeps the first stack for each subject, such as a path. Only a {@link LoneProcess} meets limits. */
    public void meet(String subject) {
        if (LoneProcess.current() instanceof LoneProcess lone && !lone.isMuted() && isNoticeable(lone)) {
            Map<String, Throwable> met = lone.meetingsOf(this);
            if (met.size() < SUBJECTS_MAX && !met.containsKey(subject)) {
                met.put(subject, new Throwable());
            }
        }
    }

    private boolean isNoticeable(LoneProcess lone) {
        return this == COMPUTING_TIME ? lone.readsSameTimeAgain()
            : this != LOOPBACK || Sim.process.scheduler.hasDelayedActions();
    }
}
