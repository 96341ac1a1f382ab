package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static kraftbed.kafka.common.release.Internals.set;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kraftbed.kafka.causes.Incident;
import kraftbed.kafka.causes.Leaders;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.common.findings.OfRenewals;
import kraftbed.kafka.findings.OfShareConsumers;
import kraftbed.kafka.findings.OfShareOffsets;
import kraftbed.kafka.findings.OfSharePreviews;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.internals.ShareSessionHandler;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.FencedMemberEpochException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.DeleteStateData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.coordinator.common.runtime.KRaftCoordinatorMetadataImage;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroupMember;
import org.apache.kafka.coordinator.group.modern.share.ShareGroup;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupMember;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.server.share.fetch.RecordState;
import org.apache.kafka.server.share.persister.PartitionFactory;
import org.apache.kafka.server.share.persister.PersisterStateBatch;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingSupplier;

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
            void handleFindCoordinatorResponse(ClientResponse response) {
                results.addAll(response.responseBody().errorCounts().keySet());
            }
        }
        run.flags.add("retry_state_request");
        Handler handler = new Handler(new ArrayList<>());
        OfSharePreviews.retries(handler, new ClientResponse(null, null, "1", 0, 0, false, null, null, null));
        assertEquals(List.of(), handler.results);
        OfSharePreviews.retries(handler, new ClientResponse(null, null, "1", 0, 0, true, null, null, null));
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

    @Test
    void onlyATombstoneOfAMissingSharerIsSkipped() {
        record Loading(Map<String, ShareGroup> groups) {
            ShareGroup getOrMaybeCreatePersistedShareGroup(String group, boolean creates) {
                return groups.computeIfAbsent(group, it -> new ShareGroup(new SnapshotRegistry(new LogContext()), it));
            }
        }
        run.flags.add("create_compacted_share_group");
        Loading loading = new Loading(new HashMap<>());
        var key = new ShareGroupCurrentMemberAssignmentKey().setGroupId("sharers").setMemberId("sharer");
        assertTrue(OfSharePreviews.prepareReplay(loading, new ConsumerGroupCurrentMemberAssignmentKey(), null));
        assertFalse(OfSharePreviews.prepareReplay(loading, key, null));
        assertTrue(OfSharePreviews.prepareReplay(loading, key, "an assignment"));
        assertTrue(OfSharePreviews.prepareReplay(loading, key, null));
        assertEquals(2, run.findings.size());
    }

    @Test
    void onlyRecordsWithoutAStateBecomeAvailable() {
        run.flags.add("fill_share_state");
        var first = new PersisterStateBatch(5, 6, RecordState.ARCHIVED.id(), (short) 1);
        var gap = new PersisterStateBatch(7, 8, RecordState.AVAILABLE.id(), (short) 0);
        var last = new PersisterStateBatch(9, 9, RecordState.ACKNOWLEDGED.id(), (short) 1);
        var partition = PartitionFactory.newPartitionAllData(0, 0, 5, Errors.NONE.code(), "", List.of(first, last));
        OfSharePreviews.fillGaps(partition);
        assertEquals(List.of(first, gap, last), partition.stateBatches());
    }

    @Test
    void onlyAFormerLeaderGetsNoAcknowledgements() throws Throwable {
        record Consumer(Metadata metadata, Map<Integer, ShareSessionHandler> sessionHandlers) {
            List<Integer> sizes() {
                return sessionHandlers.values().stream().map(it -> it.sessionPartitions().size()).toList();
            }
        }
        run.flags.add("acknowledge_at_leader");
        var consumer = new Consumer(new Metadata(1, 1, 1, new LogContext(), null) {
            @Override
            public LeaderAndEpoch currentLeader(TopicPartition partition) {
                return new LeaderAndEpoch(Optional.of(new Node(1, "node1", 9092)), Optional.empty());
            }
        }, new TreeMap<>());
        var partition = new TopicIdPartition(id, 0, "topic");
        for (int node : List.of(0, 1)) {
            var session = new ShareSessionHandler(new LogContext(), node, id);
            set(session, "sessionPartitions", new LinkedHashMap<>(Map.of(partition.topicPartition(), partition)));
            consumer.sessionHandlers.put(node, session);
        }
        assertEquals(List.of(0, 1),
            OfSharePreviews.commitAtLeaders(of(consumer::sizes, consumer, Map.of(partition, 1))));
        assertEquals(List.of(1, 1), consumer.sizes());
    }

    @Test
    void onlyAJoiningMemberEscapesFencing() throws Throwable {
        run.flags.add("accept_epoch_zero");
        ThrowingSupplier<?> fence = () -> {
            throw new FencedMemberEpochException("");
        };
        assertNull(OfSharePreviews.checkEpoch(of(fence, null, "member", 0)));
        assertThrows(FencedMemberEpochException.class, () -> OfSharePreviews.checkEpoch(of(fence, null, "member", 1)));
    }

    @Test
    void onlyAFormerShareCoordinatorMayDenyTheState() {
        run.flags.add("allow_denied_share_state");
        Leaders.onImage(Images.withTopic(image, Topic.SHARE_GROUP_STATE_TOPIC_NAME));
        assertFalse(mayAnswer(new ReadShareGroupStateRequestData(), Errors.INVALID_REQUEST));
        run.passMinute();
        run.id = 1;
        assertFalse(mayAnswer(new ShareFetchRequestData(), Errors.UNKNOWN_SERVER_ERROR));
        assertTrue(mayAnswer(new ReadShareGroupStateRequestData(), Errors.INVALID_REQUEST));
        run.nowMs += 500;
        assertTrue(mayAnswer(new ShareFetchRequestData(), Errors.UNKNOWN_SERVER_ERROR));
    }

    @Test
    void onlyAnUnstartedConsumerMayLackItsParts() throws Throwable {
        record Consumer(Object applicationEventHandler) { }
        run.flags.add("skip_missing_parts");
        ThrowingSupplier<?> step = () -> {
            throw new NullPointerException();
        };
        assertNull(OfSharePreviews.close(of(step, new Consumer(null))));
        assertThrows(NullPointerException.class, () -> OfSharePreviews.close(of(step, new Consumer("a handler"))));
    }

    @Test
    void onlyAConsumerWithoutAReaperSkipsItsLastEvents() throws Throwable {
        record Consumer(Object backgroundEventReaper) { }
        run.flags.add("skip_missing_reaper");
        ThrowingSupplier<?> step = () -> {
            throw new NullPointerException();
        };
        assertNull(OfShareConsumers.processLastEvents(of(step, new Consumer(null))));
        assertThrows(NullPointerException.class,
            () -> OfShareConsumers.processLastEvents(of(step, new Consumer("a reaper"))));
    }

    @Test
    void aRenewalSkipsOnlyThePartitionsWithoutABatch() throws Throwable {
        record Fetch(Map<String, String> batches) { }
        run.flags.add("skip_missing_batch");
        var results = Map.of("present", 1, "gone", 2);
        var call = of(() -> 0, new Fetch(Map.of("present", "a batch")), results);
        OfShareConsumers.renew(call);
        assertEquals(results, call.arguments()[0]);
        OfShareConsumers.renewPresentBatches(call);
        assertEquals(Map.of("present", 1), call.arguments()[0]);
    }

    @Test
    void onlyAShareFetchLosesItsHardLimit() throws Throwable {
        record Parameters(boolean shareFetchRequest) { }
        run.flags.add("fetch_one_batch");
        assertTrue((boolean) OfSharePreviews.hasHardLimit(of(() -> true, new Parameters(false))));
        assertFalse((boolean) OfSharePreviews.hasHardLimit(of(() -> true, new Parameters(true))));
    }

    @Test
    void onlyAShareFetchSkipsTheMetricOfANamelessTopic() throws Throwable {
        run.flags.add("skip_nameless_metric");
        assertNull(processShareFetchResponse(null));
        assertEquals("counted", processShareFetchResponse("topic"));
        assertEquals("counted", OfShareConsumers.countBytes(of(() -> "counted", null, null, false)));
    }

    @Test
    void onlyTheRenewalOfAnEarlierResponseIsReported() throws Throwable {
        record Commit(AtomicInteger remainingResults) { }
        record Result(Map<Long, AcknowledgeType> acknowledgements) { }
        run.flags.add("report_earlier_renewal");
        var renewal = new Result(Map.of(0L, AcknowledgeType.RENEW));
        for (boolean hasAsked : List.of(true, false)) {
            var commit = new Commit(new AtomicInteger(2));
            ThrowingSupplier<?> step = commit.remainingResults::decrementAndGet;
            OfRenewals.completeCommit(of(step, commit, null, renewal, null, hasAsked));
            var last = of(step, commit, null, renewal, null, false);
            OfRenewals.completeCommit(last);
            assertEquals(hasAsked, last.arguments()[3]);
        }
    }

    /** Has the name of Kafka's method. */
    private static Object processShareFetchResponse(String topic) throws Throwable {
        return OfShareConsumers.countBytes(of(() -> "counted", null, topic, false));
    }

    private boolean mayAnswer(ApiMessage request, Errors error) {
        Scope scope = Scope.of(new TopicPartition("topic", 0)).withGroup(Names.SHARERS);
        return Incident.ofResponse(request, error, scope, run.nowMs).isAllowed();
    }
}
