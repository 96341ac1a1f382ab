package kraftbed;

import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.apache.kafka.snapshot.SnapshotWriter;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Writes the application's snapshots through the core, and reports the core's downloads and cleaning. The simulator
 * decides when a snapshot is due, and gives its records.
 */
final class Snapshots {
    final boolean isOn;
    /** Runs before an install removes the segments, from which the simulator reads the batches that are applied. */
    Runnable beforeInstall = () -> { };
    private final Outputs outputs;
    private final Tasks tasks;
    private final Cures cures;
    /** Whether the application first asks for a snapshot that ends inside a batch (KAFKA-14619). */
    private final boolean isInsideBatch;
    /** The batches that were applied since the last snapshot, by their ends. */
    private final TreeMap<Long, Batch<byte[]>> applied = new TreeMap<>();
    /** The last snapshot that the core began to download. */
    private RawSnapshotWriter download;
    private long installedEnd;

    Snapshots(Message start, Tasks tasks, Outputs outputs, Cures cures, SplittableRandom random) {
        this.outputs = outputs;
        this.cures = cures;
        this.tasks = tasks;
        isOn = start.settings.path("snapshots").asBoolean();
        boolean isDrawn = start.randomFaultsMs() > 0 && random.nextInt(4) == 0;
        isInsideBatch = start.settings.path("snapshots_inside_batches").asBoolean(isDrawn)
            && !cures.has(Cure.ALIGN_SNAPSHOTS);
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
        tasks.scheduleOnce("create-snapshot", () ->
            create(core, last).ifPresent(writer -> {
                long end = writer.lastContainedLogOffset() + 1;
                writer.append(values);
                tasks.scheduleOnce("freeze-snapshot", () -> {
                    try (writer) {
                        if (cures.has(Cure.DROP_LATE_SNAPSHOTS) && end < installedEnd)
                            return;
                        long size = writer.freeze();
                        if (cures.has(Cure.KEEP_COMMITTED_VOTERS))
                            voters.restoreBelow(end);
                        outputs.tell("snapshot", "event", "saved", "end", end, "epoch", last.epoch(), "size", size);
                    }
                });
            }));
    }

    private Optional<SnapshotWriter<byte[]>> create(KafkaRaftClient<byte[]> core, Batch<byte[]> last) {
        if (isInsideBatch && last.records().size() > 1) {
            try {
                return Versions.createSnapshot(core, last.lastOffset(), last.epoch(), last.appendTimestamp());
            } catch (IllegalArgumentException refusal) {
                // The core is right, and the run still needs its snapshot.
            }
        }
        return Versions.createSnapshot(core, last.lastOffset() + 1, last.epoch(), last.appendTimestamp());
    }

    /** Reports the effect of a call of the core on its log. Returns the result that the core gets. */
    Object afterCall(Object log, Method method, Object result) {
        if (!isOn)
            return result;
        String name = method.getName();
        if (name.equals("createNewSnapshotUnchecked"))
            return ((Optional<?>) result).map(writer -> beginDownload((RawSnapshotWriter) writer));
        if (name.equals("truncateToLatestSnapshot") && (boolean) result) {
            installedEnd = download.snapshotId().offset();
            tell("installed", download);
        }
        if (name.equals("maybeClean") && (boolean) result)
            outputs.tell("cleaned", "start", Versions.callLog(log, "startOffset"));
        return result;
    }

    private RawSnapshotWriter beginDownload(RawSnapshotWriter writer) {
        download = writer;
        tell("downloading", writer);
        return Versions.implement(RawSnapshotWriter.class, (method, arguments) -> {
            if (method.getName().equals("freeze")) {
                beforeInstall.run();
                tell("installing", writer);
            }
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
