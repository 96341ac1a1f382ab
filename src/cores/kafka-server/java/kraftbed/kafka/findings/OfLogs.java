package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.DISK_ERROR_IN_RECOVERY_EMPTIES_SEGMENT;
import static kraftbed.kafka.common.findings.Finding.DUPLICATE_CHECKPOINT_STOPS_CLEANER;
import static kraftbed.kafka.common.findings.Finding.RETRY_AFTER_RESTART_IS_DUPLICATED;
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
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.storage.internals.log.BatchMetadata;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.apache.kafka.storage.internals.log.ProducerStateManager;

/** The workarounds for findings in the recovery and cleaning of logs, and in the state of their producers. */
public final class OfLogs {
    private static final int BATCHES_RETAINED = 5;
    /** The batches that this process has loaded from snapshots. */
    private static final Set<Batch> LOADED = new HashSet<>();

    /** What the fix adds to a snapshot: the batch before each retained batch. */
    private final Map<Batch, BatchMetadata> earlier = new HashMap<>();

    private record Batch(long producer, short epoch, BatchMetadata metadata) {
        Batch(ProducerStateEntry entry, BatchMetadata metadata) {
            this(entry.producerId(), entry.producerEpoch(), metadata);
        }
    }

    @SuppressWarnings("serial")
    private static final class DiskError extends UncheckedIOException {
        DiskError(IOException cause) {
            super(cause);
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
        entry.batchMetadata().forEach(batch -> LOADED.add(new Batch(entry, batch)));
        return call.proceed();
    }

    /** Gives a producer's state back the batches that its snapshot has dropped, when one of them is retried. */
    @Around("org.apache.kafka.storage.internals.log.ProducerStateEntry.findDuplicateBatch")
    @SuppressWarnings("unchecked")
    public static Object findDuplicateBatch(Invocation call) throws Throwable {
        var entry = (ProducerStateEntry) call.receiver();
        var retained = (Deque<BatchMetadata>) valueOf(entry, "batchMetadata");
        Batch oldest = new Batch(entry, retained.peekFirst());
        if (LOADED.contains(oldest) && (short) call(call.arguments()[0], "producerEpoch") == oldest.epoch) {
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

    /** Carries a disk error past the handler in {@code recoverLog}, which takes it for a corrupt segment. */
    @Around(value = "org.apache.kafka.storage.internals.log.LogLoader.recoverSegment", isOptional = true)
    public static Object recoverSegment(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (IOException e) {
            boolean isRecovery =
                Arrays.stream(e.getStackTrace()).anyMatch(it -> it.getMethodName().equals("recoverLog"));
            throw isRecovery && DISK_ERROR_IN_RECOVERY_EMPTIES_SEGMENT.acts("empty a segment after a disk error")
                ? new DiskError(e) : e;
        }
    }

    @Around(value = "org.apache.kafka.storage.internals.log.LogLoader.recoverLog", isOptional = true)
    public static Object recoverLog(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (DiskError e) {
            throw e.getCause();
        }
    }

    /** Of two checkpoints for one partition, takes the one in the folder that has the log. */
    @Around(value = "org.apache.kafka.storage.internals.log.LogCleanerManager.allCleanerCheckpoints", isOptional = true)
    public static Object allCleanerCheckpoints(Invocation call) throws Throwable {
        // The files must stay as Kafka has read them.
        var lock = (Lock) valueOf(call.receiver(), "lock");
        lock.lock();
        try {
            return call.proceed();
        } catch (IllegalStateException e) {
            var logs = (Map<?, ?>) valueOf(call.receiver(), "logs");
            Map<Object, Object> merged = new HashMap<>();
            boolean hasDuplicate = false;
            for (var folder : ((Map<?, ?>) valueOf(call.receiver(), "checkpoints")).entrySet()) {
                for (var checkpoint : ((Map<?, ?>) call(folder.getValue(), "read")).entrySet()) {
                    hasDuplicate |= merged.putIfAbsent(checkpoint.getKey(), checkpoint.getValue()) != null;
                    Object log = logs.get(checkpoint.getKey());
                    if (log != null && call(log, "parentDirFile").equals(folder.getKey())) {
                        merged.put(checkpoint.getKey(), checkpoint.getValue());
                    }
                }
            }
            if (hasDuplicate && DUPLICATE_CHECKPOINT_STOPS_CLEANER.acts("lose its cleaner thread")) {
                return merged;
            }
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private static OfLogs ofRun() {
        return Node.current().shared(OfLogs.class, OfLogs::new);
    }
}
