package kraftbed.kafka.common.story;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.kit.Subject;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * One part of a request or a response: the records of a partition, a committed offset, or the end of a transaction.
 * The key pairs the part of a Produce request with that of its response.
 */
record Content(Object key, String words, List<Subject> subjects) {
    static List<Content> ofRequest(ApiMessage request) {
        List<Content> parts = new ArrayList<>();
        if (request instanceof ProduceRequestData produce) {
            produce.topicData().forEach(topic -> topic.partitionData().forEach(partition ->
                Batch.all("", partition.records()).forEach(it ->
                    parts.add(new Content(keyOf(topic, partition.index()), it.words() + it.producer(),
                        it.subjects())))));
        } else if (request instanceof EndTxnRequestData end) {
            parts.add(end(end.committed() ? "COMMIT" : "ABORT", end.producerId(), end.producerEpoch()));
        } else if (request instanceof WriteTxnMarkersRequestData markers) {
            for (var marker : markers.markers()) {
                String partitions = marker.topics().stream()
                    .flatMap(topic -> topic.partitionIndexes().stream().map(index -> topic.name() + "-" + index))
                    .collect(Collectors.joining(", "));
                parts.add(end((marker.transactionResult() ? "COMMIT" : "ABORT") + " for " + partitions,
                    marker.producerId(), marker.producerEpoch()));
            }
        } else if (request instanceof OffsetCommitRequestData commit) {
            commit.topics().forEach(topic -> topic.partitions().forEach(it ->
                parts.add(commit(commit.groupId(), topic.name(), it.partitionIndex(), it.committedOffset()))));
        } else if (request instanceof TxnOffsetCommitRequestData commit) {
            commit.topics().forEach(topic -> topic.partitions().forEach(it ->
                parts.add(commit(commit.groupId(), topic.name(), it.partitionIndex(), it.committedOffset()))));
            parts.forEach(part -> part.subjects.add(Batch.transactional(commit.producerId())));
        }
        return parts;
    }

    /** The parts of a response have the subjects of its request. {@code errors} has those of the whole response. */
    static List<Content> ofResponse(ApiMessage response, String errors, List<Content> request) {
        if (response instanceof FetchResponseData fetch) {
            return fetch.responses().stream().flatMap(it -> it.partitions().stream()).flatMap(Content::fetched)
                .toList();
        }
        Map<Object, String> results = new HashMap<>();
        if (response instanceof ProduceResponseData produce) {
            produce.responses().forEach(topic -> topic.partitionResponses().forEach(it ->
                results.put(keyOf(topic, it.index()),
                    it.errorCode() == 0 ? "written at offset " + it.baseOffset()
                    : Errors.forCode(it.errorCode()).name())));
        }
        String general = errors.isEmpty() ? "success" : errors;
        return request.stream().map(it -> new Content(null, results.getOrDefault(it.key, general), it.subjects))
            .toList();
    }

    private static Stream<Content> fetched(FetchResponseData.PartitionData partition) {
        List<Batch.Item> items =
            Batch.all("", partition.records()).stream().flatMap(batch -> batch.items().stream()).toList();
        if (items.isEmpty()) {
            return Stream.of();
        }
        String aborted = partition.abortedTransactions() == null ? "" : ", aborted transactions "
            + partition.abortedTransactions().stream()
                .map(it -> "producer id " + it.producerId() + " from offset " + it.firstOffset()).toList();
        String words = "offsets " + items.get(0).offset() + " to " + items.get(items.size() - 1).offset()
            + " (high watermark " + partition.highWatermark() + ", last stable offset " + partition.lastStableOffset()
            + aborted + ")";
        List<Subject> values = items.stream().map(Batch.Item::subject).filter(Objects::nonNull).toList();
        return Stream.of(new Content(null, words, values));
    }

    private static Content end(String result, long producer, short epoch) {
        String words = result + " (" + Batch.producerInWords(producer, epoch) + ")";
        return new Content(null, words, List.of(Batch.transactional(producer)));
    }

    /** Newer requests have only the id of the topic. */
    private static Content commit(String group, String topic, int index, long offset) {
        String words = Batch.commitInWords(group, (topic.isEmpty() ? "partition " : topic + "-") + index, offset);
        return new Content(null, words, new ArrayList<>(List.of(Batch.commit(group, index, offset))));
    }

    private static Object keyOf(Object topic, int index) {
        Object name = valueOf(topic, "name");
        return List.of(name.equals("") ? valueOf(topic, "topicId") : name, index);
    }
}
