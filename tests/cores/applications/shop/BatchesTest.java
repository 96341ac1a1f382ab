package shop;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A service stores each poll by one call. Each test fails, and its story must show the whole call. */
class BatchesTest {
    private interface Store {
        void store(Connection connection, List<String> values) throws SQLException;
    }

    /** Without a transaction of its own, a batch is still all or nothing. */
    @KraftbedTest(brokers = 1, seeds = 1)
    void ignoresAnErrorBehindItsRecords(Testbed bed) {
        describe(bed, (connection, values) -> ignoreDuplicates(connection, values, values.size()));
    }

    @KraftbedTest(brokers = 1, seeds = 1)
    void ignoresAnErrorBeforeItsRecords(Testbed bed) {
        describe(bed, (connection, values) -> ignoreDuplicates(connection, values, 0));
    }

    @KraftbedTest(brokers = 1, seeds = 1)
    void insertsAnArrayTwiceThroughAFunction(Testbed bed) {
        describe(bed, (connection, values) -> {
            try (PreparedStatement statement = connection.prepareStatement("select copy_all(?)")) {
                statement.setObject(1, values.toArray(String[]::new));
                statement.execute();
                statement.execute();
            }
        });
    }

    @KraftbedTest(brokers = 1, seeds = 1)
    void waitsForItsOwnLock(Testbed bed) {
        describe(bed, (connection, values) -> {
            try (Connection other = DriverManager.getConnection(connection.getMetaData().getURL())) {
                other.setAutoCommit(false);
                other.createStatement().execute("lock table stored in share mode");
                connection.setAutoCommit(false);
                ignoreDuplicates(connection, values, 0);
            }
        });
    }

    @KraftbedTest(brokers = 1, seeds = 1)
    void lacksAPrivilege(Testbed bed) {
        describe(bed, (connection, values) -> {
            try (Connection guest = DriverManager.getConnection("jdbc:postgresql://db/db?user=guest")) {
                guest.createStatement().execute("delete from stored");
            }
        });
    }

    private static void ignoreDuplicates(Connection connection, List<String> values, int place) throws SQLException {
        values.add(place, "taken");
        try (PreparedStatement statement = connection.prepareStatement("insert into stored values (?)")) {
            for (String value : values) {
                statement.setString(1, value);
                statement.addBatch();
            }
            statement.executeBatch();
        } catch (BatchUpdateException e) {
            if (!"23505".equals(e.getSQLState())) {
                throw e;
            }
        }
    }

    private static void describe(Testbed bed, Store store) {
        var database = bed.postgres("db").setUp("""
            create table stored (value text primary key); insert into stored values ('taken');
            create table copies (value text); create role guest login;
            create function copy_all(text[]) returns void as 'insert into copies select unnest($1)' language sql""");
        bed.application("Store", () -> serve(database.url(), store)).instances(1);
        bed.patience(Duration.ofSeconds(10));
        bed.exactlyOnce(bed.topic("in", 1).input(n -> "key", n -> "value-" + n),
            database.query("table stored union all table copies"));
    }

    private static void serve(String url, Store store) throws SQLException {
        Map<String, Object> settings = Map.of("bootstrap.servers", "kafka:9092", "group.id", "store",
            "auto.offset.reset", "earliest", "enable.auto.commit", false);
        try (Connection connection = DriverManager.getConnection(url);
            var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("in"));
            while (true) {
                List<String> values = new ArrayList<>();
                consumer.poll(Duration.ofMillis(300)).forEach(record -> values.add(record.value()));
                if (!values.isEmpty()) {
                    store.store(connection, values);
                    consumer.commitSync();
                }
            }
        }
    }
}
