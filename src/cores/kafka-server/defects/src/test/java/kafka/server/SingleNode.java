package kafka.server;

import kafka.tools.StorageTool;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A whole server in the JVM of the test: a broker and the only controller, on real files and loopback sockets. */
final class SingleNode implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    final Path logDirectory;
    final int directPort;
    /** The port of a second listener, which the node advertises under the port of a proxy. */
    final int proxiedPort;
    final String controllerAddress;

    private final Path settingsFile;
    private final Properties settings = new Properties();
    private Uuid clusterId = Uuid.randomUuid();
    private KafkaRaftServer server;

    SingleNode(Path directory) throws IOException {
        this(directory, 0);
    }

    /** With a {@code proxyPort} of 0, the second listener advertises its own port. */
    SingleNode(Path directory, int proxyPort) throws IOException {
        logDirectory = directory.resolve("data");
        settingsFile = directory.resolve("server.properties");
        try (var direct = listen(); var proxied = listen(); var controller = listen()) {
            directPort = direct.getLocalPort();
            proxiedPort = proxied.getLocalPort();
            controllerAddress = HOST + ":" + controller.getLocalPort();
        }
        String listeners = "DIRECT://" + HOST + ":" + directPort + ",CONTROLLER://" + controllerAddress
            + ",PROXIED://" + HOST + ":";
        settings.put("node.id", "0");
        settings.put("process.roles", "broker,controller");
        settings.put("log.dirs", logDirectory.toString());
        settings.put("listeners", listeners + proxiedPort);
        settings.put("advertised.listeners", listeners + (proxyPort == 0 ? proxiedPort : proxyPort));
        settings.put("listener.security.protocol.map", "DIRECT:PLAINTEXT,PROXIED:PLAINTEXT,CONTROLLER:PLAINTEXT");
        settings.put("inter.broker.listener.name", "DIRECT");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("controller.quorum.voters", "0@" + controllerAddress);
        // A restarted broker registers only after its former session has expired.
        settings.put("broker.session.timeout.ms", "4000");
        settings.put("broker.heartbeat.interval.ms", "500");
    }

    /** Listens on a free port. */
    static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 0, InetAddress.getByName(HOST));
    }

    /** Makes this node broker 1 in the cluster of {@code first}, without a controller. Call it before the format. */
    void join(SingleNode first) {
        clusterId = first.clusterId;
        settings.put("node.id", "1");
        settings.put("process.roles", "broker");
        settings.put("listeners", "DIRECT://" + HOST + ":" + directPort);
        settings.remove("advertised.listeners");
        settings.put("controller.quorum.voters", first.settings.get("controller.quorum.voters"));
    }

    /** Brokers then reach this node under that port, and clients directly. Call it before either node starts. */
    void join(SingleNode first, int portForBrokers) {
        join(first);
        String listeners = "DIRECT://" + HOST + ":" + directPort + ",PROXIED://" + HOST + ":";
        settings.put("listeners", listeners + proxiedPort);
        settings.put("advertised.listeners", listeners + portForBrokers);
        settings.put("inter.broker.listener.name", "PROXIED");
        first.set("inter.broker.listener.name", "PROXIED");
    }

    /** Takes effect at the next start. */
    void set(String name, String value) {
        settings.put(name, value);
    }

    /** Runs {@code kafka-storage format}. */
    void format() throws IOException {
        try (var output = Files.newOutputStream(settingsFile)) {
            settings.store(output, null);
        }
        String[] arguments = {"format", "--config", settingsFile.toString(), "--cluster-id=" + clusterId};
        assertEquals(0, StorageTool.execute(arguments, new PrintStream(OutputStream.nullOutputStream())));
    }

    void start() {
        server = new KafkaRaftServer(KafkaConfig.fromProps(settings, false), Time.SYSTEM);
        server.startup();
    }

    /** Shuts the server down cleanly. */
    void stop() {
        if (server != null) {
            server.shutdown();
            server.awaitShutdown();
            server = null;
        }
    }

    @Override
    public void close() {
        stop();
    }
}
