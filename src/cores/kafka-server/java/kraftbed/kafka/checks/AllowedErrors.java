package kraftbed.kafka.checks;

import static kraftbed.kafka.common.findings.Finding.PRODUCE_IS_NOT_ATTEMPTED;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import kraftbed.kafka.common.findings.OfClients;
import kraftbed.kit.Node;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.OperationNotAttemptedException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/**
 * The exceptions that the Javadoc of the clients allows for the calls of the workload. Any call may time out, be
 * interrupted, or get an error that Kafka declares as retriable. Names are texts, because releases have different ones.
 */
final class AllowedErrors {
    private static final String OF_TRANSACTION = "ProducerFenced|InvalidProducerEpoch|InvalidPidMapping|InvalidTxnState"
        + "|TransactionAborted|TransactionAbortable|OutOfOrderSequence|UnknownProducerId|CommitFailed|FencedInstanceId";
    private static final List<Allowed> ALLOWED = List.of(
        new Allowed(".*", "Interrupt(ed)?|Timeout"),
        new Allowed(".*\\.clientInstanceId", "IllegalState"),
        new Allowed("Producer.(send|.*Transactions?)", OF_TRANSACTION),
        new Allowed("(Share)?Consumer\\..*", "Wakeup|FencedInstanceId|UnreleasedInstanceId"),
        new Allowed("Consumer.(poll|position)", "OffsetOutOfRange|LogTruncation|NoOffsetForPartition"),
        new Allowed("Consumer.commit(Sync|Async)", "CommitFailed|RebalanceInProgress"),
        // These methods need an assigned partition, or one kind of subscription.
        new Allowed("Consumer.(seek.*|position|pause|resume|currentLag|assign|subscribe|enforceRebalance)",
            "IllegalState"),
        new Allowed("Consumer.subscribe", "UnsupportedOperation"));

    private record Allowed(String methods, String exceptions) { }

    private AllowedErrors() { }

    /** The method has the form {@code Producer.send}, and the exception is the innermost cause. */
    static boolean has(String method, Throwable thrown) {
        Throwable cause = thrown.getClass() == KafkaException.class ? quotedIn(thrown) : thrown;
        // The workload asks for changes that a cluster may refuse for many reasons.
        boolean isRefusal = method.startsWith("Admin.") && cause instanceof ApiException
            && !(cause instanceof UnknownServerException || cause instanceof AuthenticationException);
        // Kafka has no classes for the errors after a forced close, and after the expiry of a transaction's batch.
        boolean isAborted = method.startsWith("Producer.")
            && String.valueOf(cause.getMessage()).matches(".*(closed forcefully|safe to abort the transaction).*");
        String name = cause.getClass().getSimpleName().replace("Exception", "");
        return cause instanceof RetriableException || isRefusal || isAborted || isExcused(cause)
            || ALLOWED.stream().anyMatch(it -> method.matches(it.methods) && name.matches(it.exceptions));
    }

    /** Whether a fault or a known finding of this run explains the error of a server. */
    private static boolean isExcused(Throwable cause) {
        if (cause instanceof GroupIdNotFoundException) {
            return Durability.of(Node.current()).mayHaveLost(Topic.GROUP_METADATA_TOPIC_NAME);
        } else if (cause instanceof OperationNotAttemptedException) {
            return PRODUCE_IS_NOT_ATTEMPTED.acts("fail the run with its OperationNotAttemptedException");
        }
        return cause instanceof UnknownServerException && Exceptions.hasServerFailed()
            || OfClients.isOfStuckProducer(cause);
    }

    /** For some responses, a client keeps only the text of the server's error. */
    private static Throwable quotedIn(Throwable thrown) {
        return Arrays.stream(Errors.values()).filter(error -> thrown.toString().endsWith(error.message()))
            .<Throwable>map(Errors::exception).filter(Objects::nonNull).findFirst().orElse(thrown);
    }
}
