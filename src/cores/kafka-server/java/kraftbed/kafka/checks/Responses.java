package kraftbed.kafka.checks;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Demand;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Health;
import kraftbed.kafka.causes.Incident;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Times;
import kraftbed.kit.Checklist;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestAndSize;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Checks that a server answers each request, and that each error code has a cause. Clients and brokers retry most
 * requests, so their callers would notice neither mistake.
 */
public final class Responses {
    private static final Rule HAS_CAUSE = new Rule("each error in a response has a cause");
    private static final Rule ANSWERS = new Rule("a server answers each request");
    private static final Checklist ERRORS = new Checklist("error codes in responses");

    /** By server and connection, the oldest first. A server handles one request of a connection at a time. */
    private final Map<Connection, Open> open = new LinkedHashMap<>();

    private record Connection(int server, String id) { }

    private record Open(RequestHeader header, ApiMessage request, long beganMs) {
        Scope scope() {
            return ErrorCodes.scopeOfRequest(request, Scope.NONE.withClient(header.clientId()));
        }
    }

    private Responses() { }

    public static void declare() {
        ERRORS.declare(Stream.of(Errors.values()).filter(it -> it != Errors.NONE).map(Errors::name).toList());
    }

    public static void onStart(Node server) {
        of(server).open.keySet().removeIf(it -> it.server == server.id());
        Timeline.begin(Fact.NO_PRODUCER_IDS, Subject.instance(server.id()));
    }

    @Intercepts
    public static RequestAndSize parseRequest(RequestContext context, ByteBuffer bytes) {
        RequestAndSize parsed = context.parseRequest(bytes);
        // Reading the field is no scheduling point.
        onRequest(context, parsed.request instanceof ProduceRequest produce ? (ApiMessage) valueOf(produce, "data")
            : parsed.request.data());
        return parsed;
    }

    @Intercepts
    public static Send buildResponseSend(RequestContext context, AbstractResponse response) {
        Node node = Node.current();
        Open asked = of(node).open.remove(new Connection(node.id(), context.connectionId));
        if (asked != null && !Configuration.servesApplications(node)) {
            judge(asked, response);
        }
        Traffic.of(node).onResponse(context.header, response, asked == null ? () -> Scope.NONE : asked::scope);
        return context.buildResponseSend(response);
    }

    static void onRequest(RequestContext context, ApiMessage request) {
        Node node = Node.current();
        if (request instanceof JoinGroupRequestData join) {
            Timeline.note(Fact.JOIN, Subject.group(join.groupId()));
            Timeline.note(Fact.JOIN, Subject.client(context.header.clientId()));
        } else if (request instanceof OffsetCommitRequestData commit && Demand.mayFillBatch(commit)) {
            Timeline.note(Fact.LARGE_COMMIT, Subject.instance(node.id()));
        }
        if (!(request instanceof ProduceRequestData produce && produce.acks() == 0)) {
            // The request in an envelope is judged at the broker that has forwarded the request.
            of(node).open.putIfAbsent(new Connection(node.id(), context.connectionId),
                new Open(context.header, request, node.trueTimeMs()));
        }
        if (!Configuration.servesApplications(node)) {
            of(node).findUnanswered(node);
            Health.onRequest(context.clientAddress.getHostName());
            Stalls.judgeServers(node);
        }
    }

    private static void judge(Open asked, AbstractResponse response) {
        ANSWERS.holds();
        if (response.throttleTimeMs() > 0) {
            Timeline.noteFor(Fact.THROTTLING, Subject.client(asked.header.clientId()), response.throttleTimeMs());
        }
        boolean isSuccess = response.errorCounts().keySet().stream().allMatch(it -> it == Errors.NONE);
        if (isSuccess) {
            onSuccess(asked, response.data());
        }
        List<ErrorCodes.Found> errors = isSuccess ? List.of() : ErrorCodes.of(response.data(), asked.scope());
        for (ErrorCodes.Found found : errors) {
            ERRORS.use(found.error().name());
            Incident incident = Incident.ofResponse(asked.request, found.error(), found.scope(), asked.beganMs);
            HAS_CAUSE.check(incident.isAllowed(), asked.header.apiKey().name, found.scope(),
                () -> "the server answers " + found.error() + " (" + found.scope() + "). " + incident.missingCauses());
        }
        Limits.onResponse(asked.request, response.data(), Scope.NONE.withClient(asked.header.clientId()), errors,
            asked.beganMs);
    }

    private static void onSuccess(Open asked, ApiMessage response) {
        if (response instanceof AllocateProducerIdsResponseData) {
            Timeline.end(Fact.NO_PRODUCER_IDS, Subject.instance((int) valueOf(asked.request, "brokerId")));
        } else if (response instanceof InitProducerIdResponseData || response instanceof EndTxnResponseData) {
            Subject id = asked.scope().transactionalId();
            if (id != null) {
                Timeline.note(Fact.TRANSACTION_BOUNDARY, id);
                OpenTransactions.onProducerId(ErrorCodes.fieldsOf(response).get("producerId"), id.name());
            }
        }
    }

    /** A request may take two request timeouts longer than the wait that the request itself asks for. */
    private void findUnanswered(Node node) {
        long lateMs = node.trueTimeMs() - 2 * node.requestTimeout().toMillis();
        for (Connection connection : open.keySet().stream().takeWhile(it -> open.get(it).beganMs < lateMs).toList()) {
            Open asked = open.get(connection);
            if (asked == null || asked.beganMs + waitMs(asked.request) >= lateMs || open.remove(connection) == null) {
                continue;
            }
            if (!Incident.ofSilence(asked.header.apiKey(), asked.scope(), asked.beganMs).isAllowed()) {
                ANSWERS.breaksIn(asked.header.apiKey().name, asked.scope(), "node " + connection.server
                    + " has not answered request " + asked.header.correlationId() + " (" + asked.scope() + ") for "
                    + (node.trueTimeMs() - asked.beganMs) + " ms, without a fault at the machines concerned");
            }
        }
    }

    private static long waitMs(ApiMessage request) {
        // A member waits for the other members of its group.
        if (request instanceof JoinGroupRequestData || request instanceof SyncGroupRequestData) {
            return Times.ofRebalance(Node.current()).toMillis();
        }
        Map<String, Object> fields = ErrorCodes.fieldsOf(request);
        return (int) fields.getOrDefault("timeoutMs", fields.getOrDefault("maxWaitMs", 0));
    }

    private static Responses of(Node node) {
        return node.shared(Responses.class, Responses::new);
    }
}
