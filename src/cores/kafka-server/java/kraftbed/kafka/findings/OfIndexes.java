package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.FETCHED_BATCHES_OVERFILL_INDEX;
import static kraftbed.kafka.common.findings.Finding.REBUILT_INDEX_OVERFLOWS;
import static kraftbed.kafka.common.release.Internals.call;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.storage.internals.log.AbstractIndex;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.TimeIndex;
import scala.collection.Seq;
import scala.jdk.javaapi.CollectionConverters;

/** The workarounds for full indexes. An index is sparse, so it may lack the entries of a segment's last batches. */
public final class OfIndexes {
    private static final String LOG = "org.apache.kafka.storage.internals.log.";
    /** While a thread appends to a segment: the indexes that had room for an earlier batch of that append. */
    private static final ThreadLocal<List<Object>> HAD_ROOM = new ThreadLocal<>();
    /** While a thread cleans: the segments that it merges into one. */
    private static final ThreadLocal<List<?>> MERGED = new ThreadLocal<>();

    private OfIndexes() { }

    @Around(LOG + "LogSegment.append")
    public static Object appendToSegment(Invocation call) throws Throwable {
        HAD_ROOM.set(new ArrayList<>());
        try {
            return call.proceed();
        } finally {
            HAD_ROOM.remove();
        }
    }

    @Around({LOG + "Cleaner.cleanSegments", "kafka.log.Cleaner.cleanSegments"})
    public static Object cleanSegments(Invocation call) throws Throwable {
        Object segments = call.arguments()[1];
        MERGED.set(segments instanceof Seq<?> ofScala ? CollectionConverters.asJava(ofScala) : (List<?>) segments);
        try {
            return call.proceed();
        } finally {
            MERGED.remove();
        }
    }

    @Around({LOG + "OffsetIndex.append", LOG + "TimeIndex.maybeAppend"})
    public static Object appendToIndex(Invocation call) throws Throwable {
        var index = (AbstractIndex) call.receiver();
        try {
            call.proceed();
            Optional.ofNullable(HAD_ROOM.get()).ifPresent(indexes -> indexes.add(index));
        } catch (IllegalArgumentException e) {
            boolean hasLargestSize = index.length() + (int) call(index, "entrySize") > index.maxIndexSize();
            if (!index.isFull() || !hasLargestSize || !skipsEntry(index)) {
                throw e;
            }
        }
        return null;
    }

    private static boolean skipsEntry(AbstractIndex index) throws IOException {
        if (MERGED.get() != null) {
            return mayMerge(MERGED.get(), index) && REBUILT_INDEX_OVERFLOWS.acts("stop compacting at a full index");
        } else if (HAD_ROOM.get() != null) {
            // If the index was full before this append, the segment should have rolled.
            return HAD_ROOM.get().contains(index)
                && FETCHED_BATCHES_OVERFILL_INDEX.acts("fail an append whose earlier batches have filled an index");
        }
        return StackWalker.getInstance().walk(all -> all.anyMatch(it -> it.getMethodName().equals("recover")))
            && REBUILT_INDEX_OVERFLOWS.acts("fail the recovery of a log at a full index");
    }

    /** Whether the cleaner has kept its own rule: the indexes of merged segments must together fit into one. */
    private static boolean mayMerge(List<?> segments, AbstractIndex index) throws IOException {
        long bytes = 0;
        for (LogSegment segment : segments.toArray(LogSegment[]::new)) {
            bytes += (index instanceof TimeIndex ? segment.timeIndex() : segment.offsetIndex()).sizeInBytes();
        }
        return segments.size() == 1 || bytes <= index.maxIndexSize();
    }
}
