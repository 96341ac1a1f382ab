package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.FOLDER_MOVE_LOSES_VERIFICATION;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.storage.internals.log.VerificationGuard;

/** The workaround for a move between log folders that ends while the leader verifies a transaction. */
public final class OfVerifications {
    private final List<Replacement> replacements = new ArrayList<>();

    private record Replacement(Object source, Object future) { }

    private OfVerifications() { }

    /** Call it under the partition's write lock. Both logs then have the same markers, so each guard stays valid. */
    public static void handOver(Object source, Object future) {
        ofRun().replacements.add(new Replacement(source, future));
        if (!verificationsOf(source).isEmpty()
            && FOLDER_MOVE_LOSES_VERIFICATION.acts("forget the transactions that a moved log verifies")) {
            verificationsOf(future).putAll(verificationsOf(source));
        }
    }

    /** A request takes its log without the partition's lock, so it can reach the source after the hand-over. */
    @Around({"kafka.log.UnifiedLog.maybeStartTransactionVerification",
        "org.apache.kafka.storage.internals.log.UnifiedLog.maybeStartTransactionVerification"})
    public static Object start(Invocation call) throws Throwable {
        Object guard = call.proceed();
        Replacement move =
            ofRun().replacements.stream().filter(it -> it.source == call.receiver()).findFirst().orElse(null);
        return move != null && guard != VerificationGuard.SENTINEL
            && FOLDER_MOVE_LOSES_VERIFICATION.acts("verify a transaction in a log that a move has replaced")
            ? call(move.future, "maybeStartTransactionVerification", call.arguments()) : guard;
    }

    @SuppressWarnings("unchecked")
    private static Map<Long, Object> verificationsOf(Object log) {
        return (Map<Long, Object>) valueOf(log, "producerStateManager", "verificationStates");
    }

    private static OfVerifications ofRun() {
        return Node.current().shared(OfVerifications.class, OfVerifications::new);
    }
}
