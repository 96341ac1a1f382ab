package kraftbed.kafka.findings;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/**
 * Measures the waits of {@code group_leader_outlasts_poll_timeout}: the leader of a classic group awaits metadata
 * without a limit before it assigns partitions. Kafka has no fix, so the check of timeouts excuses this time.
 */
public final class OfGroupLeaders {
    private static final String INTERNALS = "org.apache.kafka.clients.consumer.internals.";
    /** The client ids of this machine's consumers that prepare an assignment. */
    private static final Set<Object> ASSIGNING = new HashSet<>();
    /** The beginning of each open wait, by client id. */
    private static final Map<Object, Long> BEGAN_NS = new HashMap<>();
    /** The sum of the waits that have ended, by client id. */
    private static final Map<Object, Long> WAITED_NS = new HashMap<>();

    private OfGroupLeaders() { }

    @Around(INTERNALS + "ConsumerCoordinator.updateGroupSubscription")
    public static Object updateGroupSubscription(Invocation call) throws Throwable {
        Object client = valueOf(call.receiver(), "client", "client", "clientId");
        ASSIGNING.add(client);
        try {
            return call.proceed();
        } finally {
            ASSIGNING.remove(client);
        }
    }

    @Around(INTERNALS + "ConsumerNetworkClient.awaitMetadataUpdate")
    public static Object awaitMetadataUpdate(Invocation call) throws Throwable {
        Object client = valueOf(call.receiver(), "client", "clientId");
        if (!ASSIGNING.contains(client)) {
            return call.proceed();
        }
        BEGAN_NS.put(client, System.nanoTime());
        try {
            return call.proceed();
        } finally {
            WAITED_NS.put(client, waitedNs(client));
            BEGAN_NS.remove(client);
        }
    }

    /** The sum of all such waits of a consumer on this machine, including one that has not ended. */
    public static long waitedMs(Object client) {
        return TimeUnit.NANOSECONDS.toMillis(waitedNs(client));
    }

    private static long waitedNs(Object client) {
        Long began = BEGAN_NS.get(client);
        return WAITED_NS.getOrDefault(client, 0L) + (began == null ? 0 : System.nanoTime() - began);
    }
}
