package kraftbed.kafka.checks;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.HashMap;
import java.util.Map;
import kraftbed.kafka.common.release.Release;
import kraftbed.kafka.events.Partitions;
import kraftbed.kit.Always;
import kraftbed.kit.Around;
import kraftbed.kit.Faults;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.storage.internals.log.ProducerStateManager;

/**
 * Checks that a replica finds all records after a restart that it had synced before, also in the log of the metadata.
 *
 * <p>It compares the ends of logs, which retention and compaction do not lower. A truncation lowers what is owed. Only
 * a wiped disk or a damaged file excuses a loss.
 */
public final class SyncedRecords {
    private static final Always KEEPS = new Always("a restart keeps the records that the replica has synced");
    private static final String LOG = "org.apache.kafka.storage.internals.log.LocalLog.";
    private static final String OLD_LOG = "kafka.log.LocalLog.";

    /** By node and folder. A truncation replaces the entry, so that a sync which began before it does not count. */
    private final Map<Integer, Map<String, Synced>> logs = new HashMap<>();

    private static final class Synced {
        long end;
    }

    private SyncedRecords() { }

    public static void onEmptyDisk() {
        ownLogs().clear();
    }

    @Around({LOG + "flush", OLD_LOG + "flush"})
    public static Object flush(Invocation call) throws Throwable {
        Synced synced = ownLogs().get(folderOf(call.receiver()));
        long end = Math.min((long) call.arguments()[0], endOf(call.receiver()));
        call.proceed();
        if (synced != null) {
            synced.end = Math.max(synced.end, end);
        }
        return null;
    }

    @Around({LOG + "truncateTo", LOG + "truncateFullyAndStartAt", LOG + "renameDir", OLD_LOG + "truncateTo",
        OLD_LOG + "truncateFullyAndStartAt", OLD_LOG + "renameDir"})
    public static Object truncateOrRename(Invocation call) throws Throwable {
        Synced before = ownLogs().remove(folderOf(call.receiver()));
        long end = endOf(call.receiver());
        Object result = call.proceed();
        Partitions.onTruncated(call.receiver(), end, endOf(call.receiver()));
        if (before != null && !folderOf(call.receiver()).matches(".*-(delete|stray)")) {
            Synced after = new Synced();
            after.end = Math.min(before.end, endOf(call.receiver()));
            ownLogs().put(folderOf(call.receiver()), after);
        }
        return result;
    }

    @Around({"org.apache.kafka.storage.internals.log.LogLoader.load", "kafka.log.LogLoader.load"})
    public static Object load(Invocation call) throws Throwable {
        Object loaded = call.proceed();
        String folder = valueOf(call.receiver(), "dir").toString();
        Synced synced = ownLogs().computeIfAbsent(folder, it -> new Synced());
        Partitions.onLoaded(call.receiver(), endOf(loaded));
        KEEPS.check(endOf(loaded) >= synced.end || Faults.hasDamagedFile(),
            "%s was synced up to offset %d, and ends at offset %d after the restart", folder, synced.end,
            endOf(loaded));
        StableOffsets.onLoaded((ProducerStateManager) valueOf(call.receiver(), "producerStateManager"), endOf(loaded));
        return loaded;
    }

    private static long endOf(Object log) {
        return (long) valueOf(log, "nextOffsetMetadata", "messageOffset");
    }

    private static String folderOf(Object log) {
        return valueOf(log, Release.isAtLeast(4, 0) ? "dir" : "_dir").toString();
    }

    private static Map<String, Synced> ownLogs() {
        Node node = Node.current();
        return node.shared(SyncedRecords.class, SyncedRecords::new)
            .logs.computeIfAbsent(node.id(), id -> new HashMap<>());
    }
}
