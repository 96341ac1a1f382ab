package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.DELETED_TOPIC_FAILS_SHARE_FETCH;
import static kraftbed.kafka.common.findings.Finding.RENEWAL_LACKS_ITS_BATCH;
import static kraftbed.kafka.common.findings.Finding.UNSTARTED_SHARE_CONSUMER_LACKS_REAPER;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/** The workarounds for findings in the share consumer, and in the broker's answer to its fetch. */
public final class OfShareConsumers {
    private static final String INTERNALS = "org.apache.kafka.clients.consumer.internals.";

    private OfShareConsumers() { }

    @Around(value = "org.apache.kafka.storage.log.metrics.BrokerTopicStats.updateBytesOut", isOptional = true)
    public static Object countBytes(Invocation call) throws Throwable {
        boolean skips = call.arguments()[0] == null
            && Stream.of(new Throwable().getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("processShareFetchResponse"))
            && DELETED_TOPIC_FAILS_SHARE_FETCH.acts("fail a share consumer's whole fetch for one unknown topic");
        return skips ? null : call.proceed();
    }

    @Around(value = INTERNALS + "ShareFetch.renew", isOptional = true)
    public static Object renew(Invocation call) throws Throwable {
        return Release.isAtLeast(4, 2, 1) ? call.proceed() : renewPresentBatches(call);
    }

    public static Object renewPresentBatches(Invocation call) throws Throwable {
        Map<?, ?> results = new LinkedHashMap<>((Map<?, ?>) call.arguments()[0]);
        if (results.keySet().retainAll(((Map<?, ?>) valueOf(call.receiver(), "batches")).keySet())
            && RENEWAL_LACKS_ITS_BATCH.acts("renew the records of a batch that the consumer no longer has")) {
            call.arguments()[0] = results;
        }
        return call.proceed();
    }

    @Around(value = INTERNALS + "ShareConsumerImpl.processBackgroundEventsOnClose", isOptional = true)
    public static Object processLastEvents(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (NullPointerException e) {
            if (valueOf(call.receiver(), "backgroundEventReaper") == null
                && UNSTARTED_SHARE_CONSUMER_LACKS_REAPER.acts("use a part that a failed constructor has not made")) {
                return null;
            }
            throw e;
        }
    }
}
