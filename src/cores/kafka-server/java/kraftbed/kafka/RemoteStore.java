package kraftbed.kafka;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kraftbed.kit.Node;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteResourceNotFoundException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

/**
 * The remote tier: an object store that all brokers share, with delays and failures. Kafka's own plug-in for tests
 * needs a folder that all brokers share, and simulated machines have none.
 */
public final class RemoteStore implements RemoteStorageManager {
    private static final int DELAY_MS_MAX = 40;
    private static final int FAILS_ONE_IN = 20;

    private final Map<RemoteLogSegmentId, Segment> segments =
        Node.current().shared(Bucket.class, () -> new Bucket(new HashMap<>())).segments;

    private record Bucket(Map<RemoteLogSegmentId, Segment> segments) { }

    private record Segment(byte[] log, Map<IndexType, byte[]> indexes) { }

    @Override
    public void configure(Map<String, ?> settings) { }

    @Override
    public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment,
        LogSegmentData data) throws RemoteStorageException {
        delay();
        try {
            Map<IndexType, byte[]> indexes = new TreeMap<>();
            indexes.put(IndexType.OFFSET, Files.readAllBytes(data.offsetIndex()));
            indexes.put(IndexType.TIMESTAMP, Files.readAllBytes(data.timeIndex()));
            indexes.put(IndexType.PRODUCER_SNAPSHOT, Files.readAllBytes(data.producerSnapshotIndex()));
            indexes.put(IndexType.LEADER_EPOCH, Utils.toArray(data.leaderEpochIndex()));
            if (data.transactionIndex().isPresent()) {
                indexes.put(IndexType.TRANSACTION, Files.readAllBytes(data.transactionIndex().get()));
            }
            segments.put(segment.remoteLogSegmentId(), new Segment(Files.readAllBytes(data.logSegment()), indexes));
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        }
        if (ThreadLocalRandom.current().nextInt(FAILS_ONE_IN) == 0) {
            throw new RemoteStorageException("the response of the simulated store is lost");
        }
        return Optional.empty();
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int first) throws RemoteStorageException {
        return fetchLogSegment(segment, first, segment.segmentSizeInBytes());
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int first, int last)
        throws RemoteStorageException {
        delay();
        return new ByteArrayInputStream(found(segments.get(segment.remoteLogSegmentId())).log, first, last - first + 1);
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        return new ByteArrayInputStream(found(found(segments.get(segment.remoteLogSegmentId())).indexes.get(type)));
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) {
        delay();
        segments.remove(segment.remoteLogSegmentId());
    }

    @Override
    public void close() { }

    private static void delay() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ThreadLocalRandom.current().nextInt(DELAY_MS_MAX)));
    }

    private static <T> T found(T object) throws RemoteResourceNotFoundException {
        if (object == null) {
            throw new RemoteResourceNotFoundException("the simulated store has no such object");
        }
        return object;
    }
}
