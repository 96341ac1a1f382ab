package kraftbed.application;

import static kraftbed.kafka.common.release.Internals.valueOf;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.List;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;
import org.h2.api.ErrorCode;
import org.h2.command.CommandInterface;
import org.h2.command.CommandRemote;
import org.h2.engine.SessionRemote;
import org.h2.jdbc.JdbcConnection;
import org.h2.message.DbException;
import org.h2.value.Transfer;

/** The JDBC drivers in the clients of a {@link SqlDatabase}: their faults, and their likeness to PostgreSQL's. */
public final class SqlClients {
    private static final String COMMAND = "org.h2.command.CommandRemote.";
    /** The standard's state for a broken connection, after which a pool discards the connection. */
    private static final String CONNECTION_FAILURE = "08006";

    private SqlClients() { }

    /** A commit is a statement, too. */
    @Around({COMMAND + "executeQuery", COMMAND + "executeUpdate", COMMAND + "executeBatchUpdate"})
    public static Object execute(Invocation call) throws Throwable {
        var command = (CommandRemote) call.receiver();
        if (Instance.current() == null || !(valueOf(command, "session") instanceof SessionRemote session)
            || !worksOnRows(command)) {
            return call.proceed();
        }
        CallFaults.Fate fate = Run.current().callFaults.draw(Instance.current());
        if (fate.delayMs() > 0) {
            Run.current().tell(new Event.Trouble(), "the database takes " + fate.delayMs() + " ms for " + sql(command));
            Instance.sleep(fate.delayMs());
        }
        if (fate.loss() == CallFaults.Loss.REQUEST) {
            throw disconnect(session, "before the database gets " + sql(command));
        }
        Object result = call.proceed();
        if (fate.loss() == CallFaults.Loss.RESPONSE) {
            throw disconnect(session, "after the database has run " + sql(command));
        }
        if (command.getCommandType() == CommandInterface.COMMIT || !command.isQuery() && session.getAutoCommit()) {
            Run.current().aimedFaults.reach(AimedFaults.Moment.DATABASE_WRITE);
        }
        return result;
    }

    @Around("org.h2.message.TraceObject.logAndConvert")
    public static Object convert(Invocation call) throws Throwable {
        var error = (SQLException) call.proceed();
        return error.getErrorCode() != ErrorCode.CONNECTION_BROKEN_1
            && error.getErrorCode() != ErrorCode.DATABASE_CALLED_AT_SHUTDOWN ? error
            : new SQLNonTransientConnectionException("the connection to the database is broken", CONNECTION_FAILURE,
                ErrorCode.CONNECTION_BROKEN_1);
    }

    /** An application may name the class of PostgreSQL's driver, or have only the host in its settings. */
    @Around(value = "org.postgresql.Driver.connect", isOptional = true)
    public static Object connect(Invocation call) throws Throwable {
        return databaseAt((String) call.arguments()[0]) instanceof SqlDatabase database
            ? new JdbcConnection(database.url(), null, "", "", false) : call.proceed();
    }

    @Around(value = "org.postgresql.Driver.acceptsURL", isOptional = true)
    public static Object accepts(Invocation call) throws Throwable {
        return databaseAt((String) call.arguments()[0]) != null || (boolean) call.proceed();
    }

    private static Dependency databaseAt(String url) {
        String host = url.replaceFirst("^jdbc:(?:postgresql|h2:tcp)://([^:/]*).*", "$1");
        return ProgramProcess.running() == null ? null : ProgramProcess.running().bed.dependencies.stream()
            .filter(it -> it instanceof SqlDatabase database && database.engine == SqlDatabase.Engine.H2)
            .filter(it -> it.host().equalsIgnoreCase(host)).findAny().orElse(null);
    }

    /** H2 cannot roll back a change of the schema, so a broken migration would stay half done. */
    private static boolean worksOnRows(CommandRemote command) {
        return switch (command.getCommandType()) {
            // The driver's own queries would use up the faults.
            case CommandInterface.SELECT -> !((String) valueOf(command, "sql")).contains("INFORMATION_SCHEMA.");
            case CommandInterface.INSERT, CommandInterface.UPDATE, CommandInterface.DELETE, CommandInterface.MERGE,
                CommandInterface.COMMIT -> true;
            default -> false;
        };
    }

    private static DbException disconnect(SessionRemote session, String when) {
        Run.current().tell(new Event.Trouble(), "its connection breaks " + when);
        if (valueOf(session, "transferList") instanceof List<?> sockets) {
            sockets.forEach(socket -> ((Transfer) socket).close());
            sockets.clear();
        }
        return DbException.get(ErrorCode.CONNECTION_BROKEN_1, "Connection reset");
    }

    private static String sql(CommandRemote command) {
        return Output.pair(null, ((String) valueOf(command, "sql")).strip().replaceAll("\\s+", " "));
    }
}
