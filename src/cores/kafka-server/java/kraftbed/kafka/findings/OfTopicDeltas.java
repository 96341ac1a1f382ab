package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.DELETED_TOPIC_STOPS_METADATA_REPLAY;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Map;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/** The workaround for a topic that is created and deleted within one delta of the metadata. */
public final class OfTopicDeltas {
    private OfTopicDeltas() { }

    /** Skips a topic that only the delta's list of created topics still has. Kafka's fix takes it off that list. */
    @Around(value = "org.apache.kafka.image.TopicsDelta.maybeReplayClearElrRecord", isOptional = true)
    public static Object clearEligibleLeaders(Invocation call) throws Throwable {
        Object topic = call.arguments()[0];
        boolean isDeleted = ((Map<?, ?>) valueOf(call.receiver(), "createdTopics")).containsValue(topic)
            && !((Map<?, ?>) valueOf(call.receiver(), "changedTopics")).containsKey(topic)
            && !((Map<?, ?>) call(valueOf(call.receiver(), "image"), "topicsById")).containsKey(topic);
        return isDeleted && DELETED_TOPIC_STOPS_METADATA_REPLAY.acts("clear the eligible leaders of a deleted topic")
            ? null : call.proceed();
    }
}
