package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.FAILOVER_LOSES_NEXT_PRODUCER_ID;
import static kraftbed.kafka.common.findings.Finding.FENCING_OVERFLOWS_PRODUCER_EPOCH;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import scala.Function1;
import scala.Function3;

/** The fixes of KAFKA-20090 and KAFKA-20310, with which a producer gets a new producer id after its last epoch. */
public final class OfProducerEpochs {
    private static final String IN_SCALA = "kafka.coordinator.transaction.TransactionMetadata";
    private static final String IN_JAVA = "org.apache.kafka.coordinator.transaction.TransactionMetadata";
    private static final String INIT_RESULT = "kafka.coordinator.transaction.InitProducerIdResult";
    private static final String LOG_VALUE = "org.apache.kafka.coordinator.transaction.generated.TransactionLogValue";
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

    /** Fences for a new producer. The Scala compiler has inlined {@code endTransaction} into this method of Kafka. */
    @Around("kafka.coordinator.transaction.TransactionCoordinator.handleInitProducerId")
    @SuppressWarnings("unchecked")
    public static Object initProducerId(Invocation call) throws Throwable {
        producerIds = valueOf(call.receiver(), "producerIdManager");
        try {
            return call.proceed();
        } catch (NoProducerId e) {
            var respond = (Function1<Object, ?>) call.arguments()[call.arguments().length - 2];
            respond.apply(Class.forName(INIT_RESULT).getConstructor(long.class, short.class, Errors.class)
                .newInstance(NO_ID, NO_EPOCH, Errors.forException(e.getCause())));
            return null;
        }
    }

    /** Fences after a transaction's timeout. */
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

    /** Adds the previous and the next producer id to the records of a change of the id. Kafka reads both fields. */
    @Around(value = "kafka.coordinator.transaction.TransactionLog$.valueToBytes", isOptional = true)
    public static Object valueToBytes(Invocation call) throws Throwable {
        var bytes = ByteBuffer.wrap((byte[]) call.proceed());
        short version = bytes.getShort();
        if (version == 0 || !Release.isAtLeast(4, 0)) {
            return bytes.array();
        }
        Object transition = call.arguments()[0];
        long previous = (long) valueOf(transition, "prevProducerId");
        long next = (long) valueOf(transition, "nextProducerId");
        boolean changesId = next != NO_ID || previous != NO_ID && previous != (long) valueOf(transition, "producerId");
        if (!changesId || !FAILOVER_LOSES_NEXT_PRODUCER_ID.acts("log only one id of a producer whose id changes")) {
            return bytes.array();
        }
        var value = (Message) Class.forName(LOG_VALUE).getConstructor().newInstance();
        value.read(new ByteBufferAccessor(bytes), version);
        set(value, "previousProducerId", previous);
        set(value, "nextProducerId", next);
        return MessageUtil.toVersionPrefixedBytes(version, value);
    }
}
