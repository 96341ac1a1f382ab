package kraftbed.kafka.common.findings;

import static kraftbed.kafka.common.findings.Finding.COMMIT_LOSES_RENEWAL;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/** The workaround for a share consumer that renews the lock of a record. */
public final class OfRenewals {
    private static final String INTERNALS = "org.apache.kafka.clients.consumer.internals.";
    /** The open commits with a renewal whose response has asked the application's thread to look for renewals. */
    private static final Set<Object> RENEWING = new HashSet<>();

    private OfRenewals() { }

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

    private static boolean hasRenewal(Object acknowledgements) {
        return acknowledgements != null && ((Map<?, ?>) valueOf(acknowledgements, "acknowledgements")).values().stream()
            .anyMatch(type -> type instanceof Enum<?> known && known.name().equals("RENEW"));
    }
}
