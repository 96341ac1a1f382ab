package kraftbed.kafka.causes;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.stream.Stream;
import kraftbed.kafka.settings.Limit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** The amount that a request asks of a limit. A server must refuse a demand if, and only if, it exceeds the limit. */
public record Demand(Limit limit, TopicPartition partition, long amount) {
    /** At most so many bytes of a coordinator's batch are needed for one offset, besides the offset's metadata. */
    private static final int OFFSET_BYTES_MAX = 160;

    /** The partition of a demand is null if the demand is of the whole request. */
    public static Stream<Demand> of(ApiMessage request) {
        if (request instanceof ProduceRequestData produce) {
            return produce.topicData().stream().flatMap(topic -> topic.partitionData().stream().map(it ->
                new Demand(Limit.TOPIC_BATCH, partitionOf(topic, it.index()), it.records().sizeInBytes())))
                .filter(it -> !Names.isInternal(it.partition.topic()));
        } else if (request instanceof OffsetCommitRequestData commit) {
            return commit.topics().stream().flatMap(topic -> topic.partitions().stream().map(it -> new Demand(
                Limit.OFFSET_METADATA, partitionOf(topic, it.partitionIndex()), it.committedMetadata().length())));
        } else if (request instanceof JoinGroupRequestData join) {
            return Stream.of(new Demand(Limit.SESSION_TIMEOUT, null, join.sessionTimeoutMs()));
        } else if (request instanceof InitProducerIdRequestData init && init.transactionalId() != null) {
            return Stream.of(new Demand(Limit.TRANSACTION_TIMEOUT, null, init.transactionTimeoutMs()));
        }
        return Stream.of();
    }

    /** A coordinator writes all offsets of a request in one batch. */
    public static boolean mayFillBatch(OffsetCommitRequestData commit) {
        return Limit.COORDINATOR_BATCH.isExceededBy(of(commit).mapToLong(it -> it.amount + OFFSET_BYTES_MAX).sum());
    }

    public boolean isExcessive() {
        return limit.isExceededBy(amount);
    }

    public boolean concerns(Scope scope) {
        return partition == null || partition.equals(scope.partition());
    }

    /** Newer versions of a request have the id of a topic in place of its name. */
    private static TopicPartition partitionOf(Object topic, int index) {
        String name = (String) valueOf(topic, "name");
        return new TopicPartition(name.isEmpty() ? Leaders.nameOf((Uuid) valueOf(topic, "topicId")) : name, index);
    }
}
