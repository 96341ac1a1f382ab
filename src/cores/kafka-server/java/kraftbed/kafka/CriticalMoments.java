package kraftbed.kafka;

import static kraftbed.kafka.common.release.Internals.valueOf;

import kraftbed.kafka.findings.OfCoordinatorLoads;
import kraftbed.kit.Around;
import kraftbed.kit.Faults;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.clients.producer.internals.TransactionManager;

/** Aims pauses of threads at changes of leaders, at coordinators that load their state, and at open transactions. */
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

    /** The kit's pauses do not reach clients, and its random switches of threads almost never fall at this place. */
    @Around("org.apache.kafka.clients.producer.internals.RecordAccumulator.hasIncomplete")
    public static Object ofSender(Invocation call) throws Throwable {
        boolean hasBatches = (boolean) call.proceed();
        if (!hasBatches && Node.current().isOn("preempted_senders")
            && valueOf(call.receiver(), "transactionManager") instanceof TransactionManager manager
            && (boolean) valueOf(manager, "transactionStarted")) {
            Thread.sleep(1);
        }
        return hasBatches;
    }
}
