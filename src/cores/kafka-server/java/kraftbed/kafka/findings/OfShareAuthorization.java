package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.UNKNOWN_TOPIC_FAILS_SHARE_AUTHORIZATION;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** The workaround for a share consumer's request with a topic id for which the broker has no name. */
public final class OfShareAuthorization {
    /** The position of the resources among the arguments. */
    private static final int RESOURCES = 3;

    private OfShareAuthorization() { }

    /** The topic's partitions then get UNKNOWN_TOPIC_ID, as they do without an authorizer. */
    @Around({"kafka.server.AuthHelper.filterByAuthorized", "org.apache.kafka.server.AuthHelper.filterByAuthorized"})
    public static Object authorize(Invocation call) throws Throwable {
        ApiKeys type = ((RequestContext) call.arguments()[0]).header.apiKey();
        if (type != ApiKeys.SHARE_FETCH && type != ApiKeys.SHARE_ACKNOWLEDGE || !hasAuthorizer(call.receiver())) {
            return call.proceed();
        }
        Object resources = call.arguments()[RESOURCES];
        List<?> named = new ArrayList<>(resources instanceof scala.collection.Iterable<?> ofScala
            ? CollectionConverters.asJavaCollection(ofScala) : (Collection<?>) resources);
        if (named.removeIf(it -> it instanceof TopicIdPartition partition && partition.topic() == null)
            && UNKNOWN_TOPIC_FAILS_SHARE_AUTHORIZATION.acts("authorize a topic without a name, and fail the request")) {
            call.arguments()[RESOURCES] = resources instanceof Collection ? named : CollectionConverters.asScala(named);
        }
        return call.proceed();
    }

    private static boolean hasAuthorizer(Object helper) {
        Object authorizer = valueOf(helper, "authorizer");
        return authorizer instanceof Option<?> ofScala ? ofScala.isDefined() : ((Optional<?>) authorizer).isPresent();
    }
}
