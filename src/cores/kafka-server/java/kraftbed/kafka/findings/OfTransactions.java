package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.COORDINATOR_ACTS_ON_UNREPLICATED_RECORD;
import static kraftbed.kafka.common.findings.Finding.COORDINATOR_RELOADS_IN_ITS_EPOCH;
import static kraftbed.kafka.common.findings.Finding.FOLLOWER_INDEX_HIDES_ABORT;
import static kraftbed.kafka.common.findings.Finding.LEADERLESS_PARTITION_MISSES_MARKER;
import static kraftbed.kafka.common.findings.Finding.RECOVERED_INDEX_NOT_SYNCED;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import kafka.server.BrokerServer;
import kafka.server.ReplicaManager;
import kraftbed.kit.Around;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.storage.internals.log.CompletedTxn;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.apache.kafka.storage.internals.log.TransactionIndex;

/** The workarounds for findings in the markers and indexes of transactions. */
public final class OfTransactions {
    /** The change of the metadata from which the thread elects coordinators. */
    private static final ThreadLocal<MetadataDelta> PUBLISHED = new ThreadLocal<>();

    private final Map<Integer, Broker> brokers = new HashMap<>();

    /** One start of a broker. A recovery has rebuilt these indexes, and no sync has followed. */
    private record Broker(BrokerServer server, Set<TransactionIndex> unsynced) { }

    private OfTransactions() { }

    /** A transaction that begins behind an abort marker does not count for the last stable offset at that marker. */
    @Intercepts
    public static long lastStableOffset(ProducerStateManager producers, CompletedTxn transaction) {
        long stable = producers.lastStableOffset(transaction);
        long limit = (long) valueOf(transaction, "lastOffset") + 1;
        boolean isIndexed = (boolean) valueOf(transaction, "isAborted");
        if (stable <= limit || !isIndexed || !((Map<?, ?>) valueOf(producers, "ongoingTxns")).containsKey(stable)
            || !FOLLOWER_INDEX_HIDES_ABORT.acts("index an abort with a last stable offset behind its marker")) {
            return stable;
        }
        return limit;
    }

    /** Tells a partition without a leader from a deleted partition, so that the coordinator keeps the marker. */
    @Around(value = "org.apache.kafka.metadata.KRaftMetadataCache.getPartitionLeaderEndpoint", isOptional = true)
    public static Object getPartitionLeaderEndpoint(Invocation call) throws Throwable {
        var before = (MetadataImage) valueOf(call.receiver(), "currentImage");
        var leader = (Optional<?>) call.proceed();
        return leader.isEmpty() && Stream.of(before, (MetadataImage) valueOf(call.receiver(), "currentImage"))
            .anyMatch(image -> lacksLeader(image, (String) call.arguments()[0], (int) call.arguments()[1]))
            && LEADERLESS_PARTITION_MISSES_MARKER.acts("skip the marker of a partition without a leader")
            ? Optional.of(org.apache.kafka.common.Node.noNode()) : leader;
    }

    private static boolean lacksLeader(MetadataImage image, String topic, int partition) {
        return Optional.ofNullable(image.topics().getTopic(topic)).map(it -> it.partitions().get(partition))
            .filter(it -> image.cluster().broker(it.leader) == null).isPresent();
    }

    /**
     * Lets a coordinator wait until its log is replicated, before it sends the markers of a transaction that it loads.
     */
    @Around("kafka.coordinator.transaction.TransactionStateManager.loadTransactionMetadata")
    public static Object loadTransactionMetadata(Invocation call) throws Throwable {
        Object loaded = call.proceed();
        var replicas = (ReplicaManager) valueOf(call.receiver(), "replicaManager");
        var partition = (TopicPartition) call.arguments()[0];
        boolean sendsMarkers = asMap(loaded).values().stream()
            .anyMatch(it -> valueOf(it, "state").toString().toLowerCase().startsWith("prepare"));
        while (sendsMarkers && !((AtomicBoolean) valueOf(call.receiver(), "shuttingDown")).get()
            && replicas.getLogEndOffset(partition)
            .exists(end -> replicas.getLog(partition).exists(log -> log.highWatermark() < (long) end))
            && COORDINATOR_ACTS_ON_UNREPLICATED_RECORD.acts("send markers before its log is replicated")) {
            Thread.sleep(Node.current().number("retry_backoff_ms"));
        }
        return loaded;
    }

    @Around("kafka.server.metadata.BrokerMetadataPublisher.updateCoordinator")
    public static Object updateCoordinator(Invocation call) throws Throwable {
        PUBLISHED.set((MetadataDelta) call.arguments()[1]);
        return call.proceed();
    }

    /** Skips the second election in one epoch that a snapshot of the metadata causes, in which each topic is new. */
    @Around("kafka.coordinator.transaction.TransactionCoordinator.onElection")
    @SuppressWarnings("unchecked")
    public static Object onElection(Invocation call) throws Throwable {
        var loaded =
            (scala.collection.Map<Object, Object>) valueOf(call.receiver(), "txnManager", "transactionMetadataCache");
        boolean leadsAlready =
            loaded.get(call.arguments()[0]).exists(it -> valueOf(it, "coordinatorEpoch").equals(call.arguments()[1]));
        return leadsAlready && createsLogAgain(PUBLISHED.get())
            && COORDINATOR_RELOADS_IN_ITS_EPOCH.acts("load its transactions again in the same epoch")
            ? null : call.proceed();
    }

    private static boolean createsLogAgain(MetadataDelta delta) {
        TopicImage log = delta.image().topics().getTopic(Topic.TRANSACTION_STATE_TOPIC_NAME);
        return log != null && delta.topicsDelta().createdTopicIds().contains(log.id());
    }

    /** Older releases wrap some maps in a class of their own. */
    private static Map<?, ?> asMap(Object map) {
        return (Map<?, ?>) (map instanceof Map ? map : valueOf(map, "kafka$utils$Pool$$pool"));
    }

    @Intercepts
    public static void startup(BrokerServer server) {
        brokers().put(Node.current().id(), new Broker(server, new HashSet<>()));
        server.startup();
    }

    /** Only a recovery resets an index. */
    @Intercepts
    public static void reset(TransactionIndex index) throws IOException {
        index.reset();
        ownBroker().unsynced.add(index);
    }

    @Intercepts
    public static void flush(TransactionIndex index) throws IOException {
        index.flush();
        ownBroker().unsynced.remove(index);
    }

    /** Syncs a rebuilt transaction index with entries, if the flush after this roll will skip it. */
    @Intercepts
    public static void onBecomeInactiveSegment(LogSegment segment) throws IOException {
        segment.onBecomeInactiveSegment();
        TransactionIndex index = segment.txnIndex();
        if (ownBroker().unsynced.remove(index)
            && ((OptionalLong) valueOf(index, "lastOffset")).isPresent() && endsAtRecoveryPoint(segment)
            && RECOVERED_INDEX_NOT_SYNCED.acts("roll a segment without a sync of its rebuilt transaction index")) {
            segment.flush();
        }
    }

    private static boolean endsAtRecoveryPoint(LogSegment active) {
        for (Object log : asMap(valueOf(ownBroker().server, "logManager", "currentLogs")).values()) {
            Object local = valueOf(log, "localLog");
            if (((Map<?, ?>) valueOf(local, "segments", "segments")).containsValue(active)) {
                long end = (long) valueOf(local, "nextOffsetMetadata", "messageOffset");
                return (long) valueOf(local, "recoveryPoint") >= end;
            }
        }
        return false;
    }

    private static Broker ownBroker() {
        return brokers().computeIfAbsent(Node.current().id(), id -> new Broker(null, new HashSet<>()));
    }

    private static Map<Integer, Broker> brokers() {
        return Node.current().shared(OfTransactions.class, OfTransactions::new).brokers;
    }
}
