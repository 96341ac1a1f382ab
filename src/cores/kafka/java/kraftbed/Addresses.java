package kraftbed;

import java.net.InetSocketAddress;
import java.util.List;

/** The addresses in the configuration of a node, with the cures for findings about addresses. */
final class Addresses {
    static final int PORT = 9092;

    /** Whether the only bootstrap server is a name for all nodes. */
    final boolean hasBootstrapName;
    /** Whether every node keeps its address throughout the run, and advertises it. */
    final boolean areFixed;
    private final List<String> hosts;
    private final List<String> bootstrapHosts;
    private final String advertisedHost;
    private final boolean usesStableNames;

    Addresses(Start start, Cures cures) {
        areFixed = start.hosts.isEmpty();
        hosts = areFixed ? start.nodes().sorted().map(id -> "n" + id).toList() : start.hosts;
        usesStableNames = cures.has(Cure.STABLE_NAMES);
        hasBootstrapName = !areFixed && !start.bootstrapHosts.equals(hosts);
        if (hasBootstrapName)
            bootstrapHosts = start.bootstrapHosts;
        else
            bootstrapHosts = usesStableNames ? start.nodes().sorted().map(Addresses::stableName).toList() : hosts;
        boolean advertisesOwn = areFixed || cures.has(Cure.ADVERTISE_OWN_HOST);
        advertisedHost = advertisesOwn ? hosts.get(start.node) : start.advertisedHost;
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

    /**
     * The two nodes behind this one in the ring of all ids, which may leave out the leader. Word of a leader still goes
     * around the ring if one node stays away.
     */
    List<InetSocketAddress> nextTwo(int id) {
        return List.of(of((id + 1) % hosts.size()), of((id + 2) % hosts.size()));
    }

    /** The address for a connection to a peer. Bootstrap servers have negative ids. */
    String toConnect(int peer, InetSocketAddress address) {
        return (usesStableNames && peer >= 0 ? stableName(peer) : address.getHostString()) + ":" + address.getPort();
    }

    /** A name that follows its node to every address. */
    private static String stableName(int id) {
        return "node" + id;
    }
}
