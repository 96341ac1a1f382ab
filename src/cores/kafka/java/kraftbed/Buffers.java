package kraftbed;

import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.internals.BatchMemoryPool;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * The buffers in which a leader writes its batches: Kafka's own pool, one for each node. Nodes that shared a pool would depend on each
 * other, because Kafka reads a buffer after its release:
 *
 * <ol>
 * <li>The leader appends a batch to the log and releases its buffer, which then takes the next batch.
 * <li>The first batch is committed, and Kafka looks in the buffer for the time at which it was appended.
 * <li>If the next batch is longer, Kafka finds no whole batch there and fails with a NullPointerException, which its future swallows.
 * <li>So the listener gets the first batch from the log instead, together with all others that are committed.
 * </ol>
 */
final class Buffers implements MemoryPool {
    /** Kafka's are of 8 MiB. A batch that outgrows its buffer gets a larger one, which does not return to the pool. */
    private static final int BYTES = 1 << 20;
    /** As many as Kafka keeps. */
    private static final int KEPT_MAX = 5;

    private final MemoryPool pool = new BatchMemoryPool(KEPT_MAX, BYTES);
    private final Set<ByteBuffer> lent = Collections.newSetFromMap(new IdentityHashMap<>());
    /** Those of them that must be released when their user ends. */
    private final Set<ByteBuffer> owed = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The batch of this buffer is empty, and Kafka releases only batches with records. */
    void excuse(ByteBuffer buffer) {
        owed.remove(buffer);
    }

    /** The node neither leads nor writes a snapshot. */
    void checkReleased() {
        Contract.check(owed.isEmpty(), "buffers return to their pool", "%d of them are missing", owed.size());
    }

    @Override public ByteBuffer tryAllocate(int bytes) {
        if (bytes > KafkaRaftClient.MAX_BATCH_SIZE_BYTES)
            throw new IllegalArgumentException("a batch of " + bytes + " bytes");
        ByteBuffer buffer = pool.tryAllocate(Math.min(bytes, BYTES));
        lent.add(buffer);
        owed.add(buffer);
        return buffer;
    }

    @Override public void release(ByteBuffer buffer) {
        Contract.check(lent.remove(buffer), "a buffer is released once", "the pool has not lent this one");
        owed.remove(buffer);
        pool.release(buffer);
    }

    @Override public long size() {
        return pool.size();
    }

    @Override public long availableMemory() {
        return pool.availableMemory();
    }

    @Override public boolean isOutOfMemory() {
        return pool.isOutOfMemory();
    }
}
