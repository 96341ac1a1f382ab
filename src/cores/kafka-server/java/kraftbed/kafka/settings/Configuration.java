package kraftbed.kafka.settings;

import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import kraftbed.kit.Core;
import kraftbed.kit.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.replica.RackAwareReplicaSelector;
import org.apache.kafka.common.utils.Utils;

/**
 * The settings of Kafka's servers and clients that follow from the scenario and the flags of a run. Sizes are far
 * below Kafka's defaults, so that a short run has several segments and snapshots. {@link Draws} varies the others.
 *
 * <p>The voters are the controllers. The observers are the brokers; without observers, each voter is both.
 */
public final class Configuration {
    public static final String DATA = "/kafka/data";
    private static final int BROKER_PORT = 9092;
    public static final int CONTROLLER_PORT = 9093;
    public static final String CONTROLLER_LISTENER = "CONTROLLER";
    /** The prefix for the clients with which brokers keep the metadata of the remote tier. */
    static final String OF_REMOTE_CLIENTS = "rlmm.config.remote.log.metadata.common.client.";

    private Configuration() { }

    public static void declare(Core core) {
        core.number("partitions", 1, 3).number("segment_ms", 1000, 16000).number("snapshot_bytes", 1024, 1 << 16)
            .number("workload_rate", 12, 36).flag("compaction").flag("consumer_protocol").flag("cooperative")
            .flag("static_members").flag("dynamic_quorum").option("without_syncs").option("without_eligible_replicas")
            .number("weight_change_voters", 0, 0).number("settings_seed", 1 << 29, (1 << 30) - 1).flag("short_timers")
            .flag("two_log_folders").flag("authentication").flag("quotas").flag("share_groups")
            .flag("counters_near_limits").flag("small_limits").option("default_timeouts").option("short_expiry")
            .option("tiered_storage").option("preempted_senders").option("default_sizes");
        // Kafka's defaults. The clients only produce.
        core.deployed("default_timeouts").deployed("default_sizes").deployed("without_syncs")
            .deployed("request_timeout_ms", 30_000).deployed("segment_ms", 604_800_000)
            .deployed("snapshot_bytes", 20 << 20).deployed("settings_seed", 0).deployed("partitions", 1)
            .deployed("workload_rate", 20).deployed("weight_produce", 24);
    }

    public static List<Integer> brokers(Node node) {
        return node.observers().isEmpty() ? node.voters() : node.observers();
    }

    public static int replicas(Node node) {
        return Math.min(3, brokers(node).size());
    }

    public static int minInSync(Node node) {
        return Draws.ofCluster(node).weakensPromises("min.insync.replicas") ? 1 : Math.min(2, replicas(node));
    }

    public static boolean electsUncleanly(Node node) {
        return Draws.ofCluster(node).weakensPromises("unclean.leader.election.enable") && sharesMemory(node);
    }

    /** The nodes of another release run in another JVM. */
    public static boolean sharesMemory(Node node) {
        return !node.isOn("several_cores");
    }

    /** Whether the run tests a user's application, and not Kafka. */
    public static boolean servesApplications(Node node) {
        return !node.roles().isEmpty();
    }

    public static boolean hasTieredStorage(Node node) {
        return node.isOn("tiered_storage") && sharesMemory(node);
    }

    public static List<String> logFolders(Node node) {
        return node.isOn("two_log_folders") ? List.of(DATA, DATA + "2") : List.of(DATA);
    }

    /** The partition of a coordinator's topic that has this group or transactional id. */
    public static TopicPartition partitionFor(Node node, String topic, Object key) {
        return new TopicPartition(topic, Utils.abs(key.hashCode()) % (int) node.number("partitions"));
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
    public static String controllers(Node node, BiFunction<Integer, String, String> form) {
        return node.voters().stream().map(id -> form.apply(id, Node.host(id) + ":" + CONTROLLER_PORT))
            .collect(Collectors.joining(","));
    }

    public static Settings ofServer(Node node) {
        Settings all = new Settings();
        addRoles(all, node);
        all.require("log.dirs", String.join(",", logFolders(node)));
        all.require("auto.create.topics.enable", false).require("log.retention.ms", -1);
        all.require("min.insync.replicas", minInSync(node));
        all.require("unclean.leader.election.enable", electsUncleanly(node));
        all.require("broker.rack", rack(node.id()));
        all.require("replica.selector.class", RackAwareReplicaSelector.class.getName());
        ShareGroups.addToServer(all, node);
        if (!node.isOn("without_syncs")) {
            all.require("log.flush.interval.messages", 1);
        }
        if (Security.isOn(node)) {
            Security.addToServer(all, node);
        }
        if (hasTieredStorage(node)) {
            addTieredStorage(all, node);
        }
        for (String topic : List.of("offsets.topic.", "transaction.state.log.", "share.coordinator.state.topic.",
            "rlmm.config.remote.log.metadata.topic.")) {
            all.require(topic + "num.partitions", node.number("partitions"));
            all.require(topic + "replication.factor", replicas(node)).require(topic + "min.isr", minInSync(node));
        }
        Times.addToServer(all, node);
        addSizes(all, node);
        if (servesApplications(node)) {
            addForApplications(all, node);
        }
        return all;
    }

    private static void addRoles(Settings all, Node node) {
        boolean isBroker = brokers(node).contains(node.id());
        boolean isController = node.voters().contains(node.id());
        String host = "://" + Node.host(node.id()) + ":";
        String broker = "PLAINTEXT" + host + BROKER_PORT
            + (Security.isOn(node) ? "," + Security.LISTENER + host + Security.PORT : "");
        String controller = CONTROLLER_LISTENER + host + CONTROLLER_PORT;
        all.require("node.id", node.id());
        all.require("process.roles", !isController ? "broker" : isBroker ? "broker,controller" : "controller");
        all.require("listeners", !isController ? broker : isBroker ? broker + "," + controller : controller);
        all.require("controller.listener.names", CONTROLLER_LISTENER);
        all.require("listener.security.protocol.map",
            "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,CLIENTS:SASL_PLAINTEXT");
        if (hasDynamicQuorum(node)) {
            all.require("controller.quorum.bootstrap.servers", controllers(node, (id, address) -> address));
        } else {
            all.require("controller.quorum.voters", controllers(node, (id, address) -> id + "@" + address));
        }
    }

    private static void addTieredStorage(Settings all, Node node) {
        all.require("remote.log.storage.system.enable", true);
        all.require("remote.log.metadata.manager.listener.name", "PLAINTEXT");
        all.require(OF_REMOTE_CLIENTS + "enable.metrics.push", false);
        Times.set(node, all, OF_REMOTE_CLIENTS + "request.timeout.ms", node.requestTimeout());
    }

    /** Topics are created as in production. Housekeeping would only cost time, and delete the records to be judged. */
    private static void addForApplications(Settings all, Node node) {
        all.require("auto.create.topics.enable", true).require("default.replication.factor", replicas(node));
        for (String rare : List.of("log.roll.ms", "log.retention.check.interval.ms", "log.cleaner.backoff.ms",
            "metadata.max.idle.interval.ms", "metadata.log.max.record.bytes.between.snapshots")) {
            all.require(rare, Integer.MAX_VALUE);
        }
        all.require("log.index.interval.bytes", 4096).require("group.streams.initial.rebalance.delay.ms", 0);
        Times.addSession(all, node, "group.streams.");
    }

    private static void addSizes(Settings all, Node node) {
        all.require("log.cleaner.min.cleanable.ratio", 0.01);
        all.require("metadata.log.max.record.bytes.between.snapshots", node.number("snapshot_bytes"));
        all.require("log.cleaner.dedupe.buffer.size", 1 << 21);
        for (String buffer
            : List.of("log.cleaner.io", "offsets.load", "transaction.state.log.load", "share.coordinator.load")) {
            all.prefer(buffer + ".buffer.size", 1 << 14);
        }
        if (node.isOn("default_sizes")) {
            // An index of the default size takes 10 MiB of the run's memory. This one lasts for a segment of 20 MiB.
            all.prefer("log.index.size.max.bytes", 1 << 16);
            return;
        }
        all.prefer("log.index.size.max.bytes", 4096).prefer("log.index.interval.bytes", 512);
        all.prefer("num.io.threads", 2).prefer("num.network.threads", 1).prefer("background.threads", 2);
        all.prefer("num.recovery.threads.per.data.dir", 1).prefer("group.coordinator.threads", 1);
    }

    public static Settings ofClient(Node node, String id) {
        int port = Security.isOn(node) ? Security.PORT : BROKER_PORT;
        Settings all = new Settings().require("client.id", id).require("enable.metrics.push", false);
        all.require("bootstrap.servers",
            brokers(node).stream().map(broker -> Node.host(broker) + ":" + port).collect(Collectors.joining(",")));
        all.require("metric.reporters", "");
        // The final check waits until groups have noticed new partitions.
        all.prefer("metadata.max.age.ms", Math.min(10_000, 5 * node.requestTimeout().toMillis()));
        Times.set(node, all, "request.timeout.ms", node.requestTimeout());
        Times.addConnections(all, node);
        return Security.isOn(node) ? Security.Mechanism.PLAIN.logIn(all, Security.PASSWORD) : all;
    }
}
