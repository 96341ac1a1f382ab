package kraftbed.application;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the messages of one connection to PostgreSQL, and turns its statements into {@link Event}s. */
final class Transcript {
    private static final Set<String> WRITES = Set.of("INSERT", "UPDATE", "DELETE", "MERGE", "COPY");
    /** A column's description has a table, a number, a type, a size, a modifier and a format. */
    private static final int BYTES_BEFORE_TYPE = 6;
    private static final int BYTES_AFTER_TYPE = 8;

    /** Null if no story tells of this connection. */
    private final Instance client;
    private final Map<String, Execution.Prepared> statements = new HashMap<>();
    private final Map<String, Execution> portals = new HashMap<>();
    /** The calls without a complete response, the oldest first. */
    private final Deque<Call> calls = new ArrayDeque<>();
    private Call unfinished = new Call();
    /** The first statement of the application in the messages since the last call, or null. */
    private String work;
    /** Null outside a transaction. */
    private Transaction transaction;

    /** The messages up to a Sync, or one simple query, which may hold several statements. */
    private static final class Call {
        final Deque<Execution> executions = new ArrayDeque<>();
        boolean isSimple;
        /** 0 unless the call has had to wait. */
        long waitsSinceMs;
    }

    private static final class Transaction {
        final List<String> texts = new ArrayList<>();
        int writes;
        boolean hasRows;
        /** The error that has aborted it, or null. */
        String error;
    }

    Transcript(Instance client) {
        this.client = client;
    }

    boolean isIdle() {
        return calls.isEmpty();
    }

    /** The server answers all statements of a call at once, so any of them may be the one that runs. */
    Stream<String> unansweredStatements() {
        return oldestCall().executions.stream().map(Execution::sql).filter(sql -> !sql.equals("BEGIN"));
    }

    String takeWorkOfCall() {
        String taken = work;
        work = null;
        return taken;
    }

    void onRequest(WireMessage message) {
        ByteBuffer body = ByteBuffer.wrap(message.body());
        try {
            switch (message.type()) {
                case 'P' -> statements.put(WireMessage.text(body), prepare(body));
                case 'B' -> portals.put(WireMessage.text(body), bind(body));
                case 'E' -> Optional.ofNullable(portals.get(WireMessage.text(body))).ifPresent(this::execute);
                case 'Q' -> {
                    var prepared = new Execution.Prepared(WireMessage.text(body), List.of());
                    execute(new Execution(prepared, List.of(), List.of()));
                    unfinished.isSimple = true;
                    endCall();
                }
                // A function call is complete without a Sync.
                case 'S', 'F' -> endCall();
                default -> { }
            }
        } catch (BufferUnderflowException e) {
            // The server answers a malformed message with an error of its own.
            return;
        }
    }

    void onAnswer(WireMessage message) {
        ByteBuffer body = ByteBuffer.wrap(message.body());
        Execution running = running();
        if (message.type() == WireMessage.READY) {
            calls.poll();
        } else if (message.type() == WireMessage.ERROR) {
            onError(running, message.errorInWords());
        } else if (running != null) {
            switch (message.type()) {
                case 'T' -> running.prepared.columnTypes = columnTypes(body);
                case 'D' -> running.addRow(WireValues.values(body, running.formats, running.prepared.columnTypes));
                case 'C' -> onCompletion(running, WireMessage.text(body));
                // An empty statement, or a portal that has given as many rows as the client has asked for.
                case 'I', 's' -> dropRunning();
                default -> { }
            }
        }
    }

    /** The server has done all that it can for the last call. */
    void tellIfWaiting(List<Transcript> all) {
        Execution running = running();
        if (running == null || calls.isEmpty() || calls.peek().waitsSinceMs != 0) {
            return;
        }
        calls.peek().waitsSinceMs = System.currentTimeMillis();
        String others = all.stream().filter(it -> it != this && it.client != null && it.transaction != null)
            .map(it -> it.client.machine()).distinct().collect(Collectors.joining(" and "));
        tell(Event.Sql.Kind.WAIT, running, "lets " + machine() + " wait in: " + running.sql()
            + (others.isEmpty() ? "" : "; another transaction is open for " + others));
    }

    void onClose() {
        endTransaction(Event.Sql.Kind.ROLLBACK, "rolls back for " + machine(), ", because the connection has ended");
    }

    private static Execution.Prepared prepare(ByteBuffer body) {
        String sql = WireMessage.text(body);
        List<Integer> types = new ArrayList<>();
        for (int left = Short.toUnsignedInt(body.getShort()); left > 0; left--) {
            types.add(body.getInt());
        }
        return new Execution.Prepared(sql, types);
    }

    private Execution bind(ByteBuffer body) {
        var prepared = statements.getOrDefault(WireMessage.text(body), new Execution.Prepared("", List.of()));
        List<String> parameters = WireValues.values(body, WireValues.formats(body), prepared.parameterTypes);
        return new Execution(prepared, parameters, WireValues.formats(body));
    }

    private void execute(Execution execution) {
        unfinished.executions.add(execution);
        work = work == null && execution.isWork() ? execution.sql() : work;
    }

    private void endCall() {
        calls.add(unfinished);
        unfinished = new Call();
    }

    private static List<Integer> columnTypes(ByteBuffer body) {
        List<Integer> types = new ArrayList<>();
        for (int left = body.getShort(); left > 0; left--) {
            WireMessage.text(body);
            types.add(body.position(body.position() + BYTES_BEFORE_TYPE).getInt());
            body.position(body.position() + BYTES_AFTER_TYPE);
        }
        return types;
    }

    /** A client can also ask for responses before its Sync. */
    private Call oldestCall() {
        return calls.isEmpty() ? unfinished : calls.peek();
    }

    private Execution running() {
        return oldestCall().executions.peek();
    }

    private void dropRunning() {
        if (!oldestCall().isSimple) {
            oldestCall().executions.poll();
        }
    }

    /** The tag is a command, and for some commands a number of rows. */
    private void onCompletion(Execution running, String tag) {
        String command = tag.split(" ")[0];
        boolean endsPart = running.sql().matches("(?i)rollback (\\w+ )?to .*");
        if (command.equals("BEGIN") || command.equals("START")) {
            transaction = transaction == null ? new Transaction() : transaction;
        } else if (command.equals("COMMIT")) {
            endTransaction(Event.Sql.Kind.COMMIT, "commits for " + machine(), "");
        } else if (command.equals("ROLLBACK") && !endsPart) {
            boolean wasAskedToCommit = running.isWork() && transaction != null;
            endTransaction(Event.Sql.Kind.ROLLBACK, "rolls back for " + machine(), !wasAskedToCommit ? ""
                : " in place of a commit, because it has had " + transaction.error);
        } else if (endsPart && transaction != null) {
            transaction.error = null;
            tell(Event.Sql.Kind.OTHER, running, "runs for " + machine() + ": " + running.sql());
        } else if (!command.equals("SAVEPOINT") && !command.equals("RELEASE")) {
            onStatement(running, command, tag.replaceAll(".*\\D", ""));
        }
        dropRunning();
    }

    private void onStatement(Execution running, String command, String count) {
        boolean isWrite = WRITES.contains(command);
        Event.Sql.Kind kind = isWrite ? Event.Sql.Kind.WRITE
            : running.rowCount() > 0 ? Event.Sql.Kind.READ : Event.Sql.Kind.OTHER;
        String verb = isWrite && transaction == null ? "runs and commits for " : "runs for ";
        String result = count.isEmpty() ? "" : " → " + running.resultInWords(Long.parseLong(count));
        tell(kind, running, verb + machine() + afterWait() + ": " + running.sql() + result);
        if (transaction != null) {
            transaction.texts.addAll(running.texts());
            transaction.writes += isWrite ? 1 : 0;
            transaction.hasRows |= kind != Event.Sql.Kind.OTHER;
        }
    }

    /** A constraint can also fail at the end of a call, and the server can end a session at any time. */
    private void onError(Execution running, String error) {
        if (running == null) {
            tell(new Event.Sql(Event.Sql.Kind.ERROR, "", List.of(error), transaction),
                "answers " + machine() + " with " + error);
        } else {
            tell(Event.Sql.Kind.ERROR, running,
                "refuses for " + machine() + afterWait() + ": " + running.sql() + " → " + error);
        }
        if (transaction != null) {
            transaction.error = transaction.error == null ? error : transaction.error;
            transaction.texts.addAll(running == null ? List.of() : running.texts());
            if (running != null && running.sql().matches("(?i)commit\\b.*")) {
                endTransaction(Event.Sql.Kind.ROLLBACK, "rolls back for " + machine(), ", because its commit fails");
            }
        }
        oldestCall().executions.clear();
    }

    private void endTransaction(Event.Sql.Kind kind, String action, String reason) {
        if (transaction != null && (transaction.hasRows || transaction.error != null)) {
            int writes = transaction.writes;
            String size = writes == 0 ? "no write" : writes == 1 ? "1 write" : writes + " writes";
            tell(new Event.Sql(kind, "", transaction.texts, transaction),
                action + " a transaction with " + size + reason);
        }
        transaction = null;
    }

    private String afterWait() {
        long since = oldestCall().waitsSinceMs;
        oldestCall().waitsSinceMs = 0;
        return since == 0 ? "" : ", after a wait of " + (System.currentTimeMillis() - since) + " ms";
    }

    private String machine() {
        return client == null ? "" : client.machine();
    }

    private void tell(Event.Sql.Kind kind, Execution running, String sentence) {
        tell(new Event.Sql(kind, running.table(), running.texts(), transaction), sentence);
    }

    private void tell(Event.Sql fact, String sentence) {
        if (client != null) {
            Run.current().tell(client, fact, sentence);
        }
    }
}
