package kraftbed.kafka.causes;

import kraftbed.kafka.settings.Configuration;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;

/**
 * With a drawn {@code connections.max.idle.ms} or {@code connections.max.reauth.ms}, Kafka itself closes connections.
 * A request that is lost in this way has the effects of a fault of the network.
 */
public final class ExpiredConnections {
    private ExpiredConnections() { }

    @Around({"org.apache.kafka.common.network.Selector$IdleExpiryManager.pollExpiredConnection",
        "org.apache.kafka.common.network.KafkaChannel.serverAuthenticationSessionExpired"})
    public static Object findExpired(Invocation call) throws Throwable {
        Object expired = call.proceed();
        if (expired != null && !Boolean.FALSE.equals(expired)) {
            Timeline.note(Fact.EXPIRED_CONNECTION, Subject.instance(Node.current().id()));
        }
        return expired;
    }

    /** A request also fails during the backoff after such a close. */
    @Around("org.apache.kafka.clients.ClientResponse.wasDisconnected")
    public static Object wasDisconnected(Invocation call) throws Throwable {
        boolean isLost = (boolean) call.proceed();
        if (isLost && (!Configuration.sharesMemory(Node.current())
            || Timeline.has(Fact.EXPIRED_CONNECTION, "", machine -> true, Timeline.nowMs() - Reach.BRIEF.ms()))) {
            Timeline.note(Fact.LOST_REQUEST, Subject.instance(Node.current().id()));
        }
        return isLost;
    }
}
