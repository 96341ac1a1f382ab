package kraftbed.application;

import static kraftbed.kafka.common.release.Internals.valueOf;

import kraftbed.kafka.common.release.Internals;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.h2.api.ErrorCode;
import org.h2.command.Command;
import org.h2.command.dml.Insert;
import org.h2.command.dml.Update;
import org.h2.message.DbException;

/** {@link Postgres} translates an upsert into MySQL's syntax. These methods give the upsert PostgreSQL's results. */
public final class Upserts {
    private Upserts() { }

    /** An updated row is among the returned rows, and counts once. */
    @Around("org.h2.command.dml.Update.update")
    public static Object update(Invocation call) throws Throwable {
        if (!SqlServer.isRunning || !(((Update) call.receiver()).getOnDuplicateKeyInsert() instanceof Insert insert)) {
            return call.proceed();
        }
        call.arguments()[0] = valueOf(insert, "deltaChangeCollector");
        call.arguments()[1] = valueOf(insert, "deltaChangeCollectionMode");
        long count = (long) call.proceed();
        if (count == 0) {
            // Another transaction has deleted the row. After this error, H2 repeats the insert.
            throw DbException.get(ErrorCode.CONCURRENT_UPDATE_1, insert.getTable().getName());
        }
        Internals.set(insert, "rowNumber", insert.getRowCount() - 1);
        return count;
    }

    /** H2 gives the parameters only to the outermost statement, which for {@code RETURNING} is a query. */
    @Around("org.h2.command.dml.Insert.handleOnDuplicate")
    public static Object handleConflict(Invocation call) throws Throwable {
        if (SqlServer.isRunning && call.receiver() instanceof Insert insert && insert.getParameters() == null) {
            var outermost = (Command) valueOf(insert.getSession(), "currentCommand");
            Internals.set(insert, "parameters", outermost.getParameters());
        }
        return call.proceed();
    }

    /** A row also counts if its values stay the same. */
    @Around("org.h2.command.dml.SetClauseList.prepareUpdate")
    public static Object prepareRow(Invocation call) throws Throwable {
        return (boolean) call.proceed() || SqlServer.isRunning;
    }
}
