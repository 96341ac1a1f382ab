package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.checks.Traffic;
import kraftbed.kafka.common.story.Remarks;
import kraftbed.kafka.events.Event;
import kraftbed.kafka.findings.Thrown;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.ShareGroups;
import kraftbed.kafka.settings.Times;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.internals.Topic;

/**
 * After the faults, one client waits until the cluster has recovered and its features work, and then reads all replicas
 * and offsets. An attempt that runs out of time is repeated.
 */
final class FinalCheck {
    /** Longer than the backoffs of Kafka's clients. */
    private static final Duration QUIET = Duration.ofMillis(1200);

    private final Node machine;
    private final Run run;
    private final Operator operator;
    private final Admin admin;
    private final Supplier<RecordWriter> writer;
    private final FinalReads reads;
    private final Map<String, Integer> partitionCounts = new TreeMap<>();
    private FeatureChecks features;
    private long deadline;
    private Long metadataEnd;
    private Member newcomer;
    /** The true time at which all replicas had been read. */
    private Long readMs;

    FinalCheck(Node machine, Operator operator, Supplier<RecordWriter> writer) {
        this.machine = machine;
        this.operator = operator;
        this.writer = writer;
        run = Run.of(machine);
        admin = operator.admin;
        reads = new FinalReads(machine, admin, writer);
    }

    void run(Duration timeout) throws Exception {
        // It gives up with its own reason, before it is interrupted.
        deadline = System.nanoTime() + timeout.toNanos() / 2;
        await(this::laggingServer);
        await(this::unhealthyPartition);
        await(operator::missingChange);
        features = features == null ? new FeatureChecks(machine, operator, writer) : features;
        await(features::brokenFeature);
        await(this::unsettledGroup);
        await(this::idleNewcomer);
        if (readMs == null) {
            await(() -> reads.unreadReplica(this::giveUpIfLate));
            readMs = Timeline.nowMs();
        }
        await(this::unstableOffset);
        if (ShareGroups.areOn(machine)) {
            await(this::unsharedRecord);
        }
        await(this::repeatedRequest);
        await(this::starvedMember);
        await(() -> writer.get().lostMemory());
    }

    private String repeatedRequest() throws InterruptedException {
        Traffic.of(machine).beginRest();
        Thread.sleep(QUIET.toMillis());
        return Traffic.of(machine).repeatedRequest();
    }

    /** The function returns what is still wrong, or null. */
    private void await(Callable<String> problem) throws Exception {
        run.suspects = List.of();
        for (String found = attempt(problem); found != null; found = attempt(problem)) {
            String reason = found;
            machine.log("INFO", () -> "the final check waits: " + reason);
            giveUpIfLate(found);
            Thread.sleep(machine.electionTimeout().toMillis());
        }
    }

    /** The result of the function, or the error that Kafka has given to it. */
    static String attempt(Callable<String> problem) throws Exception {
        try {
            return problem.call();
        } catch (InterruptException e) {
            throw e;
        } catch (ExecutionException | KafkaException e) {
            return Thrown.innermost(e).toString();
        }
    }

    private void giveUpIfLate(String reason) throws TimeoutException {
        if (System.nanoTime() - deadline > 0) {
            Remarks.onUnserved(run.suspects);
            throw new TimeoutException(reason);
        }
    }

    private String laggingServer() throws ExecutionException, InterruptedException {
        QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
        metadataEnd = metadataEnd == null ? quorum.highWatermark() : metadataEnd;
        List<Integer> behind = new ArrayList<>(machine.voters());
        behind.addAll(machine.observers());
        behind.removeAll(Stream.concat(quorum.voters().stream(), quorum.observers().stream())
            .filter(it -> it.logEndOffset() >= metadataEnd).map(QuorumInfo.ReplicaState::replicaId).toList());
        return behind.isEmpty() ? null : run.about("the metadata of the nodes " + behind + " end before " + metadataEnd,
            Subject.instance(behind.get(0)));
    }

    private String unhealthyPartition() throws ExecutionException, InterruptedException {
        Set<String> names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
        partitionCounts.keySet().retainAll(names);
        for (TopicDescription topic : new TreeMap<>(admin.describeTopics(names).allTopicNames().get()).values()) {
            partitionCounts.put(topic.name(), topic.partitions().size());
            // A request that has timed out may have added a partition.
            run.topics.computeIfPresent(topic.name(), (name, known) -> Math.max(known, topic.partitions().size()));
            for (TopicPartitionInfo partition : topic.partitions()) {
                String name = topic.name() + "-" + partition.partition();
                if (partition.leader() == null || partition.leader().isEmpty()) {
                    return run.about(name + " has no leader", Subject.partition(name));
                } else if (partition.isr().size() < partition.replicas().size()) {
                    return run.about("of the replicas " + ids(partition.replicas()) + " of " + name + ", only "
                        + ids(partition.isr()) + " are in sync", Subject.partition(name));
                }
            }
        }
        Set<TopicPartition> moving = admin.listPartitionReassignments().reassignments().get().keySet();
        return moving.isEmpty() ? null : run.about("the reassignment of " + moving + " does not end",
            Subject.partition(moving.iterator().next()));
    }

    private String unsettledGroup() throws ExecutionException, InterruptedException {
        for (Group group : List.copyOf(run.models.values())) {
            String problem = group.unsettled(partitionCounts);
            if (problem != null) {
                // A late request may have changed a topic, which this call notes for the next attempt.
                unhealthyPartition();
                return run.about(problem, Subject.group(group.name));
            }
        }
        return null;
    }

    /** If the readers have a partition to spare, a further member must get one. */
    private String idleNewcomer() {
        Group readers = run.models.get(Committer.READERS);
        int spare = run.topics.get(Run.NUMBERS) - readers.members.size();
        if (newcomer == null && !readers.members.isEmpty() && spare > 0) {
            newcomer = new Committer(machine, readers.name, "newcomer");
            newcomer.start();
        }
        return newcomer == null || newcomer.hasPartition() || spare < 0 || readers.isFull()
            || readers.mayStayUnsettled() ? null
            : run.about("a new member of the group " + readers.name + " gets no partition: "
                + readers.members.values(), Subject.group(readers.name));
    }

    private String starvedMember() {
        return run.models.values().stream().map(it -> it.starvedMember(readMs)).filter(Objects::nonNull).findFirst()
            .orElse(null);
    }

    /** Fetches the offsets of all groups. Only now, because a coordinator that is cut off may answer with old ones. */
    private String unstableOffset() throws ExecutionException, InterruptedException {
        var options = new ListConsumerGroupOffsetsOptions().requireStable(true);
        var wanted = new ListConsumerGroupOffsetsSpec().topicPartitions(run.partitionsOf(Run.NUMBERS));
        for (String group : List.copyOf(run.groups)) {
            long id = run.nextId();
            new Event("fetching").with("fetch", id).report();
            Map<TopicPartition, OffsetAndMetadata> found =
                admin.listConsumerGroupOffsets(Map.of(group, wanted), options).partitionsToOffsetAndMetadata().get();
            for (TopicPartition partition : wanted.topicPartitions()) {
                // The admin client leaves out a partition with an error, and has null for one without an offset.
                if (!found.containsKey(partition) && reads.isHangExcused(partitionOf(group))) {
                    continue;
                } else if (!found.containsKey(partition)) {
                    return run.about("the offset of " + partition + " in " + group
                        + " is not stable: a transaction may hang", Subject.group(group), Subject.partition(partition));
                }
                OffsetAndMetadata offset = found.get(partition);
                if (offset == null && mayHaveExpired(new Run.Register(group, partition))) {
                    continue;
                }
                new Event("fetched").with("fetch", id).with("group", group).with("partition", partition)
                    .with("offset", offset == null ? null : offset.offset()).report();
            }
        }
        return null;
    }

    /** The groups with members keep their offsets. */
    private boolean mayHaveExpired(Run.Register offset) {
        long ageMs = System.currentTimeMillis() - run.committedMs.getOrDefault(offset, Long.MAX_VALUE);
        return machine.isOn("short_expiry") && !run.models.containsKey(offset.group())
            && ageMs >= Times.OFFSETS_RETENTION.toMillis();
    }

    private String unsharedRecord() {
        return reads.numbers.stream()
            .filter(it -> !run.shared.contains(it) && !Sharer.mayMiss(machine, it))
            .map(place -> run.about("the share group does not get " + place, Subject.partition(place.partition())))
            .findFirst().orElse(null);
    }

    private TopicPartition partitionOf(String group) {
        return Configuration.partitionFor(machine, Topic.GROUP_METADATA_TOPIC_NAME, group);
    }

    static List<Integer> ids(List<org.apache.kafka.common.Node> nodes) {
        return nodes.stream().map(org.apache.kafka.common.Node::id).toList();
    }
}
