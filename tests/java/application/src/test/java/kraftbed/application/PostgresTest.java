package kraftbed.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PostgresTest {
    @Test
    void upsertsAndReturnedRowsHaveTheResultsOfPostgres() throws SQLException {
        SqlServer.extendMode();
        try (Connection database = DriverManager.getConnection("jdbc:h2:mem:;MODE=PostgreSQL")) {
            database.createStatement().execute("create table t (k text primary key, \"n\" int, at timestamptz)");
            String insert = "INSERT INTO t (k, \"n\") VALUES ('it''s $1 returning', 2) -- don't\n";
            assertEquals(List.of("it's $1 returning"), column(database, insert + "RETURNING k;"));
            assertEquals(List.of(), column(database, insert + "ON CONFLICT (k) DO NOTHING RETURNING k"));
            assertEquals(List.of("4"), column(database,
                insert + "ON CONFLICT(k)\n  DO UPDATE SET \"n\" = t.\"n\" + EXCLUDED.\"n\" RETURNING \"n\""));
            assertEquals(List.of("5"), column(database, "update t set \"n\" = \"n\" + 1 returning \"n\""));
            assertEquals(List.of("5"), column(database, "select \"n\" from t for no key update skip locked"));
            assertEquals(List.of("5"), column(database, "delete from t returning \"n\""));
            assertEquals(List.of(), column(database, "select k from t"));
        }
    }

    @Test
    void textsAndOtherStatementsStayUnchanged() {
        for (String sql : List.of("insert into t  values ('on conflict (k) do nothing returning *')",
            "select excluded.id from excluded", "insert into t values ($$a returning b$$)")) {
            assertEquals(sql, Postgres.toH2(sql));
        }
    }

    private static List<String> column(Connection database, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        for (ResultSet rows = database.createStatement().executeQuery(Postgres.toH2(sql)); rows.next();) {
            values.add(rows.getString(1));
        }
        return values;
    }
}
