package kraftbed.application;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kraftbed.host.Worlds;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.Unsupported;
import kraftbed.postgres.Request;
import kraftbed.postgres.Response;
import kraftbed.postgres.SetUp;

/**
 * The simulated machine of a real PostgreSQL. It passes each connection on to that server, with the machine's time.
 *
 * <p>The real server runs only during a call of this class. So a pause of this process stalls the server, and a kill
 * crashes it. The server's files are real, and outlive the kill.
 */
final class PostgresServer implements Testbed.Code {
    private static final int KEEPALIVE_MS = 3000;
    private static final byte[] NO_BYTES = {};

    private final SqlDatabase database;
    /** The controller's name for this server, among those of all runs that play at once. */
    private final String name;
    private final Process controller = Adapter.postgresController();
    private final Map<Integer, PostgresSession> sessions = new TreeMap<>();
    /** It gets a permit when the server's next timer comes earlier. */
    private final Semaphore timerChanges = new Semaphore(0);
    private long nextTimerMs;
    private int connections;

    PostgresServer(SqlDatabase database) {
        this.database = database;
        name = Worlds.currentNumber() + " " + database.host();
    }

    @Override
    public void run() throws Exception {
        Sim.process().afterEnd(PostgresLink.later(controller, new Request(Request.Action.KILL, name, 0, 0, NO_BYTES)));
        if (!Run.current().clusters.containsKey(database.host())) {
            setUp();
        }
        call(Request.Action.START, AimedFaults.draw(Integer.MAX_VALUE), NO_BYTES);
        ServerSocket listener = new ServerSocket(SqlDatabase.PORT);
        Thread.ofPlatform().name("listener").start(() -> accept(listener));
        while (true) {
            long waitMs = Math.clamp(nextTimerMs - System.currentTimeMillis(), 1, KEEPALIVE_MS);
            if (!timerChanges.tryAcquire(waitMs, TimeUnit.MILLISECONDS)) {
                List.copyOf(sessions.values()).forEach(PostgresSession::closeIfClientIsDead);
                call(Request.Action.ADVANCE, 0, NO_BYTES);
            }
        }
    }

    void send(int connection, byte[] bytes) {
        call(Request.Action.SEND, connection, bytes);
    }

    /** A session can open its connection again after the server has closed it. */
    void open(int connection, PostgresSession session) {
        sessions.put(connection, session);
        call(Request.Action.OPEN, connection, NO_BYTES);
    }

    void close(int connection) {
        call(Request.Action.CLOSE, connection, NO_BYTES);
    }

    Run.Roles roles() {
        return Run.current().clusters.get(database.host());
    }

    void onNewRole() {
        Run.current().clusters.replace(database.host(), Run.Roles.NONE, Run.Roles.OF_APPLICATION);
    }

    /** The transcripts of all open connections. */
    List<Transcript> transcripts() {
        return sessions.values().stream().map(session -> session.transcript).toList();
    }

    private void accept(ServerSocket listener) {
        try {
            while (true) {
                Socket socket = listener.accept();
                int number = ++connections;
                PostgresSession session = new PostgresSession(this, number, socket);
                open(number, session);
                session.start();
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void setUp() throws IOException, SQLException {
        List<SetUp.Script> scripts = new ArrayList<>();
        for (SqlDatabase.Script script : database.scripts) {
            scripts.add(script.path().isEmpty() ? new SetUp.Script("", script.sql().getBytes(StandardCharsets.UTF_8))
                : new SetUp.Script(script.path(), Adapter.readProjectFile(script.path())));
        }
        String settings = database.settings.entrySet().stream()
            .map(it -> it.getKey() + " = '" + it.getValue().replace("\\", "\\\\").replace("'", "''") + "'\n")
            .collect(Collectors.joining());
        SetUp setUp = new SetUp(database.databaseName, settings, scripts);
        Response response = exchange(Request.Action.CREATE, 0, setUp.bytes());
        SetUp.Result result = SetUp.Result.read(response.outputs().getFirst().bytes());
        if (!result.error().isEmpty()) {
            throw new SQLException("the set-up of the database fails: " + result.error());
        }
        Run.current().clusters.put(database.host(), result.hasRoles() ? Run.Roles.OF_TEST : Run.Roles.NONE);
    }

    private void call(Request.Action action, int number, byte[] bytes) {
        Response response = exchange(action, number, bytes);
        if (response.nextMs() < nextTimerMs) {
            timerChanges.release();
        }
        nextTimerMs = response.nextMs();
        for (Response.Output output : response.outputs()) {
            int connection = output.connection();
            PostgresSession session = output.isClosed() ? sessions.remove(connection) : sessions.get(connection);
            session.onOutput(output);
        }
    }

    private Response exchange(Request.Action action, int number, byte[] bytes) {
        Request request = new Request(action, name, System.currentTimeMillis(), number, bytes);
        Response response = PostgresLink.exchange(controller, request);
        if (!response.trouble().isEmpty()) {
            String running = transcripts().stream().flatMap(it -> it.calls.unanswered())
                .map(sql -> "; it runs " + sql).collect(Collectors.joining());
            throw Unsupported.undecided("PostgreSQL cannot go on: " + response.trouble() + running);
        }
        return response;
    }
}
