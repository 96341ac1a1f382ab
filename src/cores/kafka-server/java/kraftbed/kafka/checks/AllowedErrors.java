package kraftbed.kafka.checks;

import static kraftbed.kafka.findings.Finding.PRODUCE_IS_NOT_ATTEMPTED;

import java.util.List;
import kraftbed.kit.Node;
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
    private static final List<Rule> RULES = List.of(
        new Rule(".*", "Interrupt(ed)?|Timeout"),
        new Rule(".*\\.clientInstanceId", "IllegalState"),
        new Rule("Producer.(send|.*Transactions?)", OF_TRANSACTION),
        new Rule("(Share)?Consumer\\..*", "Wakeup|FencedInstanceId|UnreleasedInstanceId"),
        new Rule("Consumer.(poll|position)", "OffsetOutOfRange|LogTruncation|NoOffsetForPartition"),
        new Rule("Consumer.commit(Sync|Async)", "CommitFailed|RebalanceInProgress"),
        // These methods need an assigned partition, or one kind of subscription.
        new Rule("Consumer.(seek.*|position|pause|resume|currentLag|assign|subscribe|enforceRebalance)",
            "IllegalState"),
        new Rule("Consumer.subscribe", "UnsupportedOperation"));

    private record Rule(String methods, String exceptions) { }

    private AllowedErrors() { }

    /** The method has the form {@code Producer.send}, and the exception is the innermost cause. */
    static boolean has(String method, Throwable cause) {
        // The workload asks for changes that a cluster may refuse for many reasons, but it has all rights.
        boolean isRefusal = method.startsWith("Admin.") && cause instanceof ApiException
            && !(cause instanceof UnknownServerException || cause instanceof AuthenticationException);
        // Kafka has no classes for the errors after a forced close, and after the expiry of a transaction's batch.
        boolean isAborted = method.startsWith("Producer.")
            && String.valueOf(cause.getMessage()).matches(".*(closed forcefully|safe to abort the transaction).*");
        boolean isOfServer = cause instanceof UnknownServerException
            || cause.toString().endsWith(Errors.UNKNOWN_SERVER_ERROR.message());
        boolean isExcused = isOfServer && Exceptions.hasServerFailed()
            || cause instanceof OperationNotAttemptedException && method.startsWith("Producer.")
            && PRODUCE_IS_NOT_ATTEMPTED.acts("fail the run with its OperationNotAttemptedException");
        Durability losses = Durability.of(Node.current());
        boolean isOfLostGroup =
            cause instanceof GroupIdNotFoundException && losses.mayHaveLost(Topic.GROUP_METADATA_TOPIC_NAME);
        String name = cause.getClass().getSimpleName().replace("Exception", "");
        return cause instanceof RetriableException || isRefusal || isAborted || isExcused || isOfLostGroup
            || RULES.stream().anyMatch(rule -> method.matches(rule.methods) && name.matches(rule.exceptions));
    }
}
