package shop;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Stores one payment for each order, and sends a receipt through an outbox table. After an error the process exits, and
 * its supervisor starts the process again.
 */
public final class Payments {
    private Payments() { }

    public static void main(String[] arguments) throws SQLException, ExecutionException, InterruptedException {
        Map<String, Object> settings = Map.of("bootstrap.servers", System.getenv("BROKERS"), "group.id", "payments",
            "auto.offset.reset", "earliest", "enable.auto.commit", false);
        try (Connection database = DriverManager.getConnection(System.getenv("JDBC_URL"));
            var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            database.setAutoCommit(false);
            consumer.subscribe(List.of("orders"));
            while (true) {
                for (ConsumerRecord<String, String> order : consumer.poll(Duration.ofMillis(500))) {
                    store(database, order.value());
                }
                consumer.commitSync();
                relay(database, producer);
            }
        }
    }

    /** An order that comes again changes nothing. */
    private static void store(Connection database, String order) throws SQLException {
        if (update(database, "insert into payments (order_id) values (?) on conflict do nothing", order) == 1) {
            update(database, "insert into outbox (order_id) values (?)", order);
        }
        database.commit();
    }

    /** The rows leave the outbox only if Kafka has acknowledged their receipts. */
    private static void relay(Connection database, KafkaProducer<String, String> producer)
        throws SQLException, ExecutionException, InterruptedException {
        try (PreparedStatement take = database.prepareStatement("delete from outbox returning order_id")) {
            for (ResultSet rows = take.executeQuery(); rows.next();) {
                producer.send(new ProducerRecord<>("receipts", rows.getString("order_id"))).get();
            }
        }
        database.commit();
    }

    private static int update(Connection database, String sql, String order) throws SQLException {
        try (PreparedStatement statement = database.prepareStatement(sql)) {
            statement.setString(1, order);
            return statement.executeUpdate();
        }
    }
}
