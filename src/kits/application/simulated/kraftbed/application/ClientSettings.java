package kraftbed.application;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/**
 * Points the application's Kafka clients at the simulated brokers, and shortens their timeouts. With Kafka's own
 * timeouts, each fault would have to last minutes.
 */
public final class ClientSettings {
    /** By default, a call or a send fails after this time. */
    static final long GIVES_UP_MS = 6000;
    static final long TRANSACTION_MS = 10_000;
    /** Faults must outlast these times, whatever the application has chosen. */
    private static final Map<String, Long> LIMITS =
        Map.of("session.timeout.ms", 4000L, "heartbeat.interval.ms", 1000L, "request.timeout.ms", 3000L);
    /** These times count only where the application keeps Kafka's default. */
    private static final Map<String, Long> DEFAULTS = Map.of("auto.commit.interval.ms", 1000L, "commit.interval.ms",
        2000L, "default.api.timeout.ms", GIVES_UP_MS, "delivery.timeout.ms", GIVES_UP_MS, "max.block.ms", GIVES_UP_MS,
        "transaction.timeout.ms", TRANSACTION_MS, "metadata.max.age.ms", 20_000L,
        "socket.connection.setup.timeout.ms", 2000L, "socket.connection.setup.timeout.max.ms", 4000L);

    private ClientSettings() { }

    @Around("org.apache.kafka.common.config.ConfigDef.parse")
    @SuppressWarnings("unchecked")
    public static Object parse(Invocation call) throws Throwable {
        var values = (Map<String, Object>) call.proceed();
        if (!(Instance.current() instanceof Instance instance && values.get("bootstrap.servers") instanceof List)) {
            return values;
        }
        Map<String, Long> limits = new HashMap<>(DEFAULTS);
        limits.keySet().removeAll(((Map<?, ?>) call.arguments()[0]).keySet());
        limits.putAll(LIMITS);
        limits.merge("request.timeout.ms", ((Number) values.getOrDefault("fetch.max.wait.ms", 0)).longValue(),
            Long::sum);
        limits.keySet().removeAll(instance.application.keptSettings);
        limits.forEach((name, limit) -> values.computeIfPresent(name, (_, value) ->
            value instanceof Integer time ? (Object) Math.min(time, limit.intValue()) : Math.min((long) value, limit)));
        values.put("bootstrap.servers", List.of(instance.bed.bootstrapServers().split(",")));
        values.replace("security.protocol", "PLAINTEXT");
        values.replace("enable.metrics.push", false);
        instance.pollRecordsMax = Math.max(instance.pollRecordsMax, (int) values.getOrDefault("max.poll.records", 0));
        if (values.get("group.id") instanceof String group) {
            instance.groups.add(group);
        }
        return values;
    }
}
