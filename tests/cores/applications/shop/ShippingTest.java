package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import kraftbed.application.HttpService;
import kraftbed.application.KraftbedTest;
import kraftbed.application.Testbed;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.slf4j.LoggerFactory;

/** A service on PostgreSQL stores parcels, and announces them to a carrier. Each mistake needs its own story. */
class ShippingTest {
    private enum Mistake { NONE, IGNORES_AN_ERROR, IGNORES_ALL_ERRORS, REMEMBERS_A_POSITION, INVENTS_KEYS }

    @KraftbedTest(brokers = 1, seeds = 3)
    void isCorrect(Testbed bed) {
        describe(bed, Mistake.NONE);
    }

    @KraftbedTest(brokers = 1, seeds = 10)
    void ignoresAnError(Testbed bed) {
        describe(bed, Mistake.IGNORES_AN_ERROR);
    }

    @KraftbedTest(brokers = 1, seeds = 10)
    void ignoresAllErrors(Testbed bed) {
        describe(bed, Mistake.IGNORES_ALL_ERRORS);
    }

    @KraftbedTest(brokers = 1, seeds = 10)
    void remembersAPosition(Testbed bed) {
        describe(bed, Mistake.REMEMBERS_A_POSITION);
    }

    @KraftbedTest(brokers = 1, seeds = 10)
    void inventsKeys(Testbed bed) {
        describe(bed, Mistake.INVENTS_KEYS);
    }

    private static void describe(Testbed bed, Mistake mistake) {
        var database = bed.postgres("depot").setUp("""
            create table parcels (id bigserial, name text unique, is_announced boolean default false);
            create table position (id bigint); insert into position values (0)""");
        var carrier = bed.httpService("carrier", request -> HttpService.Response.status(200));
        bed.application("Shipping", () -> serve(database.url(), carrier.url(), mistake));
        var parcels = bed.topic("parcels", 3).input(n -> "sender " + n % 7, n -> "parcel " + n);
        bed.patience(Duration.ofSeconds(20));
        bed.atLeastOnce(parcels, carrier.asOutput()).matchedBy(record -> record.value(), request -> request.body());
        bed.afterFaults(() -> {
            Map<String, String> keys = new TreeMap<>();
            for (HttpService.Request request : carrier.requests()) {
                String key = request.headers().get("Request-Key");
                assertEquals(keys.computeIfAbsent(request.body(), body -> key), key, "the key of " + request.body());
            }
        });
    }

    private static void serve(String url, String carrier, Mistake mistake) throws InterruptedException {
        Map<String, Object> settings = Map.of("bootstrap.servers", "kafka:9092", "group.id", "shipping",
            "auto.offset.reset", "earliest", "enable.auto.commit", false);
        HttpClient http = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("parcels"));
        while (true) {
            var records = consumer.poll(Duration.ofMillis(300));
            try (Connection connection = DriverManager.getConnection(url + "?socketTimeout=10")) {
                connection.setAutoCommit(false);
                for (var record : records) {
                    store(connection, record.value(), mistake);
                }
                connection.commit();
                consumer.commitSync();
                announce(connection, http, carrier, mistake);
            } catch (SQLException | IOException | KafkaException e) {
                LoggerFactory.getLogger(ShippingTest.class).warn("Trying again after {}", e.getMessage());
                records.partitions().stream().filter(consumer.assignment()::contains)
                    .forEach(partition -> consumer.seek(partition, records.records(partition).get(0).offset()));
                Thread.sleep(200);
            }
        }
    }

    private static void store(Connection connection, String name, Mistake mistake) throws SQLException {
        List<String> ignoredStates = switch (mistake) {
            case IGNORES_AN_ERROR -> List.of("23505");
            case IGNORES_ALL_ERRORS -> List.of("23505", "25P02");
            default -> List.of();
        };
        String onConflict = ignoredStates.isEmpty() ? " on conflict do nothing" : "";
        try {
            prepare(connection, "insert into parcels (name) values (?)" + onConflict, name).executeUpdate();
        } catch (SQLException e) {
            if (!ignoredStates.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
        }
    }

    private static void announce(Connection connection, HttpClient http, String carrier, Mistake mistake)
        throws SQLException, IOException, InterruptedException {
        ResultSet position = prepare(connection, "select id from position for update").executeQuery();
        long after = position.next() && mistake == Mistake.REMEMBERS_A_POSITION ? position.getLong(1) : 0;
        String query = "select id, name from parcels where id > ? and not is_announced order by id limit 10";
        for (ResultSet rows = prepare(connection, query, after).executeQuery(); rows.next();) {
            String name = rows.getString("name");
            String key = mistake == Mistake.INVENTS_KEYS ? UUID.randomUUID().toString() : name;
            var request = HttpRequest.newBuilder(URI.create(carrier + "/parcels")).timeout(Duration.ofSeconds(2))
                .header("Request-Key", key).POST(HttpRequest.BodyPublishers.ofString(name)).build();
            if (http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() != 200) {
                break;
            }
            prepare(connection, "update parcels set is_announced = true where name = ?", name).executeUpdate();
            prepare(connection, "update position set id = ?", rows.getLong("id")).executeUpdate();
        }
        connection.commit();
    }

    private static PreparedStatement prepare(Connection connection, String sql, Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
