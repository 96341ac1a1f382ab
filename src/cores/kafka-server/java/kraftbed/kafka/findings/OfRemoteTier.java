package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.REFUSED_LOGIN_ENDS_REMOTE_METADATA_TASK;
import static kraftbed.kafka.common.findings.Finding.REMOTE_PRODUCER_SNAPSHOT_IS_DELETED;
import static kraftbed.kafka.common.findings.Finding.SHORTER_REMOTE_SEGMENT_HIDES_RECORDS;
import static kraftbed.kafka.common.findings.Finding.TIERED_START_IGNORES_METADATA_VERSION;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftbed.kit.Around;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentState;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import scala.Function0;

/** The workarounds for findings in tiered storage. */
public final class OfRemoteTier {
    private static final String METADATA = "org.apache.kafka.server.log.remote.metadata.storage.";
    private static final String CONSUMER = "org.apache.kafka.clients.consumer.KafkaConsumer.";
    private static final long LOGIN_BACKOFF_MS = 100;
    /** The first version of ListOffsets that can ask for the earliest offset whose upload is pending. */
    private static final short LISTS_PENDING_UPLOAD = 11;
    /** The ids of the copies that have finished after a copy with a later end, and of the segments at their starts. */
    private static final Set<Object> OVERLAPPING = new LinkedHashSet<>();

    private OfRemoteTier() { }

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

    @Around(METADATA + "RemoteLogLeaderEpochState.handleSegmentWithCopySegmentFinishedState")
    public static Object finishCopy(Invocation call) throws Throwable {
        long end = (long) call.arguments()[2];
        if (valueOf(call.receiver(), "highestLogOffset") instanceof Long highest && end < highest) {
            OVERLAPPING.add(call.arguments()[1]);
            Optional.ofNullable(call(call.receiver(), "floorEntry", call.arguments()[0])).ifPresent(OVERLAPPING::add);
        }
        return call.proceed();
    }

    /** If the mapped segment lacks an offset, searches the segments that a late copy may have hidden. */
    @Around(METADATA + "RemoteLogMetadataCache.remoteLogSegmentMetadata")
    public static Object findSegment(Invocation call) throws Throwable {
        var mapped = (Optional<?>) call.proceed();
        var segments = (Map<?, ?>) valueOf(call.receiver(), "idToSegmentMetadata");
        return mapped.isPresent() ? mapped : List.copyOf(OVERLAPPING).stream().map(segments::get)
            .filter(it -> it instanceof RemoteLogSegmentMetadata segment
                && holds(segment, (int) call.arguments()[0], (long) call.arguments()[1]))
            .findFirst()
            .filter(it -> SHORTER_REMOTE_SEGMENT_HIDES_RECORDS.acts("miss a remote segment behind a shorter one"));
    }

    /** Lets an empty follower begin at its leader's local log, as without the setting. */
    @Around(value = "kafka.server.ReplicaFetcherThread.shouldFetchFromLastTieredOffset", isOptional = true)
    public static Object skipsTieredOffsets(Invocation call) throws Throwable {
        if (!(boolean) call.proceed()) {
            return false;
        }
        var version = (Function0<?>) valueOf(call.receiver(), "leader", "metadataVersionSupplier");
        return (short) call(version.apply(), "listOffsetRequestVersion") >= LISTS_PENDING_UPLOAD
            || !TIERED_START_IGNORES_METADATA_VERSION.acts("ask for an offset that this version of ListOffsets lacks");
    }

    /** Repeats a call of the thread that reads the remote tier's metadata. A shutdown wakes the next call up. */
    @Around({CONSUMER + "poll", CONSUMER + "beginningOffsets", CONSUMER + "endOffsets"})
    public static Object readMetadata(Invocation call) throws Throwable {
        while (true) {
            try {
                return call.proceed();
            } catch (AuthenticationException e) {
                if (!Thread.currentThread().getName().equals("RLMMConsumerTask")
                    || !REFUSED_LOGIN_ENDS_REMOTE_METADATA_TASK.acts("stop reading the metadata of the remote tier")) {
                    throw e;
                }
                Thread.sleep(LOGIN_BACKOFF_MS);
            }
        }
    }

    private static boolean holds(RemoteLogSegmentMetadata segment, int epoch, long offset) {
        Map.Entry<Integer, Long> next = segment.segmentLeaderEpochs().higherEntry(epoch);
        return segment.state() == RemoteLogSegmentState.COPY_SEGMENT_FINISHED
            && offset >= segment.segmentLeaderEpochs().getOrDefault(epoch, Long.MAX_VALUE)
            && offset < (next == null ? segment.endOffset() + 1 : next.getValue());
    }
}
