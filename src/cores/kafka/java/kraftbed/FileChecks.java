package kraftbed;

import kraftbed.disk.Folder;

import java.util.List;
import java.util.Optional;

/** Checks that Kafka gives disk space back: by metadata.max.retention.*, and by closing and removing its files. */
final class FileChecks {
    /** Kafka's value for a retention without a limit. */
    static final long NO_LIMIT = -1;
    private static final String SNAPSHOT = ".checkpoint";

    final long retentionBytes;
    final long retentionMs;
    private final Folder folder;
    private final Snapshots snapshots;
    private final Clock clock;
    private boolean mayClean;

    FileChecks(Start start, Folder folder, Snapshots snapshots, Clock clock) {
        this.folder = folder;
        this.snapshots = snapshots;
        this.clock = clock;
        retentionBytes = start.number("retention_bytes", NO_LIMIT);
        retentionMs = start.number("retention_ms", NO_LIMIT);
    }

    void beforeCleaning() {
        mayClean = isTooLarge() || isTooOld().orElse(true);
    }

    void onCleaned() {
        Contract.check(mayClean, "files within the retention stay", "the log was cleaned");
    }

    void afterCleaning(long logStart) {
        List<String> kept = folder.names(SNAPSHOT);
        // A snapshot that was finished after an install stops all cleaning: late_snapshot_stays_below_start.
        if (kept.size() < 2 || snapshots.hasFrozenAfterInstall() && end(kept.get(0)) < logStart)
            return;
        Contract.check(!isTooLarge() && !isTooOld().orElse(false),
            "only the latest snapshot stays beyond the retention", "the node keeps %s", kept);
    }

    void onIdle(int downloads) {
        Contract.checkEqual("removed snapshots are closed",
            folder.removedButOpen().stream().filter(name -> name.contains(SNAPSHOT)).toList(), List.of());
        Contract.checkEqual("each unfinished snapshot file has a writer", folder.names(".part").size(),
            snapshots.writers() + downloads);
    }

    /** No deletion is scheduled. */
    void onDeletionsDone() {
        Contract.checkEqual("cleaned snapshots are deleted", folder.names(SNAPSHOT + ".deleted"), List.of());
    }

    private boolean isTooLarge() {
        return retentionBytes != NO_LIMIT && folder.bytes(".log") + folder.bytes(SNAPSHOT) > retentionBytes;
    }

    /** Empty if this process has neither written nor read the oldest snapshot. */
    private Optional<Boolean> isTooOld() {
        if (retentionMs == NO_LIMIT)
            return Optional.of(false);
        return folder.names(SNAPSHOT).stream().findFirst()
            .flatMap(name -> snapshots.contents.snapshotTime(end(name)))
            .map(time -> clock.milliseconds() - time > retentionMs);
    }

    private static long end(String snapshot) {
        return Long.parseLong(snapshot.substring(0, snapshot.indexOf('-')));
    }
}
