package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.FENCING_OVERFLOWS_PRODUCER_EPOCH;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.HashSet;
import java.util.Set;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.protocol.Errors;
import scala.Function3;

/** The fix of KAFKA-20090: a producer that is fenced in its last epoch gets a new producer id. */
public final class OfProducerEpochs {
    private static final String IN_SCALA = "kafka.coordinator.transaction.TransactionMetadata";
    private static final String IN_JAVA = "org.apache.kafka.coordinator.transaction.TransactionMetadata";
    private static final short LAST_EPOCH = Short.MAX_VALUE - 1;
    private static final long NO_ID = -1;
    private static final short NO_EPOCH = -1;
    /** The transactional ids whose abort is the next step of a fencing. */
    private static final Set<Object> FENCED = new HashSet<>();

    private static Object producerIds;

    /** The coordinator has no producer id at hand. */
    private static final class NoProducerId extends RuntimeException {
        private static final long serialVersionUID = 1;

        NoProducerId(Exception cause) {
            super(cause);
        }
    }

    private OfProducerEpochs() { }

    @Around({IN_SCALA + ".prepareFenceProducerEpoch", IN_JAVA + ".prepareFenceProducerEpoch"})
    public static Object prepareFence(Invocation call) throws Throwable {
        Object transition = call.proceed();
        FENCED.add(valueOf(call.receiver(), "transactionalId"));
        return transition;
    }

    @Around("kafka.coordinator.transaction.TransactionCoordinator.endTransaction")
    @SuppressWarnings("unchecked")
    public static Object endTransaction(Invocation call) throws Throwable {
        producerIds = valueOf(call.receiver(), "producerIdManager");
        try {
            return call.proceed();
        } catch (NoProducerId e) {
            var respond = (Function3<Errors, Object, Object, ?>) call.arguments()[6];
            respond.apply(Errors.forException(e.getCause()), NO_ID, NO_EPOCH);
            return null;
        }
    }

    /** From 4.0 on, the arguments begin with the next state, the version of transactions, and the next producer id. */
    @Around({IN_SCALA + ".prepareAbortOrCommit", IN_JAVA + ".prepareAbortOrCommit"})
    public static Object prepareEnd(Invocation call) throws Throwable {
        Object transaction = call.receiver();
        Object[] arguments = call.arguments();
        if (FENCED.remove(valueOf(transaction, "transactionalId")) && Release.isAtLeast(4, 0)
            && (short) valueOf(transaction, "producerEpoch") >= LAST_EPOCH && (long) arguments[2] == NO_ID
            && (boolean) call(arguments[1], "supportsEpochBump")
            && FENCING_OVERFLOWS_PRODUCER_EPOCH.acts("fence a producer in its last epoch, and keep its producer id")) {
            // 4.0.0 has raised the epoch once already (KAFKA-19367).
            set(transaction, "producerEpoch", LAST_EPOCH);
            try {
                arguments[2] = call(producerIds, "generateProducerId");
            } catch (RuntimeException e) {
                throw new NoProducerId(e);
            }
        }
        return call.proceed();
    }
}
