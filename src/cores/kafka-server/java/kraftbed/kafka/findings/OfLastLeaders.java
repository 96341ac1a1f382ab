package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.MIN_ISR_CHANGE_FORGETS_LAST_LEADER;

import java.util.List;
import java.util.Set;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.metadata.PartitionRegistration;

/** The workaround for a change of {@code min.insync.replicas} while a partition has no leader. */
public final class OfLastLeaders {
    /** The methods that replay a {@code ClearElrRecord}: in the controller, and in each server's image. */
    private static final Set<String> REPLAYS = Set.of("removeTopicElrs", "maybeClearElr");

    private OfLastLeaders() { }

    /** The field {@code lastKnownElr} holds the last known leader. */
    @Around("org.apache.kafka.metadata.PartitionRegistration.merge")
    public static Object merge(Invocation call) throws Throwable {
        var partition = (PartitionRegistration) call.receiver();
        var change = (PartitionChangeRecord) call.arguments()[0];
        if (partition.isr.length == 0 && partition.lastKnownElr.length > 0 && List.of().equals(change.lastKnownElr())
            && StackWalker.getInstance().walk(all -> all.anyMatch(it -> REPLAYS.contains(it.getMethodName())))
            && MIN_ISR_CHANGE_FORGETS_LAST_LEADER.acts("forget the last leader of a partition without a leader")) {
            change.setLastKnownElr(null);
        }
        return call.proceed();
    }
}
