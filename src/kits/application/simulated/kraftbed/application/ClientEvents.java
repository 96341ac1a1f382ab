package kraftbed.application;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.kafka.common.story.BrokerEvent;
import kraftbed.kafka.common.story.ClientCalls;
import kraftbed.kafka.common.story.Remarks;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.internals.RequestFuture;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;

/** Turns the work of the application's Kafka clients into {@link Event}s. It fits the releases from 3.0 on. */
public final class ClientEvents {
    private static final String CLIENTS = "org.apache.kafka.clients.";
    private static final int ID_CHARS_MAX = 100;
    /** The numbers of the events that each open batch or request of this process stands for. */
    private static final Map<Object, List<Integer>> OPEN = new IdentityHashMap<>();
    /** The transactional ids of this process whose last transaction has offsets. */
    private static final Set<Object> WITH_OFFSETS = new HashSet<>();

    private ClientEvents() { }

    /** A consumer of the protocol {@code streams} is no {@code KafkaConsumer}. */
    @Around({CLIENTS + "consumer.KafkaConsumer.poll", CLIENTS + "consumer.internals.AsyncKafkaConsumer.poll"})
    public static Object poll(Invocation call) throws Throwable {
        if (!(Instance.current() instanceof Instance instance)) {
            return call.proceed();
        }
        try {
            Object records = watchPoll(instance, call);
            ClientCalls.onPolled(call.receiver(), null);
            return records;
        } catch (RuntimeException e) {
            ClientCalls.onPolled(call.receiver(), e);
            throw e;
        }
    }

    static Object watchPoll(Instance instance, Invocation poll) throws Throwable {
        instance.openPolls++;
        instance.pollLoops.onPoll();
        instance.secondFaults.onPoll();
        try {
            return poll.proceed();
        } finally {
            instance.openPolls--;
            instance.polledAt = System.currentTimeMillis();
        }
    }

    @Around(CLIENTS + "consumer.internals.ConsumerInterceptors.onConsume")
    public static Object onRecords(Invocation call) throws Throwable {
        if (Instance.current() != null && call.arguments()[0] instanceof ConsumerRecords<?, ?> all && !all.isEmpty()) {
            for (TopicPartition partition : all.partitions()) {
                long first = all.records(partition).getFirst().offset();
                long last = all.records(partition).getLast().offset();
                Run.current().tell(new Event.Read(partition, first, last), "reads " + inWords(partition, first, last));
            }
            afterReads(Instance.current(), all);
        }
        return call.proceed();
    }

    /** Notes the situations of a poll, and gives the faults their turn. */
    static void afterReads(Instance instance, ConsumerRecords<?, ?> all) {
        if (all.isEmpty()) {
            return;
        }
        if (instance.pollRecordsMax >= Situation.LARGE_POLL_RECORDS) {
            Situations.allow(Situation.LARGE_POLL);
        }
        if (all.count() >= Situation.LARGE_POLL_RECORDS) {
            Situations.meet(Situation.LARGE_POLL);
        }
        if (all.partitions().size() > 1) {
            Situations.meet(Situation.MIXED_POLL);
        }
        if (instance.hasJoined && SlowProcessing.shortensInterval(instance)) {
            Situations.allow(Situation.LATE_POLL);
        }
        Run.current().aimedFaults.reach(AimedFaults.Moment.READ);
        instance.slowProcessing.onRecords();
        Run.current().callFaults.onPoll(instance, all.partitions().stream().map(it -> all.records(it).size()).toList());
    }

    static String inWords(TopicPartition partition, long first, long last) {
        return (first == last ? "offset " : "offsets " + first + " to ") + last + " of " + partition;
    }

    @Around(CLIENTS + "consumer.internals.SubscriptionState.assignFromSubscribed")
    public static Object onAssignment(Invocation call) throws Throwable {
        var subscriptions = (SubscriptionState) call.receiver();
        Set<TopicPartition> before = subscriptions.assignedPartitions();
        call.proceed();
        Set<TopicPartition> now = subscriptions.assignedPartitions();
        if (!(Instance.current() instanceof Instance instance)) {
            return null;
        }
        instance.secondFaults.onAssignment();
        if (now.size() > 1 && instance.pollRecordsMax > 1) {
            Situations.allow(Situation.MIXED_POLL);
        }
        if (!now.equals(before) && !now.isEmpty()) {
            instance.hasJoined = true;
            String names = now.stream().map(TopicPartition::toString).sorted().collect(Collectors.joining(", "));
            Run.current().tell(new Event.Assignment(now), "has " + names + " after a rebalance");
        }
        return null;
    }

    @Around(CLIENTS + "producer.internals.ProducerBatch.tryAppend")
    public static Object onSend(Invocation call) throws Throwable {
        Object future = call.proceed();
        var partition = (TopicPartition) valueOf(call.receiver(), "topicPartition");
        if (future == null || !(Instance.current() instanceof Instance instance)) {
            return future;
        }
        Situations.allow(Situation.FAILED_SEND);
        Object[] parts = call.arguments();
        var record = new ConsumerRecord<>(partition.topic(), partition.partition(), -1, (long) parts[0],
            TimestampType.CREATE_TIME, -1, -1, (byte[]) parts[1], (byte[]) parts[2],
            new RecordHeaders((Header[]) parts[3]), Optional.empty());
        Supplier<String> sentence = () ->
            "calls send with " + Output.pair(readable(record.key()), readable(record.value())) + " for " + partition;
        if (instance.bed.topics.containsKey(partition.topic())) {
            open(call.receiver(), new Event.Send(record), sentence.get());
        } else {
            Remarks.add(() -> new BrokerEvent("remark").about(subjectsOf(record).toList()).text(sentence.get()));
        }
        return future;
    }

    /** The id of a record may be its key or its value. */
    static Stream<Subject> subjectsOf(ConsumerRecord<byte[], byte[]> record) {
        return Stream.concat(Stream.of(Subject.partition(new TopicPartition(record.topic(), record.partition()))),
            Stream.of(readable(record.key()), readable(record.value()))
                .filter(it -> it instanceof String text && text.length() <= ID_CHARS_MAX).map(Subject::key));
    }

    @Around(CLIENTS + "producer.internals.ProducerBatch.completeFutureAndFireCallbacks")
    @SuppressWarnings("unchecked")
    public static Object onSent(Invocation call) throws Throwable {
        var errors = (Function<Integer, RuntimeException>) call.arguments()[2];
        if (errors != null && Instance.current() instanceof Instance instance) {
            instance.secondFaults.onFailure(Situation.FAILED_SEND);
        }
        if (OPEN.remove(call.receiver()) instanceof List<Integer> sends) {
            Run.current().tell(new Event.Response(sends), "its send to " + valueOf(call.receiver(), "topicPartition")
                + (errors == null ? " is acknowledged" : " fails with " + Instance.inWords(errors.apply(0))));
            Run.current().aimedFaults.reach(AimedFaults.Moment.ACKNOWLEDGEMENT);
        }
        return call.proceed();
    }

    @Around(CLIENTS + "producer.internals.TransactionManager.beginTransaction")
    public static Object onTransaction(Invocation call) throws Throwable {
        WITH_OFFSETS.remove(valueOf(call.receiver(), "transactionalId"));
        return call.proceed();
    }

    @Around(CLIENTS + "InFlightRequests.add")
    public static Object onRequest(Invocation call) throws Throwable {
        if (!(Instance.current() instanceof Instance instance)) {
            return call.proceed();
        }
        Object sent = call.arguments()[0];
        var request = (AbstractRequest) valueOf(sent, "request");
        Map<TopicPartition, Long> offsets = new TreeMap<>(Comparator.comparing(TopicPartition::toString));
        switch (request) {
            case FetchRequest fetch -> fetch.data().topics().forEach(topic -> topic.partitions()
                .forEach(it -> Run.current().fetched.add(new TopicPartition(topic.topic(), it.partition()))));
            case OffsetCommitRequest commit -> {
                offsets.putAll(commit.offsets());
                onOffsets(sent, new Event.Commit(commit.data().groupId(), offsets), "");
            }
            case TxnOffsetCommitRequest commit -> {
                WITH_OFFSETS.add(commit.data().transactionalId());
                commit.offsets().forEach((partition, it) -> offsets.put(partition, (long) valueOf(it, "offset")));
                onOffsets(sent, new Event.Commit(commit.data().groupId(), offsets), " in its transaction");
            }
            case EndTxnRequest end -> {
                String sentence = !end.data().committed() ? "aborts its transaction" : "commits its transaction"
                    + (WITH_OFFSETS.contains(end.data().transactionalId()) ? "" : ", with NO offsets");
                onCommit(sent, new Event.TransactionEnd(), sentence);
            }
            case JoinGroupRequest _ -> instance.secondFaults.onJoin();
            case AbstractRequest _ when ShareEvents.canAcknowledge(request) -> ShareEvents.onRequest(sent, request);
            default -> { }
        }
        instance.requestFaults.onRequest(request, valueOf(sent, "send"));
        instance.secondFaults.stopIfChosen();
        return call.proceed();
    }

    @Around({CLIENTS + "NetworkClient$InFlightRequest.completed", CLIENTS + "NetworkClient$InFlightRequest.timedOut",
        CLIENTS + "NetworkClient$InFlightRequest.disconnected"})
    public static Object onResponse(Invocation call) throws Throwable {
        if (OPEN.remove(call.receiver()) instanceof List<Integer> commits) {
            Optional<String> failure = !(call.arguments()[0] instanceof AbstractResponse response)
                ? Optional.of("gets no response") : ShareEvents.errorsOfCommit(response)
                    .filter(error -> error != Errors.NONE).sorted().findFirst()
                    .map(error -> "is refused with " + error);
            if (failure.isPresent()) {
                Run.current().tell(new Event.Response(commits), "its commit " + failure.get());
                Instance.current().secondFaults.onFailure(Situation.FAILED_COMMIT);
            }
        }
        return call.proceed();
    }

    /** A consumer refuses each commit during a rebalance by itself. A story needs only the first after a failure. */
    @Around(CLIENTS + "consumer.internals.ConsumerCoordinator.sendOffsetCommitRequest")
    public static Object onCommitAttempt(Invocation call) throws Throwable {
        var result = (RequestFuture<?>) call.proceed();
        if (Instance.current() instanceof Instance instance && result.failed()) {
            if (instance.secondFaults.isHandlingOtherThan(Situation.FAILED_COMMIT)) {
                Run.current().tell(new Event.Trouble(),
                    "its next commit fails with " + result.exception().getClass().getSimpleName());
            }
            instance.secondFaults.onFailure(Situation.FAILED_COMMIT);
        }
        return result;
    }

    @Around(value = "org.apache.kafka.streams.KafkaStreams.handleStreamsUncaughtException", isOptional = true)
    public static Object onFailedStreamThread(Invocation call) throws Throwable {
        String exception = Instance.inWords((Throwable) call.arguments()[0]);
        Run.current().tell(new Event.Trouble(), "a thread of Kafka Streams dies of " + exception);
        return call.proceed();
    }

    private static void onOffsets(Object request, Event.Commit commit, String how) {
        String words = commit.offsets().entrySet().stream().map(it -> it.getValue() + " of " + it.getKey())
            .collect(Collectors.joining(", "));
        onCommit(request, commit, "commits offset " + words + how);
    }

    static void onCommit(Object request, Event.Fact commit, String sentence) {
        open(request, commit, sentence);
        Situations.allow(Situation.FAILED_COMMIT);
        Run.current().aimedFaults.reach(AimedFaults.Moment.COMMIT);
    }

    private static void open(Object request, Event.Fact fact, String sentence) {
        OPEN.computeIfAbsent(request, _ -> new ArrayList<>()).add(Run.current().tell(fact, sentence).number());
    }

    /** The bytes as a text, unless they are binary. */
    private static Object readable(byte[] bytes) {
        String text = bytes == null ? "\0" : new String(bytes, StandardCharsets.UTF_8);
        return text.chars().anyMatch(letter -> letter < '\t' || letter == '\uFFFD') ? bytes : text;
    }
}
