package kraftbed.kafka.settings;

import java.time.Duration;
import kraftbed.kit.Node;

/**
 * Kafka's timeouts. They follow the scenario's. The option {@code default_timeouts} keeps Kafka's own, except for the
 * elections of controllers.
 */
public final class Times {
    /** Kafka's least value of {@code offsets.retention.minutes}. */
    public static final Duration OFFSETS_RETENTION = Duration.ofMinutes(1);
    /** For this time, a member of a share group has the records that it has got. */
    public static final Duration RECORD_LOCK = Duration.ofSeconds(3);
    /** In request timeouts. The promises need an expiry well above the delivery timeout and the scenario's outages. */
    private static final int EXPIRY = 12;
    /** In election timeouts. */
    private static final int SESSION = 6;

    private Times() { }

    public static boolean areDefault(Node node) {
        return node.isOn("default_timeouts");
    }

    /** The producers' {@code transaction.timeout.ms}. */
    public static Duration ofTransaction(Node node) {
        return areDefault(node) ? Duration.ofMinutes(1)
            : Limit.TRANSACTION_TIMEOUT.drawn().map(Duration::ofMillis).orElse(node.requestTimeout().multipliedBy(4));
    }

    /** The members' {@code max.poll.interval.ms}. */
    public static Duration ofRebalance(Node node) {
        return areDefault(node) ? Duration.ofMinutes(5) : node.electionTimeout().multipliedBy(12);
    }

    /** The session of a member of a consumer group or a share group. */
    public static Duration ofSession(Node node) {
        return areDefault(node) ? Duration.ofSeconds(45) : node.electionTimeout().multipliedBy(SESSION);
    }

    /** Requires a timeout, unless the run keeps the defaults. */
    public static void set(Node node, Settings all, String name, Duration time) {
        if (!areDefault(node)) {
            all.require(name, time.toMillis());
        }
    }

    static void addToServer(Settings all, Node node) {
        long election = node.electionTimeout().toMillis();
        // The final check waits for these tasks.
        all.require("log.initial.task.delay.ms", election);
        all.require("log.retention.check.interval.ms", 2 * election);
        all.require("log.cleaner.backoff.ms", 2 * election);
        all.require("remote.log.manager.task.interval.ms", 2 * election);
        all.require("log.roll.ms", node.number("segment_ms"));
        all.require("controller.quorum.election.timeout.ms", election);
        all.require("controller.quorum.election.backoff.max.ms", node.number("election_backoff_max_ms"));
        all.require("controller.quorum.fetch.timeout.ms", node.number("fetch_timeout_ms"));
        all.require("controller.quorum.retry.backoff.ms", node.number("retry_backoff_ms"));
        if (!areDefault(node)) {
            addReplication(all, node);
            addCoordinators(all, node);
            addConnections(all, node);
        }
        if (node.isOn("short_expiry")) {
            long expiry = EXPIRY * node.requestTimeout().toMillis();
            all.require("producer.id.expiration.ms", expiry).require("transactional.id.expiration.ms", expiry);
            all.require("log.cleaner.delete.retention.ms", expiry).require("delegation.token.expiry.time.ms", expiry);
            all.require("offsets.retention.minutes", OFFSETS_RETENTION.toMinutes());
        }
    }

    /** A connection to a machine that does not answer costs no more time than a request. */
    static void addConnections(Settings all, Node node) {
        set(node, all, "socket.connection.setup.timeout.ms", node.requestTimeout());
        set(node, all, "socket.connection.setup.timeout.max.ms", node.requestTimeout());
    }

    /** For the kind of group whose settings have this prefix. */
    static void addSession(Settings all, Node node, String group) {
        long election = node.electionTimeout().toMillis();
        all.require(group + "min.session.timeout.ms", election);
        all.require(group + "session.timeout.ms", SESSION * election);
        all.require(group + "min.heartbeat.interval.ms", election).require(group + "heartbeat.interval.ms", election);
    }

    private static void addReplication(Settings all, Node node) {
        long election = node.electionTimeout().toMillis();
        long request = node.requestTimeout().toMillis();
        long fetchWait = node.number("fetch_max_wait_ms");
        all.require("controller.quorum.request.timeout.ms", request);
        all.require("broker.heartbeat.interval.ms", election);
        all.require("broker.session.timeout.ms", 4 * election);
        all.require("replica.lag.time.max.ms", 4 * election + fetchWait);
        // With a least size, each acknowledgement can take this whole time.
        boolean awaitsBytes = Draws.ofCluster(node).draw(Part.SERVER).containsKey("replica.fetch.min.bytes");
        all.require("replica.fetch.wait.max.ms", awaitsBytes ? fetchWait / 4 : fetchWait);
        all.require("replica.fetch.backoff.ms", election / 2);
        all.require("replica.socket.timeout.ms", request + fetchWait);
        all.require("request.timeout.ms", request);
        all.require("controller.socket.timeout.ms", request);
        all.prefer("replica.high.watermark.checkpoint.interval.ms", 4 * election);
        all.prefer("leader.imbalance.check.interval.seconds", Math.max(1, 10 * election / 1000));
        all.prefer("log.segment.delete.delay.ms", 2 * election);
    }

    private static void addCoordinators(Settings all, Node node) {
        long election = node.electionTimeout().toMillis();
        all.require("offsets.commit.timeout.ms", node.requestTimeout().toMillis());
        all.require("share.coordinator.write.timeout.ms", node.requestTimeout().toMillis());
        all.prefer("group.initial.rebalance.delay.ms", 0);
        all.require("group.min.session.timeout.ms", election);
        addSession(all, node, "group.consumer.");
        addSession(all, node, "group.share.");
        all.require("group.share.min.record.lock.duration.ms", 1000);
        all.require("group.share.record.lock.duration.ms", RECORD_LOCK.toMillis());
        all.require("group.share.initialize.retry.interval.ms", 2 * node.requestTimeout().toMillis());
        all.require("transaction.abort.timed.out.transaction.cleanup.interval.ms", 2 * election);
    }
}
