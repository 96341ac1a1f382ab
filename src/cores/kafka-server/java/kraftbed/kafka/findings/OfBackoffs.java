package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.HEARTBEAT_WAITS_FOR_LONGEST_BACKOFF;
import static kraftbed.kafka.common.release.Internals.valueOf;

import kraftbed.kafka.settings.Times;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;

/** The workaround for the backoff of heartbeats, which gets {@code max.poll.interval.ms} as its jitter. */
public final class OfBackoffs {
    /** The jitter of Kafka's fix. */
    private static final double JITTER = 0.2;

    private OfBackoffs() { }

    /**
     * Half of all heartbeats get the longest backoff. Only a backoff that nearly outlasts the member's session loses
     * its jitter, so the other runs keep Kafka's timing.
     */
    @Around(value = "org.apache.kafka.common.utils.ExponentialBackoff.backoff", isOptional = true)
    public static Object backoff(Invocation call) throws Throwable {
        long drawnMs = (long) call.proceed();
        Object backoff = call.receiver();
        if ((double) valueOf(backoff, "jitter") <= 1) {
            return drawnMs;
        }
        Node node = Node.current();
        double plainMs = (long) valueOf(backoff, "initialInterval")
            * Math.pow((int) valueOf(backoff, "multiplier"), (long) call.arguments()[0]);
        return drawnMs > (1 + JITTER) * plainMs
            && drawnMs > Times.ofSession(node).minus(node.electionTimeout()).toMillis()
            && HEARTBEAT_WAITS_FOR_LONGEST_BACKOFF.acts("delay a heartbeat for about the whole session")
            ? (long) plainMs : drawnMs;
    }
}
