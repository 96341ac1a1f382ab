package kraftbed;

import kraftbed.disk.Folder;
import kraftbed.misfit.Misfit;

import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.HostResolver;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestAndSize;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.snapshot.SnapshotWriter;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * All that differs between Kafka 3.9 and 4.4 in what this adapter touches. Here Kafka is called by name and not by type, so that one source
 * is compiled for each version. What Kafka keeps to its package is reached in the same way.
 */
final class Versions {
    /** The methods of a class by name. The JDK would copy all of them for each search. */
    private static final ClassValue<Map<String, Method>> METHODS = new ClassValue<>() {
        @Override protected Map<String, Method> computeValue(Class<?> type) {
            Map<String, Method> methods = new HashMap<>();
            for (Method method : type.getDeclaredMethods()) {
                if (!method.isSynthetic() && method.trySetAccessible())
                    methods.putIfAbsent(method.getName(), method);
            }
            return methods;
        }
    };
    /** ReplicatedLog is named RaftLog since 4.3. */
    private static final Class<?> LOG = classNamed("org.apache.kafka.raft.RaftLog", "org.apache.kafka.raft.ReplicatedLog");
    /** Kafka moved it and others to `internals` in 4.4. */
    private static final Class<?> LOG_CONTEXT =
        classNamed("org.apache.kafka.common.utils.internals.LogContext", "org.apache.kafka.common.utils.LogContext");
    private static final Method HANDLE = methodOf(KafkaRaftClient.class, "handle");
    /** Where the future response is before 4.4. */
    private static final Field COMPLETION = HANDLE.getReturnType() == void.class ? fieldOf(RaftRequest.Inbound.class, "completion") : null;
    private static final Method PARSE_REQUEST = methodOf(AbstractRequest.class, "parseRequest");
    private static final boolean PARSES_BUFFERS = PARSE_REQUEST.getParameterTypes()[2] == ByteBuffer.class;

    /** Since 4.0. */
    static final boolean HAS_PRE_VOTE = has(QuorumState.class, "isProspective");
    /** Since 4.1. */
    static final boolean HAS_UPGRADE = has(KafkaRaftClient.class, "upgradeKRaftVersion");
    /** Since 4.2. */
    static final boolean HAS_AUTO_JOIN = QuorumConfig.CONFIG_DEF.names().contains(Settings.AUTO_JOIN);
    /** Both since 4.3. */
    static final boolean HAS_FETCH_LIMITS = QuorumConfig.CONFIG_DEF.names().contains(Settings.FETCH_BYTES);
    static final boolean HAS_BOOTSTRAP_CALL = has(RaftClient.Listener.class, "handleLoadBootstrap");

    static boolean has(Class<?> type, String method) {
        return METHODS.get(type).containsKey(method);
    }

    static String version() {
        Class<?> info = classNamed("org.apache.kafka.common.utils.internals.AppInfoParser", "org.apache.kafka.common.utils.AppInfoParser");
        return (String) call(methodOf(info, "getVersion"), null);
    }

    /** Kafka's own client, with the constructor that its tests use: it takes the queue and the source of random numbers. */
    @SuppressWarnings("unchecked")
    static KafkaRaftClient<byte[]> raftClient(Object log, Object... others) {
        List<Object> arguments = new ArrayList<>(Arrays.asList(others));
        arguments.add(5, log);
        arguments.add(15, create(LOG_CONTEXT, ""));
        Object client = create(KafkaRaftClient.class, arguments.toArray());
        // Kafka calls its listeners in the order of their identity hashes, which differ between processes.
        setField(client, "listenerContexts", new LinkedHashMap<>());
        return (KafkaRaftClient<byte[]>) client;
    }

    /** Kafka's own log: KafkaRaftLog since 4.3, and Scala's KafkaMetadataLog before. Its settings are a Scala class until 4.0. */
    static Object log(int node, long segmentMs, long retentionBytes, long retentionMs, Time time, Tasks tasks) {
        List<Object> arguments = new ArrayList<>(
            List.of(Storage.PARTITION, Uuid.METADATA_TOPIC_ID, Folder.PATH.toFile(), time, tasks));
        Class<?> config = classNamed("org.apache.kafka.raft.MetadataLogConfig", "kafka.raft.MetadataLogConfig");
        if (isScala(config)) {
            int batchBytes = KafkaRaftClient.MAX_BATCH_SIZE_BYTES;
            // A file is deleted after a minute, as by default.
            arguments.add(create(config, Storage.SEGMENT_BYTES, batchBytes, segmentMs, retentionBytes, retentionMs,
                batchBytes, batchBytes, 60_000L, node));
        } else {
            Map<String, Object> values = Map.of("metadata.log.segment.bytes", Storage.SEGMENT_BYTES,
                "metadata.log.segment.ms", segmentMs, "metadata.max.retention.bytes", retentionBytes,
                "metadata.max.retention.ms", retentionMs);
            arguments.add(create(config, new AbstractConfig((ConfigDef) read(fieldOf(config, "CONFIG_DEF"), null), values, false)));
            arguments.add(node);
        }
        Class<?> log = classNamed("org.apache.kafka.raft.internals.KafkaRaftLog", "kafka.raft.KafkaMetadataLog");
        return call(methodOf(log, isScala(log) ? "apply" : "createLog"), null, arguments.toArray());
    }

    static Object callLog(Object log, String method, Object... arguments) {
        return call(methodOf(LOG, method), log, arguments);
    }

    /** A log whose calls go to the handler. */
    static Object asLog(Handler handler) {
        return implement(LOG, handler);
    }

    /** The class of a snapshot's id moved in 4.1. */
    @SuppressWarnings("unchecked")
    static Optional<SnapshotWriter<byte[]>> createSnapshot(KafkaRaftClient<?> client, long end, int epoch, long time) {
        Method method = methodOf(KafkaRaftClient.class, "createSnapshot");
        Object id = create(method.getParameterTypes()[0], end, epoch);
        return (Optional<SnapshotWriter<byte[]>>) call(method, client, id, time);
    }

    /** Kafka cleans its log once a minute, and has no setting for it. */
    static void cleanEvery(KafkaRaftClient<?> client, long ms) {
        Object cleaner = field(client, "snapshotCleaner");
        setField(cleaner, "delayMs", ms);
        invoke(field(cleaner, "timer"), "reset", ms);
    }

    static Object invoke(Object target, String method, Object... arguments) {
        return call(methodOf(target.getClass(), method), target, arguments);
    }

    static Object field(Object target, String name) {
        return read(fieldOf(target.getClass(), name), target);
    }

    static void setField(Object target, String name, Object value) {
        try {
            fieldOf(target.getClass(), name).set(target, value);
        } catch (IllegalAccessException error) {
            throw new Misfit(target.getClass().getName() + "." + name + " cannot be set");
        }
    }

    /** The difference in words if this build lacks a member, or null. The class is named from org.apache.kafka.raft on. */
    static String lack(String member) {
        String owner = member.substring(0, member.lastIndexOf('.'));
        String name = member.substring(owner.length() + 1);
        try {
            Class<?> type = owner.equals("Log") ? LOG : Class.forName("org.apache.kafka.raft." + owner);
            boolean has = METHODS.get(type).containsKey(name)
                || Arrays.stream(type.getDeclaredFields()).anyMatch(field -> field.getName().equals(name));
            return has ? null : "it has no " + type.getSimpleName() + "." + name;
        } catch (ClassNotFoundException missing) {
            return "it has no class " + missing.getMessage();
        }
    }

    /** The class of a vote moved in 4.0. */
    static ElectionState withVote(ElectionState state, Optional<?> vote) {
        Object voters = read(fieldOf(ElectionState.class, "voters"), state);
        return (ElectionState) create(ElectionState.class, state.epoch(), state.optionalLeaderId(), vote, voters);
    }

    /** Since 4.0 it takes a fourth argument, for metrics. */
    static void initialize(KafkaRaftClient<?> client, Map<Integer, InetSocketAddress> voters, QuorumStateStore votes, Gauges gauges) {
        Method initialize = methodOf(KafkaRaftClient.class, "initialize");
        List<Object> arguments = new ArrayList<>(List.of(voters, votes, gauges.metrics));
        if (initialize.getParameterCount() == 4)
            arguments.add(implement(initialize.getParameterTypes()[3], (method, values) -> {
                if (method.getName().equals("setIgnoredStaticVoters"))
                    gauges.setIgnoresStaticVoters((boolean) values[0]);
                return null;
            }));
        call(initialize, client, arguments.toArray());
    }

    static QuorumState quorum(KafkaRaftClient<?> client) {
        return (QuorumState) call(methodOf(KafkaRaftClient.class, "quorum"), client);
    }

    /** Since 4.4 the client returns the future response; before, the request has it. */
    @SuppressWarnings("unchecked")
    static CompletionStage<RaftResponse.Outbound> handle(KafkaRaftClient<?> client, RaftRequest.Inbound request) {
        Object response = call(HANDLE, client, request);
        return (CompletionStage<RaftResponse.Outbound>) (COMPLETION == null ? response : read(COMPLETION, request));
    }

    /** Since 4.1 it reads a `Readable`; before, a buffer. */
    static ApiMessage parseRequest(RequestHeader header, ByteBuffer body) {
        Object bytes = PARSES_BUFFERS ? body : new ByteBufferAccessor(body);
        return ((RequestAndSize) call(PARSE_REQUEST, null, header.apiKey(), header.apiVersion(), bytes)).request.data();
    }

    /** Kafka's own network client, with the settings of its RaftManager. It takes one more argument since 4.0, and three since 4.4. */
    static KafkaClient networkClient(Selectable sockets, HostResolver resolver, String name, int requestTimeoutMs, Time time) {
        List<Object> arguments = new ArrayList<>(Arrays.asList(new ManualMetadataUpdater(), null, sockets, name, 1, 50L, 500L,
            Selectable.USE_DEFAULT_BUFFER_SIZE, Selectable.USE_DEFAULT_BUFFER_SIZE, requestTimeoutMs, 10_000L, 30_000L, time, true,
            new ApiVersions(), null, create(LOG_CONTEXT, ""), resolver, null));
        int count = Arrays.stream(NetworkClient.class.getConstructors()).mapToInt(Constructor::getParameterCount).max().getAsInt();
        if (count > 20)
            arguments.add(Long.MAX_VALUE);
        arguments.add(MetadataRecoveryStrategy.NONE);
        if (count > 21) {
            arguments.add(read(fieldOf(classNamed("org.apache.kafka.clients.BootstrapConfiguration"), "DISABLED"), null));
            arguments.add(false);
        }
        return (KafkaClient) create(NetworkClient.class, arguments.toArray());
    }

    interface Handler {
        Object call(Method method, Object[] arguments) throws ReflectiveOperationException;
    }

    /** An object of an interface whose methods differ between versions. */
    @SuppressWarnings({"unchecked", "deprecation"})
    static <T> T implement(Class<T> type, Handler handler) {
        return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            // Otherwise each call of the method would walk the stack to check its caller.
            if (!method.isAccessible())
                method.setAccessible(true);
            try {
                return handler.call(method, arguments);
            } catch (InvocationTargetException error) {
                throw error.getCause();
            }
        });
    }

    private static boolean isScala(Class<?> type) {
        return type.getName().startsWith("kafka.");
    }

    private static Class<?> classNamed(String... names) {
        for (String name : names) {
            try {
                return Class.forName(name);
            } catch (ClassNotFoundException other) {
                // It has the next name.
            }
        }
        throw new Misfit("it has no class " + String.join(" or ", names));
    }

    private static Field fieldOf(Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException error) {
            throw new Misfit("it has no field " + type.getName() + "." + name);
        }
    }

    private static Object read(Field field, Object target) {
        try {
            return field.get(target);
        } catch (IllegalAccessException error) {
            throw new IllegalStateException("fieldOf has made it accessible", error);
        }
    }

    private static Method methodOf(Class<?> type, String name) {
        Method method = METHODS.get(type).get(name);
        if (method == null)
            throw new Misfit("it has no method " + type.getName() + "." + name);
        return method;
    }

    private static Object call(Method method, Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException error) {
            throw unchecked(error);
        } catch (IllegalAccessException | IllegalArgumentException error) {
            throw new Misfit("it has " + method + ", and the adapter passes " + types(arguments));
        }
    }

    private static Object create(Class<?> type, Object... arguments) {
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (constructor.getParameterCount() != arguments.length)
                continue;
            try {
                constructor.setAccessible(true);
                return constructor.newInstance(arguments);
            } catch (InvocationTargetException error) {
                throw unchecked(error);
            } catch (ReflectiveOperationException | IllegalArgumentException error) {
                throw new Misfit("it has " + constructor + ", and the adapter passes " + types(arguments));
            }
        }
        throw new Misfit("no constructor of " + type.getName() + " takes " + arguments.length + " arguments: " + types(arguments));
    }

    private static List<String> types(Object[] arguments) {
        return Arrays.stream(arguments).map(argument -> argument == null ? "null" : argument.getClass().getSimpleName()).toList();
    }

    private static RuntimeException unchecked(InvocationTargetException error) {
        if (error.getCause() instanceof Error fatal)
            throw fatal;
        return error.getCause() instanceof RuntimeException fault ? fault : new IllegalStateException(error.getCause());
    }
}
