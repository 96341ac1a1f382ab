package kraftbed;

import kraftbed.Uses.Use;
import kraftbed.disk.Folder;

import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.apache.kafka.snapshot.SnapshotWriter;

import java.io.UncheckedIOException;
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
    private static final int LATE_MS_MAX = 2000;

    final boolean isOn;
    final Contents contents = new Contents();
    /** Runs before an install removes the segments, from which the simulator reads the batches that are applied. */
    Runnable beforeInstall = () -> { };
    private final Outputs outputs;
    private final Tasks tasks;
    private final Cures cures;
    private final Folder folder;
    private final Uses uses;
    /** Whether the application first asks for a snapshot that ends inside a batch (KAFKA-14619). */
    private final boolean isInsideBatch;
    /** The batches that were applied since the last snapshot, by their ends. */
    private final TreeMap<Long, Batch<byte[]>> applied = new TreeMap<>();
    /** The last snapshot that the core began to download. */
    private RawSnapshotWriter download;
    private long installedEnd;
    private boolean hasFrozenAfterInstall;
    private int writers;
    private boolean isLate;

    Snapshots(Start start, Tasks tasks, Folder folder, Outputs outputs, Cures cures, Uses uses,
        SplittableRandom random) {
        this.folder = folder;
        this.uses = uses;
        this.outputs = outputs;
        this.cures = cures;
        this.tasks = tasks;
        isOn = start.isOn("snapshots");
        boolean isDrawn = start.randomFaultsMs() > 0 && random.nextInt(4) == 0;
        isInsideBatch = isOn && start.numberOrDrawn("snapshots_inside_batches", isDrawn ? 1 : 0) != 0;
    }

    void onApplied(Batch<byte[]> batch) {
        if (isOn)
            applied.put(batch.lastOffset() + 1, batch);
    }

    /**
     * A controller takes a snapshot on another thread. So the core goes on before the file is created, and again
     * before it gets its name.
     */
    void take(KafkaRaftClient<byte[]> core, Voters voters, long batchEnd, List<byte[]> values) {
        Batch<byte[]> last = applied.get(batchEnd);
        applied.headMap(batchEnd).clear();
        // No snapshot overtakes a late one.
        if (isLate)
            return;
        isLate = uses.draw(Use.LATE_SNAPSHOTS, 4);
        if (isLate) {
            schedule("create-snapshot", uses.random.nextInt(LATE_MS_MAX), () -> {
                isLate = false;
                write(core, voters, last, values);
            });
        } else {
            schedule("create-snapshot", 0, () -> write(core, voters, last, values));
        }
    }

    boolean hasFrozenAfterInstall() {
        return hasFrozenAfterInstall;
    }

    /** The number of the application's unfinished snapshots. */
    int writers() {
        return writers;
    }

    private void schedule(String name, int delayMs, Runnable work) {
        tasks.scheduleOnce(name, () -> {
            try {
                work.run();
            } catch (RuntimeException fault) {
                Contract.check(false, "a snapshot of committed records can be written", "%s", fault);
            }
        }, delayMs);
    }

    private void write(KafkaRaftClient<byte[]> core, Voters voters, Batch<byte[]> last, List<byte[]> values) {
        if (uses.draw(Use.FAILED_SNAPSHOTS, 2))
            create(core, last).ifPresent(writer -> fail(writer, values));
        var created = create(core, last);
        Contract.check(created.isPresent() || last.lastOffset() < installedEnd, "a committed batch can end a snapshot",
            "createSnapshot gives no writer for the batch at offset %d", last.baseOffset());
        created.ifPresent(writer -> {
            writers++;
            writer.append(values);
            contents.onSnapshot(writer.lastContainedLogOffset() + 1, last.appendTimestamp(), values);
            schedule("freeze-snapshot", 0, () -> freeze(core, voters, writer));
        });
    }

    private void freeze(KafkaRaftClient<byte[]> core, Voters voters, SnapshotWriter<byte[]> writer) {
        long end = writer.lastContainedLogOffset() + 1;
        int epoch = writer.lastContainedLogEpoch();
        writers--;
        try (writer) {
            if (cures.has(Cure.DROP_LATE_SNAPSHOTS) && end < installedEnd) {
                cures.report(Cure.DROP_LATE_SNAPSHOTS, "late_snapshot_stays_below_start",
                    "keep a snapshot that ends below the start of its log");
                return;
            }
            boolean mayDropVoters = cures.has(Cure.KEEP_COMMITTED_VOTERS) && voters.mayChangeAt(end);
            long size = writer.freeze();
            hasFrozenAfterInstall |= end < installedEnd;
            Contract.checkEqual("freeze returns the size of the snapshot", size,
                folder.bytes(String.format("%020d-%010d.checkpoint", end, epoch)));
            Contract.check(core.latestSnapshotId().filter(id -> id.offset() >= end).isPresent(),
                "latestSnapshotId counts a frozen snapshot", "it is %s, below %d", core.latestSnapshotId(), end);
            if (mayDropVoters && voters.areKnownOnlyFrom(end) && voters.tryReadAgain())
                cures.report(Cure.KEEP_COMMITTED_VOTERS, "snapshot_drops_committed_voters",
                    "forget its committed voters for an uncommitted record");
            outputs.tell("snapshot", "event", "saved", "end", end, "epoch", epoch, "size", size);
        }
    }

    /** Closes the writer without a freeze, or after one on a full disk. A controller goes on after both. */
    private void fail(SnapshotWriter<byte[]> writer, List<byte[]> values) {
        try (writer) {
            writer.append(values);
            if (uses.random.nextBoolean())
                folder.whileFull(() -> Contract.check(false, "freeze fails on a full disk", "it returns %d",
                    writer.freeze()));
        } catch (UncheckedIOException full) {
            Contract.check(!writer.isFrozen(), "a snapshot whose write failed is not frozen", "isFrozen is true");
        }
    }

    private Optional<SnapshotWriter<byte[]>> create(KafkaRaftClient<byte[]> core, Batch<byte[]> last) {
        if (isInsideBatch && last.records().size() > 1) {
            try {
                var inside = Versions.createSnapshot(core, last.lastOffset(), last.epoch(), last.appendTimestamp());
                if (inside.isEmpty() || !cures.has(Cure.ALIGN_SNAPSHOTS) || Versions.HAS_PRE_VOTE)
                    return inside;
                inside.get().close();
                cures.report(Cure.ALIGN_SNAPSHOTS, "snapshot_inside_batch", "accept a snapshot that ends in a batch");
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
