package kraftbed.kafka.causes;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.PartitionRegistration;

/** Reads the settings that promises depend on from an image of the metadata, because the operator changes them. */
public final class Promises {
    public static final String MIN_IN_SYNC = "min.insync.replicas";
    public static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";

    private Promises() { }

    /** Kafka demands no more replicas than the partition has. */
    public static int minInSync(MetadataImage image, String topic, PartitionRegistration partition) {
        return Math.min(partition.replicas.length, find(image, topic, MIN_IN_SYNC).map(Integer::valueOf)
            .orElseGet(() -> Configuration.minInSync(Node.current())));
    }

    public static boolean electsUncleanly(MetadataImage image, String topic) {
        return find(image, topic, UNCLEAN_ELECTION).map(Boolean::valueOf)
            .orElseGet(() -> Configuration.electsUncleanly(Node.current()));
    }

    /** The value of the topic, or else that of all brokers. */
    private static Optional<String> find(MetadataImage image, String topic, String setting) {
        return Stream.of(new ConfigResource(ConfigResource.Type.TOPIC, topic),
            new ConfigResource(ConfigResource.Type.BROKER, ""))
            .map(it -> image.configs().configMapForResource(it).get(setting)).filter(Objects::nonNull).findFirst();
    }
}
