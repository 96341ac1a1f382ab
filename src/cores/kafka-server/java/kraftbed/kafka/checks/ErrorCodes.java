package kraftbed.kafka.checks;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kraftbed.kafka.causes.Leaders;
import kraftbed.kafka.causes.Scope;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.requests.FindCoordinatorRequest;

/** Finds the error codes of any response, each with its subjects, by the names of the fields in Kafka's messages. */
final class ErrorCodes {
    record Found(Errors error, Scope scope) { }

    private ErrorCodes() { }

    /** OPERATION_NOT_ATTEMPTED comes last, because its cause is another error of the response. */
    static List<Found> of(Message response, Scope ofRequest) {
        List<Found> all = new ArrayList<>();
        collect(response, ofRequest, all);
        all.sort(Comparator.comparing(it -> it.error == Errors.OPERATION_NOT_ATTEMPTED));
        return all;
    }

    /** A request with a list of groups concerns the list's group, if the list has only one. */
    static Scope scopeOfRequest(Message request, Scope client) {
        Scope scope = scopeOf(request, client);
        Map<String, Object> fields = fieldsOf(request);
        if (fields.getOrDefault("groups", fields.get("groupsNames")) instanceof List<?> groups && groups.size() == 1) {
            return groups.get(0) instanceof Message group ? scopeOf(group, scope) : scope.withGroup(groups.get(0));
        }
        return scope;
    }

    /** Adds the subjects that the fields of this message name. */
    static Scope scopeOf(Message message, Scope outer) {
        if (message instanceof FindCoordinatorRequestData request) {
            String key = request.coordinatorKeys().stream().findFirst().orElse(request.key());
            String[] ofShare = key.split(":");
            return switch (FindCoordinatorRequest.CoordinatorType.forId(request.keyType())) {
                case GROUP -> outer.withGroup(key);
                case TRANSACTION -> outer.withTransactionalId(key);
                default -> outer.withGroup(ofShare[0]).withTopic(Leaders.nameOf(Uuid.fromString(ofShare[1])))
                    .withIndex(Integer.parseInt(ofShare[2]));
            };
        }
        Scope scope = outer;
        for (var field : fieldsOf(message).entrySet()) {
            Object value = field.getValue();
            scope = switch (field.getKey()) {
                case "name", "topic", "topicName", "resourceName" -> scope.withTopic(value.toString());
                case "topicId" -> scope.topic() == null ? scope.withTopic(Leaders.nameOf((Uuid) value)) : scope;
                case "partition", "partitionIndex", "partitionId", "index" -> scope.withIndex((int) value);
                case "groupId" -> scope.withGroup(value);
                case "transactionalId", "v3AndBelowTransactionalId" -> scope.withTransactionalId(value);
                default -> scope;
            };
        }
        return scope;
    }

    /** The fields that have a value, by their names. */
    static Map<String, Object> fieldsOf(Message message) {
        Map<String, Object> all = new TreeMap<>();
        for (Field field : message.getClass().getDeclaredFields()) {
            Object value = Modifier.isStatic(field.getModifiers()) ? null : valueOf(message, field.getName());
            if (value != null && !"".equals(value) && !Uuid.ZERO_UUID.equals(value)) {
                all.put(field.getName(), value);
            }
        }
        return all;
    }

    private static void collect(Message message, Scope outer, List<Found> all) {
        Scope scope = scopeOf(message, outer);
        fieldsOf(message).forEach((name, value) -> {
            if (value instanceof Short code && code != 0 && (name.equals("errorCode") || name.endsWith("ErrorCode"))) {
                all.add(new Found(Errors.forCode(code), scope));
            } else if (value instanceof Collection<?> parts) {
                parts.stream().filter(Message.class::isInstance).forEach(it -> collect((Message) it, scope, all));
            }
        });
    }
}
