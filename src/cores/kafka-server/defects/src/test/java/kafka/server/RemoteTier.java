package kafka.server;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A store for tiered storage in memory, which all servers of the JVM share. */
public class RemoteTier implements RemoteStorageManager {
    /** A topic with these settings deletes each local segment that has been copied. */
    static final Map<String, String> TOPIC_SETTINGS =
        Map.of("remote.storage.enable", "true", "local.retention.bytes", "1");

    private static final Map<RemoteLogSegmentId, Copy> COPIES = new ConcurrentHashMap<>();

    private record Copy(byte[] records, Map<IndexType, byte[]> indexes) { }

    /** Turns on tiered storage, with Kafka's own metadata manager and short intervals. */
    static void enable(SingleNode node, Class<? extends RemoteTier> store) {
        node.set("remote.log.storage.system.enable", "true");
        node.set("remote.log.storage.manager.class.name", store.getName());
        node.set("remote.log.metadata.manager.listener.name", "DIRECT");
        node.set("rlmm.config.remote.log.metadata.topic.num.partitions", "1");
        node.set("rlmm.config.remote.log.metadata.topic.replication.factor", "1");
        node.set("rlmm.config.remote.log.metadata.topic.min.isr", "1");
        node.set("remote.log.manager.task.interval.ms", "200");
        node.set("log.retention.check.interval.ms", "200");
        node.set("log.initial.task.delay.ms", "0");
    }

    /** Waits until the leader reports at least this offset. */
    static void awaitOffset(Admin admin, TopicPartition partition, OffsetSpec kind, long offset) throws Exception {
        while (admin.listOffsets(Map.of(partition, kind)).partitionResult(partition).get().offset() < offset) {
            Thread.sleep(100);
        }
    }

    @Override
    public Optional<CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment, LogSegmentData data)
        throws RemoteStorageException {
        byte[] epochs = new byte[data.leaderEpochIndex().remaining()];
        data.leaderEpochIndex().duplicate().get(epochs);
        var aborts = data.transactionIndex();
        try {
            COPIES.put(segment.remoteLogSegmentId(), new Copy(Files.readAllBytes(data.logSegment()), Map.of(
                IndexType.OFFSET, Files.readAllBytes(data.offsetIndex()),
                IndexType.TIMESTAMP, Files.readAllBytes(data.timeIndex()),
                IndexType.PRODUCER_SNAPSHOT, Files.readAllBytes(data.producerSnapshotIndex()),
                IndexType.TRANSACTION, aborts.isPresent() ? Files.readAllBytes(aborts.get()) : new byte[0],
                IndexType.LEADER_EPOCH, epochs)));
        } catch (IOException e) {
            throw new RemoteStorageException(e);
        }
        return Optional.empty();
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int first) {
        return fetchLogSegment(segment, first, segment.segmentSizeInBytes() - 1);
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int first, int last) {
        return new ByteArrayInputStream(COPIES.get(segment.remoteLogSegmentId()).records(), first, last - first + 1);
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) {
        return new ByteArrayInputStream(COPIES.get(segment.remoteLogSegmentId()).indexes().get(type));
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) {
        COPIES.remove(segment.remoteLogSegmentId());
    }

    @Override
    public void configure(Map<String, ?> settings) { }

    @Override
    public void close() { }
}
