package kraftbed.kafka;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kraftbed.kit.Node;
import kraftbed.kit.Sometimes;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;

/**
 * Follows the conditions under which Kafka promises to keep records, and tells the simulator when one ends.
 *
 * <p>A replica is <i>damaged</i> from a loss of data until it has caught up with another leader. A condition ends only
 * if a damaged replica becomes the leader, and the controller knew no undamaged one that has all records.
 */
public final class Durability {
    static final String ELIGIBLE_REPLICAS = "eligible.leader.replicas.version";
    private static final Sometimes LEADS_DAMAGED = new Sometimes("a replica that has lost data becomes the leader");

    private final Map<Integer, Damage> damages = new TreeMap<>();
    /** The servers that have started, and not shut down in order since. */
    private final Set<Integer> started = new HashSet<>();
    private final Set<Integer> stoppedUncleanly = new HashSet<>();
    private boolean isBroken;
    private MetadataImage newest = MetadataImage.EMPTY;

    /** Of a broker whose registration had this epoch before its loss. The sets have names of partitions. */
    private record Damage(String cause, long epoch, Set<String> outOfSync, Set<String> repaired) { }

    public static Durability of(Node node) {
        return node.shared(Durability.class, Durability::new);
    }

    /** Whether a loss of data may have taken the end of a transaction, which then hangs. */
    public boolean isBroken() {
        return isBroken;
    }

    void onStart(Node node, boolean hasEmptyDisk) {
        if (!started.add(node.id())) {
            stoppedUncleanly.add(node.id());
        }
        boolean mayLoseWrites = node.hasLostPower() && node.isOn("without_syncs");
        if ((hasEmptyDisk || mayLoseWrites) && newest.cluster().broker(node.id()) != null) {
            String cause = hasEmptyDisk ? "its disk" : "power with unsynced records";
            damages.put(node.id(), new Damage(cause, epochOf(node.id(), newest), new HashSet<>(), new HashSet<>()));
        }
    }

    void onShutdown(Node node) {
        started.remove(node.id());
    }

    /** The first server that loads an image passes it on, so this comes before a new leader serves. */
    void onImage(Node node, MetadataImage image) {
        if (image.offset() <= newest.offset()) {
            return;
        }
        for (TopicImage topic : damages.isEmpty() ? Set.<TopicImage>of() : image.topics().topicsById().values()) {
            new TreeMap<>(topic.partitions()).forEach((number, now) -> follow(node, image, topic, number, now));
        }
        newest = image;
    }

    private void follow(Node node, MetadataImage image, TopicImage topic, int number, PartitionRegistration now) {
        String name = topic.name() + "-" + number;
        PartitionRegistration before = newest.topics().getPartition(topic.id(), number);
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
                String condition = brokenCondition(node, name, before);
                if (condition != null) {
                    isBroken = true;
                    new Event("unprotected").with("partition", Topic.isInternal(topic.name()) ? null : name)
                        .with("condition", condition + "; its new leader, node " + id + ", has lost " + damage.cause)
                        .report();
                }
                damage.repaired.add(name);
            }
        });
    }

    /** Null if Kafka's promise still holds. */
    private String brokenCondition(Node node, String name, PartitionRegistration before) {
        boolean knowsWholeReplica = IntStream.concat(Arrays.stream(before.isr), Arrays.stream(before.elr))
            .anyMatch(id -> !damages.containsKey(id) || damages.get(id).repaired.contains(name));
        if (knowsWholeReplica) {
            return null;
        } else if (newest.features().finalizedVersions().getOrDefault(ELIGIBLE_REPLICAS, (short) 0) == 0) {
            return "the last replica in sync of " + name + " has lost data";
        }
        long unclean = Arrays.stream(before.replicas).filter(stoppedUncleanly::contains).count();
        return unclean < Configuration.minInSync(node) ? null
            : "all eligible leader replicas of " + name + " have stopped uncleanly";
    }

    private static long epochOf(int broker, MetadataImage image) {
        BrokerRegistration registration = image.cluster().broker(broker);
        return registration == null ? -1 : registration.epoch();
    }
}
