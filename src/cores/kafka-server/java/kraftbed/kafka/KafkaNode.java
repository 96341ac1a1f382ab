package kraftbed.kafka;

import java.io.IOException;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import kafka.server.ControllerServer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.server.SharedServer;
import kraftbed.kafka.checks.Durability;
import kraftbed.kafka.checks.Exceptions;
import kraftbed.kafka.checks.Metadata;
import kraftbed.kafka.checks.Responses;
import kraftbed.kafka.checks.SyncedRecords;
import kraftbed.kafka.checks.Traffic;
import kraftbed.kafka.common.release.Internals;
import kraftbed.kafka.common.story.Remarks;
import kraftbed.kafka.settings.Catalog;
import kraftbed.kafka.settings.Configuration;
import kraftbed.kafka.settings.Draws;
import kraftbed.kafka.settings.Part;
import kraftbed.kafka.settings.Settings;
import kraftbed.kit.Node;
import kraftbed.kit.Server;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.controller.Controller;
import scala.Option;

/** One Kafka server, started as {@code kafka-server-start.sh} starts it. */
public final class KafkaNode implements Server {
    private final Node node;
    private final KafkaRaftServer server;
    /** Null on a broker. */
    private final Controller controller;
    private final Metadata metadata;

    private KafkaNode(Node node, KafkaRaftServer server) {
        this.node = node;
        this.server = server;
        Option<?> part = (Option<?>) Internals.valueOf(server, "controller");
        controller = part.isEmpty() ? null : ((ControllerServer) part.get()).controller();
        metadata = new Metadata(node);
        ((SharedServer) Internals.valueOf(server, "sharedServer")).loader().installPublishers(List.of(metadata));
    }

    static KafkaNode start(Node node, Catalog catalog) throws IOException {
        Draws.install(catalog);
        Exceptions.watchThreads();
        Responses.onStart(node);
        Traffic.of(node).onStart(node.id());
        Durability.of(node).onStart(node, Storage.isEmpty());
        Properties settings = new Properties();
        KafkaConfig config = Draws.ofCluster(node).create(Part.SERVER, settingsWithPlugIns(node), all -> {
            settings.clear();
            settings.putAll(all);
            return KafkaConfig.fromProps(settings, false);
        });
        Remarks.onStart(settings.get("process.roles").toString());
        if (Storage.isEmpty()) {
            SyncedRecords.onEmptyDisk();
            Storage.format(node, settings);
        }
        KafkaRaftServer server = new KafkaRaftServer(config, Time.SYSTEM);
        server.startup();
        return new KafkaNode(node, server);
    }

    private static Settings settingsWithPlugIns(Node node) {
        Settings all = Configuration.ofServer(node).require("metric.reporters", TelemetrySink.class.getName());
        if (Configuration.hasTieredStorage(node)) {
            all.require("remote.log.storage.manager.class.name", RemoteStore.class.getName());
        }
        return all;
    }

    @Override
    public void shutdown() {
        server.shutdown();
        Durability.of(node).onShutdown(node);
    }

    @Override
    public boolean leads() {
        return controller != null && controller.isActive();
    }

    @Override
    public Set<String> ledPartitions() {
        return metadata.ledPartitions();
    }
}
