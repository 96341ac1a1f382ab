package kraftbed.kafka.common.story;

import static kraftbed.kafka.common.release.Internals.valueOf;
import static kraftbed.kafka.common.release.Internals.valueOrNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import kraftbed.kit.Node;
import kraftbed.kit.Subject;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.common.TopicPartition;

/**
 * Reports the calls that change the state of a consumer or a producer, their exceptions, and the callbacks of a
 * rebalance. It fits the releases from 3.0 on.
 */
public final class ClientCalls {
    private static final String CLIENTS = "org.apache.kafka.clients.";
    private static final String CONSUMER = CLIENTS + "consumer.KafkaConsumer.";
    private static final String PRODUCER = CLIENTS + "producer.KafkaProducer.";
    private static final String INVOKER = CLIENTS + "consumer.internals.ConsumerRebalanceListenerInvoker.invoke";
    private static final String COORDINATOR = CLIENTS + "consumer.internals.ConsumerCoordinator.invoke";
    /** A longer id of a client would hide the rest of a sentence. */
    private static final int ID_CHARS_MAX = 12;
    /** The consumers of this process, by their subscriptions, which are all that a callback knows of its consumer. */
    private static final Map<Object, Object> CONSUMERS = new IdentityHashMap<>();
    /** The partitions with an offset in the open transaction of each producer of this process. */
    private static final Map<Object, List<Object>> OFFSETS = new IdentityHashMap<>();

    private ClientCalls() { }

    /** A call, from the stack of the calling thread. {@code caller} is null if the client has called itself. */
    private record Site(String method, String caller) {
        static Site find() {
            List<StackTraceElement> stack = Stream.of(new Throwable().getStackTrace())
                .dropWhile(frame -> !frame.getClassName().startsWith(CLIENTS)).toList();
            StackTraceElement caller = stack.stream().skip(1).filter(it -> it.getModuleName() == null).findFirst()
                .orElseThrow();
            String type = caller.getClassName();
            return new Site(stack.get(0).getMethodName(), type.startsWith(CLIENTS) ? null
                : type.startsWith("kraftbed.") ? "" : " in " + type.replaceAll(".*\\.|\\$.*", "") + "."
                    + caller.getMethodName());
        }
    }

    @Around({CONSUMER + "subscribe", CONSUMER + "unsubscribe", CONSUMER + "assign", CONSUMER + "pause",
        CONSUMER + "resume", CONSUMER + "seek", CONSUMER + "seekToBeginning", CONSUMER + "seekToEnd",
        CONSUMER + "enforceRebalance", CONSUMER + "close", PRODUCER + "initTransactions", PRODUCER + "close"})
    public static Object change(Invocation call) throws Throwable {
        report(call.receiver(), call.arguments(), site -> {
            String words = Stream.of(call.arguments()).flatMap(ClientCalls::inWords).collect(Collectors.joining(", "));
            // Some libraries pause and resume an empty set of partitions before each poll.
            boolean isIdle = words.isEmpty() && Set.of("pause", "resume").contains(site.method);
            return isIdle ? null : "calls " + site.method + "(" + words + ")" + site.caller;
        });
        return withException(call);
    }

    /** Other events show the requests of these calls. */
    @Around({CONSUMER + "commitSync", CONSUMER + "commitAsync", CONSUMER + "position", CONSUMER + "committed",
        PRODUCER + "beginTransaction"})
    public static Object withException(Invocation call) throws Throwable {
        try {
            return call.proceed();
        } catch (RuntimeException e) {
            report(call.receiver(), new Object[0],
                site -> "gets " + e.getClass().getSimpleName() + " from " + site.method);
            throw e;
        }
    }

    @Around(PRODUCER + "sendOffsetsToTransaction")
    public static Object sendOffsets(Invocation call) throws Throwable {
        report(call.receiver(), call.arguments(), site -> {
            partitionsIn(call.arguments()[0])
                .forEach(OFFSETS.computeIfAbsent(call.receiver(), it -> new ArrayList<>())::add);
            return null;
        });
        return withException(call);
    }

    @Around({PRODUCER + "commitTransaction", PRODUCER + "abortTransaction"})
    public static Object endTransaction(Invocation call) throws Throwable {
        // The partitions of the records and of the offsets, which only a recorded run reads.
        Object[] content = new Object[2];
        report(call.receiver(), content, site -> {
            Object transaction = valueOf(call.receiver(), "transactionManager");
            content[0] = Stream.of("newPartitionsInTransaction", "pendingPartitionsInTransaction",
                "partitionsInTransaction").map(field -> valueOf(transaction, field)).toList();
            content[1] = OFFSETS.remove(call.receiver());
            return "calls " + site.method + site.caller + ", with " + forTopics("records", content[0]) + ", and "
                + forTopics("offsets", content[1]);
        });
        return withException(call);
    }

    private static String forTopics(String what, Object partitions) {
        String topics = partitionsIn(partitions).map(TopicPartition::topic).distinct().sorted()
            .collect(Collectors.joining(", "));
        return topics.isEmpty() ? "NO " + what : what + " for " + topics;
    }

    @Around({INVOKER + "PartitionsAssigned", INVOKER + "PartitionsRevoked", INVOKER + "PartitionsLost",
        COORDINATOR + "PartitionsAssigned", COORDINATOR + "PartitionsRevoked", COORDINATOR + "PartitionsLost"})
    public static Object rebalance(Invocation call) throws Throwable {
        Remarks.add(() -> {
            String partitions = inWords(call.arguments()[0]).collect(Collectors.joining(", "));
            Object consumer = CONSUMERS.get(valueOf(call.receiver(), "subscriptions"));
            return partitions.isEmpty() ? null : remark(consumer, partitionsIn(call.arguments()[0]).toList(),
                "gets the callback " + Site.find().method.replace("invoke", "on") + "(" + partitions + ")");
        });
        return call.proceed();
    }

    /** A poll has returned or thrown. Only the unusual ones are reported. */
    public static void onPolled(Object consumer, Throwable thrown) {
        Remarks.add(() -> {
            if (Site.find().caller == null) {
                return null;
            }
            SubscriptionState state = subscriptionsOf(consumer);
            String paused = inWords(state.pausedPartitions()).collect(Collectors.joining(", "));
            return thrown != null ? remark(consumer, state.assignedPartitions(),
                "gets " + thrown.getClass().getSimpleName() + " from poll") : paused.isEmpty() ? null
                : remark(consumer, state.pausedPartitions(), "polls with " + paused + " paused");
        });
    }

    /** Without a partition among the arguments, the call is about the consumer's assignment, and about its process. */
    private static void report(Object client, Object[] arguments, Function<Site, String> sentence) {
        Node node = Node.current();
        Remarks.add(() -> {
            Site site = Site.find();
            String words = site.caller == null ? null : sentence.apply(site);
            if (words == null) {
                return null;
            }
            List<TopicPartition> named = Stream.of(arguments).flatMap(ClientCalls::partitionsIn).toList();
            SubscriptionState state = subscriptionsOf(client);
            if (state != null) {
                CONSUMERS.put(state, client);
            }
            BrokerEvent event = remark(client, named.isEmpty() && state != null ? state.assignedPartitions() : named,
                words);
            return named.isEmpty() || state == null ? event.about(List.of(Subject.instance(node.id()))) : event;
        });
    }

    private static BrokerEvent remark(Object client, Collection<TopicPartition> partitions, String words) {
        List<Subject> subjects = new ArrayList<>(partitions.stream().map(Subject::partition).toList());
        String id = client == null ? null : (String) valueOrNull(coreOf(client), "clientId");
        if (id != null) {
            subjects.add(Subject.client(id));
            groupOf(coreOf(client)).ifPresent(group -> subjects.add(Subject.group(group)));
        }
        return new BrokerEvent("remark").about(subjects)
            .text(id == null || id.length() > ID_CHARS_MAX ? words : id + " " + words);
    }

    /** Since 3.7, a consumer has an implementation for each protocol. */
    private static Object coreOf(Object client) {
        return Optional.ofNullable(valueOrNull(client, "delegate")).orElse(client);
    }

    /** Null for a producer. */
    private static SubscriptionState subscriptionsOf(Object client) {
        return (SubscriptionState) valueOrNull(coreOf(client), "subscriptions");
    }

    private static Optional<String> groupOf(Object core) {
        Object group = valueOrNull(core, "groupMetadata") instanceof AtomicReference<?> metadata ? metadata.getPlain()
            : valueOrNull(core, "groupId");
        return !(group instanceof Optional<?> present) ? Optional.empty()
            : present.map(it -> it instanceof ConsumerGroupMetadata all ? all.groupId() : it.toString());
    }

    private static Stream<TopicPartition> partitionsIn(Object argument) {
        if (argument instanceof Collection<?> all) {
            return all.stream().flatMap(ClientCalls::partitionsIn);
        } else if (argument instanceof Map<?, ?> all) {
            return partitionsIn(all.keySet());
        }
        return argument instanceof TopicPartition partition ? Stream.of(partition) : Stream.of();
    }

    /** Listeners and options are left out. */
    private static Stream<String> inWords(Object argument) {
        if (argument instanceof Collection<?> all) {
            return all.stream().map(String::valueOf).sorted();
        } else if (argument instanceof OffsetAndMetadata offset) {
            return inWords(offset.offset());
        } else if (argument instanceof Long offset) {
            return Stream.of("offset " + offset);
        } else if (argument instanceof Duration timeout) {
            return Stream.of(timeout.toDays() > 0 ? "no timeout" : timeout.toMillis() + " ms");
        }
        return argument instanceof TopicPartition || argument instanceof Pattern ? Stream.of(argument.toString())
            : Stream.of();
    }
}
