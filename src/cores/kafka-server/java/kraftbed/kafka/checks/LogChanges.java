package kraftbed.kafka.checks;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.function.ObjLongConsumer;
import kraftbed.kafka.common.release.Release;
import kraftbed.kafka.events.Partitions;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.storage.internals.log.ProducerStateManager;

/** Passes the syncs, truncations, renamings and loads of Kafka's logs to the checks, and to the story. */
public final class LogChanges {
    private static final String LOG = "org.apache.kafka.storage.internals.log.LocalLog.";
    private static final String OLD_LOG = "kafka.log.LocalLog.";

    private LogChanges() { }

    @Around({LOG + "flush", OLD_LOG + "flush"})
    public static Object flush(Invocation call) throws Throwable {
        long end = Math.min((long) call.arguments()[0], endOf(call.receiver()));
        Runnable onSynced = SyncedRecords.beginSync(folderOf(call.receiver()), end);
        call.proceed();
        onSynced.run();
        return null;
    }

    @Around({LOG + "truncateTo", LOG + "truncateFullyAndStartAt", LOG + "renameDir", OLD_LOG + "truncateTo",
        OLD_LOG + "truncateFullyAndStartAt", OLD_LOG + "renameDir"})
    public static Object truncateOrRename(Invocation call) throws Throwable {
        ObjLongConsumer<String> onChanged = SyncedRecords.beginChange(folderOf(call.receiver()));
        long end = endOf(call.receiver());
        Object result = call.proceed();
        Partitions.onTruncated(call.receiver(), end, endOf(call.receiver()));
        onChanged.accept(folderOf(call.receiver()), endOf(call.receiver()));
        return result;
    }

    @Around({"org.apache.kafka.storage.internals.log.LogLoader.load", "kafka.log.LogLoader.load"})
    public static Object load(Invocation call) throws Throwable {
        Object loaded = call.proceed();
        Partitions.onLoaded(call.receiver(), endOf(loaded));
        SyncedRecords.onLoaded(valueOf(call.receiver(), "dir").toString(), endOf(loaded));
        StableOffsets.onLoaded((ProducerStateManager) valueOf(call.receiver(), "producerStateManager"), endOf(loaded));
        return loaded;
    }

    private static long endOf(Object log) {
        return (long) valueOf(log, "nextOffsetMetadata", "messageOffset");
    }

    private static String folderOf(Object log) {
        return valueOf(log, Release.isAtLeast(4, 0) ? "dir" : "_dir").toString();
    }
}
