package kraftbed.jvm.network;

import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.system.JdkObjects;
import kraftbed.jvm.threads.Sim;

/** The network interfaces of a node: {@code lo}, and {@code eth0} with the node's address. */
public final class Interfaces {
    private static final String CALLS = "java/net/NetworkInterface.";

    private Interfaces() { }

    @Hook(CALLS + "getAll")
    public static NetworkInterface[] all() {
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        return new NetworkInterface[] {create("eth0", 2, Addresses.of(Sim.process().id())), create("lo", 1, loopback)};
    }

    @Hook(CALLS + "getByName0")
    public static NetworkInterface named(String name) {
        return find(it -> it.getName().equals(name));
    }

    @Hook(CALLS + "getByIndex0")
    public static NetworkInterface numbered(int index) {
        return find(it -> it.getIndex() == index);
    }

    @Hook(CALLS + "getByInetAddress0")
    public static NetworkInterface with(InetAddress address) {
        return find(it -> it.inetAddresses().anyMatch(address::equals));
    }

    @Hook(CALLS + "boundInetAddress0")
    public static boolean isBound(InetAddress address) {
        return with(address) != null;
    }

    @Hook(CALLS + "isUp0")
    public static boolean isUp() {
        return true;
    }

    @Hook(CALLS + "isP2P0")
    public static boolean isPointToPoint() {
        return false;
    }

    @Hook(CALLS + "isLoopback0")
    public static boolean isLoopback(String name) {
        return name.equals("lo");
    }

    @Hook(CALLS + "supportsMulticast0")
    public static boolean hasMulticast(String name) {
        return !isLoopback(name);
    }

    @Hook(CALLS + "getMacAddr0")
    public static byte[] hardwareAddress(byte[] address, String name) {
        return isLoopback(name) ? null : new byte[] {2, 0, address[0], address[1], address[2], address[3]};
    }

    @Hook(CALLS + "getMTU0")
    public static int packetBytesMax(String name) {
        return isLoopback(name) ? 65536 : 1500;
    }

    private static NetworkInterface find(Predicate<NetworkInterface> isMeant) {
        return Arrays.stream(all()).filter(isMeant).findFirst().orElse(null);
    }

    private static NetworkInterface create(String name, int index, InetAddress address) {
        InterfaceAddress binding = (InterfaceAddress) JdkObjects.construct(InterfaceAddress.class, List.of());
        Memory.setObject(binding, "address", address);
        Memory.setObject(binding, "broadcast", isLoopback(name) ? null : InetAddress.ofLiteral("10.255.255.255"));
        Memory.UNSAFE.putShort(binding, Memory.field(InterfaceAddress.class, "maskLength"), (short) 8);
        Object made = JdkObjects.construct(NetworkInterface.class,
            List.of(String.class, int.class, InetAddress[].class), name, index, new InetAddress[] {address});
        Memory.setObject(made, "displayName", name);
        Memory.setObject(made, "bindings", new InterfaceAddress[] {binding});
        Memory.setObject(made, "childs", new NetworkInterface[0]);
        return (NetworkInterface) made;
    }
}
