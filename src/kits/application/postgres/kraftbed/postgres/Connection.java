package kraftbed.postgres;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** The real socket to one backend. The socket never blocks, because the backend runs only during its turns. */
final class Connection {
    /** After a smaller read, the socket cannot have been full. */
    private static final int FULL_BYTES_MIN = 4096;
    private static final int OUTPUT_MEBIBYTES_MAX = 64;
    private static final ByteBuffer END = ByteBuffer.allocate(0);

    private final SocketChannel socket;
    private final Queue<ByteBuffer> unsent = new ArrayDeque<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private List<ServerProcess> backends = List.of();
    private boolean isClosed;

    Connection(Path address) throws IOException {
        socket = SocketChannel.open(UnixDomainSocketAddress.of(address));
        socket.configureBlocking(false);
    }

    /** One of these processes is the backend. */
    void servedBy(List<ServerProcess> processes) {
        backends = processes;
    }

    void send(byte[] bytes) {
        unsent.add(ByteBuffer.wrap(bytes));
    }

    /** The backend runs what it has got, and then finds the end. Its responses are still read, for the story. */
    void endInput() {
        unsent.add(END);
    }

    /** Moves bytes in both directions, and wakes the backend if it may have waited for that. */
    void transfer() throws IOException {
        boolean hasWritten = write();
        if (read() >= FULL_BYTES_MIN || hasWritten) {
            wake();
        }
        if (output.size() > OUTPUT_MEBIBYTES_MAX << 20) {
            throw new IOException("it has answered with more than " + OUTPUT_MEBIBYTES_MAX + " MiB at once");
        }
    }

    Optional<Response.Output> takeOutput(int number) {
        Response.Output taken = new Response.Output(number, output.toByteArray(), isClosed);
        output.reset();
        return Optional.of(taken).filter(it -> it.isClosed() || it.bytes().length > 0);
    }

    void close() throws IOException {
        socket.close();
        wake();
    }

    private boolean write() {
        boolean hasWritten = false;
        try {
            while (!unsent.isEmpty() && socket.write(unsent.peek()) > 0) {
                hasWritten = true;
                if (!unsent.peek().hasRemaining()) {
                    unsent.remove();
                }
            }
            if (unsent.peek() == END) {
                unsent.clear();
                socket.shutdownOutput();
                hasWritten = true;
            }
        } catch (IOException e) {
            // The backend has ended. Its last words are still to be read.
            unsent.clear();
        }
        return hasWritten;
    }

    private int read() {
        int before = output.size();
        try {
            int count = 0;
            while (!isClosed && (count = socket.read(buffer.clear())) > 0) {
                output.write(buffer.array(), 0, count);
            }
            isClosed |= count < 0;
        } catch (IOException e) {
            isClosed = true;
        }
        return output.size() - before;
    }

    private void wake() {
        backends.forEach(process -> process.isWoken = true);
    }
}
