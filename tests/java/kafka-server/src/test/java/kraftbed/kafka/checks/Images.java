package kraftbed.kafka.checks;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;

/** Replays records into images of the metadata, as a server does. */
final class Images {
    private Images() { }

    /** It has the next offset. */
    static MetadataImage after(MetadataImage image, ApiMessage... records) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        Stream.of(records).forEach(delta::replay);
        return delta.apply(new MetadataProvenance(image.offset() + 1, 1, 0, true));
    }

    /** Node 0 leads the only partition of this topic, and the nodes 0 to 2 are in sync. */
    static MetadataImage withTopic(MetadataImage image, String topic) {
        return after(image, new TopicRecord().setName(topic).setTopicId(idOf(topic)),
            new PartitionRecord().setTopicId(idOf(topic)).setPartitionId(0).setReplicas(List.of(0, 1, 2))
                .setIsr(List.of(0, 1, 2)).setLeader(0));
    }

    /** The first replica in sync leads. */
    static PartitionChangeRecord inSync(String topic, Integer... replicas) {
        return new PartitionChangeRecord().setTopicId(idOf(topic)).setPartitionId(0).setIsr(List.of(replicas))
            .setLeader(replicas.length == 0 ? -1 : replicas[0]);
    }

    static ConfigRecord setting(String topic, String name, String value) {
        return new ConfigRecord().setResourceType(ConfigResource.Type.TOPIC.id()).setResourceName(topic).setName(name)
            .setValue(value);
    }

    private static Uuid idOf(String topic) {
        return new Uuid(7, topic.hashCode());
    }
}
