package kraftbed.kafka.checks;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftbed.kafka.causes.Demand;
import kraftbed.kafka.causes.Leaders;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.settings.Limit;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/** Checks that servers enforce their limits, and notes the limits that requests and responses reach. */
public final class Limits {
    private static final Rule REFUSES = new Rule("a server refuses a request beyond its limit");
    private static final Rule NEEDS_REPLICAS = new Rule("a leader refuses records below min.insync.replicas");

    /** By client id. A request in a fetch session names only the partitions that have changed. */
    private final Map<Subject, Integer> partitionBytesMax = new HashMap<>();

    private Limits() { }

    /** {@code errors} are those of the response. */
    static void onResponse(ApiMessage request, ApiMessage response, Scope client, List<ErrorCodes.Found> errors,
        long beganMs) {
        for (Demand demand : Demand.of(request).toList()) {
            demand.limit().isReachedIf(demand.isExcessive());
            if (errors.stream().noneMatch(it -> demand.concerns(it.scope()))) {
                onAccepted(request, demand, client, beganMs);
            }
        }
        if (request instanceof FetchRequestData fetch) {
            Node.current().shared(Limits.class, Limits::new).onFetch(fetch, (FetchResponseData) response, client);
        } else if (request instanceof OffsetCommitRequestData commit) {
            Limit.COORDINATOR_BATCH.isReachedIf(Demand.mayFillBatch(commit));
        } else if (response instanceof DescribeTopicPartitionsResponseData page) {
            Limit.DESCRIBED_PARTITIONS.isReachedIf(page.nextCursor() != null);
        } else if (errors.stream().anyMatch(it -> it.error() == Errors.GROUP_MAX_SIZE_REACHED)) {
            (request instanceof JoinGroupRequestData ? Limit.CLASSIC_GROUP : Limit.CONSUMER_GROUP).isReachedIf(true);
        }
    }

    private static void onAccepted(ApiMessage request, Demand demand, Scope client, long beganMs) {
        String type = ApiKeys.forId(request.apiKey()).name;
        REFUSES.check(!demand.isExcessive(), type, client, () -> "the server accepts " + demand.amount()
            + " with " + demand.limit() + "=" + demand.limit().drawn().orElseThrow() + " (" + client + ")");
        if (request instanceof ProduceRequestData produce && produce.acks() < 0) {
            TopicPartition partition = demand.partition();
            NEEDS_REPLICAS.check(!Leaders.lacksReplicas(partition, beganMs), type, Scope.of(partition),
                () -> "the leader of " + partition + " acknowledges a batch, although too few replicas are in sync");
        }
    }

    private void onFetch(FetchRequestData request, FetchResponseData response, Scope client) {
        if (request.clusterId() != null) {
            // Only the fetches of the metadata name their cluster.
            return;
        }
        boolean isOfReplica = FetchRequest.replicaId(request) >= 0;
        request.topics().forEach(topic -> topic.partitions()
            .forEach(it -> partitionBytesMax.put(client.client(), it.partitionMaxBytes())));
        int bytes = 0;
        for (var topic : response.responses()) {
            for (var partition : topic.partitions()) {
                int own = FetchResponse.recordsSize(partition);
                bytes += own;
                (isOfReplica ? Limit.REPLICA_PARTITION_FETCH : Limit.PARTITION_FETCH)
                    .isReachedIf(own >= partitionBytesMax.getOrDefault(client.client(), Integer.MAX_VALUE));
            }
        }
        (isOfReplica ? Limit.REPLICA_FETCH : Limit.FETCH).isReachedIf(bytes >= request.maxBytes());
        Limit.FETCH_SESSIONS.isReachedIf(request.sessionEpoch() == 0 && response.sessionId() == 0);
    }
}
