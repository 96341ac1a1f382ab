package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import kraftbed.application.KraftbedTest;
import kraftbed.application.SqlDatabase;
import kraftbed.application.Testbed;

/** The real server behaves as PostgreSQL does, in simulated time. Only the tests that begin with "passes" pass. */
class PostgresTest {
    private static final String TABLE =
        "create table t (id int primary key, n int); insert into t values (1, 0), (2, 0)";

    @KraftbedTest(brokers = 1, seeds = 1)
    void passesWithValuesAndErrors(Testbed bed) {
        var database = idle(bed, bed.postgres("db", "Shop-1").setUp(TABLE));
        bed.afterFaults(() -> {
            assertEquals("Shop-1", database.rows("select current_database() as name").get(0).text("name"));
            assertEquals("{\"a\": 1}", database.rows("select ?::jsonb as b", "{\"a\":1}").get(0).get("b"));
            long serverMs = database.number("select (1000 * extract(epoch from now()))::bigint");
            assertTrue(Math.abs(System.currentTimeMillis() - serverMs) < 1000, "the server has the run's time");
            String large = "ä".repeat(400_000);
            assertEquals(large, database.rows("select ?::text as large", large).get(0).text("large"));
            try (Connection one = connect(database); Statement sql = one.createStatement()) {
                sql.execute("insert into t values (3, 0)");
                assertEquals("23505", stateOf(one, "insert into t values (1, 0)"));
                assertEquals("25P02", stateOf(one, "select 1"));
                one.commit();
                assertEquals("08001", stateOf(one, "create extension dblink; select dblink_connect('port=5432')"));
            }
            assertEquals(2, database.number("select count(*) from t"));
        });
    }

    @KraftbedTest(brokers = 1, seeds = 1)
    void passesWithLocksAndTimeouts(Testbed bed) {
        var database = idle(bed, bed.postgres("db").setUp(TABLE));
        bed.afterFaults(() -> {
            try (Connection one = connect(database); Connection other = connect(database)) {
                assertEquals("", stateOf(one, "update t set n = 1 where id = 1"));
                long began = System.currentTimeMillis();
                assertEquals("55P03", stateOf(other, "set lock_timeout = '2s'; update t set n = 2 where id = 1"));
                assertEquals(2000, System.currentTimeMillis() - began, 100);
                other.rollback();
                Statement impatient = other.createStatement();
                impatient.setQueryTimeout(1);
                assertEquals("57014",
                    assertThrows(SQLException.class, () -> impatient.execute("delete from t")).getSQLState());
                other.rollback();
                assertEquals("", stateOf(other, "update t set n = 2 where id = 2"));
                FutureTask<String> crossing = new FutureTask<>(() -> stateOf(other, "update t set n = 2 where id = 1"));
                new Thread(crossing).start();
                assertEquals("40P01", stateOf(one, "update t set n = 1 where id = 2") + crossing.get());
            }
        });
    }

    /** Several threads hold locks and commit all the time, so that each fault meets open transactions. */
    @KraftbedTest(brokers = 1, seeds = 4)
    void passesWithEachCommitWholeAndAllLocksFree(Testbed bed) {
        var database = bed.postgres("bank").setUp("""
            create table accounts (id int primary key, sum int); insert into accounts values (0, 0), (1, 0);
            create table transfers (id bigserial primary key); create table lost (id bigint)""");
        bed.application("Transfers", () -> {
            new Thread(() -> transfer(database.url())).start();
            transfer(database.url());
        });
        bed.afterFaults(() -> {
            assertEquals(List.of(), database.rows("select * from lost"));
            assertTrue(database.number("select sum from accounts where id = 0 for update") > 0);
            assertEquals(2, database.number(
                "select count(*) from accounts where abs(sum) = (select count(*) from transfers)"));
        });
    }

    /** Its output has the server's random values and times, so a repeated run would show a difference. */
    @KraftbedTest(brokers = 1, seeds = 2)
    void passesBesideASecondServer(Testbed bed) {
        var first = bed.postgres("first");
        var second = bed.postgres("second");
        bed.application("Reader", () -> {
            try (Connection connection = connect(first); var query = connection.prepareStatement(
                "select gen_random_uuid(), random(), clock_timestamp(), pg_backend_pid(), ?::uuid, ?::numeric")) {
                query.setObject(1, UUID.randomUUID());
                query.setBigDecimal(2, new BigDecimal("-12345.60"));
                while (query.execute()) {
                    Thread.sleep(300);
                }
            }
        }).instances(1);
        bed.afterFaults(() -> assertEquals(2, first.number("select 1") + second.number("select 1")));
    }

    @KraftbedTest(brokers = 1, seeds = 1)
    void computesForEver(Testbed bed) {
        var database = bed.postgres("db");
        bed.application("Endless", () -> stateOf(connect(database), "do 'begin loop end loop; end'")).instances(1);
        bed.afterFaults(() -> { });
    }

    private static void transfer(String url) {
        long committed = 0;
        while (true) {
            LockSupport.parkNanos(200_000_000);
            try (Connection connection = DriverManager.getConnection(url); var sql = connection.createStatement()) {
                sql.execute("insert into lost select " + committed + " where " + committed
                    + " > 0 and not exists (select * from transfers where id = " + committed + ")");
                connection.setAutoCommit(false);
                sql.execute("update accounts set sum = sum + 1 where id = 0");
                sql.execute("update accounts set sum = sum - 1 where id = 1");
                ResultSet added = sql.executeQuery("insert into transfers values (default) returning id");
                long id = added.next() ? added.getLong(1) : 0;
                connection.commit();
                committed = id;
            } catch (SQLException e) {
                System.err.println(e.getMessage());
            }
        }
    }

    private static SqlDatabase idle(Testbed bed, SqlDatabase database) {
        bed.application("Idle", () -> Thread.currentThread().join()).instances(1);
        return database;
    }

    private static Connection connect(SqlDatabase database) throws SQLException {
        Connection connection = DriverManager.getConnection(database.url(), "any", "password");
        connection.setAutoCommit(false);
        return connection;
    }

    /** Empty if the statements succeed. */
    private static String stateOf(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            return "";
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }
}
