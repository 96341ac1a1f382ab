package kraftbed.application;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A real PostgreSQL. The server keeps all committed transactions, and accepts any password. A session has the role that
 * the application names, if the set-up creates roles. During the faults, connections break before and after statements
 * and commits.
 */
public final class SqlDatabase extends Dependency {
    static final int PORT = 5432;
    static final String SUPERUSER = "postgres";
    /** The simulation depends on the values that the kit gives these. */
    private static final Set<String> FIXED_SETTINGS = Set.of("listen_addresses", "port", "unix_socket_directories",
        "data_directory", "fsync", "max_parallel_workers_per_gather", "max_parallel_maintenance_workers", "huge_pages",
        "dynamic_shared_memory_type", "logging_collector", "update_process_title", "track_counts", "io_method");

    final String databaseName;
    final List<Script> scripts = new ArrayList<>();
    final Map<String, String> settings = new LinkedHashMap<>();

    /** It has either the path of a file or its own text. The other is empty. */
    record Script(String path, String sql) { }

    /** One row of a query. The names of columns may have any case. */
    public static final class Row {
        private final Map<String, Object> columns = new LinkedHashMap<>();

        private Row(ResultSet found) throws SQLException {
            for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                boolean isJson = List.of("json", "jsonb").contains(found.getMetaData().getColumnTypeName(i));
                columns.putIfAbsent(found.getMetaData().getColumnLabel(i).toLowerCase(Locale.ROOT),
                    isJson ? found.getString(i) : found.getObject(i));
            }
        }

        /** The value as {@link ResultSet#getObject} gives it. JSON is a string. */
        public Object get(String column) {
            String name = column.toLowerCase(Locale.ROOT);
            Testbed.require(columns.containsKey(name), "the column " + column, "one of " + columns.keySet());
            return columns.get(name);
        }

        /** The value as a string, or null. Bytes are read as UTF-8. */
        public String text(String column) {
            return get(column) instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8)
                : Objects.toString(get(column), null);
        }

        /** The value as a whole number. NULL gives 0, as in JDBC. */
        public long number(String column) {
            return get(column) == null ? 0 : new BigDecimal(text(column)).longValueExact();
        }

        @Override
        public String toString() {
            return columns.entrySet().stream().map(it -> it.getKey() + "=" + Output.pair(null, it.getValue()))
                .collect(Collectors.joining(", ", "the row (", ")"));
        }

        private String firstColumn() {
            return columns.keySet().iterator().next();
        }
    }

    SqlDatabase(String name, String databaseName) {
        super(name, null);
        this.databaseName = databaseName;
    }

    /** The JDBC URL. kraftbed adds the driver to the simulated processes. */
    public String url() {
        return "jdbc:postgresql://" + host() + ":" + PORT + "/" + databaseName;
    }

    /** Gives the server a setting of {@code postgresql.conf}, such as {@code wal_level} and {@code logical}. */
    public SqlDatabase setting(String name, String value) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        Testbed.require(lowerCase.matches("[a-z_][\\w.]*") && !FIXED_SETTINGS.contains(lowerCase),
            "the setting \"" + name + "\"", "a setting of PostgreSQL other than " + new TreeSet<>(FIXED_SETTINGS));
        Testbed.require(value.lines().count() <= 1, "several lines for " + name, "one line");
        settings.put(lowerCase, value.strip());
        return this;
    }

    /** Runs this script with psql, as the superuser, before the first instance starts. An error fails the test. */
    public SqlDatabase setUp(String sql) {
        scripts.add(new Script("", sql));
        return this;
    }

    /** The same for a file of your project, such as the output of pg_dump. */
    public SqlDatabase setUpFrom(String path) {
        program.file(path);
        scripts.add(new Script(path, ""));
        return this;
    }

    /**
     * The output for a promise: each row that this query finds after the faults is one result. By default, the first
     * column must equal the value of the input record. A promise of order needs {@code order by}.
     */
    public Output<Row> query(String sql) {
        return new Results<>(program.name + " (" + Output.pair(null, sql.strip().replaceAll("\\s+", " ")) + ")",
            () -> rows(sql), row -> row.get(row.firstColumn()));
    }

    /** Runs a query as the superuser, for {@link Testbed#afterFaults}. The parameters replace its question marks. */
    public List<Row> rows(String sql, Object... parameters) {
        Testbed.require(Testbed.isDescribed, "a query while the test is described", "that query in afterFaults");
        try (Connection connection = DriverManager.getConnection(url(), SUPERUSER, "");
            PreparedStatement query = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                query.setObject(i + 1, parameters[i]);
            }
            List<Row> rows = new ArrayList<>();
            for (ResultSet found = query.executeQuery(); found.next();) {
                rows.add(new Row(found));
            }
            return rows;
        } catch (SQLException e) {
            throw new AssertionError("the test's query of " + program.name + " fails: " + e.getMessage(), e);
        }
    }

    /** The same for a query of one whole number, such as {@code select count(*) from outbox}. */
    public long number(String sql, Object... parameters) {
        List<Row> rows = rows(sql, parameters);
        Testbed.require(rows.size() == 1, rows.size() + " rows for " + sql, "one row");
        return rows.get(0).number(rows.get(0).firstColumn());
    }
}
