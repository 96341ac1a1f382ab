package probe;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import jdk.net.ExtendedSocketOptions;

/** Sockets beyond those of {@link SocketCalls}: interfaces, options, resets, full buffers, and the JDK's HTTP. */
final class SocketCases {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

    private record Pair(SocketChannel near, SocketChannel far) {
        static Pair open() throws IOException {
            try (ServerSocketChannel listener = ServerSocketChannel.open().bind(ANY_PORT)) {
                return new Pair(SocketChannel.open(listener.getLocalAddress()), listener.accept());
            }
        }
    }

    private SocketCases() { }

    public static Object interfaces() throws Exception {
        NetworkInterface loopback = NetworkInterface.getByInetAddress(ANY_PORT.getAddress());
        return List.of(loopback, loopback.isLoopback(), loopback.isUp(), loopback.getHardwareAddress() == null,
            NetworkInterface.networkInterfaces().anyMatch(loopback::equals));
    }

    public static Object options() throws Exception {
        try (ServerSocketChannel first = ServerSocketChannel.open();
                ServerSocketChannel second = ServerSocketChannel.open();
                ServerSocketChannel third = ServerSocketChannel.open(); SocketChannel client = Pair.open().near) {
            first.setOption(StandardSocketOptions.SO_REUSEPORT, true).bind(ANY_PORT);
            second.setOption(StandardSocketOptions.SO_REUSEPORT, true).bind(first.getLocalAddress());
            client.supportedOptions().forEach(option -> Ordinary.must(() -> client.getOption(option)));
            return List.of(Ordinary.outcome(() -> third.bind(first.getLocalAddress())),
                first.getOption(StandardSocketOptions.SO_REUSEADDR),
                client.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 30).getOption(ExtendedSocketOptions.TCP_KEEPIDLE));
        }
    }

    public static Object resets() throws Exception {
        Pair lingering = Pair.open();
        lingering.far.setOption(StandardSocketOptions.SO_LINGER, 0).close();
        Pair unread = Pair.open();
        unread.near.write(ByteBuffer.allocate(10));
        unread.far.read(ByteBuffer.allocate(1));
        unread.far.close();
        return Stream.of(lingering, unread)
            .map(pair -> Ordinary.outcome(() -> pair.near.read(ByteBuffer.allocate(1)))).toList();
    }

    public static Object fullBuffers() throws Exception {
        Pair pair = Pair.open();
        ByteBuffer bytes = ByteBuffer.allocate(1 << 20);
        pair.near.setOption(StandardSocketOptions.SO_SNDBUF, 8192).configureBlocking(false);
        while (pair.near.write(bytes) > 0) {
            continue;
        }
        boolean isPartial = bytes.position() > 0 && bytes.hasRemaining();
        pair.near.configureBlocking(true);
        CompletableFuture<?> rest = CompletableFuture.runAsync(() -> Ordinary.must(() -> pair.near.write(bytes)));
        Thread.sleep(50);
        return List.of(isPartial, rest.isDone(), Channels.newInputStream(pair.far).readNBytes(1 << 20).length);
    }

    public static Object interruptOfVirtualThread() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, ANY_PORT.getAddress());
                Socket client = new Socket(ANY_PORT.getAddress(), listener.getLocalPort())) {
            FutureTask<String> read = new FutureTask<>(() -> Ordinary.outcome(client.getInputStream()::read));
            Thread reader = Thread.startVirtualThread(read);
            Thread.sleep(20);
            reader.interrupt();
            return read.get() + " " + client.isClosed();
        }
    }

    public static Object asynchronousSocketsAndPipes() throws Exception {
        try (AsynchronousServerSocketChannel listener = AsynchronousServerSocketChannel.open().bind(ANY_PORT);
                AsynchronousSocketChannel client = AsynchronousSocketChannel.open()) {
            client.connect(listener.getLocalAddress()).get();
            Future<Integer> read = listener.accept().get().read(ByteBuffer.allocate(1));
            client.write(ByteBuffer.allocate(1)).get();
            Pipe pipe = Pipe.open();
            pipe.sink().write(ByteBuffer.allocate(3));
            pipe.sink().close();
            return read.get() + " " + Channels.newInputStream(pipe.source()).readAllBytes().length;
        }
    }

    public static Object http() throws Exception {
        HttpServer server = HttpServer.create(ANY_PORT, 0, "/silent", _ -> { });
        server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        server.start();
        URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest late = HttpRequest.newBuilder(uri.resolve("/silent")).timeout(Duration.ofMillis(300)).build();
        return List.of(((HttpURLConnection) uri.toURL().openConnection()).getResponseCode(),
            client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding()).statusCode(),
            client.sendAsync(late, HttpResponse.BodyHandlers.discarding())
                .handle((_, error) -> error.getCause() instanceof HttpTimeoutException).get(30, TimeUnit.SECONDS));
    }
}
