package kraftbed;

import java.net.InetSocketAddress;
import java.util.List;

/** The addresses in the configuration of a node. */
final class Addresses {
    static final int PORT = 9092;

    private final List<String> hosts;
    private final List<String> bootstrapHosts;
    private final String advertisedHost;

    Addresses(Message start) {
        boolean areFixed = start.hosts.isEmpty();
        hosts = areFixed ? start.nodes().sorted().map(id -> "n" + id).toList() : start.hosts;
        bootstrapHosts = areFixed ? hosts : start.bootstrapHosts;
        advertisedHost = areFixed ? hosts.get(start.node) : start.advertisedHost;
    }

    /** Where this node listened when the process started. */
    InetSocketAddress of(int id) {
        return InetSocketAddress.createUnresolved(hosts.get(id), PORT);
    }

    InetSocketAddress advertised(int port) {
        return InetSocketAddress.createUnresolved(advertisedHost, port);
    }

    List<InetSocketAddress> bootstrap() {
        return bootstrapHosts.stream().map(host -> InetSocketAddress.createUnresolved(host, PORT)).toList();
    }
}
