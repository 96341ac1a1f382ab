package kraftbed.kafka.checks;

import static kraftbed.kafka.common.findings.Finding.DELETED_TOPIC_BLOCKS_TRANSACTION;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftbed.kit.Always;
import kraftbed.kit.Checklist;
import kraftbed.kit.Faults;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Sees each response of the servers, and judges those after the faults.
 *
 * <p>A broker or a member is <i>healthy</i> once one server has accepted several of its heartbeats in a row. A request
 * is <i>repeated</i> if it gets errors or is not periodic, and its sender goes on while the workload rests.
 */
public final class Traffic {
    private static final Checklist REQUESTS = new Checklist("types of requests");
    private static final Always STAYS = new Always("no healthy broker or member is fenced or refused");
    private static final int HEARTBEATS_OF_HEALTHY = 3;
    private static final int REPEATS_MIN = 5;
    private static final Pattern REFUSAL = Pattern.compile(".*(FENCED|MEMBER|BROKER_(EPOCH|ID|REG)).*");
    /** Kafka sends these by a timer, or for a new connection. */
    private static final Pattern PERIODIC = Pattern.compile(
        "(SHARE_)?FETCH|.*HEARTBEAT|METADATA|OFFSET_COMMIT|BEGIN_QUORUM_EPOCH|.*TELEMETRY.*|API_VERSIONS|SASL.*");

    private final Map<Sender, Heartbeats> heartbeats = new HashMap<>();
    private final Map<Sender, Repeats> repeats = new LinkedHashMap<>();
    private final Set<Read> reads = new HashSet<>();
    /** The nodes that an operator must still restart. */
    private final Set<Integer> withDiskError = new HashSet<>();
    private final Set<String> members = new HashSet<>();
    private boolean areFaultsOver;

    private record Sender(String client, String request) { }

    private record Heartbeats(int server, int correlation, int accepted) { }

    private record Repeats(int count, List<Errors> errors, boolean isRecent) { }

    /** A broker has given records of a partition to a client. */
    public record Read(String client, int broker, String partition) { }

    public static void declare() {
        REQUESTS.declare(Stream.of(ApiMessageType.ListenerType.BROKER, ApiMessageType.ListenerType.CONTROLLER)
            .flatMap(listener -> ApiKeys.apisForListener(listener).stream()).map(key -> key.name).toList());
    }

    public static Traffic of(Node node) {
        return node.shared(Traffic.class, Traffic::new);
    }

    @Intercepts
    public static Send buildResponseSend(RequestContext request, AbstractResponse response) {
        REQUESTS.use(request.header.apiKey().name);
        Node node = Node.current();
        if (Faults.hasDiskError() || Faults.hasDamagedFile()) {
            of(node).withDiskError.add(node.id());
        }
        if (of(node).areFaultsOver) {
            of(node).onResponse(node.id(), request.header, response);
        }
        return request.buildResponseSend(response);
    }

    public void endFaults() {
        areFaultsOver = true;
    }

    /** From now on, this member of a group only polls. */
    public void watch(String client) {
        members.add(client);
    }

    public void onStart(int node) {
        withDiskError.remove(node);
        heartbeats.clear();
    }

    void onFenced(int broker) {
        STAYS.check(!isHealthy(heartbeats.get(new Sender("" + broker, ApiKeys.BROKER_HEARTBEAT.name))),
            "the controller fences broker %d, whose heartbeats it has accepted since the faults", broker,
            Subject.instance(broker));
    }

    public boolean has(Read read) {
        return reads.contains(read);
    }

    /** The workload rests from now on. */
    public void beginRest() {
        repeats.replaceAll((sender, it) -> new Repeats(it.count, it.errors, false));
    }

    /** A request that was repeated since {@link #beginRest}, in words, or null. */
    public String repeatedRequest() {
        for (var entry : repeats.entrySet()) {
            Repeats found = entry.getValue();
            boolean addsDeletedTopic = entry.getKey().request.equals(ApiKeys.ADD_PARTITIONS_TO_TXN.name)
                && found.errors.contains(Errors.UNKNOWN_TOPIC_OR_PARTITION);
            if (found.isRecent && found.count >= REPEATS_MIN
                && !(addsDeletedTopic && DELETED_TOPIC_BLOCKS_TRANSACTION.acts("fail the run with its retries"))) {
                return "the client " + entry.getKey().client + " repeats " + entry.getKey().request + " without end: "
                    + found.count + " times since the faults, last with the errors " + found.errors;
            }
        }
        return null;
    }

    private void onResponse(int server, RequestHeader request, AbstractResponse response) {
        Sender sender = new Sender(request.clientId(), request.apiKey().name);
        List<Errors> errors =
            response.errorCounts().keySet().stream().filter(it -> it != Errors.NONE).sorted().toList();
        // A client may ask for a deleted topic for ever.
        boolean hasFailed = !errors.isEmpty() && request.apiKey() != ApiKeys.METADATA;
        if (hasFailed || !PERIODIC.matcher(request.apiKey().name()).matches()) {
            repeats.compute(sender, (key, it) -> new Repeats(it == null ? 1 : it.count + 1, errors, true));
        }
        if (request.apiKey() == ApiKeys.BROKER_HEARTBEAT
            || sender.request.endsWith("Heartbeat") && members.contains(sender.client)) {
            boolean isFenced = response instanceof BrokerHeartbeatResponse broker && broker.data().isFenced();
            onHeartbeat(sender, new Heartbeats(server, request.correlationId(), errors.isEmpty() && !isFenced ? 1 : 0),
                errors);
        } else if (response instanceof FetchResponse fetch) {
            fetch.data().responses().forEach(topic -> topic.partitions().stream()
                .filter(it -> FetchResponse.recordsSize(it) > 0)
                .forEach(it -> reads.add(new Read(sender.client, server, topic.topic() + "-" + it.partitionIndex()))));
        }
    }

    private void onHeartbeat(Sender sender, Heartbeats now, List<Errors> errors) {
        Heartbeats before = heartbeats.put(sender, now);
        // A late request from the time of the faults has a lower number.
        if (before != null && before.server == now.server && now.correlation - before.correlation > 0) {
            STAYS.check(!isHealthy(before) || errors.stream().noneMatch(it -> REFUSAL.matcher(it.name()).matches()),
                "the %s of the client %s gets %s, after %d accepted ones since the faults", sender.request,
                Subject.client(sender.client), errors, before.accepted);
            heartbeats.put(sender, new Heartbeats(now.server, now.correlation, now.accepted * (before.accepted + 1)));
        }
    }

    private boolean isHealthy(Heartbeats sender) {
        return sender != null && sender.accepted >= HEARTBEATS_OF_HEALTHY && withDiskError.isEmpty();
    }
}
