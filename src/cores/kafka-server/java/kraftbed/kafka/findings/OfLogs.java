package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.DISK_ERROR_IN_RECOVERY_EMPTIES_SEGMENT;
import static kraftbed.kafka.common.findings.Finding.DUPLICATE_CHECKPOINT_STOPS_CLEANER;
import static kraftbed.kafka.common.findings.Finding.FETCHED_BATCHES_OVERFILL_INDEX;
import static kraftbed.kafka.common.findings.Finding.REMOTE_PRODUCER_SNAPSHOT_IS_DELETED;
import static kraftbed.kafka.common.findings.Finding.RETRY_AFTER_RESTART_IS_DUPLICATED;
import static kraftbed.kafka.common.findings.Finding.SHORTER_REMOTE_SEGMENT_HIDES_RECORDS;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import kraftbed.kit.Around;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.storage.internals.log.AbstractIndex;
import org.apache.kafka.storage.internals.log.BatchMetadata;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.apache.kafka.storage.internals.log.ProducerStateManager;

/** The workarounds for findings in the recovery, indexes and cleaning of logs, and in the state of their producers. */
public final class OfLogs {
    private static final int BATCHES_RETAINED = 5;

    /** What the fix adds to a snapshot: the batch before each retained batch. */
    private final Map<Batch, BatchMetadata> earlier = new HashMap<>();
    /** The nodes that have loaded a batch from a snapshot, as its producer's only one. */
    private final Map<Batch, Set<Integer>> loadedBy = new HashMap<>();

    private record Batch(long producer, short epoch, BatchMetadata metadata) {
        Batch(ProducerStateEntry entry, BatchMetadata metadata) {
            this(entry.producerId(), entry.producerEpoch(), metadata);
        }
    }

    private OfLogs() { }

    @Around("org.apache.kafka.storage.internals.log.ProducerStateManager.takeSnapshot")
    public static Object takeSnapshot(Invocation call) throws Throwable {
        for (ProducerStateEntry entry : ((ProducerStateManager) call.receiver()).activeProducers().values()) {
            List<BatchMetadata> batches = List.copyOf(entry.batchMetadata());
            for (int i = 1; i < batches.size(); i++) {
                ofRun().earlier.put(new Batch(entry, batches.get(i)), batches.get(i - 1));
            }
        }
        return call.proceed();
    }

    @Around("org.apache.kafka.storage.internals.log.ProducerStateManager.loadProducerEntry")
    public static Object loadProducerEntry(Invocation call) throws Throwable {
        var entry = (ProducerStateEntry) call.arguments()[0];
        entry.batchMetadata().forEach(batch ->
            ofRun().loadedBy.computeIfAbsent(new Batch(entry, batch), it -> new HashSet<>()).add(Node.current().id()));
        return call.proceed();
    }

    /** Gives a producer's state back the batches that its snapshot has dropped, when one of them is retried. */
    @Around("org.apache.kafka.storage.internals.log.ProducerStateEntry.findDuplicateBatch")
    @SuppressWarnings("unchecked")
    public static Object findDuplicateBatch(Invocation call) throws Throwable {
        var entry = (ProducerStateEntry) call.receiver();
        var retained = (Deque<BatchMetadata>) valueOf(entry, "batchMetadata");
        Batch oldest = new Batch(entry, retained.peekFirst());
        if (ofRun().loadedBy.getOrDefault(oldest, Set.of()).contains(Node.current().id())) {
            List<BatchMetadata> dropped = Stream
                .iterate(ofRun().earlier.get(oldest), Objects::nonNull, it -> ofRun().earlier.get(new Batch(entry, it)))
                .limit(Math.max(0, BATCHES_RETAINED - retained.size())).toList();
            int sequence = (int) call(call.arguments()[0], "baseSequence");
            if (dropped.stream().anyMatch(batch -> batch.firstSeq() == sequence)
                && RETRY_AFTER_RESTART_IS_DUPLICATED.acts("refuse the retry of a batch that its snapshot lacks")) {
                dropped.forEach(retained::addFirst);
            }
        }
        return call.proceed();
    }

    /** The fetched snapshot has replaced the file of an empty one. Kafka would delete that file with the empty one. */
    @Intercepts
    public static void truncateFullyAndReloadSnapshots(ProducerStateManager producers) throws IOException {
        var snapshots = (Map<?, ?>) valueOf(producers, "snapshots");
        if (snapshots.containsKey(producers.mapEndOffset())
            && REMOTE_PRODUCER_SNAPSHOT_IS_DELETED.acts("delete the producer snapshot from the remote tier")) {
            snapshots.remove(producers.mapEndOffset());
        }
        producers.truncateFullyAndReloadSnapshots();
    }

    /** A copy that ends below the highest copied offset adds no record, so that copy stays unreferenced. */
    @Around("org.apache.kafka.server.log.remote.metadata.storage.RemoteLogLeaderEpochState"
        + ".handleSegmentWithCopySegmentFinishedState")
    public static Object finishCopy(Invocation call) throws Throwable {
        boolean isCovered = valueOf(call.receiver(), "highestLogOffset") instanceof Long highest
            && (long) call.arguments()[2] < highest;
        return isCovered && SHORTER_REMOTE_SEGMENT_HIDES_RECORDS.acts("hide a remote segment behind a shorter one")
            ? null : call.proceed();
    }

    /** Carries a disk error past the handler in {@code recoverLog}, which takes it for a corrupt segment. */
    @Around(value = "org.apache.kafka.storage.internals.log.LogLoader.recoverSegment", isOptional = true)
    public static Object recoverSegment(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (IOException e) {
            boolean isRecovery =
                Arrays.stream(e.getStackTrace()).anyMatch(it -> it.getMethodName().equals("recoverLog"));
            throw isRecovery && DISK_ERROR_IN_RECOVERY_EMPTIES_SEGMENT.acts("empty a segment after a disk error")
                ? new UncheckedIOException(e) : e;
        }
    }

    @Around(value = "org.apache.kafka.storage.internals.log.LogLoader.recoverLog", isOptional = true)
    public static Object recoverLog(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** An index is sparse, so it may lack the entries of the last batches. The next append rolls the segment. */
    @Around({"org.apache.kafka.storage.internals.log.OffsetIndex.append",
        "org.apache.kafka.storage.internals.log.TimeIndex.maybeAppend"})
    public static Object appendToIndex(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (IllegalArgumentException e) {
            if (((AbstractIndex) call.receiver()).isFull()
                && FETCHED_BATCHES_OVERFILL_INDEX.acts("fail a partition with a full index")) {
                return null;
            }
            throw e;
        }
    }

    /** Takes the lower one of two checkpoints. */
    @Around(value = "org.apache.kafka.storage.internals.log.LogCleanerManager.allCleanerCheckpoints", isOptional = true)
    public static Object allCleanerCheckpoints(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (IllegalStateException e) {
            if (!e.toString().contains("Duplicate key")
                || !DUPLICATE_CHECKPOINT_STOPS_CLEANER.acts("lose its cleaner thread")) {
                throw e;
            }
            Map<Object, Long> merged = new HashMap<>();
            for (Object file : ((Map<?, ?>) valueOf(call.receiver(), "checkpoints")).values()) {
                ((Map<?, ?>) call(file, "read"))
                    .forEach((partition, offset) -> merged.merge(partition, (Long) offset, Math::min));
            }
            return merged;
        }
    }

    private static OfLogs ofRun() {
        return Node.current().shared(OfLogs.class, OfLogs::new);
    }
}
