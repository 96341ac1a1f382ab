package kraftbed.kafka.checks;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftbed.kafka.causes.Exemption;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Leaders;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.storage.internals.log.ProducerStateManager;

/** The open transactions in each replica, so that an exemption covers only a transaction that a fault has hit. */
public final class OpenTransactions {
    private final Map<Replica, List<Open>> open = new HashMap<>();
    private final Map<Open, Long> beganMs = new HashMap<>();
    private final Map<Object, Object> transactionalIds = new HashMap<>();

    private record Replica(int node, TopicPartition partition) { }

    private record Open(TopicPartition partition, Object firstOffset, Object producerId) { }

    private OpenTransactions() { }

    /** Whether the partition's leader has a transaction that may stay open for ever. */
    public static boolean mayHang(TopicPartition partition) {
        OpenTransactions all = ofRun();
        return all.open.getOrDefault(new Replica(Leaders.of(partition), partition), List.of()).stream()
            .anyMatch(it -> Exemption.HANGING_TRANSACTION.covers(
                Scope.of(partition).withTransactionalId(all.transactionalIds.get(it.producerId)), all.beganMs.get(it)));
    }

    /** The same for the partition that has this group's offsets. */
    public static boolean mayHangIn(Object group) {
        return mayHang(Configuration.partitionFor(Node.current(), Topic.GROUP_METADATA_TOPIC_NAME, group));
    }

    static void onProducerId(Object producerId, Object transactionalId) {
        ofRun().transactionalIds.put(producerId, transactionalId);
    }

    static void onHighWatermark(ProducerStateManager producers) {
        Map<Object, Object> producerIds = new HashMap<>((Map<?, ?>) valueOf(producers, "ongoingTxns"));
        producerIds.replaceAll((offset, transaction) -> valueOf(transaction, "producerId"));
        onReplica((TopicPartition) valueOf(producers, "topicPartition"), producerIds);
    }

    /** The calling server's replica has open transactions of these producers, by their first offsets. */
    static void onReplica(TopicPartition partition, Map<?, ?> producerIds) {
        List<Open> now = new ArrayList<>();
        producerIds.forEach((offset, producerId) -> now.add(new Open(partition, offset, producerId)));
        now.forEach(it -> ofRun().beganMs.putIfAbsent(it, Timeline.nowMs()));
        ofRun().open.put(new Replica(Node.current().id(), partition), now);
        if (now.isEmpty()) {
            Timeline.end(Fact.OPEN_TRANSACTION, Subject.partition(partition));
        } else {
            Timeline.begin(Fact.OPEN_TRANSACTION, Subject.partition(partition));
        }
    }

    private static OpenTransactions ofRun() {
        return Node.current().shared(OpenTransactions.class, OpenTransactions::new);
    }
}
