package kraftbed.kafka.findings;

import static kraftbed.kafka.common.findings.Finding.SHARE_OFFSET_DELETION_LOSES_TOPIC_NAME;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.apache.kafka.common.Uuid;

/** The workaround for a topic that is deleted while a share group's offsets for that topic are deleted. */
public final class OfShareOffsets {
    private static final String PACKAGE = "org.apache.kafka.coordinator.group.";
    /** The topics whose offsets this machine has begun to delete. */
    private static final Map<Uuid, String> NAMES = new HashMap<>();

    private OfShareOffsets() { }

    @Around(value = PACKAGE + "GroupMetadataManager.sharePartitionsEligibleForOffsetDeletion", isOptional = true)
    public static Object beginDeletion(Invocation call) throws Throwable {
        var topics = (List<?>) call.proceed();
        for (Object topic : topics) {
            var id = (Uuid) valueOf(topic, "topicId");
            NAMES.put(id, OfGroups.metadataOf(call.receiver()).topics().getTopic(id).name());
        }
        return topics;
    }

    @Around(value = PACKAGE + "GroupCoordinatorService.handleDeleteShareGroupOffsetStateResult", isOptional = true)
    public static Object endDeletion(Invocation call) throws Throwable {
        return ((CompletableFuture<?>) call.proceed()).thenApply(response -> {
            for (Object topic : (List<?>) valueOf(response, "responses")) {
                var id = (Uuid) valueOf(topic, "topicId");
                if (valueOf(topic, "topicName") == null
                    && OfGroups.metadataOf(call.receiver()).topics().getTopic(id) == null
                    && SHARE_OFFSET_DELETION_LOSES_TOPIC_NAME.acts("answer without the name of a deleted topic")) {
                    set(topic, "topicName", NAMES.get(id));
                }
            }
            return response;
        });
    }
}
