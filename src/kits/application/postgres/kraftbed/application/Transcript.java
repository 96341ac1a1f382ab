package kraftbed.application;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftbed.application.Event.Sql.Kind;
import kraftbed.postgres.ServerFact;
import kraftbed.postgres.WireMessage;

/**
 * Follows the messages of one connection to PostgreSQL, and turns its statements into {@link Event}s.
 *
 * <p>Writes, commits and rollbacks come only from the {@link ServerFact}s. The server may commit before it completes
 * the statement, so the sentences of one output are collected, and then told in a reader's order.
 */
final class Transcript {
    /** These statements need no sentence of their own. */
    private static final Set<String> CONTROL = Set.of("BEGIN", "START", "COMMIT", "ROLLBACK", "SAVEPOINT", "RELEASE");

    final Calls calls = new Calls();
    /** An error names this role, because a missing privilege can look like a missing table. */
    String loginRole = SqlDatabase.SUPERUSER;
    /** Null if no story tells of this connection. */
    private final Instance client;
    private final List<Sentence> untold = new ArrayList<>();
    /** The transactions that have ended during the running statement. */
    private final List<Transaction> ended = new ArrayList<>();
    private Transaction transaction = new Transaction();
    /** A transaction that an error has aborted, until the client ends it, too. Otherwise null. */
    private Transaction failed;
    /** 0 unless the running statement has had to wait. */
    private long waitsSinceMs;
    private boolean hasClientLeft;

    /** The verb comes before the client's name. */
    private record Sentence(Event.Sql fact, String verb, String rest) { }

    Transcript(Instance client) {
        this.client = client;
    }

    void onAnswers(List<WireMessage> messages) {
        messages.forEach(this::onAnswer);
        addEnds();
        for (Sentence sentence : client == null ? List.<Sentence>of() : untold) {
            Run.current().tell(client, sentence.fact, sentence.verb + " " + client.machine() + sentence.rest);
        }
        untold.clear();
    }

    /** The server has done all that it can for the last call. */
    void tellIfWaiting(List<Transcript> all) {
        Execution running = calls.running();
        if (running == null || calls.isIdle() || waitsSinceMs != 0 || running.isCopying) {
            return;
        }
        waitsSinceMs = System.currentTimeMillis();
        String others = all.stream().filter(it -> it != this && it.client != null && it.transaction.statements > 0)
            .map(it -> it.client.machine()).distinct().collect(Collectors.joining(" and "));
        add(Kind.WAIT, running, transaction, "lets",
            " wait in: " + running.sql() + (others.isEmpty() ? "" : "; another transaction is open for " + others));
        onAnswers(List.of());
    }

    /** The server goes on until it notices that, and may still commit. */
    void onClientLeft() {
        hasClientLeft = true;
    }

    private void onAnswer(WireMessage message) {
        ByteBuffer body = ByteBuffer.wrap(message.body());
        Execution running = calls.running();
        if (message.type() == WireMessage.FACT) {
            onFact(ServerFact.of(message), running);
        } else if (message.type() == WireMessage.READY) {
            addEnds();
            calls.completeCall();
            failed = body.get() == 'E' ? failed : null;
        } else if (message.type() == WireMessage.ERROR) {
            onError(running, message.errorInWords());
        } else if (running != null) {
            switch (message.type()) {
                case 'T' -> running.prepared.columnTypes = WireValues.columnTypes(body);
                case 'D' -> running.addRow(WireValues.values(body, running.formats, running.prepared.columnTypes));
                case 'G', 'W' -> running.isCopying = true;
                case 'd' -> running.copied.add(message.body());
                case 'C' -> onCompletion(running, WireMessage.text(body));
                // A portal has given as many rows as the client has asked for.
                case 's' -> onCompletion(running, "");
                case 'I' -> calls.completeStatement();
                default -> { }
            }
        }
    }

    private void onFact(ServerFact fact, Execution running) {
        switch (fact.kind()) {
            case WRITES -> transaction.writes.add(new Transaction.Write(running, fact.rows()));
            case HAS_ID -> transaction.hasId = true;
            case BEGINS_PART -> transaction.beginPart();
            case KEEPS_PART -> transaction.keepPart();
            case UNDOES_PART -> onUndone(transaction.undoPart(), running);
            case COMMITS, ABORTS, PREPARES -> {
                transaction.end = fact.kind();
                failed = fact.kind() == ServerFact.Kind.ABORTS && transaction.error != null ? transaction : null;
                ended.add(transaction);
                transaction = new Transaction();
            }
            default -> { }
        }
    }

    /** No sentence has told the writes of the running statement yet. */
    private void onUndone(List<Transaction.Write> undone, Execution running) {
        List<Transaction.Write> told = undone.stream().filter(it -> it.statement() != null
            && it.statement() != running && it.statement().isTold).toList();
        if (!told.isEmpty()) {
            List<String> texts = told.stream().map(Transaction.Write::statement).distinct()
                .flatMap(statement -> statement.texts().stream()).toList();
            String written = Writes.inWords(told.stream().map(Transaction.Write::rows).toList());
            untold.add(new Sentence(new Event.Sql(Kind.UNDO, "", texts, transaction), "undoes for",
                " the part of a transaction that " + written));
        }
    }

    /** The tag is a command, and for some commands a number of rows. It is empty for a portal that has more rows. */
    private void onCompletion(Execution running, String tag) {
        String command = tag.split(" ")[0];
        if (failed != null && command.equals("ROLLBACK") && running.isWork()) {
            untold.add(new Sentence(new Event.Sql(Kind.ROLLBACK, "", failed.texts, failed), "rolls back for",
                " in place of a commit, because it has had " + failed.error));
        } else if (!CONTROL.contains(command) || tag.endsWith(" PREPARED")) {
            addStatement(running, tag);
        }
        if (command.equals("ROLLBACK")) {
            failed = null;
            transaction.error = null;
        }
        waitsSinceMs = 0;
        addEnds();
        calls.completeStatement();
    }

    private void addStatement(Execution running, String tag) {
        // The last statement of a simple query commits before its completion. A procedure may go on after a commit.
        Transaction own = ended.isEmpty() || !transaction.rowsOf(running).isEmpty() ? transaction : ended.getLast();
        List<ServerFact.Rows> written = running.isTold ? List.of() : own.rowsOf(running);
        if (tag.isEmpty() && written.isEmpty()) {
            return;
        }
        Kind kind = !written.isEmpty() ? Kind.WRITE : running.rowCount() > 0 ? Kind.READ : Kind.OTHER;
        String count = tag.replaceAll(".*\\D", "");
        String result = count.isEmpty() ? "" : " → " + running.resultInWords(Long.parseLong(count));
        boolean isSaid = written.isEmpty() || Writes.areObvious(written, tag, running.table());
        add(kind, running, own, "runs for",
            afterWait() + ": " + running.sql() + result + (isSaid ? "" : "; that " + Writes.inWords(written)));
        running.isTold = true;
        own.statements++;
        own.lastTold = running;
        own.texts.addAll(running.texts());
        own.hasRows |= kind != Kind.OTHER;
    }

    /** A constraint can also fail at the end of a call, and the server can end a session at any time. */
    private void onError(Execution running, String error) {
        addEnds();
        Transaction own = failed == null ? transaction : failed;
        List<Execution> skipped = calls.skipRest();
        List<String> texts = running == null ? List.of(error)
            : Stream.concat(Stream.of(running), skipped.stream()).flatMap(it -> it.texts().stream()).toList();
        String ofSkipped = skipped.isEmpty() ? "" : skipped.size() == 1
            ? "; it skips the last statement of the call, " + skipped.getFirst().sql()
            : "; it skips the " + skipped.size() + " later statements of the call, up to " + skipped.getLast().sql();
        String ofRole = loginRole.equals(SqlDatabase.SUPERUSER) ? "" : "; the client has logged in as " + loginRole;
        Event.Sql fact = new Event.Sql(Kind.ERROR, running == null ? "" : running.table(), texts, own);
        untold.add(running == null ? new Sentence(fact, "answers", " with " + error)
            : new Sentence(fact, "refuses for",
                afterWait() + ": " + running.sql() + " → " + error + ofSkipped + ofRole));
        own.error = own.error == null ? error : own.error;
        own.texts.addAll(texts);
    }

    private void addEnds() {
        for (Transaction own : ended) {
            addUnfinished(own);
            boolean commits = own.end == ServerFact.Kind.COMMITS;
            boolean isAlone = own.statements == 1 && !untold.isEmpty() && untold.getLast().fact.transaction() == own;
            Sentence last = isAlone ? untold.getLast() : null;
            boolean isAllTold = own.writes.stream().allMatch(it -> it.statement() != null && it.statement().isTold);
            if (commits && isAlone && isAllTold && last.verb.equals("runs for")) {
                Event.Sql alone = new Event.Sql(last.fact.kind(), last.fact.table(), last.fact.texts(), null);
                String verb = alone.kind() == Kind.WRITE ? "runs and commits for" : last.verb;
                untold.set(untold.size() - 1, new Sentence(alone, verb, last.rest));
            } else if (own.hasRows || !own.writes.isEmpty()) {
                untold.add(endOf(own));
            }
        }
        ended.clear();
    }

    /** A procedure can commit its writes, and then wait or fail. */
    private void addUnfinished(Transaction own) {
        Execution running = calls.running();
        List<ServerFact.Rows> written = running == null ? List.of() : own.rowsOf(running);
        if (own.end == ServerFact.Kind.COMMITS && !written.isEmpty() && own.lastTold != running) {
            add(Kind.WRITE, running, own, "runs for", " a part of: " + running.sql());
            own.texts.addAll(running.texts());
        }
    }

    private Sentence endOf(Transaction own) {
        String reason = own.error != null ? ", because of that error"
            : hasClientLeft ? ", because the connection has ended" : "";
        return switch (own.end) {
            case COMMITS -> new Sentence(new Event.Sql(Kind.COMMIT, "", own.texts, own), "commits for",
                " " + own.inWords() + (hasClientLeft ? ", although the connection has ended" : ""));
            case PREPARES -> new Sentence(new Event.Sql(Kind.OTHER, "", own.texts, own), "prepares for",
                " " + own.inWords());
            default -> new Sentence(new Event.Sql(Kind.ROLLBACK, "", own.texts, own), "rolls back for",
                " " + own.inWords() + reason);
        };
    }

    private String afterWait() {
        long since = waitsSinceMs;
        waitsSinceMs = 0;
        return since == 0 ? "" : ", after a wait of " + (System.currentTimeMillis() - since) + " ms";
    }

    private void add(Kind kind, Execution running, Transaction own, String verb, String rest) {
        untold.add(new Sentence(new Event.Sql(kind, running.table(), running.texts(), own), verb, rest));
    }
}
