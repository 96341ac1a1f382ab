package kraftbed.kafka.common.findings;

import static kraftbed.kafka.common.findings.Finding.EMPTY_SUBSCRIPTION_GETS_PARTITIONS;
import static kraftbed.kafka.common.findings.Finding.LEADER_CHANGE_FAILS_POLL;
import static kraftbed.kafka.common.findings.Finding.OFFSET_FETCH_TIMEOUT_FAILS_POLL;
import static kraftbed.kafka.common.findings.Finding.POLL_READS_LOST_PARTITION;
import static kraftbed.kafka.common.findings.Finding.RECREATED_TOPIC_HIDES_PARTITION;
import static kraftbed.kafka.common.findings.Finding.STATIC_LEADER_MISSES_PARTITION;
import static kraftbed.kafka.common.findings.Finding.UNKNOWN_TOPIC_ID_STOPS_METADATA;
import static kraftbed.kafka.common.findings.Finding.UNSUBSCRIBED_CONSUMER_JOINS_GROUP;
import static kraftbed.kafka.common.release.Internals.call;
import static kraftbed.kafka.common.release.Internals.set;
import static kraftbed.kafka.common.release.Internals.valueOf;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import kraftbed.kafka.common.release.Release;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;

/** The workarounds for findings in the consumer. They also run in the clients of applications. */
public final class OfConsumers {
    private static final String INTERNALS = "org.apache.kafka.clients.consumer.internals.";
    /** The thread that deserializes a partition's records, by the consumer's state of that partition. */
    private static final Map<Object, Thread> READERS = new HashMap<>();
    /** The states in {@link #READERS} whose position another thread has invalidated. */
    private static final Set<Object> INVALIDATED = new HashSet<>();
    /** The members that have unsubscribed since their last poll, before that subscription took effect. */
    private static final Set<Object> UNSUBSCRIBED = new HashSet<>();
    /** The topic id with which a client has last seen a partition, by the client's metadata and the partition. */
    private static final Map<List<Object>, Uuid> TOPIC_IDS = new HashMap<>();

    /** The metadata from which a leader has computed its assignment, by group and generation. */
    private final Map<List<Object>, Object> snapshots = new HashMap<>();

    private OfConsumers() { }

    @Around(value = INTERNALS + "AbstractMembershipManager.leaveGroup", isOptional = true)
    public static Object leaveGroup(Invocation call) throws Throwable {
        if (Release.isAtLeast(4, 0) && pendingJoinOf(call.receiver()).getPlain()) {
            UNSUBSCRIBED.add(call.receiver());
        }
        return call.proceed();
    }

    /** Keeps a consumer with assigned partitions out of the group that the consumer has unsubscribed from. */
    @Around(value = INTERNALS + "AbstractMembershipManager.onConsumerPoll", isOptional = true)
    public static Object onConsumerPoll(Invocation call) throws Throwable {
        if (UNSUBSCRIBED.remove(call.receiver())
            && valueOf(call.receiver(), "subscriptions", "subscriptionType").toString().equals("USER_ASSIGNED")
            && UNSUBSCRIBED_CONSUMER_JOINS_GROUP.acts("let a consumer with assigned partitions join its group")) {
            pendingJoinOf(call.receiver()).set(false);
        }
        return call.proceed();
    }

    /**
     * Gives a returning leader the metadata of the group's assignment, if a topic has changed since. The leader then
     * starts a rebalance. The ticket's fix starts that rebalance in the coordinator, which can learn of the new
     * partition too late, and cannot tell a new partition from one that the assignor has missed.
     */
    @Around(value = INTERNALS + "ConsumerCoordinator.onLeaderElected", isOptional = true)
    public static Object onLeaderElected(Invocation call) throws Throwable {
        Object leader = call.receiver();
        boolean skipsAssignment = (boolean) call.arguments()[3];
        Object assignments = call.proceed();
        List<Object> generation = List.of(valueOf(leader, "rebalanceConfig", "groupId"),
            valueOf(leader, "generation", "generationId"));
        Object current = valueOf(leader, "assignmentSnapshot");
        Object assigned = ofRun().snapshots.get(generation);
        if (!skipsAssignment) {
            ofRun().snapshots.put(generation, current);
        } else if (assigned != null && !partitions(assigned).equals(partitions(current))
            && STATIC_LEADER_MISSES_PARTITION.acts("keep an assignment although the partitions have changed")) {
            // Snapshots of one version count as equal, and each consumer counts its own versions.
            set(assigned, "version", -1);
            set(leader, "assignmentSnapshot", assigned);
        }
        return assignments;
    }

    /** Kafka compares the subscriptions only from the first one that has a topic. */
    @Around(value = INTERNALS + "AbstractStickyAssignor.allSubscriptionsEqual", isOptional = true)
    public static Object compareSubscriptions(Invocation call) throws Throwable {
        var members = (Map<?, ?>) call.arguments()[1];
        var topics = members.values().stream().map(it -> ((Subscription) it).topics()).toList();
        return (boolean) call.proceed() && !(topics.stream().anyMatch(it -> !it.isEmpty()) && topics.get(0).isEmpty()
            && EMPTY_SUBSCRIPTION_GETS_PARTITIONS.acts("assign partitions to a member that subscribes to no topic"));
    }

    /** Kafka forgets a deleted topic's leader epochs only for the partitions that the new topic has at first. */
    @Around(value = "org.apache.kafka.clients.Metadata.updateLatestMetadata", isOptional = true)
    public static Object updatePartition(Invocation call) throws Throwable {
        if (call.arguments()[2] instanceof Uuid topicId) {
            var update = (MetadataResponse.PartitionMetadata) call.arguments()[0];
            var epochs = (Map<?, ?>) valueOf(call.receiver(), "lastSeenLeaderEpochs");
            Uuid formerId = TOPIC_IDS.put(List.of(call.receiver(), update.topicPartition), topicId);
            if (formerId != null && !formerId.equals(topicId) && topicId.equals(call.arguments()[3])
                && epochs.get(update.topicPartition) instanceof Integer seen && update.leaderEpoch.orElse(seen) < seen
                && RECREATED_TOPIC_HIDES_PARTITION.acts("ignore a partition because of a deleted topic's epoch")) {
                epochs.remove(update.topicPartition);
            }
        }
        return call.proceed();
    }

    /** Stops the reads of lost partitions before the callback, as clients do from 4.3 on. */
    @Around(value = {INTERNALS + "ConsumerMembershipManager.invokeOnPartitionsLostCallback",
        INTERNALS + "MembershipManagerImpl.invokeOnPartitionsLostCallback"}, isOptional = true)
    public static Object losePartitions(Invocation call) throws Throwable {
        var lost = (Set<?>) call.arguments()[0];
        if (!Release.isAtLeast(4, 3) && !lost.isEmpty()
            && POLL_READS_LOST_PARTITION.acts("let a consumer go on reading its lost partitions")) {
            call(valueOf(call.receiver(), "subscriptions"), "markPendingRevocation", lost);
        }
        return call.proceed();
    }

    /** Kafka looks for a timeout before it unwraps the error. */
    @Around(value = INTERNALS + "events.ApplicationEventProcessor.maybeCompleteAsyncPollEventExceptionally",
        isOptional = true)
    public static Object failsPoll(Invocation call) throws Throwable {
        if (call.arguments()[1] instanceof CompletionException e && e.getCause() instanceof TimeoutException
            && OFFSET_FETCH_TIMEOUT_FAILS_POLL.acts("fail a poll with a timeout that it means to ignore")) {
            call.arguments()[1] = e.getCause();
        }
        return call.proceed();
    }

    /** The second call finds the position invalid or behind the fetch, and drops the records for another fetch. */
    @Around(value = INTERNALS + "FetchCollector.fetchRecords", isOptional = true)
    public static Object fetchRecords(Invocation call) throws Throwable {
        Object state = ((Map<?, ?>) valueOf(call.receiver(), "subscriptions", "assignment", "map"))
            .get(valueOf(call.arguments()[0], "partition"));
        READERS.put(state, Thread.currentThread());
        try {
            return call.proceed();
        } catch (IllegalStateException e) {
            if (!INVALIDATED.contains(state)
                || !LEADER_CHANGE_FAILS_POLL.acts("fail a poll whose position awaits validation")) {
                throw e;
            }
            return call.proceed();
        } finally {
            READERS.remove(state);
            INVALIDATED.remove(state);
        }
    }

    @Around(INTERNALS + "SubscriptionState$TopicPartitionState.transitionState")
    public static Object changeFetchState(Invocation call) throws Throwable {
        call.proceed();
        Thread reader = READERS.get(call.receiver());
        if (reader != null && reader != Thread.currentThread()
            && !(boolean) call(call.receiver(), "hasValidPosition")) {
            INVALIDATED.add(call.receiver());
        }
        return null;
    }

    /** A broker cannot name a topic whose id it does not know. The consumer asks again while it lacks that topic. */
    @Around("org.apache.kafka.clients.NetworkClient$DefaultMetadataUpdater.handleSuccessfulResponse")
    public static Object updateMetadata(Invocation call) throws Throwable {
        ((MetadataResponse) call.arguments()[2]).data().topics().removeIf(topic -> topic.name() == null
            && topic.errorCode() == Errors.UNKNOWN_TOPIC_ID.code()
            && UNKNOWN_TOPIC_ID_STOPS_METADATA.acts("throw at an unknown topic id, and never update its metadata"));
        return call.proceed();
    }

    /** The number of partitions of each topic. */
    private static Map<Object, Object> partitions(Object snapshot) {
        Map<Object, Object> topics = new HashMap<>((Map<?, ?>) valueOf(snapshot, "partitionsPerTopic"));
        topics.replaceAll((name, topic) -> topic instanceof List<?> all ? all.size() : topic);
        return topics;
    }

    private static OfConsumers ofRun() {
        return Node.current().shared(OfConsumers.class, OfConsumers::new);
    }

    private static AtomicBoolean pendingJoinOf(Object member) {
        return (AtomicBoolean) valueOf(member, "subscriptionUpdated");
    }
}
