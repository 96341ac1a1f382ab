package kraftbed;

import kraftbed.Uses.Use;

import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.raft.QuorumConfig;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The controller.quorum.* settings of a node. A version of Kafka ignores those that it does not have. */
final class Settings {
    static final String AUTO_JOIN = "controller.quorum.auto.join.enable";
    static final String FETCH_BYTES = "controller.quorum.fetch.max.bytes";
    static final String CHUNK_BYTES = "controller.quorum.fetch.snapshot.max.bytes";
    /** KafkaRaftClient.MAX_FETCH_WAIT_MS. */
    static final int REAL_FETCH_WAIT_MS = 500;
    /** The adapter's settings with which a node has the constants and defaults of a real controller. */
    static final Map<String, Object> DEPLOYED = new TreeMap<>(Map.of(
        "real_fetch_wait", true, "fetch_max_wait_ms", REAL_FETCH_WAIT_MS, "no_op_ms", 500, "clean_every_ms", 60_000,
        "segment_ms", Storage.SEGMENT_MS_DEFAULT, "bootstrap_servers", 0, "listeners", 1, "random_faults_ms", 0));

    private Settings() {
    }

    static AbstractConfig of(Start start, Addresses addresses, Uses uses) {
        Map<String, Object> values = new HashMap<>();
        // Kafka's names of the timeouts are those of the simulator with other separators.
        for (String name : QuorumConfig.CONFIG_DEF.names()) {
            String setting = name.replace("controller.quorum.", "").replace('.', '_');
            if (start.has(setting) && name.endsWith(".ms"))
                values.put(name, (int) start.number(setting, 0));
        }
        if (start.has("fetch_bytes_max"))
            values.put(FETCH_BYTES, (int) start.number("fetch_bytes_max", 0));
        if (start.has("snapshot_chunk_bytes"))
            values.put(CHUNK_BYTES, (int) start.number("snapshot_chunk_bytes", 0));
        if (uses.have(Use.NO_LINGER))
            values.put(QuorumConfig.QUORUM_LINGER_MS_CONFIG, 0);
        values.put(AUTO_JOIN, start.isOn("auto_join"));
        values.put(QuorumConfig.QUORUM_VOTERS_CONFIG,
            start.voters.stream().map(voter -> voter + "@" + text(addresses.of(voter))).toList());
        return new AbstractConfig(QuorumConfig.CONFIG_DEF, values, false);
    }

    static String text(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }
}
