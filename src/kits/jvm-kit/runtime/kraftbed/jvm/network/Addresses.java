package kraftbed.jvm.network;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.Locale;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.threads.Limit;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.Unsupported;

/** The names and IPv4 addresses of the machines: node 0 is {@code node0} and 10.0.0.1. Nothing is looked up. */
public final class Addresses {
    static final InetAddress ANY = address(null, 0);
    private static final String PREFIX = "node";
    private static final int FIRST = 10 << 24 | 1;
    private static final int MACHINES_MAX = 1000;

    private Addresses() { }

    /** The simulator has no ICMP, so only the process's own addresses can answer. */
    @Hook("java/net/InetAddress.isReachable")
    public static boolean isReachable(InetAddress address, NetworkInterface from) {
        if (!isOwn(address, Sim.process().id()) && nodeOf(address) >= 0) {
            throw Unsupported.call("InetAddress.isReachable for another node");
        } else if (!isOwn(address, Sim.process().id())) {
            Limit.REAL_NETWORK.meet(address.getHostAddress());
        }
        return isOwn(address, Sim.process().id());
    }

    @Hook("java/net/InetAddress.getAllByName0")
    public static InetAddress[] lookUp(String name, boolean usesCache) throws UnknownHostException {
        if (name.equalsIgnoreCase("localhost")) {
            return new InetAddress[] {InetAddress.getLoopbackAddress()};
        }
        if (Network.current().hosts.get(name.toLowerCase(Locale.ROOT)) instanceof Integer node) {
            return new InetAddress[] {address(name, FIRST + node)};
        }
        if (!name.matches(PREFIX + "\\d{1,3}")) {
            Limit.REAL_NETWORK.meet(name);
            Network.current().onUnreachable.accept(name);
            throw new UnknownHostException(name + ": Name or service not known");
        }
        return new InetAddress[] {address(name, FIRST + Integer.parseInt(name.substring(PREFIX.length())))};
    }

    @Hook("java/net/InetAddress.getHostFromNameService")
    public static String nameOf(InetAddress address) {
        int node = nodeOf(address);
        return node >= 0 ? PREFIX + node : address.isLoopbackAddress() ? "localhost" : address.getHostAddress();
    }

    @Hook("java/net/InetAddress.getLocalHost")
    public static InetAddress localHost() {
        return address(PREFIX + Sim.process().id(), FIRST + Sim.process().id());
    }

    static InetAddress of(int node) {
        return address(null, FIRST + node);
    }

    /** Negative for the address of no machine. */
    public static int nodeOf(InetAddress address) {
        int number = 0;
        for (byte part : address.getAddress()) {
            number = number << Byte.SIZE | part & 0xFF;
        }
        return address.getAddress().length == 4 && number - FIRST < MACHINES_MAX ? number - FIRST : -1;
    }

    static boolean isOwn(InetAddress address, int node) {
        return address.isAnyLocalAddress() || address.isLoopbackAddress() || nodeOf(address) == node;
    }

    private static InetAddress address(String name, int number) {
        byte[] bytes = {(byte) (number >> 24), (byte) (number >> 16), (byte) (number >> 8), (byte) number};
        try {
            return InetAddress.getByAddress(name, bytes);
        } catch (UnknownHostException e) {
            throw new AssertionError("four bytes are an address", e);
        }
    }
}
