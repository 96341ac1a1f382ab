package kraftbed;

import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.raft.KafkaNetworkChannel;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The connections that the node opens. It stands where Kafka's network client has sockets, so the negotiation of versions, the backoff,
 * the time-outs and what is told of a lost connection are Kafka's own.
 */
final class Outgoing implements Selectable {
    /** What the network client has not heard of yet, or hears of in this poll. Peers are named by their ids. */
    private record Events(List<String> connected, List<NetworkReceive> received, Map<String, ChannelState> disconnected) {
        Events() {
            this(new ArrayList<>(), new ArrayList<>(), new HashMap<>());
        }

        boolean isEmpty() {
            return connected.isEmpty() && received.isEmpty() && disconnected.isEmpty();
        }
    }

    private final Outputs outputs;
    private final Addresses addresses;
    private final Clock clock;
    private final Map<String, Integer> connections = new HashMap<>();
    private final Map<Integer, String> peers = new HashMap<>();
    /** The address of the last connection to each peer. */
    private final Map<String, String> opened = new HashMap<>();
    private int lastConnection;
    private Events arrived = new Events();
    private Events told = new Events();
    private boolean isAwake;
    private long deadline;

    Outgoing(Outputs outputs, Addresses addresses, Clock clock) {
        this.outputs = outputs;
        this.addresses = addresses;
        this.clock = clock;
    }

    /** Lets the network client do all that it can do now. In production that happens on a thread of its own. */
    void run(KafkaNetworkChannel channel) {
        while (isDue())
            channel.pollOnce();
    }

    boolean isDue() {
        return isAwake || !arrived.isEmpty() || deadline <= clock.milliseconds();
    }

    long deadline() {
        return deadline;
    }

    void onOpened(int connection) {
        if (peers.containsKey(connection))
            arrived.connected.add(peers.get(connection));
    }

    void onFrame(int connection, ByteBuffer response) {
        if (peers.containsKey(connection))
            arrived.received.add(new NetworkReceive(peers.get(connection), response));
    }

    void onClosed(int connection) {
        String peer = peers.remove(connection);
        if (peer != null && connections.remove(peer, connection))
            arrived.disconnected.put(peer, ChannelState.NOT_CONNECTED);
    }

    /** Whether the connection for this peer goes to another address than the peer has now. */
    boolean isAtFormerAddress(org.apache.kafka.common.Node peer) {
        String present = addresses.toConnect(peer.id(), InetSocketAddress.createUnresolved(peer.host(), peer.port()));
        return connections.containsKey(peer.idString()) && !opened.get(peer.idString()).equals(present);
    }

    /** Closes the connection to this peer, and tells the network client that it is lost. */
    void disconnect(String peer) {
        if (connections.containsKey(peer))
            arrived.disconnected.put(peer, ChannelState.NOT_CONNECTED);
        close(peer);
    }

    @Override public void connect(String peer, InetSocketAddress address, int sendBuffer, int receiveBuffer) {
        lastConnection--;
        connections.put(peer, lastConnection);
        peers.put(lastConnection, peer);
        opened.put(peer, addresses.toConnect(Integer.parseInt(peer), address));
        outputs.tell("connect", "connection", lastConnection, "address", opened.get(peer));
    }

    @Override public void close(String peer) {
        Integer connection = connections.remove(peer);
        if (connection != null) {
            peers.remove(connection);
            outputs.tell("close", "connection", connection);
        }
    }

    @Override public void send(NetworkSend send) {
        try {
            outputs.tell("frame", "connection", connections.get(send.destinationId()), "bytes", FrameBuffer.of(send));
        } catch (IOException error) {
            throw new IllegalStateException("a request is in memory, and cannot fail to be read", error);
        }
    }

    @Override public void poll(long timeout) {
        told = arrived;
        arrived = new Events();
        isAwake = !told.isEmpty();
        // A selector wakes after its timeout, and not at it. The network client counts on that: at its timeout, a request is not yet late.
        deadline = clock.milliseconds() + Math.max(0, timeout) + 1;
    }

    @Override public void wakeup() {
        isAwake = true;
    }

    @Override public List<String> connected() {
        return told.connected;
    }

    @Override public Collection<NetworkReceive> completedReceives() {
        return told.received;
    }

    @Override public Map<String, ChannelState> disconnected() {
        return told.disconnected;
    }

    /** The network client asks only for requests without a response, and the core has none. */
    @Override public List<NetworkSend> completedSends() {
        return List.of();
    }

    @Override public boolean isChannelReady(String peer) {
        return connections.containsKey(peer);
    }

    @Override public void close() { }
    @Override public void mute(String peer) { }
    @Override public void unmute(String peer) { }
    @Override public void muteAll() { }
    @Override public void unmuteAll() { }
}
