package kraftbed.kafka.clients;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Map;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;

/**
 * Recognises the one duplicate that Kafka documents for an idempotent producer. After a batch has expired, a broker
 * refuses the next one as out of order, and the producer sends that one again in a new epoch. A copy from a lost
 * connection may still arrive in the old epoch. No fix exists, so each such record may be in the log once more.
 */
public final class Resends {
    private static final String INTERNALS = "org.apache.kafka.clients.producer.internals.";
    /** The workload's producer that owns this sender thread, from the producer's first response on. */
    private static final ThreadLocal<RecordWriter> WRITER = new ThreadLocal<>();

    private Resends() { }

    @Around(INTERNALS + "Sender.handleProduceResponse")
    public static Object handleProduceResponse(Invocation call) throws Throwable {
        var response = (ClientResponse) call.arguments()[0];
        RecordWriter writer = Run.of(Node.current()).writers.get(response.requestHeader().clientId());
        WRITER.set(writer);
        if (writer != null && response.wasDisconnected()) {
            ((Map<?, ?>) call.arguments()[1]).keySet().forEach(partition -> writer.onDisconnect(partition.toString()));
        }
        return call.proceed();
    }

    @Around(INTERNALS + "Sender.canRetry")
    public static Object canRetry(Invocation call) throws Throwable {
        boolean retries = (boolean) call.proceed();
        RecordWriter writer = WRITER.get();
        String partition = valueOf(call.arguments()[0], "topicPartition").toString();
        if (retries && writer != null && writer.expired.contains(partition)
            && ((PartitionResponse) call.arguments()[1]).error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER) {
            writer.refused.add(partition);
        }
        return retries;
    }

    @Around(INTERNALS + "TransactionManager.bumpIdempotentProducerEpoch")
    public static Object bumpEpoch(Invocation call) throws Throwable {
        if (WRITER.get() != null) {
            WRITER.get().afterNewEpoch();
        }
        return call.proceed();
    }
}
