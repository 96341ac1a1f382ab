package kraftbed.kafka.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Exemption;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Names;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.checks.Calls;
import kraftbed.kafka.checks.Durability;
import kraftbed.kafka.checks.Traffic;
import kraftbed.kafka.common.release.Internals;
import kraftbed.kafka.events.Event;
import kraftbed.kafka.settings.Draws;
import kraftbed.kafka.settings.Limit;
import kraftbed.kafka.settings.Part;
import kraftbed.kafka.settings.Settings;
import kraftbed.kafka.settings.ShareGroups;
import kraftbed.kafka.settings.Times;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A member of a share group that reads {@link Run#NUMBERS}. The group gets each committed record, from 4.1 on no
 * aborted one, and does not get a record again after Kafka has confirmed its acknowledgement (KIP-932).
 */
final class Sharer extends Actor {
    /**
     * A consumer may have fetched a record again before it was acknowledged, and gets that copy within so many polls.
     */
    private static final int POLLS_AHEAD = 2;

    /**
     * For each partition: the times of this consumer's polls whose acknowledgements were confirmed, as ids of the run.
     */
    private final Map<TopicPartition, List<Long>> confirmedPolls = new HashMap<>();
    private ShareConsumer<String, String> consumer;
    private AnyCall anyCall;
    private long id;
    private boolean isExplicit;
    /** Whether a fetch gets so few records that the final check could not wait for all. */
    private boolean isSlow;

    Sharer(Node machine) {
        super(machine);
    }

    @Override
    void act() {
        if (consumer != null && Run.oneIn(8)) {
            consumer.unsubscribe();
            reset();
        } else if (consumer != null && Run.oneIn(3)) {
            List<String> others = Subscription.draw(run, Subscription.Kind.NAMES).topics();
            consumer.subscribe(Stream.concat(Stream.of(Run.NUMBERS), others.stream()).distinct().toList());
        } else if (consumer != null) {
            anyCall.on(consumer, List.of());
        }
    }

    @Override
    boolean goOn() {
        if (run.isEnding && isSlow) {
            reset();
        }
        if (consumer == null) {
            join();
        }
        if (run.isEnding) {
            Traffic.of(machine).watch("consumer" + id);
        }
        long began = run.nextId();
        List<ConsumerRecord<String, String>> finished = new ArrayList<>();
        for (ConsumerRecord<String, String> record : consumer.poll(machine.electionTimeout())) {
            boolean isFirst = record.topic().equals(Run.NUMBERS) && isFirstDelivery(record);
            AcknowledgeType type = !isExplicit ? AcknowledgeType.ACCEPT
                // With a small limit, some records fail at each delivery.
                : Limit.DELIVERIES.drawn().isPresent() && record.offset() % 8 == 0 ? AcknowledgeType.RELEASE
                : isFirst && Run.oneIn(3) ? Run.draw(List.of(AcknowledgeType.values())) : AcknowledgeType.ACCEPT;
            if (isExplicit) {
                consumer.acknowledge(record, type);
            }
            if (type == AcknowledgeType.ACCEPT || type == AcknowledgeType.REJECT) {
                finished.add(record);
            }
        }
        if (!finished.isEmpty() && Limit.DELIVERIES.drawn().isPresent() && !run.isEnding && Run.oneIn(16)) {
            Timeline.noteFor(Fact.SLOW_MEMBER, Subject.client("consumer" + id), Times.RECORD_LOCK.toMillis());
            Limit.RECORD_LOCK.isReachedIf(!Times.areDefault(machine));
            rest(Times.RECORD_LOCK.minusMillis(Run.below((int) machine.electionTimeout().toMillis() / 2)));
        }
        if (!finished.isEmpty() && !Run.oneIn(4)) {
            commit(finished, began);
        }
        return true;
    }

    @Override
    void reset() {
        ShareConsumer<String, String> leaving = consumer;
        consumer = null;
        confirmedPolls.clear();
        if (leaving != null) {
            try {
                leaving.close(machine.electionTimeout().multipliedBy(Run.below(3)));
            } catch (KafkaException e) {
                // Calls has judged the exception.
                machine.log("WARN", () -> "consumer " + id + " has not left its group: " + e);
            }
        }
    }

    /** Reports and checks the delivery. */
    private boolean isFirstDelivery(ConsumerRecord<String, String> record) {
        TopicPartition partition = RecordReader.partitionOf(record);
        new Event("moved").with("consumer", id).with("partition", partition).report();
        RecordReader.polled(id, partition, List.of(record)).with("uncommitted", ShareGroups.areEarlyAccess()).report();
        Run.Moment confirmed = run.finishedShares.get(Run.Place.of(record));
        long since = confirmed == null ? 0
            : confirmedPolls.getOrDefault(partition, List.of()).stream().filter(it -> it > confirmed.id()).count();
        Client.SHARES_ONCE.check(
            since < POLLS_AHEAD || Exemption.WRONG_SHARE.covers(scopeOf(partition), confirmed.ms()),
            "consumer %d gets offset %d of %s, whose acknowledgement was confirmed", id, record.offset(),
            Subject.partition(partition));
        int deliveries = (Short) ((Optional<?>) Internals.call(record, "deliveryCount")).orElseThrow();
        Limit.DELIVERIES.isReachedIf(Limit.DELIVERIES.isExceededBy(deliveries + 1));
        Client.DELIVERS_WITHIN_LIMIT.check(!Limit.DELIVERIES.isExceededBy(deliveries),
            "consumer %d gets offset %d of %s in delivery %d", id, record.offset(), Subject.partition(partition),
            deliveries);
        run.sharedMs.put(partition, machine.trueTimeMs());
        return run.shared.add(Run.Place.of(record));
    }

    /** Whether the group's position may be past this record, or a loss may have stopped the partition's deliveries. */
    static boolean mayMiss(Node machine, Run.Place place) {
        long lastMs = Run.of(machine).sharedMs.getOrDefault(place.partition(), 0L);
        return Durability.of(machine).mayHaveReused(place.partition(), place.offset())
            || Exemption.WRONG_SHARE.covers(scopeOf(place.partition()), lastMs)
            || Exemption.SPENT_DELIVERIES.covers(scopeOf(place.partition()), 0)
            || Exemption.IDLE_SHARE_GROUP.covers(Scope.NONE.withGroup(Names.SHARERS));
    }

    private static Scope scopeOf(TopicPartition partition) {
        return Scope.of(partition).withGroup(Names.SHARERS);
    }

    private void commit(List<ConsumerRecord<String, String>> finished, long began) {
        consumer.commitSync().forEach((partition, error) -> {
            var own = finished.stream().map(Run.Place::of)
                .filter(it -> it.partition().equals(partition.topicPartition())).toList();
            machine.log("INFO", () -> "consumer " + id + " has acknowledged " + own + ", with the error " + error);
            if (error.isEmpty() && !own.isEmpty()) {
                confirmedPolls.computeIfAbsent(partition.topicPartition(), it -> new ArrayList<>()).add(began);
                own.forEach(it -> run.finishedShares.putIfAbsent(it, new Run.Moment(run.nextId(), Timeline.nowMs())));
            }
        });
    }

    private void join() {
        id = run.nextId();
        isExplicit = Run.oneIn(2);
        anyCall = new AnyCall(machine, ShareConsumer.class, "poll|close|(un)?subscribe|acknowledge");
        Settings settings = RecordReader.settings(machine, id).require("group.id", Names.SHARERS);
        if (!ShareGroups.areEarlyAccess()) {
            settings.require("share.acknowledgement.mode", isExplicit ? "explicit" : "implicit");
        }
        if (run.isEnding) {
            settings.require("share.acquire.mode", "batch_optimized");
        }
        consumer = new Draws(machine, "consumer" + id).create(Part.CONSUMER, settings, all -> {
            isSlow = "record_limit".equals(all.get("share.acquire.mode")) && all.containsKey("max.poll.records");
            return Calls.watch(ShareConsumer.class,
                new KafkaShareConsumer<>(all, new StringDeserializer(), new StringDeserializer()), all);
        });
        consumer.subscribe(List.of(Run.NUMBERS));
    }
}
