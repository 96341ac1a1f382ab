package kraftbed.kafka;

import static kraftbed.kafka.common.release.Internals.valueOf;

import kraftbed.kafka.findings.OfCoordinatorLoads;
import kraftbed.kit.Around;
import kraftbed.kit.Faults;
import kraftbed.kit.Invocation;

/** Aims the kit's pauses of threads at changes of leaders, and at coordinators that load their state. */
public final class CriticalMoments {
    private CriticalMoments() { }

    @Around({"kafka.cluster.Partition.makeLeader", "kafka.cluster.Partition.makeFollower"})
    public static Object ofPartition(Invocation call) throws Throwable {
        boolean hadLeader = (int) valueOf(call.receiver(), "leaderEpoch") >= 0;
        if (hadLeader) {
            Faults.aimPause();
        }
        return call.proceed();
    }

    @Around({"org.apache.kafka.controller.QuorumController.claim",
        "org.apache.kafka.controller.QuorumController.renounce",
        "kafka.coordinator.group.GroupMetadataManager.loadGroupsAndOffsets",
        "kafka.coordinator.transaction.TransactionStateManager.validateTransactionTopicPartitionCountIsStable"})
    public static Object ofControllerOrCoordinator(Invocation call) throws Throwable {
        Faults.aimPause();
        return call.proceed();
    }

    @Around({"org.apache.kafka.coordinator.common.runtime.CoordinatorLoaderImpl.doLoad",
        "kafka.coordinator.group.CoordinatorLoaderImpl.doLoad"})
    public static Object ofGroupCoordinator(Invocation call) throws Throwable {
        Faults.aimPause();
        return OfCoordinatorLoads.load(call);
    }
}
