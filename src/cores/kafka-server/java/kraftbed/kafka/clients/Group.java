package kraftbed.kafka.clients;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Exemption;
import kraftbed.kafka.causes.Health;
import kraftbed.kafka.causes.Leaders;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.checks.Stalls;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Limit;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/**
 * The model of a consumer group: what each running member subscribes to, and what the member believes to own.
 *
 * <p>A group is <i>settled</i> if each subscribed partition has exactly one owner, which subscribes to the partition.
 * A group must settle, and its owners must get records, after the faults and in each long enough healthy time.
 */
final class Group {
    /** A client refreshes its metadata, and a broker its patterns, at least so often. */
    private static final long REFRESH_MS = 10_000;

    final String name;
    /** By the ids of their consumers. */
    final Map<Long, Seat> members = new TreeMap<>();

    private final Run run;
    private Map<String, Integer> topics = Map.of();
    /** The true time from which all members have polled steadily, and could know all subscribed topics. */
    private long calmSinceMs;
    private long settledMs;

    /** The state of one member. */
    static final class Seat {
        final int machine = Node.current().id();
        final String client;
        /** From the callback that assigns a partition to the one that takes it: the offset behind the last record. */
        final Map<TopicPartition, Long> owned = new TreeMap<>(RecordReader.BY_NAME);
        Subscription subscription;
        /** After the last poll. */
        Set<TopicPartition> assignment = Set.of();
        long polledMs = Timeline.nowMs();
        /** The last true time at which the member has got a record, or had none to get. */
        long servedMs = polledMs;

        Seat(String client) {
            this.client = client;
        }

        @Override
        public String toString() {
            return client + " subscribes to " + subscription + " and has "
                + assignment.stream().sorted(RecordReader.BY_NAME).toList();
        }
    }

    Group(Run run, String name) {
        this.run = run;
        this.name = name;
    }

    /** A member has come or gone, or has changed its subscription. */
    void onChange() {
        boolean waitsForBroker =
            members.values().stream().anyMatch(it -> it.subscription.kind() == Subscription.Kind.PATTERN_OF_BROKER);
        calmSinceMs = Math.max(calmSinceMs, Timeline.nowMs() + (waitsForBroker ? REFRESH_MS : 0));
    }

    void onAssigned(Seat member, TopicPartition partition) {
        for (Seat other : List.copyOf(members.values())) {
            Client.HAS_ONE_OWNER.check(other == member || !other.owned.containsKey(partition)
                || Exemption.SECOND_OWNER.covers(Scope.of(partition).withGroup(name).withClient(other.client),
                    other.polledMs),
                "in the group %s, %s gets %s, which %s has not given up", Subject.group(name),
                Subject.client(member.client), partition, Subject.client(other.client));
        }
        member.owned.put(partition, null);
    }

    /** Judges the progress of the group. */
    void onPoll(Seat member, Set<TopicPartition> assignment, ConsumerRecords<String, String> records) {
        long nowMs = Timeline.nowMs();
        if (!members.values().stream().allMatch(Group::pollsSteadily)) {
            onChange();
        }
        member.polledMs = nowMs;
        member.assignment = assignment;
        records.forEach(it -> member.owned.replace(RecordReader.partitionOf(it), it.offset() + 1));
        TopicPartition behind = records.isEmpty() ? partitionBehind(member) : null;
        member.servedMs = behind == null ? nowMs : member.servedMs;
        Map<String, Integer> now = Leaders.partitionCounts();
        now.keySet().removeIf(topic -> members.values().stream().noneMatch(it -> it.subscription.has(topic)));
        calmSinceMs = now.equals(topics) ? calmSinceMs : nowMs + REFRESH_MS;
        topics = now;
        String problem = unsettled(topics);
        settledMs = problem == null ? nowMs : settledMs;
        Health health = Health.ofLast(Health.patienceMs());
        if (problem != null && settledMs < health.sinceMs() && canRebalance(health)) {
            Stalls.report("a rebalance", scope(), health, problem);
        } else if (member.servedMs < health.sinceMs() && canRebalance(health) && health.isAvailable(behind)) {
            Stalls.report("a read", Scope.of(behind).withClient(member.client), health, starvation(member, behind));
        }
    }

    /** Why the group is not settled with these numbers of partitions, or null. */
    String unsettled(Map<String, Integer> partitionCounts) {
        Map<TopicPartition, Integer> owners = new TreeMap<>(RecordReader.BY_NAME);
        Set<String> wrong = new TreeSet<>();
        for (Seat member : members.values()) {
            partitionCounts.forEach((topic, count) -> IntStream.range(0, member.subscription.has(topic) ? count : 0)
                .forEach(index -> owners.putIfAbsent(new TopicPartition(topic, index), 0)));
            for (TopicPartition partition : member.assignment) {
                owners.merge(partition, 1, Integer::sum);
                if (!member.subscription.has(partition.topic())) {
                    wrong.add("the owner of " + partition + " does not subscribe to it");
                } else if (partition.partition() >= partitionCounts.getOrDefault(partition.topic(), 0)) {
                    wrong.add(partition + " has an owner, and does not exist");
                }
            }
        }
        owners.values().removeIf(count -> count == 1);
        owners.forEach((partition, count) -> wrong.add(partition + " has " + count + " consumers"));
        long admitted = members.values().stream().filter(it -> !it.assignment.isEmpty()).count();
        if (Limit.CLASSIC_GROUP.isExceededBy(admitted) && Limit.CONSUMER_GROUP.isExceededBy(admitted)) {
            wrong.add("the group has more members than its limit");
        }
        return wrong.isEmpty() || mayStayUnsettled() ? null
            : "the group " + name + " does not settle: " + String.join(", ", wrong) + "; " + members.values();
    }

    /** A member that has had records to get since this true time, and has got none, in words, or null. */
    String starvedMember(long sinceMs) {
        for (Seat member : List.copyOf(members.values())) {
            TopicPartition behind = partitionBehind(member);
            if (behind != null && member.servedMs <= sinceMs) {
                return run.about(starvation(member, behind), Subject.client(member.client), Subject.partition(behind));
            }
        }
        return null;
    }

    boolean mayStayUnsettled() {
        return Exemption.UNSETTLED_GROUP.covers(scope());
    }

    /** Whether the coordinator may refuse one more member. */
    boolean isFull() {
        return Stream.of(Limit.CLASSIC_GROUP, Limit.CONSUMER_GROUP).anyMatch(it -> it.isExceededBy(members.size() + 1));
    }

    /** An own partition of which another consumer has got a later committed record, or null. */
    private TopicPartition partitionBehind(Seat member) {
        return new LinkedHashMap<>(member.owned).entrySet().stream()
            .filter(it -> it.getValue() != null && it.getValue() < run.readEnds.getOrDefault(it.getKey(), 0L))
            .map(Map.Entry::getKey).filter(it -> !Exemption.STARVED_MEMBER.covers(Scope.of(it).withGroup(name), 0))
            .findFirst().orElse(null);
    }

    private String starvation(Seat member, TopicPartition partition) {
        return member.client + " of the group " + name + " stays at offset " + member.owned.get(partition) + " of "
            + partition + ", which other consumers have read up to offset " + run.readEnds.get(partition);
    }

    private boolean canRebalance(Health health) {
        return calmSinceMs < health.sinceMs()
            && List.copyOf(members.values()).stream().allMatch(it -> health.serves(it.machine))
            && health.isAvailable(Configuration.partitionFor(Node.current(), Topic.GROUP_METADATA_TOPIC_NAME, name));
    }

    private static boolean pollsSteadily(Seat member) {
        return Timeline.nowMs() - member.polledMs < 3 * Node.current().electionTimeout().toMillis();
    }

    private Scope scope() {
        return Scope.NONE.withGroup(name);
    }
}
