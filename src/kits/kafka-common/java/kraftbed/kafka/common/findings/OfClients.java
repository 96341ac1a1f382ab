package kraftbed.kafka.common.findings;

import static kraftbed.kafka.common.findings.Finding.ADMIN_WAITS_FOR_SILENT_BROKER;
import static kraftbed.kafka.common.findings.Finding.COMMIT_OVERTAKES_SEND;
import static kraftbed.kafka.common.findings.Finding.EXPIRED_BATCH_DUPLICATES_LATER_ONES;
import static kraftbed.kafka.common.findings.Finding.EXPIRY_DURING_ABORT_STOPS_PRODUCER;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.clients.producer.internals.ProducerBatch;
import org.apache.kafka.clients.producer.internals.Sender;
import org.apache.kafka.clients.producer.internals.TransactionManager;
import org.apache.kafka.common.errors.RetriableException;

/** The workarounds for findings in the producer and the admin client. They also run in applications. */
public final class OfClients {
    private static final ThreadLocal<Sender> SENDER = new ThreadLocal<>();
    /** The time for which each producer of this machine has waited for coordinators, by its client id. */
    private static final Map<Object, Long> BLOCKED_MS = new HashMap<>();
    /** The transactional ids of this machine whose producers wait for an epoch that they have not requested. */
    private static final Set<Object> STUCK = new HashSet<>();

    private OfClients() { }

    /** While this method returns true, the sender expires no batch. */
    @Around("org.apache.kafka.clients.producer.internals.Sender.maybeSendAndPollTransactionalRequest")
    public static Object pollCoordinator(Invocation call) throws Throwable {
        long began = System.currentTimeMillis();
        Object hasWaited = call.proceed();
        if ((boolean) hasWaited) {
            BLOCKED_MS.merge(valueOf(call.receiver(), "client", "clientId"), System.currentTimeMillis() - began,
                Long::sum);
        }
        return hasWaited;
    }

    public static long blockedMs(Object client) {
        return BLOCKED_MS.getOrDefault(client, 0L);
    }

    /** Gives an admin client's request for versions the timeout of its other requests, in place of an hour. */
    @Around("org.apache.kafka.clients.InFlightRequests.hasExpiredRequest")
    public static Object hasExpiredRequest(Invocation call) throws Throwable {
        Object first = ((Deque<?>) call.arguments()[1]).peek();
        boolean isOverdue = first != null && (long) valueOf(first, "requestTimeoutMs") == TimeUnit.HOURS.toMillis(1)
            && (long) call.arguments()[0] - (long) valueOf(first, "sendTimeMs") > Node.current().requestTimeout()
            .toMillis();
        return isOverdue && ADMIN_WAITS_FOR_SILENT_BROKER.acts("go on waiting for the versions of a broker")
            || (boolean) call.proceed();
    }

    @Around("org.apache.kafka.clients.producer.internals.Sender.run")
    public static Object runSender(Invocation call) throws Throwable {
        SENDER.set((Sender) call.receiver());
        return call.proceed();
    }

    /** Holds EndTxn back if the application has added a batch since the sender has looked for incomplete ones. */
    @Around("org.apache.kafka.clients.producer.internals.TransactionManager.nextRequest")
    public static Object nextRequest(Invocation call) throws Throwable {
        Object request = call.proceed();
        if (request != null && !(boolean) call.arguments()[0] && (boolean) call(request, "isEndTxn")
            && !((Set<?>) valueOf(SENDER.get(), "accumulator", "incomplete", "incomplete")).isEmpty()
            && COMMIT_OVERTAKES_SEND.acts("end a transaction before it has sent its last batch")) {
            call(call.receiver(), "enqueueRequest", request);
            return null;
        }
        return request;
    }

    @Around({"org.apache.kafka.clients.producer.internals.TransactionManager.resetTransactionState",
        "org.apache.kafka.clients.producer.internals.TransactionManager.completeTransaction"})
    public static Object endTransaction(Invocation call) throws Throwable {
        boolean isAborting = valueOf(call.receiver(), "currentState").toString().equals("ABORTING_TRANSACTION");
        call.proceed();
        if (isAborting && valueOf(call.receiver(), "currentState").toString().equals("INITIALIZING")
            && ((Collection<?>) valueOf(call.receiver(), "pendingRequests")).isEmpty()) {
            STUCK.add(valueOf(call.receiver(), "transactionalId"));
        }
        return null;
    }

    /** Whether this exception comes from a producer in {@link #STUCK}. */
    public static boolean isOfStuckProducer(Throwable cause) {
        return STUCK.stream()
            .anyMatch(id -> cause.toString().contains(id + ": Invalid transition attempted from state INITIALIZING"))
            && EXPIRY_DURING_ABORT_STOPS_PRODUCER.acts("fail the run with its IllegalStateException");
    }

    /** With retries left, a retriable error fails a batch only after its delivery timeout. */
    @Intercepts
    public static void handleFailedBatch(TransactionManager producer, ProducerBatch batch, RuntimeException error,
        boolean renumbers) {
        if (renumbers && error instanceof RetriableException && !producer.isTransactional()
            && hasOtherBatches(producer, batch)
            && EXPIRED_BATCH_DUPLICATES_LATER_ONES.acts("renumber the batches behind an expired one")) {
            call(producer, "removeInFlightBatch", batch);
            call(producer, "markSequenceUnresolved", batch);
        } else {
            call(producer, "handleFailedBatch", batch, error, renumbers);
        }
    }

    /** It takes no lock, because a lock is a scheduling point, which would change runs without the finding. */
    private static boolean hasOtherBatches(TransactionManager producer, ProducerBatch batch) {
        Object entry = entryOf(producer, valueOf(batch, "topicPartition"));
        return entry != null && batchesOf(entry).size() > 1;
    }

    /** The state of a producer for one partition, or null. */
    public static Object entryOf(Object transactionManager, Object partition) {
        String field = Release.isAtLeast(3, 3) ? "txnPartitionMap" : "topicPartitionBookkeeper";
        return ((Map<?, ?>) valueOf(transactionManager, field, "topicPartitions")).get(partition);
    }

    /** The batches that have a sequence number and no result. */
    @SuppressWarnings("unchecked")
    public static SortedSet<ProducerBatch> batchesOf(Object entry) {
        return (SortedSet<ProducerBatch>) valueOf(entry, "inflightBatchesBySequence");
    }
}
