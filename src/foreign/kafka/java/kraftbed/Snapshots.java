package kraftbed;

import com.fasterxml.jackson.databind.JsonNode;

import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes the application's snapshots through the core, and reports the core's downloads and cleaning. The simulator
 * decides when a snapshot is due, and gives its records.
 */
final class Snapshots {
    final boolean isOn;
    private final Outputs outputs;
    private final Tasks tasks;
    /** Whether a snapshot leaves out the last record of a batch that has several (KAFKA-14619). */
    private final boolean isInsideBatch;
    /** A cure: a log that has lost its epochs in a truncation names the epoch of its last snapshot. */
    private final boolean hasEpochOfSnapshot;
    /** Another: a follower truncates the records of later epochs than that of the snapshot which it will download. */
    private final boolean truncatesFirst;
    /** Another: a snapshot that is still being written when the core installs a later one gets no name. */
    private final boolean dropsLate;
    /** Another: the core reads its voters again after a snapshot, which may have removed the committed ones. */
    private final boolean keepsVoters;
    /** The batches that were applied since the last snapshot, by their ends. */
    private final TreeMap<Long, Batch<byte[]>> applied = new TreeMap<>();
    /** The last snapshot that the core began to download. */
    private RawSnapshotWriter download;
    private long installedEnd;

    Snapshots(JsonNode settings, Tasks tasks, Outputs outputs) {
        this.outputs = outputs;
        this.tasks = tasks;
        isOn = settings.path("snapshots").asBoolean();
        hasEpochOfSnapshot = settings.path("epoch_from_snapshot").asBoolean();
        truncatesFirst = settings.path("truncate_before_download").asBoolean();
        dropsLate = settings.path("drop_late_snapshots").asBoolean();
        keepsVoters = settings.path("keep_committed_voters").asBoolean();
        isInsideBatch = settings.path("snapshots_inside_batches").asBoolean()
            && !settings.path("align_snapshots").asBoolean();
    }

    void onApplied(Batch<byte[]> batch) {
        if (isOn)
            applied.put(batch.lastOffset() + 1, batch);
    }

    /**
     * A controller takes a snapshot on another thread, and only logs a failure. So the core goes on before the file is
     * created, and again before it gets its name.
     */
    void take(KafkaRaftClient<byte[]> core, Voters voters, long batchEnd, List<byte[]> values) {
        Batch<byte[]> last = applied.get(batchEnd);
        applied.headMap(batchEnd).clear();
        long end = isInsideBatch && last.records().size() > 1 ? batchEnd - 1 : batchEnd;
        tasks.scheduleOnce("create-snapshot", () ->
            Versions.createSnapshot(core, end, last.epoch(), last.appendTimestamp()).ifPresent(writer -> {
                writer.append(values);
                tasks.scheduleOnce("freeze-snapshot", () -> {
                    try (writer) {
                        if (dropsLate && end < installedEnd)
                            return;
                        long size = writer.freeze();
                        if (keepsVoters)
                            voters.reread();
                        outputs.tell("snapshot", "event", "saved", "end", end, "epoch", last.epoch(), "size", size);
                    }
                });
            }));
    }

    /** Passes a call of the core on to its log, and reports the effect. */
    Object onCall(Object log, Method method, Object[] arguments) throws ReflectiveOperationException {
        String name = method.getName();
        if (name.equals("lastFetchedEpoch") && hasEpochOfSnapshot)
            return lastEpoch(log, method);
        Object result = method.invoke(log, arguments);
        if (name.equals("createNewSnapshotUnchecked"))
            return ((Optional<?>) result).map(writer -> beginDownload(log, (RawSnapshotWriter) writer));
        if (name.equals("truncateToLatestSnapshot") && (boolean) result) {
            installedEnd = download.snapshotId().offset();
            tell("installed", download);
        }
        if (name.equals("maybeClean") && (boolean) result)
            outputs.tell("cleaned", "start", Versions.callLog(log, "startOffset"));
        return result;
    }

    private static Object lastEpoch(Object log, Method lastFetchedEpoch) throws ReflectiveOperationException {
        try {
            return lastFetchedEpoch.invoke(log);
        } catch (InvocationTargetException noEpoch) {
            Optional<?> latest = (Optional<?>) Versions.callLog(log, "latestSnapshot");
            return ((RawSnapshotReader) latest.orElseThrow(() -> noEpoch)).snapshotId().epoch();
        }
    }

    private RawSnapshotWriter beginDownload(Object log, RawSnapshotWriter writer) {
        var id = writer.snapshotId();
        if (truncatesFirst && (int) Versions.callLog(log, "lastFetchedEpoch") > id.epoch())
            Versions.callLog(log, "truncateToEndOffset", id);
        download = writer;
        tell("downloading", writer);
        return Versions.implement(RawSnapshotWriter.class, (method, arguments) -> {
            if (method.getName().equals("freeze"))
                tell("installing", writer);
            if (method.getName().equals("close") && !writer.isFrozen())
                tell("abandoned", writer);
            return method.invoke(writer, arguments);
        });
    }

    private void tell(String event, RawSnapshotWriter writer) {
        var id = writer.snapshotId();
        Object[] fields = {"event", event, "end", id.offset(), "epoch", id.epoch(), "size", writer.sizeInBytes()};
        // A follower abandons its download in the middle of a change of role, where a view would mix two epochs.
        if (event.equals("abandoned"))
            outputs.writeObject("snapshot", fields);
        else
            outputs.tell("snapshot", fields);
    }
}
