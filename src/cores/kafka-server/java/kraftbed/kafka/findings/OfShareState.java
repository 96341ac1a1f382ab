package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.LATE_INITIALIZATION_RESETS_SHARE_STATE;
import static kraftbed.kafka.common.findings.Finding.RETRY_IN_NEW_EPOCH_RESETS_SHARE_STATE;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;

/** The workarounds for findings in which a second initialization resets the state of a share partition. */
public final class OfShareState {
    private static final long NO_START_OFFSET = -1;

    /** The epochs in which a group coordinator has made a request while it awaited the result of an earlier one. */
    private final Set<Retry> retries = new HashSet<>();

    private record Key(Object group, Object topic, Object partition) { }

    private record Retry(Key key, Object epoch) { }

    private OfShareState() { }

    /** The arguments begin with the group and its epoch. */
    @Around(value = "org.apache.kafka.coordinator.group.GroupMetadataManager"
        + ".maybeCreateInitializeShareGroupStateRequest", isOptional = true)
    public static Object requestInitialization(Invocation call) throws Throwable {
        var request = (Optional<?>) call.proceed();
        Object group = call.arguments()[0];
        Object known = ((Map<?, ?>) valueOf(call.receiver(), "shareGroupStatePartitionMetadata")).get(group);
        if (request.isPresent() && known != null) {
            ((Map<?, ?>) valueOf(known, "initializingTopics")).forEach((topic, open) ->
                ((Set<?>) valueOf(open, "partitions")).forEach(partition ->
                    ofRun().retries.add(new Retry(new Key(group, topic, partition), call.arguments()[1]))));
        }
        return request;
    }

    /** A request without a start offset changes nothing if it has the stored epoch, or if it is such a retry. */
    @Around(value = "org.apache.kafka.coordinator.share.ShareCoordinatorShard.initializeState", isOptional = true)
    public static Object initializeState(Invocation call) throws Throwable {
        Object result = call.proceed();
        Object request = call.arguments()[0];
        Object topic = ((List<?>) call(request, "topics")).get(0);
        Object partition = ((List<?>) call(topic, "partitions")).get(0);
        Key key = new Key(call(request, "groupId"), call(topic, "topicId"), call(partition, "partition"));
        Object epoch = call(partition, "stateEpoch");
        Object storedEpoch = ((Map<?, ?>) valueOf(call.receiver(), "shareStateMap")).entrySet().stream()
            .filter(it -> key.equals(keyOf(it.getKey()))).map(it -> call(it.getValue(), "stateEpoch")).findAny()
            .orElse(null);
        boolean resets = storedEpoch != null && (long) call(partition, "startOffset") == NO_START_OFFSET
            && !((List<?>) valueOf(result, "records")).isEmpty();
        String harm = "reset the state of a share partition";
        if (resets && (epoch.equals(storedEpoch) ? LATE_INITIALIZATION_RESETS_SHARE_STATE.acts(harm)
            : ofRun().retries.contains(new Retry(key, epoch)) && RETRY_IN_NEW_EPOCH_RESETS_SHARE_STATE.acts(harm))) {
            set(result, "records", List.of());
        }
        return result;
    }

    private static Key keyOf(Object stored) {
        return new Key(call(stored, "groupId"), call(stored, "topicId"), call(stored, "partition"));
    }

    private static OfShareState ofRun() {
        return Node.current().shared(OfShareState.class, OfShareState::new);
    }
}
