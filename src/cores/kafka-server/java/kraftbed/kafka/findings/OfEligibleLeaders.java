package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.DIRECTORY_ASSIGNMENT_ERASES_ELIGIBLE_LEADERS;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/** The fix of pull request 20716: the change of a replica's directory keeps the partition's eligible leaders. */
public final class OfEligibleLeaders {
    private static final String IS_ENABLED = "eligibleLeaderReplicasEnabled";

    /** While the controller handles AssignReplicasToDirs: its {@code FeatureControlManager}. */
    private static Object features;

    private OfEligibleLeaders() { }

    @Around("org.apache.kafka.controller.ReplicationControlManager.handleAssignReplicasToDirs")
    public static Object handleAssignReplicasToDirs(Invocation call) throws Throwable {
        features = valueOf(call.receiver(), "featureControl");
        try {
            return call.proceed();
        } finally {
            features = null;
        }
    }

    @Around("org.apache.kafka.controller.PartitionChangeBuilder.setDirectory")
    public static Object setDirectory(Invocation call) throws Throwable {
        Object change = call.receiver();
        if (features != null && !(boolean) valueOf(change, IS_ENABLED)
            && ((int[]) valueOf(change, "partition", "elr")).length > 0
            && (boolean) call(features, "isElrFeatureEnabled")
            && DIRECTORY_ASSIGNMENT_ERASES_ELIGIBLE_LEADERS.acts("erase the eligible leaders of a partition")) {
            set(change, IS_ENABLED, true);
        }
        return call.proceed();
    }
}
