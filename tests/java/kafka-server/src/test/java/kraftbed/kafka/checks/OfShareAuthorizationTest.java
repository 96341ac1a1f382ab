package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import kraftbed.kafka.findings.OfShareAuthorization;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

class OfShareAuthorizationTest {
    private static final TopicIdPartition NAMED = new TopicIdPartition(new Uuid(7, 1), 0, "topic");
    private static final List<TopicIdPartition> BOTH = List.of(NAMED, new TopicIdPartition(new Uuid(7, 2), 0, null));

    private record Helper(Object authorizer) { }

    @Test
    void onlyAShareRequestHidesANamelessTopicFromTheAuthorizer() throws Throwable {
        new FakeRun().flags.add("skip_nameless_topic");
        assertEquals(List.of(NAMED), authorized(ApiKeys.SHARE_FETCH, Optional.of("an authorizer"), BOTH));
        assertEquals(CollectionConverters.asScala(List.of(NAMED)),
            authorized(ApiKeys.SHARE_ACKNOWLEDGE, Option.apply("an authorizer"), CollectionConverters.asScala(BOTH)));
        assertEquals(BOTH, authorized(ApiKeys.SHARE_FETCH, Optional.empty(), BOTH));
        assertEquals(BOTH, authorized(ApiKeys.FETCH, Optional.of("an authorizer"), BOTH));
    }

    private static Object authorized(ApiKeys type, Object authorizer, Object resources) throws Throwable {
        var header = new RequestHeader(type, type.latestVersion(), "client", 0);
        var context = new RequestContext(header, "", null, null, null, null, null, false);
        var call = of(() -> null, new Helper(authorizer), context, null, null, resources);
        OfShareAuthorization.authorize(call);
        return call.arguments()[3];
    }
}
