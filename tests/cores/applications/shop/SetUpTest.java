package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import kraftbed.application.KraftbedTest;
import kraftbed.application.SqlDatabase;
import kraftbed.application.Testbed;
import org.junit.jupiter.api.BeforeAll;

/** Roles, scripts, settings and databases. Only the tests that begin with "passes" pass. */
class SetUpTest {
    /** As pg_dump --clean --create writes it: it names an owner that it does not create. */
    private static final String DUMP = """
        --
        -- PostgreSQL database dump
        --
        SELECT pg_catalog.set_config('search_path', '', false);
        DROP DATABASE db;
        CREATE DATABASE db WITH TEMPLATE = template0 ENCODING = 'UTF8';
        ALTER DATABASE db OWNER TO keeper;
        \\connect db
        CREATE TABLE public.t (word text);
        ALTER TABLE public.t OWNER TO keeper;
        COPY public.t (word) FROM stdin;
        dumped
        \\.
        GRANT SELECT ON TABLE public.t TO reader;
        """;

    @BeforeAll
    static void writeScripts() throws IOException {
        Files.writeString(Path.of("dump.sql"), DUMP);
        Files.createDirectories(Path.of("sql"));
        Files.writeString(Path.of("sql/all.sql"), "\\ir index.sql\n\\copy t from 'sql/words.csv' csv\n");
        Files.writeString(Path.of("sql/index.sql"), "create index concurrently on t (word); select pg_sleep(2);");
        Files.writeString(Path.of("sql/words.csv"), "copied\n");
        for (String encoding : new String[] {"UTF-8", "UTF-16LE", "ISO-8859-1"}) {
            String mark = encoding.startsWith("UTF") ? "\uFEFF" : "";
            Files.writeString(Path.of(encoding + ".sql"), mark + "insert into t values ('é');\r\n",
                Charset.forName(encoding));
        }
    }

    @KraftbedTest(brokers = 1, seeds = 2)
    void passesWithADumpAndScriptsOfPsql(Testbed bed) {
        var database = idle(bed).setUpFrom("dump.sql").setUpFrom("sql/all.sql").setUpFrom("UTF-8.sql")
            .setUpFrom("UTF-16LE.sql").setUpFrom("ISO-8859-1.sql");
        bed.afterFaults(() -> {
            assertEquals("copied dumped é é é",
                ask(database, "reader", "select string_agg(word, ' ' order by word) from t"));
            assertEquals("42501", ask(database, "reader", "delete from t"));
        });
    }

    @KraftbedTest(brokers = 1, seeds = 1)
    void passesWithThePrivilegesAndSettingsOfEachRole(Testbed bed) {
        var database = idle(bed).setUp("""
            create role clerk login; create schema clerk authorization clerk; alter role clerk set work_mem = '5MB';
            create table t (owner text); insert into t values ('clerk'), ('other'); grant select on t to clerk;
            alter table t enable row level security; create policy own on t using (owner = current_user);
            create role retired nologin""");
        bed.afterFaults(() -> {
            assertEquals("clerk clerk 5MB 1", ask(database, "clerk",
                "select concat_ws(' ', current_user, current_schema, current_setting('work_mem'), count(*)) from t"));
            assertEquals("42501", ask(database, "clerk", "delete from t"));
            assertEquals("28000", ask(database, "clerc", "select 1"));
            assertEquals("28000", ask(database, "retired", "select 1"));
            assertEquals("postgres", ask(database, null, "select current_user"));
            assertEquals(2, database.number("select count(*) from t"));
        });
    }

    @KraftbedTest(brokers = 1, seeds = 1)
    void passesAsTheSuperuserUntilTheApplicationCreatesItsRole(Testbed bed) {
        var database = idle(bed);
        bed.afterFaults(() -> {
            assertEquals("postgres", ask(database, "migrator", "select current_user"));
            ask(database, "migrator", "create role worker login");
            assertEquals("worker", ask(database, "worker", "select current_user"));
            assertEquals("postgres", ask(database, "migrator", "select current_user"));
        });
    }

    /** The second run must not find the database of the first. */
    @KraftbedTest(brokers = 1, seeds = 2)
    void passesWithSettingsAndFurtherDatabases(Testbed bed) {
        var database = idle(bed).setting("wal_level", "logical").setting("timezone", "Asia/Tokyo").setUp("""
            select pg_create_logical_replication_slot('outbox', 'pgoutput');
            alter system set max_prepared_transactions = 3;
            create database second;
            \\connect second
            create table t as select 7 as n""");
        bed.afterFaults(() -> {
            assertEquals(1, database.number("select count(*) from pg_replication_slots"));
            assertEquals("3", ask(database, null, "show max_prepared_transactions"));
            try (Connection second = DriverManager.getConnection(database.url().replaceFirst("db$", "second"))) {
                assertEquals("7", ask(second, "select n from t"));
                if (ask(second, "create table has_run ()").isEmpty()) {
                    assertEquals("", ask(second, "create database third"));
                }
            }
            assertEquals(1, database.number("select count(*) from pg_database where datname = 'third'"));
        });
    }

    @KraftbedTest(brokers = 1, seeds = 1)
    void hasAWrongSchema(Testbed bed) {
        idle(bed).setUp("create table ä (id int);\ncreate table t (id integr)");
        bed.afterFaults(() -> { });
    }

    @KraftbedTest(brokers = 1, seeds = 1)
    void hasAWrongSetting(Testbed bed) {
        idle(bed).setting("wal_levl", "logical");
        bed.afterFaults(() -> { });
    }

    private static SqlDatabase idle(Testbed bed) {
        bed.application("Idle", () -> Thread.currentThread().join()).instances(1);
        return bed.postgres("db");
    }

    /** The first value, an empty text without rows, or the SQLSTATE of the error. A null role names none. */
    private static String ask(SqlDatabase database, String role, String sql) {
        try (Connection connection = DriverManager.getConnection(database.url(), role, "any")) {
            return ask(connection, sql);
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }

    private static String ask(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            return rows != null && rows.next() ? rows.getString(1) : "";
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }
}
