package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.LAG_REQUEST_EXPIRES_AT_ONCE;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Collection;
import java.util.concurrent.TimeUnit;
import kraftbed.kafka.common.release.Internals;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/** The workaround for the client with which a coordinator asks leaders for the lag of a share group. */
public final class OfShareLags {
    private static final String METHOD = ".NetworkPartitionMetadataClient$SendThread.generateRequests";

    private OfShareLags() { }

    /** Gives each request the time of the wall clock, with which the thread compares the request's age. */
    @Around(value = {"org.apache.kafka.coordinator.group" + METHOD, "org.apache.kafka.server.util" + METHOD},
        isOptional = true)
    public static Object generateRequests(Invocation call) throws Throwable {
        var requests = (Collection<?>) call.proceed();
        for (Object request : requests) {
            long nowMs = System.currentTimeMillis();
            if (nowMs - (long) valueOf(request, "creationTimeMs") > TimeUnit.DAYS.toMillis(1)
                && LAG_REQUEST_EXPIRES_AT_ONCE.acts("give a request the time of another clock")) {
                Internals.set(request, "creationTimeMs", nowMs);
            }
        }
        return requests;
    }
}
