package kraftbed.kafka.checks;

import kraftbed.kafka.causes.Incident;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.findings.Thrown;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Node;
import org.apache.kafka.common.internals.FatalExitError;
import org.apache.kafka.server.util.ShutdownableThread;

/**
 * Fails a run in which a thread of Kafka dies, or in which a server logs an exception, without a cause. A client's log
 * is judged only for programming errors, because {@link Calls} judges the exceptions that reach the application. A line
 * in Kafka's log does not fail the test of an application.
 */
public final class Exceptions {
    private static final Rule THREADS_LIVE = new Rule("no thread of Kafka dies");
    private static final Rule HAS_CAUSE = new Rule("each logged exception has a cause");

    private Exceptions() { }

    /** Call it in each process. */
    public static void watchThreads() {
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> onDeath(thrown));
        THREADS_LIVE.holds();
        HAS_CAUSE.holds();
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
        Node node = Node.current();
        Throwable cause = Thrown.innermost(thrown);
        boolean isServer = node.id() < node.voters().size() + node.observers().size();
        if (logger.endsWith(".KafkaThread")) {
            onDeath(thrown);
        } else if (!Configuration.servesApplications(node) && (isServer || isProgrammingError(cause))) {
            Incident incident = Incident.ofThread(Incident.Site.LOG, cause);
            if (!incident.isAllowed()) {
                HAS_CAUSE.breaksIn(Thrown.placeOf(cause), Scope.NONE,
                    Thrown.withStack(cause, "in the line: " + format, incident.missingCauses()));
            }
        }
    }

    /** An unchecked exception or an error of Java. */
    public static boolean isProgrammingError(Throwable cause) {
        return (cause instanceof RuntimeException || cause instanceof Error)
            && cause.getClass().getName().startsWith("java.");
    }

    private static void onDeath(Throwable thrown) {
        Throwable cause = Thrown.innermost(thrown);
        if (!Incident.ofThread(Incident.Site.DEATH_OF_THREAD, cause).isAllowed()) {
            THREADS_LIVE.breaksIn(Thrown.placeOf(cause), Scope.NONE,
                Thread.currentThread().getName() + " ends with " + Thrown.withStack(cause));
        }
    }
}
