package kraftbed.kafka.settings;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The settings that runs do not draw at random, by reason. The adapter gives some of them values of its own.
 * Texts, lists and classes are also left alone, unless a validator names their values.
 */
enum LeftAlone {
    /** They need certificates, or servers for Kerberos, OAuth or DNS. */
    NEEDS_OTHER_SYSTEMS("ssl\\..*|sasl\\..*|security\\..*|zookeeper\\..*|password\\..*|client.dns.lookup"),
    /** They describe the cluster, which the scenario decides. */
    TOPOLOGY("(reserved.)?broker.*\\.id.*|.*replication.factor|.*min.isr|.*auto.join.*|auto.create.*"),
    /** Kafka does not support them in production. */
    UNFINISHED("unstable\\..*|.*two.phase.*|internal.(metadata|throw|leave).*|.*\\.version|eligible.*"
        + "|group.(share|coordinator.new).enable"),
    /** They turn off a mechanism that the checks demand. */
    TURNS_OFF("log.cleaner.enable|delete.topic.enable|.*verification.enable|remote.*(enable|disable)"
        + "|.*migration.policy"),
    /** A low limit makes Kafka refuse the workload, as it should. {@link Limit} draws some of them. */
    REFUSES("max.connection.*|group.*max.(size|share.sessions)|.*timestamp.*max.ms|server.max.startup.*"
        + "|transaction.max.*|group.*\\.(min|max)\\..*ms|.*dedupe.buffer.size"),
    /** They delete data on purpose. The flags {@code compaction} and {@code short_expiry} decide on that. */
    DELETES("(?!metadata).*retention.(ms|minutes|hours|bytes)|.*expiration.ms|.*delivery.count.limit"),
    /** They weaken a promise, so {@link Draws#weakensPromises} decides on them. */
    WEAKENS(".*acks|enable.idempotence|retries|min.insync.replicas|unclean.leader.election.enable|flush.messages"),
    /** The workload must call the client accordingly, and so draws them itself. */
    CHANGES_CALLS("group.protocol|share.acknowledgement.mode|enable.metrics.push"),
    /** The segments of internal topics would exceed the simulator's limit for a file. */
    TOO_LARGE("log.preallocate");

    private final Pattern names;

    LeftAlone(String names) {
        this.names = Pattern.compile(names);
    }

    static boolean has(String setting) {
        return Arrays.stream(values()).anyMatch(reason -> reason.names.matcher(setting).matches());
    }
}
