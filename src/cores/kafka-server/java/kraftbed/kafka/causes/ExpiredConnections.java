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

    @Around("org.apache.kafka.clients.InFlightRequests.clearAll")
    public static Object giveUpRequests(Invocation call) throws Throwable {
        var requests = (Iterable<?>) call.proceed();
        if (requests.iterator().hasNext() && (!Configuration.sharesMemory(Node.current())
            || Timeline.has(Fact.EXPIRED_CONNECTION, "", machine -> true, Timeline.nowMs() - Reach.BRIEF.ms()))) {
            Timeline.note(Fact.LOST_REQUEST, Subject.instance(Node.current().id()));
        }
        return requests;
    }
}
