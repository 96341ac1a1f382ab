package kraftbed;

import kraftbed.disk.Folder;

import org.apache.kafka.common.TopicPartition;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;

/** Kafka's own log and quorum-state on the node's simulated disk, with the cures that concern them. */
final class Storage {
    /** The least that a user can set. Segments of a short run end by their age, and not by their size. */
    static final int SEGMENT_BYTES = 8 << 20;
    /** The default of metadata.log.segment.ms, a week. */
    static final long SEGMENT_MS_DEFAULT = 604_800_000;
    static final TopicPartition PARTITION = new TopicPartition("__cluster_metadata", 0);

    final Tasks tasks;
    final ElectionFile elections;
    final Snapshots snapshots;
    final FileChecks checks;
    /** Kafka's RaftLog, which is called ReplicatedLog before 4.3. */
    final Object log;
    /** Those of the core, from its construction on. */
    Voters voters;
    private final Folder folder;
    private final Cures cures;
    private final DiskCures diskCures;
    private final LogCures cured;
    private boolean endsWithAppend;
    private boolean hasInstalled;

    /** Recovers the log from the files of the message. */
    Storage(Start start, Clock clock, Random random, Outputs outputs, Cures cures, Uses uses,
        SplittableRandom situations) {
        this.cures = cures;
        folder = new Folder(start.files, outputs::tell);
        diskCures = new DiskCures(cures, folder);
        folder.watcher = diskCures;
        diskCures.beforeRecovery(start.unsyncedFiles, start.hasUnsyncedNames);
        enter();
        tasks = new Tasks(clock, random, uses);
        diskCures.tasks = tasks;
        snapshots = new Snapshots(start, tasks, folder, outputs, cures, uses, situations);
        checks = new FileChecks(start, folder, snapshots, clock);
        elections = new ElectionFile(cures);
        long segmentMs = random.nextBoolean() ? SEGMENT_MS_DEFAULT : 500 + random.nextInt(5000);
        Object kafkas = Versions.log(start.node, start.numberOrDrawn("segment_ms", segmentMs),
            checks.retentionBytes, checks.retentionMs, clock, tasks);
        if (cures.has(Cure.REPEAT_INSTALL))
            diskCures.endBeforeInstall().ifPresent(end -> repeatInstall(kafkas, end));
        cured = new LogCures(cures, kafkas, outputs, () -> voters);
        log = Versions.asLog((method, values) -> snapshots.afterCall(kafkas, method, call(method, values)));
    }

    /** Must be called before any code of Kafka's runs for this node. */
    void enter() {
        folder.enter();
    }

    /** The core of a controller is initialized. Its first message may name the end of its log. */
    void syncRecovered() {
        if (!cures.has(Cure.SYNC_ON_START) || !diskCures.hasUnsyncedRecords())
            return;
        Versions.callLog(log, "flush", true);
        cures.report(Cure.SYNC_ON_START, "restarted_voter_vouches_for_unsynced_records",
            "report records that its last process has not synced");
    }

    /** In the order of Kafka's RaftManager. */
    void close() throws Exception {
        tasks.shutdown();
        ((AutoCloseable) log).close();
    }

    boolean hasSnapshot() {
        return ((Optional<?>) Versions.callLog(log, "latestSnapshotId")).isPresent();
    }

    /** Whether the last change of the log's end was an append of this process. */
    boolean endsWithAppend() {
        return endsWithAppend;
    }

    boolean hasInstalled() {
        return hasInstalled;
    }

    /** Without the empty segment, Kafka sees that the snapshot is ahead of the log. */
    private void repeatInstall(Object kafkas, long oldEnd) {
        cures.report(Cure.REPEAT_INSTALL, "install_leaves_hole", "start with a hole in its log");
        Versions.callLog(kafkas, "truncateTo", oldEnd);
        Versions.callLog(kafkas, "truncateToLatestSnapshot");
    }

    private Object call(Method method, Object[] arguments) throws ReflectiveOperationException {
        String name = method.getName();
        if (name.equals("maybeClean"))
            checks.beforeCleaning();
        Object result = cured.call(method, arguments);
        hasInstalled |= name.equals("truncateToLatestSnapshot");
        switch (name) {
            case "appendAsLeader", "appendAsFollower" -> endsWithAppend = true;
            // A cure may truncate before a download.
            case "truncateToEndOffset", "createNewSnapshotUnchecked", "initializeLeaderEpoch" -> endsWithAppend = false;
            case "maybeClean" -> {
                if ((boolean) result)
                    checks.onCleaned();
                checks.afterCleaning((long) Versions.callLog(log, "startOffset"));
            }
            default -> { }
        }
        return result;
    }
}
