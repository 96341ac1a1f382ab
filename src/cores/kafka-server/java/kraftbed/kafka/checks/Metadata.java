package kraftbed.kafka.checks;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import kraftbed.kafka.causes.Leaders;
import kraftbed.kafka.events.Decisions;
import kraftbed.kit.Always;
import kraftbed.kit.Node;
import kraftbed.kit.Sometimes;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.raft.LeaderAndEpoch;

/** Gets each image of the metadata that one server loads, and compares it with those of the other servers. */
@SuppressWarnings("try")
public final class Metadata implements MetadataPublisher {
    private static final Always AGREES = new Always("servers have the same metadata at the same offset");
    private static final Always FORGETS = new Always("a deleted topic has no configs");
    private static final Sometimes SHRINKS = new Sometimes("a partition has a replica that is not in sync");
    private static final Sometimes HAS_NO_LEADER = new Sometimes("a partition has no leader");

    private final Node node;
    private final Loaded loaded;
    private Set<String> ledPartitions = Set.of();

    /** The images of all servers of a run. */
    private static final class Loaded {
        private final Map<Long, Seen> first = new HashMap<>();
        private MetadataImage newest = MetadataImage.EMPTY;
    }

    private record Seen(int node, MetadataImage image) { }

    public Metadata(Node node) {
        this.node = node;
        loaded = node.shared(Loaded.class, Loaded::new);
    }

    public Set<String> ledPartitions() {
        return ledPartitions;
    }

    @Override
    public String name() {
        return "kraftbed";
    }

    @Override
    public void onControllerChange(LeaderAndEpoch leader) {
        Leaders.onController(leader);
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
        Durability.of(node).onImage(image);
        if (image.offset() > loaded.newest.offset()) {
            Decisions.onImage(loaded.newest, image);
            Leaders.onImage(image);
            findFencedBrokers(image);
        }
        WallClocks.read(node);
        Seen other = loaded.first.putIfAbsent(image.offset(), new Seen(node.id(), image));
        if (other != null) {
            List<Function<MetadataImage, Object>> parts = List.of(MetadataImage::features, MetadataImage::cluster,
                MetadataImage::topics, MetadataImage::producerIds, MetadataImage::configs, MetadataImage::acls,
                MetadataImage::clientQuotas, MetadataImage::scram);
            parts.forEach(part -> AGREES.check(part.apply(image).equals(part.apply(other.image)), "at offset %d, %s",
                image.offset(), new Difference(image, other.node, other.image)));
        }
        if (delta.topicsDelta() != null) {
            image.configs().resourceData().forEach((resource, configs) -> FORGETS.check(
                resource.type() != ConfigResource.Type.TOPIC || image.topics().getTopic(resource.name()) != null,
                "%s has %s", resource.name(), configs));
            Set<String> led = new TreeSet<>();
            image.topics().topicsByName().values().forEach(topic -> follow(topic, led));
            ledPartitions = led;
        }
    }

    private void findFencedBrokers(MetadataImage image) {
        Map<Integer, BrokerRegistration> before = loaded.newest.cluster().brokers();
        loaded.newest = image;
        image.cluster().brokers().forEach((id, broker) -> {
            if (broker.fenced() && before.containsKey(id) && !before.get(id).fenced()) {
                Traffic.of(node).onFenced(id);
            }
        });
    }

    private void follow(TopicImage topic, Set<String> led) {
        topic.partitions().forEach((number, partition) -> {
            SHRINKS.happensIf(partition.isr.length < partition.replicas.length);
            HAS_NO_LEADER.happensIf(!partition.hasLeader());
            if (partition.leader == node.id()) {
                led.add(topic.name() + "-" + number);
            }
        });
    }
}
