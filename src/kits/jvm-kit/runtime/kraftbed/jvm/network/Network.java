package kraftbed.jvm.network;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import kraftbed.jvm.network.TcpSocket.State;
import kraftbed.jvm.threads.Limit;
import kraftbed.jvm.threads.LoneProcess;
import kraftbed.jvm.threads.NodeProcess;
import kraftbed.jvm.threads.ProcessLocal;
import kraftbed.jvm.threads.ThreadSteps;
import kraftbed.jvm.threads.Unsupported;

/**
 * The ports and connections of one process, by the protocol's features {@code streams} and {@code flow_control}.
 *
 * <p>A connection within the process takes a millisecond, and meets no fault.
 */
public final class Network {
    private static final int FIRST_FREE_PORT = 32768;
    private static final int FREE_PORTS = 28000;
    private static final ProcessLocal<Network> OF_PROCESS = new ProcessLocal<>() {
        @Override
        protected Network create(NodeProcess process) {
            return new Network(process);
        }
    };

    /** The ids of machines by their further names, in lower case. */
    Map<String, Integer> hosts = Map.of();
    Consumer<String> onUnreachable = _ -> { };
    private final NodeProcess process;
    private final List<TcpSocket> bound = new ArrayList<>();
    private final Map<Long, TcpSocket> connections = new HashMap<>();
    /** Writes to one socket that follow each other leave as one packet. */
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream();
    private TcpSocket sender;
    private Function<Boolean, Tap> taps = _ -> null;
    private IntPredicate isTapped = _ -> true;
    private long opened;
    private int portsTaken;

    /** Describes the bytes of one connection for the trace. */
    public interface Tap {
        String sent(ByteBuffer bytes);

        void received(ByteBuffer bytes);

        /** The names of the sent requests without a response, each with the time of its sending. */
        Map<String, Long> unanswered();
    }

    private Network(NodeProcess process) {
        this.process = process;
        process.beforeOutput(this::flush);
    }

    public static Network of(NodeProcess process) {
        return OF_PROCESS.of(process);
    }

    static Network current() {
        return OF_PROCESS.get();
    }

    /** The function gets whether this end has opened a connection. It returns null for no description. */
    public void tapWith(Function<Boolean, Tap> tapOfConnection) {
        taps = tapOfConnection;
    }

    /** Describes only the connections with the machines of these ids. */
    public void tapOnly(IntPredicate isPeer) {
        isTapped = isPeer;
    }

    /** Gives machines further names, as {@code /etc/hosts} does. */
    public void nameHosts(Map<String, Integer> idsByName) {
        hosts = idsByName;
    }

    /** The listener gets each unknown host, and each local address without a server. The listener must not wait. */
    public void onUnreachable(Consumer<String> listener) {
        onUnreachable = listener;
    }

    public boolean listens() {
        return bound.stream().anyMatch(socket -> socket.state == State.LISTENING);
    }

    /** The message {@code opened} for a connection that this process has asked for. */
    public void onConnected(long connection, boolean hasFlowControl) {
        if (connections.get(connection) instanceof TcpSocket socket) {
            socket.onConnected(hasFlowControl);
        }
    }

    /** The same for a connection that another node has opened. */
    public void onAccepted(long connection, int node, int port, boolean hasFlowControl) {
        TcpSocket socket =
            accept(port, new InetSocketAddress(Addresses.of(node), freePort()), Addresses.of(process.id()));
        if (socket == null) {
            process.output("close").number("connection", connection).end();
            return;
        }
        socket.onConnected(hasFlowControl);
        socket.connection = connection;
        socket.tap = isTapped.test(node) ? taps.apply(false) : null;
        connections.put(connection, socket);
    }

    public void onReceived(long connection, byte[] bytes) {
        if (connections.get(connection) instanceof TcpSocket socket) {
            socket.onReceived(bytes);
            if (socket.tap != null) {
                socket.tap.received(ByteBuffer.wrap(bytes).asReadOnlyBuffer());
            }
        }
    }

    public void onWindow(long connection, long end) {
        if (connections.get(connection) instanceof TcpSocket socket) {
            socket.onWindow(end);
        }
    }

    public void onClosed(long connection, boolean isReset) {
        if (connections.remove(connection) instanceof TcpSocket socket) {
            socket.onClosed(isReset);
        }
    }

    void bind(TcpSocket socket, InetAddress address, int wantedPort) throws IOException {
        if (!Addresses.isOwn(address, process.id())) {
            throw new BindException("Cannot assign requested address");
        }
        int port = wantedPort == 0 ? freePort() : wantedPort;
        if (boundTo(address, port).anyMatch(other -> !mayShareAddress(socket, other))) {
            throw new BindException("Address already in use");
        }
        bound.add(socket);
        socket.local = new InetSocketAddress(address, port);
    }

    void listen(TcpSocket socket) {
        socket.state = State.LISTENING;
        announce(socket);
    }

    void connect(TcpSocket socket, InetAddress address, int port) throws IOException {
        boolean isLocal = Addresses.isOwn(address, process.id());
        if (!isLocal && (process.lone() != null || Addresses.nodeOf(address) < 0)) {
            Limit.REAL_NETWORK.meet(address.getHostAddress());
            onUnreachable.accept(address.getHostAddress() + ":" + port);
            throw new SocketException("Network is unreachable");
        }
        if (process.isNeutral()) {
            throw Unsupported.call("a connection outside the threads of a node");
        }
        InetAddress from = address.isLoopbackAddress() ? address : Addresses.of(process.id());
        socket.local = new InetSocketAddress(from, socket.local.getPort() == 0 ? freePort() : socket.local.getPort());
        socket.remote = new InetSocketAddress(address, port);
        socket.state = State.CONNECTING;
        socket.connectedAt = process.now();
        if (isLocal) {
            onLoopback(socket, () -> connectLocally(socket));
            return;
        }
        socket.connection = -++opened;
        socket.tap = isTapped.test(Addresses.nodeOf(address)) ? taps.apply(true) : null;
        connections.put(socket.connection, socket);
        String target = "n" + Addresses.nodeOf(address) + ":" + port;
        process.output("connect").number("connection", socket.connection).text("address", target).end();
    }

    void send(TcpSocket socket, byte[] bytes) {
        ThreadSteps.onWrite(bytes);
        socket.unansweredSince = socket.unansweredSince < 0 ? process.now() : socket.unansweredSince;
        if (process.lone() != null) {
            process.lone().note(Arrays.hashCode(bytes));
        }
        if (socket.localPeer instanceof TcpSocket peer) {
            onLoopback(socket, () -> peer.onReceived(bytes));
            return;
        }
        if (socket != sender || bytes.length == 0) {
            flush();
        }
        sender = socket;
        unsent.writeBytes(bytes);
    }

    void sendWindow(TcpSocket socket, long end) {
        if (socket.localPeer instanceof TcpSocket peer) {
            onLoopback(socket, () -> peer.onWindow(end));
        } else {
            process.output("window").number("connection", socket.connection).number("end", end).end();
        }
    }

    private void flush() {
        TcpSocket socket = sender;
        if (socket == null) {
            return;
        }
        byte[] bytes = unsent.toByteArray();
        sender = null;
        unsent.reset();
        if (socket.tap != null && socket.tap.sent(ByteBuffer.wrap(bytes).asReadOnlyBuffer()) instanceof String text) {
            process.output("describe").text("text", text).end();
        }
        process.output("frame").number("connection", socket.connection).bytes("bytes", bytes).end();
    }

    /** A socket is closed. */
    void release(TcpSocket socket, State before) {
        boolean isReset = socket.abortsAtClose();
        bound.remove(socket);
        if (before == State.LISTENING) {
            announce(socket);
            socket.backlog.forEach(waiting -> waiting.options.set(SocketOptions.LINGER, 0));
            socket.backlog.forEach(TcpSocket::close);
        } else if (socket.localPeer instanceof TcpSocket peer) {
            onLoopback(socket, () -> peer.onClosed(isReset));
        } else if (connections.remove(socket.connection, socket)) {
            process.output("close").number("connection", socket.connection).flag("reset", isReset).end();
        }
    }

    /** The packets of one socket stay in order. */
    private void onLoopback(TcpSocket from, Runnable arrival) {
        int delay = process.lone() == null ? 0 : process.lone().at(LoneProcess.Site.PACKET);
        from.lastArrival = Math.max(from.lastArrival, process.now() + 1 + delay);
        process.scheduler().at(from.lastArrival, arrival);
    }

    private void connectLocally(TcpSocket socket) {
        if (socket.state != State.CONNECTING) {
            return;
        }
        socket.localPeer = accept(socket.remote.getPort(), socket.local, socket.local.getAddress());
        if (socket.localPeer == null) {
            onUnreachable.accept("localhost:" + socket.remote.getPort());
            socket.onClosed(true);
        } else {
            socket.localPeer.localPeer = socket;
            socket.localPeer.onConnected(true);
            socket.onConnected(true);
        }
    }

    /** Null if nothing listens at the port. */
    private TcpSocket accept(int port, InetSocketAddress from, InetAddress to) {
        List<TcpSocket> listeners = listenersAt(to, port);
        if (listeners.isEmpty()) {
            return null;
        }
        TcpSocket listener = listeners.get(process.random().below(listeners.size()));
        TcpSocket socket = new TcpSocket(this);
        socket.options.inherit(listener.options);
        socket.local = new InetSocketAddress(to, port);
        socket.remote = from;
        listener.backlog.add(socket);
        listener.changed();
        return socket;
    }

    private List<TcpSocket> listenersAt(InetAddress address, int port) {
        return boundTo(address, port).filter(socket -> socket.state == State.LISTENING).toList();
    }

    private Stream<TcpSocket> boundTo(InetAddress address, int port) {
        return bound.stream().filter(socket -> socket.local.getPort() == port && (address.isAnyLocalAddress()
            || socket.local.getAddress().isAnyLocalAddress() || socket.local.getAddress().equals(address)));
    }

    private static boolean mayShareAddress(TcpSocket socket, TcpSocket first) {
        IntPredicate haveBoth = option -> socket.options.get(option) != 0 && first.options.get(option) != 0;
        return haveBoth.test(SocketOptions.REUSE_PORT)
            || haveBoth.test(SocketOptions.REUSE_ADDRESS) && first.state != State.LISTENING;
    }

    private void announce(TcpSocket listener) {
        if (!listener.local.getAddress().isLoopbackAddress()) {
            boolean isOpen = !listenersAt(Addresses.of(process.id()), listener.local.getPort()).isEmpty();
            process.output("listen").number("port", listener.local.getPort()).flag("open", isOpen).end();
        }
    }

    private int freePort() {
        int port = FIRST_FREE_PORT + portsTaken++ % FREE_PORTS;
        return boundTo(Addresses.ANY, port).findAny().isPresent() ? freePort() : port;
    }
}
