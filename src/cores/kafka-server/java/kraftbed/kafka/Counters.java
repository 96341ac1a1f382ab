package kraftbed.kafka;

import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.concurrent.ThreadLocalRandom;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.clients.producer.internals.TransactionManager;

/** With the flag {@code counters_near_limits}, counters begin so high that they overflow within a run. */
public final class Counters {
    private Counters() { }

    /** The epoch of a new transactional id. */
    @Around({"kafka.coordinator.transaction.TransactionMetadata.prepareIncrementProducerEpoch",
        "org.apache.kafka.coordinator.transaction.TransactionMetadata.prepareIncrementProducerEpoch"})
    public static Object ofTransactionalId(Invocation call) throws Throwable {
        if (areNearLimits() && (short) valueOf(call.receiver(), "producerEpoch") < 0) {
            set(call.receiver(), "producerEpoch", (short) (Short.MAX_VALUE - 2 - below(12)));
        }
        return call.proceed();
    }

    /** The epoch of an idempotent producer, which the producer raises by itself. */
    @Around("org.apache.kafka.clients.producer.internals.TransactionManager.setProducerIdAndEpoch")
    public static Object ofIdempotentProducer(Invocation call) throws Throwable {
        Object given = call.arguments()[0];
        if (areNearLimits() && (short) valueOf(given, "epoch") == 0
            && !((TransactionManager) call.receiver()).isTransactional()) {
            set(given, "epoch", (short) (Short.MAX_VALUE - below(3)));
        }
        return call.proceed();
    }

    /** A broker takes any first sequence number from an idempotent producer that it does not know. */
    @Around("org.apache.kafka.clients.producer.internals.TransactionManager.maybeUpdateProducerIdAndEpoch")
    public static Object ofSequences(Invocation call) throws Throwable {
        if (!areNearLimits() || ((TransactionManager) call.receiver()).isTransactional()) {
            return call.proceed();
        }
        Object partition = call(valueOf(call.receiver(), "txnPartitionMap"), "getOrCreate", call.arguments()[0]);
        boolean isNew = (short) valueOf(partition, "producerIdAndEpoch", "epoch") < 0;
        call.proceed();
        if (isNew) {
            int first = Integer.MAX_VALUE - below(60);
            set(partition, "nextSequence", first);
            set(partition, "lastAckedSequence", first - 1);
        }
        return null;
    }

    @Around("org.apache.kafka.clients.NetworkClient.nextCorrelationId")
    public static Object ofRequests(Invocation call) throws Throwable {
        if (areNearLimits() && (int) valueOf(call.receiver(), "correlation") == 0) {
            set(call.receiver(), "correlation", Integer.MAX_VALUE - 10 - below(100));
        }
        return call.proceed();
    }

    private static boolean areNearLimits() {
        return Node.current().isOn("counters_near_limits");
    }

    private static int below(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }
}
