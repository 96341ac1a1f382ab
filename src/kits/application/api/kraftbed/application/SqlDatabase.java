package kraftbed.application;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Blob;
import java.sql.Clob;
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
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * A database server: a real PostgreSQL, or H2 in its PostgreSQL mode. The server keeps all committed transactions, and
 * accepts any user and password. During the faults, connections break before and after statements and commits.
 */
public final class SqlDatabase extends Dependency {
    static final int PORT = 5432;

    final Engine engine;
    final String databaseName;
    /** Each supplies SQL on the database's machine. */
    final List<Callable<String>> scripts = new ArrayList<>();

    enum Engine { H2, POSTGRES }

    /** One row of a query. The names of columns may have any case. */
    public static final class Row {
        private final Map<String, Object> columns = new LinkedHashMap<>();

        private Row(ResultSet found) throws SQLException {
            for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                Object value = found.getObject(i);
                // A large object is unreadable once its connection is closed.
                String type = found.getMetaData().getColumnTypeName(i);
                boolean isText = value instanceof Clob || type.equalsIgnoreCase("json") || type.equals("jsonb");
                columns.putIfAbsent(found.getMetaData().getColumnLabel(i).toLowerCase(Locale.ROOT),
                    isText ? found.getString(i) : value instanceof Blob ? found.getBytes(i) : value);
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

    SqlDatabase(Engine engine, String name, String databaseName) {
        super(name, null);
        this.engine = engine;
        this.databaseName = databaseName;
    }

    /** The JDBC URL. kraftbed adds the driver to the simulated processes. */
    public String url() {
        String scheme = engine == Engine.H2 ? "jdbc:h2:tcp://" : "jdbc:postgresql://";
        return scheme + host() + ":" + PORT + "/" + databaseName;
    }

    /** Runs these statements, with semicolons between them, before the first instance starts. */
    public SqlDatabase setUp(String sql) {
        scripts.add(() -> sql);
        return this;
    }

    /** The same for the statements in a file of your project. */
    public SqlDatabase setUpFrom(String path) {
        program.file(path);
        scripts.add(() -> textOf(Files.readAllBytes(Path.of(path))));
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

    /** Runs a query, for {@link Testbed#afterFaults}. The parameters replace the query's question marks. */
    public List<Row> rows(String sql, Object... parameters) {
        Testbed.require(Testbed.isDescribed, "a query while the test is described", "that query in afterFaults");
        try (Connection connection = DriverManager.getConnection(url());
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

    /** Database tools save scripts as UTF-8, as UTF-16 with a byte order mark, or as Latin-1. */
    static String textOf(byte[] bytes) {
        boolean isWide = bytes.length > 1 && (bytes[0] & bytes[1] & 0xFE) == 0xFE;
        String text = new String(bytes, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        return text.contains("\uFFFD") ? new String(bytes, StandardCharsets.ISO_8859_1) : text.replace("\uFEFF", "");
    }
}
