package kraftbed.application;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.h2.engine.SessionLocal;
import org.h2.mvstore.db.MVTable;
import org.h2.mvstore.tx.Transaction;
import org.h2.result.Row;
import org.h2.value.DataType;

/** Turns the changed rows of each transaction in the {@link SqlServer} into {@link Event}s, when it ends. */
public final class SqlCommits {
    private static final Map<Transaction, List<Change>> OPEN = new IdentityHashMap<>();

    /** {@code savepoint} is the position of the change in its transaction. */
    private record Change(Instance client, long savepoint, String words, List<String> texts) { }

    private SqlCommits() { }

    @Around("org.h2.mvstore.db.MVTable.addRow")
    public static Object insert(Invocation call) throws Throwable {
        return change(call, "an insert into");
    }

    @Around("org.h2.mvstore.db.MVTable.updateRow")
    public static Object update(Invocation call) throws Throwable {
        return change(call, "an update of");
    }

    @Around("org.h2.mvstore.db.MVTable.removeRow")
    public static Object delete(Invocation call) throws Throwable {
        return change(call, "a delete from");
    }

    @Around("org.h2.mvstore.tx.Transaction.rollbackToSavepoint")
    public static Object rollBackPart(Invocation call) throws Throwable {
        if (OPEN.get(call.receiver()) instanceof List<Change> changes) {
            tell("rolls back", changes.stream().filter(it -> it.savepoint >= (long) call.arguments()[0]).toList());
            changes.removeIf(it -> it.savepoint >= (long) call.arguments()[0]);
        }
        return call.proceed();
    }

    @Around("org.h2.mvstore.tx.Transaction.rollback")
    public static Object rollBack(Invocation call) throws Throwable {
        return end(call, "rolls back");
    }

    @Around("org.h2.mvstore.tx.Transaction.commit")
    public static Object commit(Invocation call) throws Throwable {
        return end(call, "commits");
    }

    private static Object end(Invocation call, String verb) throws Throwable {
        call.proceed();
        if (OPEN.remove(call.receiver()) instanceof List<Change> changes) {
            tell(verb, changes);
        }
        return null;
    }

    private static void tell(String verb, List<Change> changes) {
        changes.forEach(it -> Run.current().tell(it.client, new Event.Served(it.texts),
            verb + " for " + it.client.machine() + " " + it.words));
    }

    private static Object change(Invocation call, String kind) throws Throwable {
        var session = (SessionLocal) call.arguments()[0];
        var table = (MVTable) call.receiver();
        // The table with the id 0 holds the schema.
        if (!SqlServer.isRunning || table.getId() == 0 || !(clientOf(session) instanceof Instance client)) {
            return call.proceed();
        }
        long savepoint = session.getTransaction().setSavepoint();
        call.proceed();
        var row = (Row) call.arguments()[call.arguments().length - 1];
        StringJoiner words = new StringJoiner(", ", kind + " " + table.getName() + ": ", "");
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < table.getColumns().length; i++) {
            if (row.getValue(i).getString() instanceof String text) {
                boolean isNumber = DataType.isNumericType(row.getValue(i).getValueType());
                words.add(table.getColumn(i).getName() + "=" + (isNumber ? text : Output.pair(null, text)));
                texts.add(text);
            }
        }
        OPEN.computeIfAbsent(session.getTransaction(), _ -> new ArrayList<>())
            .add(new Change(client, savepoint, words.toString(), texts));
        return null;
    }

    private static Instance clientOf(SessionLocal session) throws UnknownHostException {
        var connection = session.getNetworkConnectionInfo();
        return connection == null ? null : Hosts.instanceAt(InetAddress.getByAddress(connection.getClientAddr()));
    }
}
