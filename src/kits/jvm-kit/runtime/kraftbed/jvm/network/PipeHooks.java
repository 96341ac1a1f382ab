package kraftbed.jvm.network;

import java.io.IOException;
import java.lang.foreign.Arena;
import kraftbed.jvm.descriptors.Descriptors;
import kraftbed.jvm.jdk.Hook;

/** Pipes, which asynchronous sockets need, too. A pipe is a connection within the process. */
public final class PipeHooks {
    private PipeHooks() { }

    @Hook("sun/nio/ch/IOUtil.makePipe")
    public static long create(boolean isBlocking) {
        TcpSocket[] ends = {new TcpSocket(Network.current()), new TcpSocket(Network.current())};
        for (int i = 0; i < ends.length; i++) {
            ends[i].localPeer = ends[1 - i];
            ends[i].isBlocking = isBlocking;
            ends[i].onConnected(true);
        }
        return (long) Descriptors.add(ends[0]) << Integer.SIZE | Descriptors.add(ends[1]);
    }

    @Hook("sun/nio/ch/IOUtil.write1")
    public static int writeByte(int pipe, byte value) {
        Descriptors.get(pipe, TcpSocket.class).localPeer.onReceived(new byte[] {value});
        return 1;
    }

    @Hook("sun/nio/ch/IOUtil.drain1")
    public static int readByte(int pipe) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            return Descriptors.get(pipe, TcpSocket.class).read(arena.allocate(1).address(), 1);
        }
    }
}
