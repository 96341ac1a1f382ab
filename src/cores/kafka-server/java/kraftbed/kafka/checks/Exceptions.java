package kraftbed.kafka.checks;

import static kraftbed.kafka.common.findings.Finding.UNREADY_AUTHORIZER_HAS_NO_ERROR_CODE;

import java.io.UncheckedIOException;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import kraftbed.kafka.findings.KnownExceptions;
import kraftbed.kafka.findings.Thrown;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Faults;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Node;
import org.apache.kafka.common.errors.AuthorizerNotReadyException;
import org.apache.kafka.common.internals.FatalExitError;
import org.apache.kafka.server.util.ShutdownableThread;

/**
 * Fails a run in which a thread of Kafka dies, or in which Kafka logs an exception that marks a programming error.
 * Only a disk error or a damaged file of the same process excuses either. A line in Kafka's log does not fail the test
 * of an application.
 */
public final class Exceptions {
    private static final Rule THREADS_LIVE = new Rule("no thread of Kafka dies");
    private static final Rule LOGS_NO_BUG = new Rule("Kafka logs no programming error");
    /** These unchecked exceptions of the JDK wrap another one, or tell a thread that its work has been stopped. */
    private static final Set<Class<?>> ORDINARY = Set.of(RuntimeException.class, CompletionException.class,
        UncheckedIOException.class, CancellationException.class, RejectedExecutionException.class);

    private boolean hasServerFailed;

    private Exceptions() { }

    /** Whether a server of the run has logged an excused exception, so that a client may get UNKNOWN_SERVER_ERROR. */
    static boolean hasServerFailed() {
        return Node.current().shared(Exceptions.class, Exceptions::new).hasServerFailed;
    }

    /** Call it in each process. */
    public static void watchThreads() {
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> onDeath(thrown));
        THREADS_LIVE.holds();
        LOGS_NO_BUG.holds();
    }

    /** Kafka's threads that repeat one task catch the exception that ends them. */
    @Intercepts
    public static void doWork(ShutdownableThread thread) {
        try {
            thread.doWork();
        } catch (Throwable e) {
            if (thread.isRunning() && !(e instanceof FatalExitError)) {
                onDeath(e);
            }
            throw e;
        }
    }

    public static void onLogged(String logger, String format, Throwable thrown) {
        Throwable bug = programmingError(thrown);
        if (logger.endsWith(".KafkaThread")) {
            onDeath(thrown);
        } else if (bug != null && !Configuration.servesApplications(Node.current()) && !isExcused(bug)) {
            LOGS_NO_BUG.breaksIn(Thrown.placeOf(bug), "%s\nin the line: %s", Thrown.withStack(bug), format);
        } else if (bug != null || Faults.hasDiskError() || Faults.hasDamagedFile()
            || Thrown.innermost(thrown) instanceof AuthorizerNotReadyException
            && UNREADY_AUTHORIZER_HAS_NO_ERROR_CODE.acts("fail the run with UNKNOWN_SERVER_ERROR")) {
            Node node = Node.current();
            boolean isServer = node.id() < node.voters().size() + node.observers().size();
            node.shared(Exceptions.class, Exceptions::new).hasServerFailed |= isServer;
        }
    }

    /** The innermost cause if it is an unchecked exception or an error of Java or Scala, or else null. */
    static Throwable programmingError(Throwable thrown) {
        Throwable cause = Thrown.innermost(thrown);
        boolean isUnchecked = cause instanceof RuntimeException || cause instanceof Error;
        boolean isOfLanguage = cause.getClass().getName().matches("(java|scala)\\..*");
        return isUnchecked && isOfLanguage && !ORDINARY.contains(cause.getClass()) ? cause : null;
    }

    private static void onDeath(Throwable thrown) {
        Throwable cause = Thrown.innermost(thrown);
        if (!isExcused(cause)) {
            THREADS_LIVE.breaksIn(Thrown.placeOf(cause), "%s ends with %s", Thread.currentThread().getName(),
                Thrown.withStack(cause));
        }
    }

    private static boolean isExcused(Throwable cause) {
        return Faults.hasDiskError() || Faults.hasDamagedFile() || KnownExceptions.has(cause);
    }
}
