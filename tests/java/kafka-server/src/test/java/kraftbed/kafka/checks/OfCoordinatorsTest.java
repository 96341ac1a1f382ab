package kraftbed.kafka.checks;

import static kraftbed.kafka.checks.Invocations.of;
import static kraftbed.kafka.common.release.Internals.valueOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kafka.coordinator.group.ListenerAdapter;
import kraftbed.kafka.findings.OfCoordinatorLoads;
import kraftbed.kafka.findings.OfGroups;
import kraftbed.kafka.findings.OfStaticMembers;
import kraftbed.kafka.findings.OfStreams;
import kraftbed.kafka.findings.OfTransactions;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidCommitOffsetSizeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.group.classic.ClassicGroup;
import org.apache.kafka.coordinator.group.classic.ClassicGroupState;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup;
import org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroupMember;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** Each workaround acts under its defect's condition, and not next to that condition. Records stand in for Kafka. */
class OfCoordinatorsTest {
    private static final Uuid TOPIC = new Uuid(1, 1);

    private final FakeRun run = new FakeRun();
    private final LogContext log = new LogContext();
    private final ConsumerGroup group = new ConsumerGroup(log, new SnapshotRegistry(log), "group");

    @Test
    void onlyALargeCommitGetsTheErrorForItsSize() throws Throwable {
        record Write(String name) { }
        new FakeRun().flags.add("name_large_commit");
        var large = of(() -> null, new Write("commit-offset"), new RecordTooLargeException());
        for (var call : List.of(large, of(() -> null, new Write("commit-offset"), new IllegalStateException()),
            of(() -> null, new Write("classic-group-sync"), new RecordTooLargeException()))) {
            OfGroups.completeWrite(call);
            assertEquals(call == large, call.arguments()[0] instanceof InvalidCommitOffsetSizeException);
        }
    }

    @Test
    void aDowngradeGetsOnlyTheRebalanceThatKafkaOmitsOnPurpose() throws Throwable {
        record Coordinator(Map<String, ClassicGroup> groups) {
            void prepareRebalance(ClassicGroup classic, String reason) {
                classic.transitionTo(ClassicGroupState.PREPARING_REBALANCE);
            }
        }
        run.flags.add("rebalance_at_downgrade");
        var classic = new ClassicGroup(log, "group", ClassicGroupState.STABLE, Time.SYSTEM);
        var coordinator = new Coordinator(Map.of("group", classic));
        var member = new ConsumerGroupMember.Builder("member").setInstanceId("instance").build();
        var changed = new ConsumerGroupMember.Builder(member).setSubscribedTopicNames(List.of("other")).build();
        group.updateMember(member);
        OfStaticMembers.convertToClassicGroup(of(() -> null, coordinator, group, Set.of(member), null, false));
        OfStaticMembers.convertToClassicGroup(of(() -> null, coordinator, group, Set.of(), member, true));
        OfStaticMembers.convertToClassicGroup(of(() -> null, coordinator, group, Set.of(), changed, false));
        assertEquals(ClassicGroupState.STABLE, classic.currentState());
        OfStaticMembers.convertToClassicGroup(of(() -> null, coordinator, group, Set.of(), member, false));
        assertEquals(ClassicGroupState.PREPARING_REBALANCE, classic.currentState());
    }

    @Test
    void aPartitionWithTwoOwnersIsFreeWhenBothHaveReleasedIt() throws Throwable {
        run.flags.add("skip_stale_owners");
        group.updateMember(owner("stale", 2));
        OfCoordinatorLoads.load(of(() -> {
            OfCoordinatorLoads.replay(of(() -> null, null, 7L, -1L, (short) -1, null));
            assertEquals(2, epochAfter(() -> group.updateMember(owner("stopped", -2))));
            for (String member : List.of("stale", "stopped")) {
                // The kit is not at work here, so the test changes the members as Kafka does before the hook.
                ((Map<?, ?>) valueOf(group, "members")).remove(member);
                assertEquals(member.equals("stale") ? -2 : -1, epochAfter(() -> { }));
            }
            return null;
        }, null));
        assertEquals(List.of("compacted_assignments_stop_loading"), run.findings);
    }

    @Test
    void aSecondOwnerFailsTheLoadOfALogWithoutGaps() {
        run.flags.add("skip_stale_owners");
        group.updateMember(owner("first", 2));
        assertThrows(IllegalStateException.class, () -> OfCoordinatorLoads.load(of(() -> {
            OfCoordinatorLoads.replay(of(() -> null, null, 0L, -1L, (short) -1, null));
            return epochAfter(() -> group.updateMember(owner("second", 2)));
        }, null)));
    }

    @Test
    void aWatermarkCanMoveIntoAGapOnlyAmongTheLoadedRecords() throws Throwable {
        record Coordinator(String tp, SnapshotRegistry snapshotRegistry) { }
        var coordinator = new Coordinator("offsets-0", new SnapshotRegistry(log));
        List.of(1L, 3L).forEach(coordinator.snapshotRegistry::idempotentCreateSnapshot);
        // Compaction has removed the record at offset 1.
        OfCoordinatorLoads.load(of(() -> {
            OfCoordinatorLoads.replay(of(() -> null, null, 0L, -1L, (short) -1, null));
            OfCoordinatorLoads.commit(of(() -> null, coordinator, 1L));
            return OfCoordinatorLoads.replay(of(() -> null, null, 2L, -1L, (short) -1, null));
        }, null));
        for (long watermark = 1; watermark <= 4; watermark++) {
            OfCoordinatorLoads.commit(of(() -> null, coordinator, watermark));
            assertEquals(watermark == 2, OfCoordinatorLoads.hasWatermarkInGap(), "at " + watermark);
        }
    }

    @Test
    void aFixedReleaseMustRetireTheListenerOfAFormerLeaderItself() throws Throwable {
        record Partition(Option<Integer> leaderReplicaIdOpt) { }
        run.flags.add("ignore_follower_watermark");
        var early = new ListenerAdapter((partition, offset) -> { });
        var late = new ListenerAdapter((partition, offset) -> { });
        var follower = new Partition(Option.apply(run.id() + 1));
        OfCoordinatorLoads.addListener(of(() -> true, new Partition(Option.apply(run.id())), early));
        OfCoordinatorLoads.becomeFollower(of(() -> null, follower));
        OfCoordinatorLoads.addListener(of(() -> true, follower, late));
        assertEquals("taken", OfCoordinatorLoads.onHighWatermarkUpdated(of(() -> "taken", early.listener())));
        assertNull(OfCoordinatorLoads.onHighWatermarkUpdated(of(() -> "taken", late.listener())));
    }

    @Test
    void tasksAreRepeatedOnlyForAMemberThatReportsOtherTasks() throws Throwable {
        run.flags.add("repeat_streams_tasks");
        var assigned = List.of(new TaskIds().setSubtopologyId("0").setPartitions(List.of(0)));
        assertNull(tasksInResponse(1, null, assigned));
        assertNull(tasksInResponse(1, assigned, assigned));
        assertNull(tasksInResponse(0, List.of(), assigned));
        assertEquals(assigned, tasksInResponse(1, List.of(), assigned));
    }

    @Test
    void aSecondElectionIsSkippedOnlyAfterASnapshot() throws Throwable {
        record Loaded(int coordinatorEpoch) { }
        record Manager(Object transactionMetadataCache) { }
        record Coordinator(Manager txnManager) { }
        run.flags.add("skip_second_election");
        var coordinator = new Coordinator(new Manager(CollectionConverters.asScala(Map.of(0, new Loaded(5)))));
        var creation = new TopicRecord().setName(Topic.TRANSACTION_STATE_TOPIC_NAME).setTopicId(TOPIC);
        var first = new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
        first.replay(creation);
        var second = new MetadataDelta.Builder().setImage(first.apply(MetadataProvenance.EMPTY)).build();
        second.getOrCreateTopicsDelta();
        OfTransactions.updateCoordinator(of(() -> null, null, null, second));
        assertEquals("elected", OfTransactions.onElection(of(() -> "elected", coordinator, 0, 5)));
        second.replay(creation);
        assertEquals("elected", OfTransactions.onElection(of(() -> "elected", coordinator, 0, 6)));
        assertNull(OfTransactions.onElection(of(() -> "elected", coordinator, 0, 5)));
    }

    @Test
    void onlyAPartitionWithoutALeaderKeepsItsMarker() throws Throwable {
        record Cache(MetadataImage currentImage) { }
        run.flags.add("await_leader");
        var delta = new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
        delta.replay(new TopicRecord().setName("topic").setTopicId(TOPIC));
        delta.replay(new RegisterBrokerRecord().setBrokerId(1));
        delta.replay(new PartitionRecord().setTopicId(TOPIC).setPartitionId(0).setLeader(-1));
        delta.replay(new PartitionRecord().setTopicId(TOPIC).setPartitionId(1).setLeader(1));
        var cache = new Cache(delta.apply(MetadataProvenance.EMPTY));
        for (int partition = 0; partition < 3; partition++) {
            assertEquals(partition == 0 ? Optional.of(org.apache.kafka.common.Node.noNode()) : Optional.empty(),
                OfTransactions.getPartitionLeaderEndpoint(of(Optional::empty, cache, "topic", partition)));
        }
    }

    private int epochAfter(Runnable change) throws Throwable {
        OfCoordinatorLoads.changeOwners(of(() -> {
            change.run();
            return null;
        }, group));
        return group.currentPartitionEpoch(TOPIC, 0);
    }

    private static ConsumerGroupMember owner(String id, int epoch) {
        return new ConsumerGroupMember.Builder(id).setMemberEpoch(epoch)
            .setAssignedPartitions(Map.of(TOPIC, Map.of(0, 0))).build();
    }

    /** Kafka's own response has no tasks. */
    private static List<?> tasksInResponse(int epoch, List<TaskIds> reported, List<TaskIds> assigned) throws Throwable {
        record Tasks(List<?> activeTasksWithEpochs, List<?> standbyTasks, List<?> warmupTasks) { }
        record Member(Tasks assignedTasks) { }
        record Response(StreamsGroupHeartbeatResponseData data) { }
        record Result(Response response) { }
        record Coordinator(Map<String, Member> members) {
            Object streamsGroup(String id) {
                return this;
            }

            Object createStreamsGroupHeartbeatResponseTaskIds(Object tasks) {
                return tasks;
            }

            Object createStreamsGroupHeartbeatResponseTaskIdsFromEpochs(Object tasks) {
                return tasks;
            }
        }
        var coordinator = new Coordinator(Map.of("member", new Member(new Tasks(assigned, List.of(), List.of()))));
        var request = new StreamsGroupHeartbeatRequestData().setMemberId("member").setMemberEpoch(epoch)
            .setActiveTasks(reported).setStandbyTasks(List.of()).setWarmupTasks(List.of());
        var response = new StreamsGroupHeartbeatResponseData();
        OfStreams.onHeartbeat(of(() -> new Result(new Response(response)), coordinator, null, request));
        return response.activeTasks();
    }
}
