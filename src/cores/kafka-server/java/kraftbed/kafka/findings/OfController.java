package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.CHANGED_REASSIGNMENT_NEVER_ENDS;
import static kraftbed.kafka.common.findings.Finding.DELETED_TOPIC_KEEPS_CONFIGS;
import static kraftbed.kafka.common.findings.Finding.REMOVED_REPLICA_STAYS_ELIGIBLE;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.List;
import java.util.Optional;
import kraftbed.kit.Around;
import kraftbed.kit.Intercepts;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.controller.PartitionChangeBuilder;
import org.apache.kafka.image.ConfigurationDelta;
import org.apache.kafka.image.ConfigurationsDelta;
import org.apache.kafka.image.ConfigurationsImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** The workarounds for findings in the controller and in the images of its metadata. */
public final class OfController {
    /** While the controller changes a running reassignment: the new target. */
    private static List<Integer> newTarget;

    private OfController() { }

    @Around("org.apache.kafka.controller.ReplicationControlManager.changePartitionReassignment")
    public static Object changePartitionReassignment(Invocation call) throws Throwable {
        var partition = (PartitionRegistration) call.arguments()[1];
        boolean isMoving = partition.addingReplicas.length + partition.removingReplicas.length > 0;
        newTarget = isMoving
            ? ((AlterPartitionReassignmentsRequestData.ReassignablePartition) call.arguments()[2]).replicas() : null;
        try {
            return call.proceed();
        } finally {
            newTarget = null;
        }
    }

    @Intercepts
    public static Optional<ApiMessageAndVersion> build(PartitionChangeBuilder change) {
        if (newTarget != null) {
            var partition = (PartitionRegistration) valueOf(change, "partition");
            List<Integer> replicas = Replicas.toList(partition.replicas);
            List<Integer> wasAdding = Replicas.toList(partition.addingReplicas);
            List<Integer> added = without(newTarget, replicas);
            List<Integer> removed = without(replicas, newTarget);
            // Kafka keeps a list of the former target if the new list is empty, and otherwise forgets the former list.
            correct(change, "targetAdding", added.isEmpty() ? wasAdding : added,
                without(newTarget, without(replicas, wasAdding)));
            if (removed.isEmpty()) {
                correct(change, "targetRemoving", Replicas.toList(partition.removingReplicas), removed);
            }
        }
        return change.build();
    }

    /** Replaces a list of a changed reassignment, if the list has just the value that the defect gives it. */
    private static void correct(PartitionChangeBuilder change, String list, List<Integer> from, List<Integer> to) {
        if (valueOf(change, list).equals(from) && !from.equals(to)
            && CHANGED_REASSIGNMENT_NEVER_ENDS.acts("add or remove wrong replicas after a change of the target")) {
            set(change, list, to);
        }
    }

    /** Deletes the configs of a deleted topic also if only the same delta has them. */
    @Intercepts
    public static void replay(ConfigurationsDelta delta, RemoveTopicRecord removal, String topic) {
        delta.replay(removal, topic);
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        ConfigurationDelta change = delta.changes().get(resource);
        if (change != null && !((ConfigurationsImage) valueOf(delta, "image")).resourceData().containsKey(resource)
            && !change.apply().isEmpty() && DELETED_TOPIC_KEEPS_CONFIGS.acts("keep the configs of a deleted topic")) {
            change.deleteAll();
        }
    }

    /** Takes the replicas that this change removes out of the eligible leader replicas. */
    @Intercepts
    @SuppressWarnings("unchecked")
    public static void maybePopulateTargetElr(PartitionChangeBuilder change) {
        call(change, "maybePopulateTargetElr");
        List<Integer> removed = without(Replicas.toList((int[]) valueOf(change, "partition", "replicas")),
            (List<?>) valueOf(change, "targetReplicas"));
        var eligible = (List<Integer>) valueOf(change, "targetElr");
        if (eligible.stream().anyMatch(removed::contains)
            && REMOVED_REPLICA_STAYS_ELIGIBLE.acts("keep a removed replica as an eligible leader")) {
            set(change, "targetElr", without(eligible, removed));
        }
    }

    private static List<Integer> without(List<Integer> brokers, List<?> others) {
        return brokers.stream().filter(it -> !others.contains(it)).sorted().toList();
    }
}
