package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.ACKNOWLEDGEMENT_GOES_TO_FORMER_LEADER;
import static kraftbed.kafka.common.findings.Finding.COMPACTED_SHARE_GROUP_STOPS_LOADING;
import static kraftbed.kafka.common.findings.Finding.GAP_IN_SHARE_STATE_IS_SKIPPED;
import static kraftbed.kafka.common.findings.Finding.LARGE_BATCH_STOPS_SHARE_GROUP;
import static kraftbed.kafka.common.findings.Finding.LOADED_SHARE_MEMBER_HAS_NO_SESSION;
import static kraftbed.kafka.common.findings.Finding.REJOINING_MEMBER_IS_FENCED;
import static kraftbed.kafka.common.findings.Finding.SHARE_STATE_REQUEST_IS_NOT_RETRIED;
import static kraftbed.kafka.common.findings.Finding.UNSTARTED_SHARE_CONSUMER_FAILS_TO_CLOSE;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedMemberEpochException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.coordinator.group.Group;

/** The workarounds for findings in the share groups of 4.0 and 4.1, which later releases have fixed. */
public final class OfSharePreviews {
    private static final String COORDINATOR = "org.apache.kafka.coordinator.group.GroupMetadataManager.";
    private static final String CONSUMER = "org.apache.kafka.clients.consumer.internals.ShareConsumerImpl.";
    private static final String REQUESTS = "org.apache.kafka.clients.consumer.internals.ShareConsumeRequestManager.";
    /** The delivery state of a record that the group is still to get. */
    private static final byte AVAILABLE = 0;

    private OfSharePreviews() { }

    @Around(value = "org.apache.kafka.server.share.persister.PersisterStateManager$PersisterStateManagerHandler"
        + ".onComplete", isOptional = true)
    public static Object onStateResponse(Invocation call) throws Throwable {
        return !Release.isAtLeast(4, 2) && retries(call.receiver(), (ClientResponse) call.arguments()[0]) ? null
            : call.proceed();
    }

    /** After a disconnect, makes the handler back off, look for the coordinator, and send its request again. */
    public static boolean retries(Object handler, ClientResponse response) {
        boolean retries = response.wasDisconnected()
            && SHARE_STATE_REQUEST_IS_NOT_RETRIED.acts("give up a request to the share coordinator");
        if (retries) {
            call(handler, "handleFindCoordinatorResponse", new ClientResponse(response.requestHeader(), null,
                response.destination(), 0, 0, false, null, null,
                FindCoordinatorResponse.prepareErrorResponse(Errors.COORDINATOR_NOT_AVAILABLE, List.of(""))));
        }
        return retries;
    }

    @Around(value = {CONSUMER + "sendAcknowledgementsAndLeaveGroup", CONSUMER + "stopFindCoordinatorOnClose",
        CONSUMER + "handleCompletedAcknowledgements"}, isOptional = true)
    public static Object close(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (NullPointerException e) {
            if (valueOf(call.receiver(), "applicationEventHandler") == null
                && UNSTARTED_SHARE_CONSUMER_FAILS_TO_CLOSE.acts("use parts that a failed constructor has not made")) {
                return null;
            }
            throw e;
        }
    }

    @Around(COORDINATOR + "onLoaded")
    public static Object onLoaded(Invocation call) throws Throwable {
        if (!Release.isAtLeast(4, 1)) {
            startSessions(call.receiver());
        }
        return call.proceed();
    }

    public static void startSessions(Object coordinator) {
        ((Map<?, ?>) valueOf(coordinator, "groups")).forEach((id, group) -> {
            if (((Group) group).type() == Group.GroupType.SHARE) {
                for (Object member : ((Map<?, ?>) valueOf(group, "members")).keySet()) {
                    if (LOADED_SHARE_MEMBER_HAS_NO_SESSION.acts("load a member of a share group without a session")) {
                        call(coordinator, "scheduleShareGroupSessionTimeout", id, member);
                    }
                }
            }
        });
    }

    /** Creates the group and the member that a record needs. Returns false for a tombstone with nothing to delete. */
    public static boolean prepareReplay(Object coordinator, Object key, Object value) {
        String type = key.getClass().getSimpleName();
        if (!type.startsWith("ShareGroup") || value != null && type.matches("ShareGroup(Member)?MetadataKey")) {
            return true;
        }
        Object group = OfGroups.groupOf(coordinator, valueOf(key, "groupId"));
        Object member = type.matches("ShareGroup(Current)?Member.*") ? valueOf(key, "memberId") : null;
        if (group != null && (member == null || ((Map<?, ?>) valueOf(group, "members")).containsKey(member))
            || !COMPACTED_SHARE_GROUP_STOPS_LOADING.acts("fail to load a compacted share group")) {
            return true;
        }
        if (value != null) {
            group = call(coordinator, "getOrMaybeCreatePersistedShareGroup", valueOf(key, "groupId"), true);
            if (member != null) {
                call(group, "updateMember", call(group, "getOrMaybeCreateMember", member, true));
            }
        }
        return value != null;
    }

    @Around(value = "org.apache.kafka.server.share.persister.DefaultStatePersister.readState", isOptional = true)
    public static Object readState(Invocation call) throws Throwable {
        var read = (CompletableFuture<?>) call.proceed();
        return Release.isAtLeast(4, 1) ? read : read.thenApply(result -> {
            for (Object topic : (List<?>) valueOf(result, "topicsData")) {
                ((List<?>) valueOf(topic, "partitions")).forEach(OfSharePreviews::fillGaps);
            }
            return result;
        });
    }

    /** Makes the records between the start offset and the stored batches available. */
    public static void fillGaps(Object partition) {
        List<Object> batches = new ArrayList<>();
        long next = (long) valueOf(partition, "startOffset");
        for (Object batch : (List<?>) valueOf(partition, "stateBatches")) {
            long first = (long) valueOf(batch, "firstOffset");
            if (0 <= next && next < first && GAP_IN_SHARE_STATE_IS_SKIPPED.acts("skip records of a share group")) {
                batches.add(availableBatch(batch.getClass(), next, first - 1));
            }
            batches.add(batch);
            next = (long) valueOf(batch, "lastOffset") + 1;
        }
        set(partition, "stateBatches", batches);
    }

    @Around(value = {REQUESTS + "commitSync", REQUESTS + "commitAsync", REQUESTS + "acknowledgeOnClose"},
        isOptional = true)
    public static Object commit(Invocation call) throws Throwable {
        return Release.isAtLeast(4, 1) ? call.proceed() : commitAtLeaders(call);
    }

    /** Hides the partitions of a former leader only during the commit, because the next fetch must remove them. */
    public static Object commitAtLeaders(Invocation call) throws Throwable {
        var metadata = (Metadata) valueOf(call.receiver(), "metadata");
        Map<Object, Object> originals = new HashMap<>();
        ((Map<?, ?>) valueOf(call.receiver(), "sessionHandlers")).forEach((node, session) -> {
            var partitions = (Map<?, ?>) valueOf(session, "sessionPartitions");
            Map<?, ?> led = new LinkedHashMap<>(partitions);
            led.entrySet().removeIf(it -> ((Map<?, ?>) call.arguments()[0]).containsKey(it.getValue())
                && metadata.currentLeader((TopicPartition) it.getKey()).leader
                    .filter(leader -> !node.equals(leader.id())).isPresent()
                && ACKNOWLEDGEMENT_GOES_TO_FORMER_LEADER.acts("send acknowledgements to a former leader"));
            originals.put(session, partitions);
            set(session, "sessionPartitions", led);
        });
        try {
            return call.proceed();
        } finally {
            originals.forEach((session, partitions) -> set(session, "sessionPartitions", partitions));
        }
    }

    /** Only 4.0 has this method in this package. The method takes a ShareFetch request for an old Fetch request. */
    @Around(value = "org.apache.kafka.server.storage.log.FetchParams.hardMaxBytesLimit", isOptional = true)
    public static Object hasHardLimit(Invocation call) throws Throwable {
        return (boolean) call.proceed() && !((boolean) valueOf(call.receiver(), "shareFetchRequest")
            && LARGE_BATCH_STOPS_SHARE_GROUP.acts("give a share consumer no batch beyond the size of its fetch"));
    }

    /** Consumer groups have the same defect. The arguments begin with the member and the request's epoch. */
    @Around(value = {COORDINATOR + "throwIfShareGroupMemberEpochIsInvalid",
        COORDINATOR + "throwIfConsumerGroupMemberEpochIsInvalid"}, isOptional = true)
    public static Object checkEpoch(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (FencedMemberEpochException e) {
            if ((int) call.arguments()[1] == 0 && REJOINING_MEMBER_IS_FENCED.acts("fence a member that joins again")) {
                return null;
            }
            throw e;
        }
    }

    private static Object availableBatch(Class<?> type, long first, long last) {
        try {
            return type.getConstructor(long.class, long.class, byte.class, short.class)
                .newInstance(first, last, AVAILABLE, (short) 0);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the adapter needs the constructor of " + type.getName(), e);
        }
    }
}
