package kraftbed.application;

import java.sql.Statement;
import kraftbed.kit.Around;
import kraftbed.kit.Invocation;

/** Tells the {@link AimedFaults} when PostgreSQL's driver has committed a write. The driver itself is unchanged. */
public final class PostgresClients {
    private PostgresClients() { }

    @Around(value = "org.postgresql.jdbc.PgConnection.commit", isOptional = true)
    public static Object commit(Invocation call) throws Throwable {
        call.proceed();
        onWrite();
        return null;
    }

    @Around(value = "org.postgresql.jdbc.PgPreparedStatement.executeUpdate", isOptional = true)
    public static Object update(Invocation call) throws Throwable {
        Object count = call.proceed();
        if (((Statement) call.receiver()).getConnection().getAutoCommit()) {
            onWrite();
        }
        return count;
    }

    private static void onWrite() {
        if (Instance.current() != null) {
            Run.current().aimedFaults.reach(AimedFaults.Moment.DATABASE_WRITE);
        }
    }
}
