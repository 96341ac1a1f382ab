package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.CHANGED_REASSIGNMENT_NEVER_ENDS;
import static kraftbed.kafka.common.findings.Finding.DELETED_TOPIC_KEEPS_CONFIGS;
import static kraftbed.kafka.common.findings.Finding.REMOVED_REPLICA_STAYS_ELIGIBLE;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.ArrayList;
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

    /** Takes the replicas that only the former target adds or removes out of a changed reassignment. */
    @Intercepts
    public static Optional<ApiMessageAndVersion> build(PartitionChangeBuilder change) {
        var adding = new ArrayList<>((List<?>) valueOf(change, "targetAdding"));
        var removing = new ArrayList<>((List<?>) valueOf(change, "targetRemoving"));
        if (newTarget != null && (adding.retainAll(newTarget) | removing.removeAll(newTarget))
            && CHANGED_REASSIGNMENT_NEVER_ENDS.acts("keep the lists of a reassignment whose target has changed")) {
            set(change, "targetAdding", adding);
            set(change, "targetRemoving", removing);
        }
        return change.build();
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

    /** Takes brokers that are no replicas out of the eligible leader replicas. */
    @Intercepts
    public static void maybePopulateTargetElr(PartitionChangeBuilder change) {
        call(change, "maybePopulateTargetElr");
        var replicas = (List<?>) valueOf(change, "targetReplicas");
        var eligible = (List<?>) valueOf(change, "targetElr");
        if (!replicas.containsAll(eligible)
            && REMOVED_REPLICA_STAYS_ELIGIBLE.acts("keep an eligible leader that is no replica")) {
            set(change, "targetElr", eligible.stream().filter(replicas::contains).toList());
        }
    }
}
