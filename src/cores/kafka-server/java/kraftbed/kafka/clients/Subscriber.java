package kraftbed.kafka.clients;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Exemption;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.checks.Calls;
import kraftbed.kafka.common.release.Release;
import kraftbed.kafka.events.Event;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Limit;
import kraftbed.kafka.settings.Settings;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * A member with a subscription, a kind of membership and a reset policy of its own. Each operation lets it join, or
 * change its subscription, or misbehave. It commits no offset of {@link Run#NUMBERS}, so its policy decides where it
 * begins in that topic.
 */
final class Subscriber extends Member {
    private static final long BEYOND_END = 1_000_000;

    private final String instance;
    private final Duration pollInterval;
    private Policy policy;
    /** The offsets below which other consumers had got records when this member joined, and the true time then. */
    private Map<TopicPartition, Long> earlierEnds;
    private long joinedMs;

    private enum Policy {
        EARLIEST("earliest"), LATEST("latest"), NONE("none"), BY_DURATION("by_duration:P400D");

        final String value;

        Policy(String value) {
            this.value = value;
        }
    }

    Subscriber(Node machine, int number) {
        super(machine, Names.SUBSCRIBERS);
        instance = "member" + machine.id() + "." + number;
        pollInterval = machine.electionTimeout().multipliedBy(4);
    }

    @Override
    void act() {
        if (run.isEnding) {
            return;
        } else if (reader == null) {
            enter();
            return;
        }
        switch (Run.below(8)) {
            case 0 -> leave(machine.electionTimeout().multipliedBy(Run.below(2)));
            case 1 -> dawdle();
            case 2 -> seekBeyondEnd();
            case 3 -> subscribe(Subscription.draw(run, drawKind(reader)));
            default -> subscribe(Subscription.draw(run, seat.subscription.kind()));
        }
    }

    @Override
    boolean goOn() {
        if (reader == null) {
            return false;
        }
        // The other topics delete records, and a reset may then skip more.
        reader.reportMove(seat.owned.keySet().stream().filter(it -> !isOfNumbers(it)).toList());
        try {
            ConsumerRecords<String, String> records = poll();
            records.records(Run.NUMBERS).forEach(this::checkStart);
            Map<TopicPartition, OffsetAndMetadata> offsets = offsetsOf(records, Sizes.drawMetadata());
            offsets.keySet().removeIf(Subscriber::isOfNumbers);
            if (!offsets.isEmpty() && !run.isEnding && Run.oneIn(4)) {
                reader.consumer.commitAsync(offsets, (sent, error) -> { });
            }
        } catch (InvalidOffsetException e) {
            Client.FOLLOWS_POLICY.check(policy == Policy.NONE, "%s has the policy %s, and gets %s",
                Subject.client(reader.name), policy.value, e);
            Calls.atRandom(reader.consumer).seekToBeginning(e.partitions());
        }
        return true;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        super.onPartitionsAssigned(partitions);
        partitions.stream().filter(Subscriber::isOfNumbers).sorted(RecordReader.BY_NAME).forEach(this::expectReset);
    }

    private void enter() {
        policy = Run.draw(Stream.of(Policy.values())
            .filter(it -> it != Policy.BY_DURATION || Release.isAtLeast(4, 0)).toList());
        earlierEnds = new HashMap<>(run.readEnds);
        joinedMs = Timeline.nowMs();
        Settings own = new Settings().require("auto.offset.reset", policy.value).require("enable.auto.commit", false)
            .require("max.poll.interval.ms", pollInterval.toMillis()).require("max.poll.records", 16 << Run.below(4))
            .require("metadata.max.age.ms", pollInterval.toMillis());
        if (Run.oneIn(3)) {
            own.require("client.rack", Configuration.rack(Run.draw(Configuration.brokers(machine))));
        }
        RecordReader joining = RecordReader.inGroup(machine, group.name, Run.oneIn(2) ? instance : null, own);
        if (policy == Policy.NONE) {
            Timeline.begin(Fact.NO_RESET_POLICY, Subject.client(joining.name));
        }
        join(joining, Subscription.draw(run, drawKind(joining)));
    }

    /** A broker resolves a group's patterns only every ten seconds, for which the final check must wait. */
    private static Subscription.Kind drawKind(RecordReader reader) {
        return !Run.oneIn(3) ? Subscription.Kind.NAMES
            : reader.hasConsumerProtocol && Run.oneIn(2) ? Subscription.Kind.PATTERN_OF_BROKER
            : Subscription.Kind.PATTERN_OF_CLIENT;
    }

    /** The interval counts from a moment within the last poll. */
    private void dawdle() {
        Duration pause = pollInterval.plus(machine.electionTimeout().multipliedBy(Run.below(4) - 2));
        if (pause.compareTo(pollInterval.dividedBy(2)) > 0) {
            Timeline.noteFor(Fact.SLOW_MEMBER, Subject.client(reader.name), pause.toMillis());
            Timeline.noteFor(Fact.SLOW_MEMBER, Subject.group(group.name), pause.toMillis());
        }
        Limit.POLL_INTERVAL.isReachedIf(pause.compareTo(pollInterval) >= 0);
        rest(pause);
    }

    private void seekBeyondEnd() {
        for (TopicPartition partition : List.copyOf(seat.owned.keySet())) {
            Calls.atRandom(reader.consumer).seek(partition, BEYOND_END);
            if (isOfNumbers(partition)) {
                expectReset(partition);
            }
        }
    }

    private void expectReset(TopicPartition partition) {
        Long start = policy == Policy.LATEST ? null : 0L;
        seat.owned.put(partition, start);
        new Event("moved").with("consumer", reader.id).with("partition", partition).with("offset", start).report();
    }

    private void checkStart(ConsumerRecord<String, String> record) {
        TopicPartition partition = RecordReader.partitionOf(record);
        Client.FOLLOWS_POLICY.check(policy != Policy.LATEST
            || record.offset() >= earlierEnds.getOrDefault(partition, 0L)
            || Exemption.OLD_END_OF_LOG.covers(Scope.of(partition), joinedMs),
            "%s has the policy latest, and gets offset %d of %s, which is older than this consumer",
            Subject.client(reader.name), record.offset(), Subject.partition(partition));
    }

    private static boolean isOfNumbers(TopicPartition partition) {
        return partition.topic().equals(Run.NUMBERS);
    }
}
