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
import java.util.stream.Stream;
import kraftbed.postgres.WireMessage;

/**
 * The statements that one client has sent, and that the server has not completed. A call is the messages up to a Sync,
 * or one simple query, which may hold several statements.
 */
final class Calls {
    private final Map<String, Execution.Prepared> statements = new HashMap<>();
    private final Map<String, Execution> portals = new HashMap<>();
    /** The oldest first. */
    private final Deque<Call> complete = new ArrayDeque<>();
    private Call unfinished = new Call();
    /** The first statement of the application in the messages since the last call, or null. */
    private String work;

    private static final class Call {
        final Deque<Execution> executions = new ArrayDeque<>();
        boolean isSimple;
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
                case 'd' -> Optional.ofNullable(running()).ifPresent(it -> it.copied.add(message.body()));
                default -> { }
            }
        } catch (BufferUnderflowException e) {
            // The server answers a malformed message with an error of its own.
            return;
        }
    }

    boolean isIdle() {
        return complete.isEmpty();
    }

    /** The output of a call is lost if the call does not end, so any of its statements may be the one that runs. */
    Stream<String> unanswered() {
        return oldest().executions.stream().map(Execution::sql).filter(sql -> !sql.equals("BEGIN"));
    }

    String takeWork() {
        String taken = work;
        work = null;
        return taken;
    }

    /** The statement that the server runs or will run next, or null. */
    Execution running() {
        return oldest().executions.peek();
    }

    /** The next part of a simple query has the same text, and no rows yet. */
    void completeStatement() {
        Execution completed = oldest().executions.poll();
        if (oldest().isSimple && completed != null) {
            oldest().executions.add(new Execution(completed.prepared, List.of(), List.of()));
        }
    }

    /** After an error, the server skips the rest of the call. Returns the statements behind the running one. */
    List<Execution> skipRest() {
        List<Execution> skipped = oldest().executions.stream().skip(1).toList();
        oldest().executions.clear();
        return skipped;
    }

    void completeCall() {
        complete.poll();
    }

    /** A client can also ask for responses before its Sync. */
    private Call oldest() {
        return complete.isEmpty() ? unfinished : complete.peek();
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
        complete.add(unfinished);
        unfinished = new Call();
    }
}
