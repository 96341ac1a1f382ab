package kraftbed.jvm.network;

import java.io.FileDescriptor;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import kraftbed.jvm.descriptors.Descriptor;
import kraftbed.jvm.descriptors.Descriptors;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.network.TcpSocket.State;
import kraftbed.jvm.threads.Effort;
import kraftbed.jvm.threads.Fiber;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.Unsupported;
import sun.nio.ch.IOStatus;

/** The system calls of TCP sockets. */
public final class SocketHooks {
    private static final int SHUT_READ = 0;
    private static final int SHUT_WRITE = 1;

    private SocketHooks() { }

    @Hook("sun/nio/ch/Net.socket0")
    public static int create(boolean isIpv6, boolean isStream, boolean reusesAddress, boolean isFastLoopback) {
        if (!isStream) {
            throw Unsupported.call("UDP");
        }
        TcpSocket socket = new TcpSocket(Network.current());
        socket.options.set(SocketOptions.REUSE_ADDRESS, reusesAddress ? 1 : 0);
        return Descriptors.add(socket);
    }

    @Hook("sun/nio/ch/Net.bind0")
    public static void bind(FileDescriptor socket, boolean isIpv6, boolean isExclusive, InetAddress address, int port)
            throws IOException {
        Network.current().bind(of(socket), address, port);
    }

    @Hook("sun/nio/ch/Net.listen")
    public static void listen(FileDescriptor socket, int backlog) {
        Network.current().listen(of(socket));
    }

    @Hook("sun/nio/ch/Net.accept")
    public static int accept(FileDescriptor socket, FileDescriptor accepted, InetSocketAddress[] peer) {
        TcpSocket listener = of(socket);
        if (!listener.isReadyFor(Descriptor.IN) || listener.backlog.isEmpty()) {
            return listener.isBlocking ? IOStatus.INTERRUPTED : IOStatus.UNAVAILABLE;
        }
        peer[0] = listener.backlog.peek().remote;
        Descriptors.setNumber(accepted, Descriptors.add(listener.backlog.poll()));
        Sim.fiber().worked();
        return 1;
    }

    /** At the end of its stream, a socket answers each read without a system call. Real bytes undo the count. */
    @Hook(value = "sun/nio/ch/NioSocketImpl.read", runs = Hook.Runs.BEFORE)
    public static void beforeRead() {
        Sim.fiber().spendInVain(Effort.END_OF_STREAM);
    }

    /** The JDK waits for the result with {@link #poll}, also in blocking mode. */
    @Hook("sun/nio/ch/Net.connect0")
    public static int connect(boolean isIpv6, FileDescriptor socket, InetAddress address, int port) throws IOException {
        Network.current().connect(of(socket), address, port);
        return IOStatus.UNAVAILABLE;
    }

    @Hook("sun/nio/ch/Net.pollConnect")
    public static boolean finishConnect(FileDescriptor socket, long timeoutMs) throws IOException {
        TcpSocket connecting = of(socket);
        poll(socket, Descriptor.OUT, timeoutMs);
        checkConnect(Descriptors.numberOf(socket));
        return connecting.state == State.CONNECTED;
    }

    @Hook("sun/nio/ch/UnixAsynchronousSocketChannelImpl.checkConnect")
    public static void checkConnect(int socket) throws IOException {
        if (Descriptors.get(socket, TcpSocket.class).state == State.REFUSED) {
            throw new ConnectException("Connection refused");
        }
    }

    @Hook("sun/nio/ch/Net.poll")
    public static int poll(FileDescriptor socket, int events, long timeoutMs) {
        return of(socket).await(events, timeoutMs < 0 ? Fiber.NEVER : Sim.process().scheduler().deadline(timeoutMs));
    }

    @Hook("sun/nio/ch/SocketDispatcher.read0")
    public static int read(FileDescriptor socket, long address, int length) throws IOException {
        return of(socket).read(address, length);
    }

    /** Like any read, it may return fewer bytes than have arrived. */
    @Hook("sun/nio/ch/SocketDispatcher.readv0")
    public static long scatter(FileDescriptor socket, long vectors, int count) throws IOException {
        return read(socket, Memory.addressOf(vectors, 0), Memory.lengthOf(vectors, 0));
    }

    @Hook("sun/nio/ch/SocketDispatcher.write0")
    public static int write(FileDescriptor socket, long address, int length) throws IOException {
        return of(socket).write(Memory.read(address, of(socket).takenOf(length)));
    }

    @Hook("sun/nio/ch/SocketDispatcher.writev0")
    public static long gather(FileDescriptor socket, long vectors, int count) throws IOException {
        return of(socket).write(Memory.gather(vectors, count));
    }

    @Hook("sun/nio/ch/Net.available")
    public static int available(FileDescriptor socket) {
        return of(socket).available();
    }

    @Hook("sun/nio/ch/Net.shutdown")
    public static void shutDown(FileDescriptor socket, int how) {
        if (how != SHUT_WRITE) {
            of(socket).onReceived(new byte[0]);
        }
        if (how != SHUT_READ) {
            of(socket).endOutput();
        }
    }

    /** Another thread is blocked in a call of the socket. The last of them to leave closes the descriptor. */
    @Hook("sun/nio/ch/UnixDispatcher.preClose0")
    public static void beginClose(FileDescriptor socket) {
        of(socket).close();
        of(socket).signalWaiters();
    }

    @Hook("sun/nio/ch/UnixDispatcher.close0")
    public static void close(FileDescriptor socket) {
        Descriptors.close(Descriptors.numberOf(socket));
    }

    @Hook("sun/nio/ch/Net.localPort")
    public static int localPort(FileDescriptor socket) {
        return of(socket).local.getPort();
    }

    @Hook("sun/nio/ch/Net.localInetAddress")
    public static InetAddress localAddress(FileDescriptor socket) {
        return of(socket).local.getAddress();
    }

    /** Also true for a pipe. */
    public static boolean isSocket(FileDescriptor descriptor) {
        return Descriptors.isSimulated(Descriptors.numberOf(descriptor))
            && Descriptors.get(descriptor, Descriptor.class) instanceof TcpSocket;
    }

    public static int send(FileDescriptor socket, byte[] bytes) throws IOException {
        return of(socket).write(bytes);
    }

    private static TcpSocket of(FileDescriptor socket) {
        return Descriptors.get(socket, TcpSocket.class);
    }
}
