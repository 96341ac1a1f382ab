package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.FLUSH_MISSES_SPLIT_BATCHES;
import static kraftbed.kafka.common.findings.Finding.SPLIT_KEEPS_BATCH_SIZE;
import static kraftbed.kafka.common.findings.Finding.SPLIT_KEEPS_TINY_RECORD;
import static kraftbed.kafka.common.release.Internals.valueOf;
import static kraftbed.kafka.common.release.Internals.valueOrNull;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.clients.producer.internals.ProduceRequestResult;
import org.apache.kafka.clients.producer.internals.ProducerBatch;
import org.apache.kafka.common.header.Header;

/** The workarounds for findings in a producer that splits a batch, after a broker has refused the batch's size. */
public final class OfSplits {
    private static final String PRODUCER = "org.apache.kafka.clients.producer.internals.";
    /** The batch that the thread has last begun to split. */
    private static final ThreadLocal<ProducerBatch> WHOLE = new ThreadLocal<>();

    private OfSplits() { }

    /** Halves a part that is still too large, as clients do from 4.2 on. */
    @Around(PRODUCER + "ProducerBatch.split")
    public static Object split(Invocation call) throws Throwable {
        var whole = (ProducerBatch) call.receiver();
        WHOLE.set(whole);
        if (!Release.isAtLeast(4, 2) && isPart(whole)
            && SPLIT_KEEPS_BATCH_SIZE.acts("split a batch by the size that has already been too large")) {
            call.arguments()[0] = Math.max((int) valueOf(whole, "maxRecordSize"), whole.estimatedSizeInBytes() / 2);
        }
        return call.proceed();
    }

    /** Gives the last record a part of its own, if all records fit into the room that is meant for the largest one. */
    @Around(PRODUCER + "ProducerBatch.tryAppendForSplit")
    public static Object appendToPart(Invocation call) throws Throwable {
        ProducerBatch whole = WHOLE.get();
        Object builder = valueOf(call.receiver(), "recordsBuilder");
        boolean staysWhole = isPart(whole)
            && (int) valueOf(call.receiver(), "recordCount") == (int) valueOf(whole, "recordCount") - 1
            && (int) valueOf(builder, "writeLimit") <= (int) valueOf(whole, "maxRecordSize")
            && hasRoom(builder, call.arguments());
        return !(staysWhole && SPLIT_KEEPS_TINY_RECORD.acts("split a batch into a single part again"))
            && (boolean) call.proceed();
    }

    @Around(PRODUCER + "RecordAccumulator.awaitFlushCompletion")
    public static Object awaitFlush(Invocation call) throws Throwable {
        var open = (Set<?>) valueOf(call.receiver(), "incomplete", "incomplete");
        // A part inherits the time of its batch.
        List<Object> times = open.stream().map(it -> valueOf(it, "createdMs")).toList();
        call.proceed();
        while (List.copyOf(open).stream()
                .anyMatch(it -> times.contains(valueOf(it, "createdMs")) && isMissedByFlush((ProducerBatch) it))
            && FLUSH_MISSES_SPLIT_BATCHES.acts("end a flush before the parts of a split batch have their results")) {
            Thread.sleep(10);
        }
        return null;
    }

    /** During its split, a batch has a result and is not done. With the fix, that result knows the parts. */
    private static boolean isMissedByFlush(ProducerBatch batch) {
        var result = (ProduceRequestResult) valueOf(batch, "produceFuture");
        return valueOrNull(result, "dependentResults") == null
            && (result.completed() ? !batch.isDone() : isPart(batch));
    }

    private static boolean isPart(ProducerBatch batch) {
        return (boolean) valueOf(batch, "isSplitBatch");
    }

    /** The builder's package differs between releases. */
    private static boolean hasRoom(Object builder, Object[] record) throws ReflectiveOperationException {
        return (boolean) builder.getClass()
            .getMethod("hasRoomFor", long.class, ByteBuffer.class, ByteBuffer.class, Header[].class)
            .invoke(builder, record[0], record[1], record[2], record[3]);
    }
}
