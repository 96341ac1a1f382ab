package kraftbed.application;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kraftbed.host.Worlds;
import kraftbed.jvm.threads.Sim;
import kraftbed.jvm.threads.Unsupported;
import kraftbed.postgres.Request;
import kraftbed.postgres.Response;

/**
 * The simulated machine of a real PostgreSQL. It passes each connection on to that server, with the machine's time.
 *
 * <p>The real server runs only during a call of this class. So a pause of this process stalls the server, and a kill
 * crashes it. The server's files are real, and outlive the kill.
 */
final class PostgresServer implements Testbed.Code {
    private static final int KEEPALIVE_MS = 3000;
    private static final int SET_UP_MS_MAX = 15_000;
    private static final byte[] NO_BYTES = {};

    private final SqlDatabase database;
    /** The controller's name for this server, among those of all runs that play at once. */
    private final String name;
    private final Process controller = Adapter.postgresController();
    /** The receiver of each connection's output. */
    private final Map<Integer, Consumer<Response.Output>> receivers = new TreeMap<>();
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
        boolean isNew = Run.current().createdClusters.add(database.host());
        call(isNew ? Request.Action.CREATE : Request.Action.RECOVER, AimedFaults.draw(Integer.MAX_VALUE), NO_BYTES);
        if (isNew) {
            setUp();
        }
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

    void close(int connection) {
        sessions.remove(connection);
        receivers.remove(connection);
        call(Request.Action.CLOSE, connection, NO_BYTES);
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
                sessions.put(number, session);
                receivers.put(number, session::onOutput);
                call(Request.Action.OPEN, number, NO_BYTES);
                session.start();
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The empty cluster has only the database "postgres". No session can rename its own database by SQL's command. */
    private void setUp() throws Exception {
        execute("postgres", "update pg_database set datname = '" + database.databaseName.replace("'", "''") + "'");
        for (Callable<String> script : database.scripts) {
            execute(database.databaseName, script.call());
        }
    }

    private void execute(String databaseName, String sql) throws SQLException {
        int number = ++connections;
        WireMessage.Splitter splitter = new WireMessage.Splitter();
        List<WireMessage> answers = new ArrayList<>();
        receivers.put(number, output -> answers.addAll(splitter.add(output.bytes())));
        call(Request.Action.OPEN, number, NO_BYTES);
        send(number, WireMessage.startup(Map.of("database", databaseName, "client_encoding", "UTF8")));
        answers.removeIf(answer -> answer.type() == WireMessage.READY);
        send(number, WireMessage.query(sql));
        long end = System.currentTimeMillis() + SET_UP_MS_MAX;
        while (answers.stream().noneMatch(it -> it.type() == WireMessage.READY || it.type() == WireMessage.ERROR)) {
            if (System.currentTimeMillis() > end) {
                throw new SQLException("the set-up of the database waits, as for the data of a COPY");
            }
            Instance.sleep(Math.clamp(nextTimerMs - System.currentTimeMillis(), 1, KEEPALIVE_MS));
            call(Request.Action.ADVANCE, 0, NO_BYTES);
        }
        close(number);
        for (WireMessage answer : answers) {
            if (answer.type() == WireMessage.ERROR) {
                String error = answer.errorInWords() + answer.placeOfErrorIn(sql);
                throw new SQLException("the set-up of the database fails with " + error);
            }
        }
    }

    private void call(Request.Action action, int number, byte[] bytes) {
        Request request = new Request(action, name, System.currentTimeMillis(), number, bytes);
        Response response = PostgresLink.exchange(controller, request);
        if (!response.trouble().isEmpty()) {
            String running = transcripts().stream().flatMap(Transcript::unansweredStatements)
                .map(sql -> "; it runs " + sql).collect(Collectors.joining());
            throw Unsupported.undecided("PostgreSQL cannot go on: " + response.trouble() + running);
        }
        if (response.nextMs() < nextTimerMs) {
            timerChanges.release();
        }
        nextTimerMs = response.nextMs();
        for (Response.Output output : response.outputs()) {
            receivers.getOrDefault(output.connection(), _ -> { }).accept(output);
        }
    }
}
