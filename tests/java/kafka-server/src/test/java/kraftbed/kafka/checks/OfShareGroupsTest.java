package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kraftbed.kafka.findings.OfShareOffsets;
import kraftbed.kafka.findings.OfSharePreviews;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.DeleteStateData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.coordinator.common.runtime.KRaftCoordinatorMetadataImage;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroupMember;
import org.apache.kafka.coordinator.group.modern.share.ShareGroup;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupMember;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.junit.jupiter.api.Test;

/** Each workaround acts under its defect's condition, and not next to that condition. Records stand in for Kafka. */
class OfShareGroupsTest {
    private final FakeRun run = new FakeRun();
    private final MetadataImage image = Images.withTopic(MetadataImage.EMPTY, "topic");
    private final Uuid id = image.topics().getTopic("topic").id();

    private record Coordinator(KRaftCoordinatorMetadataImage metadataImage) {
        Coordinator(MetadataImage image) {
            this(new KRaftCoordinatorMetadataImage(image));
        }
    }

    @Test
    void onlyADeletedTopicGetsItsNameBack() throws Throwable {
        run.flags.add("restore_topic_name");
        var topic = new DeleteShareGroupOffsetsResponseTopic().setTopicId(id).setTopicName(null);
        var response =
            CompletableFuture.completedFuture(new DeleteShareGroupOffsetsResponseData().setResponses(List.of(topic)));
        OfShareOffsets.beginDeletion(of(() -> List.of(new DeleteStateData().setTopicId(id)), new Coordinator(image)));
        OfShareOffsets.endDeletion(of(() -> response, new Coordinator(image)));
        assertNull(topic.topicName());
        OfShareOffsets.endDeletion(of(() -> response, new Coordinator(MetadataImage.EMPTY)));
        assertEquals("topic", topic.topicName());
    }

    @Test
    void onlyADisconnectMakesTheShareCoordinatorUnavailable() {
        record Handler(List<Errors> results) {
            void findCoordinatorErrorResponse(Errors error, Exception cause) {
                results.add(error);
            }
        }
        run.flags.add("report_unavailable_coordinator");
        Handler handler = new Handler(new ArrayList<>());
        OfSharePreviews.failIfDisconnected(handler, new ClientResponse(null, null, "1", 0, 0, false, null, null, null));
        assertEquals(List.of(), handler.results);
        OfSharePreviews.failIfDisconnected(handler, new ClientResponse(null, null, "1", 0, 0, true, null, null, null));
        assertEquals(List.of(Errors.COORDINATOR_NOT_AVAILABLE), handler.results);
    }

    @Test
    void onlyTheMembersOfShareGroupsGetSessions() {
        record Loaded(Map<String, ?> groups, List<String> sessions) {
            void scheduleShareGroupSessionTimeout(String group, String member) {
                sessions.add(member);
            }
        }
        run.flags.add("start_share_sessions");
        var registry = new SnapshotRegistry(new LogContext());
        var sharers = new ShareGroup(registry, "sharers");
        sharers.updateMember(new ShareGroupMember.Builder("sharer").build());
        var readers = new ConsumerGroup(new LogContext(), registry, "readers");
        readers.updateMember(new ConsumerGroupMember.Builder("reader").build());
        Loaded loaded = new Loaded(Map.of("sharers", sharers, "readers", readers), new ArrayList<>());
        OfSharePreviews.startSessions(loaded);
        assertEquals(List.of("sharer"), loaded.sessions);
    }
}
