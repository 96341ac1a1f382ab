package kraftbed.kafka.checks;

import static kraftbed.kafka.common.findings.Finding.DELETED_TOPIC_BLOCKS_TRANSACTION;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Exemption;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kit.Always;
import kraftbed.kit.Checklist;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsResponse;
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
    private final Set<String> members = new HashSet<>();
    private boolean areFaultsOver;

    private record Sender(String client, String request) { }

    private record Heartbeats(int server, int correlation, int accepted, long lastMs) { }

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

    public void endFaults() {
        areFaultsOver = true;
    }

    /** From now on, this member of a group only polls. */
    public void watch(String client) {
        members.add(client);
    }

    public void onStart(int node) {
        heartbeats.entrySet().removeIf(it -> it.getValue().server == node || it.getKey().client.equals("" + node));
    }

    void onFenced(int broker) {
        STAYS.check(!isHealthy(heartbeats.get(new Sender("" + broker, ApiKeys.BROKER_HEARTBEAT.name)))
            || Exemption.FENCING.covers(Scope.NONE.withClient(broker)),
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

    void onResponse(RequestHeader request, AbstractResponse response, Supplier<Scope> scope) {
        REQUESTS.use(request.apiKey().name);
        if (!areFaultsOver) {
            return;
        }
        int server = Node.current().id();
        Sender sender = new Sender(request.clientId(), request.apiKey().name);
        List<Errors> errors =
            response.errorCounts().keySet().stream().filter(it -> it != Errors.NONE).sorted().toList();
        // A client may ask for a deleted topic for ever.
        boolean hasFailed = !errors.isEmpty() && request.apiKey() != ApiKeys.METADATA;
        // A member asks for its offsets again and again while a transaction hangs in them.
        if (errors.equals(List.of(Errors.UNSTABLE_OFFSET_COMMIT)) && ErrorCodes.of(response.data(), scope.get())
            .stream().allMatch(it -> OpenTransactions.mayHangIn(String.valueOf(it.scope().group())))) {
            return;
        }
        if (hasFailed || !PERIODIC.matcher(request.apiKey().name()).matches() && !awaitsRecord(response)) {
            repeats.compute(sender, (key, it) -> new Repeats(it == null ? 1 : it.count + 1, errors, true));
        }
        if (request.apiKey() == ApiKeys.BROKER_HEARTBEAT
            || sender.request.endsWith("Heartbeat") && members.contains(sender.client)) {
            boolean isFenced = response instanceof BrokerHeartbeatResponse broker && broker.data().isFenced();
            int accepted = errors.isEmpty() && !isFenced ? 1 : 0;
            onHeartbeat(sender, new Heartbeats(server, request.correlationId(), accepted, Timeline.nowMs()), errors,
                scope);
        } else if (response instanceof FetchResponse fetch) {
            fetch.data().responses().forEach(topic -> topic.partitions().stream()
                .filter(it -> FetchResponse.recordsSize(it) > 0)
                .forEach(it -> reads.add(new Read(sender.client, server, topic.topic() + "-" + it.partitionIndex()))));
        }
    }

    private void onHeartbeat(Sender sender, Heartbeats now, List<Errors> errors, Supplier<Scope> scope) {
        Heartbeats before = heartbeats.put(sender, now);
        // A late request from the time of the faults has a lower number.
        if (before != null && before.server == now.server && now.correlation - before.correlation > 0) {
            STAYS.check(!isHealthy(before) || errors.stream().noneMatch(it -> REFUSAL.matcher(it.name()).matches())
                || Exemption.FENCING.covers(scope.get()),
                "the %s of the client %s gets %s, after %d accepted ones since the faults, the last %d ms earlier",
                sender.request, Subject.client(sender.client), errors, before.accepted, now.lastMs - before.lastMs);
            heartbeats.put(sender,
                new Heartbeats(now.server, now.correlation, now.accepted * (before.accepted + 1), now.lastMs));
        }
    }

    /** A consumer with the reset policy {@code by_duration} asks until its partition has a record. */
    private static boolean awaitsRecord(AbstractResponse response) {
        return response instanceof ListOffsetsResponse offsets
            && offsets.topics().stream().flatMap(it -> it.partitions().stream()).allMatch(it -> it.offset() < 0);
    }

    private static boolean isHealthy(Heartbeats sender) {
        return sender != null && sender.accepted >= HEARTBEATS_OF_HEALTHY;
    }
}
