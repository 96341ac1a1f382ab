package kraftbed.kafka.checks;

import static kraftbed.kafka.common.findings.Finding.GROUP_LEADER_OUTLASTS_POLL_TIMEOUT;
import static kraftbed.kafka.common.findings.Finding.SEND_OUTLASTS_DELIVERY_TIMEOUT;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.kafka.causes.Fact;
import kraftbed.kafka.causes.Incident;
import kraftbed.kafka.causes.Scope;
import kraftbed.kafka.causes.Timeline;
import kraftbed.kafka.common.findings.OfClients;
import kraftbed.kafka.common.release.Internals;
import kraftbed.kafka.findings.OfGroupLeaders;
import kraftbed.kafka.findings.Thrown;
import kraftbed.kafka.settings.Part;
import kraftbed.kit.Checklist;
import kraftbed.kit.Deadline;
import kraftbed.kit.Node;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Stands between the workload and a client of Kafka, and checks the exception and the duration of each call. A call
 * with a future or a callback lasts until its result is known.
 *
 * <p>The machines of clients have no pauses and no faulty clocks, so no fault excuses a late call.
 */
public final class Calls implements InvocationHandler {
    private static final Rule HAS_CAUSE = new Rule("each exception of a client has a cause");
    private static final Rule ENDS_IN_TIME = new Rule("a client's call ends within its timeout");
    /** A call with time for fewer requests can spend all of them on a server that is away. */
    private static final int TRIES_MIN = 3;

    private final Node machine = Node.current();
    private final Class<?> type;
    private final Object client;
    private final Map<String, Object> settings;
    private final Scope scope;
    private final Map<Long, Open> open;

    private record Open(String method, Object client, long beganMs, long timeoutMs, long slackMs, long blockedMs,
        Deadline deadline) { }

    /** The open calls of each machine, by their numbers. */
    private static final class OfRun {
        final Map<Integer, Map<Long, Open>> open = new HashMap<>();
        long count;
    }

    private Calls(Class<?> type, Object client, Map<String, Object> settings) {
        this.type = type;
        this.client = client;
        this.settings = settings;
        scope = Scope.NONE.withClient(settings.get("client.id")).withGroup(settings.get("group.id"))
            .withTransactionalId(settings.get("transactional.id"));
        Timeline.addClient(scope.client());
        open = openCalls(machine);
    }

    public static void declare() {
        for (Class<?> type : List.of(Producer.class, Consumer.class, ShareConsumer.class, Admin.class)) {
            checklist(type).declare(methodsOf(type).stream().map(Method::getName).toList());
        }
    }

    /** In a fixed order. */
    public static List<Method> methodsOf(Class<?> type) {
        return Arrays.stream(type.getMethods()).filter(method -> !Modifier.isStatic(method.getModifiers()))
            .collect(Collectors.toMap(Method::toString, it -> it, (one, same) -> one, TreeMap::new)).values().stream()
            .toList();
    }

    /** The client has these settings. */
    @SuppressWarnings("unchecked")
    public static <T> T watch(Class<? super T> type, AutoCloseable client, Map<String, Object> settings) {
        return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
            new Calls(type, client, settings));
    }

    /** Returns this watched client, whose next call has arguments that the cluster may refuse. */
    public static <T> T atRandom(T client) {
        Timeline.note(Fact.RANDOM_CALL, ((Calls) Proxy.getInvocationHandler(client)).scope.client());
        return client;
    }

    /** Fails the run if a call of this machine is overdue. */
    public static void checkOpenCalls(Node machine) {
        openCalls(machine).values().forEach(Calls::checkTime);
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] given) {
        Object[] arguments = given == null ? new Object[0] : given;
        checklist(type).use(method.getName());
        if (scope.group() != null) {
            Timeline.note(Fact.MEMBER, scope.group().toString(), scope.client());
        }
        long timeout = timeoutMs(method.getName(), arguments);
        Ending returned = begin(method, timeout, Thread.currentThread(), scope);
        Ending calledBack = null;
        if (arguments.length == 2 && arguments[1] instanceof Callback callback) {
            var record = (ProducerRecord<?, ?>) arguments[0];
            Scope target = scope.withTopic(record.topic()).withIndex(Objects.requireNonNullElse(record.partition(), 0));
            Ending ending = calledBack = begin(method, timeout + setting("delivery.timeout.ms"), null, target);
            Thread caller = Thread.currentThread();
            arguments[1] = (Callback) (at, error) -> {
                // A send that gets no metadata within its own short timeout calls back before it returns.
                boolean isEarly = Thread.currentThread() == caller;
                if (isEarly) {
                    returned.accept(null, error);
                }
                ending.accept(null, isEarly ? null : error);
                callback.onCompletion(at, error);
            };
        }
        try {
            Object result = Internals.invoke(method, client, arguments);
            returned.accept(result, null);
            futuresOf(result).forEach(future -> future.whenComplete(begin(method, timeout, null, scope)));
            return result;
        } catch (RuntimeException e) {
            Stream.of(returned, calledBack).filter(Objects::nonNull).forEach(ending -> ending.accept(null, e));
            throw e;
        }
    }

    /** The futures in the result of an admin client's call. */
    private static List<KafkaFuture<?>> futuresOf(Object result) {
        return result == null || !result.getClass().getName().endsWith("Result") ? List.of()
            : Arrays.stream(result.getClass().getDeclaredMethods())
                .filter(it -> it.getReturnType() == KafkaFuture.class && it.getParameterCount() == 0
                    && Modifier.isPublic(it.getModifiers())).sorted(Comparator.comparing(Method::getName))
                .<KafkaFuture<?>>map(it -> (KafkaFuture<?>) Internals.invoke(it, result, null))
                .filter(Objects::nonNull).toList();
    }

    private interface Ending extends KafkaFuture.BiConsumer<Object, Throwable> { }

    /**
     * {@code caller} is null for a call that goes on in the client's own threads, whose names end with its id. The
     * target of a send has its partition.
     */
    private Ending begin(Method method, long timeoutMs, Thread caller, Scope target) {
        long number = machine.shared(OfRun.class, OfRun::new).count++;
        // A client notices the time only between two requests, and the simulated timers are late by up to an eighth.
        long slackMs = 2 * setting("request.timeout.ms") + setting("retry.backoff.max.ms") + timeoutMs / 4;
        Object id = settings.get("client.id");
        String name = type.getSimpleName() + "." + method.getName();
        long beganMs = Timeline.nowMs();
        Deadline deadline = machine.deadline(name + " of " + id, Duration.ofMillis(timeoutMs).plusMillis(slackMs),
            thread -> caller == null ? thread.getName().endsWith(" " + id) : thread == caller);
        Open call = new Open(name, id, beganMs, timeoutMs, slackMs, blockedMs(id), deadline);
        open.put(number, call);
        Timeline.note(Fact.CALL, name, scope);
        return (result, error) -> {
            open.remove(number);
            deadline.end();
            checkTime(call);
            Timeline.note(Fact.CALL, name, scope);
            if (error != null) {
                checkCause(call, decisive(error));
                if (decisive(error) instanceof RetriableException
                    && Timeline.nowMs() - beganMs >= TRIES_MIN * setting("request.timeout.ms")) {
                    Stalls.onTimeout(name, target, beganMs);
                }
            }
        };
    }

    /** The innermost exception, unless that is only the last retriable error before a timeout. */
    private static Throwable decisive(Throwable thrown) {
        boolean isTimeout =
            thrown instanceof TimeoutException && Thrown.innermost(thrown) instanceof RetriableException;
        return isTimeout || thrown.getCause() == null ? thrown : decisive(thrown.getCause());
    }

    private void checkCause(Open call, Throwable thrown) {
        for (Scope part : scope.narrowedBy(thrown)) {
            var incident = Incident.ofCall(call.method, thrown, part, call.beganMs, Duration.ofMillis(call.timeoutMs));
            HAS_CAUSE.check(incident.isAllowed(), call.method, part,
                () -> call.client + " gets " + Thrown.withStack(thrown, incident.missingCauses()));
        }
    }

    private long timeoutMs(String method, Object[] arguments) {
        if (arguments.length > 0 && arguments[arguments.length - 1] instanceof Duration timeout) {
            return timeout.toMillis();
        } else if (type == Producer.class) {
            return setting(method.equals("flush") || method.equals("close") ? "delivery.timeout.ms" : "max.block.ms");
        }
        return setting("default.api.timeout.ms");
    }

    private long setting(String name) {
        Part part = type == Producer.class ? Part.PRODUCER : type == Admin.class ? Part.ADMIN : Part.CONSUMER;
        return Long.parseLong(settings.computeIfAbsent(name, part::defaultOf).toString());
    }

    private static void checkTime(Open call) {
        long took = Timeline.nowMs() - call.beganMs;
        long overrun = took - call.timeoutMs - call.slackMs;
        boolean isInTime = overrun <= 0 || overrun <= blockedMs(call.client) - call.blockedMs && switch (call.method) {
            case "Producer.send", "Producer.flush" ->
                SEND_OUTLASTS_DELIVERY_TIMEOUT.acts("fail the run with a send that outlasts its delivery timeout");
            case "Consumer.poll" ->
                GROUP_LEADER_OUTLASTS_POLL_TIMEOUT.acts("fail the run with a poll that outlasts its timeout");
            default -> false;
        };
        if (isInTime) {
            ENDS_IN_TIME.holds();
        } else {
            call.deadline.blame();
            ENDS_IN_TIME.breaksIn(call.method, Scope.NONE.withClient(call.client),
                call.client + " has a timeout of " + call.timeoutMs + " ms, and has taken " + took + " ms");
        }
    }

    /** The time that this client has spent in the waits of known findings. */
    private static long blockedMs(Object client) {
        return OfClients.blockedMs(client) + OfGroupLeaders.waitedMs(client);
    }

    private static Map<Long, Open> openCalls(Node machine) {
        return machine.shared(OfRun.class, OfRun::new)
            .open.computeIfAbsent(machine.id(), id -> new ConcurrentSkipListMap<>());
    }

    private static Checklist checklist(Class<?> type) {
        return new Checklist("methods of " + type.getSimpleName());
    }
}
