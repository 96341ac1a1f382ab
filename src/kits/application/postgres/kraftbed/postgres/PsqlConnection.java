package kraftbed.postgres;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;

/** One connection of {@link Psql}. The server's clock goes on only while a statement waits, as in {@code pg_sleep}. */
final class PsqlConnection {
    /** After a query, a Sync, or the end of a COPY's data, psql waits for the server. */
    private static final String AWAIT_RESPONSE = "QScf";
    /** The server is ready for a query, or for the data of a COPY. */
    private static final String END_RESPONSE = "ZG";
    private static final byte[] EMPTY_RESPONSE = new WireMessage('I', new byte[0]).bytes();
    private static final long WAIT_MS_MAX = 60_000;

    String lastError = "";
    boolean hasCreatedRole;
    private final Cluster cluster;
    private final int number;
    private final SocketChannel socket;
    private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final WireMessage.Splitter requests = new WireMessage.Splitter();
    private final WireMessage.Splitter answers = new WireMessage.Splitter();
    private final boolean isOfDump;
    private String query = "";
    private boolean hasStarted;
    private boolean isAtEnd;
    private boolean isAwaiting;
    private boolean isCopying;

    PsqlConnection(Cluster cluster, int number, SocketChannel socket, SetUp.Script script) {
        isOfDump = script.isDump();
        this.cluster = cluster;
        this.number = number;
        this.socket = socket;
    }

    void read() {
        try {
            int count = 0;
            while (socket.isOpen() && (count = socket.read(buffer.clear())) > 0) {
                received.write(buffer.array(), 0, count);
            }
            isAtEnd |= count < 0;
        } catch (IOException e) {
            isAtEnd = true;
        }
    }

    /** Gives the server each whole message that has come. */
    void forward() throws IOException {
        byte[] bytes = received.toByteArray();
        if (!hasStarted && bytes.length >= Integer.BYTES && bytes.length >= ByteBuffer.wrap(bytes).getInt()) {
            hasStarted = true;
            ask(Request.Action.OPEN, new byte[0]);
            isAwaiting = true;
            exchange(Arrays.copyOf(bytes, ByteBuffer.wrap(bytes).getInt()));
            received.reset();
        } else if (hasStarted) {
            received.reset();
            for (WireMessage message : requests.add(bytes)) {
                // A COPY that has failed has had its response before the end of its data.
                boolean endsCopy = message.type() == 'c' || message.type() == 'f';
                isAwaiting = AWAIT_RESPONSE.indexOf(message.type()) >= 0 && (isCopying || !endsCopy);
                query = message.type() == 'Q' ? WireMessage.text(ByteBuffer.wrap(message.body())) : query;
                exchange(message.bytes());
            }
        }
        if (isAtEnd) {
            close();
        }
    }

    void close() throws IOException {
        socket.close();
    }

    private void exchange(byte[] message) throws IOException {
        long end = cluster.nowMs() + WAIT_MS_MAX;
        long nextMs = ask(Request.Action.SEND, message);
        while (isAwaiting) {
            if (nextMs > end) {
                throw new IOException("a statement of its set-up waits for more than a minute");
            }
            nextMs = take(cluster.answer(new Request(Request.Action.ADVANCE, "", nextMs, number, new byte[0])));
        }
    }

    private long ask(Request.Action action, byte[] bytes) throws IOException {
        return take(cluster.answer(new Request(action, "", cluster.nowMs(), number, bytes)));
    }

    /** Returns the time of the server's next timer. */
    private long take(Response response) throws IOException {
        for (Response.Output output : response.outputs().stream().filter(it -> it.connection() == number).toList()) {
            ByteArrayOutputStream passed = new ByteArrayOutputStream();
            for (WireMessage message : answers.add(output.bytes())) {
                if (message.type() == WireMessage.FACT) {
                    hasCreatedRole |= ServerFact.of(message).kind() == ServerFact.Kind.CREATES_ROLE;
                    continue;
                }
                if (message.type() == WireMessage.ERROR && isExpected(message.errorMessage())) {
                    passed.writeBytes(EMPTY_RESPONSE);
                    continue;
                }
                lastError = message.type() == WireMessage.ERROR ? message.errorMessage() : lastError;
                if (END_RESPONSE.indexOf(message.type()) >= 0) {
                    isAwaiting = false;
                    isCopying = message.type() != WireMessage.READY;
                }
                passed.writeBytes(message.bytes());
            }
            write(ByteBuffer.wrap(passed.toByteArray()));
            isAwaiting &= !output.isClosed();
            isAtEnd |= output.isClosed();
        }
        return response.nextMs();
    }

    /** In a new cluster, a dump may drop objects that are not there, and create the superuser. */
    private boolean isExpected(String error) {
        boolean drops = query.matches("(?s)((ALTER TABLE .* )?DROP |SELECT pg_catalog.lo_unlink).*");
        boolean dropsNothing = drops && error.endsWith(" does not exist");
        return isOfDump && (dropsNothing || query.startsWith("CREATE ROLE postgres;"));
    }

    private void write(ByteBuffer bytes) {
        try {
            while (bytes.hasRemaining()) {
                if (socket.write(bytes) == 0) {
                    Thread.yield();
                }
            }
        } catch (IOException e) {
            // psql has exited, and tells the reason itself.
            isAtEnd = true;
        }
    }
}
