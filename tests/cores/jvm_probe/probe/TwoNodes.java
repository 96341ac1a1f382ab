package probe;

import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import kraftbed.kit.Node;

/** Node 1 writes more than the buffers hold. Node 0 reads it a second later, and then resets the connection. */
final class TwoNodes {
    private static final int BYTES = 1 << 20;

    private TwoNodes() { }

    static String talk(Node node) throws Exception {
        InetSocketAddress address = new InetSocketAddress(Node.host(0), 7000);
        if (node.id() == 0) {
            try (SocketChannel peer = ServerSocketChannel.open().bind(address).accept()) {
                Thread.sleep(1000);
                peer.setOption(StandardSocketOptions.SO_LINGER, 0);
                int count = Channels.newInputStream(peer).readNBytes(BYTES).length;
                return NetworkInterface.getByInetAddress(address.getAddress()).getName() + " has read " + count;
            }
        }
        Thread.sleep(100);
        try (SocketChannel peer = SocketChannel.open(address).setOption(StandardSocketOptions.SO_SNDBUF, 8192)) {
            ByteBuffer bytes = ByteBuffer.allocate(BYTES);
            peer.configureBlocking(false);
            int first = peer.write(bytes);
            peer.configureBlocking(true);
            long start = System.nanoTime();
            peer.write(bytes);
            return "wrote " + first + " at once, waited for the reader: " + (System.nanoTime() - start > 900_000_000)
                + ", then " + Ordinary.outcome(() -> peer.read(bytes.clear()));
        }
    }
}
