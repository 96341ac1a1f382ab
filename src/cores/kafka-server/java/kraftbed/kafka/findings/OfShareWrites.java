package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.LATE_WRITE_REWINDS_SHARE_STATE;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;
import static kraftbed.kafka.common.release.Internals.valueOrNull;

import java.util.Map;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/** The workaround for writes of a share partition's state that reach the coordinator out of order. */
public final class OfShareWrites {
    private static final String START = "startOffset";
    /** From 4.2 on, the number of finished records behind the start offset. */
    private static final String FINISHED = "deliveryCompleteCount";
    private static final long NO_START_OFFSET = -1;

    private OfShareWrites() { }

    /** As in 4.4, a write keeps a higher start offset. The arguments begin with the write and its key. */
    @Around(value = "org.apache.kafka.coordinator.share.ShareCoordinatorShard.generateShareStateRecord",
        isOptional = true)
    public static Object write(Invocation call) throws Throwable {
        Object write = call.arguments()[0];
        Object stored = ((Map<?, ?>) valueOf(call.receiver(), "shareStateMap")).get(call.arguments()[1]);
        long start = (long) valueOf(write, START);
        if (stored != null && start != NO_START_OFFSET && start < (long) valueOf(stored, START)
            && LATE_WRITE_REWINDS_SHARE_STATE.acts("lower the start offset of a share partition")) {
            set(write, START, valueOf(stored, START));
            if (valueOrNull(stored, FINISHED) instanceof Integer finished) {
                set(write, FINISHED, finished);
            }
        }
        return call.proceed();
    }
}
