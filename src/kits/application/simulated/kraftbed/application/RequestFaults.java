package kraftbed.application;

import static kraftbed.application.AimedFaults.oneIn;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.io.IOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ProduceRequest;

/**
 * Breaks the connections that carry the commits or the sends of one instance, once or until the client gives up. The
 * instance's other requests get through. After a network partition, the instance would also have lost its partitions,
 * which hides most mistakes in the handling of the error.
 */
public final class RequestFaults {
    private static final String CHANNEL = "org.apache.kafka.common.network.KafkaChannel.";
    private static final long OUTAGE_MS = ClientSettings.GIVES_UP_MS + 500;
    /** A send in a transaction may retry until the coordinator has aborted that transaction. */
    private static final long IN_TRANSACTION_MS = ClientSettings.TRANSACTION_MS + 1500;
    /** The unsent requests of this process whose connection is to break, and the channels that break at a read. */
    private static final Set<Object> DOOMED = Collections.newSetFromMap(new IdentityHashMap<>());

    private boolean hitsNextRequest;
    private Fault outage;
    private long outageEndsAt;
    private boolean losesResponses;

    void hitNextRequest() {
        hitsNextRequest = true;
    }

    /** {@code bytes} is the request's {@code Send}. */
    void onRequest(AbstractRequest request, Object bytes) {
        String type = request.apiKey().name;
        Fault kind = switch (type) {
            case "Produce" -> Fault.SEND_FAULTS;
            case "OffsetCommit", "TxnOffsetCommit", "EndTxn", "ShareAcknowledge" -> Fault.COMMIT_FAULTS;
            default -> null;
        };
        long now = System.currentTimeMillis();
        if (kind == null || Run.current().phase != Run.Phase.FAULTS) {
            return;
        }
        if (now > outageEndsAt && (hitsNextRequest ? kind.isLeft() : kind.isDue())) {
            kind.spend();
            // A share consumer does not retry, and each broken connection uses up a delivery of its records.
            boolean isOnce = oneIn(3) || type.equals("ShareAcknowledge");
            long millis = request instanceof ProduceRequest produce && produce.transactionalId() != null
                ? IN_TRANSACTION_MS : OUTAGE_MS;
            outage = kind;
            outageEndsAt = isOnce ? now : now + millis;
            losesResponses = oneIn(3);
            Run.current().tell(new Event.Trouble(), "its connection breaks " + (losesResponses ? "after " : "before ")
                + (isOnce ? "a " : "each ") + (kind == Fault.SEND_FAULTS ? "send" : "commit")
                + (isOnce ? "" : ", for " + millis + " ms"));
        }
        hitsNextRequest = false;
        if (kind == outage && now <= outageEndsAt) {
            DOOMED.add(bytes);
        }
    }

    @Around(CHANNEL + "write")
    public static Object write(Invocation call) throws Throwable {
        if (!DOOMED.isEmpty() && valueOf(call.receiver(), "send") instanceof Object send
            && DOOMED.remove(valueOf(send, "send"))) {
            if (!Instance.current().requestFaults.losesResponses) {
                throw new IOException("Connection reset by peer");
            }
            DOOMED.add(call.receiver());
        }
        return call.proceed();
    }

    @Around(CHANNEL + "read")
    public static Object read(Invocation call) throws Throwable {
        if (!DOOMED.isEmpty() && DOOMED.remove(call.receiver())) {
            throw new IOException("Connection reset");
        }
        return call.proceed();
    }
}
