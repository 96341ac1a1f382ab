package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.LATE_MARKER_ENDS_NEXT_TRANSACTION;
import static kraftbed.kafka.common.findings.Finding.LATE_REQUEST_JOINS_NEXT_TRANSACTION;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.HashMap;
import java.util.Map;
import kraftbed.kafka.common.release.Release;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.FeatureLevels;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;

/**
 * The workarounds for requests that arrive after their transaction has ended. Kafka's fix, KIP-890, fences them by a
 * new epoch for each transaction. Here, a broker recognises them by their correlation ids, and does not handle them.
 */
public final class OfLateRequests {
    private static final int END_TXN_WITH_NEW_EPOCH = 5;
    private static final int LEVEL_WITH_NEW_EPOCH = 2;

    /** The correlation id of the last EndTxn of each producer, and of the last marker for each {@link Marker}. */
    private final Map<Object, Integer> lastEnds = new HashMap<>();

    private record Marker(String sender, int coordinatorEpoch, long producer, TopicPartition partition) { }

    private OfLateRequests() { }

    @Around("kafka.server.KafkaApis.handle")
    public static Object handle(Invocation call) throws Throwable {
        var context = (RequestContext) valueOf(call.arguments()[0], "context");
        RequestHeader header = context.header;
        Node node = Node.current();
        OfLateRequests run = node.shared(OfLateRequests.class, OfLateRequests::new);
        // After an upgrade, the cluster has the levels of another release. An application may have an old client.
        boolean mayKeepEpoch = FeatureLevels.of(node).atStart("transaction.version") < LEVEL_WITH_NEW_EPOCH
            || !Configuration.sharesMemory(node) || Configuration.servesApplications(node);
        String client = context.clientAddress + header.clientId();
        boolean bumpsEpoch = header.apiKey() == ApiKeys.END_TXN && header.apiVersion() >= END_TXN_WITH_NEW_EPOCH;
        // An application's client has the same id after a restart.
        if (bumpsEpoch || Configuration.servesApplications(node) && header.correlationId() == 0) {
            run.lastEnds.remove(client);
        }
        boolean isFenced = switch (header.apiKey()) {
            case END_TXN, PRODUCE, ADD_PARTITIONS_TO_TXN, ADD_OFFSETS_TO_TXN, TXN_OFFSET_COMMIT ->
                mayKeepEpoch && !bumpsEpoch && run.isLate(client, header)
                    && LATE_REQUEST_JOINS_NEXT_TRANSACTION.acts(
                        "apply a late request to the producer's next transaction");
            case WRITE_TXN_MARKERS -> (mayKeepEpoch || !Release.isAtLeast(4, 2))
                && run.hasLateMarker(header,
                    (WriteTxnMarkersRequest) valueOf(call.arguments()[0], "bodyAndSize", "request"))
                && LATE_MARKER_ENDS_NEXT_TRANSACTION.acts("write a marker again, after the response to its retry");
            default -> false;
        };
        return isFenced ? null : call.proceed();
    }

    /** From 4.2 on, a marker has the level of its transaction, and the leader must fence a late marker of level 2. */
    private boolean hasLateMarker(RequestHeader header, WriteTxnMarkersRequest request) {
        return request.markers().stream()
            .filter(it -> !Release.isAtLeast(4, 2) || (short) valueOf(it, "transactionVersion") < LEVEL_WITH_NEW_EPOCH)
            .anyMatch(it -> it.partitions().stream().anyMatch(partition ->
                isLate(new Marker(header.clientId(), it.coordinatorEpoch(), it.producerId(), partition), header)));
    }

    private boolean isLate(Object sender, RequestHeader request) {
        // Correlation ids overflow, and a client has few requests on their way.
        boolean isLate = (short) (request.correlationId() - lastEnds.getOrDefault(sender, request.correlationId())) < 0;
        if (!isLate && (request.apiKey() == ApiKeys.END_TXN || request.apiKey() == ApiKeys.WRITE_TXN_MARKERS)) {
            lastEnds.put(sender, request.correlationId());
        }
        return isLate;
    }
}
