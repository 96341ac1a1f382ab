package kraftbed.kafka.common.findings;

import static kraftbed.kafka.common.findings.Finding.ADMIN_WAITS_FOR_SILENT_BROKER;
import static kraftbed.kafka.common.findings.Finding.COMMIT_OVERTAKES_SEND;
import static kraftbed.kafka.common.findings.Finding.EXPIRED_BATCH_DUPLICATES_LATER_ONES;
import static kraftbed.kafka.common.findings.Finding.EXPIRY_DURING_ABORT_STOPS_PRODUCER;
import static kraftbed.kafka.common.findings.Finding.LATE_RESPONSE_MEETS_RESET_PRODUCER;
import static kraftbed.kafka.common.findings.Finding.REFUSED_LOGIN_LOSES_PRODUCER_REQUEST;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.clients.producer.internals.ProducerBatch;
import org.apache.kafka.clients.producer.internals.TransactionManager;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.EndTxnResponse;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.common.requests.TransactionResult;

/** The workarounds for findings in the producer and the admin client. They also run in applications. */
public final class OfClients {
    private static final String SENDER = "org.apache.kafka.clients.producer.internals.Sender";
    private static final String MANAGER = "org.apache.kafka.clients.producer.internals.TransactionManager";
    private static final String NEEDS_EPOCH =
        Release.isAtLeast(4, 0) ? "clientSideEpochBumpRequired" : "epochBumpRequired";

    private static final ThreadLocal<Round> ROUND = new ThreadLocal<>();
    /** The request that the thread's sender has last taken from its queue. */
    private static final ThreadLocal<Object> TAKEN = new ThreadLocal<>();
    /** The {@code request.timeout.ms} of the admin client that owns the thread. */
    private static final ThreadLocal<Integer> ADMIN_TIMEOUT_MS = new ThreadLocal<>();
    /** The time for which each producer of this machine has waited for coordinators, by its client id. */
    private static final Map<Object, Long> BLOCKED_MS = new HashMap<>();
    /** The results of this machine's open aborts that needed no new epoch when they began. */
    private static final Set<Object> PLAIN_ABORTS = new HashSet<>();

    /** One round of a sender's loop, with the state of the transaction at the start of that round. */
    private record Round(Object sender, String state) { }

    private OfClients() { }

    /** While this method returns true, the sender expires no batch. */
    @Around(SENDER + ".maybeSendAndPollTransactionalRequest")
    public static Object pollCoordinator(Invocation call) throws Throwable {
        ROUND.set(new Round(call.receiver(), stateOf(valueOf(call.receiver(), "transactionManager"))));
        long began = System.currentTimeMillis();
        Object hasWaited = call.proceed();
        if ((boolean) hasWaited) {
            BLOCKED_MS.merge(valueOf(call.receiver(), "client", "clientId"), System.currentTimeMillis() - began,
                Long::sum);
        }
        return hasWaited;
    }

    /** If the coordinator has accepted no partition, an abort ends in this method, without an EndTxn request. */
    @Around(MANAGER + ".nextRequest")
    public static Object takeRequest(Invocation call) throws Throwable {
        Object next = ((Queue<?>) valueOf(call.receiver(), "pendingRequests")).peek();
        boolean hasIncompleteBatches = (boolean) call.arguments()[0];
        if (next != null && !hasIncompleteBatches && !(boolean) valueOf(call.receiver(), "transactionStarted")) {
            requestLateEpoch(call.receiver(), next);
        }
        TAKEN.set(call.proceed());
        return TAKEN.get();
    }

    /** Fails the request that has left the queue, as Kafka fails the requests that are still in the queue. */
    @Around(SENDER + ".awaitNodeReady")
    public static Object awaitNode(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (AuthenticationException e) {
            if (((Queue<?>) valueOf(call.receiver(), "transactionManager", "pendingRequests")).isEmpty()
                && REFUSED_LOGIN_LOSES_PRODUCER_REQUEST.acts("drop a producer's request after a refused login")) {
                call(TAKEN.get(), "fatalError", e);
            }
            throw e;
        }
    }

    public static long blockedMs(Object client) {
        return BLOCKED_MS.getOrDefault(client, 0L);
    }

    @Around("org.apache.kafka.clients.admin.KafkaAdminClient$AdminClientRunnable.run")
    public static Object runAdmin(Invocation call) throws Throwable {
        ADMIN_TIMEOUT_MS.set((int) valueOf(call.receiver(), "this$0", "requestTimeoutMs"));
        return call.proceed();
    }

    /** Gives an admin client's internal requests, such as ApiVersions, the client's timeout in place of an hour. */
    @Around("org.apache.kafka.clients.InFlightRequests.hasExpiredRequest")
    public static Object hasExpiredRequest(Invocation call) throws Throwable {
        Object first = ((Deque<?>) call.arguments()[1]).peek();
        boolean isOverdue = first != null && ADMIN_TIMEOUT_MS.get() != null
            && (boolean) valueOf(first, "isInternalRequest")
            && (long) valueOf(first, "requestTimeoutMs") == TimeUnit.HOURS.toMillis(1)
            && (long) call.arguments()[0] - (long) valueOf(first, "sendTimeMs") > ADMIN_TIMEOUT_MS.get();
        return isOverdue && ADMIN_WAITS_FOR_SILENT_BROKER.acts("go on waiting for the versions of a broker")
            || (boolean) call.proceed();
    }

    /**
     * Holds EndTxn back if the application has added a batch and ended the transaction within the sender's round. The
     * manager calls this method under its lock, before it sends the request or completes an empty transaction itself.
     */
    @Around(MANAGER + ".maybeTerminateRequestWithError")
    public static Object withholdsRequest(Invocation call) throws Throwable {
        Object request = call.arguments()[0];
        boolean hasFailed = (boolean) call.proceed();
        if (!hasFailed && (boolean) call(request, "isEndTxn")
            && !Set.of("COMMITTING_TRANSACTION", "ABORTING_TRANSACTION").contains(ROUND.get().state)
            && !((Set<?>) valueOf(ROUND.get().sender, "accumulator", "incomplete", "incomplete")).isEmpty()
            && COMMIT_OVERTAKES_SEND.acts("end a transaction before it has sent its last batch")) {
            call(call.receiver(), "enqueueRequest", request);
            return true;
        }
        return hasFailed;
    }

    @Around(MANAGER + ".beginCompletingTransaction")
    public static Object beginCompletingTransaction(Invocation call) throws Throwable {
        Object result = call.proceed();
        if (call.arguments()[0] == TransactionResult.ABORT && !(boolean) valueOf(call.receiver(), NEEDS_EPOCH)) {
            PLAIN_ABORTS.add(result);
        }
        return result;
    }

    @Around(MANAGER + "$EndTxnHandler.handleResponse")
    public static Object onEndTxnResponse(Invocation call) throws Throwable {
        if (((EndTxnResponse) call.arguments()[0]).error() == Errors.NONE) {
            requestLateEpoch(valueOf(call.receiver(), "this$0"), call.receiver());
        }
        return call.proceed();
    }

    /** Requests the new epoch that has become necessary during an abort. The abort ends when that epoch arrives. */
    private static void requestLateEpoch(Object manager, Object request) throws Throwable {
        Object awaited = valueOf(request, "result");
        if (PLAIN_ABORTS.remove(awaited) && (boolean) valueOf(manager, NEEDS_EPOCH)
            && EXPIRY_DURING_ABORT_STOPS_PRODUCER.acts("wait for a new epoch that the producer has not requested")) {
            Object bump = requestForNewEpoch(manager);
            set(request, "result", valueOf(bump, "result"));
            set(bump, "result", awaited);
            call(manager, "enqueueRequest", bump);
        }
    }

    /** When an expired batch gets an error, later batches keep their sequence numbers until a broker reports a gap. */
    @Around(SENDER + ".failBatch")
    public static Object failBatch(Invocation call) throws Throwable {
        var batch = (ProducerBatch) call.arguments()[0];
        boolean renumbers = call.arguments()[1] instanceof PartitionResponse && (boolean) call.arguments()[2];
        if (renumbers && valueOf(call.receiver(), "transactionManager") instanceof TransactionManager producer
            && !producer.isTransactional() && hasOtherBatches(producer, batch) && hasExpired(call.receiver(), batch)
            && !batch.isDone()
            && EXPIRED_BATCH_DUPLICATES_LATER_ONES.acts("renumber the batches behind an expired one")) {
            call(producer, "markSequenceUnresolved", batch);
            call.arguments()[2] = false;
        }
        return call.proceed();
    }

    /** Lets the sender free a batch that has expired in flight, although an abort has since reset the partition. */
    @Around(MANAGER + ".updateLastAckedOffset")
    public static Object completeBatch(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (IllegalStateException e) {
            Object batch = call.arguments()[1];
            if (entryOf(call.receiver(), valueOf(batch, "topicPartition")) == null && (boolean) call(batch, "isDone")
                && LATE_RESPONSE_MEETS_RESET_PRODUCER.acts("throw at the response for a batch that has expired")) {
                return null;
            }
            throw e;
        }
    }

    private static Object requestForNewEpoch(Object manager) throws ReflectiveOperationException {
        var request = new InitProducerIdRequestData().setTransactionalId((String) valueOf(manager, "transactionalId"))
            .setTransactionTimeoutMs((int) valueOf(manager, "transactionTimeoutMs"))
            .setProducerId((long) valueOf(manager, "producerIdAndEpoch", "producerId"))
            .setProducerEpoch((short) valueOf(manager, "producerIdAndEpoch", "epoch"));
        var constructor = Class.forName(MANAGER + "$InitProducerIdHandler")
            .getDeclaredConstructor(TransactionManager.class, InitProducerIdRequest.Builder.class, boolean.class);
        constructor.setAccessible(true);
        return constructor.newInstance(manager, new InitProducerIdRequest.Builder(request), true);
    }

    private static String stateOf(Object manager) {
        return ((Enum<?>) valueOf(manager, "currentState")).name();
    }

    private static boolean hasExpired(Object sender, ProducerBatch batch) {
        long ageMs = System.currentTimeMillis() - (long) valueOf(batch, "createdMs");
        return ageMs >= (int) valueOf(sender, "accumulator", "deliveryTimeoutMs");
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
