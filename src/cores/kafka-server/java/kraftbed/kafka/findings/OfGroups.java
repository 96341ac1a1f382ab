package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.CLEANUP_DROPS_PENDING_OFFSETS;
import static kraftbed.kafka.common.findings.Finding.EXPELLED_MEMBER_GETS_FATAL_ERROR;
import static kraftbed.kafka.common.findings.Finding.LARGE_COMMIT_GETS_UNKNOWN_ERROR;
import static kraftbed.kafka.common.findings.Finding.TIED_ASSIGNORS_NEVER_SETTLE;
import static kraftbed.kafka.common.findings.Finding.UPGRADE_BEFORE_FIRST_GENERATION_FAILS;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidCommitOffsetSizeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.coordinator.group.classic.ClassicGroup;
import org.apache.kafka.coordinator.group.classic.ClassicGroupState;
import org.apache.kafka.image.MetadataImage;

/** The workarounds for findings in groups. */
public final class OfGroups {
    private OfGroups() { }

    /** Gives a large commit the error that the older coordinator gives. */
    @Around({"org.apache.kafka.coordinator.group.runtime.CoordinatorRuntime$CoordinatorWriteEvent.complete",
        "org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime$CoordinatorWriteEvent.complete"})
    public static Object completeWrite(Invocation call) throws Throwable {
        if (call.arguments()[0] instanceof RecordTooLargeException e
            && valueOf(call.receiver(), "name").equals("commit-offset")
            && LARGE_COMMIT_GETS_UNKNOWN_ERROR.acts("answer a commit that is too large with UNKNOWN_SERVER_ERROR")) {
            call.arguments()[0] = new InvalidCommitOffsetSizeException(e.getMessage());
        }
        return call.proceed();
    }

    /** Lets a member with the consumer protocol retry until the classic members have chosen their first assignor. */
    @Around("org.apache.kafka.coordinator.group.GroupMetadataManager.convertToConsumerGroup")
    public static Object convertToConsumerGroup(Invocation call) throws Throwable {
        var group = (ClassicGroup) call.arguments()[0];
        if (group.isInState(ClassicGroupState.PREPARING_REBALANCE) && group.protocolName().isEmpty()
            && !group.allMembers().isEmpty()
            && UPGRADE_BEFORE_FIRST_GENERATION_FAILS.acts("upgrade a group without an assignor")) {
            throw new CoordinatorLoadInProgressException("the workaround waits for the group's first generation");
        }
        return call.proceed();
    }

    /** Gives a former member of a downgraded group the error after which the member joins again. */
    @Around("org.apache.kafka.coordinator.group.GroupMetadataManager.getOrMaybeCreateConsumerGroup")
    public static Object getOrMaybeCreateConsumerGroup(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (GroupIdNotFoundException e) {
            boolean isJoining = (boolean) call.arguments()[1];
            throw !isJoining && groupOf(call.receiver(), call.arguments()[0]) instanceof ClassicGroup
                && EXPELLED_MEMBER_GETS_FATAL_ERROR.acts("answer a former member with GROUP_ID_NOT_FOUND")
                ? new UnknownMemberIdException(e.getMessage()) : e;
        }
    }

    /** A member that keeps its assignor does not change the choice between two assignors with one member each. */
    @Around(value = "org.apache.kafka.coordinator.group.GroupMetadataManager.hasPreferredServerAssignorChanged",
        isOptional = true)
    public static Object hasPreferredServerAssignorChanged(Invocation call) throws Throwable {
        return (boolean) call.proceed() && !(haveSame("serverAssignorName", call.arguments()[1], call.arguments()[2])
            && hasTiedAssignors(call.arguments()[0])
            && TIED_ASSIGNORS_NEVER_SETTLE.acts("start a rebalance although no member has changed its assignor"));
    }

    /** Keeps a group whose only offsets belong to an open transaction. The result says whether to delete the group. */
    @Around("org.apache.kafka.coordinator.group.OffsetMetadataManager.cleanupExpiredOffsets")
    public static Object cleanupExpiredOffsets(Invocation call) throws Throwable {
        if (Release.isAtLeast(4, 0, 1)) {
            return call.proceed();
        }
        Predicate<Object> hasGroup = it -> ((Map<?, ?>) valueOf(it, "offsetsByGroup")).containsKey(call.arguments()[0]);
        boolean hasOnlyPending = !hasGroup.test(valueOf(call.receiver(), "offsets"))
            && ((Map<?, ?>) valueOf(call.receiver(), "pendingTransactionalOffsets")).values().stream()
                .anyMatch(hasGroup);
        return (boolean) call.proceed() && !(hasOnlyPending
            && CLEANUP_DROPS_PENDING_OFFSETS.acts("delete a group that has offsets in an open transaction"));
    }

    /** The group of any type with this id, or null. */
    static Object groupOf(Object coordinator, Object id) {
        return ((Map<?, ?>) valueOf(coordinator, "groups")).get(id);
    }

    /** From 4.2 on, a coordinator wraps its metadata. */
    static MetadataImage metadataOf(Object coordinator) {
        Object image = valueOf(coordinator, "metadataImage");
        return (MetadataImage) (image instanceof MetadataImage ? image : valueOf(image, "metadataImage"));
    }

    private static boolean hasTiedAssignors(Object group) {
        return List.copyOf(((Map<?, ?>) valueOf(group, "serverAssignors")).values()).equals(List.of(1, 1));
    }

    private static boolean haveSame(String getter, Object left, Object right) {
        return call(left, getter).equals(call(right, getter));
    }
}
