package kraftbed.kafka.causes;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.LeaderConstants;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.raft.LeaderAndEpoch;

/** The newest metadata that any server has loaded. It enters the changes of partitions in the {@link Timeline}. */
public final class Leaders {
    private MetadataImage image = MetadataImage.EMPTY;
    private int controller = -1;
    private int controllerEpoch;

    private Leaders() { }

    /** Call it only for an image that is newer than all earlier ones. */
    public static void onImage(MetadataImage now) {
        MetadataImage before = ofRun().image;
        ofRun().image = now;
        if (now.topics() == before.topics()) {
            return;
        }
        before.topics().topicsById().values().stream().filter(it -> now.topics().getTopic(it.id()) == null)
            .forEach(Leaders::onDeleted);
        now.topics().topicsById().forEach((id, topic) -> topic.partitions().forEach((index, partition) ->
            follow(subject(topic, index), before.topics().getPartition(id, index), partition)));
    }

    /** Servers act on a change before the adapter gets its image, but not before a controller has applied it. */
    @Around("org.apache.kafka.controller.QuorumController.replay")
    public static Object apply(Invocation call) throws Throwable {
        if (call.arguments()[0] instanceof PartitionChangeRecord change) {
            boolean isMoved = change.leader() != LeaderConstants.NO_LEADER_CHANGE || change.replicas() != null;
            Subject partition = Subject.partition(new TopicPartition(nameOf(change.topicId()), change.partitionId()));
            if (isMoved || change.isr() != null) {
                Timeline.note(isMoved ? Fact.MOVED_PARTITION : Fact.LAGGING_REPLICA, partition);
                Timeline.note(Fact.CHANGED_PARTITION, partition);
            }
        } else if (call.arguments()[0] instanceof ConfigRecord setting && setting.name().equals(Promises.MIN_IN_SYNC)) {
            Timeline.note(Fact.CHANGED_MIN_IN_SYNC, new Subject("resource", setting.resourceName()));
        } else if (call.arguments()[0] instanceof RemoveTopicRecord removal) {
            Optional.ofNullable(ofRun().image.topics().getTopic(removal.topicId())).ifPresent(Leaders::onDeleted);
        }
        return call.proceed();
    }

    public static void onController(LeaderAndEpoch leader) {
        if (leader.leaderId().isPresent() && leader.epoch() > ofRun().controllerEpoch) {
            ofRun().controller = leader.leaderId().getAsInt();
            ofRun().controllerEpoch = leader.epoch();
        }
    }

    /** The result is -1 for a partition without a leader. */
    public static int of(TopicPartition partition) {
        return partition.equals(Topic.CLUSTER_METADATA_TOPIC_PARTITION) ? ofRun().controller
            : find(partition).map(it -> it.leader).orElse(-1);
    }

    /** A topic that does not exist has its id as its name. */
    public static String nameOf(Uuid topic) {
        TopicImage found = ofRun().image.topics().getTopic(topic);
        return topic.equals(Uuid.METADATA_TOPIC_ID) ? Topic.CLUSTER_METADATA_TOPIC_NAME
            : found == null ? topic.toString() : found.name();
    }

    public static Optional<PartitionRegistration> find(TopicPartition partition) {
        return Optional.ofNullable(image().topics().getTopic(partition.topic()))
            .map(topic -> topic.partitions().get(partition.partition()));
    }

    /** The number of partitions of each topic. */
    public static Map<String, Integer> partitionCounts() {
        Map<String, Integer> all = new TreeMap<>();
        image().topics().topicsByName().forEach((name, topic) -> all.put(name, topic.partitions().size()));
        return all;
    }

    public static Stream<TopicPartition> partitions() {
        return partitionCounts().entrySet().stream().flatMap(topic ->
            IntStream.range(0, topic.getValue()).mapToObj(index -> new TopicPartition(topic.getKey(), index)));
    }

    /** Whether the calling leader must have known at this true time that too few replicas are in sync. */
    public static boolean lacksReplicas(TopicPartition partition, long sinceMs) {
        Health health = new Health(sinceMs - Reach.BRIEF.ms());
        return find(partition).filter(it -> it.isr.length < it.replicas.length
            && it.isr.length < Promises.minInSync(image(), partition.topic(), it)).isPresent()
            && health.isUnchanged(partition) && health.isHealthy(Node.current().id()) && health.hasQuorum()
            && health.isHealthy(ofRun().controller);
    }

    static MetadataImage image() {
        return ofRun().image;
    }

    /** Null for a topic that does not exist. */
    static Uuid idOf(String topic) {
        TopicImage found = ofRun().image.topics().getTopic(topic);
        return found == null ? null : found.id();
    }

    /** Empty for a partition that does not exist. */
    static List<Integer> replicasOf(TopicPartition partition) {
        return find(partition).map(it -> Replicas.toList(it.replicas)).orElse(List.of());
    }

    private static void onDeleted(TopicImage topic) {
        for (int index : topic.partitions().keySet()) {
            Timeline.note(Fact.DELETED_PARTITION, subject(topic, index));
            Timeline.end(Fact.LAGGING_REPLICA, subject(topic, index));
            Timeline.end(Fact.LOSS, subject(topic, index));
        }
    }

    private static void follow(Subject partition, PartitionRegistration before, PartitionRegistration now) {
        if (!now.equals(before)) {
            Timeline.note(Fact.CHANGED_PARTITION, partition);
        }
        if (before == null) {
            Timeline.note(Fact.NEW_PARTITION, partition);
        } else if (before.leaderEpoch != now.leaderEpoch || !Arrays.equals(before.replicas, now.replicas)) {
            Timeline.note(Fact.MOVED_PARTITION, partition);
        }
        if (now.isr.length < now.replicas.length) {
            Timeline.begin(Fact.LAGGING_REPLICA, partition);
        } else {
            Timeline.end(Fact.LAGGING_REPLICA, partition);
        }
    }

    private static Subject subject(TopicImage topic, int index) {
        return Subject.partition(new TopicPartition(topic.name(), index));
    }

    private static Leaders ofRun() {
        return Node.current().shared(Leaders.class, Leaders::new);
    }
}
