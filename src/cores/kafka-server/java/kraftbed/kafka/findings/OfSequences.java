package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.FIRST_BATCH_IS_OVERTAKEN;
import static kraftbed.kafka.common.findings.Finding.LAST_EPOCH_DROPS_PRODUCER_ID;
import static kraftbed.kafka.common.findings.Finding.SEQUENCE_OVERFLOW_REORDERS_BATCHES;
import static kraftbed.kafka.common.findings.Finding.SPLIT_OVERFLOWS_SEQUENCE;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import kraftbed.kafka.common.findings.OfClients;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.clients.producer.internals.ProducerBatch;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.clients.producer.internals.TransactionManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;

/** The workarounds for findings in which the sequence numbers of an idempotent producer do not keep its order. */
public final class OfSequences {
    private static final Comparator<ProducerBatch> ACROSS_OVERFLOW = Comparator.comparingLong(ProducerBatch::producerId)
        .thenComparingInt(ProducerBatch::producerEpoch)
        .thenComparing(ProducerBatch::baseSequence, OfSequences::compare);

    /** The state that each producer keeps for a partition. */
    private final Map<Writer, Object> entries = new HashMap<>();

    private record Writer(long producer, Object partition) { }

    private OfSequences() { }

    @Around("org.apache.kafka.clients.producer.internals.TransactionManager.addInFlightBatch")
    public static Object addInFlightBatch(Invocation call) throws Throwable {
        call.proceed();
        var batch = (ProducerBatch) call.arguments()[0];
        Object partition = valueOf(batch, "topicPartition");
        ofRun().entries.put(new Writer(batch.producerId(), partition), OfClients.entryOf(call.receiver(), partition));
        return null;
    }

    /**
     * Lets a leader that does not know a producer wait for that producer's first open batch. The fix in {@link
     * #isMuted} covers neither a transactional producer, nor a leader that has forgotten the producer.
     */
    @Around("org.apache.kafka.storage.internals.log.ProducerAppendInfo.checkSequence")
    public static Object checkSequence(Invocation call) throws Throwable {
        call.proceed();
        var known = (ProducerStateEntry) valueOf(call.receiver(), "currentEntry");
        Object entry = known.producerEpoch() >= 0 ? null
            : ofRun().entries.get(new Writer(known.producerId(), valueOf(call.receiver(), "topicPartition")));
        if (entry != null && OfClients.batchesOf(entry).stream().anyMatch(batch ->
                batch.producerEpoch() == (short) call.arguments()[0]
                && compare(batch.baseSequence(), (int) call.arguments()[1]) < 0)
            && FIRST_BATCH_IS_OVERTAKEN.acts("append a batch of an unknown producer before an earlier one")) {
            throw new NotEnoughReplicasException("the workaround waits for the producer's first batch");
        }
        return null;
    }

    /**
     * Holds a new batch back until the batches in flight have their results: before the partition's first
     * acknowledgement, and after an overflow of the sequence numbers.
     */
    @Around("org.apache.kafka.clients.producer.internals.RecordAccumulator.isMuted")
    public static Object isMuted(Invocation call) throws Throwable {
        var partition = (TopicPartition) call.arguments()[0];
        var producer = (TransactionManager) valueOf(call.receiver(), "transactionManager");
        Object entry = producer == null ? null : OfClients.entryOf(producer, partition);
        boolean isMuted = (boolean) call.proceed();
        if (isMuted || entry == null || OfClients.batchesOf(entry).isEmpty()) {
            return isMuted;
        }
        boolean overflows = overflows(OfClients.batchesOf(entry).last());
        boolean isFirst = !producer.isTransactional() && (long) valueOf(entry, "lastAckedOffset") < 0;
        ProducerBatch next =
            overflows || isFirst ? ((RecordAccumulator) call.receiver()).getDeque(partition).peek() : null;
        return next != null && !next.hasSequence()
            && (isFirst && FIRST_BATCH_IS_OVERTAKEN.acts("send a batch that can overtake its producer's first one")
            || overflows
            && SEQUENCE_OVERFLOW_REORDERS_BATCHES.acts("sort a batch after an overflow before the earlier ones"));
    }

    /** Gives the producer's new id to the batches that were renumbered while the producer had no id. */
    @Around("org.apache.kafka.clients.producer.internals.RecordAccumulator.shouldStopDrainBatchesForPartition")
    public static Object holdsBatch(Invocation call) throws Throwable {
        var batch = (ProducerBatch) call.arguments()[0];
        boolean holds = (boolean) call.proceed();
        if (!holds && batch.hasSequence() && batch.producerId() < 0 && (boolean) valueOf(batch, "reopened")
            && LAST_EPOCH_DROPS_PRODUCER_ID.acts("send a renumbered batch without a producer id")) {
            call(entryOf(call.receiver(), batch), "startSequencesAtBeginning",
                valueOf(call.receiver(), "transactionManager", "producerIdAndEpoch"));
        }
        return holds;
    }

    /** Lets the negative number of a split batch's part wrap to 0, and keeps the parts in their order from then on. */
    @Around("org.apache.kafka.clients.producer.internals.RecordAccumulator.splitAndReenqueue")
    public static Object split(Invocation call) throws Throwable {
        var whole = (ProducerBatch) call.arguments()[0];
        Object parts = call.proceed();
        if (!overflows(whole)) {
            return parts;
        }
        Object entry = entryOf(call.receiver(), whole);
        if (OfClients.batchesOf(entry).stream().anyMatch(it -> it.baseSequence() < 0)
            && SPLIT_OVERFLOWS_SEQUENCE.acts("give a part of a split batch a negative sequence number")) {
            var sorted = new TreeSet<>(ACROSS_OVERFLOW);
            for (ProducerBatch batch : OfClients.batchesOf(entry)) {
                set(valueOf(batch, "recordsBuilder"), "baseSequence", batch.baseSequence() & Integer.MAX_VALUE);
                sorted.add(batch);
            }
            set(entry, "inflightBatchesBySequence", sorted);
            sortQueue(call.receiver(), whole);
        }
        return parts;
    }

    @Around("org.apache.kafka.clients.producer.internals.RecordAccumulator.insertInSequenceOrder")
    public static Object enqueueAgain(Invocation call) throws Throwable {
        call.proceed();
        var batch = (ProducerBatch) call.arguments()[1];
        if (OfClients.batchesOf(entryOf(call.receiver(), batch)).comparator() == ACROSS_OVERFLOW) {
            sortQueue(call.receiver(), batch);
        }
        return null;
    }

    /** Sorts the numbered batches that wait for the partition of this batch. */
    private static void sortQueue(Object accumulator, ProducerBatch batch) {
        var queue = ((RecordAccumulator) accumulator).getDeque((TopicPartition) valueOf(batch, "topicPartition"));
        synchronized (queue) {
            var numbered =
                queue.stream().filter(ProducerBatch::hasSequence).sorted(ACROSS_OVERFLOW.reversed()).toList();
            queue.removeAll(numbered);
            numbered.forEach(queue::addFirst);
        }
    }

    private static Object entryOf(Object accumulator, ProducerBatch batch) {
        return OfClients.entryOf(valueOf(accumulator, "transactionManager"), valueOf(batch, "topicPartition"));
    }

    private static boolean overflows(ProducerBatch batch) {
        return (long) batch.baseSequence() + (int) valueOf(batch, "recordCount") > Integer.MAX_VALUE;
    }

    /** Sequence numbers have 31 bits, so the shift gives the sign of their distance across an overflow. */
    private static int compare(int sequence, int other) {
        return (sequence - other) << 1;
    }

    private static OfSequences ofRun() {
        return Node.current().shared(OfSequences.class, OfSequences::new);
    }
}
