package kraftbed.kafka;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import kraftbed.kit.Core;
import kraftbed.kit.Node;
import org.apache.kafka.common.Uuid;

/**
 * The settings of Kafka's servers, topics and clients. Timeouts follow the scenario's, and sizes are far below Kafka's
 * defaults, so that a short run has several segments and snapshots.
 *
 * <p>The voters are the controllers. The observers are the brokers; without observers, each voter is both.
 */
public final class Configuration {
    static final String DATA = "/kafka/data";
    private static final int BROKER_PORT = 9092;
    public static final int CONTROLLER_PORT = 9093;
    public static final String CONTROLLER_LISTENER = "CONTROLLER";

    private Configuration() { }

    static void declare(Core core) {
        core.number("partitions", 1, 3).number("segment_ms", 1000, 16000).number("snapshot_bytes", 1024, 1 << 16)
            .number("workload_rate", 16, 48).flag("compaction").flag("consumer_protocol").flag("cooperative")
            .flag("static_members").flag("dynamic_quorum").option("without_syncs").option("without_eligible_replicas")
            .number("weight_change_voters", 0, 0);
    }

    public static List<Integer> brokers(Node node) {
        return node.observers().isEmpty() ? node.voters() : node.observers();
    }

    public static int replicas(Node node) {
        return Math.min(3, brokers(node).size());
    }

    static int minInSync(Node node) {
        return Math.min(2, replicas(node));
    }

    public static boolean hasDynamicQuorum(Node node) {
        return node.isOn("dynamic_quorum") || changesVoters(node);
    }

    public static boolean changesVoters(Node node) {
        return node.number("weight_change_voters") > 0;
    }

    /** Of a controller in a dynamic quorum. */
    public static Uuid directory(int id) {
        return new Uuid(1, id);
    }

    /** Each broker is in a rack of its own, so a consumer can choose the replica that it reads. */
    public static String rack(int id) {
        return "rack" + id;
    }

    /** The addresses of all controllers, each as {@code form} makes it of its id and its address. */
    static String controllers(Node node, BiFunction<Integer, String, String> form) {
        return node.voters().stream().map(id -> form.apply(id, Node.host(id) + ":" + CONTROLLER_PORT))
            .collect(Collectors.joining(","));
    }

    static Map<String, String> ofServer(Node node) {
        boolean isBroker = brokers(node).contains(node.id());
        boolean isController = node.voters().contains(node.id());
        String broker = "PLAINTEXT://" + Node.host(node.id()) + ":" + BROKER_PORT;
        String controller = "CONTROLLER://" + Node.host(node.id()) + ":" + CONTROLLER_PORT;
        Map<String, Object> all = new TreeMap<>();
        all.put("node.id", node.id());
        all.put("process.roles", !isController ? "broker" : isBroker ? "broker,controller" : "controller");
        all.put("listeners", !isController ? broker : isBroker ? broker + "," + controller : controller);
        all.put("controller.listener.names", CONTROLLER_LISTENER);
        all.put("listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT");
        if (hasDynamicQuorum(node)) {
            all.put("controller.quorum.bootstrap.servers", controllers(node, (id, address) -> address));
        } else {
            all.put("controller.quorum.voters", controllers(node, (id, address) -> id + "@" + address));
        }
        all.put("log.dirs", DATA);
        all.put("auto.create.topics.enable", false);
        all.put("min.insync.replicas", minInSync(node));
        all.put("broker.rack", rack(node.id()));
        all.put("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector");
        if (!node.isOn("without_syncs")) {
            all.put("log.flush.interval.messages", 1);
        }
        addTimes(all, node);
        addCoordinators(all, node);
        addSizes(all, node);
        return texts(all);
    }

    private static void addTimes(Map<String, Object> all, Node node) {
        long election = node.electionTimeout().toMillis();
        long fetchWait = node.number("fetch_max_wait_ms");
        all.put("controller.quorum.election.timeout.ms", election);
        all.put("controller.quorum.election.backoff.max.ms", node.number("election_backoff_max_ms"));
        all.put("controller.quorum.fetch.timeout.ms", node.number("fetch_timeout_ms"));
        all.put("controller.quorum.request.timeout.ms", node.requestTimeout().toMillis());
        all.put("controller.quorum.retry.backoff.ms", node.number("retry_backoff_ms"));
        all.put("broker.heartbeat.interval.ms", election);
        all.put("broker.session.timeout.ms", 4 * election);
        all.put("replica.lag.time.max.ms", 4 * election + fetchWait);
        all.put("replica.fetch.wait.max.ms", fetchWait);
        all.put("replica.fetch.backoff.ms", election / 2);
        all.put("replica.socket.timeout.ms", node.requestTimeout().toMillis() + fetchWait);
        all.put("request.timeout.ms", node.requestTimeout().toMillis());
        all.put("controller.socket.timeout.ms", node.requestTimeout().toMillis());
        all.put("replica.high.watermark.checkpoint.interval.ms", 4 * election);
        all.put("leader.imbalance.check.interval.seconds", Math.max(1, 10 * election / 1000));
    }

    private static void addCoordinators(Map<String, Object> all, Node node) {
        long election = node.electionTimeout().toMillis();
        all.put("offsets.topic.num.partitions", node.number("partitions"));
        all.put("offsets.topic.replication.factor", replicas(node));
        all.put("offsets.commit.timeout.ms", node.requestTimeout().toMillis());
        all.put("offsets.load.buffer.size", 1 << 14);
        all.put("group.coordinator.threads", 1);
        all.put("group.initial.rebalance.delay.ms", 0);
        all.put("group.min.session.timeout.ms", election);
        all.put("group.consumer.min.session.timeout.ms", election);
        all.put("group.consumer.session.timeout.ms", 6 * election);
        all.put("group.consumer.min.heartbeat.interval.ms", election);
        all.put("group.consumer.heartbeat.interval.ms", election);
        all.put("transaction.state.log.num.partitions", node.number("partitions"));
        all.put("transaction.state.log.replication.factor", replicas(node));
        all.put("transaction.state.log.min.isr", minInSync(node));
        all.put("transaction.state.log.load.buffer.size", 1 << 14);
        all.put("transaction.abort.timed.out.transaction.cleanup.interval.ms", 2 * election);
    }

    private static void addSizes(Map<String, Object> all, Node node) {
        long election = node.electionTimeout().toMillis();
        all.put("log.roll.ms", node.number("segment_ms"));
        all.put("log.retention.ms", -1);
        all.put("log.initial.task.delay.ms", election);
        all.put("log.retention.check.interval.ms", 2 * election);
        all.put("log.segment.delete.delay.ms", 2 * election);
        all.put("log.cleaner.backoff.ms", 2 * election);
        all.put("log.cleaner.min.cleanable.ratio", 0.01);
        all.put("log.cleaner.io.buffer.size", 1 << 14);
        all.put("metadata.log.max.record.bytes.between.snapshots", node.number("snapshot_bytes"));
        all.put("log.index.size.max.bytes", 4096);
        all.put("log.index.interval.bytes", 512);
        all.put("log.cleaner.dedupe.buffer.size", 1 << 21);
        all.put("num.io.threads", 2);
        all.put("num.network.threads", 1);
        all.put("background.threads", 2);
        all.put("num.recovery.threads.per.data.dir", 1);
    }

    public static Map<String, Object> ofClient(Node node) {
        Map<String, Object> all = new TreeMap<>();
        all.put("bootstrap.servers",
            brokers(node).stream().map(id -> Node.host(id) + ":" + BROKER_PORT).collect(Collectors.joining(",")));
        all.put("request.timeout.ms", (int) node.requestTimeout().toMillis());
        all.put("metadata.max.age.ms", 5 * node.requestTimeout().toMillis());
        all.put("enable.metrics.push", false);
        return all;
    }

    private static Map<String, String> texts(Map<String, Object> values) {
        Map<String, String> texts = new TreeMap<>();
        values.forEach((name, value) -> texts.put(name, value.toString()));
        return texts;
    }
}
