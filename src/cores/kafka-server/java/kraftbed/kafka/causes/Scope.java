package kraftbed.kafka.causes;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.common.TopicPartition;

/** The subjects of an incident. A part is null if the incident has no such subject. */
public record Scope(Subject client, String topic, Integer index, Subject group, Subject transactionalId) {
    public static final Scope NONE = new Scope(null, null, null, null, null);

    public static Scope of(TopicPartition partition) {
        return NONE.withTopic(partition.topic()).withIndex(partition.partition());
    }

    public Scope withClient(Object id) {
        return new Scope(Subject.client(id), topic, index, group, transactionalId);
    }

    public Scope withTopic(String name) {
        return new Scope(client, name, index, group, transactionalId);
    }

    public Scope withIndex(int partition) {
        return new Scope(client, topic, partition, group, transactionalId);
    }

    public Scope withGroup(Object id) {
        return id == null ? this : new Scope(client, topic, index, Subject.group(id.toString()), transactionalId);
    }

    public Scope withTransactionalId(Object id) {
        return id == null ? this : new Scope(client, topic, index, group, new Subject("transactional id", id));
    }

    /** The scopes in which this exception needs a cause. A truncation needs a cause in each of its partitions. */
    public List<Scope> narrowedBy(Throwable thrown) {
        return thrown instanceof LogTruncationException truncation
            ? truncation.partitions().stream().map(it -> of(it).withClient(client.name())).toList() : List.of(this);
    }

    /** Null unless the scope has a topic and an index. */
    public TopicPartition partition() {
        return topic == null || index == null ? null : new TopicPartition(topic, index);
    }

    /** The subjects whose history the story of a failure shows. */
    public Stream<Subject> ofStory() {
        return Stream.of(client, partition() == null ? null : Subject.partition(partition()), group)
            .filter(Objects::nonNull);
    }

    @Override
    public String toString() {
        Subject place = partition() != null ? Subject.partition(partition()) : new Subject("topic", topic);
        return Stream.of(client, place, group, transactionalId).filter(it -> it != null && it.name() != null)
            .map(it -> it.kind() + " " + it).collect(Collectors.joining(", "));
    }
}
