package kraftbed.jvm.network;

import java.io.FileDescriptor;
import java.util.HashMap;
import java.util.Map;
import kraftbed.jvm.descriptors.Descriptors;
import kraftbed.jvm.jdk.Hook;

/** The options of one socket. Those without a method here are remembered, and have no effect. */
public final class SocketOptions {
    private static final String LINUX = "jdk/net/LinuxSocketOptions.";
    /** Each option is its level and its name in one number. */
    private static final int SOCKET = 1 << 16;
    private static final int TCP = 6 << 16;
    static final int REUSE_ADDRESS = SOCKET | 2;
    static final int REUSE_PORT = SOCKET | 15;
    private static final int SEND_BUFFER = SOCKET | 7;
    private static final int RECEIVE_BUFFER = SOCKET | 8;
    static final int LINGER = SOCKET | 13;
    private static final int KEEP_IDLE = TCP | 4;
    private static final int KEEP_INTERVAL = TCP | 5;
    private static final int KEEP_COUNT = TCP | 6;
    private static final int QUICK_ACK = TCP | 12;
    /** The send buffer is as large as Linux lets it grow, so that no write blocks which would not block there. */
    private static final Map<Integer, Integer> DEFAULTS = Map.of(SEND_BUFFER, 2 << 20, RECEIVE_BUFFER, 1 << 16,
        LINGER, -1, KEEP_IDLE, 7200, KEEP_INTERVAL, 75, KEEP_COUNT, 9, QUICK_ACK, 1);

    /** The bytes that the buffers hold. Linux doubles the size that a program asks for. */
    int sendBytes = 2 * DEFAULTS.get(SEND_BUFFER);
    int receiveBytes = 2 * DEFAULTS.get(RECEIVE_BUFFER);
    private final Map<Integer, Integer> values = new HashMap<>();

    SocketOptions() { }

    int get(int option) {
        return values.getOrDefault(option, DEFAULTS.getOrDefault(option, 0));
    }

    void set(int option, int value) {
        boolean isSize = option == SEND_BUFFER || option == RECEIVE_BUFFER;
        values.put(option, isSize ? Math.clamp(value, option == SEND_BUFFER ? 2304 : 1152, 4 << 20) : value);
        sendBytes = 2 * get(SEND_BUFFER);
        receiveBytes = 2 * get(RECEIVE_BUFFER);
    }

    /** An accepted socket begins with the options of its listener. */
    void inherit(SocketOptions listener) {
        listener.values.forEach(this::set);
    }

    boolean resetsAtClose() {
        return get(LINGER) == 0;
    }

    @Hook("sun/nio/ch/Net.getIntOption0")
    public static int option(FileDescriptor socket, boolean mayConvert, int level, int name) {
        return of(Descriptors.numberOf(socket)).get(level << 16 | name);
    }

    @Hook("sun/nio/ch/Net.setIntOption0")
    public static void setOption(FileDescriptor socket, boolean mayConvert, int level, int name, int value) {
        of(Descriptors.numberOf(socket)).set(level << 16 | name, value);
    }

    @Hook(LINUX + "getTcpKeepAliveTime0")
    public static int keepIdle(int socket) {
        return of(socket).get(KEEP_IDLE);
    }

    @Hook(LINUX + "setTcpKeepAliveTime0")
    public static void setKeepIdle(int socket, int seconds) {
        of(socket).set(KEEP_IDLE, seconds);
    }

    @Hook(LINUX + "getTcpKeepAliveIntvl0")
    public static int keepInterval(int socket) {
        return of(socket).get(KEEP_INTERVAL);
    }

    @Hook(LINUX + "setTcpKeepAliveIntvl0")
    public static void setKeepInterval(int socket, int seconds) {
        of(socket).set(KEEP_INTERVAL, seconds);
    }

    @Hook(LINUX + "getTcpKeepAliveProbes0")
    public static int keepCount(int socket) {
        return of(socket).get(KEEP_COUNT);
    }

    @Hook(LINUX + "setTcpKeepAliveProbes0")
    public static void setKeepCount(int socket, int count) {
        of(socket).set(KEEP_COUNT, count);
    }

    @Hook(LINUX + "getQuickAck0")
    public static boolean hasQuickAck(int socket) {
        return of(socket).get(QUICK_ACK) != 0;
    }

    @Hook(LINUX + "setQuickAck0")
    public static void setQuickAck(int socket, boolean isOn) {
        of(socket).set(QUICK_ACK, isOn ? 1 : 0);
    }

    @Hook(LINUX + "getIncomingNapiId0")
    public static int receiveQueue() {
        return 0;
    }

    private static SocketOptions of(int socket) {
        return Descriptors.get(socket, TcpSocket.class).options;
    }
}
