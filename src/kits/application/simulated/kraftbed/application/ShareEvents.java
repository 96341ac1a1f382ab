package kraftbed.application;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/** The part of {@link ClientEvents} for share consumers. It uses reflection, because older clients lack their types. */
public final class ShareEvents {
    private static final String CONSUMER = "org.apache.kafka.clients.consumer.";
    /** By the protocol's number for the type of an acknowledgement. */
    private static final List<String> TYPES = List.of("GAP", "ACCEPT", "RELEASE", "REJECT", "RENEW");
    /** The {@code group.share.delivery.count.limit} of the simulated brokers. */
    private static final int DELIVERIES_MAX = 10;
    /** The names of the topics that this process has fetched, by their ids. */
    private static final Map<Object, String> TOPICS = new HashMap<>();

    private ShareEvents() { }

    @Around(value = CONSUMER + "KafkaShareConsumer.poll", isOptional = true)
    public static Object poll(Invocation call) throws Throwable {
        if (!(Instance.current() instanceof Instance instance)) {
            return call.proceed();
        }
        var records = (ConsumerRecords<?, ?>) ClientEvents.watchPoll(instance, call);
        records.partitions().forEach(partition -> tellReads(partition, records.records(partition)));
        ClientEvents.afterReads(instance, records);
        return records;
    }

    @Around(value = CONSUMER + "internals.ShareSessionHandler.addPartitionToFetch", isOptional = true)
    public static Object onFetch(Invocation call) throws Throwable {
        if (Instance.current() != null) {
            var partition = (TopicPartition) valueOf(call.arguments()[0], "topicPartition");
            TOPICS.put(valueOf(call.arguments()[0], "topicId"), partition.topic());
            Run.current().fetched.add(partition);
        }
        return call.proceed();
    }

    static boolean canAcknowledge(AbstractRequest request) {
        return request.apiKey().name.equals("ShareFetch") || request.apiKey().name.equals("ShareAcknowledge");
    }

    /** {@code sent} is the client's entry for the open request. */
    static void onRequest(Object sent, AbstractRequest request) {
        var group = (String) valueOf(request.data(), "groupId");
        for (Object topic : itemsOf(request.data(), "topics").toList()) {
            String name = TOPICS.get(valueOf(topic, "topicId"));
            Run.current().sharedTopics.computeIfAbsent(group, _ -> new TreeSet<>()).add(name);
            for (Object part : itemsOf(topic, "partitions").toList()) {
                var partition = new TopicPartition(name, (int) valueOf(part, "partitionIndex"));
                itemsOf(part, "acknowledgementBatches").forEach(batch -> tellBatch(sent, group, partition, batch));
            }
        }
    }

    /** The response to a fetch has separate codes for the acknowledgements that came with that fetch. */
    static Stream<Errors> errorsOfCommit(AbstractResponse response) {
        if (!response.apiKey().name.equals("ShareFetch")) {
            return response.errorCounts().keySet().stream();
        }
        Stream<Object> codes = itemsOf(response.data(), "responses").flatMap(topic -> itemsOf(topic, "partitions"))
            .map(partition -> valueOf(partition, "acknowledgeErrorCode"));
        return Stream.concat(Stream.of(valueOf(response.data(), "errorCode")), codes)
            .map(code -> Errors.forCode((short) code));
    }

    /** A batch has one type for all its offsets, or one for each. */
    private static void tellBatch(Object sent, String group, TopicPartition partition, Object batch) {
        var types = (List<?>) valueOf(batch, "acknowledgeTypes");
        long base = (long) valueOf(batch, "firstOffset");
        for (int from = 0, to = 1; to <= types.size(); to++) {
            if (to == types.size() || !types.get(to).equals(types.get(from))) {
                long last = to == types.size() ? (long) valueOf(batch, "lastOffset") : base + to - 1;
                String type = TYPES.get((byte) types.get(from));
                if (!type.equals("GAP") && !type.equals("RENEW")) {
                    ClientEvents.onCommit(sent, new Event.Acknowledgement(group, partition, base + from, last),
                        "acknowledges " + ClientEvents.inWords(partition, base + from, last) + " with " + type);
                }
                from = to;
            }
        }
    }

    /** Other members may have the records in between, so each unbroken row of offsets is a read of its own. */
    private static void tellReads(TopicPartition partition, List<? extends ConsumerRecord<?, ?>> records) {
        for (int from = 0, to = 1; to <= records.size(); to++) {
            long first = records.get(from).offset();
            long last = records.get(to - 1).offset();
            int delivery = deliveryOf(records.get(from));
            if (to == records.size() || records.get(to).offset() > last + 1
                || deliveryOf(records.get(to)) != delivery) {
                Run.current().tell(new Event.Read(partition, first, last),
                    "reads " + ClientEvents.inWords(partition, first, last)
                    + (delivery > 1 ? ", in delivery " + delivery + " of at most " + DELIVERIES_MAX : ""));
                from = to;
            }
        }
    }

    private static int deliveryOf(ConsumerRecord<?, ?> record) {
        return (Short) ((Optional<?>) valueOf(record, "deliveryCount")).orElseThrow();
    }

    private static Stream<?> itemsOf(Object message, String field) {
        return ((Collection<?>) valueOf(message, field)).stream();
    }
}
