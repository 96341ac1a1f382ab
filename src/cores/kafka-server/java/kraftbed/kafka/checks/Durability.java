package kraftbed.kafka.checks;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Promises;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.events.Event;
import kraftbed.kafka.settings.FeatureLevels;
import kraftbed.kit.Node;
import kraftbed.kit.Sometimes;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/**
 * Follows the conditions under which Kafka promises to keep records, and tells the simulator when one ends.
 *
 * <p>A replica is <i>damaged</i> from a loss of data until it has caught up with another leader. A condition ends if
 * a damaged replica becomes the leader, and the controller knew no undamaged one that has all records; or at an unclean
 * election that the settings allow. The partition may then lose the records from its new leader's last stable offset
 * on, until all its replicas are in sync again.
 */
public final class Durability {
    private static final Sometimes LEADS_DAMAGED = new Sometimes("a replica that has lost data becomes the leader");

    private final Map<Integer, Damage> damages = new TreeMap<>();
    /** The servers that have started, and not shut down in order since. */
    private final Set<Integer> started = new HashSet<>();
    private final Map<Integer, UncleanStop> uncleanStops = new TreeMap<>();
    private final Map<TopicPartition, Long> endsBeforeLoss = new HashMap<>();
    /** The partitions that may have lost data, and are not protected again yet. */
    private final Set<TopicPartition> unprotected = new HashSet<>();
    /** The partitions whose {@code min.insync.replicas} has changed since all their replicas were in sync. */
    private final Set<TopicPartition> forgotten = new HashSet<>();
    private MetadataImage newest = MetadataImage.EMPTY;

    /** Of a broker whose registration had this epoch before its loss. The sets have names of partitions. */
    private record Damage(String cause, long epoch, Set<String> outOfSync, Set<String> repaired) { }

    /** The stop no longer counts for the partitions in which the broker has been in sync since. */
    private record UncleanStop(long epoch, Set<String> recovered) { }

    public static Durability of(Node node) {
        return node.shared(Durability.class, Durability::new);
    }

    /** Whether a lawful loss may have removed an earlier record at this offset. */
    public boolean mayHaveReused(TopicPartition partition, long offset) {
        return offset < endsBeforeLoss.getOrDefault(partition, 0L);
    }

    public void onStart(Node node, boolean hasEmptyDisk) {
        StableOffsets.onStart(node.id());
        if (!started.add(node.id())) {
            uncleanStops.put(node.id(), new UncleanStop(epochOf(node.id(), newest), new HashSet<>()));
        }
        boolean mayLoseWrites = node.hasLostPower() && node.isOn("without_syncs");
        if ((hasEmptyDisk || mayLoseWrites) && newest.cluster().broker(node.id()) != null) {
            String cause = hasEmptyDisk ? "its disk" : "power with unsynced records";
            damages.put(node.id(), new Damage(cause, epochOf(node.id(), newest), new HashSet<>(), new HashSet<>()));
        }
    }

    public void onShutdown(Node node) {
        started.remove(node.id());
    }

    /** The first server that loads an image passes it on, so this comes before a new leader serves. */
    void onImage(MetadataImage image) {
        if (image.offset() <= newest.offset()) {
            return;
        }
        for (TopicImage topic : image.topics().topicsById().values()) {
            new TreeMap<>(topic.partitions()).forEach((number, now) -> follow(image, topic, number, now));
        }
        newest = image;
    }

    private void follow(MetadataImage image, TopicImage topic, int number, PartitionRegistration now) {
        TopicPartition partition = new TopicPartition(topic.name(), number);
        String name = partition.toString();
        PartitionRegistration before = newest.topics().getPartition(topic.id(), number);
        int minInSync = Promises.minInSync(image, topic.name(), now);
        if (now.isr.length == now.replicas.length) {
            forgotten.remove(partition);
        } else if (minInSync != Promises.minInSync(newest, topic.name(), now)
            || image.configs() != newest.configs() && before != null && now.elr.length < before.elr.length) {
            // Kafka also clears them if the operator sets the same value again.
            forgotten.add(partition);
        }
        if (now.isr.length == now.replicas.length && now.hasLeader() && unprotected.remove(partition)) {
            Timeline.end(Fact.LOSS, Subject.partition(partition));
            new Event("protected").with("partition", name).report();
        }
        if (before != null && now.hasLeader() && !Replicas.contains(before.isr, now.leader)
            && !Replicas.contains(before.elr, now.leader)
            && Stream.of(newest, image).anyMatch(it -> Promises.electsUncleanly(it, topic.name()))) {
            reportLoss(partition, now.leader,
                "unclean.leader.election.enable lets node " + now.leader + " lead " + name);
        }
        damages.forEach((id, damage) -> {
            boolean isBack = epochOf(id, image) > damage.epoch;
            if (damage.repaired.contains(name)) {
                return;
            } else if (Arrays.stream(now.isr).noneMatch(id::equals)) {
                damage.outOfSync.add(name);
            } else if (before == null || isBack && now.leader != id && damage.outOfSync.contains(name)) {
                damage.repaired.add(name);
            } else if (isBack && now.leader == id) {
                LEADS_DAMAGED.happensIf(true);
                String condition = brokenCondition(partition, before);
                if (condition != null) {
                    reportLoss(partition, id,
                        condition + "; its new leader, node " + id + ", has lost " + damage.cause);
                }
                damage.repaired.add(name);
            }
        });
        uncleanStops.forEach((id, stop) -> {
            if (epochOf(id, image) > stop.epoch && Replicas.contains(now.isr, id) && now.isr.length >= minInSync
                && !image.cluster().broker(id).fenced()) {
                stop.recovered.add(name);
            }
        });
    }

    private void reportLoss(TopicPartition partition, int leader, String condition) {
        endsBeforeLoss.put(partition, StableOffsets.highestOf(partition.toString()));
        Timeline.begin(Fact.LOSS, Subject.partition(partition));
        unprotected.add(partition);
        new Event("unprotected").with("partition", partition).with("condition", condition)
            .with("offset", StableOffsets.of(leader, partition.toString())).report();
    }

    /** Null if Kafka's promise still holds. */
    private String brokenCondition(TopicPartition partition, PartitionRegistration before) {
        String name = partition.toString();
        boolean knowsWholeReplica = IntStream.concat(Arrays.stream(before.isr), Arrays.stream(before.elr))
            .anyMatch(id -> !damages.containsKey(id) || damages.get(id).repaired.contains(name));
        if (knowsWholeReplica) {
            return null;
        } else if (newest.features().finalizedVersions()
            .getOrDefault(FeatureLevels.ELIGIBLE_REPLICAS, (short) 0) == 0) {
            return "the last replica in sync of " + name + " has lost data";
        } else if (forgotten.contains(partition)) {
            return "a change of min.insync.replicas has cleared the eligible leader replicas of " + name;
        }
        long unclean = Arrays.stream(before.replicas)
            .filter(id -> uncleanStops.containsKey(id) && !uncleanStops.get(id).recovered.contains(name)).count();
        return unclean < Promises.minInSync(newest, partition.topic(), before) ? null
            : "all eligible leader replicas of " + name + " have stopped uncleanly";
    }

    private static long epochOf(int broker, MetadataImage image) {
        BrokerRegistration registration = image.cluster().broker(broker);
        return registration == null ? -1 : registration.epoch();
    }
}
