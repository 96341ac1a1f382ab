package kraftbed.kafka.checks;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import kraftbed.kafka.events.Partitions;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Node;
import org.apache.kafka.storage.internals.log.ProducerStateManager;

/**
 * The last stable offset of each replica. If a replica leads without all records, those below this offset must stay.
 */
public final class StableOffsets {
    private final Map<Replica, Long> offsets = new HashMap<>();
    private final Map<String, Long> highestWatermarks = new HashMap<>();
    /** The offsets from before a restart count again when their logs are loaded. */
    private final Set<Replica> loaded = new HashSet<>();

    private record Replica(int node, String partition) { }

    private StableOffsets() { }

    @Intercepts
    public static void onHighWatermarkUpdated(ProducerStateManager producers, long highWatermark) {
        producers.onHighWatermarkUpdated(highWatermark);
        Partitions.onHighWatermark(producers, highWatermark);
        OpenTransactions.onHighWatermark(producers);
        Replica replica = replicaOf(producers);
        ofRun().highestWatermarks.merge(replica.partition, highWatermark, Math::max);
        ofRun().offsets.put(replica, stableBelow(producers, highWatermark));
    }

    static void onStart(int node) {
        ofRun().loaded.removeIf(replica -> replica.node == node);
    }

    static void onLoaded(ProducerStateManager producers, long end) {
        ofRun().offsets.computeIfPresent(replicaOf(producers), (it, was) -> stableBelow(producers, Math.min(was, end)));
        ofRun().loaded.add(replicaOf(producers));
    }

    static long of(int node, String partition) {
        Replica replica = new Replica(node, partition);
        return ofRun().loaded.contains(replica) ? ofRun().offsets.getOrDefault(replica, 0L) : 0;
    }

    /** The highest high watermark that any replica has had. */
    static long highestOf(String partition) {
        return ofRun().highestWatermarks.getOrDefault(partition, 0L);
    }

    private static long stableBelow(ProducerStateManager producers, long end) {
        return producers.firstUnstableOffset().map(first -> Math.min(first.messageOffset, end)).orElse(end);
    }

    private static Replica replicaOf(ProducerStateManager producers) {
        return new Replica(Node.current().id(), valueOf(producers, "topicPartition").toString());
    }

    private static StableOffsets ofRun() {
        return Node.current().shared(StableOffsets.class, StableOffsets::new);
    }
}
