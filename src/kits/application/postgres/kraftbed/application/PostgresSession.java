package kraftbed.application;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import kraftbed.postgres.Response;
import kraftbed.postgres.ServerFact;
import kraftbed.postgres.WireMessage;

/** One simulated connection to a {@link PostgresServer}, with the faults of its calls. */
final class PostgresSession {
    private static final int CANCEL_REQUEST = 80877102;
    /** The requests for TLS and for GSS follow that code. */
    private static final int LAST_REQUEST = 80877104;
    /** A client sends these messages in a row, and awaits no response before a further one. */
    private static final String PARTS_OF_CALL = "PBDEC";
    private static final String SUPERUSER = SqlDatabase.SUPERUSER;
    private static final byte[] END = {};

    final Transcript transcript;
    private final PostgresServer server;
    private final int number;
    private final Socket socket;
    /** Null unless an instance of an application has connected. */
    private final Instance client;
    private final WireMessage.Splitter answers = new WireMessage.Splitter();
    /** A client that does not read must not hold up the other connections. */
    private final BlockingQueue<byte[]> unsent = new LinkedBlockingQueue<>();
    /** The statement whose response the connection loses, or null. */
    private String doomed;
    private boolean isClosed;
    /** Whether the superuser takes the place of a role that does not exist. */
    private boolean mayLackRole;
    private boolean lacksRole;

    PostgresSession(PostgresServer server, int number, Socket socket) {
        this.server = server;
        this.number = number;
        this.socket = socket;
        client = Hosts.instanceAt(socket.getInetAddress());
        transcript = new Transcript(client);
    }

    void start() {
        Thread.ofPlatform().name("reader " + number).start(this::read);
        Thread.ofPlatform().name("writer " + number).start(this::write);
    }

    void onOutput(Response.Output output) {
        List<WireMessage> messages = answers.add(output.bytes());
        if (mayLackRole && messages.stream().anyMatch(PostgresSession::isMissingRole)) {
            lacksRole = true;
            return;
        }
        transcript.onAnswers(messages);
        ByteArrayOutputStream passed = new ByteArrayOutputStream();
        for (WireMessage message : messages) {
            if (message.type() != WireMessage.FACT) {
                passed.writeBytes(message.bytes());
            } else if (ServerFact.of(message).kind() == ServerFact.Kind.CREATES_ROLE) {
                server.onNewRole();
            }
        }
        if (doomed == null && !isClosed && passed.size() > 0) {
            unsent.add(passed.toByteArray());
        }
        if (output.isClosed() || doomed != null && transcript.calls.isIdle()) {
            unsent.add(END);
        }
    }

    /** Stands for TCP's keepalive. A machine that is replaced closes no connection, and would keep its locks. */
    void closeIfClientIsDead() {
        if (client != null && client.process.hasEnded()) {
            close();
        }
    }

    private void read() {
        try {
            DataInputStream from = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            logIn(from);
            while (!isClosed) {
                forward(readCall(from));
            }
        } catch (IOException e) {
            close();
        }
    }

    /** The server accepts any password, and has no encryption. */
    private void logIn(DataInputStream from) throws IOException {
        byte[] body = WireMessage.readBody(from);
        int code = body.length < Integer.BYTES ? 0 : ByteBuffer.wrap(body).getInt();
        if (code > CANCEL_REQUEST && code <= LAST_REQUEST) {
            unsent.add(new byte[] {'N'});
            logIn(from);
        } else if (code == CANCEL_REQUEST) {
            server.send(number, WireMessage.withLength(body));
        } else {
            startSession(WireMessage.parametersOfStartup(body));
        }
    }

    /** A test without roles says nothing about privileges. The driver sends the JVM's user if no role is named. */
    private void startSession(Map<String, String> parameters) {
        String role = server.roles() == Run.Roles.NONE ? SUPERUSER : parameters.getOrDefault("user", SUPERUSER);
        mayLackRole = server.roles() != Run.Roles.OF_TEST || role.equals(System.getProperty("user.name"));
        server.send(number, WireMessage.startup(parameters, role));
        mayLackRole = false;
        transcript.loginRole = lacksRole ? SUPERUSER : role;
        if (lacksRole) {
            server.open(number, this);
            server.send(number, WireMessage.startup(parameters, SUPERUSER));
        }
    }

    private static boolean isMissingRole(WireMessage message) {
        return message.type() == WireMessage.ERROR && message.errorMessage().matches("role \".*\" does not exist");
    }

    private byte[] readCall(DataInputStream from) throws IOException {
        ByteArrayOutputStream call = new ByteArrayOutputStream();
        WireMessage message;
        do {
            message = new WireMessage((char) from.readUnsignedByte(), WireMessage.readBody(from));
            transcript.calls.onRequest(message);
            call.writeBytes(message.bytes());
        } while (PARTS_OF_CALL.indexOf(message.type()) >= 0);
        return call.toByteArray();
    }

    private void forward(byte[] call) {
        String sql = transcript.calls.takeWork();
        CallFaults.Fate fate = Run.current().callFaults.draw(sql == null || doomed != null ? null : client);
        if (fate.delayMs() > 0) {
            tellFault("takes " + fate.delayMs() + " ms before it runs for " + client.machine() + ": " + sql);
            Instance.sleep(fate.delayMs());
        }
        if (fate.loss() == CallFaults.Loss.REQUEST) {
            tellFault("the connection of " + client.machine() + " breaks before the database gets: " + sql);
            close();
        }
        if (!isClosed) {
            doomed = fate.loss() == CallFaults.Loss.RESPONSE ? sql : doomed;
            server.send(number, call);
            transcript.tellIfWaiting(server.transcripts());
        }
    }

    private void write() {
        try {
            for (byte[] bytes = unsent.take(); bytes != END; bytes = unsent.take()) {
                socket.getOutputStream().write(bytes);
            }
            if (doomed != null && !isClosed) {
                tellFault("the connection of " + client.machine() + " breaks after the database has run: " + doomed);
            }
        } catch (IOException | InterruptedException e) {
            // The client has closed the connection.
            doomed = null;
        }
        close();
    }

    private void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        unsent.add(END);
        transcript.onClientLeft();
        server.close(number);
        try {
            socket.close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void tellFault(String sentence) {
        Run.current().tell(client, new Event.Trouble(), sentence);
    }
}
