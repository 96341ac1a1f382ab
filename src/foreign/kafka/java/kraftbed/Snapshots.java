package kraftbed;

import com.fasterxml.jackson.databind.JsonNode;

import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.snapshot.RawSnapshotWriter;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;

/**
 * Writes the application's snapshots through the core, and reports the core's downloads and cleaning. The simulator
 * decides when a snapshot is due, and gives its records.
 */
final class Snapshots {
    private final Outputs outputs;
    private final Tasks tasks;
    /** Whether a snapshot leaves out the last record of a batch that has several (KAFKA-14619). */
    private final boolean isInsideBatch;
    /** The last snapshot that the core began to download. */
    private RawSnapshotWriter download;

    Snapshots(JsonNode settings, Tasks tasks, Outputs outputs) {
        this.outputs = outputs;
        this.tasks = tasks;
        isInsideBatch = settings.path("snapshots_inside_batches").asBoolean()
            && !settings.path("align_snapshots").asBoolean();
    }

    /**
     * Takes a snapshot that ends with this batch. A controller does that on another thread, and only logs a failure. So
     * the core goes on before the file is created, and again before it gets its name.
     */
    void take(KafkaRaftClient<byte[]> core, Batch<byte[]> last, List<byte[]> values) {
        long end = isInsideBatch && last.records().size() > 1 ? last.lastOffset() : last.lastOffset() + 1;
        tasks.scheduleOnce("create-snapshot", () ->
            Versions.createSnapshot(core, end, last.epoch(), last.appendTimestamp()).ifPresent(writer -> {
                writer.append(values);
                tasks.scheduleOnce("freeze-snapshot", () -> {
                    try (writer) {
                        long size = writer.freeze();
                        outputs.tell("snapshot", "event", "saved", "end", end, "epoch", last.epoch(), "size", size);
                    }
                });
            }));
    }

    /** Passes a call of the core on to its log, and reports the effect. */
    Object callLog(Object log, Method method, Object[] arguments) throws ReflectiveOperationException {
        Object result = method.invoke(log, arguments);
        String name = method.getName();
        if (name.equals("createNewSnapshotUnchecked"))
            return ((Optional<?>) result).map(writer -> watch((RawSnapshotWriter) writer));
        if (name.equals("truncateToLatestSnapshot") && (boolean) result)
            tell("installed", download);
        if (name.equals("maybeClean") && (boolean) result)
            outputs.tell("cleaned", "start", Versions.startOffset(log));
        return result;
    }

    private RawSnapshotWriter watch(RawSnapshotWriter writer) {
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
        outputs.tell("snapshot", "event", event, "end", id.offset(), "epoch", id.epoch(), "size", writer.sizeInBytes());
    }
}
