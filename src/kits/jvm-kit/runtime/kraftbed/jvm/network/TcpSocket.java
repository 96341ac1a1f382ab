package kraftbed.jvm.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kraftbed.jvm.descriptors.Descriptor;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.threads.Draws;
import kraftbed.jvm.threads.Effort;
import kraftbed.jvm.threads.Sim;
import sun.net.ConnectionResetException;
import sun.nio.ch.IOStatus;

/**
 * One end of a connection, or a listener.
 *
 * <p>Bytes leave at once, but a writer may be ahead of the peer's window only by its own send buffer. The window ends
 * at the bytes that the peer has read, plus the peer's receive buffer.
 */
final class TcpSocket extends Descriptor {
    /** So often, a read returns only a part of the bytes that have arrived. */
    private static final int SHORT_READ_ONE_IN = 64;
    /** Even the smallest send buffer is ready for more while it holds this, so its window needs no packet yet. */
    private static final int UNNOTICED_BYTES = 2048;

    enum State { NEW, LISTENING, CONNECTING, REFUSED, CONNECTED, CLOSED }

    State state = State.NEW;
    InetSocketAddress local = new InetSocketAddress(Addresses.ANY, 0);
    InetSocketAddress remote;
    /** The simulator's number of the connection, unless the other end is in this process. */
    long connection;
    TcpSocket localPeer;
    long lastArrival;
    Network.Tap tap;
    /** When this end has begun to connect, or -1 if it was accepted. */
    long connectedAt = -1;
    /** The time of the first write since the last arrival of bytes, or -1. */
    long unansweredSince = -1;
    final ArrayDeque<TcpSocket> backlog = new ArrayDeque<>(0);
    final SocketOptions options = new SocketOptions();
    private final Network network;
    private final ArrayDeque<ByteBuffer> received = new ArrayDeque<>(2);
    /** Whether both ends send windows. A core without the feature {@code flow_control} does not. */
    private boolean hasFlowControl;
    /** These five count from the first byte of their direction. */
    private long writtenBytes;
    private long peerWindowEnd;
    private long receivedBytes;
    private long readBytes;
    private long ownWindowEnd;
    private boolean hasInputEnded;
    private boolean hasOutputEnded;
    private boolean isPeerGone;
    private boolean isReset;
    private boolean isResetReported;

    TcpSocket(Network network) {
        this.network = network;
    }

    @Override
    protected int readiness() {
        return switch (state) {
            case LISTENING -> backlog.isEmpty() ? 0 : IN;
            case CONNECTING -> 0;
            case CONNECTED -> isReset ? IN | OUT | ERROR
                : (!received.isEmpty() || hasInputEnded ? IN : 0) | (room() >= options.sendBytes / 3 ? OUT : 0);
            case NEW, REFUSED, CLOSED -> IN | OUT | ERROR;
        };
    }

    @Override
    public List<Map<String, Object>> connections() {
        if (remote == null) {
            return List.of();
        }
        int node = Addresses.nodeOf(remote.getAddress());
        Map<String, Object> fields = new TreeMap<>(Map.of("peer", (node < 0 ? "localhost" : "n" + node) + ":"
            + remote.getPort(), "is_full", state == State.CONNECTED && room() == 0, "requests", requests()));
        fields.put("connecting_since", state == State.CONNECTING ? connectedAt : null);
        return List.of(fields);
    }

    /** Without names from the tap, the bytes of the end that has connected count as one request. */
    private List<Map<String, Object>> requests() {
        Map<String, Long> named = tap == null ? Map.of() : tap.unanswered();
        boolean hasUnnamed = named.isEmpty() && connectedAt >= 0 && unansweredSince >= 0;
        return (hasUnnamed ? Map.of("a message", unansweredSince) : named).entrySet().stream()
            .<Map<String, Object>>map(it -> new TreeMap<>(Map.of("name", it.getKey(), "since", it.getValue())))
            .toList();
    }

    void onConnected(boolean withFlowControl) {
        hasFlowControl = withFlowControl;
        state = state == State.CLOSED ? state : State.CONNECTED;
        changed();
    }

    /** No bytes stand for the end of the input. */
    void onReceived(byte[] bytes) {
        if (bytes.length == 0) {
            hasInputEnded = true;
        } else if (!hasInputEnded) {
            received.add(ByteBuffer.wrap(bytes));
            receivedBytes += bytes.length;
            unansweredSince = -1;
            moveWindow();
        }
        changed();
    }

    void onWindow(long end) {
        peerWindowEnd = end;
        changed();
    }

    void onClosed(boolean isBroken) {
        state = state == State.CONNECTING ? State.REFUSED : state;
        isReset = isBroken && !hasInputEnded;
        hasOutputEnded |= isBroken;
        isPeerGone = true;
        hasInputEnded = true;
        changed();
    }

    int read(long address, int length) throws IOException {
        if (!isReadyFor(IN)) {
            Sim.fiber().spend(Effort.HANDOVER);
            return isBlocking ? IOStatus.INTERRUPTED : IOStatus.UNAVAILABLE;
        }
        if (received.isEmpty() && isReset) {
            isResetReported = true;
            throw new ConnectionResetException("Connection reset");
        }
        if (received.isEmpty()) {
            Sim.fiber().spendInVain(Effort.END_OF_STREAM);
            return IOStatus.EOF;
        }
        Draws random = Sim.process().random();
        boolean isShort = Sim.process().lone() == null && random.oneIn(SHORT_READ_ONE_IN);
        int wanted = isShort ? 1 + random.below(Math.min(length, available())) : length;
        int count = 0;
        while (count < wanted && !received.isEmpty()) {
            ByteBuffer first = received.peek();
            int part = Math.min(wanted - count, first.remaining());
            Memory.write(address + count, first.array(), first.position(), part);
            count += part;
            if (!first.position(first.position() + part).hasRemaining()) {
                received.poll();
            }
        }
        readBytes += count;
        moveWindow();
        Sim.fiber().worked();
        return count;
    }

    int available() {
        return (int) (receivedBytes - readBytes);
    }

    /** How many of so many bytes the next write needs to see. */
    int takenOf(int length) {
        return isBlocking ? length : Math.min(length, Math.max(1, room()));
    }

    /** In blocking mode, it returns before the last byte only after an error or a signal. */
    int write(byte[] bytes) throws IOException {
        int count = 0;
        do {
            if (room() == 0 && !isReadyFor(OUT)) {
                Sim.fiber().spend(Effort.HANDOVER);
                return count > 0 ? count : isBlocking ? IOStatus.INTERRUPTED : IOStatus.UNAVAILABLE;
            }
            if (hasOutputEnded || state != State.CONNECTED) {
                return count > 0 ? count : failWrite();
            }
            int part = Math.min(bytes.length - count, isPeerGone ? options.sendBytes : room());
            // The first write to a closed socket succeeds, and the peer's kernel answers it with a reset.
            hasOutputEnded = isPeerGone;
            if (!isPeerGone && part > 0) {
                network.send(this, part == bytes.length ? bytes : Arrays.copyOfRange(bytes, count, count + part));
            }
            writtenBytes += part;
            count += part;
            Sim.fiber().worked();
        } while (isBlocking && count < bytes.length);
        return count;
    }

    private int failWrite() throws SocketException {
        boolean isNews = isReset && !isResetReported;
        isResetReported = true;
        throw new SocketException(isNews ? "Connection reset by peer" : "Broken pipe");
    }

    void endOutput() {
        if (state == State.CONNECTED && !hasOutputEnded && !isPeerGone) {
            network.send(this, new byte[0]);
        }
        hasOutputEnded = true;
        changed();
    }

    @Override
    protected void close() {
        State before = state;
        state = State.CLOSED;
        if (before != State.CLOSED) {
            network.release(this, before);
        }
    }

    /** Whether the peer gets a reset at a close, and not the end of the stream. */
    boolean abortsAtClose() {
        return !received.isEmpty() || options.resetsAtClose();
    }

    /** The bytes that a write can take now. A write that fails needs no room. */
    private int room() {
        return !hasFlowControl || isPeerGone || hasOutputEnded ? Integer.MAX_VALUE
            : Math.clamp(peerWindowEnd + options.sendBytes - writtenBytes, 0, Integer.MAX_VALUE);
    }

    private void moveWindow() {
        long end = readBytes + options.receiveBytes;
        if (hasFlowControl && state == State.CONNECTED && !isPeerGone && receivedBytes > ownWindowEnd + UNNOTICED_BYTES
            && end >= ownWindowEnd + options.receiveBytes / 2) {
            ownWindowEnd = end;
            network.sendWindow(this, end);
        }
    }
}
