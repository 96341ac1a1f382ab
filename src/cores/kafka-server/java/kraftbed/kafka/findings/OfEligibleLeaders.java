package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.CLEARED_ELIGIBLE_LEADER_BLOCKS_REGISTRATION;
import static kraftbed.kafka.common.findings.Finding.DIRECTORY_ASSIGNMENT_ERASES_ELIGIBLE_LEADERS;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.Map;
import java.util.TreeMap;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/** The workarounds for findings in the controller's state of the eligible leader replicas. */
public final class OfEligibleLeaders {
    private static final String IS_ENABLED = "eligibleLeaderReplicasEnabled";

    /** While the controller handles AssignReplicasToDirs: its {@code FeatureControlManager}. */
    private static Object features;

    private OfEligibleLeaders() { }

    /** Takes the cleared eligible leaders out of the controller's index by broker. */
    @Around(value = "org.apache.kafka.controller.ReplicationControlManager.removeTopicElrs", isOptional = true)
    public static Object clear(Invocation call) throws Throwable {
        Object topic = valueOf(call.arguments()[0], "id");
        Map<?, ?> partitions = new TreeMap<>((Map<?, ?>) valueOf(call.arguments()[0], "parts"));
        Object count = call.proceed();
        Object index = valueOf(call.receiver(), "brokersToElrs");
        partitions.forEach((number, before) -> {
            for (int broker : (int[]) valueOf(before, "elr")) {
                if (((Map<?, ?>) valueOf(index, "elrMembers")).get(broker) instanceof Map<?, ?> topics
                    && topics.containsKey(topic)
                    && CLEARED_ELIGIBLE_LEADER_BLOCKS_REGISTRATION.acts("keep a cleared eligible leader in an index")) {
                    call(index, "remove", broker, topic, number);
                }
            }
        });
        return count;
    }

    @Around("org.apache.kafka.controller.ReplicationControlManager.handleAssignReplicasToDirs")
    public static Object handleAssignReplicasToDirs(Invocation call) throws Throwable {
        features = valueOf(call.receiver(), "featureControl");
        try {
            return call.proceed();
        } finally {
            features = null;
        }
    }

    /** The fix of pull request 20716: the change of a replica's directory keeps the partition's eligible leaders. */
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
