package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.AccessibleObject;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;

/**
 * The law of stories: each row that a story calls committed is in the table, and no other.
 *
 * <p>Two instances make random calls under all faults. Each write has a new name, so a name tells its statement.
 */
class TrueStoryTest {
    private static final Pattern NAME = Pattern.compile("row-\\d+");
    private static final int CALLS = 150;
    private static final int KINDS_OF_CALLS = 20;
    private static final String INSERT = "insert into t values (?)";

    private final Random random = new Random();

    @KraftbedTest(brokers = 1, seeds = 6)
    void callsCommittedWhatIsInTheTable(Testbed bed) {
        var database = bed.postgres("db").setUp("""
            create table t (name text primary key); insert into t values ('taken');
            create table checked (name text references t deferrable initially deferred);
            create view v as select * from t;
            create function put(name text) returns int as 'insert into t values (name) returning 1' language sql;
            create function put_in_vain(name text) returns int language plpgsql as $$ begin
                insert into t values (name); raise exception 'undone'; exception when others then return 0; end $$;
            create procedure put_and_fail(name text) language plpgsql as $$ begin
                insert into t values (name); commit; insert into t values ('taken'); end $$""");
        bed.application("Caller", () -> makeCalls(database.url()));
        bed.afterFaults(() -> {
            // The lock waits for the calls that are under way.
            try (Connection connection = DriverManager.getConnection(database.url())) {
                connection.setAutoCommit(false);
                run(connection, "lock table t");
                Set<String> stored = new TreeSet<>();
                for (var rows = connection.prepareStatement("select * from t where name <> 'taken'").executeQuery();
                    rows.next();) {
                    stored.add(rows.getString(1));
                }
                assertTrue(stored.size() > CALLS / 10, "the calls have stored rows");
                Set<String> told = calledCommitted();
                assertEquals(List.of(), told.stream().filter(it -> !stored.contains(it)).toList(), "only told");
                assertEquals(List.of(), stored.stream().filter(it -> !told.contains(it)).toList(), "only stored");
            }
        });
    }

    private void makeCalls(String url) throws InterruptedException {
        for (int calls = 0; calls < CALLS;) {
            String mode = random.nextInt(4) == 0 ? "simple" : "extended";
            try (Connection connection =
                DriverManager.getConnection(url + "?socketTimeout=1&prepareThreshold=2&preferQueryMode=" + mode)) {
                while (calls++ < CALLS && !connection.isClosed()) {
                    Thread.sleep(random.nextInt(300));
                    tryCall(connection);
                }
            } catch (SQLException | IOException e) {
                Thread.sleep(200);
            }
        }
        Thread.currentThread().join();
    }

    private void tryCall(Connection connection) throws SQLException, IOException {
        try {
            call(connection);
        } catch (SQLException e) {
            // Without a rollback, the transaction stays aborted, and its commit is a rollback.
            if (!connection.getAutoCommit() && random.nextBoolean()) {
                run(connection, random.nextBoolean() ? "rollback" : "rollback to savepoint part");
            }
        }
    }

    private void call(Connection connection) throws SQLException, IOException {
        switch (random.nextInt(KINDS_OF_CALLS)) {
            case 0, 1, 2 -> connection.setAutoCommit(!connection.getAutoCommit());
            case 3 -> run(connection, "commit");
            case 4 -> run(connection, "rollback");
            case 5 -> run(connection, "savepoint part");
            case 6 -> run(connection, random.nextBoolean() ? "rollback to savepoint part" : "release savepoint part");
            case 7 -> batch(connection, newName(), newName(), newName());
            case 8 -> batch(connection, newName(), "taken", newName());
            case 9 -> run(connection, "select put(?)", newName());
            case 10 -> run(connection, "select put_in_vain(?)", newName());
            case 11 -> run(connection, "with put as (insert into v values (?) returning 1) table put", newName());
            case 12 -> run(connection, "insert into t select unnest(?::text[])", (Object) new String[] {newName()});
            case 13 -> run(connection, "insert into t select convert_from(?, 'UTF8')",
                (Object) newName().getBytes(StandardCharsets.UTF_8));
            case 14 -> copy(connection, newName() + "\n" + (random.nextBoolean() ? newName() : "taken") + "\n");
            case 15 -> run(connection, "with put as (" + INSERT + ") insert into checked values ('none')", newName());
            case 16 -> run(connection, "insert into t select ? where false", newName());
            // The client gives up before the server commits.
            case 17 -> run(connection, "insert into t select ? from pg_sleep(1.5)", newName());
            case 18 -> run(connection, "call put_and_fail(?)", newName());
            default -> run(connection, INSERT, newName());
        }
    }

    private String newName() {
        return "row-" + random.nextLong(Long.MAX_VALUE);
    }

    private static void run(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.execute();
        }
    }

    private static void batch(Connection connection, String... names) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(INSERT)) {
            for (String name : names) {
                statement.setString(1, name);
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    /** The project does not compile against the driver, which the kit adds. */
    private static void copy(Connection connection, String data) throws SQLException {
        try {
            Object copier = connection.getClass().getMethod("getCopyAPI").invoke(connection);
            copier.getClass().getMethod("copyIn", String.class, java.io.Reader.class)
                .invoke(copier, "copy t from stdin", new StringReader(data));
        } catch (ReflectiveOperationException e) {
            throw new SQLException(e);
        }
    }

    /** Reads the kit's events as a reader of the whole story would. */
    private static Set<String> calledCommitted() throws ReflectiveOperationException {
        Class<?> type = Class.forName("kraftbed.application.Run");
        Object run = open(type.getDeclaredMethod("current")).invoke(null);
        Set<String> committed = new TreeSet<>();
        Map<Object, List<String>> written = new IdentityHashMap<>();
        for (Object event : List.copyOf((List<?>) open(type.getDeclaredField("events")).get(run))) {
            Object fact = part(event, "fact");
            if (!fact.getClass().getSimpleName().equals("Sql")) {
                continue;
            }
            Object transaction = part(fact, "transaction");
            String texts = part(fact, "texts").toString();
            List<String> names = NAME.matcher(texts).results().map(MatchResult::group).toList();
            List<String> own = written.computeIfAbsent(transaction, key -> new ArrayList<>());
            switch (part(fact, "kind").toString()) {
                case "WRITE" -> (transaction == null ? committed : own).addAll(names);
                case "UNDO" -> own.removeAll(names);
                case "COMMIT" -> committed.addAll(own);
                default -> { }
            }
        }
        return committed;
    }

    private static Object part(Object record, String name) throws ReflectiveOperationException {
        return open(record.getClass().getDeclaredMethod(name)).invoke(record);
    }

    private static <T extends AccessibleObject> T open(T member) {
        member.setAccessible(true);
        return member;
    }
}
