package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import kraftbed.application.KraftbedTest;
import kraftbed.application.SqlDatabase;
import kraftbed.application.Testbed;

/** The kit's database behaves as the reference says. Each test must pass. */
class SqlTest {
    @KraftbedTest(brokers = 1, seeds = 1)
    void understandsUpsertsAndReturnedRows(Testbed bed) {
        var database = bed.sqlDatabase("shop").setUp("create table t (key text primary key, \"N\" int, b jsonb)");
        bed.application("Idle", () -> Thread.currentThread().join()).instances(1);
        bed.afterFaults(() -> {
            database.rows("delete from t returning *");
            String insert = "INSERT INTO t (key, \"N\") VALUES ('it''s $1 returning', 2) -- don't\n";
            assertEquals("it's $1 returning", database.rows(insert + "RETURNING key;").get(0).text("KEY"));
            assertEquals(List.of(), database.rows(insert + "ON CONFLICT (key) DO NOTHING RETURNING key"));
            String upsert = insert + "ON CONFLICT(key)\n  DO UPDATE SET key = excluded.key";
            assertEquals(4, database.number(upsert + ", \"N\" = t.\"N\" + EXCLUDED.\"N\" RETURNING \"N\""));
            try (Connection connection = DriverManager.getConnection(database.url(), "any", "password")) {
                assertEquals(1, connection.createStatement().executeUpdate(upsert));
            }
            String withParameter = upsert.replace("'it''s $1 returning'", "?") + " returning \"N\"";
            assertEquals(4, database.number(withParameter, "it's $1 returning"));
            assertEquals("{\"a\":1}",
                database.rows("update t set b = ?::jsonb returning b", "{\"a\": 1}").get(0).get("b"));
            assertEquals("[2]", database.rows("update t set b = '[2]' returning b").get(0).get("b"));
            assertEquals(4, database.number("select excluded.\"N\" from t excluded for no key update skip locked"));
            assertEquals(4, database.number("delete from t returning \"N\""));
        });
    }

    /** Several threads hold locks and commit all the time, so that each fault meets open transactions. */
    @KraftbedTest(brokers = 1, seeds = 6)
    void keepsEachCommitWholeAndFreesAllLocks(Testbed bed) {
        transferAllTheTime(bed, bed.sqlDatabase("bank"));
    }

    static void transferAllTheTime(Testbed bed, SqlDatabase database) {
        database.setUp("""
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
}
