package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.SEARCH_BY_TIME_PRECEDES_REMOTE_METADATA;
import static kraftbed.kafka.common.findings.Finding.SHUTDOWN_AWAITS_REMOTE_METADATA_TOPIC;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;

/** The workarounds for the time in which a broker's manager of the remote tier's metadata is not initialized yet. */
public final class OfRemoteMetadataStarts {
    private static final String MANAGER =
        "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager.";
    private static final String UNINITIALIZED = "This instance is in invalid state, initialized: false close: false";

    private final List<Start> starts = new ArrayList<>();

    /** The initialization of one manager. */
    private static final class Start {
        final Object manager;
        /** The client whose answer the initialization awaits, or null. */
        Admin awaited;
        boolean isClosing;
        boolean isCancelled;

        Start(Object manager) {
            this.manager = manager;
        }

        void cancelIfClosing() {
            if (isClosing && awaited != null
                && SHUTDOWN_AWAITS_REMOTE_METADATA_TOPIC.acts("delay its shutdown for a call of its admin client")) {
                isCancelled = true;
                awaited.close(Duration.ZERO);
            }
        }
    }

    private OfRemoteMetadataStarts() { }

    /** Gives the retriable error that an initialized manager gives while it loads the partition's metadata. */
    @Around({"kafka.log.remote.RemoteLogManager.findOffsetByTimestamp",
        "org.apache.kafka.server.log.remote.storage.RemoteLogManager.findOffsetByTimestamp"})
    public static Object search(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (IllegalStateException e) {
            if (UNINITIALIZED.equals(e.getMessage())
                && SEARCH_BY_TIME_PRECEDES_REMOTE_METADATA.acts("answer a search by time with UNKNOWN_SERVER_ERROR")) {
                throw new ReplicaNotAvailableException("The metadata of the remote tier are not initialized");
            }
            throw e;
        }
    }

    /** Fails the pending call of the initialization, which then ends by itself. */
    @Around(MANAGER + "close")
    public static Object close(Invocation call) throws Throwable {
        Start start = startOf(call.receiver());
        start.isClosing = true;
        start.cancelIfClosing();
        return call.proceed();
    }

    @Around({MANAGER + "createTopic", MANAGER + "isPartitionsCountSameAsConfigured"})
    public static Object awaitTopic(Invocation call) throws Throwable {
        Start start = startOf(call.receiver());
        start.awaited = (Admin) call.arguments()[0];
        try {
            start.cancelIfClosing();
            return call.proceed();
        } finally {
            start.awaited = null;
        }
    }

    /** A cancelled initialization neither creates the topic nor logs an error. */
    @Around(MANAGER + "doesTopicExist")
    public static Object findTopic(Invocation call) throws Throwable {
        Start start = startOf(call.receiver());
        try {
            return (boolean) call.proceed() || start.isCancelled;
        } catch (ExecutionException e) {
            if (start.isCancelled) {
                return true;
            }
            throw e;
        }
    }

    /** Searches a list, because asking for a manager's hash code would change those of later objects. */
    private static Start startOf(Object manager) {
        List<Start> starts = Node.current().shared(OfRemoteMetadataStarts.class, OfRemoteMetadataStarts::new).starts;
        return starts.stream().filter(it -> it.manager == manager).findAny().orElseGet(() -> {
            Start start = new Start(manager);
            starts.add(start);
            return start;
        });
    }
}
