package kraftbed.application;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import kraftbed.postgres.ServerFact;

/** One transaction of the server. It need not have a BEGIN: the statements up to a Sync are one transaction, too. */
final class Transaction {
    final List<String> texts = new ArrayList<>();
    /** The writes that are not undone. */
    final List<Write> writes = new ArrayList<>();
    /** The number of its statements that a story can tell. */
    int statements;
    Execution lastTold;
    boolean hasRows;
    /** The server gives an id to a transaction that writes, changes the schema, or locks a row. */
    boolean hasId;
    /** The error that has aborted it, or null. */
    String error;
    /** Null until the server has told its end. */
    ServerFact.Kind end;
    /** For each open part, the number of the writes before it. */
    private final Deque<Integer> parts = new ArrayDeque<>();

    /** The statement is null for the writes of a deferred trigger. */
    record Write(Execution statement, ServerFact.Rows rows) { }

    void beginPart() {
        parts.push(writes.size());
    }

    void keepPart() {
        parts.poll();
    }

    /** Returns the writes of the part. */
    List<Write> undoPart() {
        List<Write> ofPart = writes.subList(parts.isEmpty() ? writes.size() : parts.pop(), writes.size());
        List<Write> undone = List.copyOf(ofPart);
        ofPart.clear();
        return undone;
    }

    /** The rows that the running statement has written so far. */
    List<ServerFact.Rows> rowsOf(Execution statement) {
        List<ServerFact.Rows> rows = new ArrayList<>();
        for (int i = writes.size() - 1; i >= 0 && writes.get(i).statement == statement; i--) {
            rows.addFirst(writes.get(i).rows);
        }
        return rows;
    }

    /** For example {@code a transaction that inserts 1 row into a}. */
    String inWords() {
        String written = Writes.inWords(writes.stream().map(Write::rows).toList());
        return "a transaction" + (!written.isEmpty() ? " that " + written : hasId ? "" : " with no write");
    }
}
