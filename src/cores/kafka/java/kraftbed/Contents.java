package kraftbed;

import org.apache.kafka.raft.Batch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * The batches and snapshots that a process has seen. Each must be the same at every later sight: for every listener,
 * and from memory as from the disk. The time of a batch is left out, because every release has KAFKA-20913.
 */
final class Contents {
    private record SeenBatch(long firstOffset, long lastOffset, int epoch, int bytes, long checksum) { }

    private record SeenSnapshot(long end, long time, long checksum) { }

    private final Map<Long, SeenBatch> batches = new HashMap<>();
    private final Map<Long, SeenSnapshot> snapshots = new HashMap<>();

    void onBatch(Batch<byte[]> batch) {
        var seen = new SeenBatch(batch.baseOffset(), batch.lastOffset(), batch.epoch(), batch.sizeInBytes(),
            checksum(batch.records()));
        SeenBatch first = batches.putIfAbsent(batch.baseOffset(), seen);
        if (first != null)
            Contract.checkEqual("all listeners get the same batches", seen, first);
    }

    void onSnapshot(long end, long time, List<byte[]> values) {
        var seen = new SeenSnapshot(end, time, checksum(values));
        SeenSnapshot first = snapshots.putIfAbsent(end, seen);
        if (first != null)
            Contract.checkEqual("a snapshot is read as it was written", seen, first);
    }

    /** The time of the last record of the snapshot with this end. */
    Optional<Long> snapshotTime(long end) {
        return Optional.ofNullable(snapshots.get(end)).map(SeenSnapshot::time);
    }

    private static long checksum(List<byte[]> values) {
        CRC32 sum = new CRC32();
        values.forEach(sum::update);
        return sum.getValue();
    }
}
