package kraftbed.kafka.common.findings;

import static kraftbed.kafka.common.findings.Finding.COMMIT_LOSES_RENEWAL;
import static kraftbed.kafka.common.findings.Finding.DELETED_TOPIC_FAILS_SHARE_FETCH;
import static kraftbed.kafka.common.findings.Finding.RENEWAL_LACKS_ITS_BATCH;
import static kraftbed.kafka.common.findings.Finding.UNSTARTED_SHARE_CONSUMER_LACKS_REAPER;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/** The workarounds for findings in the share consumer, and in the broker's answer to its fetch. */
public final class OfShareConsumers {
    private static final String INTERNALS = "org.apache.kafka.clients.consumer.internals.";
    /** The open commits with a renewal whose response has asked the application's thread to look for renewals. */
    private static final Set<Object> RENEWING = new HashSet<>();

    private OfShareConsumers() { }

    @Around(value = "org.apache.kafka.storage.log.metrics.BrokerTopicStats.updateBytesOut", isOptional = true)
    public static Object countBytes(Invocation call) throws Throwable {
        boolean skips = call.arguments()[0] == null
            && Stream.of(new Throwable().getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("processShareFetchResponse"))
            && DELETED_TOPIC_FAILS_SHARE_FETCH.acts("fail a share consumer's whole fetch for one unknown topic");
        return skips ? null : call.proceed();
    }

    /** Lets the last result of a commit ask for the search for renewals that an earlier result has asked for. */
    @Around(value = INTERNALS + "ShareConsumeRequestManager$ResultHandler.complete", isOptional = true)
    public static Object completeCommit(Invocation call) throws Throwable {
        if (Release.isAtLeast(4, 2) && valueOf(call.receiver(), "remainingResults") instanceof AtomicInteger open) {
            boolean searches = (boolean) call.arguments()[3];
            if (searches && hasRenewal(call.arguments()[1])) {
                RENEWING.add(call.receiver());
            }
            if (open.getPlain() == 1 && RENEWING.remove(call.receiver()) && !searches
                && COMMIT_LOSES_RENEWAL.acts("let a share consumer wait for a renewal that has ended")) {
                call.arguments()[3] = true;
            }
        }
        return call.proceed();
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

    private static boolean hasRenewal(Object acknowledgements) {
        return acknowledgements != null && ((Map<?, ?>) valueOf(acknowledgements, "acknowledgements")).values().stream()
            .anyMatch(type -> type instanceof Enum<?> known && known.name().equals("RENEW"));
    }
}
