package kraftbed.kafka.checks;

import java.util.HashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import kraftbed.kafka.causes.Exemption;
import kraftbed.kafka.causes.Scope;
import kraftbed.kit.Always;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;

/**
 * Checks that a replica finds all records after a restart that it had synced before, also in the log of the metadata.
 *
 * <p>It compares the ends of logs, which retention and compaction do not lower. A truncation lowers what is owed. Only
 * a wiped disk or a damaged file excuses a loss. {@link LogChanges} tells it what happens to each log.
 */
public final class SyncedRecords {
    private static final Always KEEPS = new Always("a restart keeps the records that the replica has synced");

    /** By node and folder. A truncation replaces the entry, so that a sync which began before it does not count. */
    private final Map<Integer, Map<String, Synced>> logs = new HashMap<>();

    private static final class Synced {
        long end;
    }

    private SyncedRecords() { }

    public static void onEmptyDisk() {
        ownLogs().clear();
    }

    /** Run the result when the sync up to this offset has ended. */
    static Runnable beginSync(String folder, long end) {
        Synced synced = ownLogs().get(folder);
        return () -> {
            if (synced != null) {
                synced.end = Math.max(synced.end, end);
            }
        };
    }

    /** Give the result the folder and the end of the log, when its truncation or its renaming has ended. */
    static ObjLongConsumer<String> beginChange(String folder) {
        Synced before = ownLogs().remove(folder);
        return (newFolder, end) -> {
            if (before != null && !newFolder.matches(".*-(delete|stray)")) {
                Synced after = new Synced();
                after.end = Math.min(before.end, end);
                ownLogs().put(newFolder, after);
            }
        };
    }

    static void onLoaded(String folder, long end) {
        Synced synced = ownLogs().computeIfAbsent(folder, it -> new Synced());
        KEEPS.check(end >= synced.end || Exemption.LOST_SYNCED_RECORDS.covers(Scope.NONE),
            "%s was synced up to offset %d, and ends at offset %d after the restart", folder, synced.end, end,
            Subject.partition(folder.substring(folder.lastIndexOf('/') + 1)));
    }

    private static Map<String, Synced> ownLogs() {
        Node node = Node.current();
        return node.shared(SyncedRecords.class, SyncedRecords::new)
            .logs.computeIfAbsent(node.id(), id -> new HashMap<>());
    }
}
